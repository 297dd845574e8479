//! Reads everything that the conditions depend on.

use std::collections::BTreeSet;
use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::AttemptOutcome;
use deskbell_domain::notices::staff_reachability::NotificationBlocker;
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::self_check::FailedEmail;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::Recipient;
use deskbell_store::model::delivery::NoticeHealth;
use deskbell_store::model::marker::Marker;
use deskbell_store::{Store, StoreError, StoreResult};
use deskbell_twilio::lookup_code;

use crate::email::check_email_queue;
use crate::twilio::TwilioReport;
use crate::{Check, Doctor};

/// Under heavy load, sms-notifier may take this long to pick up an event.
const CONSUME_GRACE_PERIOD: Duration = Duration::from_secs(30);
/// A longer delay is an outage. An interrupted text is looked up and resent sooner.
pub(super) const OVERDUE_MAX: Duration = Duration::from_mins(5);
/// No test can clear a rejected email to a customer, and the next one may be a long way off.
const REJECTION_SHOWN_FOR: Duration = Duration::from_hours(7 * 24);

pub struct Snapshot {
    pub notices: NoticeHealth,
    /// `None` if there is no email server.
    pub email_queue: Option<Check>,
    /// Twilio's own words, if it rejected the latest text with a code that Deskbell doesn't know.
    pub(crate) twilio_message: Option<String>,
    /// How Twilio answered the latest text, such as "HTTP 503", if it was too busy or broken to confirm it.
    pub(crate) twilio_failure: Option<String>,
    pub(crate) failed_email: Option<FailedEmail>,
    /// The email server's reason, if it rejected the latest email to a customer.
    pub(crate) customer_email_rejection: Option<String>,
    pub(crate) failed_ping: Option<String>,
    pub(crate) doctor: Doctor,
    pub(crate) now: Timestamp,
    pub(crate) is_damaged: bool,
    pub(crate) write_error: Option<StoreError>,
    pub(crate) broker: deskbell_bus::Health,
    /// Includes the markers.
    pub(crate) heartbeats: Vec<(String, Timestamp)>,
    pub(crate) oldest_unconsumed_at: Option<Timestamp>,
    /// Whether a text or email to a recipient is later than [`OVERDUE_MAX`].
    pub(crate) has_overdue_notice: bool,
    pub(crate) settings: NotificationSettings,
    pub(crate) recipients: Vec<Recipient>,
    pub(crate) sender: Option<SenderKind>,
    pub(crate) twilio: TwilioReport,
    /// What the self-check has seen working.
    pub(crate) has_worked: BTreeSet<String>,
}

impl Doctor {
    pub async fn snapshot(
        &self,
        store: &Store,
        broker: deskbell_bus::Health,
        now: Timestamp,
    ) -> StoreResult<Snapshot> {
        self.load_twilio_report(store).await?;

        let mut notices = store.notice_health(now).await?;
        let is_dry_run_here = self.is_dry_run() && !self.needs_broker;
        // The latest text may have been logged before an account was connected.
        notices.is_dry_run = is_dry_run_here
            || (notices.is_dry_run
                && !self.has_provider()
                && store.staff_channels(now).await?.text_blocker == Some(NotificationBlocker::TextsNotSetUp));

        let customer_email_rejection = match self.email {
            Some(_) => store.customer_email_rejection(now.minus(REJECTION_SHOWN_FOR)).await?,
            None => None,
        };

        Ok(Snapshot {
            twilio_message: twilio_message(store, &notices).await?,
            twilio_failure: twilio_failure(store, &notices).await?,
            customer_email_rejection,
            email_queue: check_email_queue(store, &notices, now).await?,
            failed_email: store.failed_email().await?,
            failed_ping: store.failed_ping().await?,
            notices,
            doctor: self.clone(),
            now,
            is_damaged: store.is_damaged(),
            write_error: store.check_writes().err(),
            broker,
            heartbeats: store.heartbeats().await?,
            oldest_unconsumed_at: store.oldest_unrecorded(now.minus(CONSUME_GRACE_PERIOD)).await?,
            has_overdue_notice: store.has_overdue_notice(now.minus(OVERDUE_MAX)).await?,
            settings: store.settings().await?.settings,
            recipients: store.recipients().await?,
            sender: store.sender_kind().await?,
            twilio: self.last_twilio_report(),
            has_worked: store.self_check_state().await?.0.has_worked,
        })
    }
}

async fn twilio_message(store: &Store, notices: &NoticeHealth) -> StoreResult<Option<String>> {
    let Some(failure) = notices.failure.filter(|failure| lookup_code(failure.code).is_none()) else {
        return Ok(None);
    };
    let Some((attempt, _)) = store.attempt(failure.attempt_id).await? else { return Ok(None) };
    Ok(attempt.status.filter(|_| attempt.outcome == Some(AttemptOutcome::Rejected)))
}

async fn twilio_failure(store: &Store, notices: &NoticeHealth) -> StoreResult<Option<String>> {
    let Some(failure) = notices.provider_failure else { return Ok(None) };
    Ok(store.attempt(failure.attempt_id).await?.and_then(|(attempt, _)| attempt.status))
}

impl Snapshot {
    pub(super) fn marker(&self, marker: Marker) -> Option<Timestamp> {
        marker.find_in(&self.heartbeats)
    }
}
