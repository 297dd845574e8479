//! What one channel has announced. Each has its own log, so a channel that's down catches up by itself, and never
//! reports the end of a problem that it didn't announce.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{Finding, Severity};
use crate::Timestamp;

/// Just under a week, so that the reminder doesn't miss its morning.
const REMIND_AFTER: Duration = Duration::from_hours(7 * 24 - 3);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertLog(Vec<Announcement>);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Announcement {
    finding: Finding,
    at: Timestamp,
}

#[derive(Clone, Copy, Debug)]
pub struct Situation<'a> {
    pub findings: &'a [Finding],
    /// Whether there has been no outage for a while. Until then, one outage may be hiding another, or may return.
    pub is_stable: bool,
    pub is_daily_hour: bool,
    pub now: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Alert {
    Broken(Vec<Finding>),
    Recovered(Vec<Finding>),
}

impl AlertLog {
    /// The next alert to send. Call [`Self::record`] once it's sent.
    pub fn next(&self, situation: Situation<'_>) -> Option<Alert> {
        let broken: Vec<_> =
            situation.findings.iter().filter(|finding| self.is_due(finding, situation)).cloned().collect();
        if !broken.is_empty() {
            return Some(Alert::Broken(broken));
        }
        let is_over = |finding: &Finding| {
            situation.findings.iter().all(|current| current.subject != finding.subject)
                && (situation.is_stable || finding.severity != Severity::Outage)
        };
        let recovered: Vec<_> = self.0.iter().map(|sent| sent.finding.clone()).filter(is_over).collect();
        (!recovered.is_empty()).then_some(Alert::Recovered(recovered))
    }

    pub fn record(&mut self, alert: &Alert, at: Timestamp) {
        self.0.retain(|sent| alert.findings().iter().all(|finding| finding.subject != sent.finding.subject));
        if let Alert::Broken(findings) = alert {
            self.0.extend(findings.iter().cloned().map(|finding| Announcement { finding, at }));
        }
    }

    pub(super) fn contains(&self, finding: &Finding) -> bool {
        self.announced_at(finding).is_some()
    }

    pub(super) fn remove(&mut self, subject: &str) {
        self.0.retain(|sent| sent.finding.subject != subject);
    }

    pub(super) fn is_week_old(&self, finding: &Finding, now: Timestamp) -> bool {
        self.announced_at(finding).is_some_and(|at| now.since(at) >= REMIND_AFTER || at.is_ahead_of(now))
    }

    fn announced_at(&self, finding: &Finding) -> Option<Timestamp> {
        self.0.iter().find(|sent| sent.finding.subject == finding.subject).map(|sent| sent.at)
    }

    fn is_due(&self, finding: &Finding, situation: Situation<'_>) -> bool {
        match self.announced_at(finding) {
            _ if !finding.is_confirmed => false,
            None => situation.is_daily_hour || finding.severity == Severity::Outage,
            Some(_) if finding.severity == Severity::Change => false,
            Some(_) => situation.is_daily_hour && self.is_week_old(finding, situation.now),
        }
    }
}

impl Alert {
    fn findings(&self) -> &[Finding] {
        let (Self::Broken(findings) | Self::Recovered(findings)) = self;
        findings
    }

    fn labels(&self) -> String {
        self.findings().iter().map(|finding| finding.label.as_str()).collect::<Vec<_>>().join(", ")
    }

    /// For a text or push notification, which links to the fixes on the Health page.
    pub fn summary(&self) -> String {
        match (self, self.findings()) {
            (Self::Broken(_), [only]) => format!("{}. {} To fix it:", only.label, only.description),
            (Self::Broken(_), _) => format!("{}. To fix them:", self.labels()),
            (Self::Recovered(_), _) => format!("{}.", self.labels()),
        }
    }

    pub fn email_subject(&self) -> String {
        match self {
            Self::Broken(_) => format!("Deskbell needs attention: {}", self.labels()),
            Self::Recovered(_) => format!("Deskbell problem fixed: {}", self.labels()),
        }
    }

    pub fn email_body(&self) -> String {
        let paragraph = |Finding { label, description, remedy, .. }: &Finding| match (self, remedy) {
            (Self::Recovered(_), _) => {
                format!("{label}: This problem is over.\nThe alert said: {description}")
            }
            (Self::Broken(_), Some(remedy)) => format!("{label}: {description}\nWhat to do: {remedy}"),
            (Self::Broken(_), None) => format!("{label}: {description}"),
        };
        self.findings().iter().map(paragraph).collect::<Vec<_>>().join("\n\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The alerts of a month in which a problem lasts from 2:00 AM on day 0 until day 16.
    fn month(severity: Severity, is_confirmed: bool) -> Vec<String> {
        let finding = [Finding {
            subject: "disk".to_owned(),
            label: String::new(),
            description: String::new(),
            remedy: None,
            severity,
            is_confirmed,
        }];
        let mut log = AlertLog::default();
        let mut sent = Vec::new();
        for hour in 2..30 * 24 {
            let now = Timestamp::default().plus(Duration::from_hours(hour));
            let findings: &[_] = if hour < 16 * 24 { &finding } else { &[] };
            let situation =
                Situation { findings, is_stable: hour > 16 * 24, is_daily_hour: hour % 24 == 9, now };
            while let Some(alert) = log.next(situation) {
                log.record(&alert, now);
                let kind = if matches!(alert, Alert::Broken(_)) { "broken" } else { "fixed" };
                sent.push(format!("{kind} {}d{}h", hour / 24, hour % 24));
            }
        }
        sent
    }

    #[test]
    fn outage_is_announced_at_night_and_recovers_once_stable() {
        assert_eq!(
            month(Severity::Outage, true),
            ["broken 0d2h", "broken 7d9h", "broken 14d9h", "fixed 16d1h"]
        );
    }

    #[test]
    fn problem_waits_for_the_morning_and_repeats_weekly() {
        assert_eq!(
            month(Severity::Problem, true),
            ["broken 0d9h", "broken 7d9h", "broken 14d9h", "fixed 16d0h"]
        );
    }

    #[test]
    fn change_is_announced_once() {
        assert_eq!(month(Severity::Change, true), ["broken 0d9h", "fixed 16d0h"]);
    }

    #[test]
    fn unconfirmed_finding_is_never_mentioned() {
        assert!(month(Severity::Outage, false).is_empty());
    }
}
