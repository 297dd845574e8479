//! Runs the commands that staff text: claim, done, no reply needed, not urgent, pass, and block. A keypress during a call also claims.

use std::time::Duration;

use deskbell_domain::conversations::lifecycle::{Event, apply};
use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::staff_texts::outcome::{StaffTextOutcome, TextedCustomer};
use deskbell_domain::staff_texts::{Command, NotifiedChat, Reason, SmsThread};
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;

use super::chat_actions::{passing, staff_changes};
use super::conversations::{blocked_networks, conversation, handling, lifecycle, read_marks, unanswered};
use super::{Conn, notified_chats};
use crate::model::conversation::{Assignee, ChangeOutcome, Conversation, ConversationChange, PassStatus};

pub(super) async fn run(
    conn: &mut Conn,
    thread: &SmsThread<'_>,
    command: Command,
    id: ConversationId,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    let known = thread.chats;
    let Some(chat) = conversation::lock(conn, id).await? else {
        return Ok(StaffTextOutcome::Declined(Reason::NoChat));
    };
    let customer = notified_chats::customer_of(conn, known, &chat, sender).await?;

    // A teammate may have closed or blocked the chat since the notification, so don't reopen it.
    if chat.status == ConversationStatus::Closed {
        return Ok(StaffTextOutcome::Closed(customer));
    }

    match command {
        Command::Claim => claim(conn, known, id, sender, now).await,
        Command::NoReplyNeeded | Command::Done if !chat.is_urgent(now) => {
            mark_no_reply_needed(conn, known, &chat, customer, now).await
        }
        Command::NoReplyNeeded | Command::Done => {
            finish_emergency(conn, thread, &chat, customer, sender, now).await
        }
        Command::NotUrgent => mark_not_urgent(conn, thread, &chat, customer, now).await,
        Command::Pass => pass(conn, &chat, customer, sender, now).await,
        Command::Block => {
            staff_changes::change(conn, id, ConversationChange::Block, now).await?;
            let covers_network =
                blocked_networks::chats_with_blockable_network(conn, &[id], now).await?.contains(&id);
            Ok(StaffTextOutcome::Blocked { customer, covers_network })
        }
    }
}

async fn claim(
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

    let Some(chat) = conversation::conversation(conn, id).await? else {
        return Ok(StaffTextOutcome::Declined(Reason::NoChat));
    };
    let customer = notified_chats::customer_of(conn, known, &chat, sender).await?;
    let pass_status = passing::pass_status(conn, &chat, Assignee::Recipient(sender), now).await?;
    Ok(StaffTextOutcome::Claimed { customer, by, can_pass: pass_status == PassStatus::Available })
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

/// The customer may have written again since the sender's last notification.
async fn mark_no_reply_needed(
    conn: &mut Conn,
    known: &[NotifiedChat],
    chat: &Conversation,
    customer: TextedCustomer,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    let seen = shown_seq(conn, known, chat).await?;

    Ok(match staff_changes::change(conn, chat.id, ConversationChange::NoReplyNeeded { seen }, now).await? {
        ChangeOutcome::Done(_) => StaffTextOutcome::NoReplyNeeded(customer),
        _ => StaffTextOutcome::Declined(Reason::NeedsReply),
    })
}

/// Only whoever claimed an emergency can say that it's over.
async fn finish_emergency(
    conn: &mut Conn,
    thread: &SmsThread<'_>,
    chat: &Conversation,
    customer: TextedCustomer,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    let by = handling::claimant(conn, chat, Assignee::Recipient(sender), now).await?;
    let handling = handling::load(conn, chat, now).await?;

    if handling.owner(chat.status, now) != Owner::Claimed(by.person.id) {
        let can_claim = apply(chat.state(), handling, Event::Claim(by), now).is_ok();
        return Ok(StaffTextOutcome::NeedsClaim { label: label(thread, &customer), customer, can_claim });
    }

    let outcome = mark_no_reply_needed(conn, thread.chats, chat, customer, now).await?;
    if matches!(outcome, StaffTextOutcome::NoReplyNeeded(_)) {
        lifecycle::lock_and_apply(conn, chat.id, Event::Done { by }, now).await?;
    }
    Ok(outcome)
}

/// What the sender types to mean this customer.
fn label(thread: &SmsThread<'_>, customer: &TextedCustomer) -> String {
    thread.choices(&[customer.id]).pop().map_or_else(|| customer.display_name(), |choice| choice.label)
}

async fn pass(
    conn: &mut Conn,
    chat: &Conversation,
    customer: TextedCustomer,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    let was_with_team = handling::is_with_team(conn, chat, now).await?;
    let pass = ConversationChange::Pass(Assignee::Recipient(sender));

    Ok(match staff_changes::change(conn, chat.id, pass, now).await? {
        ChangeOutcome::Done(_) => StaffTextOutcome::Passed { customer, was_with_team },
        ChangeOutcome::NoOneToAlert => StaffTextOutcome::NoOneToAlert(customer),
        ChangeOutcome::ClaimedBy(other) => {
            StaffTextOutcome::Claimed { customer, by: Some(other), can_pass: false }
        }
        _ => StaffTextOutcome::Declined(Reason::NoEmergency),
    })
}

async fn mark_not_urgent(
    conn: &mut Conn,
    thread: &SmsThread<'_>,
    chat: &Conversation,
    customer: TextedCustomer,
    now: Timestamp,
) -> QueryResult<StaffTextOutcome> {
    let id = chat.id;
    let known = thread.chats;
    let was_urgent = chat.urgent_since.is_some();
    let label = label(thread, &customer);

    // That a teammate has read a message doesn't mean that the sender has.
    let notified_at = known.iter().find(|known| known.id == id).map_or_default(|known| known.notified_at);
    let later =
        unanswered::customer_messages(conn, id, 0, notified_at.plus(Duration::from_micros(1))).await?;
    let shown = shown_seq(conn, known, chat).await?;
    let seen = later.iter().map(|message| message.seq - 1).fold(shown, Ord::min);

    Ok(match staff_changes::change(conn, id, ConversationChange::NotUrgent { seen }, now).await? {
        ChangeOutcome::Done(_) => StaffTextOutcome::MarkedNotUrgent { customer, was_urgent, label },
        _ => StaffTextOutcome::Declined(Reason::StillUrgent),
    })
}
