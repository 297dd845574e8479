//! This service's error responses, and the mapping from store errors.

use std::time::Duration;

use actix_web::http::StatusCode;
use deskbell_http::Problem;
use deskbell_store::{IngestError, StoreError, StoreResult};
use tokio::time::timeout;

/// How long a request waits for the database. A message may still be stored after a timeout, so clients retry
/// with the same `client_message_id`.
pub(crate) const STORAGE_TIMEOUT: Duration = Duration::from_secs(4);

pub(crate) const CONVERSATION_EXPIRED: &str = "conversation_expired";

const RETRY_AFTER: Duration = Duration::from_secs(2);

/// The same 404 for an unknown conversation and for a wrong token.
pub(crate) fn conversation_not_found() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "conversation_not_found", "Chat not found")
        .with_detail("no chat matches this ID and visitor token")
}

/// The same 404 for an expired, truncated, revoked or unknown link.
pub(crate) fn link_not_found() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "link_not_found", "Invalid or expired link")
        .with_detail("use the link in your most recent text, or start a new chat")
}

pub(crate) fn ingest_problem(error: IngestError) -> Problem {
    match error {
        IngestError::NotFound => conversation_not_found(),
        IngestError::Conflict => Problem::conflict(
            "client_message_id_conflict",
            "this client_message_id was already used for a different message or visitor token; to retry \
             safely, generate your own visitor_token and send it with every attempt",
        ),
        IngestError::Expired => Problem::conflict(
            CONVERSATION_EXPIRED,
            "this chat has expired; start a new chat with the same message",
        ),
        IngestError::Overloaded => Problem::new(StatusCode::SERVICE_UNAVAILABLE, "overloaded", "Server busy")
            .with_detail("resend the same message in a moment")
            .with_retry_after(RETRY_AFTER),
        IngestError::Unavailable(cause) => storage_unavailable(cause),
    }
}

pub(crate) fn storage_timeout() -> Problem {
    storage_unavailable(format!("timed out after {} s", STORAGE_TIMEOUT.as_secs()))
}

/// Runs a query with [`STORAGE_TIMEOUT`]: 503 if the database is unavailable, a bare 500 for other errors.
pub(crate) async fn run_query<T>(query: impl Future<Output = StoreResult<T>>) -> Result<T, Problem> {
    let result = timeout(STORAGE_TIMEOUT, query).await.map_err(|_elapsed| storage_timeout())?;
    result.map_err(store_problem)
}

pub(crate) fn store_problem(error: StoreError) -> Problem {
    match error {
        StoreError::Unavailable(cause) => storage_unavailable(cause),
        unexpected => Problem::internal(unexpected),
    }
}

fn storage_unavailable(cause: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> Problem {
    Problem::new(StatusCode::SERVICE_UNAVAILABLE, "storage_unavailable", "Database unavailable")
        .with_detail("retry the same request in a moment")
        .with_retry_after(RETRY_AFTER)
        .with_cause(cause)
}
