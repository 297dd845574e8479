use actix_web::web::{Data, Json};
use deskbell_domain::{DeadLetterId, EventId, Timestamp};
use deskbell_http::Problem;
use deskbell_store::model::event;
use serde::Serialize;
use utoipa::ToSchema;

use crate::state::AppState;

const RESULTS_MAX: i64 = 200;

/// The most recent failed events.
#[derive(Serialize, ToSchema)]
pub(crate) struct DeadLetters {
    dead_letters: Vec<DeadLetter>,
}

/// An event that couldn't be processed.
#[derive(Serialize, ToSchema)]
struct DeadLetter {
    id: DeadLetterId,
    received_at: Timestamp,
    /// The ID of the event, if it could be parsed. Without one, the event can't be retried.
    event_id: Option<EventId>,
    /// The event name reported by the message broker.
    name: String,
    /// Why the event couldn't be processed.
    reason: String,
    size_bytes: usize,
}

/// List failed events
#[utoipa::path(get, path = "/api/v1/dead-letters", operation_id = "list_dead_letters",
    responses((status = 200, description = "Up to 200 failed events that haven't been retried, newest first.",
        body = DeadLetters))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<DeadLetters>, Problem> {
    let letters = state.store.dead_letters(RESULTS_MAX).await?;
    Ok(Json(DeadLetters { dead_letters: letters.into_iter().map(DeadLetter::from).collect() }))
}

impl From<event::DeadLetter> for DeadLetter {
    fn from(letter: event::DeadLetter) -> Self {
        Self {
            id: letter.id,
            received_at: letter.received_at,
            event_id: letter.event_id,
            name: letter.name,
            reason: letter.reason,
            size_bytes: letter.payload.len(),
        }
    }
}
