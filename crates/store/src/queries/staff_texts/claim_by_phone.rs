//! Lets a recipient claim a chat, dismiss it, or mark it not urgent by texting a number. A keypress during a call
//! also claims it.

use std::time::Duration;

use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::staff_texts::{ClaimOffer, NotifiedChat, Reason};
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;

use super::chat_actions::staff_changes;
use super::conversations::{conversation, lifecycle, read_marks, unanswered};
use super::notices::filtered_texts;
use super::{Conn, notified_chats};
use crate::model::conversation::{ChangeOutcome, Conversation, ConversationChange};
use crate::model::staff_text::StaffTextOutcome;

/// A teammate may have closed or blocked the chat since the notification, so don't reopen it.
pub(super) async fn claim_unless_closed(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    conversation::lock(conn, id).await?;
    match notified_chats::customer(conn, known, id, sender).await? {
        None => Ok(StaffTextOutcome::Declined(Reason::NoChat)),
        Some(customer) if customer.conversation.status == ConversationStatus::Closed => {
            Ok(StaffTextOutcome::Closed(customer))
        }
        Some(_) => claim_chat(conn, known, id, sender, now).await,
    }
}

async fn claim_chat(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    let changed = staff_changes::change(conn, id, ConversationChange::ClaimByLink(sender), now).await?;
    let by = if let ChangeOutcome::ClaimedBy(other) = changed { Some(other) } else { None };
    if let ChangeOutcome::Done(chat) = &changed {
        mark_read(conn, known, chat, now).await?;
    }

    let Some(customer) = notified_chats::customer(conn, known, id, sender).await? else {
        return Ok(StaffTextOutcome::Declined(Reason::NoChat));
    };
    Ok(StaffTextOutcome::Claimed { customer, by })
}

/// Claiming a chat marks the texted messages as read, which the customer can see.
async fn mark_read(
    conn: &mut Conn,
    known: &[NotifiedChat],
    chat: &Conversation,
    now: Timestamp,
) -> QueryResult<()> {
    let seq = shown_seq(conn, known, chat).await?;
    // The claim doesn't cover an emergency that began after the sender's last notification.
    let missed_emergency = chat
        .urgent_since
        .is_some_and(|since| known.iter().any(|known| known.id == chat.id && known.notified_at < since));
    if missed_emergency && seq < chat.last_seq {
        lifecycle::apply(conn, chat, Event::ClaimMissed { seen: seq }, now).await?;
    }
    read_marks::mark_seen(conn, chat.id, Author::Agent, seq).await.map(drop)
}

/// The last message that the sender's phone has shown.
async fn shown_seq(conn: &mut Conn, known: &[NotifiedChat], chat: &Conversation) -> QueryResult<i64> {
    let Some(known) = known.iter().find(|known| known.id == chat.id && known.was_shown) else { return Ok(0) };
    let unseen = unanswered::unseen_by_phone(conn, chat, known.notified_at).await?;
    Ok(unseen.first().map_or(chat.last_seq, |first| first.seq - 1))
}

/// The customer may have written again, or made the chat urgent, since the question.
pub(super) async fn dismiss(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    conversation::lock(conn, id).await?;
    let refused = StaffTextOutcome::Declined(Reason::NeedsReply);
    let Some(chat) = conversation::conversation(conn, id).await?.filter(|chat| !chat.is_urgent(now)) else {
        return Ok(refused);
    };
    let seen = shown_seq(conn, known, &chat).await?;
    Ok(match staff_changes::change(conn, id, ConversationChange::EndWait { seen }, now).await? {
        ChangeOutcome::Done(chat) => StaffTextOutcome::Dismissed(*chat),
        _ => refused,
    })
}

pub(super) async fn ask_urgency(
    conn: &mut Conn,
    known: &[NotifiedChat],
    offer: ClaimOffer,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    let Some(customer) = notified_chats::customer(conn, known, offer.chat, sender).await? else {
        return Ok(StaffTextOutcome::Declined(Reason::NoChat));
    };

    let message = conversation::topic_message(conn, &customer.conversation).await?;
    let filtered = filtered_texts::filtered_chat(conn, offer.chat, now).await?;
    let was_filtered = |words: &str| filtered.as_ref().is_some_and(|chat| chat.quoted(words));
    let words = message.map(|message| message.body_with_file_labels()).filter(|words| !was_filtered(words));
    Ok(StaffTextOutcome::UrgencyQuestion { customer, words, offer })
}

pub(super) async fn mark_not_urgent(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    conversation::lock(conn, id).await?;
    let Some(customer) = notified_chats::customer(conn, known, id, sender).await? else {
        return Ok(StaffTextOutcome::Declined(Reason::NoChat));
    };
    let chat = &customer.conversation;
    let was_urgent = chat.urgent_since.is_some();

    // That a teammate has read a message doesn't mean that the sender has.
    let notified_at =
        known.iter().find(|known| known.id == id).map(|known| known.notified_at).unwrap_or_default();
    let later =
        unanswered::customer_messages(conn, id, 0, notified_at.plus(Duration::from_micros(1))).await?;
    let shown = shown_seq(conn, known, chat).await?;
    let seen = later.iter().map(|message| message.seq - 1).fold(shown, Ord::min);

    Ok(match staff_changes::change(conn, id, ConversationChange::NotUrgent { seen }, now).await? {
        ChangeOutcome::Done(_) => StaffTextOutcome::MarkedNotUrgent { customer, was_urgent },
        _ => StaffTextOutcome::Declined(Reason::StillUrgent),
    })
}
