//! Sends push notifications to the native app through Expo, and checks their receipts.

use std::sync::Arc;
use std::time::Duration;

use anyhow::anyhow;
use deskbell_domain::Clock;
use deskbell_domain::notice_facts::Content;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::notices::templates::PushText;
use deskbell_domain::team::push_device::{Device, Platform};
use deskbell_push::{ExpoClient, ExpoMessage, PushOutcome, Urgency};
use deskbell_store::Store;
use serde_json::json;

use super::notification::Notification;
use super::record_outcome;

/// The wait that Expo recommends.
const RECEIPT_DELAY: Duration = Duration::from_secs(15 * 60);
/// The text doesn't get through Do Not Disturb, so an urgent push is still worth delivering after it.
const URGENT_TTL_MIN: Duration = Duration::from_secs(15 * 60);

#[derive(Debug)]
pub struct NativePush {
    pub(crate) expo: ExpoClient,
    pub(crate) store: Store,
    pub(crate) clock: Arc<dyn Clock>,
}

impl NativePush {
    pub(super) async fn push(
        &self,
        push: &Notification<'_>,
        device: &Device,
        platform: Platform,
    ) -> PushOutcome {
        let Notification { delivery, text, .. } = push;
        let urgency = match delivery.kind {
            NoticeKind::ChatClaimed => Urgency::Silent,
            kind if kind.is_urgent()
                || matches!(delivery.facts.content, Content::Test { is_urgent: true }) =>
            {
                Urgency::Urgent
            }
            _ => Urgency::Normal,
        };
        let (title, body) = if device.shows_previews || delivery.kind == NoticeKind::Test {
            (&*text.title, &*text.body)
        } else {
            PushText::without_preview(delivery.kind)
        };
        let page = delivery.kind.rules().admin_page.map(|_| &text.link);
        let ttl_min = if urgency == Urgency::Urgent { URGENT_TTL_MIN } else { Duration::ZERO };

        let message = ExpoMessage {
            token: &device.endpoint,
            platform,
            title,
            body,
            data: json!({ "delivery": delivery.id, "device": device.id, "chat": push.chat(), "page": page }),
            urgency,
            time_to_live: push.time_to_live.max(ttl_min),
            tag: &push.tag(),
            badge: push.waiting,
        };

        let ticket = match self.expo.push(&message).await {
            Ok(ticket) => ticket,
            Err(failure) => {
                record_outcome(&self.store, device.id, &failure, self.clock.now()).await;
                return failure;
            }
        };
        if let Err(error) = self.store.save_push_ticket(device.id, &ticket, self.clock.now()).await {
            tracing::warn!(error = %error, "failed to save a push ticket; the next one will be checked instead");
        }

        // Expo issues tickets even with bad credentials, so the text doesn't wait until a receipt succeeds.
        if device.failing_since.is_some() {
            return PushOutcome::Rejected("Expo couldn't deliver this device's last notification".to_owned());
        }
        PushOutcome::Accepted
    }

    /// Uninstalls and bad credentials may show up only in receipts.
    pub(crate) async fn check_receipts(&self) -> anyhow::Result<()> {
        for (device, ticket) in self.store.push_tickets(self.clock.now().minus(RECEIPT_DELAY)).await? {
            let receipt = self.expo.receipt(&ticket).await.map_err(|failure| anyhow!("{failure:?}"))?;
            if let Some(outcome) = receipt {
                record_outcome(&self.store, device, &outcome, self.clock.now()).await;
            }
            self.store.clear_push_ticket(device, &ticket).await?;
        }
        Ok(())
    }
}
