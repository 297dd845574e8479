//! Notifying the other recipients when someone claims an urgent chat.

use std::time::Duration;

use deskbell_events::v1::{ChatTaken, Event};
use serde_json::json;
use uuid::Uuid;

use crate::access::add_recipient;
use crate::app::{Chat, TestApp};
use crate::link::opened;
use crate::notifier::{self, Texted};

/// Adds Olga, the owner, and managers.
async fn add_people(app: &TestApp, managers: &[&str]) {
    add_recipient(app).await;
    let admin = app.admin().await;
    for (place, name) in managers.iter().enumerate() {
        let phone = format!("+1415555268{place}");
        let manager = json!({ "name": name, "phone": phone, "role": "manager", "verified": true });
        admin.post("/api/v1/notifications/recipients", manager).await.ok(201);
    }
}

/// Creates an urgent chat and notifies every recipient.
async fn rung(app: &TestApp) -> (Chat, Vec<Texted>) {
    let chat = app.chat("Maria", "The pipe has burst").await;
    let texted = notifier::tell_of_urgent_chat(app, chat.id).await;
    (chat, texted)
}

/// Returns (notified recipient, person who claimed the chat) pairs.
async fn told(mut app: TestApp) -> Vec<(String, String)> {
    let names: Vec<_> = app.store.recipients().await.unwrap();
    let name = |taken: &ChatTaken| {
        names.iter().find(|person| person.id.to_string() == taken.recipient_id).unwrap().name.clone()
    };
    let events = app.published_in_the_end().await.into_iter();
    let taken = events.filter_map(|envelope| match envelope.event {
        Some(Event::ChatTaken(taken)) => {
            assert_eq!(taken.customer_name, "Maria");
            Some((name(&taken), taken.taken_by + if taken.closed { " closed it" } else { "" }))
        }
        _ => None,
    });
    let mut taken: Vec<_> = taken.collect();
    taken.sort();
    taken
}

fn pairs(expected: &[(&str, &str)]) -> Vec<(String, String)> {
    expected.iter().map(|(to, by)| ((*to).to_owned(), (*by).to_owned())).collect()
}

async fn the_others_read_once_who_has_it(app: TestApp) {
    add_people(&app, &["Milo", "Nora"]).await;
    let (chat, texted) = rung(&app).await;
    let olga = opened(&app, &texted[0]).await;
    assert_eq!(olga.submit(&chat.page("/take"), &[]).await.status, 303);
    let message_id = Uuid::new_v4().to_string();
    let answer = [("client_message_id", message_id.as_str()), ("body", "On my way")];
    assert_eq!(olga.submit(&chat.page("/reply"), &answer).await.status, 303);
    assert_eq!(told(app).await, pairs(&[("Milo", "Olga"), ("Nora", "Olga")]));
}

async fn an_answer_from_the_desk_is_told_to_all_other_phones(app: TestApp) {
    add_people(&app, &["Ada", "Milo"]).await;
    let (chat, _) = rung(&app).await;
    let ada = app.agent("Ada").await;
    let answer = json!({ "client_message_id": Uuid::new_v4(), "body": "On our way" });
    ada.post(&chat.path("/messages"), answer).await.ok(201);
    assert_eq!(told(app).await, pairs(&[("Milo", "Ada"), ("Olga", "Ada")]));
}

async fn whoever_sits_at_the_desk_with_the_only_phone_is_not_told(app: TestApp) {
    add_people(&app, &[]).await;
    let (chat, _) = rung(&app).await;
    app.agent("Ada").await.post(&chat.path("/claim"), json!({})).await.ok(200);
    assert_eq!(told(app).await, []);
}

async fn nobody_is_woken_again_an_hour_later(app: TestApp) {
    add_people(&app, &["Milo"]).await;
    let (chat, _) = rung(&app).await;
    app.clock.advance(Duration::from_secs(3_601));
    app.agent("Ada").await.post(&chat.path("/close"), json!({})).await.ok(200);
    assert_eq!(told(app).await, []);
}

async fn whoever_closes_or_blocks_it_is_not_said_to_have_it(app: TestApp) {
    add_people(&app, &["Ada"]).await;
    let ada = app.agent("Ada").await;
    for action in ["/close", "/block"] {
        let (chat, _) = rung(&app).await;
        ada.post(&chat.path(action), json!({})).await.ok(200);
    }
    assert_eq!(told(app).await, pairs(&[("Olga", "Ada closed it"); 2]));
}

on_each_database!(
    whoever_closes_or_blocks_it_is_not_said_to_have_it,
    the_others_read_once_who_has_it,
    an_answer_from_the_desk_is_told_to_all_other_phones,
    whoever_sits_at_the_desk_with_the_only_phone_is_not_told,
    nobody_is_woken_again_an_hour_later,
);
