//! Finds why a new chat might not reach the team. `/statusz`, Health, and the self-check all ask here.

use std::time::Duration;

use deskbell_backup::SqliteFile;
use deskbell_bus::Bus;
use deskbell_domain::Timestamp;
use deskbell_runtime::settings::sms_provider::{DryRunReason, SmsProviderSettings};
use deskbell_store::model::delivery::NoticeHealth;
use deskbell_store::model::marker::Marker;
use deskbell_store::{Store, StoreError, StoreResult};

use crate::{
    Check, Doctor, Subject, broker_problem, check_sms_rejection, database_unreachable, is_sending_broken,
    late_remedy, services_down, services_silent_for, unusable_database, writes_rejected,
};

/// Longer than a restart takes.
const SILENCE_MAX: Duration = Duration::from_secs(60);
/// Longer than an interrupted text takes to be looked up and resent.
const OVERDUE_MAX: Duration = Duration::from_mins(5);

#[derive(Clone, Debug)]
pub struct Outage {
    pub cause: Cause,
    pub check: Check,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    Database,
    Broker,
    Notifier,
    OtherService,
    Credentials,
    Texts,
    DailyLimit,
    Email,
}

impl Cause {
    const fn with(self, check: Check) -> Outage {
        Outage { cause: self, check }
    }
}

impl Doctor {
    /// Returns only the root cause. Quiet hours, one bad number, and texts to customers don't count.
    pub async fn find_outage(&self, store: &Store, bus: &Bus, now: Timestamp) -> Option<Outage> {
        let found = self.try_find_outage(store, bus, now).await;
        let database = match found {
            _ if store.is_damaged() => database_damaged(),
            Ok(outage) => return outage,
            Err(error @ StoreError::Unavailable(_)) => database_unreachable(error),
            Err(error @ StoreError::WritesRejected(_)) => writes_rejected(error),
            Err(error) => unusable_database(error),
        };
        Some(Cause::Database.with(database))
    }

    async fn try_find_outage(&self, store: &Store, bus: &Bus, now: Timestamp) -> StoreResult<Option<Outage>> {
        let silent = services_silent_for(SILENCE_MAX, &store.heartbeats().await?, now);
        store.check_writes()?;
        if let Some(check) = broker_problem(bus.health()) {
            return Ok(Some(Cause::Broker.with(check)));
        }
        // Without a broker, one process runs all services. If the caller's own heartbeat is old, the clock has jumped.
        if self.needs_broker && !silent.is_empty() && !silent.contains(&"admin-api") {
            let cause = if silent.contains(&"sms-notifier") { Cause::Notifier } else { Cause::OtherService };
            return Ok(Some(cause.with(services_down(&silent))));
        }
        let overdue_at = now.minus(OVERDUE_MAX);
        if store.oldest_unrecorded(overdue_at).await?.is_some() {
            let check = Check::failed(Subject::Notices, "new chats aren't being turned into notifications");
            return Ok(Some(
                Cause::Notifier.with(check.with_remedy("Restart sms-notifier and check its log.")),
            ));
        }
        if let Some(check) = self.check_notifier_credentials(store).await? {
            return Ok(Some(Cause::Credentials.with(check)));
        }
        let health = store.notice_health(now).await?;
        if let Some(outage) = sending_outage(&health)
            && store.marker(Marker::TwilioInUse).await?.is_some()
            && store.settings().await?.settings.enabled
        {
            return Ok(Some(outage));
        }
        Ok(store.has_overdue_notice(overdue_at).await?.then(|| overdue(&health, overdue_at)))
    }

    /// Reports credentials that went missing or stopped working, without contacting Twilio.
    pub(crate) async fn check_notifier_credentials(&self, store: &Store) -> StoreResult<Option<Check>> {
        let Some(used_at) = store.marker(Marker::TwilioInUse).await? else { return Ok(None) };
        let is_disabled =
            matches!(self.sms, Ok(SmsProviderSettings::DryRun { reason: DryRunReason::Disabled }));
        if is_disabled || !store.settings().await?.settings.enabled {
            return Ok(None);
        }
        let is_missing = if self.needs_broker {
            let heartbeats = store.heartbeats().await?;
            heartbeats
                .iter()
                .any(|(service, at)| service == "sms-notifier" && at.since(used_at) > SILENCE_MAX)
        } else {
            self.is_dry_run()
        };
        if is_missing {
            let check =
                Check::failed(Subject::Sms, "the Twilio settings are missing, so no texts are being sent");
            return Ok(Some(check.with_remedy(
                "Reconnect your account in Settings > Twilio and email, or put the TWILIO_ settings back and \
                 restart Deskbell. To stop texting on purpose, set ENABLE_SMS_NOTIFICATIONS=false.",
            )));
        }
        let remedy = match &self.sms {
            Ok(SmsProviderSettings::Twilio(account)) if account.connection.is_some() => {
                "Check in the Twilio Console that your account is active. Then enter your current auth token in \
                 Settings > Twilio and email."
            }
            _ => {
                "Check in the Twilio Console that your account is active. Then update TWILIO_AUTH_TOKEN (or the \
                 API key) and restart Deskbell."
            }
        };
        let rejected =
            Check::failed(Subject::Sms, "Twilio rejected your credentials, so no texts are being sent");
        // Diagnostics can notice before the notifier's next poll, and a one-way sender has no poll.
        let is_rejected = store.marker(Marker::TwilioRejected).await?.is_some()
            || self.last_number_checks().iter().any(|check| check.subject == Subject::TwilioAccount);
        Ok(is_rejected.then(|| rejected.with_remedy(remedy)))
    }
}

fn sending_outage(health: &NoticeHealth) -> Option<Outage> {
    if is_sending_broken(health) {
        let check = check_sms_rejection(health).unwrap_or_else(|| {
            Check::failed(Subject::Sms, "texts are on hold because of a problem with your Twilio account")
                .with_remedy("Run diagnostics in Settings > Health to find the cause.")
        });
        return Some(Cause::Texts.with(check));
    }
    if health.is_nobody_reachable {
        let check = Check::failed(Subject::Sms, "none of your recipients can receive texts")
            .with_remedy("Go to Mobile Notifications > Recipients to see why and how to fix it.");
        return Some(Cause::Texts.with(check));
    }
    let check = Check::failed(Subject::Sms, "you've reached your daily limit, so texts are on hold")
        .with_remedy("Raise the limit in Mobile Notifications > Usage.");
    (health.over_cap > 0).then_some(Cause::DailyLimit.with(check))
}

fn overdue(health: &NoticeHealth, overdue_at: Timestamp) -> Outage {
    if health.oldest_due_at.is_none_or(|due_at| due_at > overdue_at) {
        let check = Check::failed(Subject::Email, "notification emails aren't going out");
        return Cause::Email.with(check.with_remedy("Check Settings > Twilio and email."));
    }
    let remedy = if health.cannot_connect {
        "Check the server's network connection and Twilio's status page."
    } else {
        late_remedy(health)
    };
    Cause::Texts
        .with(Check::failed(Subject::Notices, "texts are more than five minutes late").with_remedy(remedy))
}

/// Reads the whole SQLite file, to find damage that no query has run into. See [`Store::is_damaged`].
pub async fn scan_for_damage(store: &Store) {
    let Some(file) = store.file().map(SqliteFile::new) else { return };
    if matches!(tokio::task::spawn_blocking(move || file.is_damaged()).await, Ok(true)) {
        store.mark_damaged();
    }
}

pub fn database_damaged() -> Check {
    Check::failed(Subject::Database, "the database is damaged, so chats and notifications may fail").with_remedy(
        "Stop Deskbell and run `deskbell restore FILE` with the latest backup. By default, backups are in \
         the `backups` folder next to the database. See \"Restoring\" in docs/backup-and-restore.md.",
    )
}
