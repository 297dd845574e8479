//! Which notice a customer's message causes, and whether it is urgent.

use crate::notices::kind::NoticeType;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Urgency {
    MarkedByVisitor,
    /// The message contains an urgent keyword.
    Keyword,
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

pub fn detect_urgency(text: &str, is_marked: bool, settings: &NotificationSettings) -> Option<Urgency> {
    if settings.urgent_words.matches(text).is_some() {
        return Some(Urgency::Keyword);
    }
    (settings.visitor_may_mark_urgent && is_marked).then_some(Urgency::MarkedByVisitor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn urgent_mark_applies_only_if_allowed_and_no_keyword_matches() {
        let settings = NotificationSettings::default();
        assert_eq!(detect_urgency("Gas leak in the kitchen!", true, &settings), Some(Urgency::Keyword));
        assert_eq!(detect_urgency("Hello", true, &settings), Some(Urgency::MarkedByVisitor));
        assert_eq!(detect_urgency("Hello", false, &settings), None);
        let forbidden = NotificationSettings { visitor_may_mark_urgent: false, ..settings };
        assert_eq!(detect_urgency("Hello", true, &forbidden), None);
    }
}
