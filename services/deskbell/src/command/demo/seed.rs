//! Seeds the demo by replaying the sample conversations in chronological order.

use std::collections::HashMap;
use std::time::Duration;

use anyhow::Context as _;
use deskbell_domain::{ClientMessageId, ClientNoteId, SystemClock};
use reqwest::Method;
use serde_json::{Value, json};

use super::client::{DemoClient, StaffMember};
use super::clock::DemoClock;
use super::sample_business::WEBSITE;

/// How far in the past the clock starts: slightly before the first line.
pub(super) const START_OFFSET: Duration = Duration::from_secs(72 * 3_600);

const PHOTO: &[u8] = include_bytes!("water-heater.jpg");

/// One line of a conversation in `chats.txt`.
struct ScriptLine {
    minutes_ago: u64,
    /// The conversation's first line, as JSON.
    customer: &'static str,
    speaker: &'static str,
    text: &'static str,
}

struct OngoingChat {
    id: String,
    visitor_token: String,
}

/// Replays every sample conversation, leaving the clock at the present.
pub(super) async fn run(client: &DemoClient, clock: &DemoClock) -> anyhow::Result<()> {
    let mut chats = HashMap::new();
    for line in parse_script().context("chats.txt has a line that is not `MINUTES Who: text`")? {
        client.wait_until_settled().await?;
        clock.catch_up_to(Duration::from_secs(line.minutes_ago * 60));
        match chats.get(line.customer) {
            None => {
                chats.insert(line.customer, start_chat(client, &line).await?);
            }
            Some(chat) => play_line(client, chat, &line).await?,
        }
    }
    client.wait_until_settled().await?;
    clock.catch_up_to(Duration::ZERO);
    Ok(())
}

/// The lines of all conversations, oldest first.
fn parse_script() -> Option<Vec<ScriptLine>> {
    let mut lines = Vec::new();
    for chat in include_str!("chats.txt").split("\n\n").skip(1) {
        let (customer, rest) = chat.split_once('\n')?;
        for line in rest.lines() {
            let (minutes, content) = line.trim().split_once(' ')?;
            let (speaker, text) = content.split_once(':')?;
            lines.push(ScriptLine {
                minutes_ago: minutes.parse().ok()?,
                customer,
                speaker,
                text: text.trim(),
            });
        }
    }

    lines.sort_by_key(|line| std::cmp::Reverse(line.minutes_ago));
    Some(lines)
}

async fn start_chat(client: &DemoClient, first: &ScriptLine) -> anyhow::Result<OngoingChat> {
    let customer: Value = serde_json::from_str(first.customer)?;
    let page = format!("{WEBSITE}{}", customer["page"].as_str().unwrap_or("/"));
    client.load_widget(&page).await?;

    let request = json!({
        "client_message_id": ClientMessageId::mint(&SystemClock),
        "body": first.text,
        "name": customer["name"],
        "email": customer["email"],
        "phone": customer["phone"],
        "sms_consent": true,
        "page_url": page,
        "locale": customer["locale"].as_str().unwrap_or("en"),
        "urgent": customer["urgent"] == true,
    });
    let started = client.chat_post(None, "/conversations", request).await?;

    let field = |name: &str| {
        let value = started[name].as_str().map(str::to_owned);
        value.with_context(|| format!("the new chat response is missing {name}"))
    };
    Ok(OngoingChat { id: field("conversation_id")?, visitor_token: field("visitor_token")? })
}

async fn play_line(
    client: &DemoClient,
    chat: &OngoingChat,
    ScriptLine { speaker, text, .. }: &ScriptLine,
) -> anyhow::Result<()> {
    let path = |rest: &str| format!("/conversations/{}/{rest}", chat.id);
    match *speaker {
        "Photo" if client.stores_files => {
            let id = ClientMessageId::mint(&SystemClock);
            let mut message = message(text);
            message["files"] = json!([{ "id": id, "kind": "photo" }]);
            client.chat_post(Some(&chat.visitor_token), &path("messages"), message).await?;
            client.upload(&chat.visitor_token, &path(&format!("files/{id}")), PHOTO).await
        }
        "Customer" | "Photo" => {
            client.chat_post(Some(&chat.visitor_token), &path("messages"), message(text)).await.map(drop)
        }
        "Owner" => reply(client, StaffMember::Owner, chat, text).await,
        "Agent" => reply(client, StaffMember::Agent, chat, text).await,
        "Note" => {
            let note = json!({ "client_note_id": ClientNoteId::mint(&SystemClock), "body": text });
            client.admin_request(StaffMember::Agent, Method::POST, &path("notes"), Some(note)).await.map(drop)
        }
        "Job" => {
            let details = json!({ "job_details": text });
            client
                .admin_request(StaffMember::Agent, Method::PUT, &path("job-details"), Some(details))
                .await
                .map(drop)
        }
        "Outcome" => {
            let outcome = json!({ "outcome": text });
            client
                .admin_request(StaffMember::Agent, Method::PUT, &path("outcome"), Some(outcome))
                .await
                .map(drop)
        }
        "Closed" => client
            .admin_request(StaffMember::Owner, Method::POST, &path("close"), Some(json!({})))
            .await
            .map(drop),
        other => {
            anyhow::bail!(
                "chats.txt: expected Customer, Photo, Owner, Agent, Note, Job, Outcome, or Closed, not {other}"
            )
        }
    }
}

/// Claims the conversation first if it is unassigned.
async fn reply(
    client: &DemoClient,
    speaker: StaffMember,
    chat: &OngoingChat,
    text: &str,
) -> anyhow::Result<()> {
    let path = format!("/conversations/{}", chat.id);
    let conversation = client.admin_request(speaker, Method::GET, &path, None).await?;
    if conversation["status"] == "waiting" && conversation["assignee"].is_null() {
        client.admin_request(speaker, Method::POST, &format!("{path}/claim"), Some(json!({}))).await?;
    }
    let messages = format!("{path}/messages");
    let sent = client.admin_request(speaker, Method::POST, &messages, Some(message(text))).await?;

    // The customer reads the reply on the website, so it isn't texted to them.
    client.chat_get(&chat.visitor_token, &format!("{messages}?seen_seq={}", sent["seq"])).await?;
    Ok(())
}

fn message(text: &str) -> Value {
    json!({ "client_message_id": ClientMessageId::mint(&SystemClock), "body": text })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn script_fits_start_offset_and_customers_speak_first() {
        let lines = parse_script().unwrap();
        assert!(Duration::from_secs(lines[0].minutes_ago * 60) < START_OFFSET);
        for line in &lines {
            let first = lines.iter().find(|first| first.customer == line.customer).unwrap();
            assert_eq!(first.speaker, "Customer", "{}", line.customer);
        }
    }
}
