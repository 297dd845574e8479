//! Notices about delivery problems: unreachable recipients and the daily limit.

use deskbell_domain::EventId;
use deskbell_domain::delivery::NewDelivery;
use deskbell_domain::notices::budget::CapWarning;
use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::recipients::Notice;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::{DisabledReason, Recipient, RecipientRole};

use super::{Engine, StepError};
use crate::events::Notification;

impl Engine {
    /// Warns the other recipients when one becomes unreachable. Returns the number of texts planned.
    pub async fn warn_about_unreachable(&self) -> Result<usize, StepError> {
        let (now, provider) = (self.clock().now(), self.planning_provider().await?);
        let plan = |unreachable: &Recipient, settings: &NotificationSettings, people: &[Recipient]| {
            tracing::warn!(
                recipient.id = %unreachable.id,
                reason = unreachable.disabled_reason.map(DisabledReason::as_str),
                "recipient is no longer reachable by text; see the delivery log"
            );
            self.plan_unreachable(provider, unreachable, settings, people)
        };
        Ok(self.store.plan_unreachable_notices(now, &plan).await?)
    }

    fn plan_unreachable(
        &self,
        provider: &'static str,
        unreachable: &Recipient,
        settings: &NotificationSettings,
        recipients: &[Recipient],
    ) -> Vec<NewDelivery> {
        // The link is appended to this text.
        let preview = match unreachable.disabled_reason {
            Some(DisabledReason::OptedOut) => "opted out. They can text START to resume.",
            Some(DisabledReason::BadNumber) => "bad number. Update it:",
            None => "delivery failed. For details:",
        };
        let mut to_notify = sms_recipients(recipients);
        to_notify.retain(|person| person.id != unreachable.id);
        self.plan_warning(
            provider,
            NoticeKind::RecipientUnreachable,
            Some(&unreachable.name),
            preview,
            settings,
            &to_notify,
        )
    }

    /// Plans a daily limit warning for the owner, or for everyone if the owner can't be texted.
    pub(super) fn plan_cap_warning(
        &self,
        warning: CapWarning,
        settings: &NotificationSettings,
        recipients: &[Recipient],
    ) -> Vec<NewDelivery> {
        // The link is appended to this text.
        let preview = match warning {
            CapWarning::Near => "80% used. To raise it:",
            CapWarning::CustomersNear => "80% used for texts to customers. To raise it:",
            CapWarning::Reached => "reached. Texts resume tomorrow. To raise it:",
        };
        let mut to_notify = sms_recipients(recipients);
        let is_reachable_owner =
            |person: &Recipient| person.role == RecipientRole::Owner && !person.is_sms_unreachable();
        if to_notify.iter().any(is_reachable_owner) {
            to_notify.retain(is_reachable_owner);
        }
        self.plan_warning(self.provider.name(), NoticeKind::DailyLimit, None, preview, settings, &to_notify)
    }

    fn plan_warning(
        &self,
        provider: &'static str,
        kind: NoticeKind,
        name: Option<&str>,
        preview: &str,
        settings: &NotificationSettings,
        to_notify: &[Recipient],
    ) -> Vec<NewDelivery> {
        if to_notify.is_empty() {
            return Vec::new();
        }
        let notification = Notification {
            notice: Notice::new(kind),
            conversation_id: None,
            facts: NoticeFacts {
                customer_name: name.map(str::to_owned),
                preview: preview.to_owned(),
                ..NoticeFacts::default()
            },
        };
        let now = self.clock().now();
        self.plan((EventId::mint(self.clock()), provider), &notification, settings, to_notify, (now, now))
    }
}

fn sms_recipients(recipients: &[Recipient]) -> Vec<Recipient> {
    recipients.iter().filter(|person| person.is_textable()).cloned().collect()
}
