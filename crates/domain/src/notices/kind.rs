//! The kinds of notice, and the facts a text is composed from.

use std::collections::BTreeSet;
use std::str::FromStr;
use std::time::Duration;

use serde::{Deserialize, Deserializer, Serialize};

use crate::names::NameError;
use crate::notices::budget::Reserve;
use crate::notices::network::{EmergencyShare, NetworkHash};

/// A type of notice that can be switched on and off, for everyone and for each recipient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum NoticeType {
    /// A customer started a conversation; once per conversation.
    NewChat,
    /// A message matches an urgency rule, or the visitor said it is urgent; repeated while nobody answers.
    UrgentChat,
    /// A customer started a conversation outside opening hours; takes the place of [`NoticeType::NewChat`].
    OfflineHours,
    /// A customer writes after an answer, or after a pause, and nobody has read it; once per wait.
    CustomerReply,
    /// Nobody has answered or claimed a conversation for a while; repeated with growing gaps.
    UnassignedChat,
}

crate::stable_names!(NoticeType {
    NewChat = "new_chat",
    UrgentChat = "urgent_chat",
    OfflineHours = "offline_hours",
    CustomerReply = "customer_reply",
    UnassignedChat = "unassigned_chat",
});

/// Skips unknown types, which another release may have stored.
pub fn known_types<'de, D: Deserializer<'de>>(stored: D) -> Result<BTreeSet<NoticeType>, D::Error> {
    let names = Vec::<String>::deserialize(stored)?;
    Ok(names.iter().filter_map(|name| name.parse().ok()).collect())
}

/// Why someone is notified: one of the switchable types, or a kind that has no switch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum NoticeKind {
    Chat(NoticeType),
    /// An admin pressed "send a test".
    Test,
    /// A recipient asked for a new link because theirs is used or expired.
    NewLink,
    /// Someone has taken an urgent conversation that recipients were notified of.
    ChatTaken,
    /// The daily limit of texts is nearly or fully used up.
    DailyLimit,
    /// Texts do not reach another recipient any more.
    RecipientUnreachable,
    /// The outcome of an answer sent by SMS, when it is not obvious.
    AnswerReceipt,
    /// An answer, texted to the customer who has not seen it.
    CustomerAnswer,
    /// An answer has not reached its customer.
    CustomerUnreached,
    /// "We have it", to a customer who has texted the company.
    CustomerReceipt,
    /// A colleague has handed the recipient a conversation.
    HandedOver,
}

impl NoticeKind {
    pub const ALL: [Self; 15] = [
        Self::Chat(NoticeType::NewChat),
        Self::Chat(NoticeType::UrgentChat),
        Self::Chat(NoticeType::OfflineHours),
        Self::Chat(NoticeType::CustomerReply),
        Self::Chat(NoticeType::UnassignedChat),
        Self::Test,
        Self::NewLink,
        Self::ChatTaken,
        Self::DailyLimit,
        Self::RecipientUnreachable,
        Self::AnswerReceipt,
        Self::CustomerAnswer,
        Self::CustomerUnreached,
        Self::CustomerReceipt,
        Self::HandedOver,
    ];

    pub const TO_CUSTOMERS: [Self; 2] = [Self::CustomerAnswer, Self::CustomerReceipt];

    /// Whether it ignores quiet hours and is sent before all other notices.
    pub const fn is_urgent(self) -> bool {
        matches!(self, Self::Chat(NoticeType::UrgentChat))
    }

    /// How much of the emergency reserve it may use. None if only the customer marked it urgent; half for a
    /// network's repeat emergencies, and for an undelivered answer, which may concern an emergency.
    pub const fn reserve(self, facts: &NoticeFacts) -> Reserve {
        match self {
            Self::Test | Self::DailyLimit | Self::AnswerReceipt => Reserve::Whole,
            Self::Chat(NoticeType::UrgentChat) if facts.is_only_marked => Reserve::Nothing,
            Self::Chat(NoticeType::UrgentChat) if facts.emergency_share.is_untouched() => Reserve::Whole,
            Self::Chat(NoticeType::UrgentChat) | Self::CustomerUnreached => Reserve::Half,
            _ => Reserve::Nothing,
        }
    }

    /// Whether it is still worth sending late, because a customer is or would be waiting.
    pub const fn is_of_use_tomorrow(self) -> bool {
        matches!(
            self,
            Self::Chat(_) | Self::RecipientUnreachable | Self::CustomerUnreached | Self::HandedOver
        )
    }

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Chat(kind) => kind.as_str(),
            Self::Test => "test_notification",
            Self::NewLink => "new_link",
            Self::ChatTaken => "chat_taken",
            Self::DailyLimit => "daily_limit",
            Self::RecipientUnreachable => "recipient_unreachable",
            Self::AnswerReceipt => "answer_receipt",
            Self::CustomerAnswer => "customer_answer",
            Self::CustomerUnreached => "customer_unreached",
            Self::CustomerReceipt => "customer_receipt",
            Self::HandedOver => "handed_over",
        }
    }
}

impl FromStr for NoticeKind {
    type Err = NameError;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        let known = Self::ALL.into_iter().find(|kind| kind.as_str() == name);
        known.ok_or_else(|| NameError::expected(&Self::ALL.map(Self::as_str)))
    }
}

impl TryFrom<String> for NoticeKind {
    type Error = NameError;

    fn try_from(name: String) -> Result<Self, Self::Error> {
        name.parse()
    }
}

impl From<NoticeKind> for String {
    fn from(kind: NoticeKind) -> Self {
        kind.as_str().to_owned()
    }
}

/// Stored with the delivery, so that composing the text does not read the conversation again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoticeFacts {
    pub business_name: String,
    /// The customer's name, if given; for `RecipientUnreachable`, that recipient's name.
    pub customer_name: Option<String>,
    /// The beginning of the message.
    pub preview: String,
    /// How long the customer had waited when this was planned; 0 for an immediate notice.
    pub waiting_s: u64,
    /// Whether it is urgent only because the customer marked it so.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_only_marked: bool,
    /// Whether it belongs to a conversation that its recipient is in the middle of.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_in_conversation: bool,
    /// Whether it answers a text sent to a conversation's own number.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_in_thread: bool,
    /// The customer's network, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub network: Option<NetworkHash>,
    /// For an emergency: how many its network has raised before.
    #[serde(default, skip_serializing_if = "EmergencyShare::is_untouched")]
    pub emergency_share: EmergencyShare,
    /// For answers that are texted to a customer, or have not reached them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer: Option<AnswerFacts>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerFacts {
    /// The sequence number of the last answer in its conversation.
    pub seq: i64,
    pub locale: Option<String>,
    /// Whether somebody has texted from the customer's number, or opened a link that was sent there.
    pub is_confirmed: bool,

    /// Whether it is the chat's first text to that number.
    pub is_first: bool,
    /// Whether the answers reply to a text. If so, being shown in a chat window, which may be someone else's,
    /// does not count as seen.
    pub answers_a_text: bool,
}

impl NoticeFacts {
    /// Whether the customer had been waiting for a while when this was planned: it is a reminder, or late.
    pub const fn is_overdue(&self) -> bool {
        self.waiting_s > 0
    }

    /// The wait including the time the notice was held back; stays 0 for an immediate notice.
    pub fn waiting_s_after(&self, held_back: Duration) -> u64 {
        if self.is_overdue() { self.waiting_s.saturating_add(held_back.as_secs()) } else { 0 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kind_is_a_type_or_a_test() {
        assert_eq!("new_chat".parse::<NoticeKind>().unwrap(), NoticeKind::Chat(NoticeType::NewChat));
        assert_eq!("test_notification".parse::<NoticeKind>().unwrap(), NoticeKind::Test);
        assert!("new_chats".parse::<NoticeKind>().is_err());
    }

    #[test]
    fn a_reminder_that_was_held_back_tells_the_whole_wait() {
        let after_an_hour = |waiting_s| {
            let facts = NoticeFacts { waiting_s, ..NoticeFacts::default() };
            facts.waiting_s_after(Duration::from_secs(3_600))
        };
        assert_eq!([0, 300, u64::MAX].map(after_an_hour), [0, 3_900, u64::MAX]);
    }
}
