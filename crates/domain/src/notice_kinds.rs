//! The table of notice kinds, with each kind's headline and rules.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::delivery_reason::DeliveryReason;
use crate::enum_names::NameError;

/// Fits 300 characters of a customer's words.
pub(crate) const FULL_TEXT_SEGMENTS: u32 = 3;

/// A notification type that can be turned on or off for the whole business or per recipient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "openapi", schema(as = NotificationType))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum NoticeType {
    /// A customer started a chat. Sent once per chat.
    NewChat,
    /// A message matched an urgency rule, or the customer marked it urgent. Repeats while no one replies.
    UrgentChat,
    /// A customer started a chat outside business hours. Sent instead of `new_chat`. If it's off, chats that still
    /// wait are sent at opening.
    OfflineHours,
    /// A customer wrote again, and no one has read it. Messages in quick succession are sent together.
    CustomerReply,
    /// A customer is still waiting. Sent as up to two reminders, and at opening and closing.
    UnassignedChat,
}

impl NoticeType {
    /// The types that announce a chat's first message.
    pub const FIRST_MESSAGES: [Self; 3] = [Self::NewChat, Self::UrgentChat, Self::OfflineHours];
}

crate::stable_names!(NoticeType {
    NewChat = "new_chat",
    UrgentChat = "urgent_chat",
    OfflineHours = "offline_hours",
    CustomerReply = "customer_reply",
    UnassignedChat = "unassigned_chat",
});

/// How much a message may use of the last part of the daily cap, which ordinary notices leave alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reserve {
    None,
    /// For emergencies.
    Half,
    /// For safety hazards.
    ThreeQuarters,
    /// For tests and system alerts, so that spam can't silence them.
    All,
    /// For responses to a teammate's own text, which may exceed the cap. A reply that we hold reaches no one unless its
    /// sender gets our question.
    Unlimited,
}

/// Kinds of notice that share a flood limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FloodLane {
    NewChats,
    Messages,
    Reminders,
    Urgent,
}

#[derive(Clone, Copy, Debug)]
pub struct KindRules {
    pub(crate) headline: Headline,
    /// Replaces the headline when the customer has been waiting.
    pub(crate) overdue_headline: Option<Headline>,
    /// Whether the text lists customers to choose from. Their names must stay readable, even at extra cost.
    pub(crate) lists_names: bool,
    /// For a notice that quotes a customer, this applies once half of the daily limit is spent.
    pub(crate) segments: u32,
    /// How much of the emergency reserve this kind may use. Urgent chats use their priority instead.
    pub(crate) reserve: Reserve,
    /// The flood limit this kind counts against; `None` if exempt.
    pub lane: Option<FloodLane>,
    /// Whether the notice is still useful if delayed. If not, it's sent immediately, even during quiet hours
    /// or with notifications turned off.
    pub can_wait: bool,
    /// Whether unverified numbers receive this kind. Such texts must never link to a chat.
    pub(crate) allows_unverified: bool,
    /// The suppression reason once the requested action is done; `None` to send regardless.
    pub(crate) when_settled: Option<DeliveryReason>,
    /// Whether the notice allocates a per-chat number for the recipient.
    pub opens_thread: bool,
    /// The path and fragment of the admin page to link to instead of a conversation.
    pub admin_page: Option<(&'static str, &'static str)>,
}

/// The first words of a text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Headline {
    /// `{wait}` is replaced with the customer's wait time.
    pub(crate) text: &'static str,
    pub(crate) before_name: &'static str,
    /// The separator before the name of the customer's writing system; `None` if the customer isn't quoted.
    pub(crate) before_script: Option<&'static str>,
}

/// Base rules for a system notice that is sent immediately.
const fn plain(text: &'static str, before_name: &'static str) -> KindRules {
    KindRules {
        headline: Headline { text, before_name, before_script: None },
        overdue_headline: None,
        lists_names: false,
        segments: 1,
        reserve: Reserve::None,
        lane: None,
        can_wait: false,
        allows_unverified: false,
        when_settled: None,
        opens_thread: false,
        admin_page: None,
    }
}

/// Base rules for a notice that quotes a waiting customer.
const fn chat(text: &'static str, before_name: &'static str, before_script: &'static str) -> KindRules {
    KindRules {
        headline: Headline { text, before_name, before_script: Some(before_script) },
        can_wait: true,
        when_settled: Some(DeliveryReason::Answered),
        opens_thread: true,
        ..plain(text, before_name)
    }
}

macro_rules! kinds {
    (
        with a switch { $($type:ident => $type_rules:expr,)+ }
        without { $($(#[$doc:meta])* $kind:ident = $name:literal => $rules:expr,)+ }
    ) => {
        /// Why someone is notified: a configurable [`NoticeType`], or a kind with no setting of its own.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
        #[serde(try_from = "String", into = "String")]
        #[cfg_attr(feature = "openapi", derive(strum::EnumMessage))]
        #[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
        #[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
        pub enum NoticeKind {
            Chat(NoticeType),
            $($(#[$doc])* $kind,)+
        }

        impl NoticeKind {
            pub const ALL: [Self; NoticeType::ALL.len() + [$($name),+].len()] =
                [$(Self::Chat(NoticeType::$type),)+ $(Self::$kind,)+];

            pub const fn as_str(self) -> &'static str {
                match self {
                    Self::Chat(kind) => kind.as_str(),
                    $(Self::$kind => $name,)+
                }
            }

            pub const fn rules(self) -> KindRules {
                match self {
                    $(Self::Chat(NoticeType::$type) => $type_rules,)+
                    $(Self::$kind => $rules,)+
                }
            }
        }
    };
}

kinds! {
    with a switch {
        NewChat => KindRules { lane: Some(FloodLane::NewChats), ..chat("New chat", " from ", " in ") },
        UrgentChat => KindRules {
            overdue_headline: Some(chat("URGENT, waiting {wait}", ": ", ", in ").headline),
            // Customers describe the emergency first and give the address last.
            segments: 2,
            lane: Some(FloodLane::Urgent),
            ..chat("URGENT chat", " from ", " in ")
        },
        OfflineHours => KindRules {
            lane: Some(FloodLane::NewChats),
            ..chat("After-hours chat", " from ", " in ")
        },
        CustomerReply => KindRules {
            lane: Some(FloodLane::Messages),
            ..chat("New message", " from ", " in ")
        },
        UnassignedChat => KindRules {
            lane: Some(FloodLane::Reminders),
            ..chat("Still waiting ({wait})", ": ", ", in ")
        },
    }
    without {
        /// An admin clicked "Send test".
        Test = "test_notification" => KindRules {
            reserve: Reserve::All,
            allows_unverified: true,
            ..plain("Test notification", ": ")
        },
        /// A recipient asked for a new link because theirs is used or expired.
        NewLink = "new_link" => plain("New link to your chat", " with "),
        /// Someone claimed an urgent chat that recipients were notified of, or marked it not urgent.
        ChatClaimed = "chat_taken" => KindRules {
            // It may quote the reply that claimed the chat.
            segments: 2,
            ..plain("Urgent chat", " with ")
        },
        /// The daily limit of texts is nearly or fully used up.
        DailyLimit = "daily_limit" => KindRules {
            reserve: Reserve::All,
            admin_page: Some(("notifications?", "#limits")),
            ..plain("Daily text limit", ": ")
        },
        /// Texts to another recipient are failing.
        RecipientUnreachable = "recipient_unreachable" => KindRules {
            can_wait: true,
            admin_page: Some(("notifications?", "")),
            ..plain("Can't text", " ")
        },
        /// The outcome of an SMS reply, when it isn't obvious.
        ReplyReceipt = "answer_receipt" => KindRules {
            lists_names: true, segments: 3, reserve: Reserve::Unlimited,
            ..plain("Your reply", ": ")
        },
        /// An unread reply, texted to the customer.
        OfflineReply = "customer_answer" => KindRules { lists_names: true, ..plain("Your reply", ": ") },
        /// A reply didn't reach the customer, who may have an emergency.
        ReplyUndelivered = "customer_unreached" => KindRules {
            // The customer's number must not be cut off.
            segments: 2,
            reserve: Reserve::Half,
            can_wait: true,
            when_settled: Some(DeliveryReason::Answered),
            ..plain("Reply not delivered to", " ")
        },
        /// Acknowledges a customer's text to the business.
        CustomerReceipt = "customer_receipt" => Self::OfflineReply.rules(),
        /// A teammate assigned a chat to the recipient.
        Assigned = "handed_over" => KindRules {
            // It also says how to write to the customer.
            segments: 2,
            ..Self::FollowUp.rules()
        },
        /// The details of the recipient's job changed.
        JobChanged = "job_changed" => KindRules {
            segments: 2,
            can_wait: true,
            opens_thread: true,
            ..plain("New job details", " for ")
        },
        /// The recipient's job was reassigned or unassigned.
        JobMoved = "job_moved" => KindRules { can_wait: true, ..plain("Job moved", ": ") },
        /// The recipient has asked to be reminded of a conversation.
        FollowUp = "follow_up" => KindRules {
            can_wait: true,
            when_settled: Some(DeliveryReason::AlreadyHandled),
            opens_thread: true,
            ..plain("Chat", " with ")
        },
        /// The recipient's shift is starting, or a teammate is covering it.
        OnCall = "on_duty" => KindRules {
            // The dates must not be cut off.
            segments: 2,
            can_wait: true,
            ..plain("On call", ": ")
        },
        /// A webhook was disabled.
        WebhookDisabled = "hook_off" => KindRules {
            can_wait: true,
            admin_page: Some(("connections?", "")),
            ..plain("Webhook turned off", ": ")
        },
        /// The self-check found a problem with Deskbell.
        SystemProblem = "system_problem" => KindRules {
            segments: 2,
            reserve: Reserve::All,
            admin_page: Some(("health?", "")),
            ..plain("Deskbell needs attention", ": ")
        },
        /// That problem is over.
        SystemRecovered = "system_recovered" => KindRules {
            can_wait: true,
            admin_page: Some(("health?", "")),
            ..plain("Deskbell problem fixed", ": ")
        },
    }
}

impl NoticeKind {
    pub const TO_CUSTOMERS: [Self; 2] = [Self::OfflineReply, Self::CustomerReceipt];
    /// The office's word on whose job a chat is, and what it involves.
    pub const ABOUT_JOBS: [Self; 3] = [Self::Assigned, Self::JobChanged, Self::JobMoved];

    pub fn is_about_job(self) -> bool {
        Self::ABOUT_JOBS.contains(&self)
    }

    /// Whether it ignores quiet hours and is sent before all other notices.
    pub const fn is_urgent(self) -> bool {
        matches!(self, Self::Chat(NoticeType::UrgentChat))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kind_parses_from_stable_name() {
        assert_eq!("new_chat".parse::<NoticeKind>().unwrap(), NoticeKind::Chat(NoticeType::NewChat));
        assert_eq!("test_notification".parse::<NoticeKind>().unwrap(), NoticeKind::Test);
        assert!("new_chats".parse::<NoticeKind>().is_err());
    }
}
