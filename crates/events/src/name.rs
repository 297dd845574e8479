use crate::v1::{ChatEvent, Event};

/// The name of an event: its field in the envelope's `oneof`, the AMQP routing key and the AMQP `type` property.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventName {
    /// A customer started a chat during business hours.
    NewChat,
    /// A customer's message is urgent.
    UrgentChat,
    /// A customer started a chat outside business hours.
    OfflineHours,
    /// A customer's follow-up message is unread.
    CustomerReply,
    /// A chat has gone too long without a reply or claim.
    UnassignedChat,
    TestNotification,
    SettingsChanged,
    /// A recipient asked to be texted a new link to a chat.
    LinkRequested,
    /// Someone claimed an urgent chat that another recipient was notified of.
    ChatTaken,
    /// Reports the outcome of an SMS reply to the recipient who sent it.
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

    pub(crate) const fn chat_mut(&mut self) -> Option<&mut ChatEvent> {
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
