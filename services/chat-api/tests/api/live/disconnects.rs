//! Reasons for closing a connection: limits, slow readers, invalid frames and shutdown.

use std::assert_matches;

use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::{ReceivedFrame, WebSocket};
use serde_json::json;

use crate::harness::{TestApp, message};
use crate::live::{collect_seqs, hello};

#[tokio::test]
async fn binary_and_oversized_frames_get_matching_close_codes() {
    let app = TestApp::on_sqlite().await;
    let chat = app.start_chat(&message("Hello")).await;
    let mut widget = app.connect_widget(&chat, 1).await;
    widget.send_bytes(vec![1, 2, 3]).await;
    assert_eq!(widget.wait_for_close().await, Some(1003));
    let mut widget = app.connect_widget(&chat, 1).await;
    widget.send_text(&"a".repeat(70_000)).await;
    assert_eq!(widget.wait_for_close().await, Some(1009));
    let mut widget = app.connect_socket(&chat).await;
    widget.send_text(&"a".repeat(10 << 20)).await;
    assert_eq!(widget.wait_for_close().await, Some(1009), "an oversized frame is rejected without buffering");
    let mut widget = app.connect_widget(&chat, 1).await;
    widget.close(1000).await;
    assert_eq!(widget.wait_for_close().await, Some(1000));
}

#[tokio::test]
async fn flooding_client_is_closed_without_blocking_others() {
    let app = TestApp::on_sqlite().await;
    let chat = app.start_chat(&message("Hello")).await;
    let mut flood = app.connect_widget(&chat, 1).await;
    let text = json!({ "type": "seen", "seq": 0 }).to_string();
    for _ in 0..1_000_000 {
        if !flood.feed_text(&text).await {
            break;
        }
    }
    flood.flush().await;
    assert_eq!(flood.wait_for_close().await, Some(4429));
    let mut pings = app.connect_widget(&chat, 1).await;
    while pings.ping().await {}
    assert_matches!(pings.wait_for_close().await, Some(4429) | None);
    app.connect_widget(&chat, 0).await.frame_of_type("message").await;
}

#[tokio::test]
async fn slow_reader_is_disconnected_and_can_resume() {
    let app = TestApp::on_sqlite().await;
    let chat = app.start_chat(&message("Hello")).await;
    let mut slow = WebSocket::connect_with_small_buffers(&app.live_url(&chat.id), &[]).await;
    slow.send_json(&hello(&chat, 1)).await;
    slow.frame_of_type("status").await;
    // Long messages fill the socket's buffers, and short ones then overflow the server's queue.
    let long = "🔥".repeat(4_000);
    let mut sent = 1;
    while !deskbell_runtime::metrics::install().render().contains(r#"live_closed_total{code="4408"}"#) {
        let body = if sent <= 10 { &long } else { "Hi" };
        assert_eq!(app.send(&chat, &message(body)).await.status, 201);
        sent += 1;
        assert!(sent < 1_000, "the per-connection buffer is bounded");
    }
    let mut seen = Vec::new();
    let code = loop {
        match slow.receive().await {
            ReceivedFrame::Json(frame) => seen.push(frame["seq"].as_i64().unwrap()),
            ReceivedFrame::Closed(code) => break code,
        }
    };
    assert_eq!(code, Some(4408));
    let last = seen.last().copied().unwrap_or(1);
    assert!(last < sent);
    assert_eq!(seen, (2..=last).collect::<Vec<_>>(), "messages arrive in order with no gaps");
    let mut reconnected = app.connect_widget(&chat, last).await;
    assert_eq!(collect_seqs(&mut reconnected, sent).await, (last + 1..=sent).collect::<Vec<_>>());
}

#[tokio::test]
async fn connections_are_limited_per_ip() {
    let limit = [("DESKBELL__CHAT_API__LIVE_CONNECTIONS_PER_IP", "3")];
    let app = TestApp::with(Database::sqlite(), &limit).await;
    let chat = app.start_chat(&message("Hello")).await;
    let mut widgets = Vec::new();
    for _ in 0..3 {
        widgets.push(app.connect_widget(&chat, 1).await);
    }
    assert_eq!(app.connect_socket(&chat).await.wait_for_close().await, Some(4429));
    widgets.pop().unwrap().close(1000).await;
    let mut one_more = loop {
        let mut widget = app.connect_socket(&chat).await;
        if widget.send_json(&hello(&chat, 0)).await
            && let ReceivedFrame::Json(_) = widget.receive().await
        {
            break widget;
        }
    };
    one_more.frame_of_type("message").await;
}

#[tokio::test]
async fn handshakes_are_rate_limited_per_ip() {
    let app =
        TestApp::with(Database::sqlite(), &[("DESKBELL__CHAT_API__LIVE_CONNECTIONS_PER_IP", "1")]).await;
    let chat = app.start_chat(&message("Hello")).await;
    let mut opened = 0;
    let rejection = loop {
        match WebSocket::connect(&app.live_url(&chat.id), &[]).await {
            Ok(_socket) => opened += 1,
            Err(rejection) => break rejection,
        }
        assert!(opened < 1_000, "handshakes were never rate limited");
    };
    assert_eq!(rejection.status, 429);
    assert!(opened > 1, "a widget can reconnect");
}

#[tokio::test]
async fn shutdown_closes_sockets_with_restart_code() {
    let mut app = TestApp::on_sqlite().await;
    let chat = app.start_chat(&message("Hello")).await;
    let mut widgets = Vec::new();
    for _ in 0..20 {
        widgets.push(app.connect_widget(&chat, 1).await);
    }
    let silent = app.connect_socket(&chat).await;
    app.begin_shutdown();
    for mut widget in widgets.into_iter().chain([silent]) {
        assert_eq!(widget.wait_for_close().await, Some(1012));
    }
    app.stop_and_drain_events().await;
}
