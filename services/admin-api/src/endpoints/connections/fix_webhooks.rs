use actix_web::web::{Data, Json};
use deskbell_doctor::{Doctor, Status, Subject};
use deskbell_http::Problem;
use serde::Serialize;
use serde_json::json;
use utoipa::ToSchema;

use super::twilio_account::release_dropped_numbers;
use crate::connections::Provider;
use crate::principal::AdminUser;
use crate::state::AppState;

/// The result of setting Twilio's webhooks.
#[derive(Serialize, ToSchema)]
pub(crate) struct TwilioWebhooksSet {
    /// Something that you need to finish in the Twilio Console.
    warning: Option<String>,
}

/// Set Twilio's webhooks
///
/// Points your numbers to Deskbell. Another system's webhooks are replaced only if you agreed when connecting.
#[utoipa::path(post, path = "/api/v1/connections/twilio/webhooks", operation_id = "fix_twilio_webhooks",
    responses((status = 200, description = "The webhooks are set.", body = TwilioWebhooksSet))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
) -> Result<Json<TwilioWebhooksSet>, Problem> {
    admin.require_recent_auth(state.now())?;
    state.limits.connection_changes.check(&())?;
    let connections = &state.connections;
    let edit =
        connections.is_editable(Provider::Twilio).then(|| connections.edit(Provider::Twilio)).transpose()?;
    let doctor = &state.site.doctor;
    if doctor.may_lack_credentials() {
        return Err(failure("only sms-notifier has the credentials, so run `deskbell doctor --fix` there"));
    }

    let latest = connections.settings.clone().with_connections(connections.saved());
    let changes = Doctor::new(&latest).fix_webhooks().await.map_err(|reason| failure(&reason))?;
    if changes.iter().any(|change| change.status == Status::Ok) {
        let entry = state.audit_entry(&admin.actor(), "twilio.webhooks", "settings:connections", json!({}));
        state.store.write_audit(&entry).await?;
    }
    let unfinished =
        changes.iter().find(|change| change.status == Status::Warning).map(|change| change.title.clone());
    // A shared Messaging Service can still discard the number's texts.
    let texts =
        doctor.check_numbers().await.into_iter().filter(|check| check.subject == Subject::IncomingTexts);
    if let Some(failed) = changes.into_iter().chain(texts).find(|check| check.status == Status::Failed) {
        return Err(failure(&failed.title));
    }
    let Some(mut edit) = edit else { return Ok(Json(TwilioWebhooksSet { warning: None })) };

    let notifier_url = &connections.settings.public.notifier_url;
    edit.draft.former_twilio = edit.draft.receive_only_numbers().cloned().collect();
    edit.draft.previous_twilio = None;
    if let Some(connection) = &mut edit.draft.twilio {
        connection.is_takeover_pending = false;
        connection.notifier_url.clone_from(notifier_url);
    }
    if unfinished.is_none() {
        for connection in &mut edit.draft.former_twilio {
            connection.notifier_url.clone_from(notifier_url);
        }
    }
    edit.write().await?;

    let unreleased = release_dropped_numbers(&state, &edit).await?;
    let unfinished = unfinished.map(|problem| format!("A former number needs attention: {problem}."));
    Ok(Json(TwilioWebhooksSet { warning: unreleased.or(unfinished) }))
}

fn failure(reason: &str) -> Problem {
    Problem::conflict("webhooks_not_set", format!("Twilio's webhooks aren't set up: {reason}."))
}
