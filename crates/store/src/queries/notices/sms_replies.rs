//! Processes SMS replies from staff.

use std::time::Duration;

use deskbell_domain::conversations::sms_replies::{
    Choice, NotifiedChat, Question, ReplyAction, ReplyContent, ReplyContext, ReplyRouter, parse,
};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::business::settings;
use super::claim_by_phone::{claim_chat, claim_unless_closed};
use super::forward_reply::forward;
use super::team::recipients;
use super::{Conn, audit, events, notified_chats, recipient_activity};
use crate::model::event::OutboxEvent;
use crate::model::sms_reply::{SettleSmsReply, SmsReply, SmsReplyOutcome, SmsReplyRow};
use crate::schema::{sms_answers, sms_choices};
use crate::sql::SqlJson;

/// Minimum time between receipts saying that attachments weren't delivered.
const ATTACHMENT_RECEIPT_COOLDOWN: Duration = Duration::from_secs(15 * 60);

/// Texts beyond this many within `RATE_WINDOW` get no receipt, to prevent auto-responder loops.
const RECEIPTS_MAX: i64 = 20;
const RATE_WINDOW: Duration = Duration::from_secs(10 * 60);

pub(crate) async fn pending_sms_replies(conn: &mut Conn, limit: i64) -> QueryResult<Vec<String>> {
    sms_answers::table
        .filter(sms_answers::state.eq("new"))
        .order((sms_answers::received_at, sms_answers::sid))
        .limit(limit)
        .select(sms_answers::sid)
        .load(conn)
        .await
}

pub(crate) async fn purge_sms_replies(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(sms_answers::table)
        .filter(sms_answers::state.ne("new"))
        .filter(sms_answers::received_at.lt(before))
        .execute(conn)
        .await
}

pub(crate) async fn settle_sms_reply(
    conn: &mut Conn,
    sid: &str,
    options: &SettleSmsReply<'_>,
) -> QueryResult<Option<(SmsReply, Option<OutboxEvent>)>> {
    in_transaction!(conn, async |conn| {
        let is_new = || sms_answers::table.find(sid).filter(sms_answers::state.eq("new"));
        let sender: Option<RecipientId> =
            is_new().select(sms_answers::recipient_id).first(conn).await.optional()?;
        let Some(sender) = sender else { return Ok(None) };
        // The row lock serializes texts from the same phone.
        let Some(sender) = recipients::lock(conn, sender).await? else { return Ok(None) };
        let row = is_new().select(SmsReplyRow::as_select()).first(conn).await.optional()?;
        let Some(sms) = row else { return Ok(None) };
        let recent = count_recent(conn, &sms).await? - allowance(conn, &sender, sms.received_at).await?;
        let reply = match sms.conversation_id {
            Some(chat) => claim_by_keypress(conn, sender, &sms, chat, options.clock.now()).await?,
            None => SmsReply {
                is_rate_limit_reached: recent == RECEIPTS_MAX,
                ..process(conn, sender, &sms, options).await?
            },
        };
        let (event, entry) = (options.describe)(&reply);
        let event = event.filter(|_| recent <= RECEIPTS_MAX);
        if let Some(event) = &event {
            events::insert_outbox(conn, event, options.clock.now(), options.lease_until).await?;
        }
        if let Some(entry) = &entry {
            audit::write_audit(conn, entry).await?;
        }
        Ok(Some((reply, event)))
    })
    .await
}

/// Texts that don't count toward the limit: two per customer reply, since choosing the customer takes
/// another.
async fn allowance(conn: &mut Conn, sender: &Recipient, now: Timestamp) -> QueryResult<i64> {
    let replies = recipient_activity::replies(conn, sender, now, RATE_WINDOW).await?.len();
    Ok(2 * i64::try_from(replies).unwrap_or(i64::MAX).min(RECEIPTS_MAX))
}

/// Recent texts from the phone in this thread, including this one.
async fn count_recent(conn: &mut Conn, sms: &SmsReplyRow) -> QueryResult<i64> {
    let recent = sms_answers::table
        .filter(sms_answers::recipient_id.eq(sms.recipient_id))
        .filter(sms_answers::received_at.gt(sms.received_at.minus(RATE_WINDOW)))
        .filter(sms_answers::received_at.le(sms.received_at));
    match &sms.chat_number {
        Some(number) => recent.filter(sms_answers::chat_number.eq(number)).count().get_result(conn).await,
        None => recent.filter(sms_answers::chat_number.is_null()).count().get_result(conn).await,
    }
}

/// Acts on the SMS, using the state as of its arrival, and updates its row.
async fn process(
    conn: &mut Conn,
    sender: Recipient,
    sms: &SmsReplyRow,
    options: &SettleSmsReply<'_>,
) -> QueryResult<SmsReply> {
    let now = sms.received_at;
    let business_name = settings::settings(conn).await?.settings.business_name;
    let waiting = waiting(conn, sms).await?;
    let (known, choice, context) = thread_state(conn, &sender, sms, &waiting).await?;
    let text: Vec<&str> = waiting.iter().map(|waiting| &*waiting.body).collect();
    let teammates = teammates(conn, sender.id).await?;
    let others = notified_chats::visible_on_phone(conn, &sender, now).await?;
    let phone = ReplyRouter {
        chats: &known,
        all_chats: &others,
        context: context.as_ref(),
        choice: choice.as_ref(),
        held: &text,
        teammates: &teammates,
        customers: &notified_chats::open_customer_names(conn).await?,
        now,
    };
    let meaning = phone.route(parse_content(sms, &business_name));
    let (to_forward, discarded): (Vec<_>, Vec<_>) = waiting
        .iter()
        .partition(|waiting| phone.should_keep_held(waiting.received_at, &waiting.body, &meaning));
    mark_settled(conn, &discarded).await?;
    let is_held = hold_or_settle(conn, sms, &meaning).await?;
    let outcome = match meaning {
        ReplyAction::Ignore | ReplyAction::Hold(_) => SmsReplyOutcome::Quiet,
        ReplyAction::Discard => SmsReplyOutcome::Discarded,
        // Always report an attachment whose text was lost with it.
        ReplyAction::Attachment
            if sms.body.trim().is_empty() && follows_recent_attachment(conn, sms).await? =>
        {
            SmsReplyOutcome::Quiet
        }
        ReplyAction::Attachment => {
            SmsReplyOutcome::UnsupportedAttachment(notified_chats::latest(conn, &known, sender.id).await?)
        }
        ReplyAction::NoChat => {
            save_choice(conn, sms, &Choice { offered: Vec::new(), chosen: None, at: now }).await?;
            SmsReplyOutcome::NoChat
        }
        ReplyAction::Ask(question) => {
            let asked = Choice { offered: question.offered.clone(), chosen: None, at: now };
            save_choice(conn, sms, &asked).await?;
            build_prompt(conn, &known, &question, sender.id, (is_held, &to_forward)).await?
        }
        ReplyAction::Forward { chat, text, needs_receipt, .. } => {
            forward(conn, &known, chat, (sender.id, &[(text, &sms.files)]), options, needs_receipt).await?
        }
        ReplyAction::Select(id) | ReplyAction::Claim(id) => {
            let offered = choice.map_or_else(|| vec![id], |choice| choice.offered);
            save_choice(conn, sms, &Choice { offered, chosen: Some(id), at: now }).await?;
            let held = to_forward.iter().map(|waiting| (&*waiting.body, &waiting.files));
            let texts: Vec<_> = held.chain((!sms.files.is_empty()).then_some(("", &sms.files))).collect();
            if texts.is_empty() {
                claim_chat(conn, &known, id, sender.id, options.clock.now()).await?
            } else {
                mark_settled(conn, &to_forward).await?;
                forward(conn, &known, id, (sender.id, &texts), options, true).await?
            }
        }
    };
    Ok(SmsReply {
        sender,
        outcome,
        discarded: discarded.len(),
        is_rate_limit_reached: false,
        is_in_thread: sms.chat_number.is_some(),
        is_keypress: false,
    })
}

/// Returns the candidate chats, the last prompt, and what the sender may be responding to.
async fn thread_state(
    conn: &mut Conn,
    sender: &Recipient,
    sms: &SmsReplyRow,
    waiting: &[SmsReplyRow],
) -> QueryResult<(Vec<NotifiedChat>, Option<Choice>, Option<ReplyContext>)> {
    let mut known =
        notified_chats::for_recipient(conn, sender, sms.chat_number.as_deref(), sms.received_at).await?;
    let choice = choice(conn, sms, &known, waiting).await?;
    if sms.chat_number.is_some() {
        return Ok((known, choice, None));
    }
    let history = recipient_activity::history_until(conn, sender, sms.received_at).await?;
    known.extend(notified_chats::from_other_channels(conn, sender, &history, &known, sms.received_at).await?);
    let context = ReplyContext::from_history(
        &history,
        choice.as_ref().filter(|choice| !choice.at.is_ahead_of(sms.received_at)),
    );
    Ok((known, choice, Some(context)))
}

/// Unlike texting "1", a keypress doesn't forward texts that are held for a choice.
async fn claim_by_keypress(
    conn: &mut Conn,
    sender: Recipient,
    keypress: &SmsReplyRow,
    chat: ConversationId,
    now: Timestamp,
) -> QueryResult<SmsReply> {
    let known = notified_chats::for_recipient(conn, &sender, None, keypress.received_at).await?;
    mark_settled(conn, &[keypress]).await?;
    save_choice(
        conn,
        keypress,
        &Choice { offered: vec![chat], chosen: Some(chat), at: keypress.received_at },
    )
    .await?;
    let outcome = claim_unless_closed(conn, &known, chat, sender.id, now).await?;
    Ok(SmsReply {
        sender,
        outcome,
        discarded: 0,
        is_rate_limit_reached: false,
        is_in_thread: false,
        is_keypress: true,
    })
}

fn parse_content<'a>(sms: &'a SmsReplyRow, business_name: &str) -> ReplyContent<'a> {
    match parse(&sms.body, business_name) {
        _ if sms.has_other_media => ReplyContent::Attachment,
        ReplyContent::Empty if !sms.files.is_empty() => ReplyContent::Text(""),
        content => content,
    }
}

async fn teammates(conn: &mut Conn, sender: RecipientId) -> QueryResult<Vec<String>> {
    let others = recipients::recipients(conn).await?.into_iter().filter(|person| person.id != sender);
    Ok(others.map(|person| person.name).collect())
}

/// The sender's earlier texts in this thread that are still held for a choice, oldest first.
async fn waiting(conn: &mut Conn, sms: &SmsReplyRow) -> QueryResult<Vec<SmsReplyRow>> {
    let asked: Vec<SmsReplyRow> = sms_answers::table
        .filter(sms_answers::recipient_id.eq(sms.recipient_id))
        .filter(sms_answers::state.eq("asked"))
        .order((sms_answers::received_at, sms_answers::sid))
        .select(SmsReplyRow::as_select())
        .load(conn)
        .await?;
    Ok(asked.into_iter().filter(|earlier| earlier.chat_number == sms.chat_number).collect())
}

/// Holds the text if the sender still has to pick a customer. Returns whether it was held.
async fn hold_or_settle(conn: &mut Conn, sms: &SmsReplyRow, meaning: &ReplyAction<'_>) -> QueryResult<bool> {
    let text = match meaning {
        ReplyAction::Hold(text) | ReplyAction::Ask(Question { text: Some(text), .. }) => text,
        ReplyAction::Ask(_) if !sms.files.is_empty() => "",
        _ => return mark_settled(conn, &[sms]).await.map(|_| false),
    };
    let held = (sms_answers::state.eq("asked"), sms_answers::body.eq(text));
    diesel::update(sms_answers::table.find(&sms.sid)).set(held).execute(conn).await.map(|_| true)
}

/// Clears the body: the text is either in the chat now or should not be kept.
async fn mark_settled(conn: &mut Conn, rows: &[&SmsReplyRow]) -> QueryResult<usize> {
    diesel::update(sms_answers::table)
        .filter(sms_answers::sid.eq_any(rows.iter().map(|sms| &sms.sid)))
        .set((sms_answers::state.eq("settled"), sms_answers::body.eq("")))
        .execute(conn)
        .await
}

/// Consecutive attachments get one reply, which also stops an auto-responder that sends them.
async fn follows_recent_attachment(conn: &mut Conn, sms: &SmsReplyRow) -> QueryResult<bool> {
    let before = sms_answers::table
        .filter(sms_answers::recipient_id.eq(sms.recipient_id))
        .filter(sms_answers::has_picture.eq(true))
        .filter(sms_answers::sid.ne(&sms.sid))
        .filter(sms_answers::received_at.le(sms.received_at))
        .filter(sms_answers::received_at.gt(sms.received_at.minus(ATTACHMENT_RECEIPT_COOLDOWN)));
    diesel::select(diesel::dsl::exists(before)).get_result(conn).await
}

async fn build_prompt(
    conn: &mut Conn,
    known: &[NotifiedChat],
    question: &Question<'_>,
    sender: RecipientId,
    (is_held, earlier): (bool, &[&SmsReplyRow]),
) -> QueryResult<SmsReplyOutcome> {
    let mut candidates = Vec::with_capacity(question.shown.len());
    for number in &question.shown {
        let id = question.offered[number - 1];
        candidates.extend(
            notified_chats::customer(conn, known, id, sender).await?.map(|customer| (*number, customer)),
        );
    }
    Ok(SmsReplyOutcome::NeedsChoice {
        candidates,
        held: earlier.len() + usize::from(is_held),
        earlier: earlier.first().map(|sms| sms.files.with_localized_label("en", &sms.body)),
        is_invalid_choice: question.wants_number_only,
        is_dropped: question.wants_number_only && !is_held,
    })
}

/// Only the main number's prompt is stored. A per-chat number has an implicit one-option prompt while texts
/// are held.
async fn choice(
    conn: &mut Conn,
    sms: &SmsReplyRow,
    known: &[NotifiedChat],
    waiting: &[SmsReplyRow],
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

async fn save_choice(conn: &mut Conn, sms: &SmsReplyRow, choice: &Choice) -> QueryResult<usize> {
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
