//! Widget settings and installation tracking.

use std::time::Duration;

use deskbell_domain::business::widget_settings::{WidgetAppearance, WidgetPosition, WidgetSettings};
use deskbell_domain::{Clock as _, EventId};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::model::widget_settings::{Installation, WidgetSettingsChange};
use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::wait_until;
use reqwest::Method;
use serde_json::json;

use crate::harness::{TestApp, message};
use crate::static_files::get_with_headers;

const TIMEOUT: Duration = Duration::from_secs(20);
const SITE: &str = "https://www.example.com";

/// Saves the settings as admin-api does.
async fn save(app: &TestApp, settings: &WidgetSettings) {
    let before = app.store.widget_settings().await.unwrap();
    let entry = AuditEntry::new(&*app.clock, "owner", "site.update");
    let event = OutboxEvent {
        id: EventId::mint(&*app.clock),
        name: "settings_changed".to_owned(),
        payload: Vec::new(),
    };
    let change = WidgetSettingsChange {
        business_name: &before.business_name,
        settings,
        version: before.version,
        entry: &entry,
        event: &event,
        lease_until: app.clock.now(),
    };
    app.store.update_widget_settings(&change).await.unwrap().unwrap();
    app.store.mark_published(&[event.id], app.clock.now()).await.unwrap();
    deskbell_live::hint::publish_settings_changed(&app.bus);
}

async fn allowed_origins_apply_without_restart(app: TestApp) {
    let body = || serde_json::to_vec(&message("Hello")).unwrap();
    let headers = [("content-type", "application/json"), ("origin", SITE)];
    let rejected = app.call(Method::POST, "/api/v1/conversations", &headers, body()).await;
    rejected.assert_problem(403, "origin_not_allowed");

    let mut site =
        WidgetSettings { allowed_origins: vec![SITE.parse().unwrap()], ..WidgetSettings::default() };
    site.widget.greeting = Some("¡Hola!".to_owned());
    site.emergency_phone = Some("(415) 555-2671, day and night".to_owned());
    save(&app, &site).await;
    wait_until("the website is allowed", TIMEOUT, || async {
        app.call(Method::POST, "/api/v1/conversations", &headers, body()).await.status == 201
    })
    .await;
    let info = get_with_headers(&app, "/api/v1/widget", &[("origin", SITE)]).await.json();
    assert_eq!(info["greeting"], "¡Hola!");
    let phone = json!({ "text": "(415) 555-2671, day and night", "uri": "tel:+14155552671" });
    assert_eq!(info["emergency_phone"], phone);

    save(&app, &WidgetSettings::default()).await;
    wait_until("the website is no longer allowed", TIMEOUT, || async {
        app.call(Method::POST, "/api/v1/conversations", &headers, body()).await.status == 403
    })
    .await;
}

#[tokio::test]
async fn loader_includes_saved_settings() {
    let app = TestApp::with(Database::sqlite(), &[("PUBLIC_CHAT_URL", "https://example.com/chat/")]).await;
    let before = get_with_headers(&app, "/widget.js", &[]).await;
    assert!(before.text.contains(r#""src":"https://example.com/chat/widget.js""#), "{}", before.text);
    let mut site =
        WidgetSettings { emergency_phone: Some("(415) 555-2671".to_owned()), ..WidgetSettings::default() };
    site.widget = WidgetAppearance {
        colour: "#aa3300".to_owned(),
        position: WidgetPosition::Left,
        locale: Some("es".to_owned()),
        label: Some("</script>".to_owned()),
        hidden_on: vec!["Checkout/".parse().unwrap()],
        ..site.widget
    };
    save(&app, &site).await;
    let conditional = [("if-none-match", before.headers["etag"].to_str().unwrap())];
    wait_until("the old ETag gets the new loader", TIMEOUT, || async {
        get_with_headers(&app, "/widget.js", &conditional).await.status == 200
    })
    .await;
    let after = get_with_headers(&app, "/widget.js", &[]).await.text;
    for expected in [
        r##""colour":"#aa3300""##,
        r#""position":"left""#,
        r#""locale":"es""#,
        r#""label":"\u003c/script>""#,
        r#""hiddenOn":["/checkout"]"#,
        r#""fallbackUrl":"tel:+14155552671""#,
    ] {
        assert!(after.contains(expected), "{expected}");
    }
}

async fn wait_for_installations(app: &TestApp, count: usize) -> Vec<Installation> {
    wait_until("the installations are recorded", TIMEOUT, || async {
        app.store.installations().await.unwrap().len() >= count
    })
    .await;
    app.store.installations().await.unwrap()
}

async fn installations_are_recorded_once_per_minute(app: TestApp) {
    let first = app.clock.now();
    let page = format!("{SITE}/contact?name=Maria");
    get_with_headers(&app, "/widget.js", &[("referer", &page)]).await;
    let recorded = wait_for_installations(&app, 1).await;
    assert_eq!(
        (recorded[0].origin.as_str(), recorded[0].last_seen_at, recorded[0].allowed),
        (SITE, first, false)
    );

    // Nothing is written within the minute. The other website's later row proves this request was processed.
    app.clock.advance(Duration::from_secs(59));
    get_with_headers(&app, "/widget.js", &[("referer", &page)]).await;
    get_with_headers(&app, "/widget.js", &[("origin", "https://other.example")]).await;
    let recorded = wait_for_installations(&app, 2).await;
    assert_eq!((recorded[1].origin.as_str(), recorded[1].last_seen_at), (SITE, first));

    app.clock.advance(Duration::from_secs(1));
    get_with_headers(&app, "/widget.js", &[("referer", &page)]).await;
    let now = app.clock.now();
    wait_until("the installation is recorded again", TIMEOUT, || async {
        app.store
            .installations()
            .await
            .unwrap()
            .iter()
            .any(|installation| installation.origin == SITE && installation.last_seen_at == now)
    })
    .await;
    assert_eq!(wait_for_installations(&app, 2).await.len(), 2);
}

async fn own_and_invalid_origins_are_not_recorded(app: TestApp) {
    let own = app.base_url.clone();
    for headers in [
        vec![("referer", own.as_str())],
        vec![("origin", own.as_str())],
        vec![("origin", "null")],
        vec![("origin", "chrome-extension://abcdef")],
        vec![("referer", "about:blank")],
        vec![("origin", "not a website"), ("referer", SITE)],
        vec![],
    ] {
        assert_eq!(get_with_headers(&app, "/widget.js", &headers).await.status, 200);
    }
    get_with_headers(&app, "/widget.js", &[("origin", SITE)]).await;
    assert_eq!(wait_for_installations(&app, 1).await.len(), 1);
}

async fn installation_writes_are_limited_per_network(app: TestApp) {
    for number in 0..150 {
        get_with_headers(&app, "/widget.js", &[("origin", &format!("https://stranger-{number}.example"))])
            .await;
    }
    let recorded = wait_for_installations(&app, 30).await;
    assert_eq!(recorded.len(), 30);
    assert!(
        recorded.iter().all(|installation| installation.origin != "https://stranger-149.example"),
        "the hourly limit was reached"
    );
}

#[tokio::test]
async fn forged_origins_cannot_crowd_out_real_website() {
    let app = TestApp::with(Database::sqlite(), &[("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1")]).await;
    for number in 0..150 {
        let origin = format!("https://stranger-{number}.example");
        let from = format!("2001:db8:0:{number:x}::1");
        get_with_headers(&app, "/widget.js", &[("origin", &origin), ("x-forwarded-for", &from)]).await;
    }
    get_with_headers(&app, "/widget.js", &[("origin", SITE), ("x-forwarded-for", "198.51.100.7")]).await;
    wait_until("the new website is recorded", TIMEOUT, || async {
        app.store.installations().await.unwrap().iter().any(|installation| installation.origin == SITE)
    })
    .await;
}

on_each_database!(
    allowed_origins_apply_without_restart,
    installations_are_recorded_once_per_minute,
    own_and_invalid_origins_are_not_recorded,
    installation_writes_are_limited_per_network,
);
