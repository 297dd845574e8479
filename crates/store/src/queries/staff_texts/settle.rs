//! Processes SMS replies from staff.

use std::slice::from_ref;
use std::time::Duration;

use deskbell_domain::staff_texts::{
    Decision, Doubt, NameOffer, Question, QuestionKind, Reason, ReplyAction, StaffTextState, ThreadState,
    is_same_text, may_address, should_ignore, without_addressee,
};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::settings;
use super::claim_by_phone::{ask_urgency, claim_unless_closed, dismiss, mark_not_urgent};
use super::conversations::conversation;
use super::forward_reply::forward;
use super::notices::recipient_activity;
use super::sms_threads::{Thread, save_state, take_daily_tip};
use super::team::recipients;
use super::{Conn, audit, events, mentions, notified_chats, stale_replies};
use crate::decision_log;
use crate::model::event::OutboxEvent;
use crate::model::staff_text::{SettleStaffText, SmsQuestion, StaffText, StaffTextOutcome, StaffTextRow};
use crate::run_query::RunQueryDsl;
use crate::schema::staff_texts;
use crate::statement_cache::Prepared;

/// Minimum time between receipts saying that attachments weren't delivered.
const ATTACHMENT_RECEIPT_COOLDOWN: Duration = Duration::from_secs(15 * 60);

/// Texts beyond this many within `RATE_WINDOW` get no receipt, to prevent auto-responder loops.
const RECEIPTS_MAX: i64 = 20;
const RATE_WINDOW: Duration = Duration::from_secs(10 * 60);

pub(crate) async fn pending_staff_texts(conn: &mut Conn, limit: i64) -> QueryResult<Vec<String>> {
    staff_texts::table
        .filter(staff_texts::state.eq(StaffTextState::New))
        .order((staff_texts::received_at, staff_texts::sid))
        .limit(limit)
        .select(staff_texts::sid)
        .load(conn)
        .await
}

pub(crate) async fn purge_staff_texts(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(staff_texts::table)
        .filter(staff_texts::state.eq(StaffTextState::Settled))
        .filter(staff_texts::received_at.lt(before))
        .execute(conn)
        .await
}

pub(crate) async fn settle_staff_text(
    conn: &mut Conn,
    sid: &str,
    options: &SettleStaffText<'_>,
) -> QueryResult<Option<(StaffText, Option<OutboxEvent>)>> {
    in_transaction!(conn, async |conn| {
        let unsettled =
            || staff_texts::table.find(sid).filter(staff_texts::state.ne(StaffTextState::Settled));
        let sender: Option<RecipientId> =
            unsettled().select(staff_texts::recipient_id).first(conn).await.optional()?;
        let Some(sender) = sender else { return Ok(None) };

        // The row lock serializes texts from the same phone.
        let Some(sender) = recipients::lock(conn, sender).await? else { return Ok(None) };
        let row = unsettled().select(StaffTextRow::as_select()).first(conn).await.optional()?;
        let Some(sms) = row else { return Ok(None) };

        let recent = if sms.is_held() {
            0
        } else {
            count_recent(conn, &sms).await? - allowance(conn, &sender, sms.received_at).await?
        };
        let mut reply = process(conn, sender, &sms, options).await?;
        reply.is_rate_limit_reached |= recent == RECEIPTS_MAX;
        decision_log::staff_text(sid, &reply);

        let (event, entry) = (options.describe)(&reply);
        let is_within_limit = recent <= RECEIPTS_MAX;
        let event = if is_within_limit { event } else { None };

        mentions::record(conn, &sms, &reply, event.as_ref().map(|event| event.id), options.clock.now())
            .await?;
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
async fn count_recent(conn: &mut Conn, sms: &StaffTextRow) -> QueryResult<i64> {
    let recent = staff_texts::table
        .filter(staff_texts::recipient_id.eq(sms.recipient_id))
        .filter(staff_texts::received_at.gt(sms.received_at.minus(RATE_WINDOW)))
        .filter(staff_texts::received_at.le(sms.received_at));
    match &sms.chat_number {
        Some(number) => recent.filter(staff_texts::chat_number.eq(number)).count().get_result(conn).await,
        None => recent.filter(staff_texts::chat_number.is_null()).count().get_result(conn).await,
    }
}

/// Acts on a new SMS as of its arrival, or on a held one as of now.
async fn process(
    conn: &mut Conn,
    sender: Recipient,
    sms: &StaffTextRow,
    options: &SettleStaffText<'_>,
) -> QueryResult<StaffText> {
    let now = options.clock.now();
    let text = sms.body.trim();
    let has_files = !sms.files.is_empty();
    let mut reply = StaffText {
        sender,
        outcome: StaffTextOutcome::Quiet,
        unsent: Vec::new(),
        offered_before: Vec::new(),
        number_to_send: None,
        named_chat: None,
        is_rate_limit_reached: false,
        leaves_emergency_unclaimed: false,
        is_in_thread: sms.chat_number.is_some(),
        is_keypress: sms.conversation_id.is_some(),
    };

    if let Some(stale) = stale_replies::from_sender_of(conn, sms, now).await? {
        mark_settled(conn, &stale.rows).await?;
        if !stale.quotes.is_empty() {
            reply.outcome = StaffTextOutcome::Declined(Reason::Stale(stale.cause));
        }
        return Ok(StaffText { unsent: stale.quotes, ..reply });
    }

    let as_of = if sms.is_held() { now } else { sms.received_at };
    let thread = Thread::load(conn, &reply.sender, sms, as_of, now).await?;
    if sms.is_held() {
        return apply(conn, &thread, sms, thread.decide(None), reply, options).await;
    }

    mark_settled(conn, from_ref(sms)).await?;
    let business_name = settings::settings(conn).await?.settings.business_name;
    let text = if should_ignore(text, &business_name) { "" } else { text };

    if let Some(chat) = sms.conversation_id {
        reply.outcome = claim_unless_closed(conn, &thread.chats, chat, sms.recipient_id, now).await?;
    } else if sms.has_other_media {
        // Always report an attachment whose text was lost with it.
        if !text.is_empty() || !follows_recent_attachment(conn, sms).await? {
            let customer = notified_chats::latest(conn, &thread.chats, sms.recipient_id).await?;
            reply.outcome = StaffTextOutcome::UnsupportedAttachment(customer);
        }
    } else if has_files || !text.is_empty() {
        let decision = thread.decide(Some((text, has_files)));
        return apply(conn, &thread, sms, decision, reply, options).await;
    }

    Ok(reply)
}

async fn apply(
    conn: &mut Conn,
    thread: &Thread,
    sms: &StaffTextRow,
    Decision { action, state, drops_held }: Decision<'_>,
    mut reply: StaffText,
    options: &SettleStaffText<'_>,
) -> QueryResult<StaffText> {
    let chats = &thread.chats;
    let sender = sms.recipient_id;
    let (dropped, held) = thread.held.split_at(if drops_held { thread.held.len() } else { 0 });
    save_state(conn, thread, sms, &state).await?;
    mark_settled(conn, dropped).await?;

    if let Some(question) = thread.state.question() {
        reply.offered_before = question.options.iter().flatten().copied().collect();
    }

    // A text that follows "Text 2 to send it" may be "Send it", so its sender hears that it didn't.
    let was_reported = thread.state.question().is_some_and(Question::is_reported);
    if !was_reported || matches!(action, ReplyAction::Forward { .. }) {
        reply.unsent = dropped.iter().map(StaffTextRow::label).collect();
    }

    reply.outcome = match action {
        ReplyAction::Ignore => StaffTextOutcome::Quiet,
        ReplyAction::Claim(chat) => {
            reply.unsent.extend(held.iter().map(StaffTextRow::label));
            reply.number_to_send = state.question().map(Question::yes_number);
            claim_unless_closed(conn, chats, chat, sender, options.clock.now()).await?
        }
        ReplyAction::Dismiss(chat) => dismiss(conn, chats, chat, options.clock.now()).await?,
        ReplyAction::AskUrgency(offer) => {
            ask_urgency(conn, chats, offer, sender, options.clock.now()).await?
        }
        ReplyAction::MarkNotUrgent(chat) => {
            mark_not_urgent(conn, chats, chat, sender, options.clock.now()).await?
        }
        ReplyAction::Forward { chat, text, needs_receipt } => {
            reply.unsent.retain(|unsent| !is_same_text(unsent, text));
            let needs_receipt = needs_receipt || !thread.held.is_empty();
            forward(conn, chats, chat, sender, &[(text, &sms.files)], options, needs_receipt).await?
        }
        ReplyAction::Select(chat) => send_held(conn, thread, chat, None, &mut reply, options).await?,
        ReplyAction::SelectAndName(chat) => {
            send_held(conn, thread, chat, thread.state.name_offer(), &mut reply, options).await?
        }
        ReplyAction::Ask { text, doubt } => {
            tracing::info!(recipient.id = %sender, sms.sid = %sms.sid, ?doubt, "asking about a staff text");

            let mut quoted: Vec<_> = held.iter().map(StaffTextRow::label).collect();
            if let Some(text) = text {
                let hold = (staff_texts::state.eq(StaffTextState::Held), staff_texts::body.eq(text));
                Prepared(diesel::update(staff_texts::table.find(&sms.sid)).set(hold)).execute(conn).await?;
                quoted.push(sms.files.with_localized_label("en", text));
            }

            let mut question = describe_question(conn, thread, sender, &state, quoted, doubt).await?;
            question.has_tip = text.is_some()
                && would_tip_help(thread, sms, &question)
                && take_daily_tip(conn, sms, options.clock.now()).await?;
            StaffTextOutcome::Question(question)
        }
        ReplyAction::Decline(reason) => {
            let is_command = reason == Reason::Discarded;
            if !is_command && !sms.is_held() {
                reply.unsent.push(sms.label());
            }
            reply.is_rate_limit_reached = reason != Reason::TooLate && state.is_last_dead_end();
            StaffTextOutcome::Declined(reason)
        }
    };
    Ok(reply)
}

/// The tip says to start with the customer's name. A per-chat number needs none.
fn would_tip_help(thread: &Thread, sms: &StaffTextRow, question: &SmsQuestion) -> bool {
    let names_a_customer =
        thread.chats.iter().any(|chat| may_address(&sms.body, chat.name.as_deref(), chat.phone.as_deref()));
    let has_tried_a_name = names_a_customer || matches!(question.doubt, Doubt::NoMatch(_));
    let has_other_offer = question.name_offer.is_some() || question.claim_offer.is_some();

    !has_tried_a_name && !has_other_offer && sms.chat_number.is_none()
}

/// Sends the texts that the open question is about.
async fn send_held(
    conn: &mut Conn,
    Thread { chats, state, held, .. }: &Thread,
    chat: ConversationId,
    accepted: Option<&NameOffer>,
    reply: &mut StaffText,
    options: &SettleStaffText<'_>,
) -> QueryResult<StaffTextOutcome> {
    mark_settled(conn, held).await?;

    let mut texts: Vec<_> = held.iter().map(|held| (&*held.body, &held.files)).collect();
    if let (Some(offer), Some((first, _))) = (accepted, texts.first_mut()) {
        *first = without_addressee(first);
        reply.named_chat = conversation::name_if_nameless(conn, chat, &offer.name).await?.then_some(chat);
    }

    let was_offered = state.question().is_some_and(|question| question.offers(chat));
    reply.leaves_emergency_unclaimed =
        chats.iter().any(|other| other.id != chat && other.was_shown && other.is_unclaimed_emergency);
    let needs_receipt = !was_offered || reply.leaves_emergency_unclaimed;
    forward(conn, chats, chat, reply.sender.id, &texts, options, needs_receipt).await
}

async fn describe_question(
    conn: &mut Conn,
    Thread { chats, .. }: &Thread,
    sender: RecipientId,
    state: &ThreadState,
    mut held: Vec<String>,
    doubt: Doubt,
) -> QueryResult<SmsQuestion> {
    let offered = if let ThreadState::Asking(question) = state { &question.options[..] } else { &[] };
    let mut options = Vec::new();
    for (number, id) in (1..).zip(offered) {
        if let Some(id) = id.filter(|id| chats.iter().any(|chat| chat.id == *id)) {
            options.extend(
                notified_chats::customer(conn, chats, id, sender).await?.map(|customer| (number, customer)),
            );
        }
    }

    let latest_id = notified_chats::latest_id(chats);
    let latest = match options.iter().find(|(_, customer)| Some(customer.conversation.id) == latest_id) {
        Some((_, already_loaded)) => Some(already_loaded.clone()),
        None => notified_chats::latest(conn, chats, sender).await?,
    };

    let name_offer = if options.is_empty() { None } else { state.name_offer().cloned() };
    if name_offer.is_some()
        && let Some(first) = held.first_mut()
    {
        *first = without_addressee(first).to_owned();
    }
    Ok(SmsQuestion {
        name_offer,
        claim_offer: state.question().and_then(|question| question.claim_offer),
        options,
        held,
        doubt,
        is_dismissal: state.question().is_some_and(|question| question.kind == QuestionKind::Dismissal),
        has_tip: false,
        latest,
    })
}

/// Clears the body: the text is either in the chat now or should not be kept.
async fn mark_settled(conn: &mut Conn, rows: &[StaffTextRow]) -> QueryResult<()> {
    for sms in rows {
        let settled = (staff_texts::state.eq(StaffTextState::Settled), staff_texts::body.eq(""));
        Prepared(diesel::update(staff_texts::table.find(&sms.sid)).set(settled)).execute(conn).await?;
    }
    Ok(())
}

/// Consecutive attachments get one reply, which also stops an auto-responder that sends them.
async fn follows_recent_attachment(conn: &mut Conn, sms: &StaffTextRow) -> QueryResult<bool> {
    let before = staff_texts::table
        .filter(staff_texts::recipient_id.eq(sms.recipient_id))
        .filter(staff_texts::has_picture.eq(true))
        .filter(staff_texts::sid.ne(&sms.sid))
        .filter(staff_texts::received_at.le(sms.received_at))
        .filter(staff_texts::received_at.gt(sms.received_at.minus(ATTACHMENT_RECEIPT_COOLDOWN)));
    diesel::select(diesel::dsl::exists(before)).get_result(conn).await
}
