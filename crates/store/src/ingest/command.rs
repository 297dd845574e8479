use std::collections::HashMap;
use std::fmt;
use std::sync::Arc;

use deskbell_domain::conversations::channel::ChatOrigin;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::{Author, ConversationStatus, TextPrivacy, auto_replies};
use deskbell_domain::integrations::identity_token::VerifiedCustomer;
use deskbell_domain::notices::policy::{should_raise_urgent, stays_urgent};
use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ClientMessageId, ConversationId, EventId, GroupId, MessageId, Timestamp};
use diesel::prelude::*;

use crate::error::StoreError;
use crate::model::conversation::Message;
use crate::model::event::OutboxEvent;
use crate::schema::conversations;

/// Encodes an event once its message's sequence number is known.
pub type EncodeEvent = Arc<dyn Fn(i64) -> Vec<u8> + Send + Sync>;

/// An event written together with the message that raises it.
#[derive(Clone)]
pub struct PendingEvent {
    pub event_id: EventId,
    pub name: &'static str,
    pub encode: EncodeEvent,
}

impl fmt::Debug for PendingEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PendingEvent")
            .field("event_id", &self.event_id)
            .field("name", &self.name)
            .finish_non_exhaustive()
    }
}

impl PendingEvent {
    pub(crate) fn into_event(self, seq: i64) -> OutboxEvent {
        OutboxEvent { id: self.event_id, name: self.name.to_owned(), payload: (self.encode)(seq) }
    }
}

/// The customer's own details, already validated.
#[derive(Clone, Debug, Default)]
pub struct Visitor {
    pub name: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub page_url: Option<String>,
    pub locale: Option<String>,
    /// Derived from the page URL or the message text.
    pub group_id: Option<GroupId>,
    /// Applies to `phone`.
    pub consent: Option<TextConsent>,
    /// For a contact form: the wording that they agreed to.
    pub consent_label: Option<String>,
    /// For a contact form: saves the chat as closed, without an event.
    pub is_blocked: bool,
    pub verified: Option<VerifiedCustomer>,
}

#[derive(Clone, Debug)]
pub struct StartConversation {
    /// Used only if the conversation is new.
    pub conversation_id: ConversationId,
    /// Used only if the message is new.
    pub message_id: MessageId,
    /// Idempotency key, chosen by the client.
    pub client_message_id: ClientMessageId,
    pub token_hash: TokenHash,
    pub body: String,
    pub files: Attachments,
    pub visitor: Visitor,
    pub now: Timestamp,
    /// When the reminder is due, if reminders are on.
    pub repeat_at: Option<Timestamp>,
    pub urgent: bool,
    pub event: PendingEvent,
}

#[derive(Clone, Debug)]
pub struct AppendMessage {
    pub conversation_id: ConversationId,
    /// Used only if the message is new.
    pub message_id: MessageId,
    /// Idempotency key, chosen by the client.
    pub client_message_id: ClientMessageId,
    pub token_hash: TokenHash,
    pub body: String,
    pub files: Attachments,
    pub now: Timestamp,
    /// Set if it came by SMS.
    pub privacy: Option<TextPrivacy>,
    /// False for messages like "Thank you", which neither start a wait nor reopen a conversation.
    pub needs_reply: bool,
    /// Whether a message that needs no reply should still notify staff, like "OK".
    pub is_acknowledgment: bool,
    /// Set for an urgent message. Not raised if the conversation recently triggered an urgent notice.
    pub urgent_event: Option<PendingEvent>,
    /// Raises the event regardless, because an emergency has become a safety hazard.
    pub raises_priority: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IngestedMessage {
    Created(Message),
    /// Already stored; nothing changed.
    Duplicate(Message),
}

/// None of these loses the message: the client still has it.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IngestError {
    /// The client id was already used for another text or by another customer.
    #[error("the client message ID was already used for a different message")]
    Conflict,
    /// No such conversation, or the token does not match.
    #[error("no such conversation for this token")]
    NotFound,
    #[error("too many messages are waiting to be stored")]
    Overloaded,
    /// The database didn't respond. The message may or may not be stored; retrying is safe.
    #[error("failed to store the message: {0}")]
    Unavailable(String),
}

impl From<StoreError> for IngestError {
    fn from(error: StoreError) -> Self {
        Self::Unavailable(error.to_string())
    }
}

pub(crate) type Outcome = Result<IngestedMessage, IngestError>;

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
                plan.no_longer_urgent
                    .extend((was_urgent && state.urgent_since.is_none()).then_some(state.id));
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
        let same = message.author == Author::Visitor
            && message.body == command.body
            && message.files == command.files;
        return if same {
            Ok(IngestedMessage::Duplicate(message.clone()))
        } else {
            Err(IngestError::Conflict)
        };
    }
    state.last_seq += 1;
    let message = Message {
        conversation_id: command.conversation_id,
        seq: state.last_seq,
        id: command.message_id,
        author: Author::Visitor,
        author_id: None,
        client_message_id: command.client_message_id,
        body: command.body,
        files: command.files,
        created_at: command.now,
        recipient_id: None,
        privacy: command.privacy,
        auto: None,
    };
    state.last_message_at = state.last_message_at.max(command.now);
    let auto_reply_at = auto_reply_at(command.privacy, command.now);
    if command.needs_reply && !state.is_blocked {
        start_wait(state, command.now, auto_reply_at);
    }
    if (command.needs_reply || command.is_acknowledgment) && !state.is_blocked {
        // The message joins a pending announcement, but an emergency's schedule can't wait for that.
        state.announce_at = state.announce_at.filter(|_| state.urgent_since.is_none()).or(Some(command.now));
    }
    if command.urgent_event.is_some() && !state.is_blocked {
        // The message may need safety advice, even if it raises no event.
        state.auto_reply_at = auto_reply_at.or(state.auto_reply_at);
    }
    plan.created_at = plan.created_at.max(command.now);
    if let Some(event) = command.urgent_event.filter(|_| {
        !state.is_blocked && (command.raises_priority || should_raise_urgent(state.urgent_since, command.now))
    }) {
        state.urgent_since = Some(command.now);
        state.repeat_at = Some(command.now);
        plan.events.push(event.into_event(message.seq));
    }
    known.insert(key, message.clone());
    plan.messages.push(message.clone());
    Ok(IngestedMessage::Created(message))
}

/// Auto-replies appear only in the widget, so an SMS never triggers one.
fn auto_reply_at(privacy: Option<TextPrivacy>, now: Timestamp) -> Option<Timestamp> {
    privacy.is_none().then(|| now.plus(auto_replies::POLL_INTERVAL))
}

/// Starts a wait, unless one is running. Reopens a closed conversation.
fn start_wait(state: &mut ConversationState, now: Timestamp, auto_reply_at: Option<Timestamp>) {
    if state.status == ConversationStatus::Closed {
        state.status = ConversationStatus::Waiting;
        state.closed_at = None;
        // Discard the wait and urgency from before it was closed.
        state.waiting_since = None;
        state.urgent_since = None;
    }
    if state.waiting_since.is_none() {
        state.urgent_since = state.urgent_since.filter(|notified_at| stays_urgent(*notified_at, now));
        state.waiting_since = Some(now);
        state.repeat_at = Some(now);
        state.auto_reply_at = auto_reply_at;
    }
}

impl StartConversation {
    pub(crate) const fn has_consent_or_identity(&self) -> bool {
        self.visitor.consent.is_some() || self.visitor.verified.is_some()
    }

    fn origin(&self) -> ChatOrigin {
        ChatOrigin::decode(self.token_hash)
    }

    pub(crate) fn is_form(&self) -> bool {
        self.origin() == ChatOrigin::Form
    }

    pub(crate) fn privacy(&self) -> Option<TextPrivacy> {
        (self.origin() == ChatOrigin::Phone).then_some(TextPrivacy::Shown)
    }

    pub(crate) fn auto_reply_at(&self) -> Option<Timestamp> {
        auto_reply_at(self.privacy(), self.now).filter(|_| !self.is_form())
    }

    pub(crate) fn first_message(&self) -> Message {
        Message {
            conversation_id: self.conversation_id,
            seq: 1,
            id: self.message_id,
            author: Author::Visitor,
            author_id: None,
            client_message_id: self.client_message_id,
            body: self.body.clone(),
            files: self.files.clone(),
            created_at: self.now,
            recipient_id: None,
            privacy: self.privacy(),
            auto: None,
        }
    }
}
