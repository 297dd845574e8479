//! Rejected and closed connections.

use std::time::Duration;

use deskbell_testkit::{Received, WebSocket};
use futures_util::future::join_all;
use serde_json::json;

use crate::app::TestApp;
use crate::live::{ORIGIN, answered, follow, numbers};

async fn only_the_panels_own_pages_are_let_in(app: TestApp) {
    let agent = app.agent("Ada").await;
    let cookie = agent.cookie_header();
    let host = app.url("");
    let refused = async |headers: &[(&str, &str)]| match WebSocket::connect(&app.live_url(), headers).await {
        Ok(_) => None,
        Err(refused) => Some((refused.status, String::from_utf8(refused.body).unwrap())),
    };
    for foreign in
        ["https://evil.example", "null", "http://panel.example.evil.example", "https://panel.example"]
    {
        let (status, body) = refused(&[("cookie", &cookie), ("origin", foreign)]).await.unwrap();
        assert_eq!(status, 403, "{foreign}");
        assert!(body.contains("cross_site"), "{body}");
    }
    assert_eq!(
        refused(&[("cookie", &cookie)]).await.unwrap().0,
        403,
        "browsers always send an Origin header"
    );
    for ours in [ORIGIN, host.as_str()] {
        assert_eq!(refused(&[("cookie", &cookie), ("origin", ours)]).await, None);
    }
    assert_eq!(refused(&[("origin", ORIGIN)]).await.unwrap().0, 401);
    assert_eq!(refused(&[("cookie", "deskbell=AAAA"), ("origin", ORIGIN)]).await.unwrap().0, 401);
    agent.get("/api/v1/live").await.assert_problem(426, "websocket_required");
}

async fn who_logs_out_is_shown_nothing_more(app: TestApp) {
    let (one, other) = (app.admin().await, app.admin().await);
    let (mut ends, mut stays) = (app.panel(&one).await, app.panel(&other).await);
    one.delete("/api/v1/session").await.ok(204);
    assert_eq!(ends.end().await, Some(4401));
    let chat = app.chat("Maria", "Hello").await;
    stays.say(&follow(&chat, 0)).await;
    stays.frame_of("message").await;
}

async fn a_new_password_ends_every_panel(app: TestApp) {
    let (one, other) = (app.admin().await, app.admin().await);
    let beside = app.beside().await;
    let (mut here, mut there) = (app.panel(&one).await, beside.panel(&other).await);
    let change = json!({ "current": crate::app::ADMIN_PASSWORD, "new": "another password" });
    one.put("/api/v1/me/password", change).await.ok(204);
    assert_eq!((here.end().await, there.end().await), (Some(4401), Some(4401)));
}

async fn a_connection_begins_with_hello(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    for first in [follow(&chat, 0).to_string(), "{}".to_owned(), "hello".to_owned()] {
        let mut panel = app.connected(&agent).await;
        panel.say_text(&first).await;
        assert_eq!(panel.end().await, Some(1008), "{first}");
    }
    let mut panel = app.panel(&agent).await;
    panel.say_bytes(vec![1]).await;
    assert_eq!(panel.end().await, Some(1003));
}

async fn a_stop_sends_every_panel_elsewhere(mut app: TestApp) {
    let mut panel = {
        let agent = app.agent("Ada").await;
        app.panel(&agent).await
    };
    app.published_in_the_end().await;
    assert_eq!(panel.end().await, Some(1012));
}

on_each_database! {
    only_the_panels_own_pages_are_let_in,
    who_logs_out_is_shown_nothing_more,
    a_new_password_ends_every_panel,
    a_connection_begins_with_hello,
    a_stop_sends_every_panel_elsewhere,
}

#[tokio::test]
async fn sessions_are_looked_at_even_if_no_hint_comes() {
    let app = TestApp::on_sqlite().await;
    let mut panel = app.panel(&app.agent("Ada").await).await;
    app.clock.advance(Duration::from_secs(60 * 86_400));
    assert_eq!(panel.end().await, Some(4401));
}

#[tokio::test]
async fn a_panel_that_does_not_read_is_closed_and_resumes() {
    let app = TestApp::on_sqlite().await;
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let mut slow = app.panel(&agent).await;
    slow.say(&follow(&chat, 1)).await;
    slow.frame_of("seen").await;
    let body = "🔥".repeat(4_000);
    let mut sent = 1;
    while !deskbell_runtime::metrics::install().render().contains(r#"live_closed_total{code="4408"}"#) {
        sent += i64::try_from(join_all((0..10).map(|_| answered(&agent, &chat, &body))).await.len()).unwrap();
        assert!(sent < 5_000, "the per-connection buffer is bounded");
    }
    let mut last = 1;
    let code = loop {
        match slow.receive().await {
            Received::Json(frame) if frame["type"] == "message" => {
                last += 1;
                assert_eq!(frame["message"]["seq"], last, "messages arrive in order with no gaps");
            }
            Received::Json(_) => {}
            Received::Closed(code) => break code,
        }
    };
    assert_eq!(code, Some(4408));
    assert!(last < sent);
    let mut again = app.panel(&agent).await;
    again.say(&follow(&chat, last)).await;
    assert_eq!(numbers(&mut again, &chat, sent).await, (last + 1..=sent).collect::<Vec<_>>());
}
