//! Connecting Twilio and email in the admin panel, which restarts the services.

use std::io::Write as _;
use std::net::TcpStream;
use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use deskbell_e2e::{
    ACCOUNT_SID, AUTH_TOKEN, Admin, Deployment, EVENTUALLY, FirstMessage, Load, Mode, OWNER, SENDER, SOON,
    Service, Setup, TestResponse, eventually,
};
use deskbell_testkit::{SmtpSecurity, SmtpServer, shared_servers};
use deskbell_twilio_sim::{ManagementApi, NumberWebhooks, Registration};
use reqwest::Method;
use serde_json::{Value, json};

use crate::staff_texts::sms;

const ROOT: &str = "/api/v1/connections";
const OTHER_NUMBER: &str = "+14155550199";

struct Site {
    deskbell: Deployment,
    admin: Admin,
}

impl Site {
    async fn start() -> Self {
        let mut deskbell = Deployment::prepare(Mode::Embedded, Setup::standard().without_twilio()).await;
        deskbell.twilio.update_account(|account| account.default_webhooks = NumberWebhooks::default());
        let certificate = deskbell.smtp.certificate_file().display().to_string();
        deskbell.set_env("SSL_CERT_FILE", &certificate);
        deskbell.start_all().await;
        Self { admin: deskbell.admin().await, deskbell }
    }

    async fn send(&self, method: Method, path: &str, body: &Value) -> TestResponse {
        self.admin.send(method, &format!("{ROOT}{path}"), Some(body)).await
    }

    /// Waits until the services have restarted with the change.
    async fn change(&mut self, method: Method, path: &str, body: &Value) -> Value {
        let starts = self.starts();
        let saved = self.send(method, path, body).await.assert_success().json();
        eventually("the services restart", EVENTUALLY, async || {
            self.connect_to_chat();
            (self.starts() > starts).then_some(())
        })
        .await;
        assert_eq!(self.admin.get(ROOT).await["revision"], saved["revision"]);
        saved
    }

    async fn connect(&mut self, body: &Value) {
        self.change(Method::PUT, "/twilio", body).await;
        self.send(Method::POST, "/twilio/webhooks", &json!({})).await.assert_success();
    }

    async fn assert_rejected(&self, path: &str, body: &Value, explanation: &str) {
        let before = self.admin.get(ROOT).await;
        let problem = self.send(Method::PUT, path, body).await.json();
        assert!(problem["detail"].to_string().contains(explanation), "{explanation}: {problem}");
        assert_eq!(self.admin.get(ROOT).await, before);
    }

    async fn restart_with(&mut self, name: &str, value: &str) {
        self.deskbell.terminate(Service::AdminApi);
        self.deskbell.set_env(name, value);
        self.deskbell.start_all().await;
    }

    fn connect_to_chat(&self) -> TcpStream {
        let address = self.deskbell.url(Service::ChatApi).replace("http://", "");
        TcpStream::connect(address).expect("connections are accepted, even during a restart")
    }

    fn starts(&mut self) -> usize {
        self.deskbell.process(Service::AdminApi).log().matches("Deskbell is running").count()
    }

    fn webhooks(&self, number: &str) -> NumberWebhooks {
        self.deskbell.twilio.account().webhooks(number).clone()
    }
}

fn twilio(number: &str) -> Value {
    json!({ "credentials": { "account_sid": ACCOUNT_SID, "auth_token": AUTH_TOKEN }, "phone_number": number })
}

fn with(body: &Value, field: &str, value: impl Into<Value>) -> Value {
    let mut body = body.clone();
    body[field] = value.into();
    body
}

#[tokio::test(flavor = "multi_thread")]
async fn restarts_under_load_lose_no_message_or_text() {
    let mut site = Site::start().await;
    site.connect(&twilio(SENDER)).await;
    let load = Load::start(&site.deskbell.website, site.deskbell.ledger(), 3);
    for _ in 0..3 {
        load.wait_for_acks(5).await;
        site.change(Method::PUT, "/twilio", &twilio(SENDER)).await;
    }
    load.wait_for_acks(5).await;
    load.stop().await;
    site.deskbell.first_text(OWNER).await;
    site.deskbell.wait_until_settled().await;
    site.deskbell.check_invariants().await;
    site.deskbell.stop();
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_changes_leave_the_working_account_in_use() {
    let mut site = Site::start().await;
    site.connect(&twilio(SENDER)).await;
    let working = site.webhooks(SENDER);
    let other = twilio(OTHER_NUMBER);
    let wrong_token = json!({ "account_sid": ACCOUNT_SID, "auth_token": "wrong" });
    site.assert_rejected("/twilio", &with(&other, "credentials", wrong_token), "didn't accept").await;
    let other_account = json!({ "account_sid": ACCOUNT_SID.replace('1', "2") });
    site.assert_rejected("/twilio", &with(&other, "credentials", other_account), "/auth_token").await;
    site.assert_rejected("/twilio", &twilio("+15005550007"), "isn't in your Twilio account").await;
    site.assert_rejected("/twilio", &twilio(OWNER), "can't text itself").await;
    site.deskbell.twilio.update_account(|account| account.is_trial = true);
    site.assert_rejected("/twilio", &other, "trial account").await;

    site.deskbell.twilio.update_account(|account| {
        account.is_trial = false;
        account.management_api = ManagementApi::ReadOnly;
    });
    site.change(Method::PUT, "/twilio", &other).await;
    assert_eq!(
        site.send(Method::POST, "/twilio/webhooks", &json!({})).await.json()["code"],
        "webhooks_not_set"
    );
    assert_eq!(site.admin.get(ROOT).await["twilio"]["previous_phone_number"], SENDER);
    site.change(Method::POST, "/twilio/revert", &json!({})).await;

    site.deskbell.website.start_chat(FirstMessage::new("My tap drips")).await;
    assert_eq!(site.deskbell.first_text(OWNER).await.from.as_deref(), Some(SENDER));
    assert_eq!(site.webhooks(SENDER), working);

    let disconnected = site.change(Method::DELETE, "/twilio", &json!({})).await;
    assert_eq!(crate::uptime_status::status(&site.deskbell, Method::GET).await, 200, "this is no outage");
    assert!(disconnected["warning"].to_string().contains("may still point to Deskbell"), "{disconnected}");
}

#[tokio::test(flavor = "multi_thread")]
async fn number_in_use_is_taken_over_only_as_agreed_and_given_back() {
    let mut site = Site::start().await;
    let foreign = NumberWebhooks::for_deskbell("https://crm.example/secret");
    site.deskbell.twilio.update_account(|account| {
        // Puts the number on the second page.
        account
            .numbers
            .extend((0..200).map(|index| (format!("+12125550{index:03}"), NumberWebhooks::default())));
        account.numbers.insert(SENDER.to_owned(), foreign.clone());
    });
    let pasted = json!({ "account_sid": format!(" {ACCOUNT_SID}\u{200b}"), "auth_token": format!("\"{AUTH_TOKEN}\"\n") });
    let listed = site.send(Method::POST, "/twilio/numbers", &pasted).await.json();
    assert_eq!(listed["numbers"][200]["texts_go_to"], "crm.example");
    site.assert_rejected("/twilio", &twilio(SENDER), "go to crm.example").await;

    site.connect(&with(&twilio(SENDER), "take_over_texts", true)).await;
    assert_ne!(site.webhooks(SENDER).sms_url, foreign.sms_url);
    assert_eq!(site.webhooks(SENDER).voice_url, foreign.voice_url);
    site.deskbell
        .twilio
        .update_account(|account| drop(account.numbers.insert(SENDER.to_owned(), foreign.clone())));
    site.send(Method::POST, "/twilio/webhooks", &json!({})).await;
    assert_eq!(site.webhooks(SENDER), foreign, "a number that was taken back needs a new agreement");
    assert!(!site.admin.get("/api/v1/doctor").await.to_string().contains("crm.example/secret"));
    site.connect(&with(&with(&twilio(SENDER), "take_over_texts", true), "take_over_calls", true)).await;
    assert_ne!(site.webhooks(SENDER).voice_url, foreign.voice_url);

    site.restart_with("PUBLIC_NOTIFIER_URL", "https://moved.example").await;
    site.connect(&twilio(SENDER)).await;
    assert_eq!(site.webhooks(SENDER), NumberWebhooks::for_deskbell("https://moved.example"));

    site.connect(&twilio(OTHER_NUMBER)).await;
    site.change(Method::DELETE, &format!("/twilio/former-numbers/{SENDER}"), &json!({})).await;
    assert_eq!(site.webhooks(SENDER), foreign);
    site.change(Method::DELETE, "/twilio", &json!({})).await;
    assert_eq!(site.webhooks(OTHER_NUMBER), NumberWebhooks::default());
}

#[tokio::test(flavor = "multi_thread")]
async fn former_number_receives_until_it_is_released() {
    let mut site = Site::start().await;
    site.connect(&twilio(SENDER)).await;
    site.connect(&twilio(OTHER_NUMBER)).await;
    assert_eq!(site.admin.get(ROOT).await["twilio"]["former_phone_numbers"], json!([SENDER]));

    site.deskbell.twilio.receive(sms("+14155550101", "I smell gas")).await.unwrap();
    assert_eq!(site.deskbell.first_text(OWNER).await.from.as_deref(), Some(OTHER_NUMBER));

    // This text misses its webhook, and the server comes back under a new address.
    site.deskbell.terminate(Service::AdminApi);
    let _webhook_fails = site.deskbell.twilio.receive(sms("+14155550102", "Sent during the outage")).await;
    site.deskbell.set_env("PUBLIC_NOTIFIER_URL", "https://moved.example");
    site.deskbell.start_all().await;
    let database = site.deskbell.database();
    eventually("the text is recovered", SOON, async || {
        database.tables_containing("during the outage").await.pop()
    })
    .await;
    let checks = site.admin.get("/api/v1/doctor/texting").await.to_string();
    assert!(checks.contains(&format!("calls to {SENDER} aren't answered")), "{checks}");
    site.send(Method::POST, "/twilio/webhooks", &json!({})).await.assert_success();
    assert_eq!(site.webhooks(SENDER), NumberWebhooks::for_deskbell("https://moved.example"));

    site.connect(&twilio(SENDER)).await;
    assert_eq!(site.admin.get(ROOT).await["twilio"]["former_phone_numbers"], json!([OTHER_NUMBER]));
    site.change(Method::DELETE, &format!("/twilio/former-numbers/{OTHER_NUMBER}"), &json!({})).await;
    assert_eq!(site.webhooks(OTHER_NUMBER), NumberWebhooks::default());
    assert_eq!(site.webhooks(SENDER), NumberWebhooks::for_deskbell("https://moved.example"));
}

#[tokio::test(flavor = "multi_thread")]
async fn registration_is_checked_before_connecting() {
    let site = Site::start().await;
    let check = async || site.send(Method::POST, "/twilio/registration", &twilio(OTHER_NUMBER)).await.json();

    site.deskbell.twilio.update_account(|account| account.registration = Registration::NotRegistered);
    let unregistered = check().await;
    assert!(unregistered["problem"].to_string().contains("isn't registered"), "{unregistered}");

    site.deskbell.twilio.update_account(|account| {
        account.registration = Registration::Approved;
        account.numbers.insert(OTHER_NUMBER.to_owned(), NumberWebhooks::default());
    });
    assert_eq!(check().await, json!({ "problem": null }));
}

#[tokio::test(flavor = "multi_thread")]
async fn move_to_postgres_without_the_saved_account_is_an_outage() {
    let mut site = Site::start().await;
    site.connect(&twilio(SENDER)).await;
    crate::self_check::wait_for_marker(&site.deskbell, "twilio_in_use").await;
    let target = shared_servers::database();
    site.deskbell.run(&["move", "--to", target.url()]).unwrap();
    site.deskbell.stop();

    let steps = site.deskbell.run(&["move", "--to", target.url()]).unwrap();
    let position = |text: &str| steps.find(text).expect(text);
    assert!(position("TWILIO_AUTH_TOKEN") < position("start Deskbell"), "{steps}");
    assert!(position("DESKBELL__FILES__STORE") < position("start Deskbell"), "{steps}");

    site.deskbell.use_database(target.url());
    site.deskbell.start_all().await;
    assert_eq!(crate::uptime_status::status(&site.deskbell, Method::GET).await, 503);
}

#[tokio::test(flavor = "multi_thread")]
async fn texts_from_before_connecting_are_not_imported() {
    let mut site = Site::start().await;
    let database = site.deskbell.database();
    database
        .execute(&format!("UPDATE inbound_polling SET recorded_since = {}", database.seconds_ago(7_200)))
        .await;
    site.deskbell.twilio.receive(sms("+14155550101", "For the other system")).await.unwrap();
    site.deskbell.twilio.backdate(Duration::from_mins(5));
    site.change(Method::PUT, "/twilio", &twilio(SENDER)).await;
    // The webhooks aren't set yet, so only the poll after the next restart can find this.
    site.deskbell.twilio.receive(sms("+14155550102", "For Deskbell")).await.unwrap();
    site.connect(&twilio(SENDER)).await;
    eventually("the later text is recovered", SOON, async || {
        database.tables_containing("For Deskbell").await.pop()
    })
    .await;
    assert_eq!(database.tables_containing("For the other system").await, [""; 0]);
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_token_stays_private_and_follows_no_other_address() {
    let mut site = Site::start().await;
    site.connect(&twilio(SENDER)).await;
    let file = site.deskbell.folder().join("connections.json");
    assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o600);
    assert!(!site.admin.get(ROOT).await.to_string().contains(AUTH_TOKEN));
    assert!(!site.deskbell.process(Service::AdminApi).log().contains(AUTH_TOKEN));
    assert_eq!(site.deskbell.database().tables_containing(AUTH_TOKEN).await, [""; 0]);
    assert!(site.deskbell.run(&["doctor"]).unwrap().contains("the credentials are valid"));

    site.restart_with("TWILIO_API_BASE_URL", &format!("{}/elsewhere", site.deskbell.twilio.url)).await;
    assert_eq!(site.admin.get("/api/v1/doctor/texting").await["connected"], false);
    let without_token = with(&twilio(SENDER), "credentials", json!({ "account_sid": ACCOUNT_SID }));
    site.assert_rejected("/twilio", &without_token, "/auth_token").await;

    std::fs::write(&file, format!(r#"{{"revision": "{AUTH_TOKEN}"}}"#)).unwrap();
    site.restart_with("TWILIO_PHONE_NUMBER", OTHER_NUMBER).await;
    let log = site.deskbell.process(Service::AdminApi).log();
    assert!(log.contains("line 1 is invalid") && !log.contains(AUTH_TOKEN), "{log}");
    assert_eq!(site.admin.get(ROOT).await["twilio"]["set_by"], "TWILIO_PHONE_NUMBER (environment)");
    site.assert_rejected("/twilio", &twilio(SENDER), "server's settings").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn email_password_goes_only_to_its_own_server_over_tls() {
    let mut site = Site::start().await;
    let form = site.deskbell.smtp.form();
    site.change(Method::PUT, "/email", &form).await;
    assert_eq!(site.deskbell.smtp.emails()[0].subject, "Test email from Deskbell");

    let plain = SmtpServer::start(SmtpSecurity::Plain).await.form();
    let untrusted = SmtpServer::start(SmtpSecurity::StartTls).await.form();
    let closed = tokio::net::TcpSocket::new_v4().unwrap();
    closed.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let saved_password = with(&form, "password", Value::Null);
    for (body, explanation) in [
        (with(&saved_password, "port", plain["port"].clone()), "/password"),
        (with(&saved_password, "host", "localhost"), "/password"),
        (with(&saved_password, "username", "other"), "/password"),
        (with(&form, "password", "wrong"), "Details: the login failed"),
        (with(&form, "host", "localhost"), "private network"),
        (with(&form, "host", "127.0.0.1?tls=none"), "/host"),
        (with(&form, "port", closed.local_addr().unwrap().port()), "may block it"),
        (plain, "doesn't offer encryption"),
        (untrusted, "certificate"),
    ] {
        site.assert_rejected("/email", &body, explanation).await;
    }

    site.change(Method::PUT, "/email", &with(&saved_password, "from", "Office <chat@bright.example>")).await;
    assert!(site.deskbell.smtp.emails()[2].subject.ends_with("changed Deskbell's email settings"));
    site.admin
        .edit_owner(&json!({ "email": "olga@example.com", "email_when": "at_once" }))
        .await
        .assert_success();
    site.deskbell.website.start_chat(FirstMessage::new("My tap drips")).await;
    let notification =
        eventually("the owner is emailed", SOON, async || site.deskbell.smtp.emails().get(3).cloned());
    assert_eq!(notification.await.sender_name, "Office");

    site.change(Method::DELETE, "/email", &json!({})).await;
    eventually("email is off", SOON, async || {
        (site.admin.get("/api/v1/notifications/recipients").await["can_mail"] == false).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn stalled_request_does_not_hold_up_a_restart() {
    let mut site = Site::start().await;
    site.deskbell.set_env("DESKBELL__HTTP__REQUEST_TIMEOUT_MS", "120000");
    site.restart_with("DESKBELL__PROCESS__SHUTDOWN_TIMEOUT_MS", "120000").await;
    let mut stalled = site.connect_to_chat();
    let request = "POST /api/v1/conversations HTTP/1.1\r\nHost: chat\r\nContent-Type: application/json\r\nContent-Length: 99\r\n\r\n{";
    stalled.write_all(request.as_bytes()).unwrap();
    site.connect(&twilio(SENDER)).await;
}
