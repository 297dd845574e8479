//! What every change has in common: it's confirmed, audited, and announced to the admins.

use std::time::Duration;

use deskbell_domain::team::user::UserRole;
use deskbell_http::Problem;
use futures_util::future::join_all;
use serde::Serialize;
use serde_json::Value;
use utoipa::ToSchema;

use super::twilio_account::release_dropped_numbers;
use crate::connections::{Edit, Provider};
use crate::outbound_clients::send_email;
use crate::principal::CurrentUser;
use crate::state::AppState;

const USERS_MAX: i64 = 1_000;
/// Short, because the email server may be the one that's being replaced.
const ANNOUNCE_TIMEOUT: Duration = Duration::from_secs(5);

/// A saved change. Deskbell restarts to apply it.
#[derive(Serialize, ToSchema)]
pub(crate) struct ConnectionChange {
    /// The change is in effect once `GET /api/v1/connections` returns this revision.
    revision: u32,
    /// Something that you need to finish in the Twilio Console.
    warning: Option<String>,
}

pub(super) struct Description {
    pub(super) action: &'static str,
    pub(super) detail: Value,
    /// Follows the admin's name in a sentence.
    pub(super) summary: &'static str,
}

pub(super) fn begin<'a>(
    state: &'a AppState,
    admin: &CurrentUser,
    provider: Provider,
) -> Result<Edit<'a>, Problem> {
    admin.require_recent_auth(state.now())?;
    state.limits.connection_changes.check(&())?;
    state.connections.edit(provider)
}

pub(super) async fn save(
    state: &AppState,
    admin: &CurrentUser,
    mut edit: Edit<'_>,
    description: Description,
) -> Result<ConnectionChange, Problem> {
    let Description { action, detail, summary } = description;

    // Both come first, so that a client can't avoid them by disconnecting.
    let entry = state.audit_entry(&admin.actor(), action, "settings:connections", detail);
    state.store.write_audit(&entry).await?;
    announce(state, &format!("{} {summary}", admin.email)).await?;

    edit.draft.revision = edit.draft.revision.wrapping_add(1);
    let _restarts_when_dropped = edit.write().await?;
    let warning = release_dropped_numbers(state, &edit).await?;
    Ok(ConnectionChange { revision: edit.draft.revision, warning })
}

/// Uses the email server from before the change.
async fn announce(state: &AppState, subject: &str) -> Result<(), Problem> {
    let Some(Ok(mailer)) = &state.outbound.mailer else { return Ok(()) };
    let body =
        format!("{subject}.\n\nIf you didn't expect this, review it at {}/twilio-and-email", state.site.url);
    let users = state.store.users(USERS_MAX).await?;
    let admins = users.iter().filter(|user| user.role == UserRole::Admin && user.disabled_at.is_none());
    let emails =
        join_all(admins.map(|admin| send_email(&*state.clock, mailer, &admin.email, subject, &body)));
    let results = tokio::time::timeout(ANNOUNCE_TIMEOUT, emails).await;
    if !results.is_ok_and(|results| results.iter().all(Result::is_ok)) {
        tracing::warn!("couldn't email every admin about the change to the Twilio or email settings");
    }
    Ok(())
}

pub(super) fn not_connected() -> Problem {
    Problem::conflict("not_connected", "This account isn't connected. Reload the page.")
}
