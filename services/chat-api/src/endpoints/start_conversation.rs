//! `POST /api/v1/conversations`: starts a conversation with a customer's first message.
//!
//! Idempotent if the client supplies `client_message_id` and `visitor_token`: the same ID, token, and text return
//! the same conversation.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::files::{Attachment, Attachments};
use deskbell_domain::conversations::message_input::{
    ContactEmail, ContactPhone, CustomerName, Locale, MessageBody, PageUrl,
};
use deskbell_domain::integrations::identity_token::VerifiedCustomer;
use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::VisitorToken;
use deskbell_domain::urgency::detect::detect_urgency;
use deskbell_domain::{ClientMessageId, Clock, ConversationId};
use deskbell_http::{ClientIp, IsOwnAddress, JsonBody, Problem, RequestTrace};
use deskbell_store::Visitor;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use super::message_view::MessageView;
use crate::endpoints::field_errors::FieldErrors;
use crate::intake::first_message::{FirstMessage, create_conversation};
use crate::intake::store_message::StoredMessage;
use crate::intake::urgent_chat_limits::Source;
use crate::openapi::{MessageProblems, OriginProblem};
use crate::state::AppState;
use crate::widget::verified_customer;

/// The first message and optional customer details. Invalid details don't cause the message to be rejected:
/// `name`, `email`, and `phone` are stored as text up to their length limits, and an invalid `page_url` or
/// `locale` is ignored.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct StartConversationRequest {
    /// A client-generated ID. To retry without starting a second chat, send the same ID and `visitor_token`. If
    /// omitted, the server generates one.
    #[schema(nullable = false)]
    client_message_id: Option<ClientMessageId>,
    /// The message text, up to 4,000 characters after trimming. It can't contain NUL characters, and can be
    /// empty only if the message has attachments.
    #[schema(max_length = 4000, example = "My sink is leaking. Can you come today?")]
    body: String,
    /// Photos, PDFs, and voice messages to attach. Upload each file after sending the message.
    #[serde(default)]
    #[schema(max_items = 10)]
    files: Vec<Attachment>,
    /// The customer's name. Truncated to 100 characters.
    #[schema(example = "Maria")]
    name: Option<String>,
    /// The customer's email address. Truncated to 254 characters.
    #[schema(example = "maria@example.com")]
    email: Option<String>,
    /// The customer's phone number, in any format. Truncated to 100 characters.
    #[schema(example = "(415) 555-2671, after 5 PM")]
    phone: Option<String>,
    /// Whether the customer checked the SMS consent box. If `false`, they aren't texted until they agree or text
    /// first. Where the business requires opt-in, omitting it counts as `false`. It's ignored without a phone
    /// number, and counts as `false` if `customer_token` includes one.
    #[schema(nullable = false)]
    sms_consent: Option<bool>,
    /// The HTTP or HTTPS URL of the page the customer is on, up to 2,048 characters.
    #[schema(example = "https://example.com/plumbing")]
    page_url: Option<String>,
    /// The customer's language, as a BCP 47 tag.
    #[schema(example = "en-US")]
    locale: Option<String>,
    /// Whether the customer marked the message as urgent. Ignored unless the widget settings have `urgent_allowed`.
    #[serde(default)]
    urgent: bool,
    /// A client-generated token: 32 random bytes, base64url-encoded. Provide one to make retries safe. If
    /// omitted, the server generates one.
    #[schema(min_length = 43, max_length = 43)]
    visitor_token: Option<String>,
    /// A JWT from your website that verifies the customer's identity. Any contact details it includes
    /// override `name`, `email`, and `phone`.
    customer_token: Option<String>,
}

/// The new chat, its token, and its first message.
#[derive(Serialize, ToSchema)]
pub(crate) struct StartConversationResponse {
    /// The chat ID.
    conversation_id: ConversationId,
    /// The bearer token for this chat. Keep it secret: anyone who has it can read and send messages in the
    /// chat. The server stores only its hash.
    visitor_token: String,
    /// The first message, as saved.
    message: MessageView,
    /// Why `customer_token` was ignored. Intended for developers, not customers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    customer_token_problem: Option<String>,
}

impl FirstMessage {
    fn parse(
        request: StartConversationRequest,
        settings: &NotificationSettings,
        clock: &dyn Clock,
    ) -> Result<(Self, VisitorToken), Problem> {
        let StartConversationRequest { client_message_id, body, files, urgent, visitor_token, .. } = &request;

        let mut fields = FieldErrors::default();
        let files = fields.check("/files", Attachments::parse(files.clone()));
        let body = files
            .as_ref()
            .and_then(|files| fields.check("/body", MessageBody::parse_with_files(body, files)));
        let token = fields.check("/visitor_token", token(visitor_token.as_deref()));
        let (Some(body), Some(files), Some(token)) = (body, files, token) else {
            return Err(fields.into_problem());
        };

        let client_message_id = client_message_id.unwrap_or_else(|| ClientMessageId::mint(clock));
        let urgency = detect_urgency(body.as_str(), *urgent, settings);
        let first = Self {
            client_message_id,
            body,
            files,
            visitor: visitor(request),
            urgency,
            callback: None,
            delayed_since: None,
            token_hash: token.hash(),
            channel: MessageChannel::Widget,
        };
        Ok((first, token))
    }

    fn stored_strings(&self) -> impl Iterator<Item = &str> {
        let Visitor { name, email, phone, page_url, locale, .. } = &self.visitor;
        let details = [name, email, phone, page_url, locale];
        details.into_iter().flatten().map(String::as_str).chain([self.body.as_str()])
    }
}

fn visitor(request: StartConversationRequest) -> Visitor {
    let StartConversationRequest { name, email, phone, page_url, locale, .. } = request;
    Visitor {
        name: name.and_then(|typed| CustomerName::new(&typed)).map(CustomerName::into_string),
        email: email.and_then(|typed| ContactEmail::new(&typed)).map(ContactEmail::into_string),
        phone: phone.and_then(|typed| ContactPhone::new(&typed)).map(ContactPhone::into_string),
        page_url: page_url.and_then(|url| PageUrl::parse(&url).ok()).map(PageUrl::into_string),
        locale: locale.and_then(|tag| Locale::parse(&tag.replace('_', "-")).ok()).map(Locale::into_string),
        ..Visitor::default()
    }
}

/// Only a number that the customer entered can have their consent.
fn consent(
    state: &AppState,
    request: &StartConversationRequest,
    verified: Option<&VerifiedCustomer>,
) -> Option<TextConsent> {
    let is_phone_verified = verified.is_some_and(|customer| customer.phone.is_some());
    if let Some(is_checked) = request.sms_consent {
        return Some(TextConsent::from_checkbox(is_checked && !is_phone_verified));
    }

    let has_phone = is_phone_verified || request.phone.is_some();
    let needs_consent = has_phone && state.texting(&state.settings.current()).requires_opt_in();
    needs_consent.then_some(TextConsent::CheckboxDeclined)
}

fn token(provided: Option<&str>) -> Result<VisitorToken, &'static str> {
    match provided {
        Some(text) => {
            VisitorToken::parse(text).map_err(|_| "must be 32 random bytes in base64url (43 characters)")
        }
        None => Ok(VisitorToken::generate(&mut rand::rng())),
    }
}

/// Start a chat
///
/// Creates a chat with the customer's first message and returns the `visitor_token` for later requests. To
/// retry safely, generate your own `visitor_token` and resend it with the same `client_message_id`.
#[utoipa::path(
    post,
    path = "/api/v1/conversations",
    operation_id = "start_conversation",
    tag = "conversations",
    request_body = StartConversationRequest,
    responses(
        (status = 201, description = "The chat was created", body = StartConversationResponse),
        (status = 200, description = "Duplicate request; nothing changed", body = StartConversationResponse),
        MessageProblems,
        OriginProblem,
    ),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    IsOwnAddress(is_own_address): IsOwnAddress,
    trace: RequestTrace,
    JsonBody(mut request): JsonBody<StartConversationRequest>,
) -> Result<HttpResponse, Problem> {
    state.limits.count_conversation(client.network())?;
    let (verified, customer_token_problem) =
        verified_customer::verify_identity(&state, request.customer_token.as_deref()).await?;

    let consent = consent(&state, &request, verified.as_ref());
    if let Some(VerifiedCustomer { name, email, phone, .. }) = verified.clone() {
        request.name = name.or(request.name);
        request.email = email.or(request.email);
        request.phone = phone.or(request.phone);
    }
    let (mut first, token) = FirstMessage::parse(request, &state.settings.current(), &*state.clock)?;

    // Blocking a proxy's address would cover every customer behind it.
    let network = if is_own_address {
        state.emergency_limiter.hash(client.network(), &state.settings.current(), state.clock.now()).await?
    } else {
        None
    };
    first.visitor = Visitor { network, consent, verified, ..first.visitor };

    state
        .limits
        .count_stored(client.network(), first.stored_strings().chain(first.files.to_json().as_deref()))?;
    let visitor_token = token.reveal();
    let result = create_conversation(&state, Source::Network(client.network()), trace, first).await;
    let is_new = result.as_ref().is_ok_and(|stored| stored.status == StatusCode::CREATED);
    if !is_new {
        state.limits.refund_conversation(client.network());
    }

    let StoredMessage { message, status } = result?;
    Ok(HttpResponse::build(status).json(StartConversationResponse {
        conversation_id: message.conversation_id,
        visitor_token,
        customer_token_problem,
        message: MessageView::new(&message, &state.files.addresses),
    }))
}
