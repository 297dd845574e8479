//! The WebSocket protocol: JSON in text frames, tagged by `type`.

use deskbell_domain::conversations::files::{Attachment, ChatFile};
use deskbell_domain::conversations::{Author, Via};
use deskbell_domain::{ClientMessageId, MessageId, Timestamp};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::endpoints::message_view::author_schema;

/// A WebSocket frame sent by the client.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum ClientFrame {
    /// Authenticates the connection and requests all messages after `after_seq`. Must be the first frame,
    /// sent within 10 seconds of connecting.
    Hello {
        /// The chat's `visitor_token`.
        token: String,
        /// The `seq` of the last message the client has, or 0 if it has none.
        #[schema(minimum = 0)]
        after_seq: i64,
        /// The `epoch` from the connection on which the client received those messages.
        epoch: Option<String>,
    },
    /// Sends a message. Safe to retry with the same `client_message_id`.
    Send {
        /// A client-generated ID. Reuse it when you retry to avoid creating a duplicate message.
        client_message_id: ClientMessageId,
        /// The message text, up to 4,000 characters after trimming. It can't contain NUL characters, and can
        /// be empty only if the message has attachments.
        #[schema(max_length = 4000)]
        body: String,
        /// Photos, PDFs, and voice messages to attach. Upload each file after sending the message.
        #[serde(default)]
        #[schema(max_items = 10)]
        files: Vec<Attachment>,
        /// Whether the customer marked the message as urgent. Ignored unless the widget settings have
        /// `urgent_allowed`.
        #[serde(default)]
        urgent: bool,
        /// Whether the customer is calling off an emergency, in any words. Offer this only while the contact details have
        /// `offer_can_wait` or `offer_no_danger`. Ignored if the message has `urgent` or attachments, or
        /// reports a hazard such as gas.
        #[serde(default)]
        not_urgent: bool,
    },
    /// Signals that the customer is typing. Forwarded at most once every 3 seconds.
    Typing {},
    /// Marks messages up to and including `seq` as seen by the customer.
    Seen {
        /// The sequence number of the last message seen.
        #[schema(minimum = 0)]
        seq: i64,
    },
}

/// A WebSocket frame sent by the server.
#[derive(Debug, Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum ServerFrame<'a> {
    /// Confirms authentication. Any missed messages follow. If `epoch` differs from the one you sent, or `last_seq`
    /// is less than your `after_seq`, discard your messages. The server sends the whole chat again.
    Welcome {
        /// The `seq` of the latest message.
        #[schema(minimum = 0)]
        last_seq: i64,
        /// Identifies the database state that sequence numbers refer to.
        epoch: &'a str,
        /// The `seq` of the last message seen by the business.
        #[schema(minimum = 0)]
        seen_by_agent: i64,
        /// The `seq` of the last message seen by the customer.
        #[schema(minimum = 0)]
        seen_by_visitor: i64,
    },
    /// A chat message. Messages arrive in order, without duplicates.
    Message {
        /// The message ID.
        id: MessageId,
        /// The message's sequence number in the chat. Starts at 1 and has no gaps.
        #[schema(minimum = 1)]
        seq: i64,
        /// Who sent the message.
        #[schema(schema_with = author_schema)]
        author: Author,
        /// The name of the teammate who wrote the reply. If it's omitted, show the business's name.
        #[schema(nullable = false)]
        #[serde(skip_serializing_if = "Option::is_none")]
        author_name: Option<&'a str>,
        /// The message text. Render it as plain text, never as HTML.
        body: &'a str,
        /// Attached photos, PDFs, and voice messages. Omitted if there are none.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        files: Vec<ChatFile>,
        /// When the message was created (RFC 3339, UTC).
        created_at: Timestamp,
        /// The client-generated ID. Present only on the customer's messages.
        #[schema(nullable = false)]
        #[serde(skip_serializing_if = "Option::is_none")]
        client_message_id: Option<ClientMessageId>,
        /// Present on messages the customer sent by text, and on replies that can go only to their phone. For
        /// these messages, `body` is empty unless the chat started by text.
        #[schema(nullable = false)]
        #[serde(skip_serializing_if = "Option::is_none")]
        via: Option<Via>,
        /// Present on auto-replies. An auto-reply doesn't count as a reply, so the customer is still waiting.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        automatic: bool,
        /// Present on an integration's automatic reply. The customer is still waiting for a person.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        from_integration: bool,
    },
    /// An attachment was uploaded or deleted, so fetch its message again. Delivery of this frame isn't
    /// guaranteed; also poll while a file's state is `coming`.
    File {
        /// The message's sequence number in the chat.
        #[schema(minimum = 1)]
        seq: i64,
    },
    /// The business removed a message, so discard its text and files. After a reconnection, this frame is sent again
    /// for each removed message that the client already has.
    Removed {
        /// The message's sequence number in the chat.
        #[schema(minimum = 1)]
        seq: i64,
    },
    /// Confirms that the client's message was saved. The matching `message` frame can arrive before or after
    /// this one.
    Ack {
        /// The client-generated ID from the `send` frame.
        client_message_id: ClientMessageId,
        /// The message ID.
        id: MessageId,
        /// The message's sequence number in the chat.
        #[schema(minimum = 1)]
        seq: i64,
        /// When the message was created (RFC 3339, UTC).
        created_at: Timestamp,
    },
    /// Someone is typing. Show the indicator for 5 seconds.
    Typing {
        /// Who is typing.
        #[schema(schema_with = author_schema)]
        author: Author,
    },
    /// A read receipt for messages up to and including `seq`.
    Seen {
        /// Who saw the messages.
        #[schema(schema_with = author_schema)]
        author: Author,
        /// The sequence number of the last message seen.
        #[schema(minimum = 0)]
        seq: i64,
    },
    /// The chat's current status. Sent after `welcome` and whenever the status changes.
    Status {
        /// Whether the business is currently open.
        open: bool,
        /// When the business reopens, if it's closed and the time is known (RFC 3339, UTC).
        open_again_at: Option<Timestamp>,
        /// Whether the chat is urgent, in which case business hours don't apply.
        alerted: bool,
        /// Whether an urgent message notifies staff right now.
        #[schema(required = false)]
        can_notify: bool,
        /// The name of the teammate handling the chat.
        agent: Option<&'a str>,
        /// Present once someone has claimed the chat, even if `agent` is null.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        claimed: bool,
        /// The `seq` of the latest message with safety advice, unless the emergency was called off. Keep it visible until
        /// someone replies.
        #[serde(skip_serializing_if = "Option::is_none")]
        safety_seq: Option<i64>,
        /// Whether the chat is closed. A new request reopens it, but a simple thanks doesn't.
        closed: bool,
    },
    /// Reports an error. The connection stays open unless a close frame follows.
    Error {
        /// A machine-readable error code, as in HTTP error responses.
        code: &'a str,
        /// The client-generated ID of the rejected message.
        client_message_id: Option<ClientMessageId>,
        /// Details about this specific error.
        detail: &'a str,
    },
}
