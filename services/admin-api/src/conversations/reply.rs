//! Sends staff replies to customers.

use deskbell_domain::conversations::ReplySource;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::{ClientMessageId, ConversationId, MessageId};
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity, Work};
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::{Assignee, Message, NewReply, ReplyOutcome};
use serde_json::json;

use super::notify_teammates::{Action, notify_teammates};
use super::{cancel_fallback_texts, follow_up};
use crate::audit::{self, Actor};
use crate::state::AppState;

pub(crate) fn new_reply(
    state: &AppState,
    id: ConversationId,
    by: Assignee,
    client_message_id: ClientMessageId,
    body: MessageBody,
    files: Attachments,
) -> NewReply {
    let (author_id, recipient_id) = match by {
        Assignee::User(user) => (Some(user), None),
        Assignee::Recipient(recipient) => (None, Some(recipient)),
    };

    NewReply {
        conversation_id: id,
        id: MessageId::mint(&*state.clock),
        client_message_id,
        author_id,
        recipient_id,
        body: body.into_string(),
        files,
        last_seen_seq: None,
        source: ReplySource::Person,
        now: state.now(),
    }
}

/// Stores and broadcasts a reply. Idempotent on `client_message_id`.
pub(crate) async fn send_reply(
    state: &AppState,
    by: Assignee,
    reply: &NewReply,
) -> Result<ReplyOutcome, Problem> {
    let outcome = state.store.create_reply(reply).await?;
    match &outcome {
        ReplyOutcome::Created(message) if message.is_automated => publish(state, message),
        ReplyOutcome::Created(message) => {
            broadcast(state, reply.conversation_id, std::slice::from_ref(message), by).await;
        }
        _ => {}
    }
    Ok(outcome)
}

/// Pushes committed replies to open admin panels and widgets, and updates previously notified recipients.
pub(crate) async fn broadcast(state: &AppState, id: ConversationId, replies: &[Message], by: Assignee) {
    for message in replies {
        publish(state, message);
    }
    cancel_fallback_texts::on_claim(state, id, by).await;
    let words: Vec<_> = replies.iter().map(Message::body_with_file_labels).collect();
    notify_teammates(state, id, by, Action::Reply(&words.join(" / "))).await;
    follow_up::settle(state, id, by).await;
}

/// Shows a committed reply in open chats.
///
/// This doesn't wake the job that texts the reply. Its next poll combines replies that arrive together, which would
/// otherwise use up the few texts that an unconfirmed number may get.
pub(crate) fn publish(state: &AppState, message: &Message) {
    state.live.rooms.publish(message);
    hint::publish_activity(
        &state.bus,
        message.conversation_id,
        ConversationActivity::Message { seq: message.seq },
    );
}

/// Sends a chat's unseen replies immediately, skipping the grace period and any overnight hold.
pub(crate) async fn send_now(state: &AppState, actor: &Actor, id: ConversationId) -> StoreResult<()> {
    let entry = state.audit_entry(actor, "conversation.send_now", audit::conversation_target(id), json!({}));
    state.store.check_unseen_replies(id, &*state.clock, state.site.default_country, Some(&entry)).await?;
    hint::publish_work(&state.bus, Work::Delivery);
    hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    Ok(())
}
