//! Which notice a customer's first message causes.

use crate::business::business_hours::is_open;
use crate::notice_kinds::NoticeType;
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
    let kind = match (urgency, is_open(settings.opening_hours.as_ref(), now)) {
        (Some(_), _) => NoticeType::UrgentChat,
        (None, true) => NoticeType::NewChat,
        (None, false) => NoticeType::OfflineHours,
    };
    MessageNotice { kind, urgency }
}
