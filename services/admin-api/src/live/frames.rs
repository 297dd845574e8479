//! The panel's WebSocket protocol: JSON in text frames, tagged by `type`.

use deskbell_domain::conversations::Author;
use deskbell_domain::{ConversationId, EventId, Timestamp, UserId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::view::conversation::{ConversationView, MessageView};
use crate::view::user::Person;

/// A WebSocket frame sent by the client.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum ClientFrame {
    /// Must be the first frame, sent within 10 seconds of connecting.
    Hello {},
    /// Subscribes to a chat. The server sends the messages after `after_seq`, then live updates. You can
    /// follow up to 20 chats at a time. Following a chat again restarts from the new `after_seq`.
    Follow {
        /// The ID of the chat.
        conversation_id: ConversationId,
        /// The `seq` of the last message you received, or 0 if none.
        #[schema(minimum = 0)]
        after_seq: i64,
    },
    /// Unsubscribes from a chat.
    Unfollow {
        /// The ID of the chat.
        conversation_id: ConversationId,
    },
    /// Signals that the agent is typing in a followed chat. Forwarded at most once every 3 seconds.
    Typing {
        /// The ID of the chat.
        conversation_id: ConversationId,
    },
    /// Marks messages in a followed chat as seen by the team, up to and including `seq`.
    Seen {
        /// The ID of the chat.
        conversation_id: ConversationId,
        /// The `seq` of the last message seen.
        #[schema(minimum = 0)]
        seq: i64,
    },
    /// Shows other agents which chat you're viewing.
    Looking {
        /// The ID of the chat, or null if none.
        #[serde(deserialize_with = "Option::deserialize")]
        #[schema(required = true)]
        conversation_id: Option<ConversationId>,
    },
}

/// A WebSocket frame sent by the server.
#[derive(Debug, Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum ServerFrame<'a> {
    /// The response to `hello`. If `epoch` differs from the previous connection's, the database was restored
    /// to an earlier state and you should discard any cached data.
    Welcome {
        /// The authenticated user.
        me: &'a Person,
        /// The database epoch that sequence numbers belong to.
        epoch: &'a str,
    },
    /// A chat was updated. Sent for all chats, including those you don't follow.
    Conversation {
        /// The updated chat.
        conversation: &'a ConversationView,
    },
    /// A chat and all of its data were deleted.
    Deleted {
        /// The ID of the chat.
        conversation_id: ConversationId,
    },
    /// A message in a followed chat. Each message is sent once, in order.
    Message {
        /// The ID of the chat.
        conversation_id: ConversationId,
        /// The message.
        message: &'a MessageView,
    },
    /// A message was removed. Refetch it. This frame can be lost, so also refetch after reconnecting.
    Removed {
        /// The ID of the chat.
        conversation_id: ConversationId,
        /// The `seq` of the message.
        #[schema(minimum = 1)]
        seq: i64,
    },
    /// A file was uploaded or deleted. Refetch its message. This frame can be lost, so also refetch
    /// periodically while a file is `coming`.
    File {
        /// The ID of the chat.
        conversation_id: ConversationId,
        /// The `seq` of the message.
        #[schema(minimum = 1)]
        seq: i64,
    },
    /// Someone is typing in a followed chat. Expires after 5 seconds. Agents also receive their own typing
    /// events.
    Typing {
        /// The ID of the chat.
        conversation_id: ConversationId,
        /// Who is typing.
        author: Author,
        /// The agent who is typing. Null for customers.
        agent: Option<Person>,
    },
    /// The customer or the team has seen messages in a followed chat, up to and including `seq`. Also sent
    /// when you start following a chat.
    Seen {
        /// The ID of the chat.
        conversation_id: ConversationId,
        /// Who saw the messages.
        author: Author,
        /// The `seq` of the last message seen.
        #[schema(minimum = 0)]
        seq: i64,
    },
    /// A notification's status changed. Refetch its deliveries.
    Delivery {
        /// The ID of the related chat. Null for a test.
        conversation_id: Option<ConversationId>,
        /// The ID of the event that triggered the notification.
        event_id: EventId,
    },
    /// A note was added or removed. Refetch the chat's notes.
    Note {
        /// The ID of the chat.
        conversation_id: ConversationId,
    },
    /// Users, time off, or rotations changed. Refetch them.
    People,
    /// The users who have the admin panel open. Sent after `welcome` and whenever the list changes.
    Presence {
        /// One entry per user, sorted by name.
        agents: &'a [PresentAgent],
    },
    /// A request failed. The connection stays open unless a close frame follows.
    Error {
        /// The error code. Uses the same values as HTTP errors.
        code: &'a str,
        /// A human-readable description of the error.
        detail: &'a str,
        /// The ID of the related chat, if any.
        conversation_id: Option<ConversationId>,
    },
}

/// A user who has the admin panel open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub(crate) struct PresentAgent {
    pub(crate) id: UserId,
    pub(crate) name: String,
    /// When the user's away status ends (RFC 3339, UTC).
    pub(crate) away_until: Option<Timestamp>,
    /// The ID of the chat the user is viewing.
    pub(crate) looking_at: Option<ConversationId>,
}
