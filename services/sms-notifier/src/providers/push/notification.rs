//! What one push notification says, for every kind of device.

use std::time::Duration;

use deskbell_domain::ConversationId;
use deskbell_domain::delivery::Delivery;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::notices::templates::PushText;
use deskbell_domain::team::push_device::Device;
use serde_json::json;

pub(super) struct Notification<'a> {
    pub delivery: &'a Delivery,
    pub text: PushText,
    pub time_to_live: Duration,
    /// The number of waiting customers.
    pub waiting: usize,
}

impl Notification<'_> {
    /// `None` for a bundle, which links to the inbox.
    pub(super) fn chat(&self) -> Option<ConversationId> {
        self.delivery.conversation_id.filter(|chat| self.text.link.ends_with(&chat.to_string()))
    }

    /// A notification replaces the previous one with the same tag.
    pub(super) fn tag(&self) -> String {
        let kind = self.delivery.kind.as_str();
        self.chat().map_or_else(|| format!("deskbell-{kind}"), |chat| format!("chat-{chat}"))
    }

    /// Apple requires a Web Push topic that decodes as Base64, which 32 hex digits do.
    pub(super) fn topic(&self) -> String {
        self.chat().map_or(self.delivery.event_id.as_uuid(), ConversationId::as_uuid).simple().to_string()
    }

    /// Uses Declarative Web Push, which iPhones show even if the service worker fails.
    pub(super) fn web_payload(&self, device: &Device) -> String {
        let Self { delivery, text, waiting, .. } = self;
        let written_at = delivery.created_at.minus(Duration::from_secs(delivery.facts.waiting_s));
        let id = delivery.id;
        let kind = delivery.kind.as_str();
        let own = delivery.facts.ignores_quiet_hours();
        let metadata =
            json!({ "delivery": id, "device": device.id, "chat": self.chat(), "kind": kind, "own": own });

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
                "tag": self.tag(),
                "timestamp": written_at.as_unix_millis(),
                "app_badge": waiting,
                // Safari passes only the `notification` object to the service worker.
                "data": metadata,
            },
            "deskbell": metadata,
        });
        content.to_string()
    }
}
