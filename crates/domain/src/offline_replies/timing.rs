//! Schedules offline replies: unseen replies are sent in one text once staff pause, but not at night.

use std::time::Duration;

use jiff::civil::time;

use super::ReplyForecast;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// The longest delay of a text, except at night.
pub const GRACE_MAX: Duration = Duration::from_secs(5 * 60);
/// How long the provider may queue a text: a late "I'm at the door" is useless.
pub const TEXT_VALIDITY: Duration = Duration::from_secs(4 * 3_600);
/// A text within this time of the customer's last message counts as a reply.
pub const REPLY_WINDOW: Duration = Duration::from_hours(24);
/// How often to check whether the customer has left the page.
const PRESENCE_POLL_INTERVAL: Duration = Duration::from_secs(10);
/// A customer who wrote within this time is assumed to be awake.
const AWAKE_WINDOW: Duration = Duration::from_secs(2 * 3_600);
const MORNING_HOUR: i8 = 8;
const NIGHT_HOUR: i8 = 21;

/// Where a customer would read a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CustomerPresence {
    OnWebsite,
    Left,
    /// Their last message came by SMS.
    Texting,
}

impl CustomerPresence {
    /// The delay after the last staff reply, and the maximum delay after the first.
    const fn grace(self) -> (Duration, Duration) {
        match self {
            Self::OnWebsite => (Duration::from_secs(120), GRACE_MAX),
            Self::Left => (Duration::from_secs(30), Duration::from_secs(120)),
            Self::Texting => (Duration::from_secs(10), Duration::from_secs(30)),
        }
    }
}

/// Replies that the customer hasn't seen and that haven't been forwarded yet.
#[derive(Clone, Copy, Debug)]
pub struct UnseenReplies {
    pub first_at: Timestamp,
    pub last_at: Timestamp,
    pub presence: CustomerPresence,
    /// When the customer last wrote.
    pub customer_wrote_at: Timestamp,
    pub is_urgent: bool,
    /// If false, staff are notified without waiting for morning.
    pub can_be_texted: bool,
}

impl UnseenReplies {
    /// When to check again; `None` if it is time to send.
    pub fn wait_until(&self, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> {
        let due_at = self.due_at();
        if due_at > now && !self.last_at.is_ahead_of(now) {
            let may_leave = self.presence == CustomerPresence::OnWebsite;
            return Some(if may_leave { due_at.min(now.plus(PRESENCE_POLL_INTERVAL)) } else { due_at });
        }
        self.morning_after(settings, now)
    }

    /// The morning send time, if the text is due at night.
    pub fn held_until(&self, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> {
        self.morning_after(settings, self.due_at().max(now))
    }

    pub fn forecast(
        &self,
        is_reachable: bool,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> ReplyForecast {
        match self.held_until(settings, now) {
            Some(morning) => ReplyForecast::Held(morning),
            None if is_reachable || self.presence == CustomerPresence::OnWebsite => ReplyForecast::Sent,
            None => ReplyForecast::Undeliverable,
        }
    }

    fn due_at(&self) -> Timestamp {
        if self.is_urgent && self.can_be_texted {
            // An open widget reports the reply as seen within this time, unless the phone is locked.
            let is_watching = self.presence == CustomerPresence::OnWebsite;
            return self.first_at.plus(if is_watching { PRESENCE_POLL_INTERVAL } else { Duration::ZERO });
        }

        let (after_last, after_first) = self.presence.grace();
        self.last_at.plus(after_last).min(self.first_at.plus(after_first))
    }

    fn morning_after(&self, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> {
        let waits_overnight = self.can_be_texted && !self.is_urgent;
        if waits_overnight { asleep_until(self.customer_wrote_at, settings, now) } else { None }
    }
}

/// The coming morning, if it's night and the customer hasn't written recently.
pub fn asleep_until(
    wrote_at: Timestamp,
    settings: &NotificationSettings,
    now: Timestamp,
) -> Option<Timestamp> {
    let may_be_asleep = now.since(wrote_at) > AWAKE_WINDOW;
    if may_be_asleep { end_of_night(settings, now) } else { None }
}

/// `None` during the day, or if the business's time zone is unknown.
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
