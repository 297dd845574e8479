//! Selects the diagnostics that are worth an alert. Outages are in `conditions.rs`.

use deskbell_bus::Bus;
use deskbell_domain::Timestamp;
use deskbell_domain::self_check::{Finding, SelfCheckState, Severity};
use deskbell_store::{Store, StoreResult};

use crate::conditions::setup;
use crate::{Check, Doctor, Snapshot, Status, Subject};

impl Check {
    /// Returns an unconfirmed finding.
    pub fn to_finding(&self, severity: Severity) -> Finding {
        Finding {
            subject: self.subject.id().to_owned(),
            label: self.subject.label().to_owned(),
            description: self.sentence(),
            remedy: self.remedy.clone(),
            severity,
            is_confirmed: false,
        }
    }
}

impl Doctor {
    /// Runs the slow checks and records what they find in `state`.
    pub async fn update_findings(
        &self,
        store: &Store,
        bus: &Bus,
        state: &mut SelfCheckState,
        now: Timestamp,
    ) -> StoreResult<()> {
        let sites = store.installations().await?;
        if let Some(latest) = sites.iter().find(|site| site.allowed) {
            state.widget.record(latest.last_seen_at);
        }

        self.load_twilio_report(store).await?;
        let mut checks = self.check_numbers().await;
        let is_twilio_unknown = self.last_twilio_report().is_incomplete();

        let unreachable = self.probe_public_urls().await.into_iter().next();
        checks.push(unreachable.unwrap_or_else(|| Check::ok(Subject::PublicUrls, "reachable")));
        checks.extend(self.check_disk());
        checks.extend(self.check_backup(store).await);
        checks.extend(self.check_offsite_backup(store).await);
        checks.push(self.check_files(store).await);
        checks.extend(self.check_email_server().await);
        checks.extend(state.widget.has_stopped(now).then(widget_stopped));

        state.accept_old_changes(now);
        let snapshot = Snapshot {
            has_worked: state.has_worked.clone(),
            ..self.snapshot(store, bus.health(), now).await?
        };
        state.has_worked.extend(setup::working_settings(&snapshot));
        let changes = [setup::calls_diverted(&snapshot), setup::email_settings_missing(&snapshot)];
        let outages =
            [snapshot.twilio.sender.clone(), setup::texts_discarded(&snapshot).map(|lost| lost.check)];
        checks.retain(|check| outages.iter().flatten().all(|outage| outage != check));

        let mut findings = select(&checks, state);
        findings.extend(changes.iter().flatten().map(|change| change.check.to_finding(Severity::Change)));
        if is_twilio_unknown {
            // No answer from Twilio doesn't mean that anything was fixed.
            let about_twilio = [
                Subject::IncomingCalls,
                Subject::IncomingTexts,
                Subject::Registration,
                Subject::TwilioSender,
            ]
            .map(Subject::id);
            findings.extend(
                state.findings.iter().filter(|known| about_twilio.contains(&&*known.subject)).cloned(),
            );
        }

        findings.sort_by(|one, other| one.subject.cmp(&other.subject));
        findings.dedup_by(|one, other| one.subject == other.subject);
        state.record_findings(findings);
        Ok(())
    }
}

fn select(checks: &[Check], state: &mut SelfCheckState) -> Vec<Finding> {
    let mut findings = Vec::new();
    for check in checks {
        if checks.iter().all(|other| other.subject != check.subject || other.status == Status::Ok) {
            state.has_worked.insert(check.subject.id().to_owned());
        }
        let severity = severity(check, state.has_worked.contains(check.subject.id()));
        findings.extend(severity.map(|severity| check.to_finding(severity)));
    }
    findings
}

fn severity(check: &Check, has_worked: bool) -> Option<Severity> {
    match (check.subject, check.status) {
        // Rejected credentials are an outage.
        (_, Status::Ok) | (Subject::TwilioAccount, _) => None,
        // These may be unfinished setup, or a network that doesn't let a server reach its own address.
        (Subject::PublicUrls | Subject::IncomingTexts, _) | (Subject::Registration, Status::Failed) => {
            has_worked.then_some(Severity::Problem)
        }
        (Subject::IncomingCalls, _) => has_worked.then_some(Severity::Change),
        (Subject::Websites, _) => Some(Severity::Change),
        (Subject::Disk, _) | (_, Status::Failed) => Some(Severity::Problem),
        (_, Status::Warning) => None,
    }
}

pub(crate) fn widget_stopped() -> Check {
    Check::warning(Subject::Websites, "the chat widget hasn't loaded on your website for a week").with_remedy(
        "Open your website and look for the chat button. If it's gone, add the code from Settings > Chat widget again.",
    )
}
