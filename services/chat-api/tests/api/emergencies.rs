//! Each network may raise only a limited number of emergencies, without affecting other networks.

use std::sync::Arc;

use deskbell_events::EventName;
use deskbell_testkit::service::Database;
use futures_util::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::app::{Answer, Chat, TestApp, message, token};

const SETTINGS: [(&str, &str); 2] =
    [("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1"), ("DESKBELL__CHAT_API__URGENT_MARKS_PER_HOUR", "5")];
const STRANGER: &str = "192.0.2.1";
const CUSTOMER: &str = "192.0.2.2";

async fn app() -> TestApp {
    TestApp::with(Database::sqlite(), &SETTINGS).await
}

fn marked(body: &str) -> Value {
    let mut request = message(body);
    request["urgent"] = json!(true);
    request
}

async fn post(app: &TestApp, address: &str, chat: Option<&Chat>, request: &Value) -> Answer {
    let path = chat.map_or_else(|| "/api/v1/conversations".to_owned(), Chat::messages_path);
    let authorization = chat.map(Chat::authorization).unwrap_or_default();
    let headers = [
        ("content-type", "application/json"),
        ("x-forwarded-for", address),
        ("authorization", authorization.as_str()),
    ];
    let headers = if chat.is_some() { &headers[..] } else { &headers[..2] };
    app.call(Method::POST, &path, headers, serde_json::to_vec(request).unwrap()).await
}

/// Previews of the urgent events, sorted.
async fn rang(app: &mut TestApp) -> Vec<String> {
    let events = app.published_in_the_end().await;
    let urgent = events.iter().filter(|event| event.name() == Some(EventName::UrgentChat));
    let mut said: Vec<_> =
        urgent.filter_map(|event| Some(event.event.as_ref()?.chat()?.preview.clone())).collect();
    said.sort_unstable();
    said
}

#[tokio::test]
async fn marks_in_chats_that_do_not_exist_take_the_mark_from_nobody() {
    let mut app = app().await;
    let known = Chat::of(&post(&app, CUSTOMER, None, &message("Hello")).await);
    let nowhere = Chat { id: Uuid::new_v4().to_string(), token: token('a') };
    let not_theirs = Chat { token: token('b'), ..known.clone() };
    for chat in [&nowhere, &not_theirs] {
        for _ in 0..5 {
            post(&app, STRANGER, Some(chat), &marked("Hello"))
                .await
                .assert_problem(404, "conversation_not_found");
        }
    }
    post(&app, STRANGER, None, &marked("My cellar fills up")).await;
    assert_eq!(rang(&mut app).await, ["My cellar fills up"]);
}

#[tokio::test]
async fn a_message_that_is_sent_again_counts_once() {
    let mut app = app().await;
    let mut request = marked("First");
    request["visitor_token"] = json!(token('c'));
    let statuses = [201, 200, 200, 200, 200, 200, 200];
    for status in statuses {
        assert_eq!(post(&app, STRANGER, None, &request).await.status, status);
    }
    request["body"] = json!("Something else");
    post(&app, STRANGER, None, &request).await.assert_problem(409, "client_message_id_conflict");
    let chat = Chat::of(&post(&app, STRANGER, None, &message("Hello")).await);
    let further = marked("Second");
    for status in statuses {
        assert_eq!(post(&app, STRANGER, Some(&chat), &further).await.status, status);
    }
    for body in ["Third", "Fourth", "Fifth", "Sixth"] {
        post(&app, STRANGER, None, &marked(body)).await;
    }
    assert_eq!(rang(&mut app).await, ["Fifth", "First", "Fourth", "Second", "Third"]);
}

#[tokio::test]
async fn a_chat_that_has_just_rung_uses_up_nothing() {
    let mut app = app().await;
    let chat = Chat::of(&post(&app, STRANGER, None, &marked("Help")).await);
    for _ in 0..10 {
        assert_eq!(post(&app, STRANGER, Some(&chat), &marked("Gas leak! Where are you?")).await.status, 201);
    }
    post(&app, STRANGER, None, &marked("Here too")).await;
    assert_eq!(rang(&mut app).await, ["Help", "Here too"]);
}

#[tokio::test]
async fn a_network_raises_only_so_many_at_all_processes_together() {
    for database in [Database::sqlite(), Database::postgres().await] {
        let mut apps =
            [TestApp::with(Arc::clone(&database), &SETTINGS).await, TestApp::with(database, &SETTINGS).await];
        let strangers = (0..20).map(|number| {
            let app = &apps[number % 2];
            async move { post(app, STRANGER, None, &marked("Cheap watches")).await.status }
        });
        assert_eq!(join_all(strangers).await, [201; 20], "nobody is sent away");
        post(&apps[0], CUSTOMER, None, &marked("My cellar fills up")).await;
        let [one, other] = &mut apps;
        let mut rang = [rang(one).await, rang(other).await].concat();
        rang.sort_unstable();
        assert_eq!(rang.len(), 6, "{rang:?}");
        assert_eq!(rang[5], "My cellar fills up");
    }
}

#[tokio::test]
async fn whoever_has_a_wide_network_raises_a_few_more() {
    let mut app = app().await;
    for (wide, narrow) in (0..6).flat_map(|wide| (0..25).map(move |narrow| (wide, narrow))) {
        post(&app, &format!("2001:db8:0:{wide:x}{narrow:02x}::1"), None, &marked("Cheap watches")).await;
    }
    assert_eq!(rang(&mut app).await.len(), 15, "three times as many as one address");
}

#[tokio::test]
async fn words_are_counted_too_and_are_urgent_all_the_same() {
    let mut app = app().await;
    for body in ["Emergency! Cheap watches"; 6] {
        post(&app, STRANGER, None, &message(body)).await;
    }
    post(&app, STRANGER, None, &marked("Hello")).await;
    post(&app, STRANGER, None, &message("Gas leak in the kitchen!")).await;
    let rang = rang(&mut app).await;
    assert_eq!((rang.len(), &*rang[6]), (7, "Gas leak in the kitchen!"));
}
