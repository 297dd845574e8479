//! Conditions of the database, the broker, and the three services.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_store::model::marker::Marker;
use deskbell_store::{Store, StoreError};

use super::snapshot::OVERDUE_MAX;
use super::{Cause, Condition, Snapshot, format_count, format_duration};
use crate::{Check, Subject};

/// The services' heartbeat names.
pub(crate) const SERVICES: [&str; 3] = ["admin-api", "chat-api", "sms-notifier"];
/// Services write a heartbeat every few seconds.
const HEARTBEAT_TIMEOUT: Duration = Duration::from_secs(20);
/// A missing queue is reported every few seconds, until it's back.
const QUEUE_REPORT_TIMEOUT: Duration = Duration::from_secs(15);
/// Longer than a restart takes.
pub(super) const SILENCE_MAX: Duration = Duration::from_secs(60);
const STILL_SAVED: &str = "Messages are still being saved, so keep an eye on Live Chat";

impl Condition {
    /// The only known condition when no snapshot can be read.
    pub fn unreadable_database(store: &Store, error: &StoreError) -> Self {
        let check = match error {
            _ if store.is_damaged() => database_damaged(),
            StoreError::Unavailable(_) => database_unreachable(error),
            _ => unusable_database(error),
        };
        Self::outage(Cause::Database, check)
    }
}

pub(super) fn database(snapshot: &Snapshot) -> Option<Condition> {
    let check = if snapshot.is_damaged {
        database_damaged()
    } else {
        writes_rejected(snapshot.write_error.as_ref()?)
    };
    Some(Condition::outage(Cause::Database, check))
}

pub(super) fn broker(snapshot: &Snapshot) -> Option<Condition> {
    if is_queue_missing(snapshot) {
        return Some(Condition::outage(Cause::Broker, queue_missing()));
    }
    let outage = (!snapshot.broker.is_ready()).then_some(Cause::Broker);
    Some(Condition { outage, ..broker_problem(&snapshot.broker)?.into() })
}

fn is_queue_missing(snapshot: &Snapshot) -> bool {
    let is_recent =
        |at: Timestamp| snapshot.now.since(at) <= QUEUE_REPORT_TIMEOUT && !at.is_ahead_of(snapshot.now);
    snapshot.broker.connected && snapshot.marker(Marker::QueueMissing).is_some_and(is_recent)
}

pub(super) fn services(
    Snapshot { doctor, heartbeats, write_error, now, .. }: &Snapshot,
) -> Option<Condition> {
    let missing = missing_services(heartbeats, *now);
    // Without a broker, one process runs all services. If every heartbeat is old, the clock has jumped.
    if !doctor.needs_broker || write_error.is_some() || missing.is_empty() || missing == SERVICES {
        return None;
    }
    let silent = services_silent_for(SILENCE_MAX, heartbeats, *now);
    let cause = if silent.contains(&"sms-notifier") { Cause::Notifier } else { Cause::OtherService };
    let is_outage = !silent.is_empty() && !silent.contains(&"admin-api");
    Some(Condition { outage: is_outage.then_some(cause), ..services_down(&missing).into() })
}

pub(super) fn unconsumed_events(snapshot: &Snapshot) -> Option<Condition> {
    // A broker that's down is reported by its own condition.
    if !snapshot.broker.is_ready() || is_queue_missing(snapshot) {
        return None;
    }

    let age = snapshot.now.since(snapshot.oldest_unconsumed_at?);
    let title = format!(
        "no one has been texted about a customer message from {} ago. {STILL_SAVED}",
        format_duration(age)
    );
    let check =
        Check::failed(Subject::Notices, title).with_server_remedy("Start sms-notifier or check its log.");
    Some(Condition { outage: (age > OVERDUE_MAX).then_some(Cause::Notifier), ..check.into() })
}

pub(super) fn failed_events(snapshot: &Snapshot) -> Option<Condition> {
    let count = snapshot.notices.dead_letters;
    let title = format!("{} couldn't be processed", format_count(count, "event"));
    let remedy = "Check Live Chat for waiting customers. An admin can retry or dismiss failed events in Settings > Health.";
    (count > 0).then(|| Check::warning(Subject::DeadLetters, title).with_remedy(remedy).into())
}

pub(crate) fn missing_services(heartbeats: &[(String, Timestamp)], now: Timestamp) -> Vec<&'static str> {
    services_silent_for(HEARTBEAT_TIMEOUT, heartbeats, now)
}

fn services_silent_for(
    timeout: Duration,
    heartbeats: &[(String, Timestamp)],
    now: Timestamp,
) -> Vec<&'static str> {
    let is_running = |service: &&str| {
        heartbeats.iter().any(|(known, beat_at)| known == service && now.since(*beat_at) <= timeout)
    };
    SERVICES.into_iter().filter(|service| !is_running(service)).collect()
}

pub(crate) fn services_down(missing: &[&str]) -> Check {
    let services = missing.join(" and ");
    let are = if missing.len() > 1 { "are" } else { "is" };
    let effect = if missing.contains(&"chat-api") {
        "customers can't chat, and their texts and missed calls are waiting unread, even urgent ones"
    } else if missing.contains(&"sms-notifier") {
        "no one is notified of new chats"
    } else {
        "no one can reply to customers"
    };
    Check::failed(Subject::Services, format!("{services} {are} not running, so {effect}"))
        .with_remedy(format!("Start {services}, or check the server log."))
}

pub(crate) fn writes_rejected(error: impl std::fmt::Display) -> Check {
    Check::failed(Subject::Database, format!("customers can't send messages because {error}")).with_remedy(
        "Free up disk space on the server. With PostgreSQL, also check that DATABASE_URL isn't read-only.",
    )
}

pub(crate) fn broker_problem(health: &deskbell_bus::Health) -> Option<Check> {
    if health.is_topology_missing() {
        return Some(queue_missing());
    }
    if !health.connected {
        return Some(broker_unreachable(health.last_error.as_deref().unwrap_or("timed out")));
    }
    if health.is_ready()
        && let Some(error) = &health.last_error
    {
        let check = Check::warning(Subject::Broker, "new messages take a few seconds to appear");
        return Some(check.with_remedy(format!(
            "Import the output of deploy/rabbitmq/with-passwords.sh again. RabbitMQ reported: {error}."
        )));
    }
    let remedy = format!(
        "Free up memory or disk space on the RabbitMQ server, which reported: {}.",
        health.blocked.as_ref()?
    );
    let title = format!("the message queue is blocked, so no one is notified of new chats. {STILL_SAVED}");
    Some(Check::failed(Subject::Broker, title).with_remedy(remedy))
}

pub fn database_damaged() -> Check {
    Check::failed(Subject::Database, "the database is damaged, so chats and notifications may fail").with_remedy(
        "Stop Deskbell and run `deskbell restore FILE` with the latest backup. By default, backups are in \
         the `backups` folder next to the database. See \"Restoring\" in docs/backup-and-restore.md.",
    )
}

pub fn not_running() -> Check {
    Check::warning(Subject::Services, "Deskbell is not running").with_remedy(
        "Start Deskbell. If it won't start, check the server log (with systemd: `journalctl -u deskbell`).",
    )
}

pub fn database_unreachable(error: impl std::fmt::Display) -> Check {
    Check::failed(Subject::Database, error.to_string()).with_remedy(
        "Check that the database is running and has free disk space, and that DATABASE_URL has the \
         correct host and password.",
    )
}

/// For errors whose message already includes the fix.
pub fn unusable_database(error: impl std::fmt::Display) -> Check {
    Check::failed(Subject::Database, error.to_string())
}

/// For a SQLite file that the next start will create or migrate.
pub fn database_pending(title: impl Into<String>) -> Check {
    Check::warning(Subject::Database, title).with_remedy("Start Deskbell, then run this command again.")
}

fn queue_missing() -> Check {
    let title = format!("the message queue is missing, so no one is notified of new chats. {STILL_SAVED}");
    Check::failed(Subject::Broker, title).with_remedy(
        "Run `docker compose restart rabbitmq` to recreate it. With your own RabbitMQ, import the output of \
         deploy/rabbitmq/with-passwords.sh again. The waiting notifications are then sent.",
    )
}

fn broker_unreachable(error: impl std::fmt::Display) -> Check {
    Check::failed(
        Subject::Broker,
        format!("the message queue is down, so no one is notified of new chats. {STILL_SAVED}"),
    )
    .with_remedy(format!(
        "Check that RabbitMQ is running and AMQP_URL is correct (couldn't connect: {error})."
    ))
}

/// The monitor then reports an outage that nothing else here would explain.
pub(super) fn failed_ping(snapshot: &Snapshot) -> Option<Condition> {
    let reason = snapshot.failed_ping.as_ref()?;
    Some(Check::warning(Subject::Alerts, "couldn't ping the heartbeat URL").with_remedy(reason).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn service_without_recent_heartbeat_is_missing() {
        let now = Timestamp::from_micros(1_780_000_000_000_000);
        let heartbeats = [("admin-api", 0), ("chat-api", 20), ("sms-notifier", 21)]
            .map(|(service, ago_s)| (service.to_owned(), now.minus(Duration::from_secs(ago_s))));
        assert_eq!(missing_services(&heartbeats, now), ["sms-notifier"]);
        assert_eq!(missing_services(&heartbeats[..1], now), ["chat-api", "sms-notifier"]);
    }
}
