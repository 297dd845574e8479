//! Corrects a false emergency.

use std::time::Duration;

use deskbell_domain::conversations::MessageUrgency;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::urgency::can_wait::{CorrectionOffer, may_take_back};
use deskbell_domain::urgency::offer::UNDO_WINDOW;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, audit, conversation, handling, lifecycle, unanswered};
use crate::model::conversation::{Conversation, Message};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{chat_handling, customer_contacts, messages};

/// With this many urgent messages in one wait, it's no longer a guess.
const GUESSES_MAX: u8 = 20;
/// A hazard that was reported this recently may still be there.
const HAZARD_MEMORY: Duration = Duration::from_hours(24);

/// The event for someone who has seen the messages up to `seen`.
pub(crate) async fn event(conn: &mut Conn, chat: &Conversation, seen: i64) -> QueryResult<Event> {
    let latest: Option<i64> = messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::urgency.eq_any(MessageUrgency::URGENT)))
        .select(diesel::dsl::max(messages::seq))
        .first(conn)
        .await?;
    Ok(Event::NotUrgent {
        seen,
        last_urgent_seq: latest.max(unanswered::urgent_seq(conn, chat).await?).unwrap_or(0),
        announced_seq: unanswered::announced_seq(conn, chat).await?,
    })
}

pub(crate) async fn recently_lowered_at(
    conn: &mut Conn,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<Option<Timestamp>> {
    chat_handling::table
        .find(id)
        .filter(chat_handling::marked_not_urgent_at.gt(now.minus(UNDO_WINDOW)))
        .select(chat_handling::marked_not_urgent_at.assume_not_null())
        .first(conn)
        .await
        .optional()
}

pub(crate) async fn may_customer_correct(
    conn: &mut Conn,
    chat: &Conversation,
    from: MessageChannel,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<bool> {
    // After a failed reply, an earlier emergency may still be unanswered.
    let is_allowed = settings.visitor_may_mark_urgent && chat.is_urgent(now) && !chat.has_undelivered_reply();
    if !is_allowed {
        return Ok(false);
    }
    let Some(since) = chat.open_wait() else { return Ok(false) };

    let was_marked_in_this_wait =
        handling::load(conn, chat, now).await?.marked_urgent_at.is_some_and(|at| at >= since);
    if was_marked_in_this_wait {
        return Ok(false);
    }

    let urgent: Vec<Message> = messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::created_at.ge(since)))
        .filter(messages::urgency.eq_any(MessageUrgency::URGENT))
        .limit(GUESSES_MAX.into())
        .select(Message::as_select())
        .load(conn)
        .await?;
    let number_replaced_after: Option<i64> = customer_contacts::table
        .find(chat.id)
        .select(customer_contacts::phone_since_seq)
        .first(conn)
        .await
        .optional()?;

    let is_own_mistake = |message: &Message| {
        let is_since_number_change = number_replaced_after.is_none_or(|seq| message.seq > seq);
        message.urgency.is_some_and(|urgency| may_take_back(urgency, message.channel, from))
            && (!from.is_phone() || is_since_number_change)
    };
    let began_in_this_wait = urgent.iter().any(|message| Some(message.created_at) == chat.urgent_since);
    let may_be_mistaken =
        began_in_this_wait && urgent.len() < usize::from(GUESSES_MAX) && urgent.iter().all(is_own_mistake);
    if !may_be_mistaken {
        return Ok(false);
    }

    // Someone who reports a hazard and also marks it as an emergency wasn't misunderstood.
    let was_marked_by_customer =
        urgent.iter().any(|message| message.urgency == Some(MessageUrgency::Certain));
    Ok(!was_marked_by_customer || offer(conn, chat, now).await? == CorrectionOffer::IfItCanWait)
}

/// `None` if the customer can't correct the chat's urgency.
pub(crate) async fn correction_offer(
    conn: &mut Conn,
    chat: &Conversation,
    from: MessageChannel,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<Option<CorrectionOffer>> {
    if !may_customer_correct(conn, chat, from, settings, now).await? {
        return Ok(None);
    }
    offer(conn, chat, now).await.map(Some)
}

async fn offer(conn: &mut Conn, chat: &Conversation, now: Timestamp) -> QueryResult<CorrectionOffer> {
    let recent = unanswered::customer_messages(conn, chat.id, 0, now.minus(HAZARD_MEMORY)).await?;
    Ok(CorrectionOffer::after(recent.iter().map(|message| message.body.as_str())))
}

pub(crate) async fn correct_by_customer(
    conn: &mut Conn,
    message: &Message,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let Some(chat) = conversation::lock(conn, message.conversation_id).await? else { return Ok(()) };
        if !may_customer_correct(conn, &chat, message.channel, settings, now).await? {
            return Ok(());
        }

        let event = event(conn, &chat, message.seq).await?;
        if lifecycle::try_apply(conn, &chat, event, now).await?.is_ok() {
            // chat-api can't see who was notified.
            let row = chat_handling::table.find(chat.id);
            diesel::update(row).set(chat_handling::all_clear_due_at.eq(now)).execute(conn).await?;
        }
        Ok(())
    })
    .await
}

pub(crate) async fn all_clears_due(conn: &mut Conn, limit: i64) -> QueryResult<Vec<ConversationId>> {
    chat_handling::table
        .filter(chat_handling::all_clear_due_at.is_not_null())
        .order(chat_handling::all_clear_due_at)
        .limit(limit)
        .select(chat_handling::conversation_id)
        .load(conn)
        .await
}

pub(crate) async fn settle_all_clear(
    conn: &mut Conn,
    id: ConversationId,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let due = chat_handling::table.find(id).filter(chat_handling::all_clear_due_at.is_not_null());
        let settled = chat_handling::all_clear_due_at.eq(None::<Timestamp>);
        if diesel::update(due).set(settled).execute(conn).await? > 0 {
            audit::write_audit(conn, entry).await?;
        }
        Ok(())
    })
    .await
}
