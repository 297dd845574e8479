//! Texts a customer first. The text is stored as a reply, so it's sent and followed up like any other.

use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::conversations::expiry::THREAD_TIMEOUT;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::conversations::visitor_name::sms_sender_name;
use deskbell_domain::conversations::{ConversationStatus, ReplySource};
use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::offline_replies::chat_matching::chat_for_text;
use deskbell_domain::offline_replies::{REPLY_WINDOW, SentText, asleep_until, check_receipt_limit};
use deskbell_domain::phone::{Country, extract_number};
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ClientMessageId, ConversationId, ManualClock, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::widget_settings;
use super::conversations::{chat_extras, conversation, customer_matching, handling, lifecycle, unanswered};
use super::notices::enqueue::planning_context;
use super::offline_replies::customer_texts::{chats_bound_to, chats_with_entered_number};
use super::offline_replies::{consent, reachability, reply_visibility, send_checks, unseen_replies};
use super::{Conn, lock_name, replies, staff_changes};
use crate::model::conversation::{Conversation, ConversationChange, Message, NewReply};
use crate::model::new_text::{NewText, NewTextOutcome, TextPreview};
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, customer_texts, messages};

/// A short text with its link and opt-out notice.
const TYPICAL_SEGMENTS: u32 = 2;

pub(crate) async fn preview_new_text(
    conn: &mut Conn,
    phone: &str,
    default_country: Country,
    now: Timestamp,
) -> QueryResult<TextPreview> {
    let setup = planning_context(conn, default_country).await?;
    let chat = own_chat(conn, phone, now).await?;
    let row = reachability::rows(conn, chat.iter().map(|chat| chat.id).collect()).await?.pop();
    let wrote_at = match &chat {
        Some(chat) => unseen_replies::visitor_location(conn, chat.id, now).await?.wrote_at,
        None => Timestamp::default(),
    };

    let mut history = send_checks::history(conn, vec![phone.to_owned()], now).await?;
    let has_consent = row.is_some_and(|row| {
        let is_refused = setup.rules().consent_refusal(Some(phone), row.consent_record()).is_some();
        history.confirmed.iter().any(|confirmed| confirmed == phone) && !is_refused
    });
    history.confirmed.push(phone.to_owned());

    let is_urgent = chat.as_ref().is_some_and(|chat| chat.is_urgent(now));
    let held_until = if is_urgent { None } else { asleep_until(wrote_at, &setup.settings, now) };
    let text = SentText {
        phone: phone.to_owned(),
        is_confirmed: true,
        segments: TYPICAL_SEGMENTS,
        at: held_until.unwrap_or(now),
    };

    let is_unprompted = now.since(wrote_at) > REPLY_WINDOW;
    let destination_refusal = reachability::destination(conn, &setup, Some(phone), None, None).await?.err();
    let forecast_refusal = setup.rules().forecast(Some(phone), None, &[], &history, text.at).err();
    let limit_refusal = if is_unprompted {
        let gets_emergency_share = false;
        check_receipt_limit(&text, gets_emergency_share, &history.sent, &setup.settings).err()
    } else {
        None
    };
    let refusal = destination_refusal.or(forecast_refusal).or(limit_refusal);

    Ok(TextPreview { chat, needs_consent: !has_consent, refusal, held_until })
}

pub(crate) async fn open_chat_with_number(
    conn: &mut Conn,
    phone: &str,
    default_country: Country,
    now: Timestamp,
) -> QueryResult<Option<Conversation>> {
    match chats_with_entered_number(conn, phone, now.minus(THREAD_TIMEOUT), default_country).await?[..] {
        [latest, ..] => conversation::conversation(conn, latest.id).await,
        [] => Ok(None),
    }
}

pub(crate) async fn send_new_text(conn: &mut Conn, text: &NewText) -> QueryResult<NewTextOutcome> {
    let phone = text.phone.as_e164();
    let now = text.reply.now;

    in_transaction!(conn, async |conn| {
        lock_name(conn, phone).await?;
        if let Some(outcome) = earlier_outcome(conn, text).await? {
            return Ok(outcome);
        }

        // Checked before the chats, since a text leaves the queue only once its chat can be found.
        let is_writing = has_queued_text(conn, phone, now).await?;
        let preview = preview_new_text(conn, phone, text.default_country, now).await?;
        if let Some(reason) = preview.refusal {
            return Ok(NewTextOutcome::Refused(reason));
        }
        if preview.chat.is_none() && is_writing {
            return Ok(NewTextOutcome::Busy);
        }
        if preview.needs_consent && text.consent.is_none() {
            return Ok(NewTextOutcome::Refused(DeliveryReason::NoConsent));
        }

        let id = match preview.chat {
            Some(chat) => chat.id,
            None => create_chat(conn, text).await?,
        };
        Ok(add_to_chat(conn, id, text).await?.map_or(NewTextOutcome::Busy, NewTextOutcome::Created))
    })
    .await
}

/// The chat that the number's texts would go to, among those whose replies only its owner can read.
async fn own_chat(conn: &mut Conn, phone: &str, now: Timestamp) -> QueryResult<Option<Conversation>> {
    let is_sender_blocked = false;
    let mut candidates = chats_bound_to(conn, phone, is_sender_blocked, now).await?;
    let rows = reachability::rows(conn, candidates.iter().map(|chat| chat.id).collect()).await?;
    let mut private = reply_visibility::text_only_chats(conn, &rows).await?;
    for row in rows.iter().filter(|row| row.corrections == 0) {
        private.extend(
            chat_extras::chat_source(conn, row.conversation_id)
                .await?
                .is_phone()
                .then_some(row.conversation_id),
        );
    }
    candidates.retain(|chat| private.contains(&chat.id));
    let Some(id) = chat_for_text(&candidates, now) else { return Ok(None) };
    conversation::conversation(conn, id).await
}

async fn earlier_outcome(conn: &mut Conn, text: &NewText) -> QueryResult<Option<NewTextOutcome>> {
    let earlier: Option<(Message, Option<String>)> = messages::table
        .inner_join(conversations::table)
        .filter(
            messages::client_message_id
                .eq(text.reply.client_message_id)
                .and(messages::author_id.is_not_null()),
        )
        .select((Message::as_select(), conversations::phone))
        .first(conn)
        .await
        .optional()?;

    Ok(earlier.map(|(message, typed)| {
        let phone = typed.and_then(|typed| extract_number(&typed, text.phone.country()?));
        let is_same = message.has_content(&text.reply.body, &text.reply.files)
            && phone.as_deref() == Some(text.phone.as_e164());
        if is_same { NewTextOutcome::Duplicate(message) } else { NewTextOutcome::Conflict }
    }))
}

/// A call that's still in progress doesn't count.
async fn has_queued_text(conn: &mut Conn, phone: &str, now: Timestamp) -> QueryResult<bool> {
    let is_due = customer_texts::due_at.is_null().or(customer_texts::due_at.le(now));
    Ok(customer_texts::table
        .filter(customer_texts::phone.eq(phone).and(is_due))
        .count()
        .get_result::<i64>(conn)
        .await?
        > 0)
}

async fn create_chat(conn: &mut Conn, text: &NewText) -> QueryResult<ConversationId> {
    let id = text.reply.conversation_id;
    let phone = text.phone.as_e164();
    let now = text.reply.now;
    let known_name = customer_matching::name_for_number(conn, phone).await?;
    let chat = (
        conversations::id.eq(id),
        conversations::start_client_message_id.eq(ClientMessageId::mint(&ManualClock::new(now))),
        conversations::token_hash.eq(TokenHash::NONE.as_bytes().to_vec()),
        conversations::status.eq(ConversationStatus::Open),
        conversations::name.eq(text.name.clone().unwrap_or(known_name)),
        conversations::phone.eq(phone),
        conversations::locale.eq(widget_settings::widget_settings_section(conn).await?.0.widget.locale),
        conversations::created_at.eq(now),
        conversations::last_seq.eq(0),
        conversations::last_message_at.eq(now),
        conversations::reminders_sent.eq(0),
    );
    diesel::insert_into(conversations::table).values(chat).execute(conn).await?;

    chat_extras::set_source(conn, id, ChatSource::Staff).await?;
    reachability::ensure(conn, id, 0).await?;
    reachability::bind_phone(conn, id, phone, now).await?;
    Ok(id)
}

/// `None` if the chat was just deleted or given another number.
async fn add_to_chat(conn: &mut Conn, id: ConversationId, text: &NewText) -> QueryResult<Option<Message>> {
    let phone = text.phone.as_e164();
    let now = text.reply.now;
    let locked = reachability::lock(conn, id).await?;
    let Some((chat, row)) = locked.filter(|(_, row)| row.phone.as_deref() == Some(phone)) else {
        return Ok(None);
    };

    if let Some(entry) = &text.consent {
        consent::record_by_staff(conn, &row, phone, entry).await?;
    }

    let lacks_real_name = chat.name.as_ref().is_none_or(|name| *name == sms_sender_name(phone));
    if text.name.is_some() && lacks_real_name {
        diesel::update(conversations::table.find(id))
            .set(conversations::name.eq(&text.name))
            .execute(conn)
            .await?;
    }

    let reply = NewReply { conversation_id: id, source: text.source, ..text.reply.clone() };
    if !chat.state().is_answered_by_new_text(text.source, now) {
        return replies::append_keeping_wait(conn, &reply).await;
    }

    let unannounced = unanswered::unseen_by_phone(conn, &chat, now).await?;
    let handling_before = handling::load(conn, &chat, now).await?;

    let is_closed = chat.status == ConversationStatus::Closed;
    let change = if is_closed {
        ConversationChange::Assign(text.sender)
    } else {
        ConversationChange::claim(text.sender)
    };
    staff_changes::change(conn, id, change, now).await?;

    let message = replies::append_reply(conn, &reply).await?;
    replies::resume_wait(conn, &unannounced, now).await?;
    if text.source != ReplySource::Person {
        lifecycle::lock_and_apply(conn, id, Event::ScriptTexted { handling_before }, now).await?;
    }

    Ok(message)
}
