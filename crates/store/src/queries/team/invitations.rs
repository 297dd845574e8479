//! Invitations and password resets.

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{InvitationId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, audit, users};
use crate::model::invitation::{INVITATIONS_MAX, Invitation, InviteOutcome};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::invitations as table;
use crate::schema::invitations::dsl;
use crate::schema::password_resets;

/// Replaces older invitations for the same email address.
pub(crate) async fn add_invitation(
    conn: &mut Conn,
    invitation: &Invitation,
    token: TokenHash,
    entry: &AuditEntry,
) -> QueryResult<InviteOutcome> {
    in_transaction!(conn, async |conn| {
        if users::user_by_email(conn, &invitation.email).await?.is_some() {
            return Ok(InviteOutcome::EmailTaken);
        }

        let open = table::table.filter(dsl::user_id.is_null()).filter(dsl::used_at.is_null());
        diesel::delete(open.filter(dsl::email.eq(&invitation.email))).execute(conn).await?;
        if open.count().get_result::<i64>(conn).await? >= INVITATIONS_MAX {
            return Ok(InviteOutcome::TooMany);
        }

        insert(conn, invitation, token).await?;
        audit::write_audit(conn, entry).await?;
        Ok(InviteOutcome::Done)
    })
    .await
}

pub(crate) async fn insert(conn: &mut Conn, invitation: &Invitation, token: TokenHash) -> QueryResult<usize> {
    diesel::insert_into(table::table)
        .values((
            dsl::id.eq(invitation.id),
            dsl::token_hash.eq(token.as_bytes().as_slice()),
            dsl::user_id.eq(invitation.user_id),
            dsl::email.eq(&invitation.email),
            dsl::name.eq(&invitation.name),
            dsl::role.eq(invitation.role),
            dsl::created_at.eq(invitation.created_at),
            dsl::expires_at.eq(invitation.expires_at),
            dsl::created_by.eq(invitation.created_by),
            dsl::recipient_id.eq(invitation.recipient_id),
        ))
        .execute(conn)
        .await
}

/// Unused invitations, including expired ones, newest first.
pub(crate) async fn invitations(conn: &mut Conn) -> QueryResult<Vec<Invitation>> {
    table::table
        .filter(dsl::user_id.is_null())
        .filter(dsl::used_at.is_null())
        .order(dsl::id.desc())
        .limit(INVITATIONS_MAX)
        .select(Invitation::as_select())
        .load(conn)
        .await
}

/// Returns false if there is no unused invitation with this id.
pub(crate) async fn revoke_invitation(
    conn: &mut Conn,
    id: InvitationId,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let unused =
            table::table.filter(dsl::id.eq(id)).filter(dsl::user_id.is_null()).filter(dsl::used_at.is_null());
        let revoked = diesel::delete(unused).execute(conn).await? > 0;
        if revoked {
            audit::write_audit(conn, entry).await?;
        }
        Ok(revoked)
    })
    .await
}

pub(crate) async fn peek_invitation(conn: &mut Conn, token: TokenHash) -> QueryResult<Option<Invitation>> {
    table::table
        .filter(dsl::token_hash.eq(token.as_bytes().as_slice()))
        .select(Invitation::as_select())
        .first(conn)
        .await
        .optional()
}

/// Deletes a user's unused resets, including emailed ones.
pub(crate) async fn delete_resets(conn: &mut Conn, id: UserId) -> QueryResult<usize> {
    diesel::delete(password_resets::table.filter(password_resets::user_id.eq(id))).execute(conn).await?;

    let unused = table::table.filter(dsl::user_id.eq(id)).filter(dsl::used_at.is_null());
    diesel::delete(unused).execute(conn).await
}

/// Deletes the unused invitations and resets that a user created.
pub(crate) async fn delete_created_by(conn: &mut Conn, id: UserId) -> QueryResult<usize> {
    let unused = table::table.filter(dsl::created_by.eq(id)).filter(dsl::used_at.is_null());
    diesel::delete(unused).execute(conn).await
}

pub(crate) async fn purge_invitations(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(password_resets::table.filter(password_resets::expires_at.lt(before)))
        .execute(conn)
        .await?;
    diesel::delete(table::table.filter(dsl::expires_at.lt(before))).execute(conn).await
}
