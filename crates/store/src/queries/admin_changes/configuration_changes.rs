//! Remembers the numbers and types in the server's settings, and applies a change to them once.

use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, recipient_changes, settings_changes, widget_state};
use crate::model::configured_values::{ConfigurationChange, ConfiguredValues};
use crate::model::settings_json::read_settings;
use crate::run_query::RunQueryDsl;
use crate::schema::configured_values as table;
use crate::sql::SqlJson;

pub(crate) async fn record_first_values(
    conn: &mut Conn,
    values: &ConfiguredValues,
) -> QueryResult<ConfiguredValues> {
    in_transaction!(conn, async |conn| {
        let epoch = widget_state::epoch(conn).await?;
        diesel::delete(table::table.filter(table::epoch.ne(&epoch))).execute(conn).await?;
        diesel::insert_into(table::table)
            .values((table::epoch.eq(&epoch), table::value.eq(to_json(values))))
            .on_conflict_do_nothing()
            .execute(conn)
            .await?;
        lock(conn).await
    })
    .await
}

pub(crate) async fn apply_configuration(
    conn: &mut Conn,
    change: &ConfigurationChange<'_>,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if lock(conn).await? != *change.previous {
            return Ok(false);
        }
        if let Some(settings) = &change.settings
            && settings_changes::write_settings(conn, settings).await?.is_none()
        {
            return Ok(false);
        }

        // Removals come last. If there were a moment with no one to text, every waiting chat would be announced again.
        for (id, edit) in &change.edited {
            recipient_changes::edit_locked_recipient(conn, *id, edit, change.now).await?;
        }
        for (recipient, entry) in &change.added {
            recipient_changes::insert_recipient(conn, recipient, entry).await?;
        }
        for (id, entry) in &change.removed {
            recipient_changes::delete_recipient(conn, *id, entry).await?;
        }

        diesel::update(table::table).set(table::value.eq(to_json(change.current))).execute(conn).await?;
        Ok(true)
    })
    .await
}

/// Reads the only row. Replicas that start together take turns here.
async fn lock(conn: &mut Conn) -> QueryResult<ConfiguredValues> {
    let stored: SqlJson = locked!(table::table.select(table::value)).get_result(conn).await?;
    Ok(read_settings(stored.0))
}

fn to_json(values: &ConfiguredValues) -> SqlJson {
    SqlJson(serde_json::to_value(values).expect("the values are plain JSON"))
}
