//! Sends alerts by every channel that still works. An alert queued on a broken one would arrive after the fix.

use deskbell_doctor::{Cause, Subject};
use deskbell_domain::delivery::{PUSH, TWILIO};
use deskbell_domain::self_check::{Alert, AlertLog, SelfCheckState, Situation};
use deskbell_live::hint::{self, Work};

use super::bounded;
use super::contacts::Contacts;
use crate::state::AppState;

pub(super) struct Channels<'a> {
    pub(super) app: &'a AppState,
    pub(super) contacts: &'a Contacts,
    pub(super) outage: Option<Cause>,
    /// Whether the database took a write before the outage was found. If it came back since, the alert is untrue.
    pub(super) has_queue: bool,
}

impl Channels<'_> {
    pub(super) async fn send_due(
        &self,
        situation: Situation<'_>,
        state: &mut SelfCheckState,
    ) -> anyhow::Result<()> {
        self.email(situation, &mut state.emailed).await;
        if self.outage != Some(Cause::Notifier) {
            self.enqueue(PUSH, situation, &mut state.pushed).await?;
        }
        let are_texts_down = matches!(self.outage, Some(Cause::Notifier | Cause::Texts | Cause::DailyLimit));
        // The notifier texts about a database that can't save, without needing the queue.
        let is_left_to_notifier = self.outage == Some(Cause::Database) && !self.app.store.is_damaged();
        let can_text = self.contacts.has_twilio && !self.app.site.doctor.is_dry_run() && !are_texts_down;
        if can_text && !is_left_to_notifier {
            self.enqueue(TWILIO, situation, &mut state.texted).await?;
        }
        state.update_unsent(situation.is_daily_hour);
        Ok(())
    }

    async fn email(&self, situation: Situation<'_>, log: &mut AlertLog) {
        // An email about the email server could only arrive once it's untrue.
        let mut findings = situation.findings.to_vec();
        findings.retain(|finding| finding.subject != Subject::EmailServer.id());
        let Some(alert) = log.next(Situation { findings: &findings, ..situation }) else { return };
        let body = format!(
            "{}\n\nIf someone else manages your server, forward this email to them.\nCurrent status: {}/health",
            alert.email_body(),
            self.app.site.url
        );
        if self.contacts.email(self.app, &alert.email_subject(), &body).await {
            log.record(&alert, situation.now);
        }
    }

    async fn enqueue(
        &self,
        provider: &str,
        situation: Situation<'_>,
        log: &mut AlertLog,
    ) -> anyhow::Result<()> {
        let Some(alert) = log.next(situation).filter(|_| self.has_queue) else { return Ok(()) };
        let to: Vec<_> = self.contacts.recipients.iter().map(|person| person.id).collect();
        let is_queued =
            bounded(self.app.store.enqueue_alert(&alert, provider, &to, &*self.app.clock)).await?;
        hint::publish_work(&self.app.bus, Work::Delivery);
        // A recovery that reaches no one must not keep the problem's next alert from being sent.
        if is_queued || matches!(alert, Alert::Recovered(_)) {
            log.record(&alert, situation.now);
        }
        Ok(())
    }
}
