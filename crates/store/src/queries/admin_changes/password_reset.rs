//! An admin's password reset, which locks out whoever has the user's phone.

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{Timestamp, UserId};
use diesel::QueryResult;

use super::team::{api_tokens, credentials, invitations, recipients, users};
use super::{Conn, audit, links};
use crate::model::invitation::{AcceptInvitation, AcceptInvitationOutcome, Invitation};
use crate::model::settings_and_audit::AuditEntry;
use crate::model::user::User;

/// Replaces the user's older resets, and ends their sessions, push notifications, and texted links. That can't wait
/// until the reset is used, which may be tomorrow.
pub(crate) async fn begin_password_reset(
    conn: &mut Conn,
    id: UserId,
    reset: &Invitation,
    token: TokenHash,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        invitations::delete_resets(conn, id).await?;
        invitations::insert(conn, reset, token).await?;

        users::end_sessions(conn, id).await?;
        revoke_texted_links(conn, id, reset.created_at).await?;

        audit::write_audit(conn, entry).await
    })
    .await
}

/// Sets the password, and removes every other way in that a lost phone could have: sessions, TOTP, recovery codes,
/// passkeys, API tokens, and texted links.
pub(super) async fn reset_credentials(
    conn: &mut Conn,
    id: UserId,
    accept: &AcceptInvitation<'_>,
) -> QueryResult<AcceptInvitationOutcome> {
    let user = users::lock_user(conn, id).await?.filter(|user| user.disabled_at.is_none());
    let Some(user) = user else { return Ok(AcceptInvitationOutcome::Gone) };

    users::set_password(conn, id, accept.password_hash).await?;
    invitations::delete_resets(conn, id).await?;
    credentials::delete_all(conn, id).await?;
    api_tokens::delete_created_by(conn, id).await?;
    revoke_texted_links(conn, id, accept.now).await?;

    let password_hash = accept.password_hash.to_owned();
    Ok(AcceptInvitationOutcome::Done(Box::new(User { password_hash, ..user })))
}

async fn revoke_texted_links(conn: &mut Conn, id: UserId, now: Timestamp) -> QueryResult<()> {
    let Some(recipient) = recipients::id_by_user(conn, id).await? else { return Ok(()) };

    // Opening a link takes the same lock, so none can be opened in between.
    recipients::lock(conn, recipient).await?;
    links::revoke_for_recipient(conn, recipient, now).await.map(drop)
}
