//! Computes who is on call. Shifts change at the business's local time and aren't stored; only time off is.

use std::time::Duration;

use jiff::tz::TimeZone;

use super::{Group, RotationSettings};
use crate::business::local_time::BusinessClock;
use crate::ids::RecipientId;
use crate::team::recipient::Recipient;
use crate::time::Timestamp;

/// How far ahead shifts are computed.
pub const SCHEDULE_HORIZON: Duration = Duration::from_secs(100 * 86_400);

/// A period when one person is on call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shift<'a> {
    /// `None` if all members are away.
    pub recipient: Option<&'a Recipient>,
    /// The scheduled member, if they're away.
    pub covering_for: Option<&'a Recipient>,
    pub from: Timestamp,
    pub until: Timestamp,
}

/// One group's on-call rotation.
#[derive(Debug)]
pub struct Rotation<'a> {
    turns: RotationSettings,
    members: Vec<&'a Recipient>,
    recipients: &'a [Recipient],
    zone: TimeZone,
    /// The people who take the chats during business hours.
    office: Vec<&'a Recipient>,
}

impl<'a> Rotation<'a> {
    /// Returns `None` if the group has no rotation or no remaining members.
    pub(crate) fn new(
        group: &Group,
        recipients: &'a [Recipient],
        zone: TimeZone,
        has_business_hours: bool,
    ) -> Option<Self> {
        let turns = group.turns?;
        let members = Some(group.members_among(recipients)).filter(|members| !members.is_empty())?;

        let office = if has_business_hours { group.office_among(recipients) } else { Vec::new() };
        Some(Self { turns, members, recipients, zone, office })
    }

    /// Who is on call from `now` until the next possible change.
    pub fn at(&self, now: Timestamp) -> Shift<'a> {
        let (shift_index, ends_at) =
            self.turns.at(now, &self.zone).unwrap_or((0, Timestamp::from_micros(i64::MAX)));
        let count = self.members.len();
        let slot = usize::try_from(shift_index.rem_euclid(count.try_into().unwrap_or(1))).unwrap_or(0);
        let scheduled = self.members[slot];
        let mut in_order = self.members.iter().cycle().skip(slot).take(count);
        let recipient = in_order.find_map(|member| member.or_substitute(self.recipients, now));
        let time_off = self.recipients.iter().flat_map(|person| &person.time_off);
        let edges = time_off.flat_map(|entry| [entry.from, entry.until]).filter(|at| *at > now);
        let covering_for =
            Some(scheduled).filter(|scheduled| recipient.is_none_or(|other| other.id != scheduled.id));
        Shift { recipient, covering_for, from: now, until: edges.fold(ends_at, Ord::min) }
    }

    /// The shifts in a time range, clipped to it.
    pub fn shifts(&self, from: Timestamp, until: Timestamp) -> Vec<Shift<'a>> {
        let mut shifts: Vec<Shift<'a>> = Vec::new();
        let mut at = from;
        while at < until {
            let next = self.at(at);
            at = next.until.min(until);
            match shifts.last_mut() {
                Some(last) if (last.recipient, last.covering_for) == (next.recipient, next.covering_for) => {
                    last.until = at;
                }
                _ => shifts.push(Shift { until: at, ..next }),
            }
        }
        shifts
    }

    /// The messages to send if the on-call person has changed. `before` is the previous person and their
    /// expected end time. `group` is the group's name, if there are several.
    pub fn handoff_messages(
        &self,
        before: Option<(RecipientId, Timestamp)>,
        group: Option<&str>,
        clock: &BusinessClock,
        now: Timestamp,
    ) -> Vec<(RecipientId, String)> {
        let Some(new) = self.at(now).recipient.filter(|new| before.is_none_or(|(id, _)| id != new.id)) else {
            return Vec::new();
        };

        let shifts = self.shifts(now, now.plus(SCHEDULE_HORIZON));
        let until = |next: Option<&Shift<'_>>| {
            let until =
                next.map_or_else(|| "further notice".to_owned(), |next| clock.format_future(next.from));
            format!("until {until}{}.", group.map_or_default(|name| format!(" ({name})")))
        };
        let next = shifts.iter().find(|shift| shift.recipient != Some(new));
        let then = next.and_then(|next| next.recipient).map(|next| format!(" Next: {}.", next.name));

        let relieved = before.and_then(|(id, expected)| {
            let person = self.recipients.iter().find(|person| person.id == id)?;
            // Don't notify people of time off they entered themselves.
            let message = if person.time_off_at(now).any(|entry| entry.created_by != person.user_id) {
                format!("{} is covering {}", new.name, until(shifts.get(1)))
            } else if now < expected && !person.is_away(now) {
                format!("{} took over for you {}", new.name, until(next))
            } else {
                return None;
            };
            Some((id, message))
        });

        let is_office_staffed =
            self.office.iter().any(|person| person.or_substitute(self.recipients, now).is_some());
        let duty = if is_office_staffed { "on after hours" } else { "on" };
        let takeover = format!("you're {duty} {}{}", until(next), then.unwrap_or_default());
        relieved.into_iter().chain([(new.id, takeover)]).collect()
    }

    /// The messages for people who gain or lose an upcoming substitute shift, compared with `before`.
    pub fn schedule_change_messages(
        &self,
        before: &Rotation<'_>,
        group: Option<&str>,
        clock: &BusinessClock,
        now: Timestamp,
    ) -> Vec<(RecipientId, String)> {
        let id = |shift: &Shift<'_>| shift.recipient.map(|person| person.id);
        let group = group.map_or_default(|name| format!(" ({name})"));

        // `handoff_messages` already announces a shift that starts now.
        let first = id(&self.at(now));
        let ahead = self.shifts(now, now.plus(SCHEDULE_HORIZON));
        let begun = ahead.iter().take_while(|shift| id(shift) == first && first != id(&before.at(now)));
        let announced_until = begun.last().map_or(now, |shift| shift.until);

        // Each person's first change, plus the end of their last change if there are several.
        let mut messages: Vec<(RecipientId, String, Option<Timestamp>)> = Vec::new();
        for old in before.shifts(now, now.plus(SCHEDULE_HORIZON)) {
            let changed = self.shifts(old.from, old.until).into_iter();
            for new in changed.filter(|new| new.from > now && id(new) != id(&old)) {
                let when = format!(
                    "from {} until {}{group}.",
                    clock.format_future(new.from),
                    clock.format_future(new.until)
                );
                let gets = id(&new).zip(
                    new.covering_for
                        .map(|scheduled| format!("you're covering for {} {when}", scheduled.name)),
                );
                let other =
                    new.recipient.map_or_default(|other| format!(" {} is on call instead.", other.name));
                let loses = id(&old)
                    .zip(old.covering_for.map(|_| format!("you're no longer covering {when}{other}")));

                let is_announced = new.from < announced_until;
                let gets = if is_announced { None } else { gets };
                for (to, message) in gets.into_iter().chain(loses) {
                    match messages.iter_mut().find(|(notified, ..)| *notified == to) {
                        None => messages.push((to, message, None)),
                        Some((.., last)) => *last = Some(new.until),
                    }
                }
            }
        }

        let more = |last| format!(" More shift changes through {}.", clock.format_future(last));
        messages.into_iter().map(|(to, message, last)| (to, message + &last.map_or_default(more))).collect()
    }
}
