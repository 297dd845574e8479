//! Notices about delivery problems: unreachable recipients and the daily limit.

use deskbell_domain::EventId;
use deskbell_domain::delivery::NewDelivery;
use deskbell_domain::notices::budget::CapWarning;
use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::recipients::Notice;
use deskbell_domain::people::recipient::{DisabledReason, Recipient, RecipientRole};
use deskbell_domain::settings::NotificationSettings;

use super::{Engine, StepError};
use crate::events::Notification;

impl Engine {
    /// Warns the other recipients when one becomes unreachable. Returns the number of texts planned.
    pub async fn tell_of_unreachable(&self) -> Result<usize, StepError> {
        let (now, provider) = (self.clock().now(), self.planned_for().await?);
        let plan = |lost: &Recipient, settings: &NotificationSettings, people: &[Recipient]| {
            tracing::warn!(
                recipient.id = %lost.id,
                reason = lost.disabled_reason.map(DisabledReason::as_str),
                "recipient is no longer reachable by text; see the delivery log"
            );
            self.plan_unreachable(provider, lost, settings, people)
        };
        Ok(self.store.tell_of_unreachable(now, &plan).await?)
    }

    fn plan_unreachable(
        &self,
        provider: &'static str,
        lost: &Recipient,
        settings: &NotificationSettings,
        recipients: &[Recipient],
    ) -> Vec<NewDelivery> {
        // The link is appended to this text.
        let preview = match lost.disabled_reason {
            Some(DisabledReason::OptedOut) => "opted out. They can text START to resume.",
            Some(DisabledReason::BadNumber) => "bad number. Update it:",
            None => "delivery failed. For details:",
        };
        let mut told = texted(recipients);
        told.retain(|person| person.id != lost.id);
        self.plan_warning(
            provider,
            NoticeKind::RecipientUnreachable,
            Some(&lost.name),
            preview,
            settings,
            &told,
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
        let mut told = texted(recipients);
        let is_reached = |person: &Recipient| person.role == RecipientRole::Owner && !person.is_lost();
        if told.iter().any(is_reached) {
            told.retain(is_reached);
        }
        self.plan_warning(self.provider.name(), NoticeKind::DailyLimit, None, preview, settings, &told)
    }

    fn plan_warning(
        &self,
        provider: &'static str,
        kind: NoticeKind,
        name: Option<&str>,
        preview: &str,
        settings: &NotificationSettings,
        told: &[Recipient],
    ) -> Vec<NewDelivery> {
        if told.is_empty() {
            return Vec::new();
        }
        let notification = Notification {
            notice: Notice::of(kind),
            conversation_id: None,
            facts: NoticeFacts {
                customer_name: name.map(str::to_owned),
                preview: preview.to_owned(),
                ..NoticeFacts::default()
            },
        };
        let now = self.clock().now();
        self.plan((EventId::mint(self.clock()), provider), &notification, settings, told, (now, now))
    }
}

fn texted(recipients: &[Recipient]) -> Vec<Recipient> {
    recipients.iter().filter(|person| person.is_texted()).cloned().collect()
}
