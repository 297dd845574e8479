use deskbell_testkit::service::Database;
use serde_json::json;

use crate::app::{TestApp, message};

const PROXY: (&str, &str) = ("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1");

async fn start_from(app: &TestApp, address: &str) -> u16 {
    let body = serde_json::to_vec(&message("Hello")).unwrap();
    let headers = [("content-type", "application/json"), ("x-forwarded-for", address)];
    let answer = app.call(reqwest::Method::POST, "/api/v1/conversations", &headers, body).await;
    if answer.status == 429 {
        answer.assert_problem(429, "too_many_requests");
        let wait: u64 = answer.headers["retry-after"].to_str().unwrap().parse().unwrap();
        assert!((1..=3_600).contains(&wait), "{answer:?}");
    }
    answer.status
}

#[tokio::test]
async fn an_address_begins_only_so_many_conversations() {
    let limit = ("DESKBELL__CHAT_API__CONVERSATIONS_PER_IP_PER_HOUR", "2");
    let app = TestApp::with(Database::sqlite(), &[PROXY, limit]).await;
    for (address, status) in [
        ("192.0.2.1", 201),
        ("192.0.2.1", 201),
        ("192.0.2.1", 429),
        ("192.0.2.2", 201),
        ("2001:db8::1", 201),
        ("2001:db8::2", 201),
        ("2001:db8::3", 429),
        ("2001:db8:0:1::1", 201),
    ] {
        assert_eq!((address, start_from(&app, address).await), (address, status));
    }
    assert_eq!(app.conversations().await, 6);
}

/// A /48 contains 65,536 customer-sized (/64) networks.
#[tokio::test]
async fn a_wide_network_begins_only_so_many_conversations() {
    let limit = ("DESKBELL__CHAT_API__CONVERSATIONS_PER_IP_PER_HOUR", "1");
    let app = TestApp::with(Database::sqlite(), &[PROXY, limit]).await;
    let mut started = 0;
    for (wide, narrow) in (0..8).flat_map(|wide| (0..6).map(move |narrow| (wide, narrow))) {
        let status = start_from(&app, &format!("2001:db8:0:{wide:x}{narrow:02x}::1")).await;
        started += usize::from(status == 201);
    }
    assert_eq!(started, 16, "4 per /56");
    assert_eq!(start_from(&app, "2001:db8:1::1").await, 201, "other networks are unaffected");
}

#[tokio::test]
async fn an_address_sends_only_so_many_messages() {
    let limit = ("DESKBELL__CHAT_API__MESSAGES_PER_IP_PER_MINUTE", "3");
    let app = TestApp::with(Database::sqlite(), &[limit]).await;
    let chat = app.started(&message("Hello")).await;
    let other = app.started(&message("Hello")).await;
    assert_eq!(app.send(&chat, &message("1")).await.status, 201);
    app.send(&other, &message("2")).await.assert_problem(429, "too_many_requests");
    app.start(&message("Hello")).await.assert_problem(429, "too_many_requests");
}

#[tokio::test]
async fn an_address_has_only_so_much_stored() {
    let limit = ("DESKBELL__CHAT_API__MESSAGES_PER_IP_PER_MINUTE", "100");
    let app = TestApp::with(Database::sqlite(), &[PROXY, limit]).await;
    let long = async |from: &str| {
        let mut longest = message(&"🔧".repeat(4_000));
        longest["page_url"] = format!("https://www.example.com/{}", "x".repeat(2_000)).into();
        let body = serde_json::to_vec(&longest).unwrap();
        let headers = [("content-type", "application/json"), ("x-forwarded-for", from)];
        app.call(reqwest::Method::POST, "/api/v1/conversations", &headers, body).await.status
    };
    let mut stored = 0;
    while stored < 100 && long("192.0.2.1").await == 201 {
        stored += 1;
    }
    assert!((80..100).contains(&stored), "{stored} messages");
    assert_eq!(long("192.0.2.2").await, 201, "other addresses are unaffected");
}

#[tokio::test]
async fn an_address_reads_only_so_many_pages() {
    let limit = ("DESKBELL__CHAT_API__READS_PER_IP_PER_MINUTE", "2");
    let app = TestApp::with(Database::sqlite(), &[limit]).await;
    let chat = app.started(&message("Hello")).await;
    for status in [200, 200, 429] {
        assert_eq!(app.list(&chat, "").await.status, status);
    }
}

#[tokio::test]
async fn a_visitor_sends_only_so_many_messages() {
    let limit = ("DESKBELL__CHAT_API__MESSAGES_PER_VISITOR_PER_MINUTE", "2");
    let app = TestApp::with(Database::sqlite(), &[limit]).await;
    let chat = app.started(&message("Hello")).await;
    let other = app.started(&message("Hello")).await;
    for status in [201, 201, 429] {
        assert_eq!(app.send(&chat, &message("Hello?")).await.status, status);
    }
    let stranger = crate::app::Chat { token: crate::app::token('z'), ..other.clone() };
    for _ in 0..5 {
        let mut request = message("Let me in");
        request["urgent"] = json!(true);
        assert!(matches!(app.send(&stranger, &request).await.status, 404 | 429));
    }
    assert_eq!(
        app.send(&other, &message("Hello?")).await.status,
        201,
        "a wrong token doesn't use the visitor's allowance"
    );
    assert_eq!(app.messages(&chat).await.len(), 3);
}
