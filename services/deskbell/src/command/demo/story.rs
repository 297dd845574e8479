//! Plays the sample conversations in chronological order.

use std::collections::HashMap;
use std::time::Duration;

use anyhow::Context as _;
use deskbell_domain::{ClientMessageId, ClientNoteId, SystemClock};
use reqwest::Method;
use serde_json::{Value, json};

use super::clock::StoryClock;
use super::company::{AGENT, CHATS, Chat, OWNER, PHONES, QUICK_REPLY, WEBSITE, Writer};
use super::desk::{DemoClient, StaffMember};

/// A little before the first line.
pub(super) const BEGINS_BEFORE: Duration = Duration::from_secs(26 * 3_600);

#[derive(Clone, Copy)]
enum Event {
    Line(Writer, &'static str),
    Closed,
}

struct OngoingChat {
    id: String,
    visitor_token: String,
}

/// Plays the whole story; afterwards the clock shows the present.
pub(super) async fn tell(desk: &mut DemoClient, clock: &StoryClock) -> anyhow::Result<()> {
    prepare(desk).await?;
    let mut going: HashMap<usize, OngoingChat> = HashMap::new();
    for (minutes, number, event) in in_order() {
        desk.settled().await?;
        clock.move_to(Duration::from_secs(minutes * 60));
        let chat = &CHATS[number];
        match going.get(&number) {
            None => {
                going.insert(number, begin(desk, chat).await?);
            }
            Some(known) => happen(desk, known, event).await?,
        }
    }
    desk.settled().await?;
    clock.move_to(Duration::ZERO);
    Ok(())
}

/// All events as (minutes ago, chat index, event), oldest first.
fn in_order() -> Vec<(u64, usize, Event)> {
    let mut events: Vec<(u64, usize, Event)> = Vec::new();
    for (number, chat) in CHATS.iter().enumerate() {
        events.extend(chat.lines.iter().map(|(ago, by, text)| (*ago, number, Event::Line(*by, text))));
        events.extend(chat.closed.map(|ago| (ago, number, Event::Closed)));
    }
    events.sort_by_key(|(ago, number, _)| (std::cmp::Reverse(*ago), *number));
    events
}

async fn prepare(desk: &mut DemoClient) -> anyhow::Result<()> {
    desk.panel(StaffMember::Owner, Method::PUT, "/me", Some(json!({ "name": OWNER }))).await?;
    desk.add_agent(AGENT.0, AGENT.1).await?;
    for phone in &PHONES {
        let recipient = json!({
            "name": phone.name,
            "phone": phone.number,
            "role": "manager",
            "types": phone.types,
            "verified": phone.verified,
        });
        desk.panel(StaffMember::Owner, Method::POST, "/notifications/recipients", Some(recipient)).await?;
        if let Some((statuses, code)) = phone.sms_outcome {
            desk.set_sms_outcome(phone.number, statuses, code).await?;
        }
    }
    let mut replies = desk.panel(StaffMember::Owner, Method::GET, "/quick-replies", None).await?;
    if let Some(list) = replies["replies"].as_array_mut() {
        let id = ClientMessageId::mint(&SystemClock);
        list.push(json!({ "id": id, "title": QUICK_REPLY.0, "body": QUICK_REPLY.1 }));
    }
    desk.panel(StaffMember::Owner, Method::PUT, "/quick-replies", Some(replies)).await?;
    let mut site = desk.panel(StaffMember::Owner, Method::GET, "/site", None).await?;
    site["allowed_origins"] = json!([WEBSITE]);
    site["widget"]["greeting"] = "Hello! What can we mend for you?".into();
    desk.panel(StaffMember::Owner, Method::PUT, "/site", Some(site)).await?;
    let mut settings = desk.panel(StaffMember::Owner, Method::GET, "/notifications/settings", None).await?;
    settings["customer_texts"]["terms_url"] = format!("{WEBSITE}/terms").into();
    settings["customer_texts"]["privacy_url"] = format!("{WEBSITE}/privacy").into();
    desk.panel(StaffMember::Owner, Method::PUT, "/notifications/settings", Some(settings)).await?;
    let test = json!({});
    desk.panel(StaffMember::Owner, Method::POST, "/notifications/test", Some(test)).await?;
    Ok(())
}

async fn begin(desk: &DemoClient, chat: &Chat) -> anyhow::Result<OngoingChat> {
    let page = format!("{WEBSITE}{}", chat.page);
    desk.visit(&page).await?;
    let (_, _, text) = chat.lines[0];
    let request = json!({
        "client_message_id": ClientMessageId::mint(&SystemClock),
        "body": text,
        "name": chat.name,
        "email": chat.email,
        "phone": chat.phone,
        "page_url": page,
        "locale": chat.locale,
        "urgent": chat.urgent,
    });
    let begun = desk.visitor(None, "/conversations", request).await?;
    let field = |name: &str| {
        let value = begun[name].as_str().map(str::to_owned);
        value.with_context(|| format!("a new chat was answered without its {name}"))
    };
    Ok(OngoingChat { id: field("conversation_id")?, visitor_token: field("visitor_token")? })
}

async fn happen(desk: &DemoClient, chat: &OngoingChat, event: Event) -> anyhow::Result<()> {
    let at_desk = |rest: &str| format!("/conversations/{}/{rest}", chat.id);
    match event {
        Event::Line(Writer::Customer, text) => {
            desk.visitor(Some(&chat.visitor_token), &at_desk("messages"), message(text)).await?;
        }
        Event::Line(Writer::Owner, text) => reply(desk, StaffMember::Owner, chat, text).await?,
        Event::Line(Writer::Agent, text) => reply(desk, StaffMember::Agent, chat, text).await?,
        Event::Line(Writer::Note, text) => {
            let note = json!({ "client_note_id": ClientNoteId::mint(&SystemClock), "body": text });
            desk.panel(StaffMember::Agent, Method::POST, &at_desk("notes"), Some(note)).await?;
        }
        Event::Closed => {
            desk.panel(StaffMember::Owner, Method::POST, &at_desk("close"), Some(json!({}))).await?;
        }
    }
    Ok(())
}

/// Claims the conversation first if it is unassigned.
async fn reply(desk: &DemoClient, who: StaffMember, chat: &OngoingChat, text: &str) -> anyhow::Result<()> {
    let path = format!("/conversations/{}", chat.id);
    let known = desk.panel(who, Method::GET, &path, None).await?;
    if known["status"] == "waiting" && known["assignee"].is_null() {
        desk.panel(who, Method::POST, &format!("{path}/claim"), Some(json!({}))).await?;
    }
    desk.panel(who, Method::POST, &format!("{path}/messages"), Some(message(text))).await?;
    desk.read(&chat.visitor_token, &format!("{path}/messages")).await?;
    Ok(())
}

fn message(text: &str) -> Value {
    json!({ "client_message_id": ClientMessageId::mint(&SystemClock), "body": text })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_story_is_in_order_and_begins_every_chat_with_its_customer() {
        let events = in_order();
        assert!(events.is_sorted_by_key(|(ago, _, _)| std::cmp::Reverse(*ago)));
        assert!(Duration::from_secs(events[0].0 * 60) < BEGINS_BEFORE);
        for (number, chat) in CHATS.iter().enumerate() {
            let mut of_chat = events.iter().filter(|(_, of, _)| *of == number);
            assert!(
                matches!(of_chat.next(), Some((_, _, Event::Line(Writer::Customer, _)))),
                "{:?}",
                chat.name
            );
            assert!(chat.lines.is_sorted_by_key(|(ago, _, _)| std::cmp::Reverse(*ago)), "{:?}", chat.name);
        }
    }
}
