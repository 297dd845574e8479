//! Notifying the other recipients when someone claims an urgent chat.

use std::time::Duration;

use deskbell_events::v1::{ChatTaken, Event};
use serde_json::json;
use uuid::Uuid;

use crate::access::add_recipient;
use crate::chat_links::open_in_new_browser;
use crate::fake_notifier::{self, SentNotice};
use crate::harness::{Chat, TestApp};

/// Adds Olga, the owner, and managers.
async fn add_recipients(app: &TestApp, managers: &[&str]) {
    add_recipient(app).await;
    let admin = app.admin().await;
    for (index, name) in managers.iter().enumerate() {
        let phone = format!("+1415555268{index}");
        let manager = json!({ "name": name, "phone": phone, "role": "manager", "verified": true });
        admin.post("/api/v1/notifications/recipients", manager).await.ok(201);
    }
}

/// Creates an urgent chat and notifies every recipient.
async fn urgent_chat_with_notices(app: &TestApp) -> (Chat, Vec<SentNotice>) {
    let chat = app.chat("Maria", "The pipe has burst").await;
    let notices = fake_notifier::notify_urgent_chat(app, chat.id).await;
    (chat, notices)
}

/// Returns (notified recipient, person who claimed the chat) pairs.
async fn claim_notices(mut app: TestApp) -> Vec<(String, String)> {
    let recipients: Vec<_> = app.store.recipients().await.unwrap();
    let name = |claimed: &ChatTaken| {
        recipients.iter().find(|person| person.id.to_string() == claimed.recipient_id).unwrap().name.clone()
    };
    let events = app.stop_and_drain_events().await.into_iter();
    let claimed = events.filter_map(|envelope| match envelope.event {
        Some(Event::ChatTaken(claimed)) => {
            assert_eq!(claimed.customer_name, "Maria");
            Some((name(&claimed), claimed.taken_by + if claimed.closed { " closed it" } else { "" }))
        }
        _ => None,
    });
    let mut claimed: Vec<_> = claimed.collect();
    claimed.sort();
    claimed
}

fn pairs(expected: &[(&str, &str)]) -> Vec<(String, String)> {
    expected.iter().map(|(to, by)| ((*to).to_owned(), (*by).to_owned())).collect()
}

async fn other_recipients_are_notified_of_claim_once(app: TestApp) {
    add_recipients(&app, &["Milo", "Nora"]).await;
    let (chat, notices) = urgent_chat_with_notices(&app).await;
    let olga = open_in_new_browser(&app, &notices[0]).await;
    assert_eq!(olga.submit(&chat.page("/take"), &[]).await.status, 303);
    let message_id = Uuid::new_v4().to_string();
    let reply = [("client_message_id", message_id.as_str()), ("body", "On my way")];
    assert_eq!(olga.submit(&chat.page("/reply"), &reply).await.status, 303);
    assert_eq!(claim_notices(app).await, pairs(&[("Milo", "Olga"), ("Nora", "Olga")]));
}

async fn reply_from_panel_notifies_other_recipients(app: TestApp) {
    add_recipients(&app, &["Ada", "Milo"]).await;
    let (chat, _) = urgent_chat_with_notices(&app).await;
    let ada = app.agent("Ada").await;
    let reply = json!({ "client_message_id": Uuid::new_v4(), "body": "On our way" });
    ada.post(&chat.path("/messages"), reply).await.ok(201);
    assert_eq!(claim_notices(app).await, pairs(&[("Milo", "Ada"), ("Olga", "Ada")]));
}

async fn claim_from_panel_does_not_notify_sole_recipient(app: TestApp) {
    add_recipients(&app, &[]).await;
    let (chat, _) = urgent_chat_with_notices(&app).await;
    app.agent("Ada").await.post(&chat.path("/claim"), json!({})).await.ok(200);
    assert_eq!(claim_notices(app).await, []);
}

async fn no_claim_notice_is_sent_after_one_hour(app: TestApp) {
    add_recipients(&app, &["Milo"]).await;
    let (chat, _) = urgent_chat_with_notices(&app).await;
    app.clock.advance(Duration::from_secs(3_601));
    app.agent("Ada").await.post(&chat.path("/close"), json!({})).await.ok(200);
    assert_eq!(claim_notices(app).await, []);
}

async fn close_or_block_is_reported_as_closed(app: TestApp) {
    add_recipients(&app, &["Ada"]).await;
    let ada = app.agent("Ada").await;
    for action in ["/close", "/block"] {
        let (chat, _) = urgent_chat_with_notices(&app).await;
        ada.post(&chat.path(action), json!({})).await.ok(200);
    }
    assert_eq!(claim_notices(app).await, pairs(&[("Olga", "Ada closed it"); 2]));
}

on_each_database!(
    close_or_block_is_reported_as_closed,
    other_recipients_are_notified_of_claim_once,
    reply_from_panel_notifies_other_recipients,
    claim_from_panel_does_not_notify_sole_recipient,
    no_claim_notice_is_sent_after_one_hour,
);
