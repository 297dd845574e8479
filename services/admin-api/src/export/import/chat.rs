//! Converts an exported chat to database rows, recomputing the fields that derive from its messages.

use anyhow::{Context as _, ensure};
use deskbell_domain::conversations::channel::{ChatSource, MessageChannel};
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::job::JobDetails;
use deskbell_domain::conversations::markers::{ANSWERED_CALL, FORM_PREFIX, MISSED_CALL_PREFIX};
use deskbell_domain::conversations::message_input::{
    ContactEmail, ContactPhone, CustomerName, Locale, PageUrl,
};
use deskbell_domain::conversations::{Author, ConversationStatus, TextPrivacy, rating};
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::reports::FunnelStep;
use deskbell_domain::{
    ClientMessageId, ClientNoteId, ConversationId, ManualClock, MessageId, NoteId, Timestamp,
};
use deskbell_store::model::chat_call::ChatCall;
use deskbell_store::model::conversation::{Assignee, Conversation, FollowUp, Message};
use deskbell_store::model::export::{ChatNumber, ContactRecord, FullConversation};
use deskbell_store::model::integration::ConversationExtras;
use deskbell_store::model::job::Job;
use deskbell_store::model::note::{Note, NoteAuthor};

use super::business::BusinessImporter;
use super::check_times;
use crate::export::format::{Chat, ChatFollowUp, ChatMessage, ChatNote};

/// PostgreSQL can't index much longer values.
const CUSTOMER_ID_BYTES_MAX: usize = 2_000;

pub(super) fn to_rows(
    chat: Chat,
    importer: &BusinessImporter<'_>,
    now: Timestamp,
) -> anyhow::Result<FullConversation> {
    validate(&chat, now)?;

    let id = chat.id;
    let is_closed = chat.status == ConversationStatus::Closed;
    let messages = (1..).zip(oldest_first(chat.messages)).map(|(seq, line)| message(id, seq, line, importer));
    let messages: Vec<Message> = messages.collect::<anyhow::Result<_>>()?;
    let (first, last) =
        messages.first().zip(messages.last()).context("a chat must have at least one message")?;

    let human_messages = || messages.iter().filter(|message| message.auto.is_none());
    let last_message_at = human_messages().map(|message| message.created_at).fold(first.created_at, Ord::max);
    let reply = messages.iter().find(|message| message.counts_as_reply());
    let waiting_since =
        chat.waiting_since.or((chat.status == ConversationStatus::Waiting).then_some(last_message_at));
    let is_unread = waiting_since.is_some() && !is_closed;
    let assignee_id = chat
        .assignee_id
        .map(|user| importer.user(user))
        .filter(|user| is_closed || importer.is_active(*user));

    let conversation = Conversation {
        id,
        status: chat.status,
        name: chat.customer_name.and_then(|raw| CustomerName::new(&raw)).map(CustomerName::into_string),
        email: chat.customer_email.and_then(|raw| ContactEmail::new(&raw)).map(ContactEmail::into_string),
        phone: chat.customer_phone.and_then(|raw| ContactPhone::new(&raw)).map(ContactPhone::into_string),
        page_url: chat.page_url.and_then(|url| PageUrl::parse(&url).ok()).map(PageUrl::into_string),
        locale: chat.language.and_then(|tag| Locale::parse(&tag).ok()).map(Locale::into_string),
        created_at: first.created_at,
        last_seq: last.seq,
        last_message_at,
        waiting_since,
        urgent_since: chat.urgent_since,
        assignee_id,
        assigned_recipient_id: None,
        first_reply_at: reply.map(|reply| reply.created_at),
        closed_at: is_closed.then(|| chat.closed_at.unwrap_or(last_message_at)),
        reminders_sent: 0,
        seen_by_visitor: last.seq,
        seen_by_agent: if is_unread { 0 } else { last.seq },
        undelivered_seq: 0,
        is_blocked: chat.is_blocked && is_closed,
        group_id: chat.group_id,
        assignment_id: None,
        assigned_by: None,
    };

    let extras = ConversationExtras {
        rating: chat.rating,
        rating_words: chat.rating_words.as_deref().and_then(rating::sanitize_comment),
        rated_at: chat.rating.map(|_| chat.rated_at.unwrap_or(last_message_at)),
        customer_id: chat.customer_id.as_deref().map(without_nul),
        was_urgent: chat.was_urgent,
        source: source(chat.source, first),
        imported_at: Some(now),
        ..ConversationExtras::default()
    };

    let details =
        JobDetails::parse(chat.job_details.as_deref().unwrap_or_default()).context("job_details")?;
    let job = Job {
        details: details.map(JobDetails::into_string),
        recipient_id: chat.job_recipient_id.map(|person| importer.recipient(person)),
        outcome: chat.outcome,
    };

    let notes = chat.notes.iter().map(|line| note(id, line, importer)).collect();
    Ok(FullConversation {
        conversation,
        extras,
        job,
        messages,
        notes,
        calls: chat.calls.iter().map(call).collect(),
        follow_ups: chat.follow_ups.iter().filter_map(|line| follow_up(id, line, importer)).collect(),
        contact: chat.contact.map(contact).transpose().context("contact")?,
        chat_numbers: chat.chat_numbers.iter().map(|line| chat_number(line, importer)).collect(),
        step: FunnelStep::Written,
        segments: 0,
    })
}

/// Many tools list the newest message first. Reversing before sorting keeps messages with the same time in order.
fn oldest_first(mut messages: Vec<ChatMessage>) -> Vec<ChatMessage> {
    let is_newest_first =
        messages.first().zip(messages.last()).is_some_and(|(first, last)| first.at > last.at);
    if is_newest_first {
        messages.reverse();
    }

    messages.sort_by_key(|message| message.at);
    messages
}

/// Catches values the database would reject, before anything is written.
fn validate(chat: &Chat, now: Timestamp) -> anyhow::Result<()> {
    let written = chat.messages.iter().map(|message| message.at).chain(chat.notes.iter().map(|note| note.at));
    ensure!(
        written.clone().all(|at| at.utc_day() <= now.utc_day() + 1),
        "a message or note is dated in the future"
    );

    check_times(written.chain(
        [chat.waiting_since, chat.urgent_since, chat.closed_at, chat.rated_at].into_iter().flatten(),
    ))?;
    check_times(chat.calls.iter().map(|call| call.called_at))?;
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

fn follow_up(chat: ConversationId, line: &ChatFollowUp, importer: &BusinessImporter<'_>) -> Option<FollowUp> {
    Some(FollowUp {
        conversation_id: chat,
        user_id: importer.listed_user(line.user_id)?,
        due_at: line.due_at,
    })
}

fn contact(mut record: ContactRecord) -> anyhow::Result<ContactRecord> {
    record.phone.as_deref().map(PhoneNumber::from_e164_stored).transpose()?;
    check_times([record.texted_at, record.confirmed_at, record.consent_at].into_iter().flatten())?;
    for text in [
        &mut record.email,
        &mut record.consent_phone,
        &mut record.consent_sentence,
        &mut record.consent_by,
        &mut record.consent_label,
        &mut record.unasked_phone,
    ]
    .into_iter()
    .flatten()
    {
        *text = without_nul(text);
    }

    // Older exports have a number without consent in place of the record.
    if record.consent_sentence.take_if(|sentence| sentence == "not-asked").is_some() {
        record.unasked_phone = record.consent_phone.take();
        record.consent_at = None;
    }
    Ok(record)
}

fn chat_number(line: &ChatNumber, importer: &BusinessImporter<'_>) -> ChatNumber {
    ChatNumber { recipient_id: importer.recipient(line.recipient_id), ..line.clone() }
}

fn message(
    chat: ConversationId,
    seq: i64,
    line: ChatMessage,
    importer: &BusinessImporter<'_>,
) -> anyhow::Result<Message> {
    let clock = ManualClock::new(line.at);
    let is_reply = line.author == Author::Agent;
    let channel = line.channel.unwrap_or_else(|| channel_from_markers(seq, &line));

    Ok(Message {
        conversation_id: chat,
        seq,
        id: MessageId::mint(&clock),
        author: line.author,
        author_id: line.user_id.filter(|_| is_reply).map(|user| importer.user(user)),
        author_name: None,
        client_message_id: ClientMessageId::mint(&clock),
        body: without_nul(&Attachments::parse(line.files)?.with_label(&line.text)),
        created_at: line.at,
        recipient_id: line.recipient_id.filter(|_| is_reply).map(|person| importer.recipient(person)),
        channel,
        privacy: channel.is_phone().then_some(TextPrivacy::Withheld),
        files: Attachments::default(),
        auto: line
            .automatic
            .filter(|_| is_reply)
            .map(|kind| kind.parse())
            .transpose()
            .context("automatic")?,
        is_automated: is_reply && line.automated,
        urgency: None,
        removed_at: None,
    })
}

/// For a file that doesn't give the channel.
fn channel_from_markers(seq: i64, line: &ChatMessage) -> MessageChannel {
    let is_call = line.text.starts_with(MISSED_CALL_PREFIX) || line.text == ANSWERED_CALL;
    let is_from_customer = line.author == Author::Visitor;

    match line.by_text {
        true if is_from_customer && is_call => MessageChannel::Call,
        true => MessageChannel::Sms,
        false if is_from_customer && seq == 1 && line.text.starts_with(FORM_PREFIX) => MessageChannel::Form,
        false => MessageChannel::Widget,
    }
}

/// A file may leave out the source of a chat that began with a text or call.
fn source(given: Option<ChatSource>, first: &Message) -> Option<ChatSource> {
    let began_by_phone = first.author == Author::Visitor && first.channel.is_phone();
    if began_by_phone { Some(first.channel.into()) } else { given }
}

fn note(chat: ConversationId, line: &ChatNote, importer: &BusinessImporter<'_>) -> Note {
    let author = match Assignee::from(NoteAuthor { id: line.user_id, is_by_link: line.by_link }) {
        Assignee::User(id) => Assignee::User(importer.user(id)),
        Assignee::Recipient(id) => Assignee::Recipient(importer.recipient(id)),
    };

    let clock = ManualClock::new(line.at);
    Note {
        id: NoteId::mint(&clock),
        conversation_id: chat,
        client_note_id: ClientNoteId::mint(&clock),
        author: author.into(),
        body: without_nul(&line.text),
        created_at: line.at,
    }
}

fn call(line: &ChatCall) -> ChatCall {
    ChatCall { teammate_name: without_nul(&line.teammate_name), ..*line }
}

/// PostgreSQL rejects NUL in text.
fn without_nul(text: &str) -> String {
    text.replace('\0', "")
}
