//! Which notice a customer's first message causes.

use crate::notices::kind::NoticeType;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;
use crate::urgency::detect::Urgency;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageNotice {
    pub kind: NoticeType,
    pub urgency: Option<Urgency>,
}

pub fn notice_for_first_message(
    urgency: Option<Urgency>,
    settings: &NotificationSettings,
    now: Timestamp,
) -> MessageNotice {
    let open = settings.opening_hours.as_ref().is_none_or(|hours| hours.is_open(now));
    let kind = match (urgency, open) {
        (Some(_), _) => NoticeType::UrgentChat,
        (None, true) => NoticeType::NewChat,
        (None, false) => NoticeType::OfflineHours,
    };
    MessageNotice { kind, urgency }
}
