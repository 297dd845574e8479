//! Loads the state that `deskbell_domain::dispatch` needs to decide on due notices.

use std::collections::{BTreeSet, HashMap, HashSet};

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::delivery::{AttemptOutcome, Channel, Delivery, DeliveryReason, DeliveryState};
use deskbell_domain::dispatch::{
    LatestNotices, LeaseRequest, ORDER_WAIT_MAX, RecentTexts, RecheckContext, UrgentHistory, can_be_bundled,
    is_fresh, keeps_order,
};
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::notices::bundling::{LOOK_BACK_MAX, WINDOW};
use deskbell_domain::notices::call_limits::{CALL_LIMIT_WINDOW, RecentCalls};
use deskbell_domain::{ConversationId, DeliveryId, EventId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::lock_due::lock_deliveries;
use super::{Conn, Db, PipelinedConn, calls, email_deliveries, filtered_texts, sent_texts};
use crate::model::delivery::delivery_columns;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, chat_handling, conversations, deliveries, follow_ups};
use crate::sql::{Id, unindexed};

/// Maximum due notices added to the candidates, and likewise deferred ones.
const BUNDLED_MAX: i64 = 1_000;

/// Reasons a notice is deferred for bundling.
pub(crate) const DEFERRED_REASONS: [DeliveryReason; 2] =
    [DeliveryReason::ManyChats, DeliveryReason::DailyCap];

/// States of a notice that has reached or is expected to reach its recipient.
const ACTIVE_STATES: [DeliveryState; 7] = [
    DeliveryState::Ready,
    DeliveryState::Sending,
    DeliveryState::Ambiguous,
    DeliveryState::Accepted,
    DeliveryState::Sent,
    DeliveryState::Delivered,
    DeliveryState::Simulated,
];

/// Adds the other due notices that can be bundled with the candidates, and those of a bundle that is being resent.
pub(crate) async fn add_due_members(
    conn: &mut Conn,
    candidates: &mut Vec<Delivery>,
    request: &LeaseRequest<'_>,
) -> QueryResult<()> {
    let bundleable: Vec<&Delivery> = candidates.iter().filter(|delivery| can_be_bundled(delivery)).collect();
    if bundleable.is_empty() {
        return Ok(());
    }

    let people: Vec<RecipientId> = bundleable.iter().filter_map(|delivery| delivery.recipient_id).collect();
    let candidate_ids: Vec<DeliveryId> = candidates.iter().map(|delivery| delivery.id).collect();
    let due: Vec<DeliveryId> = waiting_for(people, request)
        .filter(deliveries::next_at.le(request.now))
        .filter(deliveries::id.ne_all(candidate_ids.clone()))
        .limit(BUNDLED_MAX)
        .load(conn)
        .await?;

    candidates.extend(lock_members(conn, due, &candidate_ids).await?);
    Ok(())
}

/// Adds the notices that are being held for a later bundle to `people`, who are about to get one.
pub(crate) async fn add_deferred_members(
    conn: &mut Conn,
    candidates: &mut Vec<Delivery>,
    people: Vec<RecipientId>,
    request: &LeaseRequest<'_>,
) -> QueryResult<()> {
    if people.is_empty() {
        return Ok(());
    }

    let mut deferred: Vec<DeliveryId> = waiting_for(people, request)
        .filter(deliveries::next_at.gt(request.now))
        .filter(deliveries::reason.eq_any(DEFERRED_REASONS))
        .limit(BUNDLED_MAX)
        .load(conn)
        .await?;

    // Another transaction may have deferred a due member just before we locked it.
    let known: HashSet<DeliveryId> = candidates.iter().map(|delivery| delivery.id).collect();
    deferred.retain(|id| !known.contains(id));

    candidates.extend(lock_members(conn, deferred, &[]).await?);
    Ok(())
}

/// The IDs of the notices that this sender has yet to send to `people`.
fn waiting_for<'a>(
    people: Vec<RecipientId>,
    request: &'a LeaseRequest<'_>,
) -> deliveries::BoxedQuery<'a, Db, Id> {
    deliveries::table
        .filter(deliveries::state.eq(DeliveryState::Ready))
        .filter(unindexed(deliveries::recipient_id.eq_any(people)))
        .filter(deliveries::provider.eq_any(&request.providers))
        .select(deliveries::id)
        .into_boxed()
}

/// Locks `members`, and the notices that were bundled with them or with `candidates` in an attempt that failed.
async fn lock_members(
    conn: &mut Conn,
    members: Vec<DeliveryId>,
    candidates: &[DeliveryId],
) -> QueryResult<Vec<Delivery>> {
    let bundled: Vec<DeliveryId> = deliveries::table
        .filter(deliveries::bundled_with.eq_any([&members, candidates].concat()))
        .select(deliveries::id)
        .load(conn)
        .await?;

    let locked = lock_deliveries(conn, [members, bundled].concat()).await?;
    let reopen = |member: Delivery| match member.state {
        DeliveryState::Ready => member,
        _ => Delivery { state: DeliveryState::Ready, reason: None, bundled_with: None, ..member },
    };
    Ok(locked.into_iter().filter(can_be_bundled).map(reopen).collect())
}

/// Reads nothing if all due notices are fresh first messages.
pub(crate) async fn conversation_states(
    conn: &mut Conn,
    due: &[Delivery],
    planned: &[Delivery],
    request: &LeaseRequest<'_>,
) -> QueryResult<RecheckContext> {
    let shown = sent_texts::recapped_by(conn, due).await?;
    let filtered = filtered_texts::filtered_chats(conn, due, request.now).await?;
    let urgent_history = urgent_history(conn, due, request.now).await?;

    let late: Vec<_> = due.iter().filter(|delivery| !is_fresh(delivery, request.now)).collect();
    if late.is_empty() {
        return Ok(RecheckContext { shown, filtered, urgent_history, ..RecheckContext::default() });
    }

    let chats: HashSet<_> = late.iter().filter_map(|delivery| delivery.conversation_id).collect();
    let chats = Vec::from_iter(chats);
    let claims: Vec<(ConversationId, Timestamp)> = chat_handling::table
        .filter(
            chat_handling::conversation_id
                .eq_any(chats.clone())
                .and(chat_handling::claimed_seq.is_not_null()),
        )
        .select((chat_handling::conversation_id, chat_handling::handled_at))
        .load(conn)
        .await?;
    let not_urgent_since = false_alarms(conn, &chats).await?;

    Ok(RecheckContext {
        shown,
        filtered,
        claimed_at: claims.into_iter().collect(),
        settled: settled_chats(conn, &chats).await?,
        unread: unread(conn, due).await?,
        undelivered: undelivered(conn, due).await?,
        pending_assignments: [pending_assignments(conn, due).await?, open_follow_ups(conn, due).await?]
            .concat(),
        latest: latest(conn, &chats, planned, request).await?.without_unsent_alarms(&not_urgent_since),
        blocked: blocked_assignments(conn, due).await?,
        latest_job_notices: latest_job_notices(conn, due).await?,
        not_urgent_since,
        urgent_history,
        calls: if Channel::of(request.sender) == Channel::Voice {
            calls::recent(conn, request.now).await?
        } else {
            RecentCalls::default()
        },
        delivered_by_text: email_deliveries::already_texted(conn, due).await?,
    })
}

/// Chats whose wait is over. A chat missing from this database belongs to another system and counts as waiting.
pub(crate) async fn settled_chats(
    conn: &mut Conn,
    chats: &[ConversationId],
) -> QueryResult<HashSet<ConversationId>> {
    let was_reached = conversations::undelivered_seq.le(conversations::seen_by_visitor);
    let is_over = conversations::waiting_since
        .is_null()
        .and(was_reached)
        .or(conversations::status.eq(ConversationStatus::Closed));
    let ids: Vec<ConversationId> = conversations::table
        .filter(conversations::id.eq_any(chats.to_vec()))
        .filter(is_over)
        .select(conversations::id)
        .load(conn)
        .await?;
    Ok(ids.into_iter().collect())
}

async fn false_alarms(
    conn: &mut Conn,
    chats: &[ConversationId],
) -> QueryResult<HashMap<ConversationId, Timestamp>> {
    let rows: Vec<(ConversationId, Timestamp)> = conversations::table
        .inner_join(chat_handling::table.on(chat_handling::conversation_id.eq(conversations::id)))
        .filter(conversations::id.eq_any(chats.to_vec()))
        .filter(conversations::urgent_since.is_null().and(chat_handling::marked_not_urgent_at.is_not_null()))
        .select((conversations::id, chat_handling::marked_not_urgent_at.assume_not_null()))
        .load(conn)
        .await?;
    Ok(rows.into_iter().collect())
}

fn chat_ids_for(kind: NoticeKind, due: &[Delivery]) -> Vec<ConversationId> {
    let of_kind = due.iter().filter(|delivery| delivery.kind == kind);
    of_kind.filter_map(|delivery| delivery.conversation_id).collect()
}

async fn urgent_history(conn: &mut Conn, due: &[Delivery], now: Timestamp) -> QueryResult<UrgentHistory> {
    let kind = NoticeKind::Chat(NoticeType::UrgentChat);
    let has_history = |notice: &&Delivery| notice.facts.occasion().is_some() || !is_fresh(notice, now);
    let notices = due.iter().filter(|notice| notice.kind == kind).filter(has_history);
    let chats: Vec<_> = notices.filter_map(|notice| notice.conversation_id).collect();
    if chats.is_empty() {
        return Ok(UrgentHistory::default());
    }

    let urgent: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats).and(deliveries::kind.eq(kind)))
        .filter(deliveries::created_at.gt(now.minus(CALL_LIMIT_WINDOW)))
        .select(delivery_columns())
        .load(conn)
        .await?;
    Ok(UrgentHistory::new(urgent))
}

async fn pending_assignments(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<EventId>> {
    let chats = chat_ids_for(NoticeKind::Assigned, due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }
    conversations::table
        .filter(conversations::id.eq_any(chats).and(conversations::assignment_id.is_not_null()))
        .select(conversations::assignment_id.assume_not_null())
        .load(conn)
        .await
}

async fn blocked_assignments(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<ConversationId>> {
    let chats = chat_ids_for(NoticeKind::Assigned, due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }
    conversations::table
        .filter(conversations::id.eq_any(chats).and(conversations::is_blocked))
        .select(conversations::id)
        .load(conn)
        .await
}

async fn latest_job_notices(
    conn: &mut Conn,
    due: &[Delivery],
) -> QueryResult<HashMap<(ConversationId, RecipientId), EventId>> {
    let chats: Vec<_> = NoticeKind::ABOUT_JOBS.into_iter().flat_map(|kind| chat_ids_for(kind, due)).collect();
    if chats.is_empty() {
        return Ok(HashMap::new());
    }

    let oldest_first: Vec<(Option<ConversationId>, Option<RecipientId>, EventId)> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats))
        .filter(deliveries::kind.eq_any(NoticeKind::ABOUT_JOBS))
        .order((deliveries::created_at, deliveries::event_id))
        .select((deliveries::conversation_id, deliveries::recipient_id, deliveries::event_id))
        .load(conn)
        .await?;
    Ok(oldest_first.into_iter().filter_map(|(chat, to, event)| Some((chat.zip(to)?, event))).collect())
}

async fn open_follow_ups(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<EventId>> {
    let chats = chat_ids_for(NoticeKind::FollowUp, due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }
    follow_ups::table
        .filter(follow_ups::conversation_id.eq_any(chats).and(follow_ups::notice_id.is_not_null()))
        .select(follow_ups::notice_id.assume_not_null())
        .load(conn)
        .await
}

async fn unread(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<ConversationId>> {
    let chats = chat_ids_for(NoticeKind::Chat(NoticeType::CustomerReply), due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }

    // Earlier releases cleared `closed_at` when a customer wrote, even if the chat stayed closed.
    let wrote_after_closing = conversations::closed_at
        .is_null()
        .or(conversations::closed_at.lt(conversations::last_message_at.nullable()));
    conversations::table
        .filter(
            conversations::id
                .eq_any(chats)
                .and(conversations::seen_by_agent.lt(conversations::announced_seq)),
        )
        .filter(
            conversations::status
                .ne(ConversationStatus::Closed)
                .or(wrote_after_closing)
                .or(conversations::waiting_since.is_null()),
        )
        .filter(conversations::is_blocked.eq(false))
        .select(conversations::id)
        .load(conn)
        .await
}

async fn undelivered(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<(ConversationId, i64)>> {
    let chats = chat_ids_for(NoticeKind::ReplyUndelivered, due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }
    conversations::table
        .filter(conversations::id.eq_any(chats))
        .filter(conversations::undelivered_seq.gt(conversations::seen_by_visitor))
        .select((conversations::id, conversations::undelivered_seq))
        .load(conn)
        .await
}

/// Covers both stored and newly planned notices.
async fn latest(
    conn: &mut Conn,
    chats: &[ConversationId],
    planned: &[Delivery],
    request: &LeaseRequest<'_>,
) -> QueryResult<LatestNotices> {
    let now = request.now;
    // A sent notice isn't deferred, even if a status lookup is still scheduled.
    let is_not_deferred = deliveries::state
        .ne(DeliveryState::Ready)
        .or(deliveries::next_at.is_null())
        .or(deliveries::next_at.le(now));
    let rows: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats.to_vec()))
        .filter(unindexed(deliveries::state.eq_any(ACTIVE_STATES)))
        .filter(is_not_deferred)
        .select(delivery_columns())
        .load(conn)
        .await?;

    let planned = planned.iter().filter(|planned| planned.next_at.is_some_and(|at| at <= now));
    Ok(LatestNotices::from_deliveries(rows.iter().chain(planned).filter(|row| request.is_same_channel(row))))
}

/// Reads nothing if none of the due notices can be held back.
pub(crate) async fn recent_texts(
    conn: &mut Conn,
    due: &[Delivery],
    request: &LeaseRequest<'_>,
) -> QueryResult<RecentTexts> {
    let LeaseRequest { flood, ref providers, now, .. } = *request;
    let rate_limited = due.iter().filter(|delivery| delivery.kind.rules().lane.is_some());
    let people: BTreeSet<_> = rate_limited.filter_map(|delivery| delivery.recipient_id).collect();
    let people = Vec::from_iter(people);
    if flood.texts_max == 0 || people.is_empty() {
        return Ok(RecentTexts::new(flood, &[], &[]));
    }

    let (recent_notices, texts) =
        run_all!(conn, recent_notices(conn, &people, providers, now), texts(conn, &people, providers, now))?;
    Ok(RecentTexts::new(flood, &recent_notices, &texts))
}

/// The latest rate-limited notices to these recipients, except those still awaiting their first dispatch.
async fn recent_notices(
    conn: &mut impl PipelinedConn,
    people: &[RecipientId],
    providers: &[&str],
    now: Timestamp,
) -> QueryResult<Vec<Delivery>> {
    let rate_limited_kinds = NoticeKind::ALL.into_iter().filter(|kind| kind.rules().lane.is_some());
    let limit = i64::try_from(people.len() * LOOK_BACK_MAX).unwrap_or(i64::MAX);

    deliveries::table
        .filter(deliveries::recipient_id.eq_any(people.to_vec()))
        .filter(deliveries::provider.eq_any(providers))
        .filter(deliveries::id.gt(DeliveryId::lowest_at(now.minus(WINDOW))))
        .filter(deliveries::kind.eq_any(rate_limited_kinds))
        .filter(deliveries::state.ne(DeliveryState::Ready).or(deliveries::reason.is_not_null()))
        .order(deliveries::id.desc())
        .limit(limit)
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
    let unsent = AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free());
    attempts::table
        .inner_join(deliveries::table)
        .filter(attempts::started_at.gt(now.minus(WINDOW)))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(unsent)))
        .filter(unindexed(deliveries::recipient_id.eq_any(people.to_vec())))
        .filter(deliveries::provider.eq_any(providers))
        .order(attempts::started_at)
        .select((delivery_columns(), attempts::started_at))
        .load(conn)
        .await
}

/// Reads nothing unless a reminder is due.
pub(crate) async fn record_notified_chats(
    conn: &mut Conn,
    due: &[Delivery],
    recent: &mut RecentTexts,
) -> QueryResult<()> {
    let texts = recent.arrived();
    if texts.is_empty() || !due.iter().any(|delivery| delivery.facts.is_overdue()) {
        return Ok(());
    }

    type NoticeRow = (DeliveryId, Option<DeliveryId>, Option<RecipientId>, Option<ConversationId>);
    let notices: Vec<NoticeRow> = deliveries::table
        .filter(deliveries::id.eq_any(texts.clone()).or(deliveries::bundled_with.eq_any(texts)))
        .select((
            deliveries::id,
            deliveries::bundled_with,
            deliveries::recipient_id,
            deliveries::conversation_id,
        ))
        .load(conn)
        .await?;

    for (id, bundled_with, recipient, chat) in notices {
        if let (Some(recipient), Some(chat)) = (recipient, chat) {
            recent.record_notified(bundled_with.unwrap_or(id), recipient, chat);
        }
    }
    Ok(())
}

/// The recently started deliveries that the `due` ones may have to wait for.
pub(crate) async fn unfinished_texts(
    conn: &mut Conn,
    due: &[Delivery],
    request: &LeaseRequest<'_>,
) -> QueryResult<Vec<Delivery>> {
    let phones: Vec<_> = due.iter().filter(|text| keeps_order(text)).map(|text| text.phone.clone()).collect();
    if phones.is_empty() {
        return Ok(Vec::new());
    }

    // Another server's clock may be ahead of this one.
    let is_recent =
        attempts::started_at.between(request.now.minus(ORDER_WAIT_MAX), request.now.plus(ORDER_WAIT_MAX));
    attempts::table
        .inner_join(deliveries::table)
        .filter(is_recent.and(attempts::number.eq(1)))
        .filter(deliveries::phone.eq_any(phones))
        .filter(unindexed(deliveries::state.eq_any([DeliveryState::Sending, DeliveryState::Ready])))
        .select(delivery_columns())
        .load(conn)
        .await
}
