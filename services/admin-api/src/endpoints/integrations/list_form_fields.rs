//! Reads recent submissions again with today's roles, so that the owner sees what a correction does.

use std::collections::HashSet;
use std::time::Duration;

use actix_web::web::{Data, Json, block};
use deskbell_domain::contact_forms::{ChosenRoles, FieldRole, Lead, Submission};
use deskbell_domain::dispatch::CommandHints;
use deskbell_domain::notice_facts::excerpt::Quote;
use deskbell_domain::notice_facts::{Callback, ChatFacts, Customer, NoticeFacts};
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::notices::templates::{ComposeInput, SmsText};
use deskbell_domain::phone::{Country, extract_number};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::text::line::preview;
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::endpoints::notifications::preview_text::EXAMPLE_TOKEN;
use crate::state::AppState;

const SAMPLES_READ: i64 = 30;
const SAMPLES_SHOWN: usize = 6;
const EXAMPLE_CHARS: usize = 500;

/// Recently seen contact form fields.
#[derive(Serialize, ToSchema)]
pub(crate) struct FormFields {
    /// The latest submission, followed by earlier ones that have other fields.
    submissions: Vec<FormSample>,
}

/// A submission, as it would be read now.
#[derive(Serialize, ToSchema)]
struct FormSample {
    /// The form's name, if its sender includes it.
    form_name: Option<String>,
    /// The fields that were filled in.
    fields: Vec<FormField>,
    /// The text that staff would get, with a sample link.
    text: String,
}

/// A contact form field.
#[derive(Serialize, ToSchema)]
struct FormField {
    /// Identifies the field when you set its role.
    key: String,
    /// The question, or the field's name.
    label: String,
    /// The start of the answer. Empty if the field was ignored.
    example: String,
    role: FieldRole,
    /// Whether an admin chose the role.
    is_chosen: bool,
    /// The confirmed wording of a consent checkbox.
    consent_label: Option<String>,
}

/// List contact form fields
#[utoipa::path(get, path = "/api/v1/contact-forms/fields", operation_id = "list_contact_form_fields",
    responses((status = 200, description = "The fields of recent submissions.", body = FormFields))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<FormFields>, Problem> {
    let samples = state.store.form_samples(SAMPLES_READ).await?;
    let reader = Reader {
        roles: state.store.form_settings().await?.0.roles,
        settings: state.store.settings().await?.settings,
        country: state.country().await?,
        link: format!("{}/r/{EXAMPLE_TOKEN}", state.site.url),
    };

    let submissions = block(move || {
        let mut seen = HashSet::new();
        let with_new_fields = samples.into_iter().filter(|sample| {
            let seen_before = seen.len();
            seen.extend(sample.fields.iter().map(|field| field.key.clone()));
            seen.len() > seen_before
        });
        with_new_fields.take(SAMPLES_SHOWN).map(|sample| reader.read(sample)).collect()
    });

    Ok(Json(FormFields { submissions: submissions.await.map_err(Problem::internal)? }))
}

struct Reader {
    roles: ChosenRoles,
    settings: NotificationSettings,
    country: Country,
    link: String,
}

impl Reader {
    fn read(&self, sample: Submission) -> FormSample {
        let lead = Lead::new(&sample, &self.roles, &self.settings, self.country);
        let fields = sample.fields.into_iter().zip(&lead.roles).map(|(field, role)| {
            let chosen = self.roles.get(&field.key);
            FormField {
                key: field.key,
                label: field.label,
                example: preview(&field.value, EXAMPLE_CHARS),
                role: *role,
                is_chosen: chosen.is_some(),
                consent_label: chosen.and_then(|chosen| chosen.consent_label.clone()),
            }
        });
        FormSample { form_name: sample.form_name, fields: fields.collect(), text: self.text(lead) }
    }

    fn text(&self, lead: Lead) -> String {
        let notice_type = if lead.urgency.is_some() { NoticeType::UrgentChat } else { NoticeType::NewChat };
        let kind = NoticeKind::Chat(notice_type);

        let to_call = if lead.consent_label.is_none() {
            lead.phone.and_then(|phone| extract_number(&phone, self.country))
        } else {
            None
        };
        let chat = ChatFacts {
            customer: Customer::named(lead.name),
            callback: to_call.map(|phone| Callback { phone, can_text: false }),
            ..ChatFacts::default()
        };
        let facts = NoticeFacts {
            business_name: self.settings.business_name.clone(),
            ..NoticeFacts::new(chat, Quote::new(None, &lead.body).words)
        };

        let link = facts.text_ending(&self.link, CommandHints::for_sample(kind.is_urgent()), self.country);
        let input = ComposeInput::new(kind, &facts, Duration::ZERO, &link, self.settings.other_scripts);
        SmsText::compose(&input).body().to_owned()
    }
}
