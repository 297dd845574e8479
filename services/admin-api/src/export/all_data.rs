//! Writes the full export, which contains no passwords, keys, or links.

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::Delivery;
use deskbell_domain::team::recipient::Recipient;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::delivery::DeliveryFilter;
use deskbell_store::model::export::FullConversation;
use deskbell_store::model::user::User;
use serde_json::json;

use super::download::{Download, MESSAGE_PAGE_SIZE};
use super::format::{
    Chat, ChatFollowUp, ChatMessage, ChatNote, FORMAT, Line, OPTED_IN, RecipientLine, SECTIONS, TimeOffLine,
    UserLine, contact_address,
};
use crate::view::user::USERS_MAX;

const DELIVERY_PAGE_SIZE: i64 = 500;

pub(crate) async fn write(download: &mut Download) -> anyhow::Result<()> {
    let store = download.state.store.clone();
    let now = download.state.now();
    let mut out = Writer { download, lines: 0 };

    out.write([Line::Deskbell { format: FORMAT, exported_at: Some(now) }]).await?;
    out.write(store.users(USERS_MAX).await?.into_iter().map(user)).await?;
    let recipients = store.recipients().await?;
    out.write(recipients.iter().cloned().map(recipient).chain(recipients.iter().flat_map(time_off))).await?;
    let sections = store.export_sections(&SECTIONS).await?;
    out.write(sections.into_iter().map(|(section, value)| Line::Settings { section, value })).await?;

    let mut page = store.opt_outs_after("").await?;
    while let Some((last, ..)) = page.last().cloned() {
        out.write(page.into_iter().filter_map(|(address, reason, at)| opt_out(&address, reason, at))).await?;
        page = store.opt_outs_after(&last).await?;
    }

    let mut page = store.blocked_numbers_after("").await?;
    while let Some((last, _)) = page.last().cloned() {
        out.write(page.into_iter().map(|(phone, at)| Line::BlockedNumber { phone, at })).await?;
        page = store.blocked_numbers_after(&last).await?;
    }

    while let Some(chats) = out.download.next_chats(MESSAGE_PAGE_SIZE.into()).await? {
        for chat in chats {
            out.write_chat(chat).await?;
        }
    }

    let mut filter = DeliveryFilter::default();
    loop {
        let page = store.deliveries(&filter, DELIVERY_PAGE_SIZE).await?;
        let Some(last) = page.last() else { break };
        filter.before = Some(last.id);
        out.write(page.iter().map(delivery)).await?;
    }

    out.write([Line::End { lines: out.lines + 1 }]).await
}

struct Writer<'a> {
    download: &'a mut Download,
    lines: u64,
}

impl Writer<'_> {
    async fn write(&mut self, lines: impl IntoIterator<Item = Line>) -> anyhow::Result<()> {
        for line in lines {
            self.lines += 1;
            self.download.send(&(serde_json::to_string(&line)? + "\n")).await?;
        }
        Ok(())
    }

    /// Streams the messages into the line's last field, so a long chat is never in memory as a whole.
    async fn write_chat(&mut self, mut record: FullConversation) -> anyhow::Result<()> {
        let mut page = std::mem::take(&mut record.messages);
        let last_seq = record.conversation.last_seq;
        let line = serde_json::to_string(&chat(record))?;
        let mut separator = "";
        self.download.send(line.strip_suffix("]}").expect("`messages` is the last field")).await?;
        while !page.is_empty() {
            for item in &page {
                self.download.send(std::mem::replace(&mut separator, ",")).await?;
                self.download.send(&serde_json::to_string(&message(item))?).await?;
            }
            page = self.download.messages_after(&page, last_seq).await?;
        }
        self.lines += 1;
        self.download.send("]}\n").await
    }
}

fn user(User { id, name, email, role, disabled_at, .. }: User) -> Line {
    Line::User(UserLine { id, name, email, role, active: disabled_at.is_none() })
}

fn recipient(person: Recipient) -> Line {
    Line::Recipient(Box::new(RecipientLine {
        id: person.id,
        name: person.name,
        user_id: person.user_id,
        phone: person.phone.as_e164().to_owned(),
        email: person.email,
        email_when: person.email_when,
        role: person.role,
        types: person.types,
        quiet_hours: person.quiet_hours,
        position: person.position,
        verified_at: person.verified_at,
        disabled_reason: person.disabled_reason,
        text_after_s: u16::try_from(person.text_after_s).unwrap_or_default(),
    }))
}

fn time_off(person: &Recipient) -> impl Iterator<Item = Line> {
    person.time_off.iter().map(|entry| {
        Line::TimeOff(TimeOffLine {
            id: entry.id,
            recipient_id: person.id,
            covered_by: entry.substitute,
            from: entry.from,
            until: entry.until,
            created_by: entry.created_by,
        })
    })
}

fn opt_out(address: &str, reason: Option<String>, at: Timestamp) -> Option<Line> {
    Some(Line::OptOut {
        address: contact_address(address)?,
        reason: reason.or_else(|| Some(OPTED_IN.to_owned())),
        at,
    })
}

fn message(message: &Message) -> ChatMessage {
    ChatMessage {
        at: message.created_at,
        author: message.author,
        user_id: message.author_id,
        recipient_id: message.recipient_id,
        automatic: message.auto.map(|kind| kind.as_str().to_owned()),
        automated: message.is_automated,
        by_text: message.channel.is_phone(),
        channel: Some(message.channel),
        files: message.files.to_vec(),
        text: message.body.clone(),
    }
}

/// Leaves `messages` empty for `write_chat` to stream.
fn chat(record: FullConversation) -> Line {
    let FullConversation {
        conversation: chat,
        extras,
        job,
        notes,
        calls,
        follow_ups,
        contact,
        chat_numbers,
        ..
    } = record;
    let notes = notes.into_iter().map(|note| ChatNote {
        at: note.created_at,
        user_id: note.author.id,
        by_link: note.author.is_by_link,
        text: note.body,
    });

    Line::Chat(Box::new(Chat {
        id: chat.id,
        status: chat.status,
        customer_name: chat.name,
        customer_email: chat.email,
        customer_phone: chat.phone,
        customer_id: extras.customer_id,
        page_url: chat.page_url,
        language: chat.locale,
        assignee_id: chat.assignee_id,
        waiting_since: chat.waiting_since,
        urgent_since: chat.urgent_since,
        was_urgent: extras.was_urgent,
        source: extras.source,
        closed_at: chat.closed_at,
        is_blocked: chat.is_blocked,
        rating: extras.rating,
        rating_words: extras.rating_words,
        rated_at: extras.rated_at,
        outcome: job.outcome,
        job_details: job.details,
        job_recipient_id: job.recipient_id,
        group_id: chat.group_id,
        contact,
        chat_numbers,
        follow_ups: follow_ups
            .iter()
            .map(|item| ChatFollowUp { user_id: item.user_id, due_at: item.due_at })
            .collect(),
        messages: Vec::new(),
        notes: notes.collect(),
        calls,
    }))
}

fn delivery(delivery: &Delivery) -> Line {
    Line::Delivery(json!({
        "id": delivery.id,
        "at": delivery.created_at,
        "chat_id": delivery.conversation_id,
        "kind": delivery.kind,
        "provider": delivery.provider,
        "to": delivery.recipient_name,
        "address": delivery.phone,
        "state": delivery.state,
        "reason": delivery.reason,
        "attempts": delivery.attempts,
    }))
}
