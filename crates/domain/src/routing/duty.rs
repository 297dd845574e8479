//! Computes who is on call. Shifts change at the business's local time and aren't stored; only time off is.

use std::time::Duration;

use jiff::civil::{Date, Time, date};
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize, Serializer};

use super::Group;
use crate::company::clock::{CompanyClock, CompanyDay};
use crate::ids::RecipientId;
use crate::people::recipient::Recipient;
use crate::time::Timestamp;

/// How far ahead shifts are computed.
pub const FORESEEN: Duration = Duration::from_secs(100 * 86_400);

/// How often the on-call shift changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum Every {
    Day,
    Week,
}

/// An on-call rotation. One member is on call at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Turns {
    pub every: Every,
    /// The start date of the first member's shift. Weekly shifts change on this day of the week.
    #[cfg_attr(feature = "openapi", schema(value_type = String, format = Date))]
    pub since: Date,
    /// The time of day when shifts change, in the business's time zone.
    #[serde(serialize_with = "hours_and_minutes")]
    #[cfg_attr(feature = "openapi", schema(value_type = String, example = "08:00"))]
    pub at: Time,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn hours_and_minutes<S: Serializer>(time: &Time, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(&time.strftime("%H:%M"))
}

impl Turns {
    pub(super) fn is_sensible(self) -> bool {
        (2000..2100).contains(&self.since.year())
    }

    fn days(self) -> i64 {
        if self.every == Every::Week { 7 } else { 1 }
    }

    /// The current shift's index, counted from `since`, and its end. `None` if the date is out of range.
    fn at(self, now: Timestamp, zone: &TimeZone) -> Option<(i64, Timestamp)> {
        let length = self.days();
        let start = |turn: i64| {
            let day = self.since.checked_add(jiff::Span::new().try_days(turn * length).ok()?).ok()?;
            Some(Timestamp::from_micros(zone.to_timestamp(day.to_datetime(self.at)).ok()?.as_microsecond()))
        };
        let first_day = i64::from(self.since.since(date(1970, 1, 1)).ok()?.get_days());
        let of_today = (CompanyDay::at(now, zone).number - first_day).div_euclid(length);
        let turn = of_today - i64::from(start(of_today)? > now);
        Some((turn, start(turn + 1)?))
    }
}

impl Group {
    /// Moves the rotation's start so the member on call under the old list, `before`, stays on call. If they
    /// were removed, the shift goes to the next member.
    pub(super) fn keep_current_shift(&mut self, before: &[RecipientId], zone: &TimeZone, now: Timestamp) {
        let shifted = || {
            let turns = self.turns?;
            let (turn, _) = turns.at(now, zone)?;
            let place = |members: &[RecipientId]| turn.checked_rem_euclid(members.len().try_into().ok()?);
            let mut in_order = before.iter().cycle().skip(place(before)?.try_into().ok()?).take(before.len());
            let wanted = in_order.find_map(|id| self.members.iter().position(|member| member == id))?;
            let days = (place(&self.members)? - i64::try_from(wanted).ok()?) * turns.days();
            Some(Turns {
                since: turns.since.checked_add(jiff::Span::new().try_days(days).ok()?).ok()?,
                ..turns
            })
        };
        self.turns = shifted().or(self.turns);
    }
}

/// A period when one person is on call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shift<'a> {
    /// `None` if all members are away.
    pub recipient: Option<&'a Recipient>,
    /// The scheduled member, if they're away.
    pub in_place_of: Option<&'a Recipient>,
    pub from: Timestamp,
    pub until: Timestamp,
}

/// One group's on-call rotation.
#[derive(Debug)]
pub struct Rota<'a> {
    turns: Turns,
    members: Vec<&'a Recipient>,
    recipients: &'a [Recipient],
    zone: TimeZone,
}

impl<'a> Rota<'a> {
    /// Returns `None` if the group has no rotation or no remaining members.
    pub fn of(group: &Group, recipients: &'a [Recipient], zone: TimeZone) -> Option<Self> {
        let members = Some(group.members_among(recipients)).filter(|members| !members.is_empty())?;
        Some(Self { turns: group.turns?, members, recipients, zone })
    }

    /// Who is on call from `now` until the next possible change.
    pub fn at(&self, now: Timestamp) -> Shift<'a> {
        let (turn, ends_at) = self.turns.at(now, &self.zone).unwrap_or((0, Timestamp::from_micros(i64::MAX)));
        let count = self.members.len();
        let place = usize::try_from(turn.rem_euclid(count.try_into().unwrap_or(1))).unwrap_or(0);
        let own = self.members[place];
        let mut in_order = self.members.iter().cycle().skip(place).take(count);
        let recipient = in_order.find_map(|member| self.or_stand_in(member, now));
        let absences = self.recipients.iter().flat_map(|person| &person.absences);
        let edges = absences.flat_map(|absence| [absence.from, absence.until]).filter(|at| *at > now);
        let in_place_of = Some(own).filter(|own| recipient.is_none_or(|other| other.id != own.id));
        Shift { recipient, in_place_of, from: now, until: edges.fold(ends_at, Ord::min) }
    }

    /// The shifts in a time range, clipped to it.
    pub fn shifts(&self, from: Timestamp, until: Timestamp) -> Vec<Shift<'a>> {
        let mut shifts: Vec<Shift<'a>> = Vec::new();
        let mut at = from;
        while at < until {
            let next = self.at(at);
            at = next.until.min(until);
            match shifts.last_mut() {
                Some(last) if (last.recipient, last.in_place_of) == (next.recipient, next.in_place_of) => {
                    last.until = at;
                }
                _ => shifts.push(Shift { until: at, ..next }),
            }
        }
        shifts
    }

    /// The messages to send if the on-call person has changed. `before` is the previous person and their
    /// expected end time. `group` is the group's name, if there are several.
    pub fn news(
        &self,
        before: Option<(RecipientId, Timestamp)>,
        group: Option<&str>,
        clock: &CompanyClock,
        now: Timestamp,
    ) -> Vec<(RecipientId, String)> {
        let Some(new) = self.at(now).recipient.filter(|new| before.is_none_or(|(id, _)| id != new.id)) else {
            return Vec::new();
        };
        let shifts = self.shifts(now, now.plus(FORESEEN));
        let until = |next: Option<&Shift<'_>>| {
            let until = next.map_or_else(|| "further notice".to_owned(), |next| clock.until(next.from));
            format!("until {until}{}.", group.map(|name| format!(" ({name})")).unwrap_or_default())
        };
        let next = shifts.iter().find(|shift| shift.recipient != Some(new));
        let then = next.and_then(|next| next.recipient).map(|next| format!(" Next: {}.", next.name));
        let relieved = before.and_then(|(id, expected)| {
            let person = self.recipients.iter().find(|person| person.id == id)?;
            // Don't notify people of time off they entered themselves.
            let words = if person.absences_at(now).any(|absence| absence.created_by != person.user_id) {
                format!("{} is covering {}", new.name, until(shifts.get(1)))
            } else if now < expected && !person.is_away(now) {
                format!("{} took over for you {}", new.name, until(next))
            } else {
                return None;
            };
            Some((id, words))
        });
        relieved
            .into_iter()
            .chain([(new.id, format!("you're on {}{}", until(next), then.unwrap_or_default()))])
            .collect()
    }

    /// The messages for people who gain or lose an upcoming substitute shift, compared with `before`.
    pub fn news_ahead(
        &self,
        before: &Rota<'_>,
        group: Option<&str>,
        clock: &CompanyClock,
        now: Timestamp,
    ) -> Vec<(RecipientId, String)> {
        let id = |shift: &Shift<'_>| shift.recipient.map(|person| person.id);
        let group = group.map(|name| format!(" ({name})")).unwrap_or_default();
        // `handoff_messages` already announces a shift that starts now.
        let (first, ahead) = (id(&self.at(now)), self.shifts(now, now.plus(FORESEEN)));
        let begun = ahead.iter().take_while(|shift| id(shift) == first && first != id(&before.at(now)));
        let told_until = begun.last().map_or(now, |shift| shift.until);
        // Each person's first change, plus the end of their last change if there are several.
        let mut news: Vec<(RecipientId, String, Option<Timestamp>)> = Vec::new();
        for old in before.shifts(now, now.plus(FORESEEN)) {
            let changed = self.shifts(old.from, old.until).into_iter();
            for new in changed.filter(|new| new.from > now && id(new) != id(&old)) {
                let when = format!("from {} until {}{group}.", clock.until(new.from), clock.until(new.until));
                let gets = id(&new)
                    .zip(new.in_place_of.map(|own| format!("you're covering for {} {when}", own.name)));
                let other = new
                    .recipient
                    .map(|other| format!(" {} is on call instead.", other.name))
                    .unwrap_or_default();
                let loses =
                    id(&old).zip(old.in_place_of.map(|_| format!("you're no longer covering {when}{other}")));
                for (to, words) in gets.filter(|_| new.from >= told_until).into_iter().chain(loses) {
                    match news.iter_mut().find(|(told, ..)| *told == to) {
                        None => news.push((to, words, None)),
                        Some((.., last)) => *last = Some(new.until),
                    }
                }
            }
        }
        let more = |last| format!(" More shift changes through {}.", clock.until(last));
        news.into_iter().map(|(to, words, last)| (to, words + &last.map(more).unwrap_or_default())).collect()
    }

    /// Returns the person, or their substitute if they're away. The most recently entered time off wins.
    fn or_stand_in(&self, person: &'a Recipient, now: Timestamp) -> Option<&'a Recipient> {
        let stand_in = |away: &&'a Recipient| {
            let named = away.absences_at(now).filter(|absence| absence.instead.is_some());
            let id = named.max_by_key(|absence| absence.id)?.instead?;
            self.recipients.iter().find(|other| other.id == id)
        };
        // Bound the chain, since substitutes can form a cycle.
        let mut chain = std::iter::successors(Some(person), stand_in).take(self.recipients.len());
        chain.find(|person| !person.is_away(now))
    }
}
