//! `POST /r/chat/{id}/reply`: sends a reply from a link page. Idempotent on `client_message_id`.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use deskbell_domain::ClientMessageId;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_http::{BoundedBody, Problem};
use deskbell_store::model::conversation::{Assignee, ReplyOutcome};
use serde::Deserialize;

use super::chat_view::{Draft, show};
use super::layout::{problem_page, see_other};
use super::{chat_path, parse_form};
use crate::conversations::reply;
use crate::principal::LinkHolder;
use crate::problems::no_such_conversation;
use crate::state::AppState;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ReplyForm {
    pub(super) client_message_id: ClientMessageId,
    pub(super) body: String,
    /// JSON metadata for the files the script will upload.
    pub(super) files: Option<String>,
    /// Set when a quick reply is tapped without JavaScript. It is appended to the draft, not sent.
    pub(super) quick_reply: Option<String>,
}

pub(crate) async fn handle(state: Data<AppState>, holder: LinkHolder, body: BoundedBody) -> HttpResponse {
    let sent = async { submit(&state, holder, parse_form::parse(&body)?).await };
    sent.await.unwrap_or_else(|problem| problem_page(&problem))
}

/// Redirects if the reply was saved. Otherwise, renders the chat with the reply as a draft.
pub(super) async fn submit(
    state: &AppState,
    holder: LinkHolder,
    input: ReplyForm,
) -> Result<HttpResponse, Problem> {
    // They just submitted the form, so they're looking at the page.
    let is_visible = true;
    let text = parse_form::normalize_newlines(&input.body);
    if let Some(quick_reply) = input.quick_reply {
        let addition = parse_form::normalize_newlines(&quick_reply);
        let is_repeated_tap = text.trim_end().ends_with(&addition);
        let text = if is_repeated_tap { text } else { format!("{} {addition}", text.trim_end()) };
        return show(
            state,
            holder,
            StatusCode::OK,
            Draft { text: text.trim_start(), error: None },
            is_visible,
        )
        .await;
    }

    let files = input.files.as_deref().map_or(Ok(Vec::new()), serde_json::from_str);
    let files =
        files.ok().and_then(|files| Attachments::parse(files).ok()).ok_or_else(parse_form::invalid)?;
    let message = match MessageBody::parse_with_files(&text, &files) {
        Ok(message) => message,
        Err(error) => {
            let error_message = error.to_string();
            let draft = Draft { text: &text, error: Some(&error_message) };
            return show(state, holder, StatusCode::UNPROCESSABLE_ENTITY, draft, is_visible).await;
        }
    };

    let id = holder.conversation_id;
    let by = Assignee::Recipient(holder.recipient_id);
    let reply = reply::new_reply(state, id, by, input.client_message_id, message, files);
    match reply::send_reply(state, by, &reply).await? {
        ReplyOutcome::Created(_) | ReplyOutcome::Duplicate(_) => {
            Ok(see_other(&format!("{}#body", chat_path(id))))
        }
        ReplyOutcome::Conflict | ReplyOutcome::Stale => {
            let error_message =
                "You already sent a different reply from this page. Tap Send to send this one too.";
            show(
                state,
                holder,
                StatusCode::CONFLICT,
                Draft { text: &text, error: Some(error_message) },
                is_visible,
            )
            .await
        }
        ReplyOutcome::NotFound => Err(no_such_conversation()),
    }
}
