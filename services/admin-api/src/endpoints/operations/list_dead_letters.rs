use actix_web::web::{Data, Json};
use deskbell_domain::{DeadLetterId, EventId, Timestamp};
use deskbell_http::Problem;
use deskbell_store::model::event;
use serde::Serialize;
use utoipa::ToSchema;

use crate::problems::store_problem;
use crate::state::AppState;

const SHOWN_MAX: i64 = 200;

/// The latest of them.
#[derive(Serialize, ToSchema)]
pub(crate) struct DeadLetters {
    dead_letters: Vec<DeadLetter>,
}

/// A message that could not be handled.
#[derive(Serialize, ToSchema)]
struct DeadLetter {
    id: DeadLetterId,
    received_at: Timestamp,
    /// If it could be read.
    event_id: Option<EventId>,
    /// The event's name, as the broker knew it.
    name: String,
    /// Why it could not be handled.
    reason: String,
    size_bytes: usize,
}

/// List dead letters
#[utoipa::path(get, path = "/api/v1/dead-letters", operation_id = "list_dead_letters", tag = "operations",
    responses((status = 200, description = "Those that were not replayed, newest first; at most 200.", body = DeadLetters))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<DeadLetters>, Problem> {
    let letters = state.store.dead_letters(SHOWN_MAX).await.map_err(store_problem)?;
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
