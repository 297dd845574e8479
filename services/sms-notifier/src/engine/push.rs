//! Push notifications. They're planned with the texts and sent by a separate engine. One attempt covers all
//! of a recipient's devices.

use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::delivery::{Delivery, DeliveryPolicy, PUSH, ProviderStatus, Rejection, SendOutcome};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::wording::PushText;
use deskbell_domain::people::device::{Device, DeviceFate};
use deskbell_domain::reaching::SenderKind;
use deskbell_domain::{Clock, ConversationId, Timestamp};
use deskbell_push::{Answer, Message};
use deskbell_store::model::alert::Alerted;
use deskbell_store::{Store, StoreResult};
use futures_util::future::join_all;
use serde_json::json;

use super::{Engine, EngineOptions, StepError};
use crate::providers::{Outgoing, Provider, Sent};

/// How long a push is retried. The fallback text is sent on the first failure.
const TRIED_FOR: Duration = Duration::from_secs(2 * 60);
/// How long after the fallback text a push may still reach a phone that was offline.
const AFTER_TEXT: Duration = Duration::from_secs(30);
const WITHOUT_TEXT: Duration = Duration::from_secs(86_400);

/// A trait so that simulations can replace the push client.
#[async_trait]
pub trait PushService: Debug + Send + Sync {
    async fn push(&self, key: &[u8], device: &Device, message: &Message<'_>, now: Timestamp) -> Answer;
}

#[async_trait]
impl PushService for deskbell_push::Client {
    async fn push(&self, key: &[u8], device: &Device, message: &Message<'_>, now: Timestamp) -> Answer {
        Self::push(self, key, device, message, now).await
    }
}

impl Engine {
    /// Returns an engine that sends the pushes this engine plans. Without a `service`, they fail and the
    /// fallback texts go out immediately.
    #[must_use]
    pub fn for_pushes(&self, service: Option<Arc<dyn PushService>>) -> Self {
        let policy = DeliveryPolicy {
            reconcile_window: Duration::ZERO,
            resend_when_unresolved: true,
            expire_after: TRIED_FOR,
            ..*self.policy()
        };
        let options = EngineOptions { policy, ..EngineOptions::clone(&self.options) };
        let are_texts_sent = self.provider.kind() != SenderKind::Simulated;
        let devices =
            Devices { store: self.store.clone(), clock: Arc::clone(&self.clock), service, are_texts_sent };
        Self { provider: Arc::new(devices), options: Arc::new(options), ..self.clone() }
    }

    /// Generates the push signing key if there isn't one.
    pub async fn ensure_push_key(&self) -> Result<(), StepError> {
        let (private, public) = deskbell_push::generate_key();
        Ok(self.store.offer_push_key(&private, &public, self.clock().now()).await?)
    }

    pub(super) fn sends_pushes(&self) -> bool {
        self.provider.name() == PUSH
    }
}

#[derive(Debug)]
struct Devices {
    store: Store,
    clock: Arc<dyn Clock>,
    service: Option<Arc<dyn PushService>>,
    are_texts_sent: bool,
}

#[async_trait]
impl Provider for Devices {
    fn name(&self) -> &'static str {
        PUSH
    }

    fn sender(&self) -> &'static str {
        PUSH
    }

    fn kind(&self) -> SenderKind {
        SenderKind::OneWay
    }

    fn claims_for(&self) -> &'static [&'static str] {
        &[PUSH]
    }

    async fn send(&self, alert: &Outgoing<'_>) -> Sent {
        let answers = self.ring_all(alert).await.unwrap_or_else(|error| {
            tracing::warn!(error = %error, "failed to load push devices");
            vec![Answer::Unavailable("the database didn't respond".to_owned())]
        });
        let (outcome, status) = best(alert.delivery, answers);
        Sent { outcome, status, code: None }
    }
}

impl Devices {
    async fn ring_all(&self, alert: &Outgoing<'_>) -> StoreResult<Vec<Answer>> {
        let (Some(service), Some(recipient)) = (&self.service, alert.delivery.recipient_id) else {
            return Ok(Vec::new());
        };
        let Some(alerted) = self.store.alerted(recipient).await? else { return Ok(Vec::new()) };
        Ok(join_all(alerted.devices.iter().map(|device| self.ring(&**service, alert, &alerted, device)))
            .await)
    }

    async fn ring(
        &self,
        service: &dyn PushService,
        alert: &Outgoing<'_>,
        to: &Alerted,
        device: &Device,
    ) -> Answer {
        let text_after = Duration::from_secs(to.recipient.text_after_s.unsigned_abs().into());
        let is_texted = self.are_texts_sent && !to.recipient.is_lost();
        let (content, topic) = content(alert.delivery, &PushText::parse(alert.body), device, to.waiting);
        let message = Message {
            content: content.as_bytes(),
            time_to_live: if is_texted { text_after + AFTER_TEXT } else { WITHOUT_TEXT },
            topic: &topic,
        };
        let answer = service.push(&to.key, device, &message, self.clock.now()).await;
        let fate = match &answer {
            Answer::Accepted if device.failing_since.is_some() => DeviceFate::Reached,
            Answer::Gone => {
                tracing::info!(
                    device.id = %device.id,
                    "removing device: its push subscription no longer exists"
                );
                DeviceFate::Gone
            }
            Answer::Refused(refusal) => {
                tracing::warn!(
                    device.id = %device.id,
                    refusal,
                    "push notification rejected; see Settings > Health"
                );
                DeviceFate::Refused
            }
            _ => return answer,
        };
        if let Err(error) = self.store.note_device(device.id, fate, self.clock.now()).await {
            tracing::warn!(
                error = %error,
                "failed to save device state; the next push notification will update it"
            );
        }
        answer
    }
}

/// Returns the payload and its topic. Uses Declarative Web Push, which iPhones show even if the service
/// worker fails.
fn content(delivery: &Delivery, text: &PushText, device: &Device, waiting: usize) -> (String, String) {
    // A bundle links to the inbox, not to one chat.
    let chat = delivery.conversation_id.filter(|chat| text.link.ends_with(&chat.to_string()));
    let kind = delivery.kind.as_str();
    let written_at = delivery.created_at.minus(Duration::from_secs(delivery.facts.waiting_s));
    let (id, own) = (delivery.id, delivery.facts.is_in_conversation);
    let about = json!({ "delivery": id, "device": device.id, "chat": chat, "kind": kind, "own": own });
    let content = json!({
        "web_push": 8030,
        "mutable": true,
        "app_badge": waiting,
        "notification": {
            "title": text.title,
            "body": text.body,
            "lang": "en",
            "dir": "auto",
            // macOS plays no sound unless this is explicit.
            "silent": delivery.kind == NoticeKind::ChatTaken,
            "navigate": text.link,
            "tag": chat.map_or_else(|| format!("deskbell-{kind}"), |chat| format!("chat-{chat}")),
            "timestamp": written_at.as_unix_millis(),
            "app_badge": waiting,
            // Safari passes only the `notification` object to the service worker.
            "data": about,
        },
        "deskbell": about,
    });
    // Apple requires a topic that decodes as Base64, which 32 hex digits do.
    let topic = chat.map_or(delivery.event_id.as_uuid(), ConversationId::as_uuid);
    (content.to_string(), topic.simple().to_string())
}

/// Succeeds if any device accepted the push. Otherwise prefers a retryable failure.
fn best(delivery: &Delivery, answers: Vec<Answer>) -> (SendOutcome, Option<String>) {
    let rejected = |rejection| SendOutcome::Rejected { code: None, rejection };
    let ranked = answers.into_iter().map(|answer| match answer {
        Answer::Accepted => (
            0,
            SendOutcome::Accepted { sid: delivery.id.to_string(), report: ProviderStatus::Sent.into() },
            None,
        ),
        Answer::Busy(after) => {
            (1, SendOutcome::RateLimited { retry_after: after.map(|after| after.min(TRIED_FOR)) }, None)
        }
        Answer::Unavailable(why) => (2, SendOutcome::NotSent, Some(why)),
        Answer::Refused(why) => (3, rejected(Rejection::Push), Some(why)),
        Answer::Gone => (4, rejected(Rejection::NoDevice), None),
    });
    let best = ranked.min_by_key(|(rank, ..)| *rank);
    best.map_or((rejected(Rejection::NoDevice), None), |(_, outcome, status)| (outcome, status))
}
