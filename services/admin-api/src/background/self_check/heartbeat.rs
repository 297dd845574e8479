//! Pings an outside monitor while Deskbell works. The monitor notices the silence of a dead server.

use deskbell_doctor::Subject;

use super::bounded;
use crate::outbound_clients::describe_request_error;
use crate::state::AppState;

pub(super) async fn ping_if_healthy(app: &AppState) -> anyhow::Result<()> {
    let Some(url) = bounded(app.store.heartbeat_url()).await? else { return Ok(()) };
    let (state, _) = bounded(app.store.self_check_state()).await?;
    // Some networks never let a server reach its own public address.
    let was_reachable = state.has_worked.contains(Subject::PublicUrls.id());
    let is_chat_ready = app.site.doctor.is_chat_ready().await.unwrap_or(!was_reachable);
    if !is_chat_ready || state.has_unsent_alert || app.find_outage().await.is_some() {
        return Ok(());
    }

    let result = ping(app, &url).await;
    bounded(app.store.record_ping_outcome(&url, result.clone().err(), app.now())).await?;
    result.map_err(anyhow::Error::msg)
}

/// The error never contains the URL, which is a secret.
pub(crate) async fn ping(app: &AppState, url: &str) -> Result<(), String> {
    let url = app.outbound.guard.validate_url(url).map_err(|rejection| rejection.to_string())?;
    let status = app.outbound.http()?.get(url).send().await.map_err(describe_request_error)?.status();
    if !status.is_success() {
        return Err(format!("The monitor returned {}. Copy its ping URL again.", status.as_u16()));
    }
    Ok(())
}
