//! Previews who would get a recipient's chats if they were removed, by running the real rules with and without them.

use std::iter::successors;

use crate::business::business_hours::is_open;
use crate::ids::RecipientId;
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::notices::first_message::notice_for_first_message;
use crate::notices::recipients::{Disposition, Notice, plan};
use crate::routing::Group;
use crate::routing::on_call::SCHEDULE_HORIZON;
use crate::settings::NotificationSettings;
use crate::team::recipient::Recipient;
use crate::time::Timestamp;

/// An upcoming time when the recipient is among the first to be notified, and who would be without them.
#[derive(Debug, PartialEq, Eq)]
pub struct Coverage<'a> {
    pub group: Option<&'a Group>,
    pub at: Timestamp,
    pub notified: FirstNotified,
}

#[derive(Debug, PartialEq, Eq)]
pub struct FirstNotified {
    pub ordinary: Vec<RecipientId>,
    pub urgent: Vec<RecipientId>,
}

#[derive(Debug)]
pub struct RemovalPreview<'a> {
    /// For each group, the recipient's next shift during business hours, and after hours if that has another
    /// outcome. Empty if no chats would go to them first.
    pub coverage: Vec<Coverage<'a>>,
    /// Whether they're the owner step of an urgent chat, and no one would take their place.
    pub loses_backup: bool,
}

pub fn preview_removal<'a>(
    id: RecipientId,
    settings: &'a NotificationSettings,
    recipients: &[Recipient],
    now: Timestamp,
) -> RemovalPreview<'a> {
    let others: Vec<Recipient> = recipients.iter().filter(|person| person.id != id).cloned().collect();
    let mut without = settings.clone();
    without.routing.remove_from_rotations(id, &settings.local_time_zone(), recipients, now);

    let mut groups: Vec<Option<&Group>> = settings.routing.groups.iter().map(Some).collect();
    if groups.is_empty() {
        groups.push(None);
    }

    let mut coverage = Vec::new();
    let mut loses_backup = false;
    for group in groups {
        let before = Chats { group, settings, recipients };
        let after = Chats { group, settings: &without, recipients: &others };
        let changes = before.routing_changes(now);

        for at in before.times_notified_first(id, &changes) {
            coverage.push(Coverage { group, at, notified: after.first_notified(at) });
        }

        let backup_at = changes.into_iter().find(|at| before.backup(*at).contains(&id));
        loses_backup |= backup_at.is_some_and(|at| after.backup(at).is_empty());
    }

    coverage.dedup_by(|later, earlier| later.group == earlier.group && later.notified == earlier.notified);
    RemovalPreview { coverage, loses_backup }
}

/// One group's new chats, with a given team.
struct Chats<'a> {
    group: Option<&'a Group>,
    settings: &'a NotificationSettings,
    recipients: &'a [Recipient],
}

impl Chats<'_> {
    /// Now, and each time that a shift starts, someone's time off starts or ends, or the business opens or closes.
    fn routing_changes(&self, now: Timestamp) -> Vec<Timestamp> {
        let horizon = now.plus(SCHEDULE_HORIZON);

        let next_change = |at: &Timestamp| self.settings.opening_hours.as_ref()?.next_change(*at);
        let mut times: Vec<Timestamp> =
            successors(Some(now), next_change).take_while(|at| *at < horizon).collect();

        let rotation = self.group.and_then(|group| self.settings.rotation(group, self.recipients));
        if let Some(rotation) = rotation {
            times.extend(rotation.shifts(now, horizon).iter().map(|shift| shift.from));
        }

        let time_off = self.recipients.iter().flat_map(|person| &person.time_off);
        times.extend(time_off.flat_map(|entry| [entry.from, entry.until]).filter(|at| *at > now));

        times.sort_unstable();
        times
    }

    /// The first of `times` when the recipient is notified first and the business is open, and the first when it's closed.
    fn times_notified_first(&self, id: RecipientId, times: &[Timestamp]) -> Vec<Timestamp> {
        let is_notified_first = |at: &Timestamp| {
            let FirstNotified { ordinary, urgent } = self.first_notified(*at);
            ordinary.contains(&id) || urgent.contains(&id)
        };
        let first_while = |open: bool| {
            let hours = self.settings.opening_hours.as_ref();
            times.iter().copied().filter(|at| is_open(hours, *at) == open).find(is_notified_first)
        };

        let mut found: Vec<Timestamp> = [true, false].into_iter().filter_map(first_while).collect();
        found.sort_unstable();
        found
    }

    fn first_notified(&self, at: Timestamp) -> FirstNotified {
        let kind = notice_for_first_message(None, self.settings, at).kind;
        FirstNotified {
            ordinary: self.notified(Notice::new(NoticeKind::Chat(kind)), at),
            urgent: self.notified(urgent_notice(0), at),
        }
    }

    /// Who is added at an urgent chat's owner step.
    fn backup(&self, at: Timestamp) -> Vec<RecipientId> {
        let Some(minutes) = self.settings.routing.urgent.owner_after_min else { return Vec::new() };
        let first = self.notified(urgent_notice(0), at);

        let mut added = self.notified(urgent_notice(minutes), at);
        added.retain(|id| !first.contains(id));
        added
    }

    fn notified(&self, notice: Notice, at: Timestamp) -> Vec<RecipientId> {
        let notice = Notice { group: self.group.map(|group| group.id), ..notice };
        let plans = plan(&notice, self.settings, self.recipients, at).into_iter();

        let sent = plans.filter(|to| matches!(to.disposition, Disposition::Send { .. }));
        sent.filter_map(|to| Some(to.recipient?.id)).collect()
    }
}

fn urgent_notice(waited_minutes: u8) -> Notice {
    Notice {
        fallback_type: Some(NoticeType::NewChat),
        waited_s: u64::from(waited_minutes) * 60,
        ..Notice::new(NoticeKind::Chat(NoticeType::UrgentChat))
    }
}
