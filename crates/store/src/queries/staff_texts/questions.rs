//! Gathers what our questions to staff show: the customers to choose from, and a few of their words.

use deskbell_domain::staff_texts::outcome::{NameRequest, OfferedCustomer, SmsQuestion};
use deskbell_domain::staff_texts::{Choice, Command, Doubt, Question, may_address};
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;

use super::chat_actions::passing;
use super::conversations::conversation;
use super::notices::filtered_texts;
use super::sms_threads::Thread;
use super::{Conn, notified_chats};
use crate::model::conversation::{Assignee, PassStatus};

/// "Who gets these texts?"
pub(super) async fn who_gets(
    conn: &mut Conn,
    thread: &Thread,
    sender: RecipientId,
    question: &Question,
    held: Vec<String>,
    doubt: Doubt,
) -> QueryResult<SmsQuestion> {
    // If we ask although a text starts with this name, the sender may mean someone else by it.
    let mut options = offered(conn, thread, sender, &question.options).await?;
    for OfferedCustomer { customer, .. } in &mut options {
        let name = customer.name.as_deref();
        customer.needs_excerpt |= held.iter().any(|text| may_address(text, name, None));
    }

    Ok(SmsQuestion { options, held, doubt, has_tip: false, can_pass: false })
}

/// Whether the likeliest customer has an emergency that no one has taken, and that the sender could pass.
pub(super) async fn may_be_refusal(
    conn: &mut Conn,
    question: &SmsQuestion,
    sender: RecipientId,
    now: Timestamp,
) -> QueryResult<bool> {
    let Some(id) = question.chat_to_offer_pass_for() else { return Ok(false) };
    let Some(chat) = conversation::conversation(conn, id).await? else { return Ok(false) };

    Ok(passing::pass_status(conn, &chat, Assignee::Recipient(sender), now).await? == PassStatus::Available)
}

/// "Which chat is this command about?"
pub(super) async fn which_chat(
    conn: &mut Conn,
    thread: &Thread,
    sender: RecipientId,
    command: Command,
    chats: &[ConversationId],
    now: Timestamp,
) -> QueryResult<NameRequest> {
    let options = offered(conn, thread, sender, chats).await?;

    // Whoever calls off an emergency should first read what made it one.
    let mut urgent_words = None;
    if let (Command::NotUrgent, [only]) = (command, &options[..])
        && let Some(chat) = conversation::conversation(conn, only.customer.id).await?
    {
        let message = conversation::topic_message(conn, &chat).await?;
        let filtered = filtered_texts::filtered_chat(conn, chat.id, now).await?;
        let was_filtered = |words: &str| filtered.as_ref().is_some_and(|chat| chat.quoted(words));
        urgent_words =
            message.map(|message| message.body_with_file_labels()).filter(|words| !was_filtered(words));
    }

    Ok(NameRequest { command, options, urgent_words })
}

async fn offered(
    conn: &mut Conn,
    thread: &Thread,
    sender: RecipientId,
    chats: &[ConversationId],
) -> QueryResult<Vec<OfferedCustomer>> {
    let mut options = Vec::new();
    for Choice { chat, label } in thread.as_sms_thread().choices(chats) {
        let customer = notified_chats::customer(conn, &thread.chats, chat, sender).await?;
        options.extend(customer.map(|customer| OfferedCustomer { label, customer }));
    }
    Ok(options)
}
