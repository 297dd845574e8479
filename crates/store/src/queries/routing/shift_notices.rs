//! Notifies people when their shift starts or they're covering for someone. Chat routing never depends on
//! this.

use std::time::Duration;

use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::phone::Country;
use deskbell_domain::routing::on_call::Rotation;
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

type ShiftRow = (GroupId, Option<RecipientId>, Timestamp);

fn current_shift(group: GroupId, rotation: &Rotation<'_>, now: Timestamp) -> ShiftRow {
    let shift = rotation.at(now);
    (group, shift.recipient.map(|person| person.id), shift.until)
}

pub(crate) async fn has_on_call_changed(conn: &mut Conn, now: Timestamp) -> QueryResult<bool> {
    let settings = settings::settings(conn).await?.settings;
    if settings.routing.groups.iter().all(|group| group.turns.is_none()) {
        return Ok(false);
    }
    let people = recipients::recipients(conn).await?;
    let notified: Vec<ShiftRow> = shifts::table.load(conn).await?;
    Ok(settings.routing.groups.iter().any(|group| {
        let rotation = Rotation::for_group(group, &people, settings.local_time_zone());
        rotation.is_some_and(|rotation| !notified.contains(&current_shift(group.id, &rotation, now)))
    }))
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
        let notified = shifts::table.load::<ShiftRow>(conn).await?;

        for group in &settings.routing.groups {
            let Some(rotation) = Rotation::for_group(group, &setup.recipients, settings.local_time_zone())
            else {
                continue;
            };

            let (id, on_call, until) = current_shift(group.id, &rotation, now);
            let values = (shifts::recipient_id.eq(on_call), shifts::until_at.eq(until));
            let row = diesel::insert_into(shifts::table).values((shifts::group_id.eq(id), values));
            row.on_conflict(shifts::group_id).do_update().set(values).execute(conn).await?;

            // Ignore stale rows from rotations that were disabled long ago.
            let before = notified
                .iter()
                .find(|(group_id, _, until)| *group_id == id && now.since(*until) < STALE_AFTER);
            let before = before.and_then(|(_, recipient, until)| Some(((*recipient)?, *until)));

            let name = if settings.routing.groups.len() > 1 { Some(&*group.name) } else { None };
            let updates = rotation.handoff_messages(before, name, &settings.clock(default_country, now), now);
            if !updates.is_empty() {
                wait_timers::recheck_urgent(conn, now).await?;
            }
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
        let rotation = |people| Rotation::for_group(group, people, settings.local_time_zone());
        let Some((old, new)) = rotation(before).zip(rotation(people)) else { continue };
        let name = if settings.routing.groups.len() > 1 { Some(&*group.name) } else { None };
        let updates = new.schedule_change_messages(&old, name, &settings.clock(default_country, now), now);
        for (to, body) in updates {
            if author.is_none_or(|author| author.id != to) {
                planned.extend(setup.planner(clock).system_notice(NoticeKind::OnCall, to, &body));
            }
        }
    }

    in_transaction!(conn, async |conn| enqueue(conn, planned, now).await).await
}

const STALE_AFTER: Duration = Duration::from_secs(3_600);
