//! Notifies people when their shift starts or they're covering for someone, and repeats waiting emergencies for
//! whoever takes over. Chat routing never depends on this.

use std::time::Duration;

use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::notices::office_cover::TimeOffChange;
use deskbell_domain::phone::Country;
use deskbell_domain::routing::Group;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{Clock, GroupId, RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::business::settings;
use super::conversations::wait_timers;
use super::notices::enqueue::{enqueue, planning_context};
use super::team::recipients;
use crate::run_query::RunQueryDsl;
use crate::schema::shifts;

/// Rows older than this are from rotations that were turned off.
const STALE_AFTER: Duration = Duration::from_secs(3_600);

/// Who was notified first in a group at the last check.
#[derive(Clone, Copy, PartialEq, Eq, Queryable)]
struct ShiftRow {
    group_id: GroupId,
    on_call: Option<RecipientId>,
    until: Timestamp,
    is_office_first: bool,
}

impl ShiftRow {
    /// `None` if the group has no rotation.
    fn current(
        group: &Group,
        settings: &NotificationSettings,
        people: &[Recipient],
        now: Timestamp,
    ) -> Option<Self> {
        let shift = settings.rotation(group, people)?.at(now);
        Some(Self {
            group_id: group.id,
            on_call: shift.recipient.map(|person| person.id),
            until: shift.until,
            is_office_first: !group
                .textable_office_at(settings.opening_hours.as_ref(), people, now)
                .is_empty(),
        })
    }

    fn notified_first<'a>(&'a self, group: &'a Group) -> &'a [RecipientId] {
        if self.is_office_first { group.office() } else { self.on_call.as_slice() }
    }

    async fn save(self, conn: &mut Conn) -> QueryResult<()> {
        let values = (
            shifts::recipient_id.eq(self.on_call),
            shifts::until_at.eq(self.until),
            shifts::is_office_first.eq(self.is_office_first),
        );
        let row = diesel::insert_into(shifts::table).values((shifts::group_id.eq(self.group_id), values));
        row.on_conflict(shifts::group_id).do_update().set(values).execute(conn).await.map(drop)
    }
}

pub(crate) async fn has_on_call_changed(conn: &mut Conn, now: Timestamp) -> QueryResult<bool> {
    let settings = settings::settings(conn).await?.settings;
    if settings.routing.groups.iter().all(|group| group.turns.is_none()) {
        return Ok(false);
    }

    let people = recipients::recipients(conn).await?;
    let stored: Vec<ShiftRow> = shifts::table.load(conn).await?;
    let mut current =
        settings.routing.groups.iter().filter_map(|group| ShiftRow::current(group, &settings, &people, now));
    Ok(current.any(|row| !stored.contains(&row)))
}

pub(crate) async fn notify_on_call(
    conn: &mut Conn,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        settings::lock(conn).await?;
        let setup = planning_context(conn, default_country).await?;
        let now = clock.now();
        let settings = &setup.settings;
        let stored = shifts::table.load::<ShiftRow>(conn).await?;

        for group in &settings.routing.groups {
            let Some(current) = ShiftRow::current(group, settings, &setup.recipients, now) else { continue };
            let Some(rotation) = settings.rotation(group, &setup.recipients) else { continue };
            current.save(conn).await?;

            let before =
                stored.iter().find(|row| row.group_id == group.id && now.since(row.until) < STALE_AFTER);
            let already_first = before.map_or_default(|row| row.notified_first(group));
            if current.notified_first(group).iter().any(|person| !already_first.contains(person)) {
                wait_timers::recheck_urgent(conn, &settings.routing, group.id, now).await?;
            }

            // Opening and closing don't change who is on call, so they send no text.
            let before = before.and_then(|row| Some((row.on_call?, row.until)));
            let name = if settings.routing.groups.len() > 1 { Some(&*group.name) } else { None };
            let updates = rotation.handoff_messages(before, name, &settings.clock(default_country, now), now);
            for (to, body) in updates {
                enqueue(conn, setup.planner(clock).system_notice(NoticeKind::OnCall, to, &body), now).await?;
            }
        }
        Ok(())
    })
    .await
}

/// `before` is the recipient list from before `author` changed any time off.
pub(crate) async fn notify_substitutes(
    conn: &mut Conn,
    before: &[Recipient],
    author: UserId,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    let setup = planning_context(conn, default_country).await?;
    let now = clock.now();
    let settings = &setup.settings;
    let people = &setup.recipients;
    let author = people.iter().find(|person| person.user_id == Some(author));

    let mut planned = Vec::new();
    for group in &settings.routing.groups {
        let rotation = |people| settings.rotation(group, people);
        let Some((old, new)) = rotation(before).zip(rotation(people)) else { continue };
        let name = if settings.routing.groups.len() > 1 { Some(&*group.name) } else { None };
        let local_clock = settings.clock(default_country, now);
        let mut updates = new.schedule_change_messages(&old, name, &local_clock, now);
        updates.extend(TimeOffChange { before, after: people }.office_messages(
            group,
            settings,
            &local_clock,
            now,
        ));

        for (to, body) in updates {
            if author.is_none_or(|author| author.id != to) {
                planned.extend(setup.planner(clock).system_notice(NoticeKind::OnCall, to, &body));
            }
        }
    }

    in_transaction!(conn, async |conn| enqueue(conn, planned, now).await).await
}
