//! The panel's WebSocket protocol: JSON in text frames, tagged by `type`.

use deskbell_domain::conversations::Author;
use deskbell_domain::{ConversationId, EventId, Timestamp, UserId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::view::conversation::{ConversationView, MessageView};
use crate::view::user::Person;

/// What a panel sends.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum ClientFrame {
    /// The first frame, within 10 seconds.
    Hello {},
    /// Has everything that is new in a conversation sent: first what stands after `after_seq`, then what comes. At most
    /// 20 conversations at once. Followed once more, a conversation begins again after the new number.
    Follow {
        /// Which.
        conversation_id: ConversationId,
        /// The number of the last message that the panel has; 0 for none.
        #[schema(minimum = 0)]
        after_seq: i64,
    },
    /// Ends `follow`.
    Unfollow {
        /// Which.
        conversation_id: ConversationId,
    },
    /// The agent is writing in a conversation that is followed. At most one in 3 seconds is passed on.
    Typing {
        /// Where.
        conversation_id: ConversationId,
    },
    /// The company has seen the messages of a followed conversation up to this number.
    Seen {
        /// Where.
        conversation_id: ConversationId,
        /// The number.
        #[schema(minimum = 0)]
        seq: i64,
    },
    /// Which conversation is on the screen, for the other agents.
    Looking {
        /// Which; null for none.
        #[serde(deserialize_with = "Option::deserialize")]
        #[schema(required = true)]
        conversation_id: Option<ConversationId>,
    },
}

/// What the server sends.
#[derive(Debug, Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum ServerFrame<'a> {
    /// The answer to `hello`. An epoch other than that of the connection before means that an older state of the database
    /// was brought back: whatever the panel has may be wrong.
    Welcome {
        /// Who is logged in.
        me: &'a Person,
        /// The epoch of the numbers.
        epoch: &'a str,
    },
    /// A conversation that has changed, whether it is followed or not.
    Conversation {
        /// As it is now.
        conversation: &'a ConversationView,
    },
    /// A conversation was deleted, with all that belonged to it.
    Deleted {
        /// Which.
        conversation_id: ConversationId,
    },
    /// A message of a followed conversation; in order, each once.
    Message {
        /// Where.
        conversation_id: ConversationId,
        /// The message.
        message: &'a MessageView,
    },
    /// A file of a message has arrived or was removed: read that message again. This frame can be lost, so while a file is
    /// `coming`, do so now and then.
    File {
        /// Where.
        conversation_id: ConversationId,
        /// The message's number.
        #[schema(minimum = 1)]
        seq: i64,
    },
    /// Somebody is writing in a followed conversation; true for 5 seconds. Agents are told of themselves, too.
    Typing {
        /// Where.
        conversation_id: ConversationId,
        /// Who.
        author: Author,
        /// Which agent; null for visitors.
        agent: Option<Person>,
    },
    /// One side has seen the messages of a followed conversation up to a number. Also said when following begins.
    Seen {
        /// Where.
        conversation_id: ConversationId,
        /// Which side.
        author: Author,
        /// The number.
        #[schema(minimum = 0)]
        seq: i64,
    },
    /// A notice has moved: its deliveries are to be read again.
    Delivery {
        /// The conversation that it is about; null for a test.
        conversation_id: Option<ConversationId>,
        /// The event that it tells of.
        event_id: EventId,
    },
    /// There is a new note: the conversation's notes are to be read again.
    Note {
        /// Where.
        conversation_id: ConversationId,
    },
    /// Users, absences or turns have changed: they are to be read again.
    People,
    /// Who has the panel open; after `welcome`, and whenever it changes.
    Presence {
        /// Each once, by name.
        agents: &'a [PresentAgent],
    },
    /// Something was refused. The connection stays open unless it is closed after it.
    Error {
        /// The kind of problem, as over HTTP.
        code: &'a str,
        /// What is wrong this time.
        detail: &'a str,
        /// The conversation that it is about.
        conversation_id: Option<ConversationId>,
    },
}

/// Somebody who has the panel open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub(crate) struct PresentAgent {
    pub(crate) id: UserId,
    pub(crate) name: String,
    /// Until when they do not want to be asked (RFC 3339, UTC).
    pub(crate) away_until: Option<Timestamp>,
    /// The conversation on their screen.
    pub(crate) looking_at: Option<ConversationId>,
}
