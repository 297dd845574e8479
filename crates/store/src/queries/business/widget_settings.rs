//! Widget settings, widget installations, and SMS segment usage.

use std::collections::BTreeMap;

use deskbell_domain::Timestamp;
use deskbell_domain::business::widget_settings::WidgetSettings;
use deskbell_domain::delivery::{AttemptOutcome, NON_SMS_PROVIDERS};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::settings::NotificationSettings;
use diesel::QueryResult;
use diesel::dsl::{sql, sum};
use diesel::prelude::*;
use diesel::result::Error::RollbackTransaction;
use diesel::sql_types::BigInt;

use super::{Conn, audit, events, seconds_sql, settings};
use crate::model::settings_and_audit::VersionedSettings;
use crate::model::widget_settings::{
    Installation, VersionedWidgetSettings, WidgetLoad, WidgetSettingsChange,
};
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries, installations};

const SITE: &str = "site";
/// Every time zone's UTC offset is a multiple of this.
const QUARTER_HOUR_US: i64 = 15 * 60 * 1_000_000;
const INSTALLATIONS_MAX: i64 = 100;

/// The site section with its own version. Returns the defaults, at version 0, if nothing is stored.
pub(crate) async fn widget_settings_section(conn: &mut Conn) -> QueryResult<(WidgetSettings, i64)> {
    settings::section(conn, SITE).await
}

pub(crate) async fn widget_settings(conn: &mut Conn) -> QueryResult<VersionedWidgetSettings> {
    let settings = settings::settings(conn).await?;
    let (site, version) = widget_settings_section(conn).await?;
    // Neither version ever decreases, so their sum changes whenever either does.
    let version = version + settings.version;
    Ok(VersionedWidgetSettings { business_name: settings.settings.business_name, settings: site, version })
}

/// Returns the new version, or `None` if the given one is stale.
pub(crate) async fn update_widget_settings(
    conn: &mut Conn,
    change: &WidgetSettingsChange<'_>,
) -> QueryResult<Option<i64>> {
    let changed = in_transaction!(conn, async |conn| {
        let (_, site_version) = widget_settings_section(conn).await?;
        let current = settings::settings(conn).await?;
        if site_version + current.version != change.version {
            return Err(RollbackTransaction);
        }

        write(conn, change, site_version).await?;
        let renamed = rename_business(conn, change, current).await?;
        audit::write_audit(conn, change.entry).await?;
        events::insert_outbox(conn, change.event, change.entry.at, change.lease_until).await?;
        Ok(change.version + 1 + i64::from(renamed))
    })
    .await;

    match changed {
        Ok(version) => Ok(Some(version)),
        Err(RollbackTransaction) => Ok(None),
        Err(error) => Err(error),
    }
}

async fn write(conn: &mut Conn, change: &WidgetSettingsChange<'_>, version: i64) -> QueryResult<()> {
    let written = settings::save_section(conn, SITE, change.settings, version, change.entry.at).await?;
    written.map(drop).ok_or(RollbackTransaction)
}

/// The business name is stored only in the notification settings.
async fn rename_business(
    conn: &mut Conn,
    change: &WidgetSettingsChange<'_>,
    current: VersionedSettings,
) -> QueryResult<bool> {
    if current.settings.business_name == change.business_name {
        return Ok(false);
    }
    let settings =
        NotificationSettings { business_name: change.business_name.to_owned(), ..current.settings };
    match settings::save_settings(conn, &settings, current.version, change.entry.at).await? {
        Some(_) => Ok(true),
        None => Err(RollbackTransaction),
    }
}

/// When over the limit, evicts disallowed websites first.
pub(crate) async fn record_installation(conn: &mut Conn, widget_load: &WidgetLoad) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let now = widget_load.at;
        diesel::insert_into(installations::table)
            .values((
                installations::origin.eq(widget_load.origin.as_str()),
                installations::allowed.eq(widget_load.allowed),
                installations::first_seen_at.eq(now),
                installations::last_seen_at.eq(now),
            ))
            .on_conflict(installations::origin)
            .do_update()
            .set((installations::allowed.eq(widget_load.allowed), installations::last_seen_at.eq(now)))
            .execute(conn)
            .await?;

        let evicted: Vec<String> = installations::table
            .order((installations::allowed.desc(), installations::last_seen_at.desc()))
            .select(installations::origin)
            .offset(INSTALLATIONS_MAX)
            .limit(INSTALLATIONS_MAX)
            .load(conn)
            .await?;
        if !evicted.is_empty() {
            diesel::delete(installations::table.filter(installations::origin.eq_any(evicted)))
                .execute(conn)
                .await?;
        }
        Ok(())
    })
    .await
}

/// Most recently seen first.
pub(crate) async fn installations(conn: &mut Conn) -> QueryResult<Vec<Installation>> {
    installations::table
        .order((installations::last_seen_at.desc(), installations::origin))
        .limit(INSTALLATIONS_MAX)
        .select(Installation::as_select())
        .load(conn)
        .await
}

pub(crate) async fn segments_by_day(
    conn: &mut Conn,
    first: i64,
    only: Option<&[NoticeKind]>,
    settings: &NotificationSettings,
) -> QueryResult<BTreeMap<i64, u64>> {
    let free = AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free());
    // Early enough for every time zone.
    let from = Timestamp::from_utc_day(first - 1);
    let other_kinds =
        NoticeKind::ALL.into_iter().filter(|kind| only.is_some_and(|only| !only.contains(kind)));

    let quarter = format!("{} / 900", seconds_sql("attempts.started_at"));
    let quarters: Vec<(i64, Option<i64>)> = attempts::table
        .inner_join(deliveries::table)
        .filter(deliveries::provider.ne_all(NON_SMS_PROVIDERS))
        .filter(deliveries::kind.ne_all(other_kinds))
        .filter(attempts::started_at.ge(from))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(free)))
        .group_by(sql::<BigInt>(&quarter))
        .select((sql::<BigInt>(&quarter), sum(attempts::segments)))
        .load(conn)
        .await?;

    let mut days = BTreeMap::new();
    for (quarter, segments) in quarters {
        let started_at = Timestamp::from_micros(quarter.saturating_mul(QUARTER_HOUR_US));
        let day = settings.day_at(started_at).number;
        let segments = segments.and_then(|segments| u64::try_from(segments).ok()).unwrap_or(0);
        *days.entry(day).or_default() += segments;
    }
    Ok(days.split_off(&first))
}
