//! When a waiting customer is offered a way to make their chat urgent.

use deskbell_domain::Timestamp;
use deskbell_domain::auto_replies::offer_timing::{
    TEXT_OFFER_COOLDOWN, covers, is_held_by_quiet_hours, is_in_conversation, offer_at, waited_since,
};
use deskbell_domain::conversations::MessageUrgency;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::notice_facts::{NoticeFacts, TextPurpose};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::offline_replies::automatic_texts::TextOffer;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::urgency::offer::had_recent_reply;
use diesel::QueryResult;
use diesel::prelude::*;

use super::team::recipients;
use super::{Conn, handling, not_urgent, unanswered};
use crate::model::conversation::{Conversation, Message};
use crate::model::delivery::FACTS_COLUMNS;
use crate::run_query::RunQueryDsl;
use crate::schema::deliveries;

pub(crate) async fn urgent_offer_at(
    conn: &mut Conn,
    chat: &Conversation,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<Option<Timestamp>> {
    if !settings.visitor_may_mark_urgent || chat.is_urgent(now) {
        return Ok(None);
    }
    let Some(since) = chat.open_wait() else { return Ok(None) };

    // After "not urgent", the customer can object right away.
    if let Some(lowered_at) = not_urgent::recently_lowered_at(conn, chat.id, now).await?
        && lowered_at >= since
    {
        return Ok(Some(lowered_at));
    }

    let messages = unanswered::customer_messages(conn, chat.id, 0, since).await?;
    let requested_at: Vec<_> =
        messages.iter().filter(|message| message.is_request()).map(|message| message.created_at).collect();
    let since = waited_since(&requested_at).unwrap_or(since);

    let replied_at = unanswered::last_reply(conn, chat.id).await?.map(|reply| reply.created_at);
    Ok(Some(offer_at(settings, since, replied_at)))
}

/// Only a customer whose last message was a text gets the offer by text.
pub(crate) async fn due_text(
    conn: &mut Conn,
    chat: &Conversation,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<Option<TextOffer>> {
    let Some(due_at) = urgent_offer_at(conn, chat, settings, now).await? else { return Ok(None) };
    let lowered_at = not_urgent::recently_lowered_at(conn, chat.id, now).await?;
    if let Some(lowered_at) = lowered_at
        && offers_since(conn, chat, lowered_at).await?.is_empty()
    {
        return undo_offer(conn, chat, lowered_at).await;
    }
    if due_at > now {
        return Ok(None);
    }

    let last = unanswered::unanswered_messages(conn, chat, now).await?.into_iter().rfind(Message::is_request);
    let Some(last) = last.filter(is_text) else { return Ok(None) };
    if is_handler_in_touch(conn, chat, &last, settings, now).await? {
        return Ok(None);
    }

    let earlier = offers_since(conn, chat, last.created_at.minus(TEXT_OFFER_COOLDOWN)).await?;
    let is_covered = earlier.into_iter().any(|at| covers(settings, at, last.created_at));
    Ok((!is_covered).then_some(TextOffer::WhileWaiting))
}

async fn undo_offer(
    conn: &mut Conn,
    chat: &Conversation,
    lowered_at: Timestamp,
) -> QueryResult<Option<TextOffer>> {
    let later = unanswered::customer_messages(conn, chat.id, 0, lowered_at).await?;
    let replied_at = unanswered::last_reply(conn, chat.id).await?.map(|reply| reply.created_at);

    Ok(later.into_iter().filter(is_text).find_map(|text| {
        if text.urgency == Some(MessageUrgency::Withdrawn) {
            return Some(TextOffer::AfterLater);
        }
        let is_new_request =
            text.is_request() && !text.is_urgent() && !is_in_conversation(replied_at, text.created_at);
        is_new_request.then_some(TextOffer::AfterNotUrgent)
    }))
}

/// Whether someone replied recently, and quiet hours aren't keeping this request from them.
async fn is_handler_in_touch(
    conn: &mut Conn,
    chat: &Conversation,
    request: &Message,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<bool> {
    let reply = unanswered::last_reply(conn, chat.id).await?;
    let Some(reply) = reply.filter(|reply| had_recent_reply(reply.created_at, request.created_at)) else {
        return Ok(false);
    };

    let people = recipients::recipients(conn).await?;
    let handler = handling::owner(conn, chat, now).await?.handler();
    let handler = handler.and_then(|id| people.iter().find(|person| person.is_teammate(id)));
    let phone_replied_at =
        handler.filter(|person| reply.recipient_id == Some(person.id)).map(|_| reply.created_at);
    Ok(!is_held_by_quiet_hours(settings, handler, phone_replied_at, request.created_at, now))
}

/// When the customer was texted the offer.
async fn offers_since(conn: &mut Conn, chat: &Conversation, since: Timestamp) -> QueryResult<Vec<Timestamp>> {
    let receipts: Vec<(Timestamp, NoticeFacts)> = deliveries::table
        .filter(deliveries::conversation_id.eq(chat.id))
        .filter(deliveries::kind.eq(NoticeKind::CustomerReceipt))
        .filter(deliveries::created_at.ge(since))
        .select((deliveries::created_at, FACTS_COLUMNS))
        .load(conn)
        .await?;

    let offers =
        receipts.into_iter().filter(|(_, facts)| facts.purpose().is_some_and(TextPurpose::is_urgent_offer));
    Ok(offers.map(|(at, _)| at).collect())
}

fn is_text(message: &Message) -> bool {
    message.channel == MessageChannel::Sms
}
