//! Static files and `GET /api/v1/widget`.

use deskbell_testkit::in_process_service::Database;
use std::time::Duration;

use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock as _, Timestamp};
use reqwest::Method;
use serde_json::{Value, json};

use crate::harness::{TestApp, TestResponse, message};

pub(crate) async fn get_with_headers(app: &TestApp, path: &str, headers: &[(&str, &str)]) -> TestResponse {
    app.call(Method::GET, path, headers, Vec::new()).await
}

#[tokio::test]
async fn loader_is_cross_origin_and_briefly_cached() {
    let app = TestApp::on_sqlite().await;
    let loader = get_with_headers(&app, "/widget.js", &[]).await;
    assert_eq!(loader.status, 200);
    assert_eq!(loader.headers["content-type"], "text/javascript; charset=utf-8");
    assert_eq!(loader.headers["cache-control"], "public, max-age=300");
    assert_eq!(loader.headers["access-control-allow-origin"], "*");
    assert_eq!(loader.headers["cross-origin-resource-policy"], "cross-origin");
    assert_eq!(loader.headers["x-content-type-options"], "nosniff");
    assert_eq!(loader.headers["vary"], "accept-encoding");
    assert!(!loader.headers.contains_key("content-encoding"));

    let tag = loader.headers["etag"].to_str().unwrap().to_owned();
    let again = get_with_headers(&app, "/widget.js", &[("if-none-match", &tag)]).await;
    assert_eq!((again.status, again.text.as_str()), (304, ""));
    assert_eq!(again.headers["etag"], tag.as_str());
    assert_eq!(get_with_headers(&app, "/widget.js", &[("if-none-match", "\"other\"")]).await.status, 200);
    let head = app.call(Method::HEAD, "/widget.js", &[], Vec::new()).await;
    assert_eq!((head.status, head.text.as_str()), (200, ""));
    get_with_headers(&app, "/widget/no-such-file.js", &[]).await.assert_problem(404, "not_found");
    get_with_headers(&app, "/widget/..%2fwidget.js", &[]).await.assert_problem(404, "not_found");
}

/// HSTS covers every port of a host, and another port may serve a website without https.
#[tokio::test]
async fn hsts_is_sent_only_for_https_on_default_port() {
    for (url, expected) in [
        ("https://chat.example", Some("max-age=15552000")),
        ("https://www.example:8443", None),
        ("http://chat.example", None),
    ] {
        let app = TestApp::with(Database::sqlite(), &[("PUBLIC_CHAT_URL", url)]).await;
        for path in ["/widget.js", "/api/v1/widget", "/nowhere"] {
            let response = get_with_headers(&app, path, &[]).await;
            let header =
                response.headers.get("strict-transport-security").map(|value| value.to_str().unwrap());
            assert_eq!(header, expected, "{url} {path}");
        }
    }
}

#[tokio::test]
async fn each_encoding_has_its_own_etag() {
    let app = TestApp::on_sqlite().await;
    let loader = get_with_headers(&app, "/widget.js", &[("accept-encoding", "gzip, br")]).await;
    assert_eq!(loader.headers["content-encoding"], "gzip");
    let plain = get_with_headers(&app, "/demo", &[("accept-encoding", "identity")]).await;
    for accepted in ["br;q=0, gzip;q=0", "zstd"] {
        let response = get_with_headers(&app, "/demo", &[("accept-encoding", accepted)]).await;
        assert_eq!(response.headers["etag"], plain.headers["etag"], "{accepted}");
    }
    for (accepted, encoding) in [("gzip, deflate, br", "br"), ("gzip", "gzip")] {
        let response = get_with_headers(&app, "/demo", &[("accept-encoding", accepted)]).await;
        assert_eq!(response.status, 200);
        // A build without the web assets has no compressed files.
        if let Some(actual) = response.headers.get("content-encoding") {
            assert_eq!(actual, encoding);
            assert_ne!(response.headers["etag"], plain.headers["etag"]);
        }
    }
}

#[tokio::test]
async fn demo_is_shown_locally_and_hidden_in_production() {
    let app = TestApp::on_sqlite().await;
    let page = get_with_headers(&app, "/demo", &[]).await;
    assert_eq!((page.status, page.text.contains("/widget.js")), (200, true));
    assert!(!page.text.contains("=\"/"), "absolute paths break when PUBLIC_CHAT_URL has a path");
    let policy = page.headers["content-security-policy"].to_str().unwrap().to_owned();
    assert!(policy.starts_with("default-src 'none'; script-src 'self';"), "{policy}");
    let landing = get_with_headers(&app, "/", &[]).await.text;
    assert!(
        landing.contains("href=\"/demo\"") && landing.contains("href=\"http://localhost:8081/\""),
        "{landing}"
    );
    assert_eq!(
        get_with_headers(&app, "/demo/demo.css", &[]).await.headers["content-type"],
        "text/css; charset=utf-8"
    );

    for (url, demo, status) in [
        ("https://chat.example.com", "auto", 404),
        ("https://chat.example.com", "true", 200),
        ("http://localhost:8080", "false", 404),
        ("http://[::1]:8080", "auto", 200),
    ] {
        let settings = [("PUBLIC_CHAT_URL", url), ("DESKBELL__CHAT_API__DEMO", demo)];
        let app = TestApp::with(Database::sqlite(), &settings).await;
        for path in ["/demo", "/"] {
            assert_eq!(get_with_headers(&app, path, &[]).await.status, status, "{url} {demo} {path}");
        }
    }
}

async fn widget_info_includes_business_details(app: TestApp) {
    let response = app.get("/api/v1/widget").await;
    assert_eq!((response.status, &response.headers["cache-control"]), (200, &"max-age=15".parse().unwrap()));
    assert_eq!(
        response.json(),
        json!({
            "business_name": "Deskbell",
            "open": true,
            "open_again_at": null,
            "answers_within_s": null,
            "urgent_allowed": true,
            "phone_digits_min": 10,
            "answers_by": [],
            "files_allowed": app.store.file().is_some(),
            "reads_heic": false,
            "sms_consent_required": false,
            "sms_opt_in_only": false,
            "text_terms": null,
            "contact_first": false, "can_notify": false,
            "greeting": null,
            "emergency_phone": null,
        })
    );
    for wait in [30, 600, 60] {
        let chat = app.start_chat(&message("Hello")).await;
        app.clock.advance(Duration::from_secs(wait));
        app.reply(&chat, "Hi").await;
    }
    app.clock.advance(Duration::from_secs(60));
    assert_eq!(app.get("/api/v1/widget").await.json()["answers_within_s"], 60);
}

async fn widget_status_follows_business_hours(app: TestApp) {
    let chat = app.start_chat(&message("Hello")).await;
    let mut widget = app.connect_widget(&chat, 1).await;
    let mut settings = serde_json::to_value(NotificationSettings::default()).unwrap();
    settings["opening_hours"] = json!({
        "time_zone": "UTC",
        "weekly": { "friday": [{ "from": "09:00", "to": "17:00" }] },
        "holidays": [],
    });
    settings["visitor_may_mark_urgent"] = json!(false);
    let settings = serde_json::from_value(settings).unwrap();
    assert!(app.store.seed_settings(&settings, &[], app.clock.now()).await.unwrap());
    deskbell_live::hint::publish_settings_changed(&app.bus);
    let after_hours = json!({
        "type": "status", "open": false, "open_again_at": "2026-05-29T09:00:00Z", "alerted": false, "can_notify": false,
        "agent": null, "closed": false,
    });
    assert_eq!(widget.frame_of_type("status").await, after_hours);
    let info: Value = app.get("/api/v1/widget").await.json();
    assert_eq!(
        (&info["open"], &info["open_again_at"]),
        (&after_hours["open"], &after_hours["open_again_at"])
    );
    assert_eq!(info["urgent_allowed"], false);
    app.send(&chat, &message("I smell gas")).await;
    assert_eq!(
        widget.frame_of_type("status").await["alerted"],
        true,
        "urgent chats notify staff after hours"
    );

    let opens: Timestamp = "2026-05-29T09:00:00Z".parse().unwrap();
    app.clock.set(opens);
    assert_eq!(widget.frame_of_type("status").await["open"], true);
}

on_each_database!(widget_info_includes_business_details, widget_status_follows_business_hours,);
