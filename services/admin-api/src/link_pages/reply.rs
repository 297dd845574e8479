//! `POST /r/chat/{id}/reply`: an answer through the link. Idempotent on `client_message_id`.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use deskbell_domain::conversations::body::MessageBody;
use deskbell_domain::{ClientMessageId, MessageId};
use deskbell_http::{BoundedBody, Problem};
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_store::model::conversation::{Assignee, NewReply, Replied};
use serde::Deserialize;

use super::chat_view::{Draft, show};
use super::layout::{refusal, see_other};
use super::{address, form};
use crate::access::LinkHolder;
use crate::conversations::tell_others::tell_others;
use crate::problems::{no_such_conversation, store_problem};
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
    let reply = NewReply {
        conversation_id: holder.conversation_id,
        id: MessageId::mint(&*state.clock),
        client_message_id: answer.client_message_id,
        author_id: None,
        recipient_id: Some(holder.recipient_id),
        body: message.into_string(),
        now: state.now(),
    };
    let answered = format!("{}#body", address(holder.conversation_id));
    match state.store.reply(&reply).await.map_err(store_problem)? {
        Replied::Created(message) => {
            hint::publish_activity(
                &state.bus,
                holder.conversation_id,
                ConversationActivity::Message { seq: message.seq },
            );
            tell_others(state, holder.conversation_id, Assignee::Recipient(holder.recipient_id)).await;
            Ok(see_other(&answered))
        }
        Replied::Repeated(_) => Ok(see_other(&answered)),
        Replied::Conflict => {
            let wrong =
                "This form has sent another text already. If this is to be sent as well, send it now.";
            show(state, holder, StatusCode::CONFLICT, Draft { text: &text, wrong: Some(wrong) }, true).await
        }
        Replied::NotFound => Err(no_such_conversation()),
    }
}
