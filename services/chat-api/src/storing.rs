//! The last steps for every message: await the commit, notify live connections, acknowledge.

use actix_web::http::StatusCode;
use deskbell_domain::MessageId;
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::conversation::Message;
use deskbell_store::{IngestError, Ingested};
use tokio::time::timeout;

use crate::problems::{STORAGE_TIMEOUT, not_stored, read, storage_timeout};
use crate::state::AppState;

pub(crate) struct Stored {
    pub(crate) message: Message,
    /// 201 when this request stored it, 200 when an earlier one had.
    pub(crate) status: StatusCode,
}

/// Awaits the writer, with a timeout. Refunds the emergency count unless the message is new.
pub(crate) async fn stored(
    state: &AppState,
    emergency: Option<MessageId>,
    outcome: impl Future<Output = Result<Ingested, IngestError>>,
) -> Result<Stored, Problem> {
    let stored = written(state, outcome).await;
    let is_new = stored.as_ref().is_ok_and(|stored| stored.status == StatusCode::CREATED);
    if let Some(message_id) = emergency.filter(|_| !is_new) {
        read(state.store.discount_emergency(message_id)).await?;
    }
    if let (Some(_), Ok(Stored { message, .. })) = (emergency, &stored) {
        // Makes the customer's windows show that phones are ringing.
        hint::publish_activity(&state.bus, message.conversation_id, ConversationActivity::Changed);
    }
    stored
}

async fn written(
    state: &AppState,
    outcome: impl Future<Output = Result<Ingested, IngestError>>,
) -> Result<Stored, Problem> {
    let ingested = timeout(STORAGE_TIMEOUT, outcome).await.map_err(|_elapsed| storage_timeout())?;
    let ingested = ingested.map_err(not_stored)?;
    let (Ingested::Created(message) | Ingested::Repeated(message)) = &ingested;
    if message.by_text.is_none() {
        state.note_visit(message.conversation_id);
    }
    match ingested {
        Ingested::Created(message) => {
            state.live.rooms.publish(&message);
            hint::publish_activity(
                &state.bus,
                message.conversation_id,
                ConversationActivity::Message { seq: message.seq },
            );
            Ok(Stored { message, status: StatusCode::CREATED })
        }
        Ingested::Repeated(message) => Ok(Stored { message, status: StatusCode::OK }),
    }
}
