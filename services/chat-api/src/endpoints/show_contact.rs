//! `GET /api/v1/conversations/{id}/contact`

use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Via;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::visitor_name::sms_sender_name;
use deskbell_domain::urgency::can_wait::CorrectionOffer;
use deskbell_http::{ClientIp, Problem};
use deskbell_store::model::conversation::Conversation;
use deskbell_store::model::offline_reply::VisitorChannels;
use serde::Serialize;
use utoipa::ToSchema;

use crate::openapi::{OriginProblem, QueryProblems, VisitorProblems};
use crate::problems::{conversation_not_found, run_query};
use crate::state::AppState;
use crate::widget::visitor_auth::VisitorAuth;

/// The customer's contact details, as entered. `name` and `email` are null while replies go only by text.
/// In a chat that began with a text or call, `name` is a placeholder.
#[derive(Serialize, ToSchema)]
pub(crate) struct Contact {
    #[schema(required = true)]
    name: Option<String>,
    #[schema(required = true)]
    phone: Option<String>,
    #[schema(required = true)]
    email: Option<String>,
    /// The phone number that unseen replies are texted to, or null if they aren't texted.
    #[schema(required = true, example = "(415) 555-2671")]
    answers_to: Option<String>,
    /// The address that unseen replies are emailed to if no text is delivered, or null if they aren't
    /// emailed.
    #[schema(required = true)]
    mails_to: Option<String>,
    /// Present if the customer could be texted, but hasn't agreed to texts.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    sms_declined: bool,
    /// Present if replies go only to the customer's phone, because a text was received from its number.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    text_only: bool,
    /// Present while the customer is waiting and could make the chat urgent. Offer that after this many seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    offer_urgent_in_s: Option<u64>,
    /// Present while the chat is urgent only because of a keyword. A message with `not_urgent`, or one that
    /// says only "It can wait", makes it an ordinary chat.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    offer_can_wait: bool,
    /// Replaces `offer_can_wait` if the customer may have reported gas, carbon monoxide, or fire. The same message works,
    /// but offer it only on the condition that there's no danger.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    offer_no_danger: bool,
    /// Why `customer_token` was ignored. Intended for developers, not customers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) customer_token_problem: Option<String>,
}

impl Contact {
    pub(super) async fn load(chat: Conversation, state: &AppState) -> Result<Self, Problem> {
        let settings = state.settings.current();
        let now = state.clock.now();

        let offer_at = run_query(state.store.urgent_offer_at(&chat, &settings, now)).await?;
        let offer_at = if state.settings.capabilities().can_notify { offer_at } else { None };
        let correction =
            run_query(state.store.correction_offer(&chat, MessageChannel::Widget, &settings, now)).await?;

        let Conversation { id, name, phone, email, .. } = chat;
        let texting = state.texting(&settings);
        let VisitorChannels { ruled_out, lacks_consent, is_text_only } =
            run_query(state.store.visitor_reachability(id, phone.as_deref(), &texting)).await?;

        // Staff chose this name, or it's from an earlier chat. The number may have a new owner.
        let is_name_private = run_query(state.store.chat_source(id)).await?.is_phone();
        let name = if is_name_private { phone.as_deref().map(sms_sender_name) } else { name };
        let (name, email) = if is_text_only { (None, None) } else { (name, email) };

        let number = texting.textable_number(phone.as_deref()).ok();
        let answers_to = if ruled_out.contains(&Via::Text) {
            None
        } else {
            number.map(|number| number.format_for(texting.country()))
        };
        let address = texting.email_address(email.as_deref()).ok();
        let emails_to = if ruled_out.contains(&Via::Mail) { None } else { address };
        let sms_declined =
            lacks_consent && texting.asks_for_consent() && texting.textable_number(phone.as_deref()).is_ok();

        Ok(Self {
            name,
            phone,
            email,
            answers_to,
            mails_to: emails_to,
            sms_declined,
            text_only: is_text_only,
            offer_urgent_in_s: offer_at.map(|at| at.since(now).as_secs()),
            offer_can_wait: correction == Some(CorrectionOffer::IfItCanWait),
            offer_no_danger: correction == Some(CorrectionOffer::IfNoDanger),
            customer_token_problem: None,
        })
    }
}

/// Get contact details
///
/// Returns the customer's contact details and where offline replies are sent.
#[utoipa::path(
    get,
    path = "/api/v1/conversations/{conversation_id}/contact",
    operation_id = "get_contact",
    tag = "conversations",
    params(("conversation_id" = String, Path, format = Uuid, description = "The chat ID")),
    responses(
        (status = 200, description = "The contact details", body = Contact),
        VisitorProblems,
        QueryProblems,
        OriginProblem,
    ),
    security(("visitor_token" = [])),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    visitor: VisitorAuth,
    id: Path<ConversationId>,
) -> Result<Json<Contact>, Problem> {
    state.limits.count_read(client.network())?;
    visitor.check(&state, *id).await?;
    let chat = run_query(state.store.conversation(*id)).await?.ok_or_else(conversation_not_found)?;
    Ok(Json(Contact::load(chat, &state).await?))
}
