//! Sends push notifications. One attempt covers all of a recipient's devices.

mod native;
mod notification;

use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::delivery::{Delivery, PUSH, ProviderStatus, Rejection, SendOutcome};
use deskbell_domain::notices::templates::PushText;
use deskbell_domain::team::push_device::{Device, DevicePushResult};
use deskbell_domain::{Clock, DeviceId, Timestamp};
use deskbell_push::{Message, PushOutcome};
use deskbell_store::{Store, StoreResult};
use futures_util::future::join_all;

pub use self::native::NativePush;
use self::notification::Notification;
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
    pub(crate) native: Option<Arc<NativePush>>,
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
        let Some(target) = self.store.push_target(recipient, self.clock.now()).await? else {
            return Ok(Vec::new());
        };

        let text_after = Duration::from_secs(target.recipient.text_after_s.unsigned_abs().into());
        let is_texted = self.are_texts_sent && !target.recipient.is_sms_unreachable();
        let push = Notification {
            delivery: request.delivery,
            text: PushText::parse(request.body),
            time_to_live: if is_texted { text_after + TTL_AFTER_TEXT } else { TTL_WITHOUT_TEXT },
            waiting: target.waiting,
        };

        let pushes =
            target.devices.iter().map(|device| self.push_to_device(&**service, &target.key, &push, device));
        Ok(join_all(pushes).await)
    }

    async fn push_to_device(
        &self,
        service: &dyn PushService,
        key: &[u8],
        push: &Notification<'_>,
        device: &Device,
    ) -> PushOutcome {
        let response = match (device.platform, &self.native) {
            (Some(platform), Some(native)) => return native.push(push, device, platform).await,
            (Some(_), None) => PushOutcome::Rejected("DESKBELL__PUSH__EXPO_ENABLED is false".to_owned()),
            (None, _) => {
                let content = push.web_payload(device);
                let topic = push.topic();
                let message =
                    Message { content: content.as_bytes(), time_to_live: push.time_to_live, topic: &topic };
                service.push(key, device, &message, self.clock.now()).await
            }
        };

        if response != PushOutcome::Accepted || device.failing_since.is_some() {
            record_outcome(&self.store, device.id, &response, self.clock.now()).await;
        }
        response
    }
}

/// Updates whether the device is failing, or removes it. Temporary failures change nothing.
async fn record_outcome(store: &Store, device: DeviceId, response: &PushOutcome, now: Timestamp) {
    let outcome = match response {
        PushOutcome::Accepted => DevicePushResult::Accepted,
        PushOutcome::Gone => {
            tracing::info!(device.id = %device, "removing device: its push subscription no longer exists");
            DevicePushResult::Gone
        }
        PushOutcome::Rejected(refusal) => {
            tracing::warn!(device.id = %device, refusal, "push notification rejected; see Settings > Health");
            DevicePushResult::Rejected
        }
        PushOutcome::Throttled(_) | PushOutcome::Unavailable(_) => return,
    };
    if let Err(error) = store.record_device_outcome(device, outcome, now).await {
        tracing::warn!(error = %error, "failed to save device state; the next push notification will update it");
    }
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
