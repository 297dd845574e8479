//! An admin's password reset, which locks out whoever has the user's phone.

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{Timestamp, UserId};
use diesel::QueryResult;

use super::team::{api_tokens, credentials, invitations, recipients, users};
use super::{Conn, audit, links};
use crate::model::invitation::{AcceptInvitation, AcceptInvitationOutcome, Invitation};
use crate::model::settings_and_audit::AuditEntry;
use crate::model::user::{NO_PASSWORD_HASH, User};

/// Replaces the user's older resets, and closes every way in that a lost phone could have. That can't wait until the
/// reset is used, which may be never. Returns the names of the API tokens that it revoked.
pub(crate) async fn begin_password_reset(
    conn: &mut Conn,
    id: UserId,
    reset: &Invitation,
    token: TokenHash,
    entry: &AuditEntry,
) -> QueryResult<Vec<String>> {
    in_transaction!(conn, async |conn| {
        let revoked_tokens = end_access(conn, id, NO_PASSWORD_HASH, reset.created_at).await?;
        invitations::insert(conn, reset, token).await?;

        audit::write_audit(conn, entry).await?;
        Ok(revoked_tokens)
    })
    .await
}

/// Sets the password, and turns off TOTP. Until now, TOTP has guarded the emailed "Forgot password?" link.
pub(super) async fn reset_credentials(
    conn: &mut Conn,
    id: UserId,
    accept: &AcceptInvitation<'_>,
) -> QueryResult<AcceptInvitationOutcome> {
    let user = users::lock_user(conn, id).await?.filter(|user| user.disabled_at.is_none());
    let Some(user) = user else { return Ok(AcceptInvitationOutcome::Gone) };

    end_access(conn, id, accept.password_hash, accept.now).await?;
    credentials::delete_totp(conn, id).await?;

    let password_hash = accept.password_hash.to_owned();
    Ok(AcceptInvitationOutcome::Done(Box::new(User { password_hash, ..user })))
}

/// Replaces the password, and removes the user's sessions, resets, passkeys, texted links, and API tokens. Returns the
/// tokens' names.
async fn end_access(
    conn: &mut Conn,
    id: UserId,
    password_hash: &str,
    now: Timestamp,
) -> QueryResult<Vec<String>> {
    users::set_password(conn, id, password_hash).await?;
    invitations::delete_resets(conn, id).await?;
    credentials::delete_passkeys(conn, id).await?;
    revoke_texted_links(conn, id, now).await?;
    api_tokens::delete_created_by(conn, id).await
}

async fn revoke_texted_links(conn: &mut Conn, id: UserId, now: Timestamp) -> QueryResult<()> {
    let Some(recipient) = recipients::id_by_user(conn, id).await? else { return Ok(()) };

    // Opening a link takes the same lock, so none can be opened in between.
    recipients::lock(conn, recipient).await?;
    links::revoke_for_recipient(conn, recipient, now).await.map(drop)
}
