//! `POST /forms/{key}`: starts a chat from a contact form. It never texts the customer or joins another chat.

mod body;
mod capacity;
mod files;

use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::{Data, Json, Path, Payload};
use deskbell_domain::ClientMessageId;
use deskbell_domain::contact_forms::{DUPLICATE_WINDOW, Lead, Submission};
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::notice_facts::Callback;
use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::phone::extract_number;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::urgency::detect::Urgency;
use deskbell_http::{ClientIp, Problem, RequestTrace};
use deskbell_store::Visitor;
use serde::Serialize;
use utoipa::ToSchema;

use self::files::FormFiles;
use crate::intake::first_message::{FirstMessage, create_conversation};
use crate::intake::urgent_chat_limits::Source;
use crate::openapi::FormProblems;
use crate::problems::run_query;
use crate::state::AppState;

/// The submission is saved.
#[derive(Serialize, ToSchema)]
pub(crate) struct FormReceipt {
    /// Always `success`, which Angi expects.
    status: &'static str,
    /// Whether this is a retry or repeats a submission from the last 10 minutes, so no chat was started.
    duplicate: bool,
}

impl FormReceipt {
    const CREATED: Self = Self { status: "success", duplicate: false };
    const DUPLICATE: Self = Self { duplicate: true, ..Self::CREATED };
}

/// Submit a contact form
///
/// Starts a chat from a form's fields and files. Use `name`, `phone`, `email`, and `message`. Deskbell guesses the
/// role of other fields. Call it from your server, because the key is secret. The customer can be texted only if
/// `sms_consent`, or the field that you confirmed as consent, is `true`, `yes`, `on`, or `1`.
#[utoipa::path(post, path = "/forms/{key}", operation_id = "submit_form", tag = "forms",
    params(("key" = String, Path, description = "From Settings > Integrations > Contact forms")),
    request_body(content((Object = "application/json"), (Object = "application/x-www-form-urlencoded"), (Object = "multipart/form-data"))),
    responses((status = 200, description = "The submission is saved", body = FormReceipt), FormProblems),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    trace: RequestTrace,
    key: Path<String>,
    request: HttpRequest,
    stream: Payload,
) -> Result<Json<FormReceipt>, Problem> {
    state.limits.count_read(client.network())?;
    let (form_settings, _) = run_query(state.store.form_settings()).await?;
    if !form_settings.accepts(&key) {
        return Err(Problem::not_found(
            "this form URL is wrong or was replaced; see Settings > Integrations > Contact forms",
        ));
    }

    let mut files = FormFiles::new(&state, client.network());
    let submission = body::read(&request, stream, &key, &mut files).await?;
    if submission.is_empty() && files.is_empty() {
        return Err(Problem::invalid("the submission is empty; send its fields as form data or JSON"));
    }

    let settings = state.settings.current();
    let country = state.texting(&settings).country();
    let (mut lead, sample) = capacity::off_worker(submission.bytes(), move || {
        let lead = Lead::new(&submission, &form_settings.roles, &settings, country);
        let sample = submission.into_sample(&lead);
        (lead, sample)
    })
    .await?;

    let Some(id) = unused_id(&state, &key, &lead, &sample, &files.sizes()).await? else {
        return Ok(Json(FormReceipt::DUPLICATE));
    };
    let sender = lead.sender(country);
    state.limits.count_form(sender)?;

    lead.note_refused_files(files.refused());
    let first = first_message(&state, id, lead, files.declare(id)?).await?;
    let stored = create_conversation(&state, Source::Form(sender), trace, first).await?;
    // Elementor shows the customer an error for any status but 200.
    if stored.status != StatusCode::CREATED {
        return Ok(Json(FormReceipt::DUPLICATE));
    }

    let chat = stored.message.conversation_id;
    if let Err(problem) = run_query(state.store.save_form_sample(chat, &sample)).await {
        tracing::warn!(error = %problem, "failed to save a form's fields for the settings page");
    }
    files.attach(chat, &stored.message.files).await;
    Ok(Json(FormReceipt::CREATED))
}

/// `None` for a double click or a retry.
async fn unused_id(
    state: &AppState,
    key: &str,
    lead: &Lead,
    submission: &Submission,
    file_sizes: &[usize],
) -> Result<Option<ClientMessageId>, Problem> {
    if let Some(retry_id) = submission.retry_id
        && run_query(state.store.is_form_retry(retry_id)).await?
    {
        return Ok(None);
    }

    let now = state.clock.now();
    let since = now.minus(DUPLICATE_WINDOW);
    let id = lead.id(key, file_sizes, now);
    let is_repeat =
        run_query(state.store.was_submitted_since([id, lead.id(key, file_sizes, since)], since)).await?;
    Ok((!is_repeat).then_some(id))
}

async fn first_message(
    state: &AppState,
    id: ClientMessageId,
    lead: Lead,
    files: Attachments,
) -> Result<FirstMessage, Problem> {
    let Lead { name, phone, email, page_url, body, answers, consent_label, urgency, .. } = lead;
    let settings = state.settings.current();
    let texting = state.texting(&settings);

    let number = phone.as_ref().and_then(|phone| extract_number(phone, texting.country()));
    let is_number_blocked = match &number {
        Some(number) => run_query(state.store.is_number_blocked(number)).await?,
        None => false,
    };
    let is_blocked = is_number_blocked && !urgency.is_some_and(Urgency::is_hazard);

    let can_text = match texting.textable_number(phone.as_deref()) {
        Ok(number) if consent_label.is_some() && !is_number_blocked => {
            !run_query(state.store.is_suppressed(number.as_e164(), None)).await?
        }
        _ => false,
    };

    let consent = if consent_label.is_some() { TextConsent::Form } else { TextConsent::CheckboxDeclined };
    let visitor = Visitor {
        // A form provider's address is shared by every customer.
        network: None,
        name,
        email,
        phone,
        group_id: settings.routing.group_for(page_url.as_deref(), &answers).map(|group| group.id),
        page_url,
        locale: state.settings.site().widget.locale.clone(),
        consent: Some(consent),
        consent_label,
        is_blocked,
        verified: None,
    };

    let urgency = if is_blocked { None } else { urgency };
    let callback = if can_text { None } else { number.map(|phone| Callback { phone, can_text }) };
    Ok(FirstMessage {
        client_message_id: id,
        delayed_since: None,
        body: MessageBody::parse(&body).map_err(Problem::internal)?,
        files,
        visitor,
        urgency,
        callback,
        token_hash: TokenHash::NONE,
        channel: MessageChannel::Form,
    })
}
