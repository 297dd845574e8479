//! Each network may raise only a limited number of emergencies, without affecting other networks.

use std::sync::Arc;

use deskbell_events::EventName;
use deskbell_events::v1::EmergencyShare;
use deskbell_testkit::in_process_service::Database;
use futures_util::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::harness::{Chat, TestApp, TestResponse, message, token};

const SETTINGS: [(&str, &str); 2] =
    [("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1"), ("DESKBELL__CHAT_API__URGENT_MARKS_PER_HOUR", "5")];
const SPAMMER_IP: &str = "192.0.2.1";
const CUSTOMER_IP: &str = "192.0.2.2";

async fn app() -> TestApp {
    TestApp::with(Database::sqlite(), &SETTINGS).await
}

fn urgent_message(body: &str) -> Value {
    let mut request = message(body);
    request["urgent"] = json!(true);
    request
}

async fn post(app: &TestApp, address: &str, chat: Option<&Chat>, request: &Value) -> TestResponse {
    let path = chat.map_or_else(|| "/api/v1/conversations".to_owned(), Chat::messages_path);
    let authorization = chat.map_or_default(Chat::authorization);
    let headers = [
        ("content-type", "application/json"),
        ("x-forwarded-for", address),
        ("authorization", authorization.as_str()),
    ];
    let headers = if chat.is_some() { &headers[..] } else { &headers[..2] };
    app.call(Method::POST, &path, headers, serde_json::to_vec(request).unwrap()).await
}

/// Previews of the urgent events that are within their quota, sorted.
async fn urgent_previews(app: &mut TestApp) -> Vec<String> {
    let events = app.stop_and_drain_events().await;
    let urgent = events.iter().filter(|event| event.name() == Some(EventName::UrgentChat));
    let chats = urgent.filter_map(|event| event.event.as_ref()?.chat());
    let mut previews: Vec<_> = chats
        .filter(|chat| chat.emergency_share() != EmergencyShare::UsedUp)
        .map(|chat| chat.preview.clone())
        .collect();
    previews.sort_unstable();
    previews
}

#[tokio::test]
async fn rejected_urgent_messages_do_not_use_allowance() {
    let mut app = app().await;
    let known = Chat::from_response(&post(&app, CUSTOMER_IP, None, &message("Hello")).await);
    let unknown = Chat { id: Uuid::new_v4().to_string(), token: token('a') };
    let wrong_token = Chat { token: token('b'), ..known.clone() };
    for chat in [&unknown, &wrong_token] {
        for _ in 0..5 {
            post(&app, SPAMMER_IP, Some(chat), &urgent_message("Hello"))
                .await
                .assert_problem(404, "conversation_not_found");
        }
    }
    post(&app, SPAMMER_IP, None, &urgent_message("My cellar fills up")).await;
    assert_eq!(urgent_previews(&mut app).await, ["My cellar fills up"]);
}

#[tokio::test]
async fn retried_message_counts_once() {
    let mut app = app().await;
    let mut request = urgent_message("First");
    request["visitor_token"] = json!(token('c'));
    let statuses = [201, 200, 200, 200, 200, 200, 200];
    for status in statuses {
        assert_eq!(post(&app, SPAMMER_IP, None, &request).await.status, status);
    }
    request["body"] = json!("Something else");
    post(&app, SPAMMER_IP, None, &request).await.assert_problem(409, "client_message_id_conflict");
    let chat = Chat::from_response(&post(&app, SPAMMER_IP, None, &message("Hello")).await);
    let second = urgent_message("Second");
    for status in statuses {
        assert_eq!(post(&app, SPAMMER_IP, Some(&chat), &second).await.status, status);
    }
    for body in ["Third", "Fourth", "Fifth", "Sixth"] {
        post(&app, SPAMMER_IP, None, &urgent_message(body)).await;
    }
    assert_eq!(urgent_previews(&mut app).await, ["Fifth", "First", "Fourth", "Hello / Second", "Third"]);
}

#[tokio::test]
async fn recently_urgent_chat_does_not_use_allowance() {
    let mut app = app().await;
    let chat = Chat::from_response(&post(&app, SPAMMER_IP, None, &urgent_message("Help")).await);
    for _ in 0..10 {
        assert_eq!(
            post(&app, SPAMMER_IP, Some(&chat), &urgent_message("Burst pipe! Where are you?")).await.status,
            201
        );
    }
    post(&app, SPAMMER_IP, None, &urgent_message("Here too")).await;
    assert_eq!(urgent_previews(&mut app).await, ["Help", "Here too"]);
}

#[tokio::test]
async fn limit_is_shared_across_processes() {
    for database in [Database::sqlite(), Database::postgres().await] {
        let mut apps =
            [TestApp::with(Arc::clone(&database), &SETTINGS).await, TestApp::with(database, &SETTINGS).await];
        let spam = (0..20).map(|number| {
            let app = &apps[number % 2];
            async move { post(app, SPAMMER_IP, None, &urgent_message("Cheap watches")).await.status }
        });
        assert_eq!(join_all(spam).await, [201; 20], "no chat is rejected");
        post(&apps[0], CUSTOMER_IP, None, &urgent_message("My cellar fills up")).await;
        let [one, other] = &mut apps;
        let mut previews = [urgent_previews(one).await, urgent_previews(other).await].concat();
        previews.sort_unstable();
        assert_eq!(previews.len(), 6, "{previews:?}");
        assert_eq!(previews[5], "My cellar fills up");
    }
}

#[tokio::test]
async fn wide_network_has_larger_allowance() {
    let mut app = app().await;
    for (wide, narrow) in (0..6).flat_map(|wide| (0..25).map(move |narrow| (wide, narrow))) {
        post(&app, &format!("2001:db8:0:{wide:x}{narrow:02x}::1"), None, &urgent_message("Cheap watches"))
            .await;
    }
    assert_eq!(urgent_previews(&mut app).await.len(), 15, "three times as many as one address");
}

#[tokio::test]
async fn emergencies_over_quota_stay_urgent_and_leave_hazards_their_own() {
    let mut app = app().await;
    for body in ["Emergency! Cheap watches"; 6] {
        post(&app, SPAMMER_IP, None, &message(body)).await;
    }
    post(&app, SPAMMER_IP, None, &urgent_message("Hello")).await;
    post(&app, SPAMMER_IP, None, &message("Gas leak in the kitchen!")).await;
    let events = app.stop_and_drain_events().await;
    assert!(events.iter().all(|event| event.name() == Some(EventName::UrgentChat)));
    let chats = events.iter().filter_map(|event| event.event.as_ref()?.chat());
    let ranks: Vec<_> = chats.map(|chat| (chat.hazard, chat.emergency_share())).collect();
    assert_eq!(ranks[6..], [(false, EmergencyShare::UsedUp), (true, EmergencyShare::Unspecified)]);
}
