//! Sends push notifications. One attempt covers all of a recipient's devices.

use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::delivery::{Delivery, PUSH, ProviderStatus, Rejection, SendOutcome};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::templates::PushText;
use deskbell_domain::team::push_device::{Device, DevicePushResult};
use deskbell_domain::{Clock, ConversationId, Timestamp};
use deskbell_push::{Message, PushOutcome};
use deskbell_store::model::push::PushTarget;
use deskbell_store::{Store, StoreResult};
use futures_util::future::join_all;
use serde_json::json;

use super::{Provider, SendRequest, SendResult};

/// How long after the fallback text a push may still reach a phone that was offline.
const TTL_AFTER_TEXT: Duration = Duration::from_secs(30);
const TTL_WITHOUT_TEXT: Duration = Duration::from_secs(86_400);

/// A trait so that simulations can replace the push client.
#[async_trait]
pub trait PushService: Debug + Send + Sync {
    async fn push(&self, key: &[u8], device: &Device, message: &Message<'_>, now: Timestamp) -> PushOutcome;
}

#[async_trait]
impl PushService for deskbell_push::Client {
    async fn push(&self, key: &[u8], device: &Device, message: &Message<'_>, now: Timestamp) -> PushOutcome {
        Self::push(self, key, device, message, now).await
    }
}

#[derive(Debug)]
pub(crate) struct PushProvider {
    pub(crate) store: Store,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) service: Option<Arc<dyn PushService>>,
    pub(crate) are_texts_sent: bool,
}

#[async_trait]
impl Provider for PushProvider {
    fn name(&self) -> &'static str {
        PUSH
    }

    async fn send(&self, request: &SendRequest<'_>) -> SendResult {
        let responses = self.push_to_all_devices(request).await.unwrap_or_else(|error| {
            tracing::warn!(error = %error, "failed to load push devices");
            vec![PushOutcome::Unavailable("the database didn't respond".to_owned())]
        });
        let (outcome, status) = best_outcome(request.delivery, responses);
        SendResult { outcome, status, code: None }
    }
}

impl PushProvider {
    /// How long a push is retried. The fallback text is sent on the first failure.
    pub(crate) const RETRY_WINDOW: Duration = Duration::from_secs(2 * 60);

    async fn push_to_all_devices(&self, request: &SendRequest<'_>) -> StoreResult<Vec<PushOutcome>> {
        let (Some(service), Some(recipient)) = (&self.service, request.delivery.recipient_id) else {
            return Ok(Vec::new());
        };
        let Some(target) = self.store.push_target(recipient).await? else { return Ok(Vec::new()) };
        Ok(join_all(
            target.devices.iter().map(|device| self.push_to_device(&**service, request, &target, device)),
        )
        .await)
    }

    async fn push_to_device(
        &self,
        service: &dyn PushService,
        request: &SendRequest<'_>,
        to: &PushTarget,
        device: &Device,
    ) -> PushOutcome {
        let text_after = Duration::from_secs(to.recipient.text_after_s.unsigned_abs().into());
        let is_texted = self.are_texts_sent && !to.recipient.is_sms_unreachable();
        let (content, topic) =
            build_payload(request.delivery, &PushText::parse(request.body), device, to.waiting);
        let message = Message {
            content: content.as_bytes(),
            time_to_live: if is_texted { text_after + TTL_AFTER_TEXT } else { TTL_WITHOUT_TEXT },
            topic: &topic,
        };
        let response = service.push(&to.key, device, &message, self.clock.now()).await;
        let outcome = match &response {
            PushOutcome::Accepted if device.failing_since.is_some() => DevicePushResult::Accepted,
            PushOutcome::Gone => {
                tracing::info!(
                    device.id = %device.id,
                    "removing device: its push subscription no longer exists"
                );
                DevicePushResult::Gone
            }
            PushOutcome::Rejected(refusal) => {
                tracing::warn!(
                    device.id = %device.id,
                    refusal,
                    "push notification rejected; see Settings > Health"
                );
                DevicePushResult::Rejected
            }
            _ => return response,
        };
        if let Err(error) = self.store.record_device_outcome(device.id, outcome, self.clock.now()).await {
            tracing::warn!(
                error = %error,
                "failed to save device state; the next push notification will update it"
            );
        }
        response
    }
}

/// Returns the payload and its topic. Uses Declarative Web Push, which iPhones show even if the service
/// worker fails.
fn build_payload(delivery: &Delivery, text: &PushText, device: &Device, waiting: usize) -> (String, String) {
    // A bundle links to the inbox, not to one chat.
    let chat = delivery.conversation_id.filter(|chat| text.link.ends_with(&chat.to_string()));
    let kind = delivery.kind.as_str();
    let written_at = delivery.created_at.minus(Duration::from_secs(delivery.facts.waiting_s));
    let (id, own) = (delivery.id, delivery.facts.is_in_conversation);
    let metadata = json!({ "delivery": id, "device": device.id, "chat": chat, "kind": kind, "own": own });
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
            "silent": delivery.kind == NoticeKind::ChatClaimed,
            "navigate": text.link,
            "tag": chat.map_or_else(|| format!("deskbell-{kind}"), |chat| format!("chat-{chat}")),
            "timestamp": written_at.as_unix_millis(),
            "app_badge": waiting,
            // Safari passes only the `notification` object to the service worker.
            "data": metadata,
        },
        "deskbell": metadata,
    });
    // Apple requires a topic that decodes as Base64, which 32 hex digits do.
    let topic = chat.map_or(delivery.event_id.as_uuid(), ConversationId::as_uuid);
    (content.to_string(), topic.simple().to_string())
}

/// Succeeds if any device accepted the push. Otherwise prefers a retryable failure.
fn best_outcome(delivery: &Delivery, responses: Vec<PushOutcome>) -> (SendOutcome, Option<String>) {
    let rejected = |rejection| SendOutcome::Rejected { code: None, rejection };
    let ranked = responses.into_iter().map(|response| match response {
        PushOutcome::Accepted => (
            0,
            SendOutcome::Accepted { sid: delivery.id.to_string(), report: ProviderStatus::Sent.into() },
            None,
        ),
        PushOutcome::Throttled(after) => (
            1,
            SendOutcome::RateLimited {
                retry_after: after.map(|after| after.min(PushProvider::RETRY_WINDOW)),
            },
            None,
        ),
        PushOutcome::Unavailable(reason) => (2, SendOutcome::NotSent, Some(reason)),
        PushOutcome::Rejected(reason) => (3, rejected(Rejection::Push), Some(reason)),
        PushOutcome::Gone => (4, rejected(Rejection::NoDevice), None),
    });
    let best_outcome = ranked.min_by_key(|(rank, ..)| *rank);
    best_outcome.map_or((rejected(Rejection::NoDevice), None), |(_, outcome, status)| (outcome, status))
}
