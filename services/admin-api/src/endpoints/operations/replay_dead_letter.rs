use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::DeadLetterId;
use deskbell_http::Problem;
use serde_json::json;

use crate::principal::AdminUser;
use crate::state::AppState;

/// Retry a failed event
#[utoipa::path(post, path = "/api/v1/dead-letters/{id}/replay", operation_id = "replay_dead_letter",
    params(("id" = Uuid, Path)), responses((status = 202, description = "The event is queued."))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    id: Path<DeadLetterId>,
) -> Result<HttpResponse, Problem> {
    let letter = state.store.dead_letter(*id).await?;
    let letter = letter.ok_or_else(no_such_dead_letter)?;

    let event = letter.to_replay().map_err(|reason| Problem::conflict("not_replayable", reason))?;

    let detail = json!({ "event_id": event.id, "name": event.name });
    let entry = state.audit_entry(&admin.actor(), "dead_letter.replay", audit_target(*id), detail);
    if !state.store.replay_dead_letter(&letter, &event, &entry).await? {
        return Err(Problem::conflict("already_replayed", "this event has already been retried"));
    }

    state.publish(event);
    Ok(HttpResponse::Accepted().finish())
}

pub(super) fn audit_target(id: DeadLetterId) -> String {
    format!("dead_letter:{id}")
}

pub(super) fn no_such_dead_letter() -> Problem {
    Problem::not_found("failed event not found")
}
