//! Notifications for chat assignments and follow-up reminders.

use std::time::Duration;

use crate::conversations::sms_answer::quoted;
use crate::delivery::DeliveryReason;
use crate::notices::facts::NoticeFacts;
use crate::notices::kind::NoticeKind;
use crate::notices::recipients::{ChatSince, recheck};
use crate::people::recipient::Recipient;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// Time to open the chat before being texted. An open admin panel doesn't prove that anyone is watching it.
const DESK_GRACE: Duration = Duration::from_secs(2 * 60);
/// More than fits in a text.
const WORDS_MAX: usize = 160;

#[derive(Clone, Copy, Debug)]
pub enum Occasion<'a> {
    HandOver { giver: &'a str },
    FollowUp,
}

impl Occasion<'_> {
    pub const fn kind(self) -> NoticeKind {
        match self {
            Self::HandOver { .. } => NoticeKind::HandedOver,
            Self::FollowUp => NoticeKind::FollowUp,
        }
    }

    /// When the text is due, or why this recipient gets none.
    pub fn due_at(
        self,
        to: &Recipient,
        is_at_desk: bool,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> Result<Timestamp, DeliveryReason> {
        let at = if is_at_desk { now.plus(DESK_GRACE) } else { now };
        let notice = (self.kind(), &NoticeFacts::default());
        recheck(notice, settings, (Some(to), &[]), ChatSince::default(), at).map(|(_, due_at)| due_at)
    }

    /// The customer's first message provides the topic and replaces a missing name.
    pub fn facts(
        self,
        customer: Option<&str>,
        first_words: &str,
        settings: &NotificationSettings,
    ) -> NoticeFacts {
        let words: String = first_words.chars().take(WORDS_MAX).collect();
        let about = customer.map(|_| format!(" \"{words}\"")).unwrap_or_default();
        NoticeFacts {
            business_name: settings.business_name.clone(),
            customer_name: Some(customer.map_or_else(|| quoted(first_words), str::to_owned)),
            preview: match self {
                Self::HandOver { giver } => format!("{giver} assigned it to you.{about}"),
                Self::FollowUp => format!("Reminder to follow up.{about}"),
            },
            ..NoticeFacts::default()
        }
    }
}
