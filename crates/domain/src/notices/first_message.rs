//! Which notice a customer's message causes, and whether it is urgent.

use crate::notices::kind::NoticeType;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Urgency {
    Visitor,
    /// The message contains an urgent keyword.
    Word,
}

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

pub fn urgency_of(text: &str, is_marked: bool, settings: &NotificationSettings) -> Option<Urgency> {
    if settings.urgent_words.matches(text).is_some() {
        return Some(Urgency::Word);
    }
    (settings.visitor_may_mark_urgent && is_marked).then_some(Urgency::Visitor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_counts_only_where_it_decides_and_is_allowed() {
        let settings = NotificationSettings::default();
        assert_eq!(urgency_of("Gas leak in the kitchen!", true, &settings), Some(Urgency::Word));
        assert_eq!(urgency_of("Hello", true, &settings), Some(Urgency::Visitor));
        assert_eq!(urgency_of("Hello", false, &settings), None);
        let forbidden = NotificationSettings { visitor_may_mark_urgent: false, ..settings };
        assert_eq!(urgency_of("Hello", true, &forbidden), None);
    }
}
