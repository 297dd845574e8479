//! The chat widget's settings.

use deskbell_events::EventName;
use deskbell_events::v1::Envelope;
use deskbell_store::model::widget_settings::WidgetLoad;
use deskbell_testkit::in_process_service::Database;
use serde_json::{Value, json};

use crate::client::Client;
use crate::harness::TestApp;

const PATH: &str = "/api/v1/site";

async fn read(client: &Client<'_>) -> Value {
    client.get(PATH).await.ok(200)
}

async fn update_is_saved_audited_and_published(mut app: TestApp) {
    let mut hints = app.bus.hints();
    {
        let admin = app.admin().await;
        let mut site = read(&admin).await;
        assert_eq!(
            site["widget"],
            json!({ "colour": "#0f6b66", "position": "end", "greeting": null, "locale": null, "contact_first": false,
                "label": null, "hidden_on": [], "files_allowed": true })
        );
        site["business_name"] = "Bright Homes".into();
        site["allowed_origins"] =
            json!(["https://Bright.example/", "https://bright.example", "http://localhost:3000"]);
        site["widget"] = json!({ "colour": "#AA3300", "position": "left", "greeting": " ¡Hola! ", "locale": "es", "contact_first": true,
            "label": " Ask us ", "hidden_on": ["https://bright.example/Cart/", "cart"] });
        let saved = admin.put(PATH, site.clone()).await.ok(200);
        assert_eq!(saved["allowed_origins"], json!(["https://bright.example", "http://localhost:3000"]));
        assert_eq!(
            saved["widget"],
            json!({ "colour": "#aa3300", "position": "left", "greeting": "¡Hola!", "locale": "es", "contact_first": true,
                "label": "Ask us", "hidden_on": ["/cart"], "files_allowed": true })
        );
        assert_eq!(read(&app.agent("Ada").await).await, saved, "agents can read the settings");
        for wrong_version in [site["version"].clone(), i64::MAX.into()] {
            site["version"] = wrong_version;
            admin.put(PATH, site.clone()).await.assert_problem(409, "settings_changed");
        }

        let entry = &admin.get("/api/v1/audit").await.ok(200)["entries"][0];
        assert_eq!(entry["action"], "site.update");
        assert_eq!(entry["detail"]["business_name"]["to"], "Bright Homes");
    }
    assert_eq!(hints.recv().await.unwrap().topic, "settings");
    let events = app.stop_and_drain_events().await;
    assert_eq!(events.iter().map(Envelope::name).collect::<Vec<_>>(), [Some(EventName::SettingsChanged)]);
}

async fn business_name_is_shared_with_notification_settings(app: TestApp) {
    let admin = app.admin().await;
    let settings = "/api/v1/notifications/settings";
    let mut site = read(&admin).await;
    site["business_name"] = "Bright Homes".into();
    let site = admin.put(PATH, site).await.ok(200);
    let mut notifications = admin.get(settings).await.ok(200);
    assert_eq!(notifications["business_name"], "Bright Homes");
    notifications["business_name"] = "Brighter Homes".into();
    admin.put(settings, notifications).await.ok(200);
    assert_eq!(read(&admin).await["business_name"], "Brighter Homes");
    // A stale widget settings form can't restore the old name.
    admin.put(PATH, site).await.assert_problem(409, "settings_changed");
}

async fn validation_error_names_field(app: TestApp) {
    let admin = app.admin().await;
    let before = read(&admin).await;
    let widget_with = |field: &str, value: Value| {
        let mut widget = before["widget"].clone();
        widget[field] = value;
        ("widget", widget)
    };
    for ((field, value), pointer) in [
        (widget_with("hidden_on", json!(["/cart", "?page=7"])), "/widget/hidden_on/1"),
        (("business_name", json!(" ")), "/business_name"),
        (("allowed_origins", json!(["https://a.example", "*"])), "/allowed_origins/1"),
        (("allowed_origins", json!(["https://a.example/shop"])), "/allowed_origins/0"),
        (
            (
                "allowed_origins",
                Value::from((0..51).map(|n| format!("https://{n}.example")).collect::<Vec<_>>()),
            ),
            "/allowed_origins",
        ),
        (("emergency_phone", json!("call us")), "/emergency_phone"),
        (("emergency_phone", json!("1-800-555-PIPE")), "/emergency_phone"),
        (widget_with("colour", json!("red")), "/widget/colour"),
        (widget_with("colour", json!("#fff\" onload=\"x")), "/widget/colour"),
        (widget_with("position", json!("top")), "/widget/position"),
        (widget_with("greeting", json!("x".repeat(201))), "/widget/greeting"),
        (widget_with("locale", json!("en\"><script>")), "/widget/locale"),
    ] {
        let mut changed = before.clone();
        changed[field] = value;
        admin.put(PATH, changed).await.assert_field(pointer);
    }
    assert_eq!(read(&admin).await, before, "nothing was changed");
}

async fn installations_list_origins_that_loaded_widget(app: TestApp) {
    let agent = app.agent("Ada").await;
    let installations = "/api/v1/site/installations";
    assert_eq!(agent.get(installations).await.ok(200), json!({ "installations": [] }));
    let at = deskbell_domain::Clock::now(&*app.clock);
    let origin = "https://www.example.com".parse().unwrap();
    app.store.record_installation(&WidgetLoad { origin, allowed: true, at }).await.unwrap();
    assert_eq!(
        agent.get(installations).await.ok(200)["installations"],
        json!([{
            "origin": "https://www.example.com",
            "allowed": true,
            "first_seen_at": "2026-05-28T20:26:40Z",
            "last_seen_at": "2026-05-28T20:26:40Z",
        }])
    );
}

#[tokio::test]
async fn snippet_contains_chat_url_and_no_settings() {
    let app = TestApp::with(Database::sqlite(), &[("PUBLIC_CHAT_URL", "https://chat.bright.example/")]).await;
    let admin = app.admin().await;
    let mut site = read(&admin).await;
    site["widget"]["colour"] = "#aa3300".into();
    site["emergency_phone"] = "24/7 (415) 555-2671".into();
    admin.put(PATH, site).await.ok(200);
    let snippet = app.agent("Ada").await.get("/api/v1/site/snippet").await.ok(200);
    assert_eq!(snippet["html"], "<script src=\"https://chat.bright.example/widget.js\" async></script>");
    assert_eq!(
        snippet["react_install"],
        "curl -fO https://chat.bright.example/deskbell-react.tgz\nnpm install ./deskbell-react.tgz"
    );
    assert!(
        snippet["react"]
            .as_str()
            .unwrap()
            .contains("<DeskbellChat src=\"https://chat.bright.example/widget.js\"")
    );
}

async fn patch_changes_only_what_it_names(app: TestApp) {
    let admin = app.admin().await;
    let first = json!({ "emergency_phone": "(415) 555-2671", "widget": { "label": "Ask us" } });
    let mut expected = admin.patch(PATH, first).await.ok(200);
    let stale_version = expected["version"].clone();

    let change = json!({ "allowed_origins": ["https://Bright.example/"], "widget": { "label": null } });
    let saved = admin.patch(PATH, change).await.ok(200);

    expected["allowed_origins"] = json!(["https://bright.example"]);
    expected["widget"]["label"] = Value::Null;
    expected["version"] = saved["version"].clone();
    assert_eq!(saved["emergency_phone"], "(415) 555-2671");
    assert_eq!(read(&admin).await, expected);

    admin.patch(PATH, json!({ "version": stale_version })).await.assert_problem(409, "settings_changed");
    for (patch, pointer) in [
        (json!({ "allowed_origin": [] }), "/allowed_origin"),
        (json!({ "widget": { "color": "#000000" } }), "/widget/color"),
        (json!({ "allowed_origins": ["not a website"] }), "/allowed_origins/0"),
        (json!({ "business_name": null }), "/business_name"),
    ] {
        assert_eq!(admin.patch(PATH, patch).await.ok(422)["errors"][0]["pointer"], pointer);
    }
    assert_eq!(read(&admin).await, expected);
}

on_each_database! {
    patch_changes_only_what_it_names,
    update_is_saved_audited_and_published,
    business_name_is_shared_with_notification_settings,
    validation_error_names_field,
    installations_list_origins_that_loaded_widget,
}
