//! Loads the state that `deskbell_domain::notices::dispatch` needs to decide on due notices.

use std::collections::{BTreeSet, HashSet};

use deskbell_domain::delivery::{AttemptOutcome, CALL, Delivery, DeliveryReason, DeliveryState};
use deskbell_domain::notices::bundling::WINDOW;
use deskbell_domain::notices::calls::{COUNTED_FOR, RecentCalls};
use deskbell_domain::notices::dispatch::{
    ClaimRequest, ConversationsNow, FirstUrgentChats, LatestNotices, RecentTexts, can_be_bundled, is_fresh,
};
use deskbell_domain::notices::kind::{NoticeKind, NoticeType};
use deskbell_domain::{ConversationId, DeliveryId, EventId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::deliveries::of_known_kinds;
use super::due::lock_deliveries;
use super::{Conn, PipelinedConn, calls, mail};
use crate::model::delivery::delivery_columns;
use crate::schema::{attempts, conversations, deliveries, follow_ups};

/// Maximum notices added to the claimed ones.
const COMPANIONS_MAX: i64 = 1_000;

/// Reasons a notice is deferred for bundling.
pub(crate) const HELD_BACK: [&str; 2] =
    [DeliveryReason::ManyChats.as_str(), DeliveryReason::DailyCap.as_str()];

/// Recent notices read per phone: enough to detect a flood.
const LOOK_BACK_MAX: usize = 100;

/// States of a notice that has reached or is expected to reach its recipient.
const UNDER_WAY: [&str; 7] = ["ready", "sending", "ambiguous", "accepted", "sent", "delivered", "simulated"];

/// Adds the notices to bundle with the candidates: others held back for the same recipients, and those of a
/// bundle that is being resent.
pub(crate) async fn add_companions(
    conn: &mut Conn,
    candidates: &mut Vec<Delivery>,
    request: &ClaimRequest<'_>,
) -> QueryResult<()> {
    let sharing: Vec<&Delivery> = candidates.iter().filter(|delivery| can_be_bundled(delivery)).collect();
    if sharing.is_empty() {
        return Ok(());
    }
    let known: Vec<DeliveryId> = candidates.iter().map(|delivery| delivery.id).collect();
    let people: Vec<RecipientId> = sharing.iter().filter_map(|delivery| delivery.recipient_id).collect();
    let is_due = deliveries::next_at.le(request.now).or(deliveries::reason.eq_any(HELD_BACK));
    let due: Vec<DeliveryId> = deliveries::table
        .filter(deliveries::state.eq("ready").and(is_due))
        .filter(deliveries::recipient_id.eq_any(people))
        .filter(deliveries::id.ne_all(known.clone()))
        .filter(deliveries::provider.eq_any(request.providers))
        .filter(of_known_kinds())
        .limit(COMPANIONS_MAX)
        .select(deliveries::id)
        .load(conn)
        .await?;
    let carriers: Vec<DeliveryId> = known.into_iter().chain(due.iter().copied()).collect();
    let told: Vec<DeliveryId> = deliveries::table
        .filter(deliveries::told_with.eq_any(carriers))
        .select(deliveries::id)
        .load(conn)
        .await?;
    let companions = lock_deliveries(conn, due.into_iter().chain(told).collect()).await?;
    candidates.extend(companions.into_iter().filter(can_be_bundled).map(|companion| match companion.state {
        DeliveryState::Ready => companion,
        _ => Delivery { state: DeliveryState::Ready, reason: None, told_with: None, ..companion },
    }));
    Ok(())
}

/// Reads nothing if all due notices are fresh.
pub(crate) async fn conversations_now(
    conn: &mut Conn,
    due: &[Delivery],
    planned: &[Delivery],
    request: &ClaimRequest<'_>,
) -> QueryResult<ConversationsNow> {
    let late: Vec<_> = due.iter().filter(|delivery| !is_fresh(delivery, request.now)).collect();
    if late.is_empty() {
        return Ok(ConversationsNow::default());
    }
    let chats: HashSet<_> = late.iter().filter_map(|delivery| delivery.conversation_id).collect();
    let chats = Vec::from_iter(chats);
    Ok(ConversationsNow {
        settled: settled(conn, &chats).await?,
        unreached: unreached(conn, due).await?,
        hand_overs: [hand_overs(conn, due).await?, open_follow_ups(conn, due).await?].concat(),
        latest: latest(conn, &chats, planned, request).await?,
        first_urgent: first_urgent(conn, due, request).await?,
        calls: if request.sender == CALL {
            calls::recent(conn, request.now).await?
        } else {
            RecentCalls::default()
        },
        told_by_text: mail::told_by_text(conn, due).await?,
    })
}

/// Chats whose wait is over. A chat missing from this database belongs to another system and counts as waiting.
pub(crate) async fn settled(
    conn: &mut Conn,
    chats: &[ConversationId],
) -> QueryResult<HashSet<ConversationId>> {
    let is_over = conversations::waiting_since.is_null().or(conversations::status.eq("closed"));
    let ids: Vec<ConversationId> = conversations::table
        .filter(conversations::id.eq_any(chats.to_vec()))
        .filter(is_over)
        .select(conversations::id)
        .load(conn)
        .await?;
    Ok(ids.into_iter().collect())
}

fn chats_of(kind: NoticeKind, due: &[Delivery]) -> Vec<ConversationId> {
    let of_kind = due.iter().filter(|delivery| delivery.kind == kind);
    of_kind.filter_map(|delivery| delivery.conversation_id).collect()
}

async fn first_urgent(
    conn: &mut Conn,
    due: &[Delivery],
    request: &ClaimRequest<'_>,
) -> QueryResult<FirstUrgentChats> {
    let kind = NoticeKind::Chat(NoticeType::UrgentChat);
    let chats = chats_of(kind, due);
    if chats.is_empty() {
        return Ok(FirstUrgentChats::default());
    }
    let urgent: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats).and(deliveries::kind.eq(kind.as_str())))
        .filter(deliveries::created_at.gt(request.now.minus(COUNTED_FOR)))
        .select(delivery_columns())
        .load(conn)
        .await?;
    Ok(FirstUrgentChats::of(&urgent, request))
}

async fn hand_overs(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<EventId>> {
    let chats = chats_of(NoticeKind::HandedOver, due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }
    conversations::table
        .filter(conversations::id.eq_any(chats).and(conversations::hand_over_id.is_not_null()))
        .select(conversations::hand_over_id.assume_not_null())
        .load(conn)
        .await
}

async fn open_follow_ups(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<EventId>> {
    let chats = chats_of(NoticeKind::FollowUp, due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }
    follow_ups::table
        .filter(follow_ups::conversation_id.eq_any(chats).and(follow_ups::notice_id.is_not_null()))
        .select(follow_ups::notice_id.assume_not_null())
        .load(conn)
        .await
}

async fn unreached(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<(ConversationId, i64)>> {
    let chats = chats_of(NoticeKind::CustomerUnreached, due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }
    conversations::table
        .filter(conversations::id.eq_any(chats))
        .filter(conversations::unreached_seq.gt(conversations::seen_by_visitor))
        .select((conversations::id, conversations::unreached_seq))
        .load(conn)
        .await
}

/// Covers both stored and newly planned notices.
async fn latest(
    conn: &mut Conn,
    chats: &[ConversationId],
    planned: &[Delivery],
    request: &ClaimRequest<'_>,
) -> QueryResult<LatestNotices> {
    let now = request.now;
    // A sent notice isn't deferred, even if a status lookup is still scheduled.
    let does_not_wait =
        deliveries::state.ne("ready").or(deliveries::next_at.is_null()).or(deliveries::next_at.le(now));
    let rows: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats.to_vec()))
        .filter(deliveries::state.eq_any(UNDER_WAY))
        .filter(of_known_kinds())
        .filter(does_not_wait)
        .select(delivery_columns())
        .load(conn)
        .await?;
    let planned = planned.iter().filter(|planned| planned.next_at.is_some_and(|at| at <= now));
    Ok(LatestNotices::of(rows.iter().chain(planned).filter(|row| request.is_same_way(row))))
}

/// Reads nothing if none of the due notices can be held back.
pub(crate) async fn recent_texts(
    conn: &mut Conn,
    due: &[Delivery],
    request: &ClaimRequest<'_>,
) -> QueryResult<RecentTexts> {
    let ClaimRequest { flood, providers, now, .. } = *request;
    let bounded = due.iter().filter(|delivery| delivery.kind.rules().lane.is_some());
    let people: BTreeSet<_> = bounded.filter_map(|delivery| delivery.recipient_id).collect();
    let people = Vec::from_iter(people);
    if flood.texts_max == 0 || people.is_empty() {
        return Ok(RecentTexts::new(flood, &[], &[]));
    }
    let (recent_notices, texts) =
        run_all!(conn, recent_notices(conn, &people, providers, now), texts(conn, &people, providers, now))?;
    let mut recent = RecentTexts::new(flood, &recent_notices, &texts);
    if due.iter().any(|delivery| delivery.facts.is_overdue()) {
        note_told(conn, &mut recent).await?;
    }
    Ok(recent)
}

/// The latest rate-limited notices to these recipients, except those still awaiting their first claim.
async fn recent_notices(
    conn: &mut impl PipelinedConn,
    people: &[RecipientId],
    providers: &[&str],
    now: Timestamp,
) -> QueryResult<Vec<Delivery>> {
    let in_floods = NoticeKind::ALL.into_iter().filter(|kind| kind.rules().lane.is_some());
    let most = i64::try_from(people.len() * LOOK_BACK_MAX).unwrap_or(i64::MAX);
    deliveries::table
        .filter(deliveries::recipient_id.eq_any(people.to_vec()))
        .filter(deliveries::provider.eq_any(providers))
        .filter(deliveries::id.gt(DeliveryId::lowest_at(now.minus(WINDOW))))
        .filter(deliveries::kind.eq_any(in_floods.map(NoticeKind::as_str)))
        .filter(deliveries::state.ne("ready").or(deliveries::reason.is_not_null()))
        .order(deliveries::id.desc())
        .limit(most)
        .select(delivery_columns())
        .load(conn)
        .await
}

/// The latest texts to these recipients with their start times, oldest first.
async fn texts(
    conn: &mut impl PipelinedConn,
    people: &[RecipientId],
    providers: &[&str],
    now: Timestamp,
) -> QueryResult<Vec<(Delivery, Timestamp)>> {
    let unsent =
        AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free()).map(AttemptOutcome::as_str);
    attempts::table
        .inner_join(deliveries::table)
        .filter(attempts::started_at.gt(now.minus(WINDOW)))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(unsent)))
        .filter(deliveries::recipient_id.eq_any(people.to_vec()))
        .filter(deliveries::provider.eq_any(providers))
        .filter(of_known_kinds())
        .order(attempts::started_at)
        .select((delivery_columns(), attempts::started_at))
        .load(conn)
        .await
}

async fn note_told(conn: &mut Conn, recent: &mut RecentTexts) -> QueryResult<()> {
    let texts = recent.arrived();
    type Told = (DeliveryId, Option<DeliveryId>, Option<RecipientId>, Option<ConversationId>);
    let notices: Vec<Told> = deliveries::table
        .filter(deliveries::id.eq_any(texts.clone()).or(deliveries::told_with.eq_any(texts)))
        .select((
            deliveries::id,
            deliveries::told_with,
            deliveries::recipient_id,
            deliveries::conversation_id,
        ))
        .load(conn)
        .await?;
    for (id, told_with, recipient, chat) in notices {
        if let (Some(recipient), Some(chat)) = (recipient, chat) {
            recent.note_told(told_with.unwrap_or(id), recipient, chat);
        }
    }
    Ok(())
}
