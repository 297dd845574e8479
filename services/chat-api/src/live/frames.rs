//! The WebSocket protocol: JSON in text frames, tagged by `type`.

use deskbell_domain::conversations::files::{Attachment, FileView};
use deskbell_domain::conversations::{Author, Via};
use deskbell_domain::{ClientMessageId, MessageId, Timestamp};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::endpoints::message::author_schema;

/// What a client sends.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum ClientFrame {
    /// The first frame, within 10 seconds: opens the conversation, and everything after `after_seq` is sent.
    Hello {
        /// The conversation's `visitor_token`.
        token: String,
        /// The number of the last message that the client has; 0 for none.
        #[schema(minimum = 0)]
        after_seq: i64,
        /// The epoch in which it got them.
        epoch: Option<String>,
    },
    /// A message. The same `client_message_id` again means the same message.
    Send {
        /// Chosen by the client.
        client_message_id: ClientMessageId,
        /// The text: up to 4,000 characters after trimming, without NUL. It may be empty only beside files.
        #[schema(max_length = 4000)]
        body: String,
        /// Photos, PDFs and voice messages whose bytes follow.
        #[serde(default)]
        #[schema(max_items = 10)]
        files: Vec<Attachment>,
        /// Whether the visitor says that it is urgent.
        #[serde(default)]
        urgent: bool,
    },
    /// The visitor is writing. At most one in 3 seconds is passed on.
    Typing {},
    /// The visitor has seen the messages up to this number.
    Seen {
        /// The number.
        #[schema(minimum = 0)]
        seq: i64,
    },
}

/// What the server sends.
#[derive(Debug, Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum ServerFrame<'a> {
    /// The conversation is open; what the client lacks follows. An epoch other than the client's means that what it has
    /// is of a state of the database that is no more: it forgets all of it and begins again after 0.
    Welcome {
        /// The number of the last message.
        #[schema(minimum = 0)]
        last_seq: i64,
        /// The epoch of the numbers.
        epoch: &'a str,
        /// Up to which number the company has seen the messages.
        #[schema(minimum = 0)]
        seen_by_agent: i64,
        /// Up to which number the visitor has.
        #[schema(minimum = 0)]
        seen_by_visitor: i64,
    },
    /// A message, in order, each once.
    Message {
        /// Identifies the message.
        id: MessageId,
        /// Its number in the conversation, from 1, without gaps.
        #[schema(minimum = 1)]
        seq: i64,
        /// Who wrote it.
        #[schema(schema_with = author_schema)]
        author: Author,
        /// The text. Only ever text: show it as such.
        body: &'a str,
        /// Its photos, PDFs and voice messages; absent if it has none.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        files: Vec<FileView>,
        /// When it was stored (RFC 3339, UTC).
        created_at: Timestamp,
        /// The id that the visitor's client chose; only of the visitor's messages.
        #[schema(nullable = false)]
        #[serde(skip_serializing_if = "Option::is_none")]
        client_message_id: Option<ClientMessageId>,
        /// Set for a customer's text, and for a reply that only their phone may get. `body` is then empty, unless the
        /// chat began by text.
        #[schema(nullable = false)]
        #[serde(skip_serializing_if = "Option::is_none")]
        via: Option<Via>,
        /// Present if a machine said it for the company. It is no answer: the customer still waits.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        automatic: bool,
    },
    /// A file of a message has arrived or was removed: read that message again. This frame can be lost, so while a file is
    /// `coming`, do so now and then.
    File {
        /// The message's number.
        #[schema(minimum = 1)]
        seq: i64,
    },
    /// The client's message is stored. It also comes as `message`, before or after.
    Ack {
        /// The id that the client chose.
        client_message_id: ClientMessageId,
        /// Identifies the message.
        id: MessageId,
        /// Its number in the conversation.
        #[schema(minimum = 1)]
        seq: i64,
        /// When it was stored (RFC 3339, UTC).
        created_at: Timestamp,
    },
    /// Somebody is writing; true for 5 seconds.
    Typing {
        /// Who.
        #[schema(schema_with = author_schema)]
        author: Author,
    },
    /// One side has seen the messages up to a number.
    Seen {
        /// Which.
        #[schema(schema_with = author_schema)]
        author: Author,
        /// The number.
        #[schema(minimum = 0)]
        seq: i64,
    },
    /// How things stand: after `welcome`, and whenever it changes.
    Status {
        /// Whether the company is open.
        open: bool,
        /// When it opens again, if it is closed and that is known (RFC 3339, UTC).
        open_again_at: Option<Timestamp>,
        /// Whether the conversation is urgent, so that business hours don't apply.
        alerted: bool,
        /// Whether an urgent message notifies staff right now.
        #[schema(required = false)]
        can_notify: bool,
        /// Who answers.
        agent: Option<&'a str>,
        /// Present once someone has claimed the conversation, even if `agent` is null.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        claimed: bool,
        /// The latest message with safety advice, if any. Keep it in view until someone replies.
        #[serde(skip_serializing_if = "Option::is_none")]
        safety_seq: Option<i64>,
        /// Whether the conversation was ended; a further message opens it again.
        closed: bool,
    },
    /// Something was refused. The connection stays open unless it is closed after it.
    Error {
        /// The kind of problem, as over HTTP.
        code: &'a str,
        /// The message that was refused.
        client_message_id: Option<ClientMessageId>,
        /// What is wrong this time.
        detail: &'a str,
    },
}
