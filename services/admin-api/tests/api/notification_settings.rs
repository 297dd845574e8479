use deskbell_events::EventName;
use deskbell_events::v1::Envelope;
use serde_json::{Value, json};

use crate::client::Client;
use crate::harness::TestApp;

const PATH: &str = "/api/v1/notifications/settings";

async fn read(client: &Client<'_>) -> Value {
    client.get(PATH).await.ok(200)
}

async fn update_is_saved_audited_and_published(mut app: TestApp) {
    let mut hints = app.bus.hints();
    {
        let admin = app.admin().await;
        let mut settings = read(&admin).await;
        let version = settings["version"].as_i64().unwrap();
        settings["unassigned_after_s"] = 120.into();
        settings["quiet_hours"] = json!({ "time_zone": "Europe/Berlin", "weekly": { "monday": [{ "from": "22:00", "to": "06:00" }] } });
        let saved = admin.put(PATH, settings.clone()).await.ok(200);
        assert_eq!(saved["version"], version + 1);
        settings["version"] = saved["version"].clone();
        assert_eq!(read(&admin).await, settings);
        assert_eq!(read(&app.agent("Ada").await).await, settings, "agents can read the settings");

        let audit = admin.get("/api/v1/audit").await.ok(200);
        let entry = &audit["entries"][0];
        assert_eq!(
            (&entry["action"], &entry["actor"]),
            (&json!("settings.update"), &json!("owner@example.com"))
        );
        assert_eq!(entry["detail"]["unassigned_after_s"], json!({ "from": 300, "to": 120 }));
        assert_eq!(entry["detail"].as_object().unwrap().len(), 2, "{entry}");
    }
    assert_eq!(hints.recv().await.unwrap().topic, "settings");
    let events = app.stop_and_drain_events().await;
    assert_eq!(events.iter().map(Envelope::name).collect::<Vec<_>>(), [Some(EventName::SettingsChanged)]);
}

async fn concurrent_updates_have_one_winner(app: TestApp) {
    let admin = app.admin().await;
    let mut settings = read(&admin).await;
    settings["daily_cap_segments"] = 1.into();
    let puts = (0..4).map(|_| admin.put(PATH, settings.clone()));
    let mut statuses: Vec<u16> =
        futures_util::future::join_all(puts).await.iter().map(|response| response.status).collect();
    statuses.sort_unstable();
    assert_eq!(statuses, [200, 409, 409, 409]);
    for wrong_version in [settings["version"].clone(), i64::MAX.into()] {
        settings["version"] = wrong_version;
        admin.put(PATH, settings.clone()).await.assert_problem(409, "settings_changed");
    }
}

async fn country_determines_time_zone_and_phone_parsing(app: TestApp) {
    let admin = app.admin().await;
    let mut settings = read(&admin).await;
    assert_eq!(settings["local_time_zone"], Value::Null, "the US has several time zones");
    settings["country"] = "GB".into();
    let mut settings = admin.put(PATH, settings).await.ok(200);
    assert_eq!(settings["local_time_zone"], "Europe/London");
    settings["country"] = "DE".into();
    let saved = admin.put(PATH, settings).await.ok(200);
    assert_eq!((&saved["local_time_zone"], &saved["country"]), (&json!("Europe/Berlin"), &json!("DE")));
    let olga = json!({ "name": "Olga", "phone": "0151 23456789", "role": "owner" });
    let added = admin.post("/api/v1/notifications/recipients", olga).await.ok(201);
    assert_eq!(added["phone"], "+4915123456789");
}

async fn validation_error_names_field(app: TestApp) {
    let admin = app.admin().await;
    let settings = read(&admin).await;
    let slot = json!([{ "from": "09:00", "to": "09:00" }]);
    for (field, value, pointer) in [
        ("business_name", json!(" "), "/business_name"),
        ("business_name", json!("a\nb"), "/business_name"),
        ("business_name", json!("x".repeat(61)), "/business_name"),
        ("unassigned_after_s", json!(59), "/unassigned_after_s"),
        ("unassigned_after_s", json!(-1), "/unassigned_after_s"),
        ("daily_cap_segments", json!(100_001), "/daily_cap_segments"),
        ("enabled", json!("yes"), "/enabled"),
        ("types", json!(["new_chats"]), "/types/0"),
        ("urgent_words", json!({ "en": [""] }), "/urgent_words"),
        ("opening_hours", json!({ "time_zone": "Mars/Base", "weekly": {} }), "/opening_hours"),
        ("opening_hours", json!({ "time_zone": "UTC", "weekly": { "monday": slot } }), "/opening_hours"),
        ("time_zone", json!("Mars/Base"), "/time_zone"),
        ("country", json!("Germany"), "/country"),
        ("surprise", json!(1), "/surprise"),
        ("quiet_hour", Value::Null, "/quiet_hour"),
        ("customer_texts", json!({ "enable": false }), "/customer_texts/enable"),
        ("customer_texts", json!({ "a/b": null }), "/customer_texts/a~1b"),
        ("customer_texts", json!({ "enabled": null }), "/customer_texts/enabled"),
        ("quiet_hours", json!({ "weekly": { "mon": null } }), "/quiet_hours/weekly/mon"),
        (
            "quiet_hours",
            json!({ "weekly": { "monday": [{ "form": "09:00" }] } }),
            "/quiet_hours/weekly/monday/0/form",
        ),
    ] {
        let mut changed = settings.clone();
        changed[field] = value.clone();
        admin.put(PATH, changed).await.assert_field(pointer);
        admin.patch(PATH, json!({ field: value })).await.assert_field(pointer);
    }
    assert_eq!(read(&admin).await, settings, "nothing was changed");
}

async fn patch_changes_only_what_it_names(app: TestApp) {
    let admin = app.admin().await;
    let night = json!([{ "from": "22:00", "to": "06:00" }]);
    let quiet_hours = json!({ "time_zone": "America/Denver", "weekly": { "monday": night } });
    let mut expected =
        admin.patch(PATH, json!({ "time_zone": "America/Denver", "quiet_hours": quiet_hours })).await.ok(200);
    let version = expected["version"].as_i64().unwrap();

    let patch = json!({ "types": ["urgent_chat"], "quiet_hours": { "weekly": { "friday": night } } });
    let patched = admin.patch(PATH, patch).await.ok(200);
    expected["version"] = json!(version + 1);
    expected["types"] = json!(["urgent_chat"]);
    expected["quiet_hours"]["weekly"]["friday"] = night;
    assert_eq!(patched, expected);
    assert_eq!(read(&admin).await, expected);

    let entry = admin.get("/api/v1/audit").await.ok(200)["entries"][0].take();
    assert_eq!(entry["action"], "settings.update");
    assert_eq!(entry["detail"].as_object().unwrap().len(), 2, "{entry}");

    let cleared = admin.patch(PATH, json!({ "quiet_hours": null, "version": version + 1 })).await.ok(200);
    assert_eq!(cleared.get("quiet_hours"), None);
    admin
        .patch(PATH, json!({ "enabled": false, "version": version }))
        .await
        .assert_problem(409, "settings_changed");
    admin.patch(PATH, json!({ "types": null })).await.assert_field("/types");
    app.agent("Ada").await.patch(PATH, json!({ "enabled": false })).await.ok(403);
}

async fn patch_accepts_null_only_where_it_clears_something(app: TestApp) {
    let admin = app.admin().await;
    let night = json!([{ "from": "22:00", "to": "06:00" }]);
    let weekly = json!({ "monday": night, "friday": night });
    admin.patch(PATH, json!({ "quiet_hours": { "time_zone": "UTC", "weekly": weekly } })).await.ok(200);

    let patch = json!({
        "quiet_hours": { "weekly": { "monday": null, "sunday": null } },
        "urgent_words": { "de": null },
        "customer_texts": { "terms_url": null },
    });
    let patched = admin.patch(PATH, patch).await.ok(200);
    assert_eq!(patched["quiet_hours"]["weekly"], json!({ "friday": night }));
    assert_eq!(patched["urgent_words"].get("de"), None);

    for field in ["customer_texts", "require_text_consent", "mail_customers", "acknowledge_texts"] {
        admin.patch(PATH, json!({ field: null })).await.assert_field(&format!("/{field}"));
    }
}

async fn hours_stay_confirmed_if_a_program_omits_the_field(app: TestApp) {
    let admin = app.admin().await;
    let mut settings = admin.patch(PATH, json!({ "hours_confirmed": true })).await.ok(200);

    settings.as_object_mut().unwrap().remove("hours_confirmed");
    admin.put(PATH, settings).await.ok(200);

    assert_eq!(admin.get(PATH).await.ok(200)["hours_confirmed"], true);
}

async fn what_get_returns_can_be_sent_back(app: TestApp) {
    let admin = app.admin().await;
    let mut settings = admin.patch(PATH, json!({ "time_zone": "America/Denver" })).await.ok(200);
    assert_eq!(settings["local_time_zone"], "America/Denver");

    let patched = admin.patch(PATH, settings.clone()).await.ok(200);
    let replaced = admin.put(PATH, patched).await.ok(200);
    settings["version"] = replaced["version"].clone();
    assert_eq!(replaced, settings);

    admin.patch(PATH, json!({ "local_time_zone": "Europe/Paris" })).await.assert_field("/local_time_zone");
    admin.patch(PATH, json!({ "needs_text_terms": false })).await.assert_field("/needs_text_terms");
    admin.patch(PATH, json!({ "time_zone": "America/Chicago" })).await.ok(200);
    admin.patch(PATH, settings).await.assert_problem(409, "settings_changed");
}

async fn concurrent_patches_without_a_version_all_apply(app: TestApp) {
    let admin = app.admin().await;
    let changes = [("daily_cap_segments", 7), ("unassigned_after_s", 70), ("customer_reply_after_s", 700)];

    let patches = changes.map(|(field, value)| admin.patch(PATH, json!({ field: value })));
    futures_util::future::join_all(patches).await;

    let settings = read(&admin).await;
    for (field, value) in changes {
        assert_eq!(settings[field], value);
    }
}

on_each_database! {
    patch_changes_only_what_it_names,
    patch_accepts_null_only_where_it_clears_something,
    what_get_returns_can_be_sent_back,
    hours_stay_confirmed_if_a_program_omits_the_field,
    concurrent_patches_without_a_version_all_apply,
    update_is_saved_audited_and_published,
    concurrent_updates_have_one_winner,
    country_determines_time_zone_and_phone_parsing,
    validation_error_names_field,
}
