//! Turns unseen replies into deliveries. `planned_seq` advances in the same transaction, so none is sent twice.

use deskbell_domain::conversations::{Author, PRESENCE_TTL, Via};
use deskbell_domain::delivery::{Delivery, DeliveryReason, DeliveryState, SEND_DEADLINE};
use deskbell_domain::notice_facts::{Content, NoticeFacts, ReplyFacts};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::offline_replies::failure_recovery::{PackedReplies, pack_replies, should_resend};
use deskbell_domain::offline_replies::{
    CustomerPresence, Destination, REPLY_WINDOW, ReplyForecast, UnseenReplies,
};
use deskbell_domain::phone::Country;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{Clock, ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::presence;
use super::notices::enqueue::planning_context;
use super::{Conn, audit, automatic_texts, reachability, undelivered};
use crate::model::conversation::{Conversation, Message};
use crate::model::delivery::delivery_columns;
use crate::model::message::is_by_phone;
use crate::model::offline_reply::{OfflineReplyRow, PlanningContext};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{customer_contacts, deliveries, messages};
use crate::sql::unindexed;

/// Limits on replies and characters per email. Texts are truncated much sooner. The link opens the full chat.
const REPLIES_MAX: i64 = 300;
const CHARS_MAX: usize = 20_000;

pub(crate) async fn unseen_replies_due(
    conn: &mut Conn,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<ConversationId>> {
    let is_clock_skewed = customer_contacts::check_scheduled_at.gt(now.plus(CLOCK_SKEW_MAX));
    customer_contacts::table
        .filter(
            customer_contacts::check_at
                .is_not_null()
                .or(customer_contacts::needs_staff_notice)
                .or(customer_contacts::has_new_text),
        )
        .filter(
            customer_contacts::check_at
                .le(now)
                .or(is_clock_skewed)
                .or(customer_contacts::needs_staff_notice)
                .or(customer_contacts::has_new_text),
        )
        .order(customer_contacts::check_at)
        .limit(limit)
        .select(customer_contacts::conversation_id)
        .load(conn)
        .await
}

pub(crate) async fn check_unseen_replies(
    conn: &mut Conn,
    id: ConversationId,
    clock: &dyn Clock,
    default_country: Country,
    send_now: Option<&AuditEntry>,
) -> QueryResult<Option<Timestamp>> {
    in_transaction!(conn, async |conn| {
        let Some((chat, row)) = reachability::lock(conn, id).await? else { return Ok(None) };
        let now = clock.now();

        if row.needs_staff_notice {
            undelivered::notify_staff(conn, &chat, row.planned_seq, clock, default_country).await?;
        }
        if row.has_new_text {
            automatic_texts::plan(conn, &chat, &row, clock, default_country).await?;
        }

        let next_check_at = match PendingReplies::load(conn, &chat, row, now, default_country).await? {
            Some(pending) => pending.send_if_due(conn, &chat, send_now, clock, now).await?,
            None => None,
        };
        reachability::schedule_check(conn, id, next_check_at, now).await?;
        Ok(next_check_at)
    })
    .await
}

/// Predicts delivery of a staff SMS reply, whose sender can't see its status. An undeliverable reply skips
/// the usual delay so the failure is reported immediately. Also returns whether it would be texted.
pub(crate) async fn outlook(
    conn: &mut Conn,
    id: ConversationId,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<(ReplyForecast, bool)> {
    let now = clock.now();
    let sent = (ReplyForecast::Sent, false);
    let Some((chat, row)) = reachability::lock(conn, id).await? else { return Ok(sent) };
    let Some(pending) = PendingReplies::load(conn, &chat, row, now, default_country).await? else {
        return Ok(sent);
    };

    let next = reachability::customer_reachability(conn, std::slice::from_ref(&chat), default_country, now)
        .await?[0]
        .next;
    let outlook = pending.timing.forecast(next.is_ok(), &pending.setup.settings, now);
    if outlook == ReplyForecast::Undeliverable {
        pending.send(conn, &chat, clock).await?;
    }

    Ok((outlook, next == Ok(Via::Text)))
}

pub(crate) async fn can_reply_reach(
    conn: &mut Conn,
    chat: &Conversation,
    default_country: Country,
    now: Timestamp,
) -> QueryResult<bool> {
    let status =
        reachability::customer_reachability(conn, std::slice::from_ref(chat), default_country, now).await?[0];
    let is_on_website = visitor_location(conn, chat.id, now).await?.presence == CustomerPresence::OnWebsite;

    Ok(status.next.is_ok() || (is_on_website && !status.is_text_only))
}

/// Replies that were neither seen nor sent yet.
struct PendingReplies {
    row: OfflineReplyRow,
    setup: PlanningContext,
    replies: Vec<Message>,
    seen: i64,
    to: Result<Destination, DeliveryReason>,
    timing: UnseenReplies,
    facts: ReplyFacts,
}

impl PendingReplies {
    async fn load(
        conn: &mut Conn,
        chat: &Conversation,
        row: OfflineReplyRow,
        now: Timestamp,
        default_country: Country,
    ) -> QueryResult<Option<Self>> {
        let VisitorLocation { presence, last_seq: asked_seq, wrote_at: customer_wrote_at } =
            visitor_location(conn, chat.id, now).await?;
        let is_from_former_number = (1..=row.phone_since_seq).contains(&asked_seq);
        let is_reply_to_text = presence == CustomerPresence::Texting && !is_from_former_number;

        // The widget may be open on someone else's screen, so it doesn't prove that a texter saw the reply.
        let seen = if is_reply_to_text { chat.seen_by_visitor.min(asked_seq) } else { chat.seen_by_visitor };
        let replies = replies_after(conn, chat.id, row.planned_seq.max(seen)).await?;
        if chat.is_blocked {
            return Ok(None);
        }
        let [first, ..] = &replies[..] else { return Ok(None) };
        let last = replies.last().unwrap_or(first);

        let setup = planning_context(conn, default_country).await?;
        let text_only = replies.iter().find(|reply| reply.is_text_only_reply());
        let is_for_former_number = text_only.is_some_and(|reply| reply.seq <= row.phone_since_seq);
        let to = if is_for_former_number {
            Err(DeliveryReason::WrongNumber)
        } else {
            let email = if text_only.is_some() { None } else { chat.email.as_deref() };
            reachability::destination(conn, &setup, chat.phone.as_deref(), email, Some(&row)).await?
        };

        let timing = UnseenReplies {
            first_at: first.created_at,
            last_at: last.created_at,
            presence: if text_only.is_some() { CustomerPresence::Texting } else { presence },
            customer_wrote_at,
            is_urgent: chat.is_urgent(now),
            can_be_texted: to.as_ref().is_ok_and(|to| to.via == Via::Text),
        };

        let has_staff_consent = to.as_ref().is_ok_and(|to| row.has_staff_consent(&to.address));
        let is_unprompted = has_staff_consent && now.since(customer_wrote_at) > REPLY_WINDOW;
        let is_first = match &to {
            Ok(to) if row.delivery_id.is_some() => !has_sent_reply(conn, chat.id, &to.address).await?,
            _ => true,
        };
        let facts = ReplyFacts {
            has_staff_consent,
            is_unprompted,
            first_seq: Some(first.seq),
            seq: last.seq,
            locale: chat.locale.clone(),
            is_confirmed: false,
            is_first,
            is_reply_to_text,
            is_text_only: text_only.is_some(),
            is_automated: replies.iter().all(|reply| reply.is_automated),
        };

        Ok(Some(Self { row, setup, replies, seen, to, timing, facts }))
    }

    /// Returns when to check again, if the replies have to wait. `send_now` records a teammate's request to skip that.
    async fn send_if_due(
        self,
        conn: &mut Conn,
        chat: &Conversation,
        send_now: Option<&AuditEntry>,
        clock: &dyn Clock,
        now: Timestamp,
    ) -> QueryResult<Option<Timestamp>> {
        if let Some(entry) = send_now {
            audit::write_audit(conn, entry).await?;
            self.send(conn, chat, clock).await?;
            return Ok(None);
        }

        // After a long outage, "On my way" would mislead. It's recorded as undelivered, so that staff follow up.
        let is_stale = self.row.check_at.is_some_and(|due| now.since(due) >= SEND_DEADLINE);
        if is_stale {
            let reason = self.to.err().unwrap_or(DeliveryReason::TooOld);
            Self { to: Err(reason), ..self }.send(conn, chat, clock).await?;
            return Ok(None);
        }

        let wait_until = self.timing.wait_until(&self.setup.settings, now);
        if wait_until.is_none() {
            self.send(conn, chat, clock).await?;
        }
        Ok(wait_until)
    }

    async fn send(self, conn: &mut Conn, chat: &Conversation, clock: &dyn Clock) -> QueryResult<()> {
        let undelivered = latest_if_undelivered(conn, &self.row)
            .await?
            .filter(|text| should_resend(text, &self.facts, self.seen, self.row.phone_since_seq, clock.now()))
            .map(PackedReplies::from_delivery);

        let locale = self.facts.locale.as_deref().unwrap_or_default();
        let label = |reply: &Message| (reply.seq, reply.files.with_localized_label(locale, &reply.body));
        let parts = pack_replies(self.replies.iter().map(label), undelivered, self.timing.can_be_texted);

        for (index, PackedReplies { first_seq, last_seq: seq, body }) in parts.into_iter().enumerate() {
            let facts = ReplyFacts {
                first_seq,
                seq,
                is_first: self.facts.is_first && index == 0,
                ..self.facts.clone()
            };
            plan_delivery(conn, chat, &body, facts, self.to.clone(), &self.setup, clock).await?;
        }
        Ok(())
    }
}

pub(crate) async fn replies_after(
    conn: &mut Conn,
    id: ConversationId,
    seq: i64,
) -> QueryResult<Vec<Message>> {
    messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::seq.gt(seq))
        .filter(messages::author.eq(Author::Agent))
        .filter(messages::auto.is_null().and(messages::removed_at.is_null()))
        .order(messages::seq)
        .limit(REPLIES_MAX)
        .select(Message::as_select())
        .load(conn)
        .await
}

/// Writes a text or email again from its remaining replies. Returns false if it never held the `removed` one.
pub(crate) async fn leave_out(conn: &mut Conn, text: &mut Delivery, removed: &Message) -> QueryResult<bool> {
    let Some(facts) = text.facts.reply() else { return Ok(false) };

    // Up to 1.4, a text didn't record its first reply.
    let first_seq = facts.first_seq.or(text.facts.preview.contains(&removed.body).then_some(removed.seq));
    let Some(first_seq) = first_seq else { return Ok(false) };
    let is_sendable = removed.author == Author::Agent && removed.auto.is_none();
    if !is_sendable || !(first_seq..=facts.seq).contains(&removed.seq) {
        return Ok(false);
    }

    let locale = facts.locale.as_deref().unwrap_or_default();
    let later = replies_after(conn, removed.conversation_id, first_seq - 1).await?;
    let remaining: Vec<String> = later
        .iter()
        .filter(|reply| reply.seq <= facts.seq)
        .map(|reply| reply.files.with_localized_label(locale, &reply.body))
        .collect();
    text.facts.preview = remaining.join("\n").chars().take(CHARS_MAX).collect();
    Ok(true)
}

/// A reply that was refused or failed doesn't count, because the customer never saw its "Reply STOP" line.
async fn has_sent_reply(conn: &mut Conn, chat: ConversationId, to: &str) -> QueryResult<bool> {
    use DeliveryState::{Failed, Suppressed, Undelivered};

    let sent = deliveries::table
        .filter(deliveries::conversation_id.eq(chat))
        .filter(unindexed(deliveries::kind.eq(NoticeKind::OfflineReply).and(deliveries::phone.eq(to))))
        .filter(deliveries::state.ne_all([Failed, Suppressed, Undelivered]));
    diesel::select(diesel::dsl::exists(sent)).get_result(conn).await
}

/// Returns the chat's latest text or email if the chat has a failure that no one has handled.
async fn latest_if_undelivered(conn: &mut Conn, row: &OfflineReplyRow) -> QueryResult<Option<Delivery>> {
    if row.undelivered_reason().is_none() {
        return Ok(None);
    }
    deliveries::table
        .filter(deliveries::conversation_id.eq(row.conversation_id))
        .filter(deliveries::kind.eq(NoticeKind::OfflineReply))
        .order((deliveries::created_at.desc(), deliveries::id.desc()))
        .select(delivery_columns())
        .first(conn)
        .await
        .optional()
}

/// Where the customer is, and their last message.
pub(crate) struct VisitorLocation {
    presence: CustomerPresence,
    last_seq: i64,
    pub(crate) wrote_at: Timestamp,
}

pub(crate) async fn visitor_location(
    conn: &mut Conn,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<VisitorLocation> {
    let last: Option<(bool, i64, Timestamp)> = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::author.eq(Author::Visitor))
        .order(messages::seq.desc())
        .select((is_by_phone(), messages::seq, messages::created_at))
        .first(conn)
        .await
        .optional()?;

    let Some((is_texting, last_seq, wrote_at)) = last else {
        return Ok(VisitorLocation {
            presence: CustomerPresence::Texting,
            last_seq: 0,
            wrote_at: Timestamp::default(),
        });
    };

    let online_until = presence::visitors_online_until(conn, &[id]).await?;
    let is_online = online_until
        .get(&id)
        .is_some_and(|until| until.reset_if_beyond(PRESENCE_TTL + CLOCK_SKEW_MAX, now) > now);
    let presence = if is_texting {
        CustomerPresence::Texting
    } else if is_online {
        CustomerPresence::OnWebsite
    } else {
        CustomerPresence::Left
    };

    Ok(VisitorLocation { presence, last_seq, wrote_at })
}

async fn plan_delivery(
    conn: &mut Conn,
    chat: &Conversation,
    body: &str,
    facts: ReplyFacts,
    to: Result<Destination, DeliveryReason>,
    setup: &PlanningContext,
    clock: &dyn Clock,
) -> QueryResult<()> {
    let phone = to.as_ref().map_or("", |to| &to.address);
    let confirmed = customer_contacts::table
        .filter(customer_contacts::phone.eq(phone))
        .filter(customer_contacts::confirmed_at.is_not_null());
    let is_confirmed = diesel::select(diesel::dsl::exists(confirmed)).get_result(conn).await?;

    let seq = facts.seq;
    let body: String = body.chars().take(CHARS_MAX).collect();
    let facts = NoticeFacts::new(Content::OfflineReply(ReplyFacts { is_confirmed, ..facts }), body);
    let delivery =
        reachability::enqueue_delivery(conn, chat, NoticeKind::OfflineReply, facts, to, setup, clock).await?;

    let changes = (customer_contacts::planned_seq.eq(seq), customer_contacts::delivery_id.eq(delivery));
    diesel::update(reachability::row(chat.id)).set(changes).execute(conn).await.map(drop)
}
