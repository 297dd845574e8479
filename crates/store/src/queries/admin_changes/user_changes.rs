//! Edits a user, and ends a disabled user's access and assignments.

use deskbell_domain::UserId;
use deskbell_domain::team::user::UserRole;
use diesel::QueryResult;
use diesel::prelude::*;

use super::chat_actions::staff_changes;
use super::team::users::{end_sessions, lock_admins, lock_user};
use super::team::{api_tokens, invitations, recipients};
use super::{Conn, audit, recipient_changes};
use crate::model::account::{EditUser, UserEditOutcome};
use crate::model::conversation::Assignee;
use crate::model::recipient::EditRecipient;
use crate::run_query::RunQueryDsl;
use crate::schema::users;

/// Locks all admins, so that concurrent edits cannot remove the last one. A former admin's unused invitations
/// are deleted. A disabled user is logged out, their API tokens are deleted, and their conversations are released.
pub(crate) async fn edit_team_member(
    conn: &mut Conn,
    id: UserId,
    edit: &EditUser<'_>,
    edit_recipient: Option<&EditRecipient<'_>>,
) -> QueryResult<UserEditOutcome> {
    in_transaction!(conn, async |conn| {
        let admins = lock_admins(conn).await?;
        let Some(mut user) = lock_user(conn, id).await? else { return Ok(UserEditOutcome::NotFound) };

        let was_disabled = user.disabled_at.is_some();
        let entry = edit(&mut user);
        let is_active_admin = user.role == UserRole::Admin && user.disabled_at.is_none();
        if !is_active_admin && admins == [id] {
            return Ok(UserEditOutcome::LastAdmin);
        }

        diesel::update(users::table.filter(users::id.eq(id)))
            .set((
                users::name.eq(&user.name),
                users::role.eq(user.role),
                users::disabled_at.eq(user.disabled_at),
            ))
            .execute(conn)
            .await?;

        if !is_active_admin {
            invitations::delete_created_by(conn, id).await?;
        }
        // Someone disabled by an earlier release may still have tokens, which enabling them would revive.
        if was_disabled || user.disabled_at.is_some() {
            api_tokens::delete_created_by(conn, id).await?;
        }
        if user.disabled_at.is_some() {
            end_sessions(conn, id).await?;
            invitations::delete_resets(conn, id).await?;
            staff_changes::release_all(conn, Assignee::User(id), entry.at).await?;
        }

        if let (Some(edit), Some(recipient)) = (edit_recipient, recipients::id_by_user(conn, id).await?) {
            recipient_changes::edit_locked_recipient(conn, recipient, edit, entry.at).await?;
        }

        audit::write_audit(conn, &entry).await?;
        Ok(UserEditOutcome::Done(Box::new(user)))
    })
    .await
}
