//! Turns unseen replies into deliveries. `told_seq` advances in the same transaction, so none is sent twice.

use deskbell_domain::conversations::{Author, VISIT_HOLDS, Via};
use deskbell_domain::delivery::{Delivery, DeliveryReason};
use deskbell_domain::notices::facts::{AnswerFacts, NoticeFacts};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::wording;
use deskbell_domain::phone::Country;
use deskbell_domain::reaching::{
    Destination, ReplyOutlook, TEXT_VALIDITY, TRIED_FOR, UnseenAnswers, Whereabouts,
};
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{Clock, ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::conversations::presence;
use super::{Conn, audit, reach, receipts, unreached};
use crate::model::admin::AuditEntry;
use crate::model::conversation::{Conversation, Message};
use crate::model::delivery::delivery_columns;
use crate::model::reach::{ReachRow, TextingSetup};
use crate::schema::{customer_reach, deliveries, messages};

/// Limits on replies and characters per email. Texts are truncated much sooner. The link opens the full chat.
const ANSWERS_MAX: i64 = 300;
const KEPT_CHARS: usize = 20_000;

pub(crate) async fn due(conn: &mut Conn, now: Timestamp, limit: i64) -> QueryResult<Vec<ConversationId>> {
    let of_a_wrong_clock = customer_reach::looked_at.gt(now.plus(CLOCK_SKEW_MAX));
    customer_reach::table
        .filter(
            customer_reach::look_at
                .is_not_null()
                .or(customer_reach::is_untold)
                .or(customer_reach::has_new_text),
        )
        .filter(
            customer_reach::look_at
                .le(now)
                .or(of_a_wrong_clock)
                .or(customer_reach::is_untold)
                .or(customer_reach::has_new_text),
        )
        .order(customer_reach::look_at)
        .limit(limit)
        .select(customer_reach::conversation_id)
        .load(conn)
        .await
}

pub(crate) async fn look(
    conn: &mut Conn,
    id: ConversationId,
    clock: &dyn Clock,
    default_country: Country,
    send_now: Option<&AuditEntry>,
) -> QueryResult<Option<Timestamp>> {
    in_transaction!(conn, async |conn| {
        let Some((chat, row)) = reach::lock(conn, id).await? else { return Ok(None) };
        let now = clock.now();
        if row.is_untold {
            unreached::tell(conn, &chat, row.told_seq, clock, default_country).await?;
        }
        if row.has_new_text {
            receipts::plan(conn, &chat, &row, clock, default_country).await?;
        }
        let mut again_at = None;
        if let Some(pending) = Pending::read(conn, &chat, row, now, default_country).await? {
            let is_stale =
                send_now.is_none() && pending.row.look_at.is_some_and(|due| now.since(due) >= TRIED_FOR);
            match send_now {
                Some(entry) => audit::write_audit(conn, entry).await?,
                None if is_stale => {}
                None => again_at = pending.timing.wait_until(&pending.setup.settings, now),
            }
            if again_at.is_none() {
                let to =
                    pending.to.and_then(|to| if is_stale { Err(DeliveryReason::TooOld) } else { Ok(to) });
                Pending { to, ..pending }.send(conn, &chat, clock).await?;
            }
        }
        reach::look_at(conn, id, again_at, now).await?;
        Ok(again_at)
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
) -> QueryResult<(ReplyOutlook, bool)> {
    let (now, sent) = (clock.now(), (ReplyOutlook::Sent, false));
    let Some((chat, row)) = reach::lock(conn, id).await? else { return Ok(sent) };
    let Some(pending) = Pending::read(conn, &chat, row, now, default_country).await? else { return Ok(sent) };
    let next = reach::of(conn, std::slice::from_ref(&chat), default_country, now).await?[0].next;
    let outlook = pending.timing.outlook(next.is_ok(), &pending.setup.settings, now);
    if outlook == ReplyOutlook::Undeliverable {
        pending.send(conn, &chat, clock).await?;
    }
    Ok((outlook, next == Ok(Via::Text)))
}

/// Replies that were neither seen nor sent yet.
struct Pending {
    row: ReachRow,
    setup: TextingSetup,
    answers: Vec<Message>,
    seen: i64,
    to: Result<Destination, DeliveryReason>,
    timing: UnseenAnswers,
    facts: AnswerFacts,
}

impl Pending {
    async fn read(
        conn: &mut Conn,
        chat: &Conversation,
        row: ReachRow,
        now: Timestamp,
        default_country: Country,
    ) -> QueryResult<Option<Self>> {
        let (whereabouts, asked_seq, asked_at) = whereabouts(conn, chat.id, now).await?;
        let answers_a_text = whereabouts == Whereabouts::Texting;
        let seen = if answers_a_text { chat.seen_by_visitor.min(asked_seq) } else { chat.seen_by_visitor };
        let answers = answers_after(conn, chat.id, row.told_seq.max(seen)).await?;
        let ([first, ..], [.., last], false) = (&answers[..], &answers[..], chat.is_blocked) else {
            return Ok(None);
        };
        let setup = reach::setup(conn, default_country).await?;
        let text_only = answers.iter().find(|answer| answer.is_text_only_reply());
        let to = match text_only {
            Some(answer) if answer.seq <= row.phone_since_seq => Err(DeliveryReason::WrongNumber),
            Some(_) => reach::destination(conn, &setup, chat.phone.as_deref(), None).await?,
            None => reach::destination(conn, &setup, chat.phone.as_deref(), chat.email.as_deref()).await?,
        };
        let timing = UnseenAnswers {
            first_at: first.created_at,
            last_at: last.created_at,
            whereabouts: if text_only.is_some() { Whereabouts::Texting } else { whereabouts },
            asked_at,
            is_urgent: chat.is_urgent(now),
            can_be_texted: to.as_ref().is_ok_and(|to| to.via == Via::Text),
        };
        let facts = AnswerFacts {
            seq: last.seq,
            locale: chat.locale.clone(),
            is_confirmed: false,
            is_first: row.delivery_id.is_none() || row.phone.is_none(),
            answers_a_text,
            is_text_only: text_only.is_some(),
            is_safety_advice: false,
        };
        Ok(Some(Self { row, setup, answers, seen, to, timing, facts }))
    }

    async fn send(self, conn: &mut Conn, chat: &Conversation, clock: &dyn Clock) -> QueryResult<()> {
        let is_for_same_phone = |text: &Delivery| {
            self.facts.is_text_only
                && text.answer_seq() > self.row.phone_since_seq
                && text.reason != Some(DeliveryReason::WrongNumber)
        };
        let missed = missed(conn, &self.row, self.seen, clock.now()).await?;
        let missed = missed.filter(|text| !text.facts.is_text_only() || is_for_same_phone(text));
        for (index, (seq, words)) in self.parts(missed).into_iter().enumerate() {
            let facts =
                AnswerFacts { seq, is_first: self.facts.is_first && index == 0, ..self.facts.clone() };
            plan(conn, chat, &words, facts, self.to.clone(), &self.setup, clock).await?;
        }
        Ok(())
    }

    /// Packs whole replies into as few texts as possible, each with its last sequence number. An undelivered
    /// reply goes first if it fits, because "Did you get that?" is useless alone.
    fn parts(&self, missed: Option<Delivery>) -> Vec<(i64, String)> {
        let mut missed = missed.map(|text| text.facts.preview);
        let mut parts: Vec<(i64, String)> = Vec::new();
        for answer in &self.answers {
            let words =
                answer.files.marked_in(self.facts.locale.as_deref().unwrap_or_default(), &answer.body);
            missed.take_if(|missed| *missed == words);
            match parts.last_mut() {
                Some((seq, part))
                    if !self.timing.can_be_texted || wording::fits_a_text(&format!("{part}\n{words}")) =>
                {
                    *seq = answer.seq;
                    part.extend(["\n", &words]);
                }
                _ => parts.push((answer.seq, words)),
            }
        }
        if let Some((missed, (_, first))) = missed.zip(parts.first_mut()) {
            let both = format!("{missed}\n{first}");
            if wording::fits_a_text(&both) {
                *first = both;
            }
        }
        parts
    }
}

async fn answers_after(conn: &mut Conn, id: ConversationId, seq: i64) -> QueryResult<Vec<Message>> {
    messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::seq.gt(seq))
        .filter(messages::author.eq(Author::Agent.as_str()))
        .filter(messages::auto.is_null())
        .order(messages::seq)
        .limit(ANSWERS_MAX)
        .select(Message::as_select())
        .load(conn)
        .await
}

/// Returns the latest text or email if it failed recently and no one has handled it.
async fn missed(conn: &mut Conn, row: &ReachRow, seen: i64, now: Timestamp) -> QueryResult<Option<Delivery>> {
    if row.unreached_reason.is_none() {
        return Ok(None);
    }
    let latest: Option<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq(row.conversation_id))
        .filter(deliveries::kind.eq(NoticeKind::CustomerAnswer.as_str()))
        .order((deliveries::created_at.desc(), deliveries::id.desc()))
        .select(delivery_columns())
        .first(conn)
        .await
        .optional()?;
    // Until the failure is acknowledged, it may still fall back to email.
    Ok(latest.filter(|text| {
        text.has_reached_nobody()
            && text.acknowledged_at.is_some()
            && text.reason != Some(DeliveryReason::TooOld)
            && text.answer_seq() > seen
            && now.since(text.created_at) < TEXT_VALIDITY
    }))
}

/// Also returns the sequence number and time of the customer's last message.
async fn whereabouts(
    conn: &mut Conn,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<(Whereabouts, i64, Timestamp)> {
    let (via, seq, asked_at): (Option<String>, i64, Timestamp) = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::author.eq(Author::Visitor.as_str()))
        .order(messages::seq.desc())
        .select((messages::via, messages::seq, messages::created_at))
        .first(conn)
        .await?;
    let online_until = presence::online_until(conn, &[id]).await?;
    let whereabouts = match (via, online_until.get(&id)) {
        (Some(_), _) => Whereabouts::Texting,
        (None, Some(until)) if until.within(VISIT_HOLDS + CLOCK_SKEW_MAX, now) > now => {
            Whereabouts::OnWebsite
        }
        (None, _) => Whereabouts::Left,
    };
    Ok((whereabouts, seq, asked_at))
}

async fn plan(
    conn: &mut Conn,
    chat: &Conversation,
    words: &str,
    facts: AnswerFacts,
    to: Result<Destination, DeliveryReason>,
    setup: &TextingSetup,
    clock: &dyn Clock,
) -> QueryResult<()> {
    let phone = to.as_ref().map_or("", |to| &to.address);
    let confirmed = customer_reach::table
        .filter(customer_reach::phone.eq(phone))
        .filter(customer_reach::confirmed_at.is_not_null());
    let is_confirmed = diesel::select(diesel::dsl::exists(confirmed)).get_result(conn).await?;
    let seq = facts.seq;
    let facts = NoticeFacts {
        preview: words.chars().take(KEPT_CHARS).collect(),
        answer: Some(AnswerFacts { is_confirmed, ..facts }),
        ..NoticeFacts::default()
    };
    let delivery = reach::deliver(conn, chat, (NoticeKind::CustomerAnswer, facts), to, setup, clock).await?;
    let told = (customer_reach::told_seq.eq(seq), customer_reach::delivery_id.eq(delivery));
    diesel::update(reach::row(chat.id)).set(told).execute(conn).await.map(drop)
}
