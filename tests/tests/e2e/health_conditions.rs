//! Each condition on Health, Diagnostics, `/statusz`, and alerts, as it starts and as it ends.

mod situations;

use deskbell_e2e::{Admin, Deployment, EVENTUALLY, Mode, eventually};
use deskbell_testkit::wait_until;
use deskbell_twilio_sim::FaultKind;
use serde_json::Value;

use self::situations::{Site, Situation};
use crate::uptime_status::wait_for_status;

/// Enough to confirm an outage, or to recheck any other finding.
const RUNS: u64 = 12;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Level {
    /// Fails `/statusz`, and is announced at any hour.
    Outage,
    /// Fails `/statusz`, but has a notification of its own.
    Limit,
    /// A warning that's announced in the morning.
    Change,
    Warning,
}

struct Expected {
    level: Level,
    part: &'static str,
    id: &'static str,
    words: &'static str,
}

macro_rules! conditions {
    (in $mode:ident: $($test:ident: $situation:expr => $level:ident, $part:literal, $id:literal, $words:literal;)+) => {$(
        #[tokio::test(flavor = "multi_thread")]
        async fn $test() {
            use Situation::*;
            Box::pin(starts_and_ends(Mode::$mode, $situation, Expected { level: Level::$level, part: $part, id: $id, words: $words })).await;
        }
    )+};
}

conditions! {
    in Services:
    writes_rejected: WritesRejected => Outage, "database", "database", "rejecting writes";
    broker_down: BrokerDown => Outage, "broker", "broker", "message queue is down";
    queue_unbound: QueueUnbound => Outage, "broker", "broker", "queue is missing";
    chat_api_down: ChatApiDown => Outage, "services", "services", "texts and missed calls are waiting";
    notifier_finds_number_released: NumberReleased => Outage, "twilio_numbers", "twilio_sender", "isn't in your Twilio account";
    notifier_finds_number_unregistered: NumberUnregistered => Outage, "sms", "sms", "no approved A2P 10DLC";
    notifier_finds_texts_discarded: TextsDiscarded => Outage, "twilio_numbers", "incoming_texts", "discards every incoming text";
    notifier_finds_calls_diverted: CallsDiverted => Change, "twilio_numbers", "incoming_calls", "no longer reach Deskbell";
}

conditions! {
    in Embedded:
    twilio_settings_lost: TwilioSettingsLost => Outage, "sms", "sms", "Twilio settings are missing";
    token_replaced: WrongToken => Outage, "sms", "sms", "rejected your credentials";
    no_balance_20003: NoBalance { status: 401, code: 20_003 } => Outage, "sms", "sms", "balance ran out";
    no_balance_20403: NoBalance { status: 403, code: 20_403 } => Outage, "sms", "sms", "balance ran out";
    no_balance_70051: NoBalance { status: 403, code: 70_051 } => Outage, "sms", "sms", "balance ran out";
    number_released: NumberReleased => Outage, "twilio_numbers", "twilio_sender", "isn't in your Twilio account";
    number_unregistered: NumberUnregistered => Outage, "sms", "sms", "no approved A2P 10DLC";
    one_unknown_rejection: UnknownRejection { texts: 1 } => Warning, "sms", "sms", "with error 29999: ";
    only_unknown_rejections: UnknownRejection { texts: 3 } => Outage, "sms", "sms", "with error 29999: ";
    twilio_error: TwilioFailing(FaultKind::Error500) => Warning, "sms", "sms", "Twilio is failing (HTTP 500)";
    twilio_keeps_failing: TwilioKeepsFailing => Outage, "sms", "sms", "Twilio is failing (HTTP 500)";
    twilio_rate_limit: TwilioFailing(FaultKind::RateLimited) => Warning, "sms", "sms", "Twilio is failing (HTTP 429)";
    twilio_hangs: TwilioFailing(FaultKind::Hang) => Warning, "sms", "sms", "Twilio is failing (no response)";
    texts_discarded: TextsDiscarded => Outage, "twilio_numbers", "incoming_texts", "discards every incoming text";
    everyone_opted_out: EveryoneOptedOut => Outage, "sms", "recipients", "of your recipients can receive";
    text_overdue: TextOverdue => Outage, "notices", "notices", "hasn't been sent yet";
    daily_limit: DailyLimit => Limit, "sms", "sms", "reached your daily limit";
    calls_diverted: CallsDiverted => Change, "twilio_numbers", "incoming_calls", "no longer reach Deskbell";
    email_settings_lost: EmailSettingsLost => Change, "mail", "email_server", "email settings are missing";
    customer_email_rejected: CustomerEmailRejected => Warning, "mail", "email_server", "address is not verified";
    spam_filtered: SpamFiltered => Warning, "sms", "sms", "filtered the message";
    terms_missing: TermsMissing => Warning, "sms", "offline_replies", "can't be texted until";
    texts_turned_off: TextsTurnedOff => Warning, "sms", "sms", "ENABLE_SMS_NOTIFICATIONS is false";
    no_notification_types: NoNotificationTypes => Warning, "sms", "recipients", "no one is notified";
}

async fn starts_and_ends(mode: Mode, situation: Situation, expected: Expected) {
    let mut site = Site::new(mode, situation).await;
    assert_eq!(expected.on_health(&site.admin).await, None);
    site.start(situation).await;
    expected.assert_started(&site).await;
    site.end(situation).await;
    expected.assert_ended(&site).await;
}

impl Expected {
    async fn assert_started(&self, Site { deskbell, admin, .. }: &Site) {
        let is_down = matches!(self.level, Level::Outage | Level::Limit);
        let item = eventually("Health shows it", EVENTUALLY, async || self.on_health(admin).await).await;
        assert_eq!(item["status"], if is_down { "alarm" } else { "warning" });
        let check = self.on_diagnostics(admin).await.expect("Diagnostics shows it");
        assert_eq!(check["status"], if is_down { "failed" } else { "warning" });
        assert!(item["remedy"].is_string() && item["remedy"] == check["remedy"], "{item} {check}");
        if deskbell.mode() == Mode::Services {
            assert!(
                !item["remedy"].to_string().contains("Fix webhooks"),
                "the button needs credentials: {item}"
            );
        }

        deskbell.wait_for_self_checks(RUNS).await;
        wait_for_status(deskbell, if is_down { 503 } else { 200 }).await;
        assert_eq!(self.emails(deskbell, "needs attention"), usize::from(self.level == Level::Outage));
        assert_eq!(self.is_in_morning_alert(deskbell).await, self.level == Level::Change);
    }

    async fn assert_ended(&self, Site { deskbell, admin, .. }: &Site) {
        wait_until("Health drops it", EVENTUALLY, async || self.on_health(admin).await.is_none()).await;
        wait_for_status(deskbell, 200).await;
        assert_eq!(self.on_diagnostics(admin).await, None);
        deskbell.wait_for_self_checks(RUNS).await;
        assert_eq!(self.emails(deskbell, "problem fixed"), usize::from(self.level == Level::Outage));
        assert!(!self.is_in_morning_alert(deskbell).await);
    }

    async fn on_health(&self, admin: &Admin) -> Option<Value> {
        self.find(&admin.get("/api/v1/health").await["words"], "part", self.part)
    }

    async fn on_diagnostics(&self, admin: &Admin) -> Option<Value> {
        self.find(&admin.get("/api/v1/doctor").await["checks"], "id", self.id)
    }

    fn find(&self, items: &Value, field: &str, value: &str) -> Option<Value> {
        let is_match = |item: &&Value| item[field] == value && item["title"].to_string().contains(self.words);
        items.as_array().expect("the response has a list").iter().find(is_match).cloned()
    }

    /// Whether a change is emailed depends on the hour, so `days/self_check.rs` covers that.
    fn emails(&self, deskbell: &Deployment, subject: &str) -> usize {
        let emails = deskbell.smtp.emails().into_iter().filter(|_| self.level != Level::Change);
        emails.filter(|email| email.subject.contains(subject) && email.body.contains(self.words)).count()
    }

    async fn is_in_morning_alert(&self, deskbell: &Deployment) -> bool {
        let rows: Vec<Value> = deskbell
            .database()
            .rows("'findings', value -> 'findings'", "FROM settings WHERE section = 'self_check'")
            .await;
        rows[0].to_string().contains(self.words)
    }
}
