//! Creates the invited user, or carries out an admin's password reset.

use diesel::QueryResult;
use diesel::prelude::*;
use diesel::result::Error;

use super::password_reset::reset_credentials;
use super::team::users;
use super::{Conn, audit};
use crate::model::invitation::{AcceptInvitation, AcceptInvitationOutcome, DescribeAccepted, Invitation};
use crate::model::user::User;
use crate::run_query::RunQueryDsl;
use crate::schema::invitations as table;
use crate::schema::invitations::dsl;

/// Redeems an invitation or password reset. Only one concurrent caller succeeds.
pub(crate) async fn accept_invitation(
    conn: &mut Conn,
    accept: &AcceptInvitation<'_>,
    describe: &DescribeAccepted<'_>,
) -> QueryResult<AcceptInvitationOutcome> {
    let accepted = in_transaction!(conn, async |conn| {
        let valid = table::table
            .filter(dsl::token_hash.eq(accept.token.as_bytes().as_slice()))
            .filter(dsl::used_at.is_null())
            .filter(dsl::expires_at.gt(accept.now));
        let used: Option<Invitation> = diesel::update(valid)
            .set(dsl::used_at.eq(Some(accept.now)))
            .returning(Invitation::as_returning())
            .get_result(conn)
            .await
            .optional()?;
        let Some(invitation) = used else { return Ok(AcceptInvitationOutcome::Gone) };

        let user = match invitation.user_id {
            Some(id) => reset_credentials(conn, id, accept).await?,
            None => create_user(conn, &invitation, accept).await?,
        };
        if let AcceptInvitationOutcome::Done(user) = &user {
            audit::write_audit(conn, &describe(&invitation, user)).await?;
        }

        match user {
            AcceptInvitationOutcome::EmailTaken => Err(Error::RollbackTransaction),
            other => Ok(other),
        }
    })
    .await;

    match accepted {
        Err(Error::RollbackTransaction) => Ok(AcceptInvitationOutcome::EmailTaken),
        other => other,
    }
}

async fn create_user(
    conn: &mut Conn,
    invitation: &Invitation,
    accept: &AcceptInvitation<'_>,
) -> QueryResult<AcceptInvitationOutcome> {
    let user = User {
        id: accept.new_id,
        email: invitation.email.clone(),
        name: accept.name.unwrap_or(&invitation.name).to_owned(),
        role: invitation.role,
        password_hash: accept.password_hash.to_owned(),
        created_at: accept.now,
        disabled_at: None,
    };

    let added = users::insert(conn, &user).await?;
    Ok(if added {
        AcceptInvitationOutcome::Done(Box::new(user))
    } else {
        AcceptInvitationOutcome::EmailTaken
    })
}
