use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::message_input::{ContactEmail, ContactPhone, CustomerName};
use deskbell_domain::phone::extract_number;
use deskbell_domain::settings::CustomerTexts;
use deskbell_http::{JsonBody, Problem};
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_store::model::offline_reply::{ConsentAnswer, ContactChange};
use serde::Deserialize;
use serde_json::json;
use utoipa::ToSchema;
use validator::Validate;

use super::record_consent::consent_entry;
use crate::audit;
use crate::conversations::load_view;
use crate::principal::CurrentUser;
use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::conversation::ConversationView;

/// The contact details to update. Omitted fields are unchanged. An empty string clears a field.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct EditContact {
    #[validate(length(max = 100))]
    name: Option<String>,
    #[validate(length(max = 100))]
    phone: Option<String>,
    #[validate(length(max = 254))]
    email: Option<String>,
    /// Whether the customer agreed to texts. `true` is recorded as consent for `phone`, which must come with it. If
    /// `false`, they aren't texted until they agree or text first.
    #[schema(nullable = false)]
    sms_consent: Option<bool>,
}

/// Update contact details
///
/// If you change the customer's phone number, future replies go to the new number and links sent to the old
/// number stop working. Earlier replies aren't resent.
///
/// Where the consent checkbox is required, a new number isn't texted without `sms_consent: true`, unless it has
/// texted you.
#[utoipa::path(put, path = "/api/v1/conversations/{id}/contact", operation_id = "update_contact",
    params(("id" = Uuid, Path)),
    request_body = EditContact,
    responses((status = 200, description = "The updated chat.", body = ConversationView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
    JsonBody(body): JsonBody<EditContact>,
) -> Result<Json<ConversationView>, Problem> {
    let country = state.country().await?;
    let has_number = body.phone.as_deref().is_some_and(|typed| extract_number(typed, country).is_some());
    let answer = match body.sms_consent {
        Some(true) if has_number => Some(ConsentAnswer::Agreed(consent_entry(&state, &user))),
        Some(true) => {
            return Err(Problem::invalid_field(
                "/phone",
                "is required, because consent covers only the number that comes with it",
            ));
        }
        Some(false) => Some(ConsentAnswer::Declined),
        None => None,
    };

    let change = ContactChange {
        needs_consent: needs_consent(&state, body.phone.as_deref()).await?,
        name: body.name.map(|input| CustomerName::new(&input).map(CustomerName::into_string)),
        phone: body.phone.map(|input| ContactPhone::new(&input).map(ContactPhone::into_string)),
        email: body.email.map(|input| ContactEmail::new(&input).map(ContactEmail::into_string)),
        country,
    };

    // No contact details: the audit log is kept after a customer's data is erased.
    let entry = state.audit_entry(
        &user.actor(),
        "conversation.edit_contact",
        audit::conversation_target(*id),
        json!({}),
    );
    let changed = state.store.update_contact_as_staff(*id, &change, answer.as_ref(), &entry).await?;
    let conversation = changed.ok_or_else(no_such_conversation)?;

    hint::publish_activity(&state.bus, *id, ConversationActivity::Changed);
    load_view(&state, conversation).await.map(Json)
}

/// Applies even while texts are off, because turning them on mustn't count as consent.
async fn needs_consent(state: &AppState, typed: Option<&str>) -> Result<bool, Problem> {
    let settings = state.store.settings().await?.settings;
    let country = settings.country.unwrap_or(state.site.default_country);
    if !settings.require_text_consent || !CustomerTexts::requires_terms_in(country) {
        return Ok(false);
    }

    // A number that New text may use without asking has texted us, or its consent is recorded.
    let Some(number) = typed.and_then(|typed| extract_number(typed, country)) else { return Ok(true) };
    Ok(state.store.preview_new_text(&number, country, state.now()).await?.needs_consent)
}
