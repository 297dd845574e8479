//! Turns the business's settings and hours into times for reminders and digests.

use std::time::Duration;

use crate::business::business_hours::is_open;
use crate::notice_kinds::NoticeType;
use crate::notices::bundling::WINDOW;
use crate::quiet_hours::{is_business_quiet, reminders_resume_at};
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

const FIRST_URGENT_GAP: Duration = Duration::from_mins(3);
/// Reminders are aligned to this grid, so that they can be bundled.
const ALIGNMENT: Duration = Duration::from_mins(1);
/// A reminder that's later than this was missed, for example in an outage.
const LATENESS_MAX: Duration = Duration::from_mins(5);
/// For a business that never closes.
const DIGEST_HOURS: [i8; 2] = [8, 17];

/// The end of a gap, rounded down to the minute, but by no more than a third of the gap.
pub(super) fn after_gap(from: Timestamp, gap: Duration) -> Timestamp {
    let grid = i64::try_from(ALIGNMENT.min(gap / 3).as_micros()).unwrap_or(i64::MAX).max(1);
    let end = from.plus(gap).as_micros();
    Timestamp::from_micros(end - end.rem_euclid(grid))
}

impl NotificationSettings {
    /// The first check of a conversation that begins now; `None` if nothing would follow its first notice.
    pub fn new_chat_reminder_at(&self, is_urgent: bool, now: Timestamp) -> Option<Timestamp> {
        if is_urgent && self.types.contains(&NoticeType::UrgentChat) {
            return Some(after_gap(now, self.first_urgent_gap()));
        }
        if self.types.contains(&NoticeType::UnassignedChat) {
            // The digest at closing or opening may come before the first reminder.
            let reminder_at = self.first_reminder_at(now);
            let change_at = self.opening_hours.as_ref().and_then(|hours| hours.next_change(now));
            return Some(change_at.map_or(reminder_at, |at| at.min(reminder_at)));
        }
        self.new_chat_held_until(now)
    }

    /// The next opening, if the business is notified about new chats, but not about one that starts at this time.
    pub fn new_chat_held_until(&self, started_at: Timestamp) -> Option<Timestamp> {
        let is_held = self.types.contains(&NoticeType::NewChat)
            && !self.types.contains(&NoticeType::OfflineHours)
            && !is_open(self.opening_hours.as_ref(), started_at);
        if is_held { reminders_resume_at(self, started_at) } else { None }
    }

    /// Ignores business hours.
    pub fn first_reminder_at(&self, since: Timestamp) -> Timestamp {
        after_gap(since, self.first_gap())
    }

    /// When reminders resume for a phone last notified at `notified_at`; `None` if they already have.
    pub fn reminder_waits_until(
        &self,
        notified_at: Timestamp,
        is_urgent: bool,
        now: Timestamp,
    ) -> Option<Timestamp> {
        let gap = if is_urgent { self.first_urgent_gap() } else { self.first_gap() };
        let until = after_gap(notified_at, gap.min(WINDOW));
        (until > now).then_some(until)
    }

    fn first_gap(&self) -> Duration {
        Duration::from_secs(self.unassigned_after_s.into())
    }

    /// An emergency repeats no later than an ordinary chat would.
    pub(super) fn first_urgent_gap(&self) -> Duration {
        FIRST_URGENT_GAP.min(self.first_gap())
    }

    /// No gap is shorter than the first.
    pub(super) fn reminder_after(&self, from: Timestamp, gap: Duration) -> Timestamp {
        self.after_pause(after_gap(from, gap.max(self.first_gap())))
    }

    pub(super) fn reschedule_if_missed(&self, at: Timestamp, now: Timestamp) -> Timestamp {
        if now.since(at) > LATENESS_MAX { self.after_pause(now) } else { at }
    }

    /// Each opening and closing after `from`. One in quiet hours moves to the next time for reminders.
    pub(super) fn digest_times(&self, from: Timestamp) -> impl Iterator<Item = Timestamp> {
        let next = |after: &Timestamp| {
            let change = self.opening_hours.as_ref().and_then(|hours| hours.next_change(*after));
            let at = change.or_else(|| self.next_digest_hour(*after))?;
            Some(if is_business_quiet(self, at) { self.after_pause(at) } else { self.after_held_texts(at) })
        };
        std::iter::successors(next(&from), next)
    }

    /// `None` without a time zone, since any hour might be the middle of the night.
    fn next_digest_hour(&self, after: Timestamp) -> Option<Timestamp> {
        let zone: jiff::tz::TimeZone = self.known_time_zone()?.into();
        let today = zone.to_datetime(jiff::Timestamp::from_microsecond(after.as_micros()).ok()?).date();
        [today, today.tomorrow().ok()?]
            .into_iter()
            .flat_map(|day| DIGEST_HOURS.map(|hour| day.at(hour, 0, 0, 0)))
            .filter_map(|local| zone.to_timestamp(local).ok())
            .map(|at| Timestamp::from_micros(at.as_microsecond()))
            .find(|at| *at > after)
    }

    /// Reminders pause outside business hours and during quiet hours.
    fn after_pause(&self, at: Timestamp) -> Timestamp {
        reminders_resume_at(self, at).map_or(at, |end| self.after_held_texts(end))
    }

    /// If quiet hours end at `at`, the texts that they held get a head start.
    fn after_held_texts(&self, at: Timestamp) -> Timestamp {
        let later = at.plus(self.first_gap());
        let was_quiet = is_business_quiet(self, at.minus(ALIGNMENT));
        if was_quiet && reminders_resume_at(self, later).is_none() { later } else { at }
    }
}
