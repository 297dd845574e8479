//! Automatic answers, stored as a section of the settings.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::auto_answer::{AutoAnswers, AutoRules};
use deskbell_domain::phone::Country;
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::{Conn, audit, settings, site};
use crate::model::admin::AuditEntry;
use crate::model::document::read_settings;
use crate::schema::settings as table;
use crate::sql::SqlJson;

const AUTO_ANSWERS: &str = "auto_answers";

pub(crate) async fn read(conn: &mut Conn, default_country: Country) -> QueryResult<(AutoRules, i64)> {
    let stored: Option<(SqlJson, i64)> = table::table
        .filter(table::section.eq(AUTO_ANSWERS))
        .select((table::value, table::version))
        .first(conn)
        .await
        .optional()?;
    let (answers, version): (AutoAnswers, i64) =
        stored.map(|(document, version)| (read_settings(document.0), version)).unwrap_or_default();
    let settings = settings::settings(conn).await?.settings;
    let (site, _) = site::section(conn).await?;
    Ok((AutoRules { answers, settings, site, default_country }, version))
}

pub(crate) async fn change(
    conn: &mut Conn,
    answers: &AutoAnswers,
    version: i64,
    entry: &AuditEntry,
) -> QueryResult<Option<i64>> {
    in_transaction!(conn, async |conn| {
        let saved = settings::save_section(conn, AUTO_ANSWERS, answers, version, entry.at).await?;
        if saved.is_some() {
            audit::write_audit(conn, entry).await?;
        }
        Ok(saved)
    })
    .await
}

pub(crate) async fn seed(conn: &mut Conn, answers: &AutoAnswers, now: Timestamp) -> QueryResult<()> {
    settings::save_section(conn, AUTO_ANSWERS, answers, 0, now).await.map(drop)
}
