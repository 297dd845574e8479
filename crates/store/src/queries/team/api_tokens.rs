use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ApiTokenId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, audit};
use crate::model::integration::ApiToken;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::api_tokens as table;

const TOKENS_MAX: i64 = 20;

pub(crate) async fn api_tokens(conn: &mut Conn) -> QueryResult<Vec<ApiToken>> {
    table::table.order(table::id).select(ApiToken::as_select()).load(conn).await
}

pub(crate) async fn api_token(conn: &mut Conn, hash: TokenHash) -> QueryResult<Option<ApiToken>> {
    let found = table::table.filter(table::token_hash.eq(hash.as_bytes().to_vec()));
    found.select(ApiToken::as_select()).first(conn).await.optional()
}

pub(crate) async fn add_api_token(
    conn: &mut Conn,
    token: &ApiToken,
    hash: TokenHash,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if table::table.count().get_result::<i64>(conn).await? >= TOKENS_MAX {
            return Ok(false);
        }

        let row = (
            table::id.eq(token.id),
            table::token_hash.eq(hash.as_bytes().to_vec()),
            table::name.eq(&token.name),
            table::role.eq(token.role),
            table::user_id.eq(token.user_id),
            table::created_at.eq(token.created_at),
            table::expires_at.eq(token.expires_at),
            table::is_read_only.eq(token.is_read_only),
            table::has_automatic_replies.eq(token.has_automatic_replies),
        );
        diesel::insert_into(table::table).values(row).execute(conn).await?;
        audit::write_audit(conn, entry).await.map(|()| true)
    })
    .await
}

pub(crate) async fn record_api_token_use(
    conn: &mut Conn,
    id: ApiTokenId,
    now: Timestamp,
) -> QueryResult<usize> {
    diesel::update(table::table.find(id)).set(table::last_used_at.eq(now)).execute(conn).await
}

pub(crate) async fn remove_api_token(conn: &mut Conn, id: ApiTokenId, entry: &AuditEntry) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        diesel::delete(table::table.find(id)).execute(conn).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}

/// Returns the names of the deleted tokens.
pub(crate) async fn delete_created_by(conn: &mut Conn, user: UserId) -> QueryResult<Vec<String>> {
    diesel::delete(table::table.filter(table::user_id.eq(user)))
        .returning(table::name)
        .get_results(conn)
        .await
}
