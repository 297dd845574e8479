//! `PUT /api/v1/conversations/{id}/contact`: the customer gives or corrects contact details. Sends no text.

use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::body::{ContactEmail, ContactPhone, CustomerName};
use deskbell_http::{ClientIp, JsonBody, Problem};
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_store::model::reach::{ContactAuthor, ContactChange, ContactChanged};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use super::show_contact::Contact;
use crate::openapi::{ContactProblems, OriginProblem, VisitorProblems};
use crate::problems::{conversation_not_found, read};
use crate::state::AppState;
use crate::visitor_auth::VisitorAuth;

/// Read as with a first message. What is absent or blank stays as it is.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ChangeContact {
    name: Option<String>,
    phone: Option<String>,
    email: Option<String>,
    /// Whether the sentence about texts stood under the number; kept as proof.
    #[serde(default)]
    agrees_to_texts: bool,
}

/// Gives or corrects the visitor's details.
#[utoipa::path(
    put,
    path = "/api/v1/conversations/{conversation_id}/contact",
    operation_id = "change_contact",
    tag = "conversations",
    params(("conversation_id" = String, Path, format = Uuid, description = "The conversation")),
    request_body = ChangeContact,
    responses((status = 200, description = "Stored", body = Contact), VisitorProblems, ContactProblems, OriginProblem),
    security(("visitor_token" = [])),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    visitor: VisitorAuth,
    id: Path<ConversationId>,
    JsonBody(body): JsonBody<ChangeContact>,
) -> Result<Json<Contact>, Problem> {
    state.limits.count_message(client.network(), visitor.0)?;
    visitor.check(&state.store, *id).await?;
    let settings = state.settings.current();
    let texting = state.texting(&settings);
    let change = ContactChange {
        name: body.name.as_deref().and_then(CustomerName::new).map(|name| Some(name.into_string())),
        phone: body.phone.as_deref().and_then(ContactPhone::new).map(|phone| Some(phone.into_string())),
        email: body.email.as_deref().and_then(ContactEmail::new).map(|email| Some(email.into_string())),
        country: texting.country(),
    };
    let consent = texting.consent_sentence().filter(|_| body.agrees_to_texts);
    let author = ContactAuthor { token: visitor.0, consent, now: state.clock.now() };
    match read(state.store.change_own_contact(*id, &change, author)).await? {
        ContactChanged::Done(chat) => {
            hint::publish_activity(&state.bus, *id, ConversationActivity::Changed);
            Ok(Json(Contact::of(*chat, &state)))
        }
        ContactChanged::TooOften => {
            Err(Problem::conflict("too_many_corrections", "write the number or the address into the chat"))
        }
        ContactChanged::NotFound => Err(conversation_not_found()),
    }
}
