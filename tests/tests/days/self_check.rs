//! Weeks of the self-check, on a manual clock.

use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::Duration;

use deskbell_domain::{Clock as _, ManualClock, Timestamp};
use deskbell_e2e::{
    ADMIN_EMAIL, Deployment, EVENTUALLY, FirstMessage, MANAGER, Mode, OWNER, Service, Setup, is_ready,
};
use deskbell_testkit::{SmtpSecurity, SmtpServer, wait_until};
use deskbell_twilio_sim::NumberWebhooks;
use tokio_util::sync::CancellationToken;

use crate::runner::{settings, spawn_services};

/// 2026-02-03. The business is on UTC.
const FIRST_DAY: i64 = 20_487;
/// Enough to find a problem and recheck it.
const RUNS_PER_HOUR: u64 = 11;

struct Site {
    deskbell: Deployment,
    clock: Arc<ManualClock>,
    shutdown: CancellationToken,
    running: JoinHandle<anyhow::Result<()>>,
}

impl Site {
    async fn new() -> Self {
        let setup = Setup::standard()
            .with_email()
            .with("MANAGER_PHONE_NUMBERS", MANAGER)
            .with("TIME_ZONE", "UTC")
            .with("ALLOWED_ORIGINS", "https://bright.example")
            .with("DESKBELL__ADMIN_API__SELF_CHECK_INTERVAL_MS", "25")
            .without("DESKBELL__FILES__STORE");
        let deskbell = Deployment::prepare(Mode::Embedded, setup).await;
        let site = Self::start(deskbell, Timestamp::from_utc_day(FIRST_DAY)).await;
        site.go_to(0, 1).await;
        site
    }

    async fn start(deskbell: Deployment, now: Timestamp) -> Self {
        let clock = Arc::new(ManualClock::new(now));
        let shutdown = CancellationToken::new();
        let running = spawn_services(settings(&deskbell), Arc::clone(&clock) as _, shutdown.clone());
        let url = deskbell.url(Service::SmsNotifier);
        wait_until("Deskbell is ready", EVENTUALLY, async || is_ready(&url).await).await;
        Self { deskbell, clock, shutdown, running }
    }

    async fn stop(self) -> Deployment {
        self.shutdown.cancel();
        let result = tokio::task::spawn_blocking(|| self.running.join()).await.expect("join task completes");
        result.expect("services don't panic").expect("services shut down cleanly");
        self.deskbell
    }

    async fn go_to(&self, day: i64, hour: u64) {
        let database = self.deskbell.database();
        let unsent = "deliveries WHERE state IN ('ready', 'sending')";
        wait_until("all texts are sent", EVENTUALLY, async || database.count(unsent).await == 0).await;
        self.clock.set(Timestamp::from_utc_day(FIRST_DAY + day).plus(Duration::from_hours(hour)));
        self.deskbell.wait_for_self_checks(RUNS_PER_HOUR).await;
    }

    async fn load_widget(&self) {
        let url = format!("{}/widget.js", self.deskbell.url(Service::ChatApi));
        let request = deskbell_e2e::client().get(url).header("referer", "https://bright.example/");
        request.send().await.expect("chat-api responds");
        let seen = format!("installations WHERE allowed AND last_seen_at = {}", self.clock.now().as_micros());
        wait_until("the load is recorded", EVENTUALLY, async || {
            self.deskbell.database().count(&seen).await == 1
        })
        .await;
    }

    fn emails(&self) -> Vec<String> {
        self.deskbell.subjects_to(ADMIN_EMAIL)
    }

    async fn health(&self) -> String {
        self.deskbell.admin().await.get("/api/v1/health").await.to_string()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn healthy_month_sends_no_alert() {
    let site = Site::new().await;
    let admin = site.deskbell.admin().await;
    let manager = admin.recipients().await.remove(1);
    let path = format!("/api/v1/notifications/recipients/{}", manager["id"].as_str().unwrap());
    admin.send(reqwest::Method::DELETE, &path, None).await.assert_success();
    for day in 0..31 {
        site.go_to(day, 9).await;
        let is_weekday = day % 7 < 5;
        if is_weekday {
            site.load_widget().await;
            let texts = site.deskbell.texts_to(OWNER).len();
            let chat = site.deskbell.website.start_chat(FirstMessage::new("A quote, please")).await;
            site.deskbell.wait_for_texts(OWNER, texts + 1).await;
            admin.post(&format!("/api/v1/conversations/{}/close", chat.id), &serde_json::json!({})).await;
        }
        site.go_to(day, 21).await;
    }
    assert_eq!(site.emails(), [""; 0]);
    assert_eq!(site.deskbell.database().count("deliveries WHERE kind LIKE 'system%'").await, 0);
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn removed_widget_is_reported_once_after_a_week() {
    let site = Site::new().await;
    for day in 0..5 {
        site.go_to(day, 12).await;
        site.load_widget().await;
        site.go_to(day, 13).await;
    }
    for (day, alerts) in [(11, 0), (12, 1), (30, 1)] {
        site.go_to(day, 8).await;
        site.go_to(day, 9).await;
        assert_eq!(site.emails(), vec!["Deskbell needs attention: Websites"; alerts], "day {day}");
    }
    assert!(site.deskbell.first_text(OWNER).await.body.contains("hasn't loaded on your website"));
    assert!(site.deskbell.texts_to(MANAGER).is_empty());
    assert!(site.health().await.contains("hasn't loaded on your website"));
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invalid_certificate_is_reported_in_the_morning_and_weekly() {
    let site = Site::new().await;
    let now = site.clock.now();
    let mut deskbell = site.stop().await;
    let self_signed = SmtpServer::start(SmtpSecurity::Tls).await;
    deskbell.set_env("PUBLIC_CHAT_URL", &format!("https://localhost:{}", self_signed.form()["port"]));
    let site = Site::start(deskbell, now).await;
    site.go_to(0, 8).await;
    assert!(site.health().await.contains("invalid certificate"));
    assert_eq!(site.emails(), [""; 0]);
    for (day, alerts) in [(0, 1), (6, 1), (7, 2)] {
        site.go_to(day, 9).await;
        assert_eq!(site.emails(), vec!["Deskbell needs attention: Public URLs"; alerts], "day {day}");
    }
    assert!(site.deskbell.wait_for_texts(OWNER, 2).await[0].body.contains("invalid certificate"));
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lost_webhook_is_reported_and_so_is_its_repair() {
    let site = Site::new().await;
    let working = NumberWebhooks::for_deskbell(&site.deskbell.url(Service::SmsNotifier));
    let lost = NumberWebhooks { sms_url: None, ..working.clone() };
    for (hour, webhooks) in [(9, &lost), (10, &working), (11, &working)] {
        site.deskbell.twilio.update_account(|account| {
            account.numbers.insert(deskbell_e2e::SENDER.to_owned(), webhooks.clone());
        });
        site.go_to(0, hour).await;
    }
    assert_eq!(
        site.emails(),
        ["Deskbell needs attention: Incoming texts", "Deskbell problem fixed: Incoming texts"]
    );
    assert!(site.deskbell.wait_for_texts(OWNER, 2).await[1].body.contains("problem fixed: Incoming texts."));
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn diverted_calls_are_reported_once_and_then_accepted() {
    let site = Site::new().await;
    site.deskbell.twilio.update_account(|account| {
        account.numbers.entry(deskbell_e2e::SENDER.to_owned()).or_default().voice_url =
            Some("https://crm.example".to_owned());
    });
    for (day, is_shown) in [(0, true), (6, true), (8, false)] {
        site.go_to(day, 8).await;
        site.go_to(day, 9).await;
        assert_eq!(site.emails(), ["Deskbell needs attention: Incoming calls"]);
        assert_eq!(site.health().await.contains("no longer reach Deskbell"), is_shown, "day {day}");
    }
    site.stop().await;
}
