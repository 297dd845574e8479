//! Auto-reply rules, stored as a settings section.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::auto_answer::{AutoAnswers, AutoRules};
use deskbell_domain::phone::Country;
use diesel::QueryResult;

use super::{Conn, settings, site};
use crate::model::admin::AuditEntry;

const AUTO_ANSWERS: &str = "auto_answers";

pub(crate) async fn read(conn: &mut Conn, default_country: Country) -> QueryResult<(AutoRules, i64)> {
    let (answers, version) = settings::section(conn, AUTO_ANSWERS).await?;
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
    settings::change_section(conn, AUTO_ANSWERS, answers, version, entry).await
}

pub(crate) async fn seed(conn: &mut Conn, answers: &AutoAnswers, now: Timestamp) -> QueryResult<()> {
    settings::save_section(conn, AUTO_ANSWERS, answers, 0, now).await.map(drop)
}
