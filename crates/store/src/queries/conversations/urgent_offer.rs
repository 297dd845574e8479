//! When a waiting customer is offered a way to make their chat urgent.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::policy::ACTIVE_CHAT_WINDOW;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::urgency::offer::{
    TEXT_OFFER_COOLDOWN, covers, had_recent_reply, is_held_by_quiet_hours, offer_at, waited_since,
};
use diesel::QueryResult;
use diesel::prelude::*;

use super::team::recipients;
use super::{Conn, handling, unanswered};
use crate::model::conversation::{Conversation, Message};
use crate::run_query::RunQueryDsl;
use crate::schema::deliveries;
use crate::sql::SqlJson;

pub(crate) async fn urgent_offer_at(
    conn: &mut Conn,
    chat: &Conversation,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<Option<Timestamp>> {
    let Some(since) = chat.open_wait().filter(|_| settings.visitor_may_mark_urgent && !chat.is_urgent(now))
    else {
        return Ok(None);
    };

    let messages = unanswered::customer_messages(conn, chat.id, 0, since).await?;
    let requested_at: Vec<_> =
        messages.iter().filter(|message| message.is_request()).map(|message| message.created_at).collect();
    let since = waited_since(&requested_at).unwrap_or(since);

    let replied_at = unanswered::last_reply(conn, chat.id).await?.map(|reply| reply.created_at);
    Ok(Some(offer_at(settings, since, replied_at)))
}

/// Only a customer whose last message was a text gets the offer by text.
pub(crate) async fn is_text_due(
    conn: &mut Conn,
    chat: &Conversation,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<bool> {
    if urgent_offer_at(conn, chat, settings, now).await?.is_none_or(|at| at > now) {
        return Ok(false);
    }
    let last = unanswered::unanswered_messages(conn, chat, now).await?.into_iter().rfind(Message::is_request);
    let Some(last) = last.filter(|last| last.channel() == MessageChannel::Sms) else { return Ok(false) };
    let handling = handling::load(conn, chat, now).await?;
    // Someone just answered the question that the offer asks.
    if handling.marked_not_urgent_at.is_some_and(|at| last.created_at.since(at) <= ACTIVE_CHAT_WINDOW) {
        return Ok(false);
    }
    if let Some(reply) = unanswered::last_reply(conn, chat.id).await?
        && had_recent_reply(reply.created_at, last.created_at)
    {
        let people = recipients::recipients(conn).await?;
        let handler = handling.owner(chat.status, now).handler();
        let handler = handler.and_then(|id| people.iter().find(|person| person.is_teammate(id)));
        let phone_replied_at =
            handler.filter(|person| reply.recipient_id == Some(person.id)).map(|_| reply.created_at);
        if !is_held_by_quiet_hours(settings, handler, phone_replied_at, last.created_at, now) {
            return Ok(false);
        }
    }
    let sent: Vec<(Timestamp, SqlJson)> = deliveries::table
        .filter(deliveries::conversation_id.eq(chat.id))
        .filter(deliveries::kind.eq(NoticeKind::CustomerReceipt))
        .filter(deliveries::created_at.ge(last.created_at.minus(TEXT_OFFER_COOLDOWN)))
        .select((deliveries::created_at, deliveries::facts))
        .load(conn)
        .await?;
    Ok(!sent.iter().any(|(at, facts)| {
        facts.0["answer"]["is_urgent_offer"] == true && covers(settings, *at, last.created_at)
    }))
}
