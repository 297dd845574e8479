use actix_web::web::{Data, Json};
use deskbell_domain::conversations::visitor_name::sms_sender_name;
use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::offline_replies::explain_undelivered;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::{ConversationId, Timestamp};
use deskbell_http::{Problem, QueryParams};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use validator::Validate;

use crate::state::AppState;

#[derive(Deserialize, IntoParams, Validate)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct PreviewQuery {
    /// The customer's phone number, in any format.
    phone: String,
}

/// What would happen to a text to this number.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct NewTextPreview {
    /// The chat that the text would join. Null if it would start one.
    conversation_id: Option<ConversationId>,
    /// The customer's name, if it's known.
    name: Option<String>,
    /// An open chat with this number that the text wouldn't join, such as a form lead.
    other_conversation_id: Option<ConversationId>,
    /// The customer's name in that chat.
    other_name: Option<String>,
    /// Whether `sms_consent` is required.
    needs_consent: bool,
    /// Why the text can't be sent. An invalid number gives `no_number`.
    reason: Option<DeliveryReason>,
    /// A human-readable version of `reason`.
    why: Option<String>,
    /// When the text would be sent, if it would be held overnight.
    held_until: Option<Timestamp>,
}

/// Check a number before texting it
#[utoipa::path(get, path = "/api/v1/conversations/text-preview", operation_id = "preview_new_text",
    params(PreviewQuery),
    responses((status = 200, description = "The preview. Nothing was sent.", body = NewTextPreview))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    QueryParams(query): QueryParams<PreviewQuery>,
) -> Result<Json<NewTextPreview>, Problem> {
    let number = match PhoneNumber::parse(&query.phone, state.country().await?) {
        Ok(number) => number,
        Err(error) => {
            let reason = Some(DeliveryReason::NoNumber);
            let why = Some(error.to_string());
            return Ok(Json(NewTextPreview {
                needs_consent: true,
                reason,
                why,
                ..NewTextPreview::default()
            }));
        }
    };

    let phone = number.as_e164();
    let preview = state.store.preview_new_text(phone, state.site.default_country, state.now()).await?;
    let name = match &preview.chat {
        Some(chat) => chat.name.clone(),
        None => Some(state.store.name_for_number(phone).await?),
    };

    let conversation_id = preview.chat.map(|chat| chat.id);
    let other = state.store.open_chat_with_number(phone, state.site.default_country, state.now()).await?;
    let other = other.filter(|chat| Some(chat.id) != conversation_id);

    Ok(Json(NewTextPreview {
        conversation_id,
        other_conversation_id: other.as_ref().map(|chat| chat.id),
        other_name: other.and_then(|chat| chat.name),
        name: name.filter(|name| *name != sms_sender_name(phone)),
        needs_consent: preview.needs_consent,
        reason: preview.refusal,
        why: preview.refusal.map(|reason| explain_undelivered(reason).to_owned()),
        held_until: preview.held_until,
    }))
}
