//! Keeps the Twilio report current, because the health conditions must not wait for Twilio.
//!
//! With separate services, only sms-notifier has the credentials, and only admin-api sends alerts. So the notifier
//! saves each report in the database, and admin-api reads it.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use deskbell_domain::Clock;
use deskbell_store::{Store, StoreResult};

use crate::Doctor;

/// A failure is rechecked on every run, whoever found it.
const RUNS_PER_CHECK: u32 = 10;
/// A failed text prompts a check, because only a cause that was seen can be seen to end.
const RECENT_FAILURE: Duration = Duration::from_mins(2);

/// Meant to run at the self-check's interval.
pub struct TwilioMonitor {
    doctor: Doctor,
    store: Store,
    clock: Arc<dyn Clock>,
    runs: AtomicU32,
}

impl TwilioMonitor {
    /// Updates the report that `doctor` and its clones share.
    pub fn new(doctor: Doctor, store: Store, clock: Arc<dyn Clock>) -> Self {
        Self { doctor, store, clock, runs: AtomicU32::new(0) }
    }

    /// The job of sms-notifier.
    pub async fn check_and_save(&self) -> StoreResult<()> {
        if !self.is_check_due().await? {
            return Ok(());
        }
        self.doctor.check_numbers().await;
        let report = self.doctor.last_twilio_report().with_fixes_in_notifier();
        self.store.save_twilio_report(serde_json::to_value(report).expect("a report is plain JSON")).await
    }

    /// The job of admin-api, which asks Twilio itself if it has the credentials.
    pub async fn refresh(&self) -> StoreResult<()> {
        if self.doctor.may_lack_credentials() {
            self.load_saved_report().await?;
        } else if self.is_check_due().await? {
            self.doctor.check_numbers().await;
        }

        // This is stored so that a repair is noticed even after a restart.
        match self.doctor.last_twilio_report().is_sender_usable() {
            Some(is_usable) => self.store.record_sender_status(is_usable, self.clock.now()).await,
            None => Ok(()),
        }
    }

    async fn load_saved_report(&self) -> StoreResult<()> {
        // Another release's report may be unreadable. The notifier replaces it when it starts.
        let saved = self.store.twilio_report().await?.and_then(|saved| serde_json::from_value(saved).ok());
        self.doctor.twilio_report.send_modify(|report| report.update(saved.unwrap_or_default()));
        Ok(())
    }

    async fn is_check_due(&self) -> StoreResult<bool> {
        let now = self.clock.now();
        let failure = self.store.notice_health(now).await?.failure;
        let did_text_fail = failure.is_some_and(|failure| now.since(failure.at) < RECENT_FAILURE);

        let is_scheduled = self.runs.fetch_add(1, Ordering::Relaxed).is_multiple_of(RUNS_PER_CHECK);
        Ok(is_scheduled || did_text_fail || self.doctor.last_twilio_report().has_failure())
    }
}
