//! Records error responses for the admin panel's fake server, so that its tests see what the real one says.

use std::collections::BTreeMap;
use std::time::Duration;

use actix_web::ResponseError as _;
use deskbell_domain::EventId;
use deskbell_events::v1::{Envelope, Event, SettingsChanged};
use deskbell_files::{FileError, MediaRejection};
use deskbell_http::Problem;
use deskbell_store::StoreError;
use deskbell_testkit::in_process_service::Database;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::client::TestResponse;
use crate::fake_authenticator::Authenticator;
use crate::harness::{ADMIN_EMAIL, ADMIN_PASSWORD, TestApp};
use crate::{operations, passkeys, setup, totp};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../web/e2e/fake/admin/problems.json");
const UNKNOWN_ID: &str = "01919191-9191-7191-9191-919191919191";

#[tokio::test]
async fn problem_responses_match_recording() {
    let app = TestApp::on_sqlite().await;
    let mut recording = Recording::default();

    recording.chats(&app).await;
    recording.recipients(&app).await;
    recording.settings(&app).await;
    recording.operations(&app).await;
    recording.team(&app).await;
    recording.access().await;
    recording.setup().await;
    recording.server_failures().await;

    deskbell_testkit::check_generated_file(FILE.as_ref(), &format!("{:#}\n", json!(recording.0)));
}

/// Response bodies, by the name that the fake server knows them by.
#[derive(Default)]
struct Recording(BTreeMap<&'static str, Value>);

impl Recording {
    async fn add(&mut self, name: &'static str, request: impl Future<Output = TestResponse>) {
        let response = request.await;
        assert_eq!(response.json()["status"], response.status, "{name} isn't a problem: {}", response.text);
        self.0.insert(name, response.json());
    }

    async fn chats(&mut self, app: &TestApp) {
        let admin = app.admin().await;
        let ada = app.agent("Ada").await;
        let chat = app.chat("Maria", "Hello").await;

        self.add("conversation_not_found", admin.get(&format!("/api/v1/conversations/{UNKNOWN_ID}"))).await;
        self.add("invalid_limit", admin.get("/api/v1/conversations?limit=0")).await;
        self.add(
            "long_customer_email",
            admin.put(&chat.path("/contact"), json!({ "email": "a".repeat(300) })),
        )
        .await;

        let empty = json!({ "client_message_id": Uuid::new_v4(), "body": "" });
        self.add("empty_reply", admin.post(&chat.path("/messages"), empty)).await;
        let long = json!({ "client_message_id": Uuid::new_v4(), "body": "a".repeat(4_001) });
        self.add("long_reply", admin.post(&chat.path("/messages"), long)).await;

        app.send_as_visitor(&chat, "On Friday, please").await;
        let stale = json!({ "client_message_id": Uuid::new_v4(), "body": "At five", "last_seen_seq": 1 });
        self.add("answered_meanwhile", admin.post(&chat.path("/messages"), stale)).await;

        ada.post(&chat.path("/claim"), json!({})).await.ok(200);
        self.add("already_claimed", admin.post(&chat.path("/claim"), json!({}))).await;

        let note = json!({ "client_note_id": Uuid::new_v4(), "body": "Has a dog" });
        ada.post(&chat.path("/notes"), note.clone()).await.ok(201);
        self.add("client_note_id_conflict", admin.post(&chat.path("/notes"), note)).await;
    }

    async fn recipients(&mut self, app: &TestApp) {
        let admin = app.admin().await;
        let path = "/api/v1/notifications/recipients";
        let with_phone = |phone: &str| json!({ "name": "Mo", "phone": phone, "role": "manager" });

        self.add("no_recipient", admin.post("/api/v1/me/push/test", json!({ "in_s": 0 }))).await;
        self.add(
            "unknown_device_field",
            admin.put("/api/v1/me/push/device", json!({ "expirationTime": null })),
        )
        .await;

        admin.post(path, with_phone("+14155552671")).await.ok(201);
        self.add("number_taken", admin.post(path, with_phone("+14155552671"))).await;
        self.add("invalid_phone", admin.post(path, with_phone("+1234567890"))).await;
        self.add("letters_in_phone", admin.post(path, with_phone("call me"))).await;
        self.add("invalid_blocked_number", admin.put("/api/v1/blocked-numbers/12", json!({}))).await;

        let mut with_email = with_phone("+14155552672");
        with_email["email"] = json!("mo");
        self.add("invalid_recipient_email", admin.post(path, with_email)).await;

        self.add(
            "recipient_not_found",
            admin.patch(&format!("{path}/{UNKNOWN_ID}"), json!({ "name": "Mo" })),
        )
        .await;
        let unknown = json!({ "recipient_id": UNKNOWN_ID });
        self.add("unknown_test_recipient", admin.post("/api/v1/notifications/test", unknown)).await;
    }

    /// Saves each page of settings with one wrong value.
    async fn settings(&mut self, app: &TestApp) {
        let admin = app.admin().await;
        let notifications = "notifications/settings";

        for (name, page, pointer, value) in [
            ("settings_changed", notifications, "/version", json!(99)),
            ("empty_business_name", notifications, "/business_name", json!("")),
            ("invalid_reminder_delay", notifications, "/unassigned_after_s", json!(1)),
            ("invalid_daily_limit", notifications, "/daily_cap_segments", json!(100_000_000)),
            ("invalid_terms_url", notifications, "/customer_texts/terms_url", json!("our terms")),
            ("auto_answers_changed", "auto-replies", "/version", json!(99)),
            ("unknown_placeholder", "auto-replies", "/urgent/texts", json!({ "en": "Hi {name}" })),
            ("quick_replies_changed", "quick-replies", "/version", json!(99)),
            ("empty_quick_reply", "quick-replies", "/replies/1/body", json!("")),
            ("long_hidden_page", "site", "/widget/hidden_on", json!(["a".repeat(201)])),
            ("query_only_hidden_page", "site", "/widget/hidden_on", json!(["?page=7"])),
        ] {
            let path = format!("/api/v1/{page}");
            let mut settings = admin.get(&path).await.ok(200);

            let (parent, field) = pointer.rsplit_once('/').unwrap();
            settings.pointer_mut(parent).unwrap()[field] = value;
            self.add(name, admin.put(&path, settings)).await;
        }
    }

    async fn operations(&mut self, app: &TestApp) {
        let admin = app.admin().await;
        let deliveries = "/api/v1/notifications/deliveries";

        self.add("not_found", admin.get("/api/v1/nowhere")).await;
        self.add("test_not_found", admin.get(&format!("/api/v1/notifications/test/{UNKNOWN_ID}"))).await;
        self.add("long_search", admin.get(&format!("{deliveries}?q={}", "a".repeat(300)))).await;
        self.add(
            "delivery_not_found",
            admin.post(&format!("{deliveries}/{UNKNOWN_ID}/acknowledge"), json!({})),
        )
        .await;

        self.add("hook_not_found", admin.delete(&format!("/api/v1/webhooks/{UNKNOWN_ID}"))).await;
        let retry = format!("/api/v1/webhook-deliveries/{UNKNOWN_ID}/retry");
        self.add("webhook_delivery_not_found", admin.post(&retry, json!({}))).await;
        let not_https = json!({ "url": "ftp://hooks.example/chat", "events": ["chat.waiting"] });
        self.add("address_not_allowed", admin.post("/api/v1/webhooks", not_https)).await;

        let id = EventId::mint(&*app.clock);
        let event = Envelope::new(id.as_uuid(), 0, Event::SettingsChanged(SettingsChanged::default()));
        let letter =
            operations::add_dead_letter(app, "settings_changed", event.encode_to_bytes().to_vec(), Some(id))
                .await;
        let replay = format!("/api/v1/dead-letters/{letter}/replay");
        admin.post(&replay, json!({})).await.ok(202);
        self.add("already_replayed", admin.post(&replay, json!({}))).await;
    }

    async fn team(&mut self, app: &TestApp) {
        let admin = app.admin().await;
        let me = admin.get("/api/v1/me").await.ok(200);
        let own_path = format!("/api/v1/users/{}", me["id"].as_str().unwrap());

        self.add("user_not_found", admin.post(&format!("/api/v1/users/{UNKNOWN_ID}/reset"), json!({}))).await;
        self.add("last_admin", admin.patch(&own_path, json!({ "role": "agent" }))).await;
        self.add("empty_name", admin.put("/api/v1/me", json!({ "name": "" }))).await;

        let invitation = json!({ "email": ADMIN_EMAIL, "name": "Bo", "role": "agent" });
        self.add("email_taken", admin.post("/api/v1/invitations", invitation)).await;
        self.add("invitation_not_found", admin.post("/api/v1/invitations/show", json!({ "token": "guess" })))
            .await;

        let user = |password: &str| json!({ "email": "bo@example.com", "name": "Bo", "role": "agent", "password": password });
        self.add("short_password", admin.post("/api/v1/users", user("short"))).await;
        self.add("common_password", admin.post("/api/v1/users", user("password"))).await;

        let change = json!({ "current": "wrong password", "new": "another long phrase" });
        self.add("wrong_current_password", admin.put("/api/v1/me/password", change)).await;
        self.add(
            "wrong_password",
            admin.post("/api/v1/session/confirm", json!({ "password": "wrong password" })),
        )
        .await;
    }

    /// Has its own server, because failed logins are rate-limited.
    async fn access(&mut self) {
        let app = &TestApp::on_sqlite().await;
        let admin = app.admin().await;
        let cross_site = app.admin().await.with_header("origin", "https://evil.example");

        self.add("unauthorized", app.anonymous().get("/api/v1/me")).await;
        self.add("forbidden", app.agent("Bo").await.get("/api/v1/audit")).await;
        self.add("cross_site_request", cross_site.post("/api/v1/users", json!({}))).await;
        self.add("wrong_credentials", totp::log_in(app, "wrong password", None)).await;
        self.add("wrong_passkey", passkeys::log_in(app, &mut Authenticator::new())).await;

        admin.post("/api/v1/me/totp", json!({})).await.ok(200);
        self.add("wrong_enrollment_code", admin.post("/api/v1/me/totp/confirm", json!({ "code": "12345" })))
            .await;
        totp::enable_totp(app, &admin).await;
        self.add("code_required", totp::log_in(app, ADMIN_PASSWORD, None)).await;
        self.add("wrong_code", totp::log_in(app, ADMIN_PASSWORD, Some("12345"))).await;

        app.clock.advance(Duration::from_hours(1));
        self.add("confirm_first", admin.delete(&format!("/api/v1/me/passkeys/{UNKNOWN_ID}"))).await;
    }

    async fn setup(&mut self) {
        let app = TestApp::with(Database::sqlite(), &setup::NO_ADMIN_ENV).await;
        let code = setup::create_setup_code(&app).await;
        let set_up = async |code: &str| app.anonymous().post("/api/v1/setup", setup::setup_body(code)).await;

        self.add("wrong_setup_code", set_up("guess")).await;
        set_up(&code).await.ok(204);
        self.add("setup_done", set_up(&code)).await;
    }

    /// These would need file storage or a broken server, so they're rendered from the errors that cause them.
    async fn server_failures(&mut self) {
        for (name, problem) in [
            ("internal", Problem::internal("a bug")),
            ("unavailable", StoreError::Unavailable("no connection".to_owned()).into()),
            ("files_off", FileError::Disabled.into()),
            ("files_full", FileError::Full.into()),
            ("file_not_found", FileError::NotAnnounced.into()),
            ("unreadable_file", FileError::Rejected(MediaRejection::Unreadable).into()),
        ] {
            let body = actix_web::body::to_bytes(problem.error_response().into_body()).await.unwrap();
            self.0.insert(name, serde_json::from_slice(&body).unwrap());
        }
    }
}
