//! Loads the facts that decide a customer's automatic texts, and queues the texts that the domain chooses.

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::files::UploadState;
use deskbell_domain::conversations::markers::OPTED_OUT_PREFIX;
use deskbell_domain::conversations::recovery::Staleness;
use deskbell_domain::delivery::{DeliveryReason, SEND_DEADLINE};
use deskbell_domain::notice_facts::{Content, NoticeFacts, TextPurpose};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::offline_replies::automatic_texts::{
    AutomaticText, COOLDOWN, EarlierText, NewEmergency, OptOut, Situation,
};
use deskbell_domain::offline_replies::{TextConsent, UNSUPPORTED_ATTACHMENT};
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock, ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::auto_reply_rules;
use super::conversations::{auto_replies, conversation, handling, not_urgent, unanswered, urgent_offer};
use super::notices::enqueue::planning_context;
use super::notices::{last_restore, staff_reachability};
use super::{Conn, reachability};
use crate::model::conversation::{Conversation, Message};
use crate::model::delivery::FACTS_COLUMNS;
use crate::model::offline_reply::OfflineReplyRow;
use crate::run_query::RunQueryDsl;
use crate::schema::{customer_contacts, deliveries};

/// How many of the latest messages to check for refused files.
const MESSAGES_CHECKED: u16 = 20;

/// Has admin-api run [`plan`] for the chat, once it has a number.
pub(crate) async fn request(conn: &mut Conn, id: ConversationId) -> QueryResult<()> {
    diesel::update(reachability::row(id).filter(customer_contacts::phone.is_not_null()))
        .set(customer_contacts::has_new_text.eq(true))
        .execute(conn)
        .await
        .map(drop)
}

/// Called with the chat locked.
pub(crate) async fn plan(
    conn: &mut Conn,
    chat: &Conversation,
    row: &OfflineReplyRow,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    diesel::update(reachability::row(chat.id))
        .set(customer_contacts::has_new_text.eq(false))
        .execute(conn)
        .await?;

    // A text that was recovered after an outage or a restore is too old for an automatic response.
    let now = clock.now();
    let latest = latest_texts(conn, chat).await?;
    let restored_at = last_restore::restored_at(conn, now).await?;
    let is_stale = |text: &Message| Staleness::of(text.received_at(), restored_at, text.created_at).is_some();
    if latest.last().is_some_and(is_stale) {
        return Ok(());
    }

    let (rules, _) = auto_reply_rules::auto_reply_rules(conn, default_country).await?;
    let is_waiting = is_waiting(conn, chat, row, now).await?;
    let due_offer =
        if is_waiting { urgent_offer::due_text(conn, chat, &rules.settings, now).await? } else { None };
    let emergency = new_emergency(conn, chat, row, &rules.settings, now).await?;
    let may_mention_staff = due_offer.is_some() || emergency.is_some();
    let lowered_at = not_urgent::recently_lowered_at(conn, chat.id, now).await?;

    let earlier = earlier_texts(conn, chat.id, now).await?;
    let advice = earlier.iter().filter(|text| text.purpose.is_some_and(TextPurpose::is_safety_advice));
    let has_new_hazard = match advice.map(|text| text.at).max() {
        Some(at) => auto_replies::has_new_hazard(conn, chat.id, MessageChannel::Sms, at, now).await?,
        None => false,
    };

    let situation = Situation {
        rules: &rules,
        locale: chat.locale.as_deref().unwrap_or("en"),
        earlier,
        has_new_hazard,
        is_waiting,
        expects_text: expects_text(conn, chat.id, row).await?,
        messages: auto_replies::recent_visitor_messages(conn, chat, MessageChannel::Sms, lowered_at, now)
            .await?,
        lowered_at,
        opt_out: latest.iter().rev().filter(|text| !is_stale(text)).find_map(opt_out),
        file_refused_at: if chat.is_blocked { None } else { file_refused_at(&latest) },
        emergency,
        due_offer,
        can_notify_staff: may_mention_staff && staff_reachability::can_notify(conn).await?,
        now,
    };

    enqueue(conn, chat, row, situation.choose_texts(), clock, default_country).await
}

async fn is_waiting(
    conn: &mut Conn,
    chat: &Conversation,
    row: &OfflineReplyRow,
    now: Timestamp,
) -> QueryResult<bool> {
    let has_just_written = now.since(chat.last_message_at) < SEND_DEADLINE;
    let is_reply_on_its_way = row.check_at.is_some()
        && unanswered::last_reply(conn, chat.id).await?.is_some_and(|reply| reply.seq > row.planned_seq);

    Ok(chat.needs_reply_since().is_some() && has_just_written && !is_reply_on_its_way)
}

async fn expects_text(conn: &mut Conn, id: ConversationId, row: &OfflineReplyRow) -> QueryResult<bool> {
    let first_message = conversation::messages(conn, id, 0, 1).await?.messages.pop();
    let started_by_phone = first_message.is_some_and(|message| message.channel.is_phone());

    Ok(started_by_phone || row.consent() == Some(TextConsent::CallKey))
}

async fn earlier_texts(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<Vec<EarlierText>> {
    let texts: Vec<(Timestamp, NoticeFacts)> = deliveries::table
        .filter(deliveries::conversation_id.eq(id))
        .filter(deliveries::kind.eq_any(NoticeKind::TO_CUSTOMERS))
        .filter(deliveries::created_at.gt(now.minus(COOLDOWN)))
        .select((deliveries::created_at, FACTS_COLUMNS))
        .load(conn)
        .await?;

    Ok(texts.into_iter().map(|(at, facts)| EarlierText { at, purpose: facts.purpose() }).collect())
}

async fn new_emergency(
    conn: &mut Conn,
    chat: &Conversation,
    row: &OfflineReplyRow,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<Option<NewEmergency>> {
    let Some(waiting_since) = chat.open_wait() else { return Ok(None) };
    let Some(cause) = conversation::urgent_cause(conn, chat).await? else { return Ok(None) };

    let asked_for_texts = cause.is_call() && row.consent() == Some(TextConsent::CallKey);
    let expects_text = cause.channel == MessageChannel::Sms || asked_for_texts;
    // Otherwise, a teammate marked the chat urgent.
    let was_raised_by_customer = cause.is_urgent() && Some(cause.created_at) == chat.urgent_since;
    let is_unanswered = waiting_since <= cause.created_at;
    let is_recent = now.since(cause.created_at) < SEND_DEADLINE;
    if !(expects_text && was_raised_by_customer && is_unanswered && is_recent) {
        return Ok(None);
    }

    let lowered_at = handling::load(conn, chat, now).await?.marked_not_urgent_at;
    Ok(Some(NewEmergency {
        since: lowered_at.map_or(waiting_since, |at| at.max(waiting_since)),
        correction: not_urgent::correction_offer(conn, chat, MessageChannel::Sms, settings, now).await?,
    }))
}

/// The customer's latest texts and calls, oldest first.
async fn latest_texts(conn: &mut Conn, chat: &Conversation) -> QueryResult<Vec<Message>> {
    let after_seq = (chat.last_seq - i64::from(MESSAGES_CHECKED)).max(0);
    let mut latest = conversation::messages(conn, chat.id, after_seq, MESSAGES_CHECKED).await?.messages;
    latest.retain(|message| message.author == Author::Visitor && message.channel.is_phone());
    Ok(latest)
}

fn opt_out(text: &Message) -> Option<OptOut<'_>> {
    let words = text.body.strip_prefix(OPTED_OUT_PREFIX)?;
    Some(OptOut { at: text.received_at(), words })
}

fn file_refused_at(texts: &[Message]) -> Option<Timestamp> {
    let has_refused_file = |text: &&Message| {
        text.body.ends_with(UNSUPPORTED_ATTACHMENT)
            || text.files.iter().any(|file| file.content == UploadState::Rejected)
    };
    texts.iter().filter(has_refused_file).map(|text| text.created_at).max()
}

async fn enqueue(
    conn: &mut Conn,
    chat: &Conversation,
    row: &OfflineReplyRow,
    texts: Vec<AutomaticText>,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    if texts.is_empty() {
        return Ok(());
    }
    let setup = planning_context(conn, default_country).await?;
    if !setup.rules().texts_enabled() {
        return Ok(());
    }

    let phone = row.phone.as_deref();
    let is_confirmed = row.confirmed_at.is_some();
    for AutomaticText { purpose, body } in texts {
        let mut to = reachability::destination(conn, &setup, phone, None, Some(row)).await?;

        // An opt-out mustn't stop its own confirmation, nor a block the safety advice. The notifier checks the rest.
        let is_exempt = purpose.opted_out_at().is_some()
            || (purpose.is_safety_advice() && to == Err(DeliveryReason::Blocked));
        if is_exempt {
            to = setup.rules().destination(phone, None, &[]);
        }

        let facts = NoticeFacts::new(Content::AutomaticText { purpose, is_confirmed }, body);
        reachability::enqueue_delivery(conn, chat, NoticeKind::CustomerReceipt, facts, to, &setup, clock)
            .await?;
    }
    Ok(())
}
