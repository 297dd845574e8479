//! Notices that aren't about a chat. A link to the admin panel follows each body.

use super::{Notification, Planner};
use crate::delivery::NewDelivery;
use crate::ids::{EventId, RecipientId};
use crate::integrations::webhooks::WebhookDisabledReason;
use crate::notice_facts::{Content, NoticeFacts};
use crate::notice_kinds::NoticeKind;
use crate::notices::budget::CapWarning;
use crate::notices::recipients::Notice;
use crate::self_check::Alert;
use crate::team::recipient::{DisabledReason, EmailPolicy, Recipient, RecipientRole};

impl Planner<'_> {
    pub fn system_notice(&self, kind: NoticeKind, to: RecipientId, body: &str) -> Vec<NewDelivery> {
        self.without_chat(Notice { only: Some(to), ..Notice::new(kind) }, Content::System, body)
    }

    /// Notifies the owner, or the first reachable manager.
    pub fn webhook_disabled(&self, host: &str, reason: WebhookDisabledReason) -> Vec<NewDelivery> {
        let first = self.recipients.iter().min_by_key(|person| {
            (person.is_sms_unreachable(), person.role != RecipientRole::Owner, person.position)
        });
        let Some(to) = first else { return Vec::new() };
        let cause =
            if reason == WebhookDisabledReason::Gone { "returned 410 Gone" } else { "has failed for 5 days" };
        self.system_notice(NoticeKind::WebhookDisabled, to.id, &format!("{host} {cause}."))
    }

    pub fn self_check_alert(&self, alert: &Alert, to: &[RecipientId]) -> Vec<NewDelivery> {
        let kind = match alert {
            Alert::Broken(_) => NoticeKind::SystemProblem,
            Alert::Recovered(_) => NoticeKind::SystemRecovered,
        };
        to.iter().flat_map(|to| self.system_notice(kind, *to, &alert.summary())).collect()
    }

    /// Warns everyone else that a recipient can't be texted, and the recipient too if they opted out.
    pub fn recipient_unreachable(&self, unreachable: &Recipient) -> Vec<NewDelivery> {
        let body = match unreachable.disabled_reason {
            Some(DisabledReason::OptedOut) => "opted out. They can text START to resume.",
            Some(DisabledReason::BadNumber) => "bad number. Update it:",
            None => "delivery failed. For details:",
        };
        let content = Content::UnreachableTeammate { name: unreachable.name.clone(), is_own_opt_out: false };
        let mut planned =
            self.warn(NoticeKind::RecipientUnreachable, content, body, |to| to.id != unreachable.id);

        let listed = self.recipients.iter().find(|person| person.id == unreachable.id);
        if let Some(person) = listed
            && person.disabled_reason == Some(DisabledReason::OptedOut)
        {
            planned.extend(self.opted_out(person));
        }
        planned
    }

    /// They may only have meant to cancel a question. They just texted, so quiet hours don't apply.
    fn opted_out(&self, person: &Recipient) -> Vec<NewDelivery> {
        let body = "you texted a word like STOP or CANCEL, so you won't get texts, even about emergencies. Text START to resume.";
        let recipients = &[Recipient { email_when: EmailPolicy::AtOnce, ..person.clone() }];
        let notice = Notice::new(NoticeKind::RecipientUnreachable);
        let content = Content::UnreachableTeammate { name: person.name.clone(), is_own_opt_out: true };
        let mut planned = Planner { recipients, ..*self }.without_chat(notice, content, body);

        planned.retain(|delivery| delivery.suppressed.is_none());
        for delivery in &mut planned {
            delivery.due_at = self.now;
        }
        planned
    }

    /// Warns the owner, or everyone if the owner can't be texted.
    pub fn daily_limit(&self, warning: CapWarning) -> Vec<NewDelivery> {
        let body = match warning {
            CapWarning::Near => "80% used. To raise it:",
            CapWarning::CustomersNear => "80% used for texts to customers. To raise it:",
            CapWarning::Reached => "reached. Emergencies only today. To raise it:",
        };
        let is_owner =
            |to: &Recipient| to.role == RecipientRole::Owner && to.is_textable() && !to.is_sms_unreachable();
        let has_owner = self.recipients.iter().any(is_owner);
        self.warn(NoticeKind::DailyLimit, Content::System, body, |to| !has_owner || is_owner(to))
    }

    fn warn(
        &self,
        kind: NoticeKind,
        content: Content,
        body: &str,
        includes: impl Fn(&Recipient) -> bool,
    ) -> Vec<NewDelivery> {
        let people: Vec<_> =
            self.recipients.iter().filter(|to| to.is_textable() && includes(to)).cloned().collect();
        if people.is_empty() {
            return Vec::new();
        }
        Planner { recipients: &people, ..*self }.without_chat(Notice::new(kind), content, body)
    }

    fn without_chat(&self, notice: Notice, content: Content, body: &str) -> Vec<NewDelivery> {
        let facts = NoticeFacts::new(content, body);
        self.event(
            EventId::mint(self.clock),
            &Notification { notice, conversation_id: None, facts },
            self.now,
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::delivery::{EMAIL, PUSH, TWILIO};
    use crate::notices::recipients::tests::{NOW, hours, recipient};
    use crate::settings::NotificationSettings;
    use crate::time::ManualClock;

    #[test]
    fn recipient_who_opts_out_is_told_immediately_by_email_and_push() {
        let leo = Recipient {
            disabled_reason: Some(DisabledReason::OptedOut),
            email: Some("leo@example.com".to_owned()),
            has_device: true,
            quiet_hours: Some(hours("20:00", "22:00")),
            ..recipient("+14155552672", RecipientRole::Manager)
        };
        let owner = recipient("+14155552671", RecipientRole::Owner);
        let planner = Planner {
            settings: &NotificationSettings::default(),
            recipients: &[owner.clone(), leo.clone()],
            sms_provider: TWILIO,
            has_email: true,
            bundles_backlog: true,
            clock: &ManualClock::new(NOW),
            now: NOW,
        };
        let planned = planner.recipient_unreachable(&leo).into_iter();
        let sent: Vec<_> =
            planned.map(|sent| (sent.recipient.unwrap().id, sent.provider, sent.due_at)).collect();
        assert_eq!(sent, [(owner.id, TWILIO, NOW), (leo.id, EMAIL, NOW), (leo.id, PUSH, NOW)]);
    }
}
