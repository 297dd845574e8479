//! Processes SMS replies from staff.

use std::slice::from_ref;

use deskbell_domain::phone_auto_replies::should_ignore;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::staff_texts::outcome::{StaffText, StaffTextOutcome};
use deskbell_domain::staff_texts::receipt::{self, ATTACHMENT_RECEIPT_COOLDOWN, RATE_WINDOW, ReceiptQuota};
use deskbell_domain::staff_texts::{
    Command, Decision, Doubt, HeldTexts, Reason, ReplyAction, StaffTextState, is_same_text, route, tick,
    without_number,
};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{ConversationId, EventId, RecipientId, Timestamp};
use deskbell_events::admin::reply_receipt;
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::settings;
use super::forward_reply::{Forwarded, forward};
use super::notices::recipient_activity;
use super::sms_threads::{Thread, save_state, take_daily_tip};
use super::team::{recipients, users};
use super::{Conn, audit, commands, events, mentions, notified_chats, questions, stale_replies};
use crate::decision_log;
use crate::model::event::OutboxEvent;
use crate::model::staff_text::{SettleStaffText, SettledText, StaffTextRow};
use crate::run_query::RunQueryDsl;
use crate::schema::staff_texts;
use crate::statement_cache::Prepared;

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
) -> QueryResult<Option<SettledText>> {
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

        let settings = settings::settings(conn).await?.settings;
        let quota = receipt_quota(conn, &sender, &sms).await?;
        let mut settled = process(conn, sender, &sms, &settings, options).await?;
        settled.text.is_rate_limit_reached |= quota == ReceiptQuota::Last;
        decision_log::staff_text(sid, &settled.text);

        if quota != ReceiptQuota::UsedUp {
            settled.receipt = receipt_event(conn, &settled.text, &settings, options).await?;
        }

        let now = options.clock.now();
        mentions::record(conn, &sms, &settled.text, settled.receipt.as_ref().map(|event| event.id), now)
            .await?;
        if let Some(event) = &settled.receipt {
            events::insert_outbox(conn, event, now, options.lease_until).await?;
        }
        if let Some(entry) = settled.audit_entry(options.clock) {
            audit::write_audit(conn, &entry).await?;
        }

        Ok(Some(settled))
    })
    .await
}

async fn receipt_event(
    conn: &mut Conn,
    text: &StaffText,
    settings: &NotificationSettings,
    options: &SettleStaffText<'_>,
) -> QueryResult<Option<OutboxEvent>> {
    let clock = options.clock;
    let names = users::team_names(conn).await?;
    let business_clock = settings.clock(options.default_country, clock.now());

    let Some(receipt) = receipt::compose(text, &names, &business_clock) else { return Ok(None) };
    Ok(Some(reply_receipt(clock, EventId::mint(clock), text.sender.id, receipt, text.is_in_thread).into()))
}

/// A held text was counted when it arrived.
async fn receipt_quota(conn: &mut Conn, sender: &Recipient, sms: &StaffTextRow) -> QueryResult<ReceiptQuota> {
    if sms.is_held() {
        return Ok(ReceiptQuota::Available);
    }

    let texts = usize::try_from(count_recent(conn, sms).await?).unwrap_or(usize::MAX);
    let replies = recipient_activity::replies(conn, sender, sms.received_at, RATE_WINDOW).await?.len();
    Ok(ReceiptQuota::of(texts, replies))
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
    settings: &NotificationSettings,
    options: &SettleStaffText<'_>,
) -> QueryResult<SettledText> {
    let now = options.clock.now();
    let text = sms.body.trim();
    let has_files = !sms.files.is_empty();
    let mut reply = StaffText {
        sender,
        outcome: StaffTextOutcome::Quiet,
        unsent: Vec::new(),
        has_unsent_lines: false,
        offered_before: Vec::new(),
        open_question: None,
        is_rate_limit_reached: false,
        is_in_thread: sms.chat_number.is_some(),
        is_keypress: sms.conversation_id.is_some(),
    };

    if let Some(stale) = stale_replies::from_sender_of(conn, sms, now).await? {
        mark_settled(conn, &stale.rows).await?;
        if !stale.quotes.is_empty() {
            reply.outcome = StaffTextOutcome::Declined(Reason::Stale(stale.cause));
        }
        reply.unsent = stale.quotes;
        return Ok(SettledText { text: reply, messages: Vec::new(), receipt: None });
    }

    let as_of = if sms.is_held() { now } else { sms.received_at };
    let thread = Thread::load(conn, &reply.sender, &settings.business_name, sms, as_of, now).await?;
    if sms.is_held() {
        return apply(conn, &thread, sms, tick(&thread.as_sms_thread()), reply, options).await;
    }

    mark_settled(conn, from_ref(sms)).await?;
    let text = if should_ignore(text, &settings.business_name) { "" } else { text };

    if let Some(chat) = sms.conversation_id {
        reply.outcome =
            commands::run(conn, &thread.as_sms_thread(), Command::Claim, chat, sms.recipient_id, now).await?;
    } else if sms.has_other_media {
        // Always report an attachment whose text was lost with it.
        if !text.is_empty() || !follows_recent_attachment(conn, sms).await? {
            let customer = notified_chats::latest(conn, &thread.chats, sms.recipient_id).await?;
            reply.outcome = StaffTextOutcome::UnsupportedAttachment(customer);
        }
    } else if has_files || !text.is_empty() {
        let decision = route(&thread.as_sms_thread(), text, has_files);
        return apply(conn, &thread, sms, decision, reply, options).await;
    }

    Ok(SettledText { text: reply, messages: Vec::new(), receipt: None })
}

async fn apply(
    conn: &mut Conn,
    thread: &Thread,
    sms: &StaffTextRow,
    Decision { action, state, held, has_unsent_lines }: Decision<'_>,
    mut reply: StaffText,
    options: &SettleStaffText<'_>,
) -> QueryResult<SettledText> {
    let chats = &thread.chats;
    let sender = sms.recipient_id;
    let now = options.clock.now();

    let (dropped, kept) = thread.held.split_at(if held == HeldTexts::Drop { thread.held.len() } else { 0 });
    save_state(conn, sms, &state).await?;
    mark_settled(conn, dropped).await?;
    reply.unsent = dropped.iter().map(StaffTextRow::label).collect();
    reply.has_unsent_lines = has_unsent_lines;
    reply.offered_before = thread.state.question().map_or_default(|question| question.options.clone());

    let mut quoted: Vec<_> = kept.iter().map(StaffTextRow::label).collect();
    let mut doubt = (held == HeldTexts::AskAgain).then_some(Doubt::StillHeld);
    let mut holds_this_text = false;
    let mut messages = Vec::new();

    reply.outcome = match action {
        ReplyAction::Ignore => StaffTextOutcome::Quiet,
        ReplyAction::Run(command, chat) => {
            commands::run(conn, &thread.as_sms_thread(), command, chat, sender, now).await?
        }
        ReplyAction::AskForName(command, ids) => StaffTextOutcome::NeedsName(
            questions::which_chat(conn, thread, sender, command, &ids, now).await?,
        ),
        ReplyAction::Forward { chat, text, without_name, needs_receipt } => {
            reply.unsent.retain(|unsent| !is_same_text(unsent, text) && !is_same_text(unsent, without_name));
            let needs_receipt = needs_receipt || !thread.held.is_empty();
            let forwarded =
                forward(conn, chats, chat, sender, &[(text, &sms.files)], options, needs_receipt).await?;
            messages = forwarded.messages;
            forwarded.outcome
        }
        ReplyAction::Select(chat) => {
            let forwarded = send_held(conn, thread, chat, sender, options).await?;
            messages = forwarded.messages;
            forwarded.outcome
        }
        ReplyAction::Ask { text, doubt: reason } => {
            if let Some(text) = text {
                let hold = (staff_texts::state.eq(StaffTextState::Held), staff_texts::body.eq(text));
                Prepared(diesel::update(staff_texts::table.find(&sms.sid)).set(hold)).execute(conn).await?;
                quoted.push(sms.files.with_localized_label("en", text));
                holds_this_text = true;
            }
            doubt = Some(reason);
            StaffTextOutcome::Quiet
        }
        ReplyAction::Decline(reason) => {
            if !reason.is_addressed_to_deskbell() && !sms.is_held() {
                reply.unsent.push(sms.label());
            }
            reply.is_rate_limit_reached = state.is_last_dead_end();
            StaffTextOutcome::Declined(reason)
        }
    };

    if let (Some(question), Some(doubt)) = (state.question(), doubt) {
        let mut question = questions::who_gets(conn, thread, sender, question, quoted, doubt).await?;
        question.has_tip = holds_this_text
            && question.would_tip_help(&thread.as_sms_thread(), &sms.body)
            && take_daily_tip(conn, sms, now).await?;
        question.can_pass =
            holds_this_text && questions::may_be_refusal(conn, &question, sender, now).await?;
        reply.open_question = Some(question);
    }
    Ok(SettledText { text: reply, messages, receipt: None })
}

/// Sends the texts that the open question is about.
async fn send_held(
    conn: &mut Conn,
    thread: &Thread,
    chat: ConversationId,
    sender: RecipientId,
    options: &SettleStaffText<'_>,
) -> QueryResult<Forwarded> {
    let Thread { chats, held, .. } = thread;
    mark_settled(conn, held).await?;

    let Some(chosen) = chats.iter().find(|known| known.id == chat) else {
        return Ok(Forwarded { outcome: StaffTextOutcome::Declined(Reason::NoChat), messages: Vec::new() });
    };
    let texts: Vec<_> = held.iter().map(|held| (without_number(&held.body, chosen), &held.files)).collect();

    let is_confirmed = thread.as_sms_thread().should_confirm_answer(chat);
    forward(conn, chats, chat, sender, &texts, options, is_confirmed).await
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
