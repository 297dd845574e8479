//! `POST /api/v1/conversations`: a customer's first message starts a conversation.
//!
//! Idempotent if the client chooses `visitor_token` itself: the same `client_message_id`, token and text give
//! the same conversation.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use deskbell_domain::connections::customer_token::KnownCustomer;
use deskbell_domain::conversations::body::{
    ContactEmail, ContactPhone, CustomerName, Locale, MessageBody, PageUrl,
};
use deskbell_domain::conversations::files::{Attachment, Attachments};
use deskbell_domain::people::token::VisitorToken;
use deskbell_domain::{ClientMessageId, ConversationId};
use deskbell_http::{ClientIp, JsonBody, Problem, RequestTrace};
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::Visitor;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use super::message::MessageView;
use crate::fields::FieldReader;
use crate::known_customer;
use crate::networks::Source;
use crate::openapi::{MessageProblems, OriginProblem};
use crate::problems::read;
use crate::starting::{FirstMessage, begin};
use crate::state::AppState;
use crate::store_message::Stored;

/// A first message and what its writer says of themselves. No message is refused for such a detail: what a person typed is
/// kept as text, within limits, and what a browser says and nobody can use is left out.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = StartConversation)]
pub(crate) struct StartConversationRequest {
    /// Chosen by the client; sent again, it means the same message.
    client_message_id: ClientMessageId,
    /// The text: up to 4,000 characters after trimming, without NUL. It may be empty only beside files.
    #[schema(max_length = 4000, example = "My sink is leaking, can you come today?")]
    body: String,
    /// Photos, PDFs and voice messages whose bytes follow.
    #[serde(default)]
    #[schema(max_items = 10)]
    files: Vec<Attachment>,
    /// What the visitor wants to be called; the first 100 characters count.
    #[schema(example = "Maria")]
    name: Option<String>,
    /// Where the visitor can be written to; the first 254 characters count.
    #[schema(example = "maria@example.com")]
    email: Option<String>,
    /// Where the visitor can be called, as they write it; the first 100 characters count.
    #[schema(example = "(415) 555-2671, after five")]
    phone: Option<String>,
    /// The page the visitor writes from: an http or https address of at most 2,048 characters.
    #[schema(example = "https://example.com/plumbing")]
    page_url: Option<String>,
    /// The visitor's language, a BCP 47 tag.
    #[schema(example = "en-US")]
    locale: Option<String>,
    /// Whether the visitor says that it is urgent.
    #[serde(default)]
    urgent: bool,
    /// 32 random bytes in base64url, if the client chooses the token itself in order to retry safely.
    #[schema(min_length = 43, max_length = 43)]
    visitor_token: Option<String>,
    /// A JWT by which the website vouches for the visitor. Its name, address and number replace those above.
    customer_token: Option<String>,
}

/// The conversation that the message began.
#[derive(Serialize, ToSchema)]
#[schema(as = ConversationStarted)]
pub(crate) struct StartConversationResponse {
    /// Identifies the conversation.
    conversation_id: ConversationId,
    /// Opens the conversation; whoever has it can read and write there. Only its hash is stored.
    visitor_token: String,
    /// The message as it is stored.
    message: MessageView,
    /// Why `customer_token` was passed over, for whoever builds the website.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    customer_token_problem: Option<String>,
}

impl TryFrom<StartConversationRequest> for (FirstMessage, VisitorToken) {
    type Error = Problem;

    fn try_from(request: StartConversationRequest) -> Result<Self, Problem> {
        let StartConversationRequest { client_message_id, body, files, urgent, visitor_token, .. } = &request;
        let mut fields = FieldReader::default();
        let files = fields.read("/files", Attachments::parse(files.clone()));
        let body = files.as_ref().and_then(|files| fields.read("/body", MessageBody::beside(body, files)));
        let token = fields.read("/visitor_token", token(visitor_token.as_deref()));
        let (Some(body), Some(files), Some(token)) = (body, files, token) else {
            return Err(fields.into_problem());
        };
        let (client_message_id, urgent) = (*client_message_id, *urgent);
        Ok((
            FirstMessage {
                client_message_id,
                body,
                files,
                visitor: visitor(request),
                urgent,
                token_hash: token.hash(),
            },
            token,
        ))
    }
}

impl FirstMessage {
    /// Every string that will be stored.
    fn texts(&self) -> impl Iterator<Item = &str> {
        let Visitor { name, email, phone, page_url, locale, .. } = &self.visitor;
        let details = [name, email, phone, page_url, locale];
        details.into_iter().flatten().map(String::as_str).chain([self.body.as_str()])
    }
}

fn visitor(request: StartConversationRequest) -> Visitor {
    let StartConversationRequest { name, email, phone, page_url, locale, .. } = request;
    Visitor {
        group_id: None,
        name: name.and_then(|typed| CustomerName::new(&typed)).map(CustomerName::into_string),
        email: email.and_then(|typed| ContactEmail::new(&typed)).map(ContactEmail::into_string),
        phone: phone.and_then(|typed| ContactPhone::new(&typed)).map(ContactPhone::into_string),
        page_url: page_url.and_then(|url| PageUrl::parse(&url).ok()).map(PageUrl::into_string),
        locale: locale.and_then(|tag| Locale::parse(&tag.replace('_', "-")).ok()).map(Locale::into_string),
    }
}

fn token(chosen: Option<&str>) -> Result<VisitorToken, &'static str> {
    match chosen {
        Some(text) => {
            VisitorToken::parse(text).map_err(|_| "must be 32 random bytes in base64url (43 characters)")
        }
        None => Ok(VisitorToken::generate(&mut rand::rng())),
    }
}

/// Begins a conversation.
#[utoipa::path(
    post,
    path = "/api/v1/conversations",
    operation_id = "start_conversation",
    tag = "conversations",
    request_body = StartConversationRequest,
    responses(
        (status = 201, description = "Stored", body = StartConversationResponse),
        (status = 200, description = "It had been stored before; nothing changed", body = StartConversationResponse),
        MessageProblems,
        OriginProblem,
    ),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    trace: RequestTrace,
    JsonBody(mut request): JsonBody<StartConversationRequest>,
) -> Result<HttpResponse, Problem> {
    state.limits.count_conversation(client.network())?;
    let (known, customer_token_problem) =
        known_customer::check(&state, request.customer_token.as_deref()).await?;
    if let Some(KnownCustomer { name, email, phone, .. }) = known.clone() {
        (request.name, request.email, request.phone) =
            (name.or(request.name), email.or(request.email), phone.or(request.phone));
    }
    let (first, token): (FirstMessage, VisitorToken) = request.try_into()?;
    state.limits.count_stored(client.network(), first.texts().chain(first.files.to_json().as_deref()))?;
    let visitor_token = token.reveal();
    let begun = begin(&state, Source::Network(client.network()), trace, first).await;
    if !begun.as_ref().is_ok_and(|stored| stored.status == StatusCode::CREATED) {
        state.limits.forget_conversation(client.network());
    }
    let Stored { message, status } = begun?;
    // If this fails, the client repeats the request and gets here again.
    if let Some(customer) = &known {
        read(state.store.know_customer(message.conversation_id, customer)).await?;
        hint::publish_activity(&state.bus, message.conversation_id, ConversationActivity::Changed);
    }
    Ok(HttpResponse::build(status).json(StartConversationResponse {
        conversation_id: message.conversation_id,
        visitor_token,
        customer_token_problem,
        message: MessageView::new(&message, &state.files.addresses),
    }))
}
