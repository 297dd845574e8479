use crate::v1::{ChatEvent, Event};

/// The name of an event: its field in the envelope's `oneof`, the AMQP routing key and the AMQP `type` property.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventName {
    /// A customer has written for the first time, within opening hours.
    NewChat,
    /// A customer's message is urgent.
    UrgentChat,
    /// A customer has written for the first time, outside opening hours.
    OfflineHours,
    /// A customer writes again, and nobody has read it.
    CustomerReply,
    /// Nobody has answered or claimed a chat for too long.
    UnassignedChat,
    TestNotification,
    SettingsChanged,
    /// A recipient asked to be texted a new link to a chat.
    LinkRequested,
    /// Somebody has taken an urgent chat that another recipient was alerted to.
    ChatTaken,
    /// Tells a recipient who answered by SMS what became of the answer.
    AnswerReceipt,
}

deskbell_domain::stable_names!(EventName {
    NewChat = "new_chat",
    UrgentChat = "urgent_chat",
    OfflineHours = "offline_hours",
    CustomerReply = "customer_reply",
    UnassignedChat = "unassigned_chat",
    TestNotification = "test_notification",
    SettingsChanged = "settings_changed",
    LinkRequested = "link_requested",
    ChatTaken = "chat_taken",
    AnswerReceipt = "answer_receipt",
});

impl Event {
    pub const fn name(&self) -> EventName {
        match self {
            Self::NewChat(_) => EventName::NewChat,
            Self::UrgentChat(_) => EventName::UrgentChat,
            Self::OfflineHours(_) => EventName::OfflineHours,
            Self::CustomerReply(_) => EventName::CustomerReply,
            Self::UnassignedChat(_) => EventName::UnassignedChat,
            Self::TestNotification(_) => EventName::TestNotification,
            Self::SettingsChanged(_) => EventName::SettingsChanged,
            Self::LinkRequested(_) => EventName::LinkRequested,
            Self::ChatTaken(_) => EventName::ChatTaken,
            Self::AnswerReceipt(_) => EventName::AnswerReceipt,
        }
    }

    /// `None` unless the payload is a [`ChatEvent`].
    pub const fn chat(&self) -> Option<&ChatEvent> {
        match self {
            Self::NewChat(chat)
            | Self::UrgentChat(chat)
            | Self::OfflineHours(chat)
            | Self::CustomerReply(chat)
            | Self::UnassignedChat(chat) => Some(chat),
            Self::TestNotification(_)
            | Self::SettingsChanged(_)
            | Self::LinkRequested(_)
            | Self::ChatTaken(_)
            | Self::AnswerReceipt(_) => None,
        }
    }
}
