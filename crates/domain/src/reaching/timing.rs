//! When unseen answers are texted: all in one text once the company pauses, and not at night.

use std::time::Duration;

use jiff::civil::time;

use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// Only the night puts a text off for longer.
pub const GRACE_MAX: Duration = Duration::from_secs(5 * 60);
/// A text that has not got out by then is given up, so that the company calls instead.
pub const TRIED_FOR: Duration = Duration::from_secs(3_600);
/// So long the provider may keep a text: a late "I'm at the door" helps nobody.
pub const TEXT_VALIDITY: Duration = Duration::from_secs(4 * 3_600);
/// How often it is looked whether somebody has left the page.
const PRESENCE_GAP: Duration = Duration::from_secs(10);
/// Whoever wrote within this time is taken to be awake.
const AWAKE: Duration = Duration::from_secs(2 * 3_600);
const MORNING_HOUR: i8 = 8;
const NIGHT_HOUR: i8 = 21;

/// Where a customer would read an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whereabouts {
    /// They have the website open.
    OnWebsite,
    /// They have closed it.
    Left,
    /// They wrote last by text.
    Texting,
}

impl Whereabouts {
    /// How long a text waits after the company's last sentence, and at most after its first.
    const fn grace(self) -> (Duration, Duration) {
        match self {
            Self::OnWebsite => (Duration::from_secs(120), GRACE_MAX),
            Self::Left => (Duration::from_secs(30), Duration::from_secs(120)),
            Self::Texting => (Duration::from_secs(10), Duration::from_secs(30)),
        }
    }
}

/// Answers that a customer has not seen, and that were not sent after them yet.
#[derive(Clone, Copy, Debug)]
pub struct UnseenAnswers {
    /// When the first of them was written.
    pub first_at: Timestamp,
    /// When the last was.
    pub last_at: Timestamp,
    /// Where the customer is.
    pub whereabouts: Whereabouts,
    /// When the customer last wrote.
    pub asked_at: Timestamp,
    /// Whether they have an emergency.
    pub is_urgent: bool,
    /// Whether they can be texted. That they cannot is not kept from the company until the morning.
    pub can_be_texted: bool,
}

impl UnseenAnswers {
    /// When to look at them again; none if it is time to send them.
    pub fn wait_until(&self, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> {
        let due_at = self.due_at();
        if due_at > now && !self.last_at.is_ahead_of(now) {
            let may_leave = self.whereabouts == Whereabouts::OnWebsite;
            return Some(if may_leave { due_at.min(now.plus(PRESENCE_GAP)) } else { due_at });
        }
        self.morning_after(settings, now)
    }

    /// The morning for which their text will wait, if it falls due at night.
    pub fn held_until(&self, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> {
        self.morning_after(settings, self.due_at().max(now))
    }

    fn due_at(&self) -> Timestamp {
        let (after_last, after_first) = self.whereabouts.grace();
        self.last_at.plus(after_last).min(self.first_at.plus(after_first))
    }

    fn morning_after(&self, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> {
        let may_sleep = self.can_be_texted && !self.is_urgent && now.since(self.asked_at) > AWAKE;
        end_of_night(settings, now).filter(|_| may_sleep)
    }
}

/// None by day, and where the company's time zone is not known.
fn end_of_night(settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> {
    let zone = settings.known_time_zone()?.into();
    let local = jiff::Timestamp::from_microsecond(now.as_micros()).ok()?.to_zoned_datetime(zone);
    let day = match local.hour() {
        ..MORNING_HOUR => local,
        NIGHT_HOUR.. => local.tomorrow().ok()?,
        _ => return None,
    };
    let morning = day.with().time(time(MORNING_HOUR, 0, 0, 0)).build().ok()?;
    Some(Timestamp::from_micros(morning.timestamp().as_microsecond()))
}
