//! Rejected and closed connections.

use std::time::Duration;

use deskbell_testkit::{ReceivedFrame, WebSocket};
use serde_json::json;

use crate::harness::TestApp;
use crate::live::{ORIGIN, collect_seqs, follow_frame, send_reply};

async fn socket_requires_session_and_same_origin(app: TestApp) {
    let agent = app.agent("Ada").await;
    let cookie = agent.cookie_header();
    let host = app.url("");
    let try_connect =
        async |headers: &[(&str, &str)]| match WebSocket::connect(&app.live_url(), headers).await {
            Ok(_) => None,
            Err(rejection) => Some((rejection.status, String::from_utf8(rejection.body).unwrap())),
        };
    for foreign in
        ["https://evil.example", "null", "http://panel.example.evil.example", "https://panel.example"]
    {
        let (status, body) = try_connect(&[("cookie", &cookie), ("origin", foreign)]).await.unwrap();
        assert_eq!(status, 403, "{foreign}");
        assert!(body.contains("cross_site"), "{body}");
    }
    assert_eq!(
        try_connect(&[("cookie", &cookie)]).await.unwrap().0,
        403,
        "browsers always send an Origin header"
    );
    for allowed in [ORIGIN, host.as_str()] {
        assert_eq!(try_connect(&[("cookie", &cookie), ("origin", allowed)]).await, None);
    }
    assert_eq!(try_connect(&[("origin", ORIGIN)]).await.unwrap().0, 401);
    assert_eq!(try_connect(&[("cookie", "deskbell=AAAA"), ("origin", ORIGIN)]).await.unwrap().0, 401);
    agent.get("/api/v1/live").await.assert_problem(426, "websocket_required");
}

async fn logout_closes_only_that_sessions_socket(app: TestApp) {
    let one = app.admin().await;
    let other = app.admin().await;
    let mut logged_out = app.connect_panel(&one).await;
    let mut still_open = app.connect_panel(&other).await;
    one.delete("/api/v1/session").await.ok(204);
    assert_eq!(logged_out.wait_for_close().await, Some(4401));
    let chat = app.chat("Maria", "Hello").await;
    still_open.send_json(&follow_frame(&chat, 0)).await;
    still_open.frame_of_type("message").await;
}

async fn password_change_closes_all_sockets(app: TestApp) {
    let one = app.admin().await;
    let other = app.admin().await;
    let peer = app.second_instance().await;
    let mut local = app.connect_panel(&one).await;
    let mut remote = peer.connect_panel(&other).await;
    let change = json!({ "current": crate::harness::ADMIN_PASSWORD, "new": "another password" });
    one.put("/api/v1/me/password", change).await.ok(204);
    assert_eq!((local.wait_for_close().await, remote.wait_for_close().await), (Some(4401), Some(4401)));
}

async fn first_frame_must_be_hello(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    for first in [follow_frame(&chat, 0).to_string(), "{}".to_owned(), "hello".to_owned()] {
        let mut panel = app.connect_socket(&agent).await;
        panel.send_text(&first).await;
        assert_eq!(panel.wait_for_close().await, Some(1008), "{first}");
    }
    let mut panel = app.connect_panel(&agent).await;
    panel.send_bytes(vec![1]).await;
    assert_eq!(panel.wait_for_close().await, Some(1003));
}

async fn shutdown_closes_sockets_with_restart_code(mut app: TestApp) {
    let mut panel = {
        let agent = app.agent("Ada").await;
        app.connect_panel(&agent).await
    };
    app.stop_and_drain_events().await;
    assert_eq!(panel.wait_for_close().await, Some(1012));
}

on_each_database! {
    socket_requires_session_and_same_origin,
    logout_closes_only_that_sessions_socket,
    password_change_closes_all_sockets,
    first_frame_must_be_hello,
    shutdown_closes_sockets_with_restart_code,
}

#[tokio::test]
async fn expired_session_is_detected_without_hint() {
    let app = TestApp::on_sqlite().await;
    let mut panel = app.connect_panel(&app.agent("Ada").await).await;
    app.clock.advance(Duration::from_secs(60 * 86_400));
    assert_eq!(panel.wait_for_close().await, Some(4401));
}

#[tokio::test]
async fn slow_reader_is_disconnected_and_can_resume() {
    let app = TestApp::on_sqlite().await;
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let headers = [("cookie", &*agent.cookie_header()), ("origin", ORIGIN)];
    let mut slow = WebSocket::connect_with_small_buffers(&app.live_url(), &headers).await;
    slow.send_json(&json!({ "type": "hello" })).await;
    slow.send_json(&follow_frame(&chat, 1)).await;
    slow.frame_of_type("seen").await;
    // Long messages fill the socket's buffers, and short ones then overflow the server's queue.
    let long = "🔥".repeat(4_000);
    let mut sent = 1;
    while !deskbell_runtime::metrics::install().render().contains(r#"live_closed_total{code="4408"}"#) {
        let body = if sent <= 10 { &long } else { "Hi" };
        send_reply(&agent, &chat, body).await;
        sent += 1;
        assert!(sent < 1_000, "the per-connection buffer is bounded");
    }
    let mut last = 1;
    let code = loop {
        match slow.receive().await {
            ReceivedFrame::Json(frame) if frame["type"] == "message" => {
                last += 1;
                assert_eq!(frame["message"]["seq"], last, "messages arrive in order with no gaps");
            }
            ReceivedFrame::Json(_) => {}
            ReceivedFrame::Closed(code) => break code,
        }
    };
    assert_eq!(code, Some(4408));
    assert!(last < sent);
    let mut reconnected = app.connect_panel(&agent).await;
    reconnected.send_json(&follow_frame(&chat, last)).await;
    assert_eq!(collect_seqs(&mut reconnected, &chat, sent).await, (last + 1..=sent).collect::<Vec<_>>());
}
