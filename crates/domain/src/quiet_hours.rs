//! Quiet hours and their exemptions. Urgent notices are always exempt, and so is any kind without `can_wait`.
//!
//! | Case | Hours used | Also exempt |
//! |---|---|---|
//! | Planning a notice | the recipient's, else the business's | a customer reply to whoever is in the chat |
//! | Leasing a delayed notice | the same | see `NoticeFacts::ignores_quiet_hours` |
//! | Reminders | the business's, plus closed hours | nothing |
//!
//! Texts to customers wait overnight instead; see `offline_replies/timing.rs`.

use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::settings::NotificationSettings;
use crate::team::recipient::Recipient;
use crate::time::Timestamp;

/// The maximum number of consecutive closed and quiet periods to skip. A longer pause is ignored.
const PAUSES_MAX: usize = 8;

/// `now`, or the end of the recipient's quiet hours.
pub fn next_allowed_at(recipient: &Recipient, settings: &NotificationSettings, now: Timestamp) -> Timestamp {
    let hours = recipient.quiet_hours.as_ref().or(settings.quiet_hours.as_ref());
    hours.filter(|hours| hours.is_quiet(now)).map_or(now, |hours| hours.ends_at(now))
}

pub(crate) fn is_exempt_at_planning(kind: NoticeKind, is_targeted: bool) -> bool {
    kind.is_urgent() || (kind == NoticeKind::Chat(NoticeType::CustomerReply) && is_targeted)
}

pub(crate) fn is_business_quiet(settings: &NotificationSettings, now: Timestamp) -> bool {
    settings.quiet_hours.as_ref().is_some_and(|hours| hours.is_quiet(now))
}

/// When the business is next open and outside quiet hours; `None` if it already is, or never will be.
pub(crate) fn reminders_resume_at(settings: &NotificationSettings, at: Timestamp) -> Option<Timestamp> {
    let next = |at: &Timestamp| {
        let opening = settings.opening_hours.as_ref().filter(|hours| !hours.is_open(*at));
        let quiet = settings.quiet_hours.as_ref().filter(|hours| hours.is_quiet(*at));
        opening.and_then(|hours| hours.next_change(*at)).max(quiet.map(|hours| hours.ends_at(*at)))
    };

    let ends: Vec<_> = std::iter::successors(next(&at), next).take(PAUSES_MAX).collect();
    if ends.len() < PAUSES_MAX { ends.last().copied() } else { None }
}
