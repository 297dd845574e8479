//! Providers that deliver everything but spam, and record what arrives.

use std::sync::{Arc, Mutex};

use async_trait::async_trait;
use deskbell_domain::delivery::{PUSH, ProviderStatus, SendOutcome, StatusReport};
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::team::push_device::Device;
use deskbell_domain::{AttemptId, Timestamp};
use deskbell_push::{Message, PushOutcome};
use deskbell_sms_notifier::providers::{Provider, PushService, SendRequest, SendResult, SmsProvider};

/// The carrier filters any text with this word.
pub const SPAM_WORD: &str = "Bitcoin";

#[derive(Clone, Debug)]
pub struct Received {
    pub channel: &'static str,
    pub to: String,
    /// Without links, whose random characters could spell a name.
    pub text: String,
    pub attempt: Option<AttemptId>,
}

#[derive(Debug)]
pub struct Phones {
    pub channel: &'static str,
    pub received: Arc<Mutex<Vec<Received>>>,
}

#[async_trait]
impl Provider for Phones {
    fn name(&self) -> &'static str {
        self.channel
    }

    async fn send(&self, sent: &SendRequest<'_>) -> SendResult {
        if sent.body.contains(SPAM_WORD) {
            let report = StatusReport { code: Some(30_007), ..ProviderStatus::Undelivered.into() };
            let outcome = SendOutcome::Accepted { sid: sent.attempt_id.to_string(), report };
            return SendResult { outcome, status: None, code: None };
        }

        let words: Vec<_> = sent.body.split_whitespace().filter(|word| !word.contains("://")).collect();
        let to = sent.to.to_owned();
        let attempt = Some(sent.attempt_id);
        self.received.lock().unwrap().push(Received {
            channel: self.name(),
            to,
            text: words.join(" "),
            attempt,
        });
        let outcome =
            SendOutcome::Accepted { sid: sent.attempt_id.to_string(), report: ProviderStatus::Sent.into() };
        SendResult { outcome, status: None, code: None }
    }
}

impl SmsProvider for Phones {
    fn sender(&self) -> &str {
        self.channel
    }

    fn kind(&self) -> SenderKind {
        SenderKind::TwoWay
    }
}

#[async_trait]
impl PushService for Phones {
    async fn push(&self, _: &[u8], device: &Device, message: &Message<'_>, _: Timestamp) -> PushOutcome {
        let content: serde_json::Value = serde_json::from_slice(message.content).unwrap();
        let text = format!("{} {}", content["notification"]["title"], content["notification"]["body"]);
        self.received.lock().unwrap().push(Received {
            channel: PUSH,
            to: device.endpoint.clone(),
            text,
            attempt: None,
        });
        PushOutcome::Accepted
    }
}
