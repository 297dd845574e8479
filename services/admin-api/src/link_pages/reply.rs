//! `POST /r/chat/{id}/reply`: an answer through the link. Idempotent on `client_message_id`.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use deskbell_domain::ClientMessageId;
use deskbell_domain::conversations::body::MessageBody;
use deskbell_http::{BoundedBody, Problem};
use deskbell_store::model::conversation::{Assignee, Replied};
use serde::Deserialize;

use super::chat_view::{Draft, show};
use super::layout::{refusal, see_other};
use super::{address, form};
use crate::access::LinkHolder;
use crate::conversations::answer;
use crate::problems::no_such_conversation;
use crate::state::AppState;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Answer {
    client_message_id: ClientMessageId,
    body: String,
    /// Set when a quick reply is tapped without JavaScript. It is appended to the draft, not sent.
    quick_reply: Option<String>,
}

pub(crate) async fn handle(state: Data<AppState>, holder: LinkHolder, body: BoundedBody) -> HttpResponse {
    answer(&state, holder, &body).await.unwrap_or_else(|problem| refusal(&problem))
}

async fn answer(state: &AppState, holder: LinkHolder, body: &BoundedBody) -> Result<HttpResponse, Problem> {
    let answer: Answer = form::read(body)?;
    let text = form::lines(&answer.body);
    if let Some(quick_reply) = answer.quick_reply {
        let text = format!("{} {}", text.trim_end(), form::lines(&quick_reply));
        return show(state, holder, StatusCode::OK, Draft { text: text.trim_start(), wrong: None }, true)
            .await;
    }
    let message = match MessageBody::parse(&text) {
        Ok(message) => message,
        Err(error) => {
            let wrong = error.to_string();
            let draft = Draft { text: &text, wrong: Some(&wrong) };
            return show(state, holder, StatusCode::UNPROCESSABLE_ENTITY, draft, true).await;
        }
    };
    let (id, by) = (holder.conversation_id, Assignee::Recipient(holder.recipient_id));
    match answer::answer(state, id, by, answer.client_message_id, message).await? {
        Replied::Created(_) | Replied::Repeated(_) => Ok(see_other(&format!("{}#body", address(id)))),
        Replied::Conflict => {
            let wrong =
                "This form has sent another text already. If this is to be sent as well, send it now.";
            show(state, holder, StatusCode::CONFLICT, Draft { text: &text, wrong: Some(wrong) }, true).await
        }
        Replied::NotFound => Err(no_such_conversation()),
    }
}
