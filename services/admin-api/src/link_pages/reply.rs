//! `POST /r/chat/{id}/reply`: sends a reply from a link page. Idempotent on `client_message_id`.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use deskbell_domain::ClientMessageId;
use deskbell_domain::conversations::body::MessageBody;
use deskbell_domain::conversations::files::Attachments;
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
pub(super) struct Answer {
    pub(super) client_message_id: ClientMessageId,
    pub(super) body: String,
    /// JSON metadata for the files the script will upload.
    pub(super) files: Option<String>,
    /// Set when a quick reply is tapped without JavaScript. It is appended to the draft, not sent.
    pub(super) quick_reply: Option<String>,
}

pub(crate) async fn handle(state: Data<AppState>, holder: LinkHolder, body: BoundedBody) -> HttpResponse {
    let sent = async { submit(&state, holder, form::read(&body)?).await };
    sent.await.unwrap_or_else(|problem| refusal(&problem))
}

/// Redirects if the reply was saved. Otherwise, renders the chat with the reply as a draft.
pub(super) async fn submit(
    state: &AppState,
    holder: LinkHolder,
    answer: Answer,
) -> Result<HttpResponse, Problem> {
    let text = form::lines(&answer.body);
    if let Some(quick_reply) = answer.quick_reply {
        let text = format!("{} {}", text.trim_end(), form::lines(&quick_reply));
        return show(state, holder, StatusCode::OK, Draft { text: text.trim_start(), wrong: None }, true)
            .await;
    }
    let files = answer.files.as_deref().map_or(Ok(Vec::new()), serde_json::from_str);
    let files = files.ok().and_then(|files| Attachments::parse(files).ok()).ok_or_else(form::foreign)?;
    let message = match MessageBody::beside(&text, &files) {
        Ok(message) => message,
        Err(error) => {
            let wrong = error.to_string();
            let draft = Draft { text: &text, wrong: Some(&wrong) };
            return show(state, holder, StatusCode::UNPROCESSABLE_ENTITY, draft, true).await;
        }
    };
    let (id, by) = (holder.conversation_id, Assignee::Recipient(holder.recipient_id));
    let reply = answer::new_reply(state, id, by, answer.client_message_id, (message, files));
    match answer::answer(state, by, &reply).await? {
        Replied::Created(_) | Replied::Repeated(_) => Ok(see_other(&format!("{}#body", address(id)))),
        Replied::Conflict | Replied::Overtaken => {
            let wrong = "You already sent a different reply from this page. Tap Send to send this one too.";
            show(state, holder, StatusCode::CONFLICT, Draft { text: &text, wrong: Some(wrong) }, true).await
        }
        Replied::NotFound => Err(no_such_conversation()),
    }
}
