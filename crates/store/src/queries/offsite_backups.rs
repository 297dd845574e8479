use deskbell_domain::Timestamp;
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::business::settings;
use crate::model::offsite_backup::{OffsiteStatus, StoredFile};
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, files};

const SECTION: &str = "offsite_backup";

pub(crate) async fn offsite_status(conn: &mut Conn) -> QueryResult<OffsiteStatus> {
    Ok(settings::section(conn, SECTION).await?.0)
}

pub(crate) async fn set_offsite_status(
    conn: &mut Conn,
    status: &OffsiteStatus,
    now: Timestamp,
) -> QueryResult<()> {
    let (_, version) = settings::section::<OffsiteStatus>(conn, SECTION).await?;
    settings::save_section(conn, SECTION, status, version, now).await.map(drop)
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
