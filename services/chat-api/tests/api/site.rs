//! Widget settings and installation tracking.

use std::time::Duration;

use deskbell_domain::company::site::{SiteSettings, WidgetLook, WidgetPosition};
use deskbell_domain::{Clock as _, EventId};
use deskbell_store::model::admin::AuditEntry;
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::site::{Installation, SiteChange};
use deskbell_testkit::service::Database;
use deskbell_testkit::wait_until;
use reqwest::Method;
use serde_json::json;

use crate::app::{Answer, TestApp, message};

const LONG_ENOUGH: Duration = Duration::from_secs(20);
const SITE: &str = "https://www.example.com";

async fn asked(app: &TestApp, path: &str, headers: &[(&str, &str)]) -> Answer {
    app.call(Method::GET, path, headers, Vec::new()).await
}

/// Saves the settings as admin-api does.
async fn save(app: &TestApp, site: &SiteSettings) {
    let before = app.store.site().await.unwrap();
    let entry = AuditEntry::new(&*app.clock, "owner", "site.update");
    let event = OutboxEvent {
        id: EventId::mint(&*app.clock),
        name: "settings_changed".to_owned(),
        payload: Vec::new(),
    };
    let change = SiteChange {
        business_name: &before.business_name,
        site,
        version: before.version,
        entry: &entry,
        event: &event,
        lease_until: app.clock.now(),
    };
    app.store.change_site(&change).await.unwrap().unwrap();
    app.store.mark_published(&[event.id], app.clock.now()).await.unwrap();
    deskbell_live::hint::publish_settings_changed(&app.bus);
}

async fn a_website_of_the_panels_list_may_write_from_now_on(app: TestApp) {
    let body = || serde_json::to_vec(&message("Hello")).unwrap();
    let headers = [("content-type", "application/json"), ("origin", SITE)];
    let refused = app.call(Method::POST, "/api/v1/conversations", &headers, body()).await;
    refused.assert_problem(403, "origin_not_allowed");

    let mut site = SiteSettings { allowed_origins: vec![SITE.parse().unwrap()], ..SiteSettings::default() };
    site.widget.greeting = Some("¡Hola!".to_owned());
    site.emergency_phone = Some("(415) 555-2671, day and night".to_owned());
    save(&app, &site).await;
    wait_until("the website is allowed", LONG_ENOUGH, || async {
        app.call(Method::POST, "/api/v1/conversations", &headers, body()).await.status == 201
    })
    .await;
    let info = asked(&app, "/api/v1/widget", &[("origin", SITE)]).await.json();
    assert_eq!(info["greeting"], "¡Hola!");
    let phone = json!({ "text": "(415) 555-2671, day and night", "uri": "tel:+14155552671" });
    assert_eq!(info["emergency_phone"], phone);

    save(&app, &SiteSettings::default()).await;
    wait_until("the website is no longer allowed", LONG_ENOUGH, || async {
        app.call(Method::POST, "/api/v1/conversations", &headers, body()).await.status == 403
    })
    .await;
}

#[tokio::test]
async fn the_loader_carries_what_the_panel_has_set() {
    let app = TestApp::with(Database::sqlite(), &[("PUBLIC_CHAT_URL", "https://example.com/chat/")]).await;
    let before = asked(&app, "/widget.js", &[]).await;
    assert!(before.text.contains(r#""src":"https://example.com/chat/widget.js""#), "{}", before.text);
    let mut site =
        SiteSettings { emergency_phone: Some("(415) 555-2671".to_owned()), ..SiteSettings::default() };
    site.widget = WidgetLook {
        colour: "#aa3300".to_owned(),
        position: WidgetPosition::Left,
        locale: Some("es".to_owned()),
        label: Some("</script>".to_owned()),
        hidden_on: vec!["Checkout/".parse().unwrap()],
        ..site.widget
    };
    save(&app, &site).await;
    let known = [("if-none-match", before.headers["etag"].to_str().unwrap())];
    wait_until("the old ETag gets the new loader", LONG_ENOUGH, || async {
        asked(&app, "/widget.js", &known).await.status == 200
    })
    .await;
    let after = asked(&app, "/widget.js", &[]).await.text;
    for set in [
        r##""colour":"#aa3300""##,
        r#""position":"left""#,
        r#""locale":"es""#,
        r#""label":"\u003c/script>""#,
        r#""hiddenOn":["/checkout"]"#,
        r#""fallbackUrl":"tel:+14155552671""#,
    ] {
        assert!(after.contains(set), "{set}");
    }
}

async fn seen(app: &TestApp, count: usize) -> Vec<Installation> {
    wait_until("the installations are recorded", LONG_ENOUGH, || async {
        app.store.installations().await.unwrap().len() >= count
    })
    .await;
    app.store.installations().await.unwrap()
}

async fn websites_are_noted_once_a_minute(app: TestApp) {
    let first = app.clock.now();
    let page = format!("{SITE}/contact?name=Maria");
    asked(&app, "/widget.js", &[("referer", &page)]).await;
    let noted = seen(&app, 1).await;
    assert_eq!((noted[0].origin.as_str(), noted[0].last_seen_at, noted[0].allowed), (SITE, first, false));

    // Nothing is written within the minute. The other website's later row proves this request was processed.
    app.clock.advance(Duration::from_secs(59));
    asked(&app, "/widget.js", &[("referer", &page)]).await;
    asked(&app, "/widget.js", &[("origin", "https://other.example")]).await;
    let noted = seen(&app, 2).await;
    assert_eq!((noted[1].origin.as_str(), noted[1].last_seen_at), (SITE, first));

    app.clock.advance(Duration::from_secs(1));
    asked(&app, "/widget.js", &[("referer", &page)]).await;
    let now = app.clock.now();
    wait_until("the installation is recorded again", LONG_ENOUGH, || async {
        app.store
            .installations()
            .await
            .unwrap()
            .iter()
            .any(|one| one.origin == SITE && one.last_seen_at == now)
    })
    .await;
    assert_eq!(seen(&app, 2).await.len(), 2);
}

async fn our_own_pages_and_what_is_no_website_are_not_noted(app: TestApp) {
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
        assert_eq!(asked(&app, "/widget.js", &headers).await.status, 200);
    }
    asked(&app, "/widget.js", &[("origin", SITE)]).await;
    assert_eq!(seen(&app, 1).await.len(), 1);
}

async fn a_flood_of_strangers_writes_little(app: TestApp) {
    for number in 0..150 {
        asked(&app, "/widget.js", &[("origin", &format!("https://stranger-{number}.example"))]).await;
    }
    let noted = seen(&app, 30).await;
    assert_eq!(noted.len(), 30);
    assert!(
        noted.iter().all(|one| one.origin != "https://stranger-149.example"),
        "the hourly limit was reached"
    );
}

#[tokio::test]
async fn nobody_hides_a_new_website_behind_invented_ones() {
    let app = TestApp::with(Database::sqlite(), &[("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1")]).await;
    for number in 0..150 {
        let (origin, from) =
            (format!("https://stranger-{number}.example"), format!("2001:db8:0:{number:x}::1"));
        asked(&app, "/widget.js", &[("origin", &origin), ("x-forwarded-for", &from)]).await;
    }
    asked(&app, "/widget.js", &[("origin", SITE), ("x-forwarded-for", "198.51.100.7")]).await;
    wait_until("the new website is recorded", LONG_ENOUGH, || async {
        app.store.installations().await.unwrap().iter().any(|one| one.origin == SITE)
    })
    .await;
}

on_each_database!(
    a_website_of_the_panels_list_may_write_from_now_on,
    websites_are_noted_once_a_minute,
    our_own_pages_and_what_is_no_website_are_not_noted,
    a_flood_of_strangers_writes_little,
);
