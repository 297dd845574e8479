use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::{ConversationId, Timestamp};

/// The conversation state that connected widgets subscribe to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveView {
    pub id: ConversationId,
    pub last_seq: i64,
    pub status: ConversationStatus,
    pub urgent_since: Option<Timestamp>,
    /// The assigned user's name.
    pub agent: Option<String>,
    /// Also true if a recipient claimed it by link, text or call.
    pub is_claimed: bool,
    /// The latest message with safety advice.
    pub safety_seq: Option<i64>,
    /// Sequence number of the last message seen; 0 for none. Likewise `seen_by_agent`.
    pub seen_by_visitor: i64,
    pub seen_by_agent: i64,

    /// Whether it was opened with a revocable key obtained from a link.
    pub is_opened_by_link: bool,
    /// Set if that link was texted to the chat's number. Its holder may read text-only replies after this message.
    pub proven_after: Option<i64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FirstReply {
    pub asked_at: Timestamp,
    pub replied_at: Timestamp,
}
