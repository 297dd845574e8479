//! Auto-reply rules, stored as a settings section.

use deskbell_domain::Timestamp;
use deskbell_domain::auto_replies::{AutoReplyRules, AutoReplySettings};
use deskbell_domain::phone::Country;
use diesel::QueryResult;

use super::{Conn, settings, widget_settings};
use crate::model::settings_and_audit::AuditEntry;

const AUTO_REPLIES: &str = "auto_answers";

pub(crate) async fn auto_reply_rules(
    conn: &mut Conn,
    default_country: Country,
) -> QueryResult<(AutoReplyRules, i64)> {
    let (replies, version) = settings::section(conn, AUTO_REPLIES).await?;
    let settings = settings::settings(conn).await?.settings;
    let (site, _) = widget_settings::widget_settings_section(conn).await?;
    Ok((AutoReplyRules { replies, settings, site, default_country }, version))
}

pub(crate) async fn update_auto_replies(
    conn: &mut Conn,
    replies: &AutoReplySettings,
    version: i64,
    entry: &AuditEntry,
) -> QueryResult<Option<i64>> {
    settings::change_section(conn, AUTO_REPLIES, replies, version, entry).await
}

pub(crate) async fn seed_auto_replies(
    conn: &mut Conn,
    replies: &AutoReplySettings,
    now: Timestamp,
) -> QueryResult<()> {
    settings::save_section(conn, AUTO_REPLIES, replies, 0, now).await.map(drop)
}
