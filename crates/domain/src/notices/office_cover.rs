//! Tells people when they're named to cover for someone in the office, and when that's canceled.
//!
//! Only the named substitute is told. Who else takes over depends on the day and on other people's time off, so any
//! dates that we sent them could turn out to be wrong.

use crate::business::local_time::BusinessClock;
use crate::ids::RecipientId;
use crate::routing::Group;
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

impl TimeOffChange<'_> {
    /// The messages for substitutes who gain or lose office hours in `group`.
    pub fn office_messages(
        self,
        group: &Group,
        settings: &NotificationSettings,
        clock: &BusinessClock,
        now: Timestamp,
    ) -> Vec<(RecipientId, String)> {
        if settings.opening_hours.is_none() {
            return Vec::new();
        }

        let before = covers(group, self.before, now);
        let after = covers(group, self.after, now);
        let has_several_groups = settings.routing.groups.len() > 1;
        let group_name = if has_several_groups { format!(" ({})", group.name) } else { String::new() };

        let mut messages = Vec::new();
        for added in after.iter().filter(|new| !before.iter().any(|old| old.time_off == new.time_off)) {
            let start = added.start(clock, now).map_or_default(|start| format!(" from {start}"));
            let end = clock.format_future(added.time_off.until);
            let text =
                format!("you're covering for {} during business hours{start} until {end}", added.away.name);
            messages.push((added.substitute, format!("{text}{group_name}.")));
        }

        // People change the dates by adding an entry and removing the old one. The new dates were already sent.
        for removed in before.iter().filter(|old| !after.iter().any(|new| new.replaces(old))) {
            let start = removed.start(clock, now).map_or_default(|start| format!(" from {start}"));
            let text = format!("you're no longer covering for {}{start}{group_name}.", removed.away.name);
            messages.push((removed.substitute, text));
        }
        messages
    }
}

/// An office member's time off that names a substitute.
struct Cover<'a> {
    substitute: RecipientId,
    away: &'a Recipient,
    time_off: &'a TimeOff,
}

impl Cover<'_> {
    /// `None` if it has started.
    fn start(&self, clock: &BusinessClock, now: Timestamp) -> Option<String> {
        (self.time_off.from > now).then(|| clock.format_future(self.time_off.from))
    }

    fn replaces(&self, old: &Self) -> bool {
        let overlaps = self.time_off.from < old.time_off.until && old.time_off.from < self.time_off.until;
        overlaps && self.substitute == old.substitute && self.away.id == old.away.id
    }
}

/// Leaves out a substitute who works in the office, and so gets its chats anyway.
fn covers<'a>(group: &Group, recipients: &'a [Recipient], now: Timestamp) -> Vec<Cover<'a>> {
    let office = group.office_among(recipients).into_iter();
    let entries = office.flat_map(|away| away.time_off.iter().map(move |time_off| (away, time_off)));

    entries
        .filter_map(|(away, time_off)| Some(Cover { substitute: time_off.substitute?, away, time_off }))
        .filter(|cover| cover.time_off.until > now && !group.office().contains(&cover.substitute))
        .collect()
}
