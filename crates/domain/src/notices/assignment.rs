//! Notifications for chat assignments and follow-up reminders.

use std::time::Duration;

use crate::notices::kind::NoticeKind;
use crate::notices::template_facts::{Content, Customer, NoticeFacts};
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// Time to open the chat before being texted. An open admin panel doesn't prove that anyone is watching it.
const ONLINE_GRACE_PERIOD: Duration = Duration::from_secs(2 * 60);
/// More than fits in a text.
const MAX_PREVIEW_CHARS: usize = 160;

#[derive(Clone, Copy, Debug)]
pub enum AssignmentNotice<'a> {
    Assigned { assigner: &'a str, is_urgent: bool },
    FollowUp,
}

impl AssignmentNotice<'_> {
    pub const fn kind(self) -> NoticeKind {
        match self {
            Self::Assigned { .. } => NoticeKind::Assigned,
            Self::FollowUp => NoticeKind::FollowUp,
        }
    }

    const fn is_urgent(self) -> bool {
        matches!(self, Self::Assigned { is_urgent: true, .. })
    }

    pub fn not_before(self, is_online: bool, now: Timestamp) -> Timestamp {
        if is_online && !self.is_urgent() { now.plus(ONLINE_GRACE_PERIOD) } else { now }
    }

    /// The customer's first message provides the topic.
    pub fn facts(
        self,
        customer: Option<&str>,
        first_message: &str,
        settings: &NotificationSettings,
    ) -> NoticeFacts {
        let excerpt: String = first_message.chars().take(MAX_PREVIEW_CHARS).collect();
        let topic = format!(" \"{excerpt}\"");
        let preview = match self {
            Self::Assigned { assigner, is_urgent: true } => {
                format!("URGENT. {assigner} assigned it to you. Text 1 to claim it.{topic}")
            }
            Self::Assigned { assigner, .. } => format!("{assigner} assigned it to you.{topic}"),
            Self::FollowUp => format!("Reminder to follow up.{topic}"),
        };

        let content = Content::Assignment {
            customer: Customer::named(customer.map(str::to_owned)),
            is_urgent: self.is_urgent(),
        };
        NoticeFacts { business_name: settings.business_name.clone(), ..NoticeFacts::new(content, preview) }
    }
}

/// An assignment's preview without its quote of the customer.
pub(super) fn without_topic(preview: &str) -> &str {
    preview.find(". \"").map_or(preview, |period| &preview[..=period])
}
