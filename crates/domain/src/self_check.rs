//! Decides when admins hear about a problem with Deskbell itself.

mod alert_log;
mod widget_activity;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

pub use self::alert_log::{Alert, AlertLog, Situation};
pub use self::widget_activity::WidgetActivity;
use crate::{ConversationId, EventId, Timestamp};

/// The local hour in which problems other than outages are announced, and reminders are sent.
pub const DAILY_HOUR: i8 = 9;

/// What the self-check remembers across restarts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SelfCheckState {
    /// The process that sends alerts, if several are running.
    pub lease: Option<Lease>,
    /// The results of the latest diagnostics, without outages.
    pub findings: Vec<Finding>,
    /// The subjects that have passed, and each [`setting_key`] in use. Some count as broken only after that.
    pub has_worked: BTreeSet<String>,
    pub widget: WidgetActivity,
    pub emailed: AlertLog,
    pub texted: AlertLog,
    pub pushed: AlertLog,
    /// Whether an alert was due, and no channel could send it.
    pub has_unsent_alert: bool,
    /// Whether the texts that failed in an outage still have to be repeated.
    pub has_backlog: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lease {
    pub holder: EventId,
    pub renewed_at: Timestamp,
}

/// A wait that admins were emailed about because texts were failing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailedChat {
    pub id: ConversationId,
    pub waiting_since: Option<Timestamp>,
    pub is_urgent: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// Identifies the problem while its wording changes.
    pub subject: String,
    pub label: String,
    pub description: String,
    pub remedy: Option<String>,
    pub severity: Severity,
    /// Whether a later check found it too.
    pub is_confirmed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// Announced at any hour, and repeated weekly.
    Outage,
    /// Announced in the morning, and repeated weekly.
    Problem,
    /// Announced in the morning, and only once, because it may be deliberate.
    Change,
}

/// Names a setting whose loss is a [`Severity::Change`].
pub fn setting_key(subject: &str, setting: &str) -> String {
    format!("{subject}:{setting}")
}

impl SelfCheckState {
    /// Replaces the findings, confirming those that were found last time too.
    pub fn record_findings(&mut self, mut findings: Vec<Finding>) {
        for finding in &mut findings {
            finding.is_confirmed = self.findings.iter().any(|earlier| earlier.subject == finding.subject);
        }
        self.findings = findings;
    }

    /// A setting that's still gone a week after its alert was changed on purpose.
    pub fn accept_old_changes(&mut self, now: Timestamp) {
        for finding in self.findings.clone() {
            let prefix = setting_key(&finding.subject, "");
            let is_setting = self.has_worked.iter().any(|key| key.starts_with(&prefix));
            let is_old =
                [&self.emailed, &self.texted, &self.pushed].iter().any(|log| log.is_week_old(&finding, now));
            if finding.severity == Severity::Change && is_setting && is_old {
                self.accept_change(&finding.subject);
            }
        }
    }

    /// Stops expecting the subject to work, without announcing a fix.
    pub fn accept_change(&mut self, subject: &str) {
        self.has_worked.retain(|key| key.split(':').next() != Some(subject));
        self.findings.retain(|finding| finding.subject != subject);
        for log in [&mut self.emailed, &mut self.texted, &mut self.pushed] {
            log.remove(subject);
        }
    }

    /// Call after trying every channel.
    pub fn update_unsent(&mut self, is_daily_hour: bool) {
        let logs = [&self.emailed, &self.texted, &self.pushed];
        let is_unsent =
            |finding: &Finding| finding.is_confirmed && !logs.iter().any(|log| log.contains(finding));
        self.has_unsent_alert =
            (is_daily_hour || self.has_unsent_alert) && self.findings.iter().any(is_unsent);
    }
}

/// An alert or password reset that the email server didn't accept. Such emails bypass the delivery log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailedEmail {
    /// What it was, such as "a password reset".
    pub purpose: String,
    /// The server's response, without email addresses.
    pub reason: String,
    pub at: Timestamp,
}
