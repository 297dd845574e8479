//! Converts an exported chat to database rows, recomputing the fields that derive from its messages.

use anyhow::{Context as _, ensure};
use deskbell_domain::conversations::body::{ContactEmail, ContactPhone, CustomerName, Locale, PageUrl};
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::{Author, ConversationStatus, TextPrivacy, rating};
use deskbell_domain::numbers::Step;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::{
    ClientMessageId, ClientNoteId, ConversationId, ManualClock, MessageId, NoteId, Timestamp,
};
use deskbell_store::model::connection::Extras;
use deskbell_store::model::conversation::{Conversation, FollowUp, Message};
use deskbell_store::model::export::{ChatNumber, ContactRecord, WholeChat};
use deskbell_store::model::note::Note;

use super::check_times;
use super::company::People;
use crate::export::format::{Chat, ChatFollowUp, ChatMessage, ChatNote};

/// PostgreSQL can't index much longer values.
const CUSTOMER_ID_BYTES_MAX: usize = 2_000;

pub(super) fn whole(chat: Chat, people: &People<'_>, now: Timestamp) -> anyhow::Result<WholeChat> {
    check(&chat, now)?;
    let (id, is_closed) = (chat.id, chat.status == ConversationStatus::Closed);
    let messages = (1..).zip(chat.messages).map(|(seq, said)| message(id, seq, said, people));
    let messages: Vec<Message> = messages.collect::<anyhow::Result<_>>()?;
    let (first, last) =
        messages.first().zip(messages.last()).context("a chat must have at least one message")?;
    let of_people = || messages.iter().filter(|message| message.auto.is_none());
    let last_message_at = of_people().map(|message| message.created_at).fold(first.created_at, Ord::max);
    let answer = of_people().find(|message| message.author == Author::Agent);
    let waiting_since =
        chat.waiting_since.or((chat.status == ConversationStatus::Waiting).then_some(last_message_at));
    let conversation = Conversation {
        id,
        status: chat.status,
        name: chat.customer_name.and_then(|typed| CustomerName::new(&typed)).map(CustomerName::into_string),
        email: chat.customer_email.and_then(|typed| ContactEmail::new(&typed)).map(ContactEmail::into_string),
        phone: chat.customer_phone.and_then(|typed| ContactPhone::new(&typed)).map(ContactPhone::into_string),
        page_url: chat.page_url.and_then(|url| PageUrl::parse(&url).ok()).map(PageUrl::into_string),
        locale: chat.language.and_then(|tag| Locale::parse(&tag).ok()).map(Locale::into_string),
        created_at: first.created_at,
        last_seq: last.seq,
        last_message_at,
        waiting_since,
        urgent_since: chat.urgent_since,
        assignee_id: chat
            .assignee_id
            .map(|user| people.user(user))
            .filter(|user| is_closed || people.is_active(*user)),
        taker_id: None,
        first_reply_at: answer.map(|answer| answer.created_at),
        closed_at: is_closed.then(|| chat.closed_at.unwrap_or(last_message_at)),
        unassigned_repeat: 0,
        seen_by_visitor: last.seq,
        seen_by_agent: if waiting_since.is_some() && !is_closed { 0 } else { last.seq },
        unreached_seq: 0,
        is_blocked: chat.is_blocked && is_closed,
        group_id: chat.group_id,
        hand_over_id: None,
        handed_over_by: None,
    };
    let extras = Extras {
        rating: chat.rating,
        rating_words: chat.rating_words.as_deref().and_then(rating::words),
        rated_at: chat.rating.map(|_| chat.rated_at.unwrap_or(last_message_at)),
        customer_id: chat.customer_id.as_deref().map(without_nul),
        ..Extras::default()
    };
    let notes = chat.notes.iter().map(|noted| note(id, noted, people)).collect();
    Ok(WholeChat {
        conversation,
        extras,
        messages,
        notes,
        follow_ups: chat.follow_ups.iter().filter_map(|line| follow_up(id, line, people)).collect(),
        contact: chat.contact.map(contact).transpose().context("contact")?,
        chat_numbers: chat.chat_numbers.iter().map(|line| chat_number(line, people)).collect(),
        step: Step::Written,
        segments: 0,
    })
}

/// Catches values the database would reject, before anything is written.
fn check(chat: &Chat, now: Timestamp) -> anyhow::Result<()> {
    let written = chat.messages.iter().map(|message| message.at).chain(chat.notes.iter().map(|note| note.at));
    ensure!(
        written.clone().all(|at| at.utc_day() <= now.utc_day() + 1),
        "a message or note is dated in the future"
    );
    check_times(written.chain(
        [chat.waiting_since, chat.urgent_since, chat.closed_at, chat.rated_at].into_iter().flatten(),
    ))?;
    check_times(chat.follow_ups.iter().map(|follow_up| follow_up.due_at))?;
    for ChatNumber { number, used_at, .. } in &chat.chat_numbers {
        PhoneNumber::from_e164_stored(number).context("chat_numbers")?;
        check_times([*used_at])?;
    }
    ensure!(
        chat.customer_id.as_ref().is_none_or(|id| id.len() <= CUSTOMER_ID_BYTES_MAX),
        "customer_id is too long"
    );
    Ok(())
}

fn follow_up(chat: ConversationId, line: &ChatFollowUp, people: &People<'_>) -> Option<FollowUp> {
    Some(FollowUp { conversation_id: chat, user_id: people.listed_user(line.user_id)?, due_at: line.due_at })
}

fn contact(mut record: ContactRecord) -> anyhow::Result<ContactRecord> {
    record.phone.as_deref().map(PhoneNumber::from_e164_stored).transpose()?;
    check_times([record.texted_at, record.confirmed_at, record.consent_at].into_iter().flatten())?;
    for text in
        [&mut record.email, &mut record.consent_phone, &mut record.consent_sentence].into_iter().flatten()
    {
        *text = without_nul(text);
    }
    Ok(record)
}

fn chat_number(line: &ChatNumber, people: &People<'_>) -> ChatNumber {
    ChatNumber { recipient_id: people.recipient(line.recipient_id), ..line.clone() }
}

fn message(
    chat: ConversationId,
    seq: i64,
    said: ChatMessage,
    people: &People<'_>,
) -> anyhow::Result<Message> {
    let (then, is_answer) = (ManualClock::new(said.at), said.author == Author::Agent);
    Ok(Message {
        conversation_id: chat,
        seq,
        id: MessageId::mint(&then),
        author: said.author,
        author_id: said.user_id.filter(|_| is_answer).map(|user| people.user(user)),
        client_message_id: ClientMessageId::mint(&then),
        body: without_nul(&Attachments::parse(said.files)?.marked(&said.text)),
        created_at: said.at,
        recipient_id: said.recipient_id.filter(|_| is_answer).map(|person| people.recipient(person)),
        by_text: said.by_text.then_some(TextPrivacy::Withheld),
        files: Attachments::default(),
        auto: said
            .automatic
            .filter(|_| is_answer)
            .map(|kind| kind.parse())
            .transpose()
            .context("automatic")?,
    })
}

fn note(chat: ConversationId, noted: &ChatNote, people: &People<'_>) -> Note {
    let then = ManualClock::new(noted.at);
    Note {
        id: NoteId::mint(&then),
        conversation_id: chat,
        client_note_id: ClientNoteId::mint(&then),
        author_id: people.user(noted.user_id),
        body: without_nul(&noted.text),
        created_at: noted.at,
    }
}

/// PostgreSQL rejects NUL in text.
fn without_nul(text: &str) -> String {
    text.replace('\0', "")
}
