use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_store::model::inbound_sms::{InboundSmsOutcome, SmsKeyword};
use deskbell_store::model::staff_text::InboundSms;
use deskbell_testkit::in_process_service::Database;
use serde_json::{Value, json};

use crate::client::Client;
use crate::harness::TestApp;
use crate::{chat_links, fake_notifier};

const PATH: &str = "/api/v1/notifications/recipients";

fn recipient(name: &str, phone: &str) -> Value {
    json!({ "name": name, "phone": phone, "role": "manager" })
}

async fn create_recipient(client: &Client<'_>, request: Value) -> Value {
    client.post(PATH, request).await.ok(201)
}

fn path_of(recipient: &Value) -> String {
    format!("{PATH}/{}", recipient["id"].as_str().unwrap())
}

async fn phone_numbers_are_normalized_and_unique(app: TestApp) {
    let admin = app.admin().await;
    let created = create_recipient(&admin, recipient("Mo", "(415) 555-2671")).await;
    assert_eq!((&created["phone"], &created["verified"]), (&json!("+14155552671"), &json!(false)));
    assert_eq!(created["types"], Value::Null);
    let taken = admin.post(PATH, recipient("Mo again", "+1 415 555 2671")).await;
    taken.assert_problem(409, "number_taken");
    let other = create_recipient(&admin, json!({ "name": "Ann", "phone": "+44 20 7183 8750", "role": "owner", "verified": true, "types": ["urgent_chat"] })).await;
    assert_eq!((&other["verified"], &other["types"]), (&json!(true), &json!(["urgent_chat"])));
    let listed = admin.get(PATH).await.ok(200);
    assert_eq!(listed["recipients"], json!([other, created]), "the owner comes first");
}

async fn one_recipient_is_shown_as_in_the_list(app: TestApp) {
    let admin = app.admin().await;
    create_recipient(&admin, recipient("Ann", "+14155552673")).await;
    let path = path_of(&create_recipient(&admin, recipient("Mo", "+14155552671")).await);

    for client in [&admin, &app.agent("Ada").await] {
        assert_eq!(client.get(&path).await.ok(200), client.get(PATH).await.ok(200)["recipients"][1]);
    }
    admin.delete(&path).await.ok(204);
    admin.get(&path).await.assert_problem(404, "recipient_not_found");
}

async fn agents_see_masked_numbers(app: TestApp) {
    let created = create_recipient(&app.admin().await, recipient("Mo", "(415) 555-2671")).await;
    let listed = app.agent("Ada").await.get(PATH).await.ok(200);
    let seen = &listed["recipients"][0];
    assert_eq!(
        (&seen["id"], &seen["name"], &seen["phone"]),
        (&created["id"], &json!("Mo"), &json!("+1••••••••71"))
    );
}

async fn parse_phone_validates_without_saving(app: TestApp) {
    let admin = app.admin().await;
    let parse = "/api/v1/notifications/recipients/parse-phone";
    for (typed, e164, national, country) in [
        ("415 555 2671", "+14155552671", "(415) 555-2671", "US"),
        ("+44 20 7183 8750", "+442071838750", "020 7183 8750", "GB"),
    ] {
        let parsed = admin.post(parse, json!({ "phone": typed })).await.ok(200);
        assert_eq!(parsed, json!({ "e164": e164, "national": national, "country": country }));
    }
    for (typed, expected_error) in
        [("415", "valid phone number"), ("", "number"), ("415 CALL NOW", "without letters")]
    {
        let message = admin.post(parse, json!({ "phone": typed })).await.assert_field("/phone");
        assert!(message.contains(expected_error), "{typed:?}: {message}");
    }
    assert_eq!(admin.get(PATH).await.ok(200)["recipients"], json!([]), "no recipient was added");
}

async fn admin_can_reorder_recipients(app: TestApp) {
    let admin = app.admin().await;
    let mut ids = Vec::new();
    for (name, phone) in [("Ann", "+14155552671"), ("Ben", "+14155552672"), ("Cid", "+14155552673")] {
        ids.push(create_recipient(&admin, recipient(name, phone)).await["id"].clone());
    }
    app.clock.advance(Duration::from_secs(1));
    let order = format!("{PATH}/order");
    let wanted = json!({ "ids": [ids[2], ids[0], ids[1]] });
    let names = |list: Value| -> Vec<String> {
        list["recipients"]
            .as_array()
            .unwrap()
            .iter()
            .map(|entry| entry["name"].as_str().unwrap().to_owned())
            .collect()
    };
    assert_eq!(names(admin.put(&order, wanted).await.ok(200)), ["Cid", "Ann", "Ben"]);
    assert_eq!(names(admin.get(PATH).await.ok(200)), ["Cid", "Ann", "Ben"]);
    let log = admin.get("/api/v1/audit").await.ok(200);
    let ordered = |entry: &Value| entry["action"] == "recipients.order";
    assert!(log["entries"].as_array().unwrap().iter().any(ordered), "{log}");
    for invalid in [json!([]), json!([ids[0], ids[1]]), json!([ids[0], ids[1], ids[1]])] {
        admin.put(&order, json!({ "ids": invalid })).await.assert_problem(409, "recipients_changed");
    }
    assert_eq!(names(admin.get(PATH).await.ok(200)), ["Cid", "Ann", "Ben"]);
}

async fn invalid_number_error_gives_reason(app: TestApp) {
    let admin = app.admin().await;
    for (phone, expected_error) in [
        ("+1234567890", "enter a valid phone number"),
        ("call me", "without letters or symbols"),
        ("+1 900 555 2671", "premium"),
        ("1".repeat(40).as_str(), "no more than 15 digits"),
        ("", "enter a phone number"),
        ("+14155552671 ext. 5", "extension"),
        ("+1415555267\u{0}", "without letters or symbols"),
    ] {
        let message = admin.post(PATH, recipient("Mo", phone)).await.assert_field("/phone");
        assert!(message.to_lowercase().contains(expected_error), "{phone:?}: {message}");
    }
    for name in ["", " ", "a\nb", &"x".repeat(61)] {
        admin.post(PATH, recipient(name, "+14155552671")).await.assert_field("/name");
    }
    admin
        .post(PATH, json!({ "name": "Mo", "phone": "+14155552671", "role": "boss" }))
        .await
        .assert_field("/role");
}

async fn patch_is_partial_and_new_number_is_unverified(app: TestApp) {
    let admin = app.admin().await;
    let created = create_recipient(
        &admin,
        json!({ "name": "Mo", "phone": "+14155552671", "role": "owner", "verified": true }),
    )
    .await;
    let path = path_of(&created);
    let renamed = admin.patch(&path, json!({ "name": "Moe", "types": ["new_chat"] })).await.ok(200);
    assert_eq!(
        (&renamed["name"], &renamed["types"], &renamed["verified"]),
        (&json!("Moe"), &json!(["new_chat"]), &json!(true))
    );
    let all = admin.patch(&path, json!({ "types": null })).await.ok(200);
    assert_eq!((&all["types"], &all["name"]), (&Value::Null, &json!("Moe")));
    let moved = admin.patch(&path, json!({ "phone": "+14155552672" })).await.ok(200);
    assert_eq!((&moved["verified"], &moved["verified_at"]), (&json!(false), &Value::Null));
    let confirmed = admin.patch(&path, json!({ "verified": true })).await.ok(200);
    assert_eq!(confirmed["verified"], true);

    let other = create_recipient(&admin, recipient("Ann", "+14155552673")).await;
    admin
        .patch(&path_of(&other), json!({ "phone": "+14155552672" }))
        .await
        .assert_problem(409, "number_taken");
    admin.patch(&path, json!({ "disabled_reason": "because" })).await.assert_field("/disabled_reason");
    admin.patch(&path, json!({ "phone": "+1234567890" })).await.assert_field("/phone");
    let unknown_path = format!("{PATH}/01919191-9191-7191-9191-919191919191");
    admin.patch(&unknown_path, json!({})).await.assert_problem(404, "recipient_not_found");
    admin.patch(&format!("{PATH}/x"), json!({})).await.assert_problem(404, "not_found");
}

async fn disabled_recipient_can_be_reenabled(app: TestApp) {
    let admin = app.admin().await;
    let created = create_recipient(&admin, recipient("Mo", "+14155552671")).await;
    let from = "+14155552671";
    let received_at = app.clock.now();
    let stop = InboundSms {
        sid: "SM1",
        from,
        to: None,
        body: "STOP",
        media: &[],
        received_at,
        processed_at: received_at,
    };
    assert_eq!(
        app.store.apply_sms_keyword(&stop, SmsKeyword::Stop).await.unwrap(),
        InboundSmsOutcome::KeywordApplied
    );
    assert_eq!(admin.get(PATH).await.ok(200)["recipients"][0]["disabled_reason"], "opted_out");
    let on = admin.patch(&path_of(&created), json!({ "disabled_reason": null })).await.ok(200);
    assert_eq!(on["disabled_reason"], Value::Null);
}

async fn deleting_recipient_or_changing_number_revokes_links(app: TestApp) {
    let admin = app.admin().await;
    let created = create_recipient(&admin, recipient("Mo", "+14155552671")).await;
    let chat = app.chat("Maria", "Hello").await;
    let notices = fake_notifier::notify_new_chat(&app, chat.id).await;
    let link_client = chat_links::open_in_new_browser(&app, &notices[0]).await;
    assert_eq!(link_client.get(&chat.page("")).await.status, 200);
    admin.patch(&path_of(&created), json!({ "phone": "+14155552672" })).await.ok(200);
    assert_eq!(link_client.get(&chat.page("")).await.status, 401, "the number changed");

    admin.patch(&path_of(&created), json!({ "verified": true })).await.ok(200);
    let notices = fake_notifier::notify_new_chat(&app, chat.id).await;
    let link_client = chat_links::open_in_new_browser(&app, &notices[0]).await;
    assert_eq!(link_client.get(&chat.page("")).await.status, 200);
    admin.patch(&path_of(&created), json!({ "verified": false })).await.ok(200);
    assert_eq!(
        link_client.get(&chat.page("")).await.status,
        401,
        "an unverified number may belong to someone else"
    );

    let notices = fake_notifier::notify_new_chat(&app, chat.id).await;
    admin.delete(&path_of(&created)).await.ok(204);
    assert_eq!(app.anonymous().submit(&notices[0].path(), &[]).await.status, 410);
    admin.delete(&path_of(&created)).await.assert_problem(404, "recipient_not_found");
}

async fn audit_log_masks_numbers(app: TestApp) {
    let admin = app.admin().await;
    let tick = || app.clock.advance(Duration::from_secs(1));
    tick();
    let created = create_recipient(&admin, recipient("Mo", "+14155552671")).await;
    tick();
    admin.patch(&path_of(&created), json!({ "phone": "+14155552672" })).await.ok(200);
    tick();
    admin.delete(&path_of(&created)).await.ok(204);
    let audit = admin.get("/api/v1/audit").await;
    let entries = audit.ok(200)["entries"].clone();
    let actions: Vec<_> =
        entries.as_array().unwrap().iter().map(|entry| entry["action"].as_str().unwrap()).collect();
    assert_eq!(actions[..3], ["recipient.delete", "recipient.update", "recipient.create"]);
    assert!(audit.text.contains("+1••••••••71") && !audit.text.contains("41555526"), "{audit:?}");
}

async fn removal_preview_says_who_is_left(app: TestApp) {
    let admin = app.admin().await;
    let verified = |name, phone| json!({ "name": name, "phone": phone, "role": "manager", "verified": true });
    let mo = create_recipient(&admin, verified("Mo", "+14155552671")).await;
    let preview = async || admin.get(&format!("{}/removal", path_of(&mo))).await.ok(200)["coverage"].take();

    assert_eq!(
        preview().await,
        json!([{ "group": null, "at": null, "notified": [], "notified_if_urgent": [] }])
    );

    let ann = create_recipient(&admin, verified("Ann", "+14155552673")).await;
    assert_eq!(preview().await[0]["notified"], json!([{ "id": ann["id"], "name": "Ann" }]));
}

async fn number_that_only_the_notifier_knows_is_refused(app: TestApp) {
    app.store.announce_sender("+14155552600", None, true).await.unwrap();
    app.admin().await.post(PATH, recipient("Office", "(415) 555-2600")).await.assert_field("/phone");
}

#[tokio::test]
async fn own_twilio_number_is_refused() {
    let twilio = [
        ("TWILIO_ACCOUNT_SID", "AC00000000000000000000000000000000"),
        ("TWILIO_AUTH_TOKEN", "token"),
        ("TWILIO_PHONE_NUMBER", "+14155552600"),
    ];
    let app = TestApp::with(Database::sqlite(), &twilio).await;
    let admin = app.admin().await;

    admin.post(PATH, recipient("Office", "(415) 555-2600")).await.assert_field("/phone");

    let path = path_of(&create_recipient(&admin, recipient("Mo", "+14155552671")).await);
    admin.patch(&path, json!({ "phone": "415 555 2600" })).await.assert_field("/phone");
}

on_each_database! {
    removal_preview_says_who_is_left,
    number_that_only_the_notifier_knows_is_refused,
    one_recipient_is_shown_as_in_the_list,
    agents_see_masked_numbers,
    parse_phone_validates_without_saving,
    admin_can_reorder_recipients,
    phone_numbers_are_normalized_and_unique,
    invalid_number_error_gives_reason,
    patch_is_partial_and_new_number_is_unverified,
    disabled_recipient_can_be_reenabled,
    deleting_recipient_or_changing_number_revokes_links,
    audit_log_masks_numbers,
}
