//! Auto-replies use a sequence number, but don't end the customer's wait or reorder the inbox.

use std::time::Duration;

use deskbell_domain::auto_replies::{
    AutoReply, AutoReplyContext, AutoReplyDecision, AutoReplyKind, AutoReplyRules, MAX_PER_DAY,
    SAFETY_ADVICE_COOLDOWN,
};
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::delivery::{DRY_RUN, DeliveryState, EMAIL};
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::urgent_keywords::reports_another_hazard;
use deskbell_domain::{ClientMessageId, Clock, ConversationId, DeliveryId, MessageId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, chat_extras, conversation, not_urgent, unanswered};
use crate::model::conversation::{Conversation, Message};
use crate::model::message::{is_by_phone, is_written_by_person};
use crate::run_query::RunQueryDsl;
use crate::schema::{conversation_extras, conversations, deliveries, messages};
use crate::sql::unindexed;

const ACCEPTED_STATES: [DeliveryState; 3] =
    [DeliveryState::Accepted, DeliveryState::Sent, DeliveryState::Delivered];
const NOTICES_MAX: i64 = 500;
const RECENT_MESSAGES_MAX: i64 = 5;
const COMPARED_MESSAGES_MAX: i64 = 20;
const SAFETY_ADVICE_WINDOW: Duration = Duration::from_secs(15 * 60);

pub(crate) async fn auto_replies_due(
    conn: &mut Conn,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<ConversationId>> {
    conversations::table
        .filter(conversations::auto_reply_at.le(now))
        .order(conversations::auto_reply_at.desc())
        .limit(limit)
        .select(conversations::id)
        .load(conn)
        .await
}

/// Reads earlier auto-replies under the chat's lock, so concurrent processes can't send duplicates.
pub(crate) async fn send_due_auto_reply(
    conn: &mut Conn,
    id: ConversationId,
    rules: &AutoReplyRules,
    clock: &dyn Clock,
) -> QueryResult<Option<Message>> {
    in_transaction!(conn, async |conn| {
        let Some(chat) = conversation::lock(conn, id).await? else { return Ok(None) };

        let advised = conversation_extras::table.find(id).select(conversation_extras::safety_seq);
        let safety_seq = advised.first::<Option<i64>>(conn).await.optional()?.flatten().unwrap_or_default();
        // The chat stays due, so any other auto-reply follows the advice.
        if let Some(advice) = send_safety_advice(conn, &chat, safety_seq, rules, clock).await? {
            return Ok(Some(advice));
        }

        let facts = facts(conn, &chat, safety_seq).await?;
        let AutoReplyDecision { reply: say, next_check_at } =
            facts.map_or_default(|facts| rules.evaluate(&facts, clock.now()));
        let row = conversations::table.find(id);
        diesel::update(row).set(conversations::auto_reply_at.eq(next_check_at)).execute(conn).await?;

        match say {
            Some(reply) => insert_auto_reply(conn, &chat, &reply, clock).await.map(Some),
            None => Ok(None),
        }
    })
    .await
}

async fn send_safety_advice(
    conn: &mut Conn,
    chat: &Conversation,
    safety_seq: i64,
    rules: &AutoReplyRules,
    clock: &dyn Clock,
) -> QueryResult<Option<Message>> {
    let lowered_at = not_urgent::recently_lowered_at(conn, chat.id, clock.now()).await?;
    let recent = recent_visitor_messages(conn, chat, MessageChannel::Widget, lowered_at, clock.now()).await?;
    let advised_at: Option<Timestamp> = messages::table
        .find((chat.id, safety_seq))
        .select(messages::created_at)
        .first(conn)
        .await
        .optional()?;
    // Advice from before a false alarm was called off doesn't cover a new report.
    let advised_at = match advised_at.filter(|at| Some(*at) >= lowered_at) {
        Some(at) if !has_new_hazard(conn, chat.id, MessageChannel::Widget, at, clock.now()).await? => {
            Some(at)
        }
        _ => None,
    };

    let Some(advice) = rules.safety_advice(&recent, chat.locale.as_deref(), advised_at, clock.now()) else {
        return Ok(None);
    };

    let message = insert_auto_reply(conn, chat, &advice, clock).await?;
    chat_extras::ensure(conn, chat.id).await?;
    diesel::update(conversation_extras::table.find(chat.id))
        .set(conversation_extras::safety_seq.eq(message.seq))
        .execute(conn)
        .await?;
    Ok(Some(message))
}

/// Whether the customer has reported a different hazard since the advice, such as carbon monoxide after gas.
pub(crate) async fn has_new_hazard(
    conn: &mut Conn,
    id: ConversationId,
    channel: MessageChannel,
    advised_at: Timestamp,
    now: Timestamp,
) -> QueryResult<bool> {
    let written: Vec<(String, Timestamp)> = messages::table
        .filter(messages::conversation_id.eq(id).and(messages::author.eq(Author::Visitor)))
        .filter(is_by_phone().eq(channel.is_phone()))
        .filter(messages::created_at.ge(advised_at.minus(SAFETY_ADVICE_COOLDOWN)))
        .order(messages::seq.desc())
        .limit(COMPARED_MESSAGES_MAX)
        .select((messages::body, messages::created_at))
        .load(conn)
        .await?;

    let mut later = Vec::new();
    let mut earlier = Vec::new();
    for (body, at) in written {
        // A message that's dated in the future would stay new, however much advice followed it.
        let list = if at > advised_at && at <= now { &mut later } else { &mut earlier };
        list.push(body);
    }
    Ok(reports_another_hazard(&later, &earlier))
}

/// The customer's latest unanswered messages, by phone or from the website. Calls count as texts. Leaves out
/// those from before the chat was marked not urgent.
pub(crate) async fn recent_visitor_messages(
    conn: &mut Conn,
    chat: &Conversation,
    channel: MessageChannel,
    lowered_at: Option<Timestamp>,
    now: Timestamp,
) -> QueryResult<Vec<String>> {
    // A blocked chat never waits, but it gets safety advice too.
    let since = if chat.is_blocked { chat.closed_at } else { chat.needs_reply_since() };
    let Some(since) = since else { return Ok(Vec::new()) };
    let since = lowered_at.map_or(since, |at| at.max(since));

    messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::author.eq(Author::Visitor)))
        .filter(is_by_phone().eq(channel.is_phone()))
        .filter(messages::created_at.ge(since.max(now.minus(SAFETY_ADVICE_WINDOW))))
        .order(messages::seq.desc())
        .limit(RECENT_MESSAGES_MAX)
        .select(messages::body)
        .load(conn)
        .await
}

/// Returns `None` unless the customer is waiting and the chat is unassigned.
async fn facts(
    conn: &mut Conn,
    chat: &Conversation,
    safety_seq: i64,
) -> QueryResult<Option<AutoReplyContext>> {
    let is_unattended =
        chat.status != ConversationStatus::Closed && !chat.is_blocked && chat.assignee().is_none();
    if !is_unattended {
        return Ok(None);
    }
    let Some(since) = chat.waiting_since else { return Ok(None) };

    let recent: Vec<(Option<AutoReplyKind>, Timestamp)> = messages::table
        .filter(messages::conversation_id.eq(chat.id))
        .filter(messages::seq.ne(safety_seq))
        .filter(messages::auto.is_not_null())
        .order(messages::seq.desc())
        .limit(i64::from(MAX_PER_DAY))
        .select((messages::auto, messages::created_at))
        .load(conn)
        .await?;
    let replied_at = unanswered::last_reply(conn, chat.id).await?.map(|reply| reply.created_at);
    let was_staff_notified = chat.urgent_since.is_some() && was_staff_notified(conn, chat.id, since).await?;

    let is_first_wait = since <= chat.created_at && replied_at.is_none();
    Ok(Some(AutoReplyContext {
        since,
        is_first_wait,
        urgent_since: chat.urgent_since,
        is_team_notified: was_staff_notified,
        replied_at,
        has_contact: chat.phone.is_some() || chat.email.is_some(),
        sent: recent.into_iter().filter_map(|(kind, at)| Some((kind?, at))).collect(),
        locale: chat.locale.clone(),
    }))
}

/// A bundled notice uses its bundle's state. Emails don't count because they won't wake anyone.
async fn was_staff_notified(conn: &mut Conn, id: ConversationId, since: Timestamp) -> QueryResult<bool> {
    let notices: Vec<(DeliveryId, Option<DeliveryId>)> = deliveries::table
        .filter(deliveries::conversation_id.eq(id))
        .filter(deliveries::kind.eq(NoticeType::UrgentChat))
        .filter(deliveries::created_at.ge(since.minus(CLOCK_SKEW_MAX)))
        .limit(NOTICES_MAX)
        .select((deliveries::id, deliveries::bundled_with))
        .load(conn)
        .await?;
    let sent_ids: Vec<DeliveryId> = notices.into_iter().map(|(own, bundle)| bundle.unwrap_or(own)).collect();
    let accepted = deliveries::table
        .filter(deliveries::id.eq_any(sent_ids))
        .filter(deliveries::provider.ne_all([EMAIL, DRY_RUN]))
        .filter(unindexed(deliveries::state.eq_any(ACCEPTED_STATES)));
    Ok(accepted.count().get_result::<i64>(conn).await? > 0)
}

async fn insert_auto_reply(
    conn: &mut Conn,
    chat: &Conversation,
    reply: &AutoReply,
    clock: &dyn Clock,
) -> QueryResult<Message> {
    let seq = chat.last_seq + 1;
    // Don't mark a read chat as unread.
    let is_read = chat.seen_by_agent >= chat.last_seq;
    let seen = if is_read { seq } else { chat.seen_by_agent };
    diesel::update(conversations::table.find(chat.id))
        .set((conversations::last_seq.eq(seq), conversations::seen_by_agent.eq(seen)))
        .execute(conn)
        .await?;

    diesel::insert_into(messages::table)
        .values((
            messages::conversation_id.eq(chat.id),
            messages::seq.eq(seq),
            messages::id.eq(MessageId::mint(clock)),
            messages::author.eq(Author::Agent),
            messages::client_message_id.eq(ClientMessageId::mint(clock)),
            messages::body.eq(&reply.text),
            messages::created_at.eq(reply.at),
            messages::auto.eq(reply.kind),
        ))
        .returning(Message::as_returning())
        .get_result(conn)
        .await
}

/// Advances `seq` past the auto-replies that directly follow it, so they don't count as unread.
pub(crate) async fn skip_auto_replies(conn: &mut Conn, id: ConversationId, seq: i64) -> QueryResult<i64> {
    let seqs = seqs_between(conn, id, seq, seq.saturating_add(i64::from(MAX_PER_DAY) + 1)).await?;
    Ok(seqs.into_iter().fold(seq, |last, next| if next - 1 == last { next } else { last }))
}

/// Returns the sequence numbers of automatic messages in `(after, last]`.
pub(crate) async fn seqs_between(
    conn: &mut Conn,
    id: ConversationId,
    after: i64,
    last: i64,
) -> QueryResult<Vec<i64>> {
    messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::seq.gt(after).and(messages::seq.le(last)))
        .filter(diesel::dsl::not(is_written_by_person()))
        .order(messages::seq)
        .select(messages::seq)
        .load(conn)
        .await
}
