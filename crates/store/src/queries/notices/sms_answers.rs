//! Processes SMS replies from staff.

use std::time::Duration;

use deskbell_domain::conversations::sms_answer::{
    Choice, Context, KnownChat, Meaning, Phone, Question, Said, read,
};
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::company::settings;
use super::forwarding::send;
use super::people::recipients;
use super::taking::{take, take_unless_closed};
use super::{Conn, activity, audit, events, known_chats};
use crate::model::event::OutboxEvent;
use crate::model::sms_answer::{SettleAnswer, SettledAnswer, SmsAnswer, SmsAnswerRow};
use crate::schema::{sms_answers, sms_choices};
use crate::sql::SqlJson;

/// Minimum time between receipts saying that attachments weren't delivered.
const ATTACHMENTS_IN_A_ROW: Duration = Duration::from_secs(15 * 60);

/// Texts beyond this many within `RATE_WINDOW` get no receipt, to prevent auto-responder loops.
const ANSWERED_MAX: i64 = 20;
const LATELY: Duration = Duration::from_secs(10 * 60);

pub(crate) async fn new(conn: &mut Conn, limit: i64) -> QueryResult<Vec<String>> {
    sms_answers::table
        .filter(sms_answers::state.eq("new"))
        .order((sms_answers::received_at, sms_answers::sid))
        .limit(limit)
        .select(sms_answers::sid)
        .load(conn)
        .await
}

pub(crate) async fn forget(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(sms_answers::table)
        .filter(sms_answers::state.ne("new"))
        .filter(sms_answers::received_at.lt(before))
        .execute(conn)
        .await
}

pub(crate) async fn settle(
    conn: &mut Conn,
    sid: &str,
    how: &SettleAnswer<'_>,
) -> QueryResult<Option<(SmsAnswer, Option<OutboxEvent>)>> {
    in_transaction!(conn, async |conn| {
        let is_new = || sms_answers::table.find(sid).filter(sms_answers::state.eq("new"));
        let sender: Option<RecipientId> =
            is_new().select(sms_answers::recipient_id).first(conn).await.optional()?;
        let Some(sender) = sender else { return Ok(None) };
        // The row lock serializes texts from the same phone.
        let Some(sender) = recipients::lock(conn, sender).await? else { return Ok(None) };
        let row = is_new().select(SmsAnswerRow::as_select()).first(conn).await.optional()?;
        let Some(sms) = row else { return Ok(None) };
        let lately = sent_lately(conn, &sms).await? - allowance(conn, &sender, sms.received_at).await?;
        let answer = match sms.conversation_id {
            Some(chat) => take_by_key(conn, sender, &sms, chat, how.clock.now()).await?,
            None => {
                SmsAnswer { is_last_answered: lately == ANSWERED_MAX, ..act(conn, sender, &sms, how).await? }
            }
        };
        let (event, entry) = (how.describe)(&answer);
        let event = event.filter(|_| lately <= ANSWERED_MAX);
        if let Some(event) = &event {
            events::insert_outbox(conn, event, how.clock.now(), how.lease_until).await?;
        }
        if let Some(entry) = &entry {
            audit::write_audit(conn, entry).await?;
        }
        Ok(Some((answer, event)))
    })
    .await
}

/// Texts that don't count toward the limit: two per customer reply, since choosing the customer takes
/// another.
async fn allowance(conn: &mut Conn, sender: &Recipient, now: Timestamp) -> QueryResult<i64> {
    let replies = activity::replies(conn, sender, now, LATELY).await?.len();
    Ok(2 * i64::try_from(replies).unwrap_or(i64::MAX).min(ANSWERED_MAX))
}

/// Recent texts from the phone in this thread, including this one.
async fn sent_lately(conn: &mut Conn, sms: &SmsAnswerRow) -> QueryResult<i64> {
    let lately = sms_answers::table
        .filter(sms_answers::recipient_id.eq(sms.recipient_id))
        .filter(sms_answers::received_at.gt(sms.received_at.minus(LATELY)))
        .filter(sms_answers::received_at.le(sms.received_at));
    match &sms.chat_number {
        Some(number) => lately.filter(sms_answers::chat_number.eq(number)).count().get_result(conn).await,
        None => lately.filter(sms_answers::chat_number.is_null()).count().get_result(conn).await,
    }
}

/// Acts on the SMS, using the state as of its arrival, and updates its row.
async fn act(
    conn: &mut Conn,
    sender: Recipient,
    sms: &SmsAnswerRow,
    how: &SettleAnswer<'_>,
) -> QueryResult<SmsAnswer> {
    let now = sms.received_at;
    let company = settings::settings(conn).await?.settings.business_name;
    let waiting = waiting(conn, sms).await?;
    let (known, choice, context) = thread_state(conn, &sender, sms, &waiting).await?;
    let words: Vec<&str> = waiting.iter().map(|waiting| &*waiting.body).collect();
    let colleagues = colleagues(conn, sender.id).await?;
    let others = known_chats::shown_on(conn, &sender, now).await?;
    let phone = Phone {
        known: &known,
        others: &others,
        context: context.as_ref(),
        choice: choice.as_ref(),
        waiting: &words,
        colleagues: &colleagues,
        customers: &known_chats::open_names(conn).await?,
        now,
    };
    let meaning = phone.meaning(said(sms, &company));
    let (going, left): (Vec<_>, Vec<_>) =
        waiting.iter().partition(|waiting| phone.keeps(waiting.received_at, &waiting.body, &meaning));
    settled(conn, &left).await?;
    let is_held = hold_or_settle(conn, sms, &meaning).await?;
    let settled = match meaning {
        Meaning::Nothing | Meaning::Wait(_) => SettledAnswer::Quiet,
        Meaning::Refused => SettledAnswer::Refused,
        // Always report an attachment whose text was lost with it.
        Meaning::Attachment if sms.body.trim().is_empty() && is_one_of_several(conn, sms).await? => {
            SettledAnswer::Quiet
        }
        Meaning::Attachment => SettledAnswer::Attachment(known_chats::latest(conn, &known, sender.id).await?),
        Meaning::NoChat => {
            choose(conn, sms, &Choice { offered: Vec::new(), chosen: None, at: now }).await?;
            SettledAnswer::NoChat
        }
        Meaning::Ask(question) => {
            let asked = Choice { offered: question.offered.clone(), chosen: None, at: now };
            choose(conn, sms, &asked).await?;
            ask(conn, &known, &question, sender.id, (is_held, &going)).await?
        }
        Meaning::For { chat, words, is_confirmed, .. } => {
            send(conn, &known, chat, (sender.id, &[(words, &sms.files)]), how, is_confirmed).await?
        }
        Meaning::Chosen(id) | Meaning::Take(id) => {
            let offered = choice.map_or_else(|| vec![id], |choice| choice.offered);
            choose(conn, sms, &Choice { offered, chosen: Some(id), at: now }).await?;
            let held = going.iter().map(|waiting| (&*waiting.body, &waiting.files));
            let texts: Vec<_> = held.chain((!sms.files.is_empty()).then_some(("", &sms.files))).collect();
            if texts.is_empty() {
                take(conn, &known, id, sender.id, how.clock.now()).await?
            } else {
                settled(conn, &going).await?;
                send(conn, &known, id, (sender.id, &texts), how, true).await?
            }
        }
    };
    Ok(SmsAnswer {
        sender,
        settled,
        left: left.len(),
        is_last_answered: false,
        is_in_thread: sms.chat_number.is_some(),
        is_key: false,
    })
}

/// Returns the candidate chats, the last prompt, and what the sender may be responding to.
async fn thread_state(
    conn: &mut Conn,
    sender: &Recipient,
    sms: &SmsAnswerRow,
    waiting: &[SmsAnswerRow],
) -> QueryResult<(Vec<KnownChat>, Option<Choice>, Option<Context>)> {
    let mut known = known_chats::of(conn, sender, sms.chat_number.as_deref(), sms.received_at).await?;
    let choice = choice(conn, sms, &known, waiting).await?;
    if sms.chat_number.is_some() {
        return Ok((known, choice, None));
    }
    let history = activity::until(conn, sender, sms.received_at).await?;
    known.extend(known_chats::from_other_channels(conn, sender, &history, &known, sms.received_at).await?);
    let context =
        Context::of(&history, choice.as_ref().filter(|choice| !choice.at.is_ahead_of(sms.received_at)));
    Ok((known, choice, Some(context)))
}

/// Unlike texting "1", a keypress doesn't forward texts that are held for a choice.
async fn take_by_key(
    conn: &mut Conn,
    sender: Recipient,
    key: &SmsAnswerRow,
    chat: ConversationId,
    now: Timestamp,
) -> QueryResult<SmsAnswer> {
    let known = known_chats::of(conn, &sender, None, key.received_at).await?;
    settled(conn, &[key]).await?;
    choose(conn, key, &Choice { offered: vec![chat], chosen: Some(chat), at: key.received_at }).await?;
    let settled = take_unless_closed(conn, &known, chat, sender.id, now).await?;
    Ok(SmsAnswer { sender, settled, left: 0, is_last_answered: false, is_in_thread: false, is_key: true })
}

fn said<'a>(sms: &'a SmsAnswerRow, company: &str) -> Said<'a> {
    match read(&sms.body, company) {
        _ if sms.has_other_media => Said::Attachment,
        Said::Nothing if !sms.files.is_empty() => Said::Words(""),
        said => said,
    }
}

async fn colleagues(conn: &mut Conn, sender: RecipientId) -> QueryResult<Vec<String>> {
    let others = recipients::list(conn).await?.into_iter().filter(|person| person.id != sender);
    Ok(others.map(|person| person.name).collect())
}

/// The sender's earlier texts in this thread that are still held for a choice, oldest first.
async fn waiting(conn: &mut Conn, sms: &SmsAnswerRow) -> QueryResult<Vec<SmsAnswerRow>> {
    let asked: Vec<SmsAnswerRow> = sms_answers::table
        .filter(sms_answers::recipient_id.eq(sms.recipient_id))
        .filter(sms_answers::state.eq("asked"))
        .order((sms_answers::received_at, sms_answers::sid))
        .select(SmsAnswerRow::as_select())
        .load(conn)
        .await?;
    Ok(asked.into_iter().filter(|earlier| earlier.chat_number == sms.chat_number).collect())
}

/// Holds the text if the sender still has to pick a customer. Returns whether it was held.
async fn hold_or_settle(conn: &mut Conn, sms: &SmsAnswerRow, meaning: &Meaning<'_>) -> QueryResult<bool> {
    let words = match meaning {
        Meaning::Wait(words) | Meaning::Ask(Question { words: Some(words), .. }) => words,
        Meaning::Ask(_) if !sms.files.is_empty() => "",
        _ => return settled(conn, &[sms]).await.map(|_| false),
    };
    let held = (sms_answers::state.eq("asked"), sms_answers::body.eq(words));
    diesel::update(sms_answers::table.find(&sms.sid)).set(held).execute(conn).await.map(|_| true)
}

/// Clears the body: the text is either in the chat now or should not be kept.
async fn settled(conn: &mut Conn, these: &[&SmsAnswerRow]) -> QueryResult<usize> {
    diesel::update(sms_answers::table)
        .filter(sms_answers::sid.eq_any(these.iter().map(|sms| &sms.sid)))
        .set((sms_answers::state.eq("settled"), sms_answers::body.eq("")))
        .execute(conn)
        .await
}

/// Consecutive attachments get one reply, which also stops an auto-responder that sends them.
async fn is_one_of_several(conn: &mut Conn, sms: &SmsAnswerRow) -> QueryResult<bool> {
    let before = sms_answers::table
        .filter(sms_answers::recipient_id.eq(sms.recipient_id))
        .filter(sms_answers::has_picture.eq(true))
        .filter(sms_answers::sid.ne(&sms.sid))
        .filter(sms_answers::received_at.le(sms.received_at))
        .filter(sms_answers::received_at.gt(sms.received_at.minus(ATTACHMENTS_IN_A_ROW)));
    diesel::select(diesel::dsl::exists(before)).get_result(conn).await
}

async fn ask(
    conn: &mut Conn,
    known: &[KnownChat],
    question: &Question<'_>,
    sender: RecipientId,
    (is_held, earlier): (bool, &[&SmsAnswerRow]),
) -> QueryResult<SettledAnswer> {
    let mut offered = Vec::with_capacity(question.shown.len());
    for number in &question.shown {
        let id = question.offered[number - 1];
        offered.extend(
            known_chats::customer(conn, known, id, sender).await?.map(|customer| (*number, customer)),
        );
    }
    Ok(SettledAnswer::Asked {
        offered,
        held: earlier.len() + usize::from(is_held),
        earlier: earlier.first().map(|sms| sms.files.marked_in("en", &sms.body)),
        wants_number_alone: question.wants_number_alone,
        is_dropped: question.wants_number_alone && !is_held,
    })
}

/// Only the main number's prompt is stored. A per-chat number has an implicit one-option prompt while texts
/// are held.
async fn choice(
    conn: &mut Conn,
    sms: &SmsAnswerRow,
    known: &[KnownChat],
    waiting: &[SmsAnswerRow],
) -> QueryResult<Option<Choice>> {
    if sms.chat_number.is_some() {
        let offered = known.iter().map(|chat| chat.id).collect();
        return Ok(waiting.first().filter(|_| !known.is_empty()).map(|first| Choice {
            offered,
            chosen: None,
            at: first.received_at,
        }));
    }
    let row: Option<(SqlJson, Option<ConversationId>, Timestamp)> = sms_choices::table
        .find(sms.recipient_id)
        .select((sms_choices::offered, sms_choices::chosen, sms_choices::at))
        .first(conn)
        .await
        .optional()?;
    let Some((offered, chosen, at)) = row else { return Ok(None) };
    let offered = serde_json::from_value(offered.0)
        .map_err(|error| diesel::result::Error::DeserializationError(error.into()))?;
    Ok(Some(Choice { offered, chosen, at }))
}

async fn choose(conn: &mut Conn, sms: &SmsAnswerRow, choice: &Choice) -> QueryResult<usize> {
    if sms.chat_number.is_some() {
        return Ok(0);
    }
    let offered = SqlJson(serde_json::to_value(&choice.offered).expect("IDs serialize to JSON"));
    let values = (
        sms_choices::offered.eq(offered),
        sms_choices::chosen.eq(choice.chosen),
        sms_choices::at.eq(choice.at),
    );
    diesel::insert_into(sms_choices::table)
        .values((sms_choices::recipient_id.eq(sms.recipient_id), values.clone()))
        .on_conflict(sms_choices::recipient_id)
        .do_update()
        .set(values)
        .execute(conn)
        .await
}
