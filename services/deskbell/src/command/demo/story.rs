//! Seeds the demo by replaying the sample conversations in chronological order.

use std::collections::HashMap;
use std::time::Duration;

use anyhow::Context as _;
use deskbell_domain::{ClientMessageId, ClientNoteId, SystemClock};
use reqwest::Method;
use serde_json::{Value, json};

use super::clock::StoryClock;
use super::company::{AGENT, OWNER, PHONES, QUICK_REPLY, WEBSITE};
use super::desk::{DemoClient, StaffMember};

/// How far in the past the clock starts: slightly before the first line.
pub(super) const BEGINS_BEFORE: Duration = Duration::from_secs(26 * 3_600);

/// One line of a conversation in `chats.txt`.
struct Line {
    minutes_ago: u64,
    /// The conversation's first line, as JSON.
    customer: &'static str,
    who: &'static str,
    text: &'static str,
}

struct OngoingChat {
    id: String,
    visitor_token: String,
}

/// Replays every sample conversation, leaving the clock at the present.
pub(super) async fn tell(desk: &mut DemoClient, clock: &StoryClock) -> anyhow::Result<()> {
    prepare(desk).await?;
    let mut going = HashMap::new();
    for line in lines().context("chats.txt has a line that is not `MINUTES Who: text`")? {
        desk.settled().await?;
        clock.move_to(Duration::from_secs(line.minutes_ago * 60));
        match going.get(line.customer) {
            None => {
                going.insert(line.customer, begin(desk, &line).await?);
            }
            Some(chat) => happen(desk, chat, &line).await?,
        }
    }
    desk.settled().await?;
    clock.move_to(Duration::ZERO);
    Ok(())
}

/// The lines of all conversations, oldest first.
fn lines() -> Option<Vec<Line>> {
    let mut lines = Vec::new();
    for chat in include_str!("chats.txt").split("\n\n").skip(1) {
        let (customer, rest) = chat.split_once('\n')?;
        for line in rest.lines() {
            let (minutes, said) = line.trim().split_once(' ')?;
            let (who, text) = said.split_once(':')?;
            lines.push(Line { minutes_ago: minutes.parse().ok()?, customer, who, text: text.trim() });
        }
    }
    lines.sort_by_key(|line| std::cmp::Reverse(line.minutes_ago));
    Some(lines)
}

async fn prepare(desk: &mut DemoClient) -> anyhow::Result<()> {
    desk.panel(StaffMember::Owner, Method::PUT, "/me", Some(json!({ "name": OWNER }))).await?;
    desk.add_agent(AGENT.0, AGENT.1).await?;
    let team = desk.panel(StaffMember::Owner, Method::GET, "/users", None).await?;
    let user_named = |name: &str| {
        team["users"]
            .as_array()
            .into_iter()
            .flatten()
            .find(|user| user["name"] == name)
            .map(|user| &user["id"])
    };
    let listed = desk.panel(StaffMember::Owner, Method::GET, "/notifications/recipients", None).await?;
    if let Some(id) = listed["recipients"][0]["id"].as_str() {
        let (path, own) = (
            format!("/notifications/recipients/{id}"),
            json!({ "name": OWNER, "user_id": user_named(OWNER) }),
        );
        desk.panel(StaffMember::Owner, Method::PATCH, &path, Some(own)).await?;
    }
    for phone in &PHONES {
        let recipient = json!({
            "user_id": user_named(phone.name),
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
    site["widget"]["greeting"] = "Hi there! What can we fix for you?".into();
    desk.panel(StaffMember::Owner, Method::PUT, "/site", Some(site)).await?;
    let mut settings = desk.panel(StaffMember::Owner, Method::GET, "/notifications/settings", None).await?;
    settings["customer_texts"]["terms_url"] = format!("{WEBSITE}/terms").into();
    settings["customer_texts"]["privacy_url"] = format!("{WEBSITE}/privacy").into();
    desk.panel(StaffMember::Owner, Method::PUT, "/notifications/settings", Some(settings)).await?;
    let test = json!({});
    desk.panel(StaffMember::Owner, Method::POST, "/notifications/test", Some(test)).await?;
    Ok(())
}

async fn begin(desk: &DemoClient, first: &Line) -> anyhow::Result<OngoingChat> {
    let customer: Value = serde_json::from_str(first.customer)?;
    let page = format!("{WEBSITE}{}", customer["page"].as_str().unwrap_or("/"));
    desk.visit(&page).await?;
    let request = json!({
        "client_message_id": ClientMessageId::mint(&SystemClock),
        "body": first.text,
        "name": customer["name"],
        "email": customer["email"],
        "phone": customer["phone"],
        "page_url": page,
        "locale": customer["locale"].as_str().unwrap_or("en"),
        "urgent": customer["urgent"] == true,
    });
    let begun = desk.visitor(None, "/conversations", request).await?;
    let field = |name: &str| {
        let value = begun[name].as_str().map(str::to_owned);
        value.with_context(|| format!("the new chat response is missing {name}"))
    };
    Ok(OngoingChat { id: field("conversation_id")?, visitor_token: field("visitor_token")? })
}

async fn happen(desk: &DemoClient, chat: &OngoingChat, Line { who, text, .. }: &Line) -> anyhow::Result<()> {
    let path = |rest: &str| format!("/conversations/{}/{rest}", chat.id);
    match *who {
        "Customer" => {
            desk.visitor(Some(&chat.visitor_token), &path("messages"), message(text)).await.map(drop)
        }
        "Owner" => reply(desk, StaffMember::Owner, chat, text).await,
        "Agent" => reply(desk, StaffMember::Agent, chat, text).await,
        "Note" => {
            let note = json!({ "client_note_id": ClientNoteId::mint(&SystemClock), "body": text });
            desk.panel(StaffMember::Agent, Method::POST, &path("notes"), Some(note)).await.map(drop)
        }
        "Closed" => {
            desk.panel(StaffMember::Owner, Method::POST, &path("close"), Some(json!({}))).await.map(drop)
        }
        other => anyhow::bail!("chats.txt: expected Customer, Owner, Agent, Note, or Closed, not {other}"),
    }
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
    fn the_story_fits_its_time_and_begins_every_chat_with_its_customer() {
        let lines = lines().unwrap();
        assert!(Duration::from_secs(lines[0].minutes_ago * 60) < BEGINS_BEFORE);
        for line in &lines {
            let first = lines.iter().find(|first| first.customer == line.customer).unwrap();
            assert_eq!(first.who, "Customer", "{}", line.customer);
        }
    }
}
