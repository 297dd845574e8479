use deskbell_domain::delivery::{DeliveryReason, DeliveryState, EMAIL, TWILIO};
use deskbell_domain::notices::planner::Planner;
use deskbell_domain::self_check::{Alert, EmailedChat, FailedEmail, SelfCheckState};
use deskbell_domain::{Clock, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use serde::{Deserialize, Serialize};

use super::business::settings;
use super::notices::enqueue::enqueue;
use super::team::recipients;
use super::{Conn, audit, health};
use crate::model::marker::Marker;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{self, deliveries};
use crate::sql::unindexed;

const SELF_CHECK: &str = "self_check";
const OUTAGE_EMAILS: &str = "outage_emails";
const FAILED_EMAIL: &str = "failed_email";
const HEARTBEAT: &str = "heartbeat";

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct HeartbeatSettings {
    url: Option<String>,
    /// Why the latest ping failed, if it did.
    failure: Option<String>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct OutageEmails {
    chats: Vec<EmailedChat>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct LatestEmail {
    failure: Option<FailedEmail>,
}

pub(crate) async fn self_check_state(conn: &mut Conn) -> QueryResult<(SelfCheckState, i64)> {
    settings::section(conn, SELF_CHECK).await
}

pub(crate) async fn save_self_check_state(
    conn: &mut Conn,
    state: &SelfCheckState,
    version: i64,
    now: Timestamp,
) -> QueryResult<Option<i64>> {
    settings::save_section(conn, SELF_CHECK, state, version, now).await
}

pub(crate) async fn emailed_chats(conn: &mut Conn) -> QueryResult<Vec<EmailedChat>> {
    Ok(settings::section::<OutageEmails>(conn, OUTAGE_EMAILS).await?.0.chats)
}

pub(crate) async fn save_emailed_chats(
    conn: &mut Conn,
    chats: Vec<EmailedChat>,
    now: Timestamp,
) -> QueryResult<()> {
    let (_, version) = settings::section::<OutageEmails>(conn, OUTAGE_EMAILS).await?;
    settings::save_section(conn, OUTAGE_EMAILS, &OutageEmails { chats }, version, now).await.map(drop)
}

pub(crate) async fn failed_email(conn: &mut Conn) -> QueryResult<Option<FailedEmail>> {
    let (latest, _) = settings::section::<LatestEmail>(conn, FAILED_EMAIL).await?;
    let Some(failure) = latest.failure else { return Ok(None) };

    // The notifier can't write settings, so its successes are read from the delivery log.
    let sent_since = schema::attempts::table
        .inner_join(deliveries::table)
        .filter(schema::attempts::started_at.gt(failure.at))
        .filter(deliveries::provider.eq(EMAIL).and(unindexed(deliveries::state.eq(DeliveryState::Sent))));
    let has_recovered: bool = diesel::select(diesel::dsl::exists(sent_since)).get_result(conn).await?;
    Ok(if has_recovered { None } else { Some(failure) })
}

pub(crate) async fn record_email_outcome(
    conn: &mut Conn,
    failure: Option<FailedEmail>,
    now: Timestamp,
) -> QueryResult<()> {
    let (latest, version) = settings::section::<LatestEmail>(conn, FAILED_EMAIL).await?;
    if latest.failure != failure {
        settings::save_section(conn, FAILED_EMAIL, &LatestEmail { failure }, version, now).await?;
    }
    Ok(())
}

pub(crate) async fn enqueue_alert(
    conn: &mut Conn,
    alert: &Alert,
    provider: &str,
    to: &[RecipientId],
    clock: &dyn Clock,
) -> QueryResult<bool> {
    let planner = Planner {
        settings: &settings::settings(conn).await?.settings,
        recipients: &recipients::recipients(conn).await?,
        sms_provider: TWILIO,
        has_email: false,
        bundles_backlog: false,
        clock,
        now: clock.now(),
    };

    let mut planned = planner.self_check_alert(alert, to);
    planned.retain(|delivery| delivery.provider == provider && delivery.suppressed.is_none());
    if planned.is_empty() {
        return Ok(false);
    }

    enqueue(conn, planned, planner.now).await?;
    Ok(true)
}

pub(crate) async fn record_sender_status(
    conn: &mut Conn,
    is_usable: bool,
    now: Timestamp,
) -> QueryResult<()> {
    let was_usable = health::marker(conn, Marker::SenderBroken).await?.is_none();
    if is_usable == was_usable {
        return Ok(());
    }

    if is_usable {
        let texts_fail = schema::recipients::texts_fail;
        diesel::update(schema::recipients::table.filter(texts_fail.eq(true)))
            .set(texts_fail.eq(false))
            .execute(conn)
            .await?;

        let rejected = deliveries::table
            .filter(deliveries::state.eq(DeliveryState::Ready))
            .filter(deliveries::reason.eq(DeliveryReason::Configuration));
        diesel::update(rejected).set(deliveries::next_at.eq(now)).execute(conn).await?;
        health::set_marker(conn, Marker::SenderRepaired, Some(now)).await?;
    }

    health::set_marker(conn, Marker::SenderBroken, (!is_usable).then_some(now)).await
}

pub(crate) async fn heartbeat_url(conn: &mut Conn) -> QueryResult<Option<String>> {
    Ok(settings::section::<HeartbeatSettings>(conn, HEARTBEAT).await?.0.url)
}

pub(crate) async fn failed_ping(conn: &mut Conn) -> QueryResult<Option<String>> {
    Ok(settings::section::<HeartbeatSettings>(conn, HEARTBEAT).await?.0.failure)
}

pub(crate) async fn record_ping_outcome(
    conn: &mut Conn,
    url: &str,
    failure: Option<String>,
    now: Timestamp,
) -> QueryResult<()> {
    let (stored, version) = settings::section::<HeartbeatSettings>(conn, HEARTBEAT).await?;
    let is_current_url = stored.url.as_deref() == Some(url);
    if is_current_url && stored.failure != failure {
        settings::save_section(conn, HEARTBEAT, &HeartbeatSettings { failure, ..stored }, version, now)
            .await?;
    }
    Ok(())
}

pub(crate) async fn set_heartbeat_url(
    conn: &mut Conn,
    url: Option<String>,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        settings::lock(conn).await?;
        let (_, version) = settings::section::<HeartbeatSettings>(conn, HEARTBEAT).await?;
        let section = HeartbeatSettings { url, failure: None };
        settings::save_section(conn, HEARTBEAT, &section, version, entry.at).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}
