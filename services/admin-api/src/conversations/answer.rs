//! Sends staff replies to customers.

use deskbell_domain::conversations::body::MessageBody;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::{ClientMessageId, ConversationId, MessageId};
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::{Assignee, Message, NewReply, Replied};
use serde_json::json;

use super::tell_others::tell_others;
use super::{follow_up, take_back_texts};
use crate::audit::{self, Actor};
use crate::problems::store_problem;
use crate::state::AppState;

pub(crate) fn new_reply(
    state: &AppState,
    id: ConversationId,
    by: Assignee,
    client_message_id: ClientMessageId,
    (body, files): (MessageBody, Attachments),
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
        now: state.now(),
    }
}

/// Stores and broadcasts a reply. Idempotent on `client_message_id`.
pub(crate) async fn answer(state: &AppState, by: Assignee, reply: &NewReply) -> Result<Replied, Problem> {
    let replied = state.store.reply(reply).await.map_err(store_problem)?;
    if let Replied::Created(message) = &replied {
        announce(state, reply.conversation_id, std::slice::from_ref(message), by).await;
    }
    Ok(replied)
}

/// Pushes committed replies to open admin panels and widgets, and updates previously notified recipients.
pub(crate) async fn announce(state: &AppState, id: ConversationId, answers: &[Message], by: Assignee) {
    for message in answers {
        state.live.rooms.publish(message);
        hint::publish_activity(&state.bus, id, ConversationActivity::Message { seq: message.seq });
    }
    take_back_texts::after_taking(state, id, by).await;
    tell_others(state, id, by).await;
    follow_up::settle(state, id, by).await;
}

/// Sends a chat's unseen replies immediately, skipping the grace period and any overnight hold.
pub(crate) async fn send_now(state: &AppState, actor: &Actor, id: ConversationId) -> StoreResult<()> {
    let entry =
        audit::entry(&*state.clock, actor, "conversation.send_now", audit::of_conversation(id), json!({}));
    state.store.look_at_unseen_answers(id, &*state.clock, state.site.default_country, Some(&entry)).await?;
    hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    Ok(())
}
