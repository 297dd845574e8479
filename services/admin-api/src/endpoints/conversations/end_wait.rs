//! Marks the customer's last message as needing no answer, which stops the reminders.

use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_http::{Problem, QueryParams};
use deskbell_store::model::conversation::ConversationChange;
use serde::Deserialize;
use serde_json::json;
use utoipa::IntoParams;
use validator::Validate;

use super::changed;
use crate::access::CurrentUser;
use crate::state::AppState;
use crate::view::conversation::ConversationView;

#[derive(Deserialize, IntoParams, Validate)]
#[into_params(parameter_in = Query)]
pub(crate) struct EndWait {
    /// Number of the last message that you have read. If the customer has written another one since, nothing is changed.
    #[validate(range(min = 0))]
    seen: i64,
}

/// Say that a customer need not be answered
///
/// The conversation stays open; the customer waits again as soon as they write again.
#[utoipa::path(post, path = "/api/v1/conversations/{id}/end-wait", operation_id = "end_wait", tag = "conversations",
    params(("id" = Uuid, Path), EndWait), responses((status = 200, description = "The conversation, as it is now.", body = ConversationView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
    QueryParams(EndWait { seen }): QueryParams<EndWait>,
) -> Result<Json<ConversationView>, Problem> {
    changed::apply(&state, &user, *id, ConversationChange::EndWait { seen }, json!({})).await
}
