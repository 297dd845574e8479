//! Tells people when an office member's time off gives them the day's chats, or takes those chats back.

use super::Group;
use super::on_call::Rotation;
use crate::business::business_hours::BusinessHours;
use crate::business::local_time::BusinessClock;
use crate::ids::RecipientId;
use crate::settings::NotificationSettings;
use crate::team::recipient::Recipient;
use crate::team::time_off::TimeOff;
use crate::time::Timestamp;

/// The recipients before and after someone added or removed time off.
#[derive(Clone, Copy, Debug)]
pub struct TimeOffChange<'a> {
    pub before: &'a [Recipient],
    pub after: &'a [Recipient],
}

/// One person taking an office member's chats during their time off.
struct Cover<'a> {
    person: RecipientId,
    away: &'a Recipient,
    time_off: &'a TimeOff,
}

impl TimeOffChange<'_> {
    /// The messages for people who gain or lose office hours in `group`.
    pub fn office_messages(
        self,
        group: &Group,
        settings: &NotificationSettings,
        clock: &BusinessClock,
        now: Timestamp,
    ) -> Vec<(RecipientId, String)> {
        let covers_before = covers(group, settings, self.before, now);
        let covers_after = covers(group, settings, self.after, now);
        let is_among = |cover: &Cover<'_>, others: &[Cover<'_>]| {
            others.iter().any(|other| (other.person, other.time_off.id) == (cover.person, cover.time_off.id))
        };

        let has_several_groups = settings.routing.groups.len() > 1;
        let name = if has_several_groups { format!(" ({})", group.name) } else { String::new() };
        let describe = |Cover { away, time_off, .. }: &Cover<'_>| {
            let start =
                (time_off.from > now).then(|| format!(" from {}", clock.format_future(time_off.from)));
            let end = clock.format_future(time_off.until);
            format!("{} during business hours{} until {end}{name}.", away.name, start.unwrap_or_default())
        };

        let gained = covers_after.iter().filter(|cover| !is_among(cover, &covers_before));
        let gained = gained.map(|cover| (cover.person, format!("you're covering for {}", describe(cover))));

        // Someone whose cover was only replaced by another needs just the new dates.
        let lost = covers_before.iter().filter(|cover| !is_among(cover, &covers_after));
        let lost = lost.filter(|cover| !gained.clone().any(|(person, _)| person == cover.person));
        let lost =
            lost.map(|cover| (cover.person, format!("you're no longer covering for {}", describe(cover))));

        gained.clone().chain(lost).collect()
    }
}

/// Who takes over at the first open moment of each office member's remaining time off.
fn covers<'a>(
    group: &Group,
    settings: &NotificationSettings,
    recipients: &'a [Recipient],
    now: Timestamp,
) -> Vec<Cover<'a>> {
    let Some(hours) = &settings.opening_hours else { return Vec::new() };
    let on_call = |at| Rotation::for_group(group, recipients, settings)?.at(at).recipient;

    let cover_for = |away: &'a Recipient, time_off: &'a TimeOff| {
        let at = first_open_moment(hours, time_off.from.max(now)).filter(|at| *at < time_off.until)?;
        let is_office_empty = group.office_at(Some(hours), recipients, at).is_empty();
        let person = if is_office_empty { on_call(at) } else { away.or_substitute(recipients, at) }?;

        // A colleague in the office already gets these chats.
        (!group.office().contains(&person.id)).then_some(Cover { person: person.id, away, time_off })
    };

    let office = group.office_among(recipients).into_iter();
    office.flat_map(|away| away.time_off.iter().filter_map(move |entry| cover_for(away, entry))).collect()
}

fn first_open_moment(hours: &BusinessHours, from: Timestamp) -> Option<Timestamp> {
    if hours.is_open(from) { Some(from) } else { hours.next_change(from) }
}
