//! Notifies people when their shift starts or they're covering for someone. Chat routing never depends on
//! this.

use std::time::Duration;

use deskbell_domain::delivery::{Delivery, NewDelivery};
use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::recipients::{Disposition, Notice, Planned, plan};
use deskbell_domain::notices::ways::by_all_ways;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::phone::Country;
use deskbell_domain::routing::duty::Rota;
use deskbell_domain::{Clock, DeliveryId, EventId, GroupId, RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::company::settings;
use super::conversations::waits;
use super::people::recipients;
use super::reaching::reach;
use super::{Conn, events};
use crate::model::reach::TextingSetup;
use crate::schema::duties;

type Duty = (GroupId, Option<RecipientId>, Timestamp);

fn duty(group: GroupId, rota: &Rota<'_>, now: Timestamp) -> Duty {
    let shift = rota.at(now);
    (group, shift.recipient.map(|person| person.id), shift.until)
}

pub(crate) async fn has_changed(conn: &mut Conn, now: Timestamp) -> QueryResult<bool> {
    let settings = settings::settings(conn).await?.settings;
    if settings.routing.groups.iter().all(|group| group.turns.is_none()) {
        return Ok(false);
    }
    let (people, told): (_, Vec<Duty>) = (recipients::list(conn).await?, duties::table.load(conn).await?);
    Ok(settings.routing.groups.iter().any(|group| {
        let rota = Rota::of(group, &people, settings.local_time_zone());
        rota.is_some_and(|rota| !told.contains(&duty(group.id, &rota, now)))
    }))
}

pub(crate) async fn tell(conn: &mut Conn, clock: &dyn Clock, default_country: Country) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        settings::lock(conn).await?;
        let (setup, now) = (reach::setup(conn, default_country).await?, clock.now());
        let (settings, told) = (&setup.settings, duties::table.load::<Duty>(conn).await?);
        for group in &settings.routing.groups {
            let Some(rota) = Rota::of(group, &setup.recipients, settings.local_time_zone()) else { continue };
            let (id, on_duty, until) = duty(group.id, &rota, now);
            let values = (duties::recipient_id.eq(on_duty), duties::until_at.eq(until));
            let row = diesel::insert_into(duties::table).values((duties::group_id.eq(id), values));
            row.on_conflict(duties::group_id).do_update().set(values).execute(conn).await?;
            // Ignore stale rows from rotations that were disabled long ago.
            let before = told.iter().find(|(of, _, until)| *of == id && now.since(*until) < STALE_AFTER);
            let before = before.and_then(|(_, recipient, until)| Some(((*recipient)?, *until)));
            let name = Some(&*group.name).filter(|_| settings.routing.groups.len() > 1);
            let news = rota.news(before, name, &settings.clock(default_country, now), now);
            if !news.is_empty() {
                waits::look_at_emergencies(conn, now).await?;
            }
            for (to, words) in news {
                events::insert_deliveries(conn, &notices(&setup, NoticeKind::OnDuty, to, &words, clock))
                    .await?;
            }
        }
        Ok(())
    })
    .await
}

/// `before` is the recipient list from before `author` changed any time off.
pub(crate) async fn tell_stand_ins(
    conn: &mut Conn,
    before: &[Recipient],
    author: UserId,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    let (setup, now) = (reach::setup(conn, default_country).await?, clock.now());
    let (settings, people) = (&setup.settings, &setup.recipients);
    let author = people.iter().find(|person| person.user_id == Some(author));
    let mut planned = Vec::new();
    for group in &settings.routing.groups {
        let rota = |people| Rota::of(group, people, settings.local_time_zone());
        let Some((old, new)) = rota(before).zip(rota(people)) else { continue };
        let name = Some(&*group.name).filter(|_| settings.routing.groups.len() > 1);
        for (to, words) in new.news_ahead(&old, name, &settings.clock(default_country, now), now) {
            if author.is_none_or(|author| author.id != to) {
                planned.extend(notices(&setup, NoticeKind::OnDuty, to, &words, clock));
            }
        }
    }
    in_transaction!(conn, async |conn| events::insert_deliveries(conn, &planned).await).await
}

const STALE_AFTER: Duration = Duration::from_secs(3_600);

/// Plans a system-generated notice on all channels.
pub(crate) fn notices(
    setup: &TextingSetup,
    kind: NoticeKind,
    to: RecipientId,
    words: &str,
    clock: &dyn Clock,
) -> Vec<Delivery> {
    let (event_id, now) = (EventId::mint(clock), clock.now());
    let notice = Notice { only: Some(to), ..Notice::of(kind) };
    let business_name = setup.settings.business_name.clone();
    let facts = NoticeFacts { business_name, preview: words.to_owned(), ..NoticeFacts::default() };
    let text = |planned: Planned<'_>| {
        let (due_at, suppressed) = match planned.disposition {
            Disposition::Send { not_before, .. } => (not_before, None),
            Disposition::Suppress(reason) => (now, Some(reason)),
        };
        NewDelivery {
            id: DeliveryId::mint(clock),
            event_id,
            conversation_id: None,
            recipient: planned.recipient.map(Into::into),
            provider: setup.provider(),
            kind: notice.kind,
            facts: facts.clone(),
            suppressed,
            due_at,
            text_after_s: 0,
        }
    };
    let texts =
        |people: &[Recipient]| plan(&notice, &setup.settings, people, now).into_iter().map(text).collect();
    let planned = by_all_ways(&setup.recipients, setup.mail.is_some(), &texts);
    planned.into_iter().map(|notice| Delivery::planned(notice, now)).collect()
}
