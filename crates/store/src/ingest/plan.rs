//! Works out the rows that a batch of customers' messages writes, without any I/O.

use std::collections::HashMap;

use deskbell_domain::conversations::expiry::LastActivity;
use deskbell_domain::conversations::lifecycle::{self, Change, Chat, Effects, Event, NewMessage};
use deskbell_domain::conversations::owner::Handling;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ClientMessageId, ConversationId, Timestamp};
use diesel::prelude::*;

use super::{AppendMessage, IngestError, IngestedMessage, Outcome};
use crate::model::conversation::Message;
use crate::model::event::OutboxEvent;
use crate::schema::conversations;

/// A conversation as read under its row lock.
#[derive(Clone, Copy, Debug, Queryable, Selectable)]
#[diesel(table_name = conversations)]
pub(crate) struct ConversationState {
    pub(crate) id: ConversationId,
    #[diesel(deserialize_as = Vec<u8>)]
    pub(crate) token_hash: TokenHash,
    pub(crate) status: ConversationStatus,
    pub(crate) last_seq: i64,
    pub(crate) waiting_since: Option<Timestamp>,
    pub(crate) urgent_since: Option<Timestamp>,
    pub(crate) last_message_at: Timestamp,
    pub(crate) repeat_at: Option<Timestamp>,
    pub(crate) announce_at: Option<Timestamp>,
    pub(crate) auto_reply_at: Option<Timestamp>,
    pub(crate) closed_at: Option<Timestamp>,
    pub(crate) is_blocked: bool,
}

impl ConversationState {
    fn has_expired(&self, now: Timestamp) -> bool {
        let Self { last_message_at, closed_at, is_blocked, .. } = *self;
        LastActivity { last_message_at, closed_at, is_blocked }.has_expired(now)
    }

    /// A message depends only on these columns, so ingest reads no others. The lifecycle's tests check that.
    fn receive(&mut self, command: &AppendMessage) -> Result<Effects, IngestError> {
        let chat = Chat {
            status: self.status,
            closed_at: self.closed_at,
            waiting_since: self.waiting_since,
            urgent_since: self.urgent_since,
            last_seq: self.last_seq,
            last_message_at: self.last_message_at,
            is_blocked: self.is_blocked,
            ..Chat::started(command.now)
        };
        let event = Event::Message(NewMessage {
            kind: command.kind(),
            channel: command.channel,
            is_announcement_pending: self.announce_at.is_some(),
        });

        let Change { chat, timers, effects, .. } =
            lifecycle::apply(chat, Handling::default(), event, command.now)
                .map_err(|_| IngestError::Conflict)?;

        self.status = chat.status;
        self.closed_at = chat.closed_at;
        self.waiting_since = chat.waiting_since;
        self.urgent_since = chat.urgent_since;
        self.last_seq = chat.last_seq;
        self.last_message_at = chat.last_message_at;
        self.repeat_at = timers.repeat.update().unwrap_or(self.repeat_at);
        self.announce_at = timers.announce.update().unwrap_or(self.announce_at);
        self.auto_reply_at = timers.auto_reply.update().unwrap_or(self.auto_reply_at);
        Ok(effects)
    }
}

/// An append with its index in the batch.
#[derive(Clone, Debug)]
pub(crate) struct Append {
    pub(crate) index: usize,
    pub(crate) command: AppendMessage,
}

#[derive(Debug, Default)]
pub(crate) struct AppendPlan {
    pub(crate) messages: Vec<Message>,
    pub(crate) conversations: Vec<ConversationState>,
    /// Chats whose `urgent_since` was cleared. Reports still count them as urgent.
    pub(crate) no_longer_urgent: Vec<ConversationId>,
    pub(crate) events: Vec<OutboxEvent>,
    pub(crate) outcomes: Vec<(usize, Outcome)>,
    pub(crate) created_at: Timestamp,
}

/// Plans a batch under the conversations' row locks. Sequence numbers have no gaps; repeats are idempotent.
pub(crate) fn plan_appends(
    appends: Vec<Append>,
    locked: Vec<ConversationState>,
    existing: Vec<Message>,
) -> AppendPlan {
    let mut states: HashMap<ConversationId, ConversationState> =
        locked.into_iter().map(|state| (state.id, state)).collect();
    let mut known: HashMap<(ConversationId, ClientMessageId), Message> = existing
        .into_iter()
        .map(|message| ((message.conversation_id, message.client_message_id), message))
        .collect();

    let mut plan = AppendPlan::default();
    for Append { index, command } in appends {
        let outcome = match states.get_mut(&command.conversation_id) {
            Some(state) if state.token_hash.matches(&command.token_hash) => {
                let was_urgent = state.urgent_since.is_some();
                let outcome = plan_append(command, state, &mut known, &mut plan);
                if was_urgent && state.urgent_since.is_none() {
                    plan.no_longer_urgent.push(state.id);
                }
                outcome
            }
            _ => Err(IngestError::NotFound),
        };
        plan.outcomes.push((index, outcome));
    }

    plan.conversations =
        plan.messages.iter().filter_map(|message| states.remove(&message.conversation_id)).collect();
    plan
}

fn plan_append(
    command: AppendMessage,
    state: &mut ConversationState,
    known: &mut HashMap<(ConversationId, ClientMessageId), Message>,
    plan: &mut AppendPlan,
) -> Outcome {
    let key = (command.conversation_id, command.client_message_id);
    if let Some(message) = known.get(&key) {
        let same = message.author == Author::Visitor && message.has_content(&command.body, &command.files);
        return if same {
            Ok(IngestedMessage::Duplicate(message.clone()))
        } else {
            Err(IngestError::Conflict)
        };
    }

    let has_expired = command.can_roll_over && state.has_expired(command.now);
    if has_expired && command.needs_reply {
        return Err(IngestError::Expired);
    }

    let silent_since = state.last_message_at;
    let effects = state.receive(&command)?;

    // A late thanks is about the old job, but the request that follows it isn't. So the chat stays expired.
    if has_expired && !command.is_acknowledgment {
        state.last_message_at = silent_since;
    }

    let message = Message {
        conversation_id: command.conversation_id,
        seq: state.last_seq,
        id: command.message_id,
        author: Author::Visitor,
        author_id: None,
        author_name: None,
        client_message_id: command.client_message_id,
        body: command.body,
        files: command.files,
        created_at: command.now,
        recipient_id: None,
        channel: command.channel,
        privacy: command.privacy,
        auto: None,
        is_automated: false,
        removed_at: None,
        urgency: command.urgency,
    };

    plan.created_at = plan.created_at.max(command.now);
    if effects.raises_urgent_notice
        && let Some(event) = command.urgent_event
    {
        plan.events.push(event.with_seq(message.seq).into());
    }
    known.insert(key, message.clone());
    plan.messages.push(message.clone());
    Ok(IngestedMessage::Created(message))
}
