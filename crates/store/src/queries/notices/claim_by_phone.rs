//! Lets a recipient claim a chat by texting its list number or pressing a key during a call.

use deskbell_domain::conversations::sms_replies::{NotifiedChat, Reason};
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;

use super::conversations::{lifecycle, unanswered, widget_state};
use super::{Conn, notified_chats};
use crate::model::conversation::{ChangeOutcome, Conversation, ConversationChange};
use crate::model::sms_reply::SmsReplyOutcome;

/// A teammate may have closed or blocked the chat since the notification, so don't reopen it.
pub(super) async fn claim_unless_closed(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<SmsReplyOutcome> {
    lifecycle::lock(conn, id).await?;
    match notified_chats::customer(conn, known, id, sender).await? {
        None => Ok(SmsReplyOutcome::Declined(Reason::NoChat)),
        Some(customer) if customer.conversation.status == ConversationStatus::Closed => {
            Ok(SmsReplyOutcome::Closed(customer))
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
) -> QueryResult<SmsReplyOutcome> {
    let changed = lifecycle::change(conn, id, ConversationChange::ClaimByLink(sender), now).await?;
    let by = if let ChangeOutcome::ClaimedBy(other) = changed { Some(other) } else { None };
    if let ChangeOutcome::Done(chat) = &changed {
        mark_read(conn, known, chat).await?;
    }
    let customer = notified_chats::customer(conn, known, id, sender).await?;
    Ok(customer.map_or(SmsReplyOutcome::Declined(Reason::NoChat), |customer| SmsReplyOutcome::Claimed {
        customer,
        by,
    }))
}

/// Claiming a chat marks the texted messages as read, which the customer can see.
async fn mark_read(conn: &mut Conn, known: &[NotifiedChat], chat: &Conversation) -> QueryResult<()> {
    let Some(known) = known.iter().find(|known| known.id == chat.id) else { return Ok(()) };
    let unseen = unanswered::unseen_by_phone(conn, chat, known.notified_at).await?;
    let seq = unseen.first().map_or(chat.last_seq, |first| first.seq - 1);
    widget_state::mark_seen(conn, chat.id, Author::Agent, seq).await.map(drop)
}
