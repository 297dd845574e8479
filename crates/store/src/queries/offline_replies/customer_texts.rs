//! Queues incoming customer texts for chat-api, because the notifier can't write to chats.

use std::time::Duration;

use deskbell_domain::auto_replies::offer_timing::TEXT_OFFER_COOLDOWN;
use deskbell_domain::conversations::emergency::stays_urgent;
use deskbell_domain::conversations::expiry::{LastActivity, THREAD_TIMEOUT};
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::conversations::{ConversationStatus, TextPrivacy};
use deskbell_domain::incoming_calls::CALL_TIME_LIMIT;
use deskbell_domain::offline_replies::chat_matching::{Candidate, chat_for_text};
use deskbell_domain::offline_replies::consent_rules::{
    ConsentChange, ConsentEvent, may_declining_caller_join,
};
use deskbell_domain::offline_replies::{OfflineReplyPolicy, TextConsent, message_from_sms};
use deskbell_domain::phone::Country;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{ClientMessageId, ConversationId, ManualClock, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::{settings, widget_settings};
use super::conversations::{blocking, chat_extras, conversation, lifecycle, not_urgent, unanswered};
use super::notices::budgets;
use super::{Conn, automatic_texts, consent, files, lock_name, reachability, suppressions};
use crate::model::conversation::Message;
use crate::model::offline_reply::{InboundText, OfflineReplyRow, TextedChat};
use crate::model::staff_text::InboundSms;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, customer_contacts, customer_texts, recipients, visitor_keys};

/// Maximum chats to compare with the sender's number.
const CANDIDATES_MAX: i64 = 500;

/// Returns false if the SMS is empty or not from a customer.
pub(crate) async fn enqueue(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    let accepts_files = !sms.media.is_empty()
        && !widget_settings::widget_settings_section(conn).await?.0.widget.refuses_files;
    let attachments = if accepts_files { files::mms::attachments_for(sms) } else { Attachments::default() };
    let has_others = if accepts_files {
        attachments.len() < sms.media.len()
    } else {
        sms.media.iter().any(|part| part.needs_file())
    };
    let Some(body) = message_from_sms(sms.from, sms.body, &attachments, has_others) else { return Ok(false) };

    let listed = recipients::table.filter(recipients::phone.eq(sms.from));
    if diesel::select(diesel::dsl::exists(listed)).get_result(conn).await? {
        return Ok(false);
    }

    files::mms::insert_pending(conn, sms, &attachments).await?;
    let text = (
        customer_texts::files.eq(attachments.to_json()),
        customer_texts::id.eq(ClientMessageId::mint(&ManualClock::new(sms.received_at))),
        customer_texts::phone.eq(sms.from),
        customer_texts::body.eq(body.into_string()),
        customer_texts::received_at.eq(sms.received_at),
    );
    Ok(diesel::insert_into(customer_texts::table).values(text).execute(conn).await? > 0)
}

pub(crate) async fn inbound_texts(
    conn: &mut Conn,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<InboundText>> {
    // A later due time was set by a clock that ran ahead.
    let upcoming = (now.plus(Duration::from_micros(1)), now.plus(CALL_TIME_LIMIT + CLOCK_SKEW_MAX));
    // After an outage, someone who is writing now goes ahead of the backlog. Their own texts stay in order.
    let recent = diesel::alias!(customer_texts as recent);
    let active_senders = recent
        .filter(recent.field(customer_texts::received_at).gt(now.minus(Duration::from_mins(1))))
        .select(recent.field(customer_texts::phone));

    customer_texts::table
        .filter(
            customer_texts::due_at.is_null().or(customer_texts::due_at.not_between(upcoming.0, upcoming.1)),
        )
        .order((
            customer_texts::phone.ne_all(active_senders),
            customer_texts::received_at,
            customer_texts::id,
        ))
        .limit(limit)
        .select(InboundText::as_select())
        .load(conn)
        .await
}

pub(crate) async fn find_chat_for_text(
    conn: &mut Conn,
    text: &InboundText,
    default_country: Country,
) -> QueryResult<Option<TextedChat>> {
    if text.phone.is_empty() {
        return Ok(None);
    }

    // Waits for a teammate who is starting a chat with this number. Anyone later sees this text in the queue.
    lock_name(conn, &text.phone).await?;

    let is_call_without_consent = text.is_call() && !text.is_answered_call() && text.consent_at.is_none();
    let found =
        chat_for_number(conn, &text.phone, is_call_without_consent, default_country, text.received_at)
            .await?;
    let Some(id) = found else { return Ok(None) };
    texted_chat(conn, id, text).await
}

pub(crate) async fn find_blocked_chat_for_text(
    conn: &mut Conn,
    text: &InboundText,
) -> QueryResult<Option<TextedChat>> {
    let Some(id) = blocking::blocked_chat_of(conn, &text.phone).await? else { return Ok(None) };
    texted_chat(conn, id, text).await
}

async fn texted_chat(
    conn: &mut Conn,
    id: ConversationId,
    text: &InboundText,
) -> QueryResult<Option<TextedChat>> {
    let row = reachability::rows(conn, vec![id]).await?.pop();
    let replied_at = unanswered::last_reply(conn, id).await?.map(|reply| reply.created_at);
    let lowered_at = not_urgent::recently_lowered_at(conn, id, text.received_at).await?;

    let Some(token_hash) = conversation::token_hash(conn, id).await? else { return Ok(None) };

    let started_by_sender = chat_extras::chat_source(conn, id).await?.is_phone()
        && row.as_ref().is_none_or(|row| row.corrections == 0);
    let privacy = if started_by_sender { TextPrivacy::Shown } else { TextPrivacy::Withheld };

    let offered_at = row.as_ref().and_then(|row| row.urgent_offered_at);
    let has_urgent_offer = offered_at.is_some_and(|at| {
        let is_since_lowering = lowered_at.is_none_or(|lowered_at| at > lowered_at);
        is_since_lowering && text.received_at.since(at) < TEXT_OFFER_COOLDOWN
    });

    Ok(Some(TextedChat {
        id,
        has_urgent_offer,
        was_lowered: lowered_at.is_some(),
        replied_at,
        token_hash,
        privacy,
        texted_at: row.and_then(|row| row.texted_at),
    }))
}

/// Whether a call from this number would join a chat that allows texts, even if the caller doesn't press 1.
pub(crate) async fn is_texted_without_key(
    conn: &mut Conn,
    phone: &str,
    texting: &OfflineReplyPolicy<'_>,
    now: Timestamp,
) -> QueryResult<bool> {
    let is_call_without_consent = true;
    let joined = chat_for_number(conn, phone, is_call_without_consent, texting.default_country, now).await?;
    let Some(id) = joined else { return Ok(false) };

    let activity = (conversations::last_message_at, conversations::closed_at, conversations::is_blocked);
    let activity = conversations::table.find(id).select(activity).first(conn).await.optional()?;
    let starts_new_chat = activity.is_none_or(|(last_message_at, closed_at, is_blocked)| {
        LastActivity { last_message_at, closed_at, is_blocked }.has_expired(now)
    });
    if starts_new_chat {
        return Ok(false);
    }

    let row = reachability::rows(conn, vec![id]).await?.pop();
    let consent = row.as_ref().map_or_default(OfflineReplyRow::consent_record);
    Ok(texting.consent_refusal(Some(phone), consent).is_none())
}

/// The chat that a text or call from this number joins.
async fn chat_for_number(
    conn: &mut Conn,
    phone: &str,
    is_call_without_consent: bool,
    default_country: Country,
    at: Timestamp,
) -> QueryResult<Option<ConversationId>> {
    let since = at.minus(THREAD_TIMEOUT);
    // Typing a number into a chat that gets blocked must not silence the number's owner.
    let is_sender_blocked = blocking::is_number_blocked(conn, phone).await?;
    // Whoever reported a wrong number mustn't land in the chat of someone who mistyped it again.
    let is_stranger = suppressions::has_reported_wrong_number(conn, phone).await?;
    let mut candidates = if is_sender_blocked || is_stranger {
        Vec::new()
    } else {
        chats_with_entered_number(conn, phone, since, default_country).await?
    };
    candidates.extend(chats_bound_to(conn, phone, is_sender_blocked, at).await?);

    if is_call_without_consent {
        let rows = reachability::rows(conn, candidates.iter().map(|chat| chat.id).collect()).await?;
        let choices: Vec<_> = rows.iter().filter_map(OfflineReplyRow::consent).collect();
        candidates.retain(|chat| {
            let row = rows.iter().find(|row| row.conversation_id == chat.id);
            may_declining_caller_join(row.and_then(OfflineReplyRow::consent), &choices)
        });
    }
    Ok(chat_for_text(&candidates, at))
}

/// The chats that recently texted this number, or got a text or call from it.
pub(crate) async fn chats_bound_to(
    conn: &mut Conn,
    phone: &str,
    is_sender_blocked: bool,
    at: Timestamp,
) -> QueryResult<Vec<Candidate>> {
    let bound: Vec<(OfflineReplyRow, ConversationStatus, Option<Timestamp>, Timestamp)> =
        customer_contacts::table
            .inner_join(conversations::table.on(conversations::id.eq(customer_contacts::conversation_id)))
            .filter(
                customer_contacts::phone
                    .eq(phone)
                    .and(customer_contacts::texted_at.gt(at.minus(THREAD_TIMEOUT))),
            )
            .filter(conversations::is_blocked.eq_any([false, is_sender_blocked]))
            .order(customer_contacts::texted_at.desc())
            .limit(CANDIDATES_MAX)
            .select((
                OfflineReplyRow::as_select(),
                conversations::status,
                conversations::urgent_since,
                conversations::last_message_at,
            ))
            .load(conn)
            .await?;

    // Links are created at send time. Use them so that an unsent text can't divert replies from another chat.
    let links: Vec<(ConversationId, Option<Timestamp>)> = visitor_keys::table
        .filter(
            visitor_keys::conversation_id
                .eq_any(bound.iter().map(|(row, ..)| row.conversation_id).collect::<Vec<_>>()),
        )
        .filter(visitor_keys::phone.eq(phone))
        .filter(visitor_keys::created_at.le(at.plus(CLOCK_SKEW_MAX)))
        .group_by(visitor_keys::conversation_id)
        .select((visitor_keys::conversation_id, diesel::dsl::max(visitor_keys::created_at)))
        .load(conn)
        .await?;

    let candidates = bound.into_iter().map(|(row, status, urgent_since, last_message_at)| {
        let has_called = row.consent().is_some_and(|consent| TextConsent::BY_CALL.contains(&consent));
        let is_number_trusted = row.confirmed_at.is_some() || has_called || row.has_staff_consent(phone);
        let link_sent_at = links.iter().find(|(id, _)| *id == row.conversation_id).and_then(|(_, at)| *at);
        let called_at = if has_called { row.texted_at } else { None };

        Candidate {
            id: row.conversation_id,
            is_emergency: is_number_trusted && urgent_since.is_some_and(|since| stays_urgent(since, at)),
            is_open: status != ConversationStatus::Closed,
            texted_at: link_sent_at.max(row.confirmed_at).max(called_at),
            last_message_at,
        }
    });
    Ok(candidates.collect())
}

/// Returns open chats where this number was entered. Empty if it can't be texted, since replies wouldn't
/// arrive.
pub(crate) async fn chats_with_entered_number(
    conn: &mut Conn,
    phone: &str,
    since: Timestamp,
    default_country: Country,
) -> QueryResult<Vec<Candidate>> {
    let settings = &settings::settings(conn).await?.settings;
    let sender = budgets::announced(conn).await?;
    let texting = OfflineReplyPolicy { settings, default_country, sender, email: None, recipients: &[] };

    let chats: Vec<(ConversationId, Option<String>, Timestamp)> = conversations::table
        .filter(
            conversations::status
                .eq_any(ConversationStatus::NOT_CLOSED)
                .and(conversations::last_message_at.gt(since)),
        )
        .filter(conversations::phone.is_not_null())
        .filter(conversations::known_phone.is_null().or(conversations::known_phone.eq(phone)))
        .order(conversations::last_message_at.desc())
        .limit(CANDIDATES_MAX)
        .select((conversations::id, conversations::phone, conversations::last_message_at))
        .load(conn)
        .await?;

    // Parsing a number is slow, so its last digits are compared first.
    let suffix = phone.get(phone.len().saturating_sub(4)..).unwrap_or_default();
    let may_match =
        |typed: &str| !typed.is_ascii() || typed.replace(|c: char| !c.is_ascii_digit(), "").contains(suffix);
    let is_same_number =
        |typed: &str| texting.textable_number(Some(typed)).is_ok_and(|number| number.as_e164() == phone);
    let same = chats.into_iter().filter(|(_, typed, _)| {
        typed.as_deref().is_some_and(|typed| may_match(typed) && is_same_number(typed))
    });

    Ok(same
        .map(|(id, _, last_message_at)| Candidate {
            id,
            is_open: true,
            is_emergency: false,
            texted_at: None,
            last_message_at,
        })
        .collect())
}

pub(crate) async fn settle_text(
    conn: &mut Conn,
    text: &InboundText,
    message: &Message,
    now: Timestamp,
) -> QueryResult<()> {
    let id = message.conversation_id;
    in_transaction!(conn, async |conn| {
        if !text.phone.is_empty()
            && let Some((chat, row)) = reachability::lock(conn, id).await?
        {
            files::mms::attach(conn, message, now).await?;
            let should_bind = row.phone.as_ref().is_none_or(|phone| text.is_call() && *phone == text.phone);
            if should_bind {
                reachability::bind_phone(conn, id, &text.phone, text.received_at).await?;
            }

            // Caller IDs can be forged, so a call doesn't confirm the number.
            let event = if text.is_call() {
                ConsentEvent::Called { agreed_at: text.consent_at, is_first_message: message.seq == 1 }
            } else {
                reachability::confirm_phone(conn, id, &text.phone, now).await?;
                ConsentEvent::Texted
            };
            let change = consent::apply(conn, &row, event, &text.phone, text.received_at).await?;
            let is_first_text = !text.is_call() && row.confirmed_at.is_none();
            if (change != ConsentChange::Keep || is_first_text) && row.has_reply_without_consent() {
                lifecycle::apply(conn, &chat, Event::TextsAllowed, now).await?;
            }

            if !text.is_call() || text.consent_at.is_some() {
                automatic_texts::request(conn, id).await?;
            }
        }

        discard_text(conn, text).await
    })
    .await
}

pub(crate) async fn discard_text(conn: &mut Conn, text: &InboundText) -> QueryResult<()> {
    files::release(conn, files::mms::keys(&text.files)).await?;
    diesel::delete(customer_texts::table.find(text.id)).execute(conn).await.map(drop)
}
