//! Breaks an installation, and repairs it.

use deskbell_bus::topology::{EVENTS_EXCHANGE, EVENTS_QUEUE};
use deskbell_e2e::{
    ACCOUNT_SID, AUTH_TOKEN, Admin, Chat, Deployment, EVENTUALLY, FirstMessage, Mode, OWNER, SENDER, Service,
    Setup,
};
use deskbell_testkit::{SmtpFault, TcpProxy, wait_until};
use deskbell_twilio_sim::{FaultKind, FaultSpec, Operation, Outcome, RecipientRule, Registration};
use serde_json::json;

use crate::offline_replies::enable_offline_replies;
use crate::self_check::restart_with_fast_self_check;
use crate::staff_texts::sms;

#[derive(Clone, Copy)]
pub enum Situation {
    WritesRejected,
    BrokerDown,
    QueueUnbound,
    ChatApiDown,
    TwilioSettingsLost,
    WrongToken,
    NoBalance { status: u16, code: u32 },
    NumberReleased,
    NumberUnregistered,
    UnknownRejection { texts: usize },
    TwilioFailing(FaultKind),
    TwilioKeepsFailing,
    TextsDiscarded,
    EveryoneOptedOut,
    TextOverdue,
    DailyLimit,
    CallsDiverted,
    EmailSettingsLost,
    CustomerEmailRejected,
    SpamFiltered,
    TermsMissing,
    TextsTurnedOff,
    NoNotificationTypes,
}

pub struct Site {
    pub deskbell: Deployment,
    pub admin: Admin,
    broker: Option<TcpProxy>,
}

impl Site {
    pub async fn new(mode: Mode, situation: Situation) -> Self {
        let mut deskbell = Deployment::start(mode, Setup::standard().with_email()).await;
        let mut broker = None;
        if matches!(situation, Situation::BrokerDown) {
            let proxy = broker.insert(TcpProxy::start(deskbell.amqp_url()).await);
            deskbell.set_env("AMQP_URL", &format!("{}?heartbeat=2", proxy.url()));
        }
        let admin = enable_offline_replies(&deskbell, json!(["text", "mail"])).await;
        restart_with_fast_self_check(&mut deskbell).await;
        admin.get("/api/v1/doctor").await;
        deskbell.wait_for_self_checks(1).await;
        Self { deskbell, admin, broker }
    }

    pub async fn start(&mut self, situation: Situation) {
        let database = self.deskbell.database();
        let twilio = &self.deskbell.twilio;
        match situation {
            Situation::WritesRejected => database.execute("REVOKE INSERT ON audit FROM admin_api").await,
            Situation::BrokerDown => self.broker.iter().for_each(TcpProxy::pause),
            Situation::QueueUnbound => {
                let broker = self.deskbell.vhost().broker();
                broker.delete(&format!("{}/%23", self.bindings_path())).expect("the binding exists");
                self.chat().await;
            }
            Situation::TextsTurnedOff => self.restart_with("ENABLE_SMS_NOTIFICATIONS", "false").await,
            Situation::ChatApiDown => {
                self.deskbell.kill9(Service::ChatApi);
                let earlier = database.seconds_ago(61);
                database
                    .execute(&format!("UPDATE heartbeats SET beat_at = {earlier} WHERE service = 'chat-api'"))
                    .await;
            }
            Situation::TwilioSettingsLost => self.restart_with_account("", "").await,
            Situation::WrongToken => {
                self.restart_with_account(ACCOUNT_SID, "wrong").await;
                self.close_after_failure("configuration").await;
            }
            Situation::NoBalance { status, code } => {
                for on in [Operation::Create, Operation::List] {
                    twilio.inject_fault(FaultSpec {
                        on,
                        status: Some(status),
                        code: Some(code),
                        ..FaultSpec::new(FaultKind::ApiError)
                    });
                }
                // Makes the notifier poll now.
                restart_with_fast_self_check(&mut self.deskbell).await;
            }
            Situation::NumberReleased => {
                twilio.update_account(|account| account.released_number = Some(SENDER.to_owned()));
            }
            Situation::NumberUnregistered => {
                twilio.update_account(|account| account.registration = Registration::InReview);
                self.close_after_failure("carrier_refused").await;
            }
            Situation::UnknownRejection { texts } => {
                let status = Some(400);
                let code = Some(29_999);
                twilio.inject_fault(FaultSpec { status, code, ..FaultSpec::new(FaultKind::ApiError) });
                for _ in 0..texts {
                    self.close_after_failure("refused").await;
                }
            }
            Situation::TwilioFailing(kind) => {
                twilio.inject_fault(FaultSpec { delay_ms: Some(1), ..FaultSpec::new(kind) });
                self.chat().await;
            }
            Situation::TwilioKeepsFailing => {
                twilio.inject_fault(FaultSpec::new(FaultKind::Error500));
                self.chat().await;
                let database = self.deskbell.database();
                let has_failed = async || database.count("attempts WHERE outcome = 'ambiguous'").await > 0;
                wait_until("a text fails", EVENTUALLY, has_failed).await;
                database
                    .execute(&format!("UPDATE attempts SET started_at = {}", database.seconds_ago(301)))
                    .await;
                self.chat().await;
            }
            Situation::TextsDiscarded => twilio.update_account(|account| account.discards_texts = true),
            Situation::EveryoneOptedOut => self.owner_texts("STOP").await,
            Situation::TextOverdue => {
                twilio.inject_fault(FaultSpec {
                    retry_after: Some("20".to_owned()),
                    ..FaultSpec::new(FaultKind::RateLimited)
                });
                self.admin.wait_for_delivery_reason(&self.chat().await, "rate_limited").await;
                database
                    .execute(&format!("UPDATE deliveries SET due_at = {}", database.seconds_ago(301)))
                    .await;
            }
            Situation::DailyLimit => {
                self.set("/daily_cap_segments", json!(6)).await;
                for _ in 0..6 {
                    self.chat().await;
                }
            }
            Situation::CallsDiverted => self.send_calls_to("https://crm.example"),
            Situation::EmailSettingsLost => self.restart_with("MAIL_URL", "").await,
            Situation::CustomerEmailRejected => {
                self.deskbell.smtp.queue_faults([SmtpFault::Content("554 Email address is not verified")]);
                self.email_a_customer().await;
            }
            Situation::SpamFiltered => self.filter_three_texts_about_one_chat().await,
            Situation::TermsMissing => self.set("/customer_texts/terms_url", json!(null)).await,
            Situation::NoNotificationTypes => self.set("/types", json!([])).await,
        }
    }

    pub async fn end(&mut self, situation: Situation) {
        let twilio = &self.deskbell.twilio;
        match situation {
            Situation::WritesRejected => {
                self.deskbell.database().execute("GRANT INSERT ON audit TO admin_api").await;
            }
            Situation::BrokerDown => self.broker.iter().for_each(TcpProxy::resume),
            Situation::QueueUnbound => {
                let broker = self.deskbell.vhost().broker();
                broker.post(&self.bindings_path(), &json!({ "routing_key": "#" })).expect("the queue exists");
            }
            Situation::TextsTurnedOff => self.restart_with("ENABLE_SMS_NOTIFICATIONS", "true").await,
            Situation::ChatApiDown => self.deskbell.start_all().await,
            Situation::TwilioSettingsLost | Situation::WrongToken => {
                self.restart_with_account(ACCOUNT_SID, AUTH_TOKEN).await;
            }
            Situation::NoBalance { .. } | Situation::TextOverdue => twilio.clear_faults(),
            Situation::NumberReleased => twilio.update_account(|account| account.released_number = None),
            Situation::NumberUnregistered => {
                twilio.update_account(|account| account.registration = Registration::Approved);
            }
            Situation::UnknownRejection { .. }
            | Situation::TwilioFailing(_)
            | Situation::TwilioKeepsFailing => {
                twilio.clear_faults();
                self.chat().await;
            }
            Situation::TextsDiscarded => twilio.update_account(|account| account.discards_texts = false),
            Situation::EveryoneOptedOut => self.owner_texts("START").await,
            Situation::DailyLimit => self.set("/daily_cap_segments", json!(100)).await,
            Situation::CallsDiverted => self.send_calls_to(&self.deskbell.url(Service::SmsNotifier)),
            Situation::EmailSettingsLost => self.restart_with("MAIL_URL", &self.deskbell.smtp.url()).await,
            Situation::CustomerEmailRejected => self.email_a_customer().await,
            Situation::SpamFiltered => {
                twilio.set_rule(OWNER, None);
                self.chat().await;
            }
            Situation::TermsMissing => {
                self.set("/customer_texts/terms_url", json!("https://bright.example/terms")).await;
            }
            Situation::NoNotificationTypes => self.set("/types", json!(["new_chat"])).await,
        }
    }

    fn bindings_path(&self) -> String {
        format!("/api/bindings/{}/e/{EVENTS_EXCHANGE}/q/{EVENTS_QUEUE}", self.deskbell.vhost().name())
    }

    async fn chat(&self) -> Chat {
        self.deskbell.website.start_chat(FirstMessage::new("Hello")).await
    }

    async fn email_a_customer(&self) {
        let chat =
            self.deskbell.website.start_chat(FirstMessage::new("Hello").with_email("ada@example.com")).await;
        self.admin.reply_now(chat.id, "At ten").await;
    }

    /// Leaves a failed text, and no later one to show that the failure is over.
    async fn close_after_failure(&self, reason: &str) {
        let chat = self.chat().await;
        self.admin.wait_for_delivery_reason(&chat, reason).await;
        self.admin.post(&format!("/api/v1/conversations/{}/close", chat.id), &json!({})).await;
        self.deskbell.wait_until_settled().await;
    }

    async fn filter_three_texts_about_one_chat(&self) {
        let outcome = Outcome { statuses: vec!["undelivered".to_owned()], error_code: Some(30_007) };
        self.deskbell.twilio.set_rule(OWNER, Some(RecipientRule { callbacks: None, outcome: Some(outcome) }));
        for _ in 0..2 {
            self.admin.wait_for_delivery_state(&self.chat().await, "undelivered").await;
        }
        // Holds the third text until the first two count as earlier texts about its chat.
        self.deskbell.twilio.inject_fault(FaultSpec::new(FaultKind::RateLimited));
        self.admin.wait_for_delivery_reason(&self.chat().await, "rate_limited").await;
        self.deskbell
            .database()
            .execute("UPDATE deliveries SET conversation_id = (SELECT max(id) FROM conversations)")
            .await;
        self.deskbell.twilio.clear_faults();
        self.deskbell.wait_for_texts(OWNER, 3).await;
    }

    async fn owner_texts(&self, body: &str) {
        self.deskbell.twilio.receive(sms(OWNER, body)).await.expect("simulator accepts the text");
    }

    async fn set(&self, pointer: &str, value: serde_json::Value) {
        self.admin
            .change_settings(|settings| *settings.pointer_mut(pointer).expect("the setting exists") = value)
            .await;
    }

    fn send_calls_to(&self, base_url: &str) {
        self.deskbell.twilio.update_account(|account| {
            account.numbers.entry(SENDER.to_owned()).or_default().voice_url =
                Some(format!("{base_url}/twilio/voice"));
        });
    }

    async fn restart_with(&mut self, name: &str, value: &str) {
        self.deskbell.set_env(name, value);
        restart_with_fast_self_check(&mut self.deskbell).await;
    }

    async fn restart_with_account(&mut self, sid: &str, token: &str) {
        self.deskbell.set_env("TWILIO_ACCOUNT_SID", sid);
        self.restart_with("TWILIO_AUTH_TOKEN", token).await;
    }
}
