use std::assert_matches;

use deskbell_testkit::in_process_service::Database;
use serde_json::json;

use crate::harness::{TestApp, message};

const PROXY: (&str, &str) = ("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1");

async fn start_from(app: &TestApp, address: &str) -> u16 {
    let body = serde_json::to_vec(&message("Hello")).unwrap();
    let headers = [("content-type", "application/json"), ("x-forwarded-for", address)];
    let response = app.call(reqwest::Method::POST, "/api/v1/conversations", &headers, body).await;
    if response.status == 429 {
        response.assert_problem(429, "too_many_requests");
        let wait: u64 = response.headers["retry-after"].to_str().unwrap().parse().unwrap();
        assert!((1..=3_600).contains(&wait), "{response:?}");
    }
    response.status
}

#[tokio::test]
async fn conversations_are_limited_per_ip() {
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
    assert_eq!(app.conversation_count().await, 6);
}

/// A /48 contains 65,536 customer-sized (/64) networks.
#[tokio::test]
async fn conversations_are_limited_per_wide_network() {
    let limit = ("DESKBELL__CHAT_API__CONVERSATIONS_PER_IP_PER_HOUR", "1");
    let app = TestApp::with(Database::sqlite(), &[PROXY, limit]).await;
    let mut started = 0;
    for (wide, narrow) in (0..8).flat_map(|wide| (0..6).map(move |narrow| (wide, narrow))) {
        let status = start_from(&app, &format!("2001:db8:0:{wide:x}{narrow:02x}::1")).await;
        started += usize::from(status == 201);
    }
    assert_eq!(started, 16, "4 per /56");
    // Try two, because the limiter's random hash occasionally gives a network a cell that's already full.
    let others = [start_from(&app, "2001:db8:1::1").await, start_from(&app, "2001:db8:2::1").await];
    assert!(others.contains(&201), "other networks are unaffected: {others:?}");
}

#[tokio::test]
async fn messages_are_limited_per_ip() {
    let limit = ("DESKBELL__CHAT_API__MESSAGES_PER_IP_PER_MINUTE", "3");
    let app = TestApp::with(Database::sqlite(), &[limit]).await;
    let chat = app.start_chat(&message("Hello")).await;
    let other = app.start_chat(&message("Hello")).await;
    assert_eq!(app.send(&chat, &message("1")).await.status, 201);
    app.send(&other, &message("2")).await.assert_problem(429, "too_many_requests");
    app.start(&message("Hello")).await.assert_problem(429, "too_many_requests");
}

#[tokio::test]
async fn stored_bytes_are_limited_per_ip() {
    let limit = ("DESKBELL__CHAT_API__MESSAGES_PER_IP_PER_MINUTE", "100");
    let app = TestApp::with(Database::sqlite(), &[PROXY, limit]).await;
    let send_longest = async |from: &str| {
        let mut longest = message(&"🔧".repeat(4_000));
        longest["page_url"] = format!("https://www.example.com/{}", "x".repeat(2_000)).into();
        let body = serde_json::to_vec(&longest).unwrap();
        let headers = [("content-type", "application/json"), ("x-forwarded-for", from)];
        app.call(reqwest::Method::POST, "/api/v1/conversations", &headers, body).await.status
    };
    let mut stored = 0;
    while stored < 100 && send_longest("192.0.2.1").await == 201 {
        stored += 1;
    }
    assert!((80..100).contains(&stored), "{stored} messages");
    assert_eq!(send_longest("192.0.2.2").await, 201, "other addresses are unaffected");
}

#[tokio::test]
async fn reads_are_limited_per_ip() {
    let limit = ("DESKBELL__CHAT_API__READS_PER_IP_PER_MINUTE", "2");
    let app = TestApp::with(Database::sqlite(), &[limit]).await;
    let chat = app.start_chat(&message("Hello")).await;
    for status in [200, 200, 429] {
        assert_eq!(app.list(&chat, "").await.status, status);
    }
}

#[tokio::test]
async fn messages_are_limited_per_visitor() {
    let limit = ("DESKBELL__CHAT_API__MESSAGES_PER_VISITOR_PER_MINUTE", "2");
    let app = TestApp::with(Database::sqlite(), &[limit]).await;
    let chat = app.start_chat(&message("Hello")).await;
    let other = app.start_chat(&message("Hello")).await;
    for status in [201, 201, 429] {
        assert_eq!(app.send(&chat, &message("Hello?")).await.status, status);
    }
    let stranger = crate::harness::Chat { token: crate::harness::token('z'), ..other.clone() };
    for _ in 0..5 {
        let mut request = message("Let me in");
        request["urgent"] = json!(true);
        assert_matches!(app.send(&stranger, &request).await.status, 404 | 429);
    }
    assert_eq!(
        app.send(&other, &message("Hello?")).await.status,
        201,
        "a wrong token doesn't use the visitor's allowance"
    );
    assert_eq!(app.messages(&chat).await.len(), 3);
}
