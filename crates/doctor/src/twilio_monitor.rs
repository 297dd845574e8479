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
use crate::twilio::TwilioReport;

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
        // It may come from another replica, or from `deskbell doctor`.
        let has_saved_failure = saved_report(&self.store).await?.has_failure();

        if self.is_check_due().await? || has_saved_failure {
            self.doctor.check_numbers().await;
            self.doctor.save_twilio_report(&self.store).await?;
        }
        Ok(())
    }

    /// The job of admin-api, which asks Twilio itself if it has the credentials.
    pub async fn refresh(&self) -> StoreResult<()> {
        self.doctor.load_twilio_report(&self.store).await?;
        if self.is_check_due().await? {
            self.doctor.check_numbers().await;
        }

        // This is stored so that a repair is noticed even after a restart.
        match self.doctor.last_twilio_report().is_sender_usable() {
            Some(is_usable) => self.store.record_sender_status(is_usable, self.clock.now()).await,
            None => Ok(()),
        }
    }

    async fn is_check_due(&self) -> StoreResult<bool> {
        let now = self.clock.now();
        let failure = self.store.notice_health(now).await?.failure;
        let did_text_fail = failure.is_some_and(|failure| now.since(failure.at) < RECENT_FAILURE);

        let is_scheduled = self.runs.fetch_add(1, Ordering::Relaxed).is_multiple_of(RUNS_PER_CHECK);
        Ok(is_scheduled || did_text_fail || self.doctor.last_twilio_report().has_failure())
    }
}

impl Doctor {
    /// Shares the latest report with admin-api, if that runs separately.
    pub async fn save_twilio_report(&self, store: &Store) -> StoreResult<()> {
        let report = self.last_twilio_report().with_fixes_in_notifier();
        if !self.needs_broker || report.checks.is_empty() {
            return Ok(());
        }
        store.save_twilio_report(serde_json::to_value(report).expect("a report is plain JSON")).await
    }

    /// Adopts sms-notifier's report, unless this process can ask Twilio itself.
    pub async fn load_twilio_report(&self, store: &Store) -> StoreResult<()> {
        if self.may_lack_credentials() {
            let saved = saved_report(store).await?;
            self.twilio_report.send_modify(|report| report.update(saved));
        }
        Ok(())
    }
}

/// Empty if there's none, or if another release saved it in another format. The notifier replaces it when it starts.
async fn saved_report(store: &Store) -> StoreResult<TwilioReport> {
    let saved = store.twilio_report().await?;
    Ok(saved.and_then(|saved| serde_json::from_value(saved).ok()).unwrap_or_default())
}
