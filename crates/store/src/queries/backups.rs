use deskbell_domain::Timestamp;
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::business::settings;
use crate::model::backup::{NightlyStatus, OffsiteStatus, StoredFile};
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, files};

const NIGHTLY: &str = "nightly_backup";
const OFFSITE: &str = "offsite_backup";

pub(crate) async fn nightly_status(conn: &mut Conn) -> QueryResult<NightlyStatus> {
    Ok(settings::section(conn, NIGHTLY).await?.0)
}

pub(crate) async fn set_nightly_status(
    conn: &mut Conn,
    status: &NightlyStatus,
    now: Timestamp,
) -> QueryResult<()> {
    let (stored, version) = settings::section::<NightlyStatus>(conn, NIGHTLY).await?;
    if stored != *status {
        settings::save_section(conn, NIGHTLY, status, version, now).await?;
    }
    Ok(())
}

pub(crate) async fn offsite_status(conn: &mut Conn) -> QueryResult<OffsiteStatus> {
    Ok(settings::section(conn, OFFSITE).await?.0)
}

pub(crate) async fn set_offsite_status(
    conn: &mut Conn,
    status: &OffsiteStatus,
    now: Timestamp,
) -> QueryResult<()> {
    let (_, version) = settings::section::<OffsiteStatus>(conn, OFFSITE).await?;
    settings::save_section(conn, OFFSITE, status, version, now).await.map(drop)
}

pub(crate) async fn stored_files(conn: &mut Conn) -> QueryResult<Vec<StoredFile>> {
    files::table
        .filter(files::media_type.is_not_null())
        .filter(files::conversation_id.is_not_null().or(files::keep_until.is_not_null()))
        .order(files::key)
        .select((files::key, files::bytes, files::small_bytes))
        .load(conn)
        .await
}

pub(crate) async fn count_conversations(conn: &mut Conn) -> QueryResult<i64> {
    conversations::table.count().get_result(conn).await
}
