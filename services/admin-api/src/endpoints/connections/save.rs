use actix_web::web::{Data, Json};
use deskbell_domain::connections::AfterChat;
use deskbell_http::{JsonBody, Problem};
use serde_json::json;

use super::show::{self, AfterChatBody};
use crate::access::AdminUser;
use crate::audit;
use crate::problems::{no_mail, store_problem};
use crate::state::AppState;

/// Update rating and transcript settings
#[utoipa::path(put, path = "/api/v1/after-chat", operation_id = "save_after_chat", tag = "connections",
    request_body = AfterChatBody,
    responses((status = 200, description = "The updated settings, including the new `version`.",
        body = AfterChatBody))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    JsonBody(body): JsonBody<AfterChatBody>,
) -> Result<Json<AfterChatBody>, Problem> {
    let AfterChatBody { version, ask_rating, review_url, customer_transcripts, copies_to, .. } = body;
    let new =
        AfterChat { ask_rating, review_url, customer_transcripts, copies_to }.checked().map_err(|error| {
            Problem::invalid_field(format!("/{}", error.field), format!("must be {}", error.expected))
        })?;
    let (old, _) = state.store.after_chat().await.map_err(store_problem)?;
    let has_new_address = new.copies_to.is_some() && new.copies_to != old.copies_to;
    if (has_new_address || (new.customer_transcripts && !old.customer_transcripts))
        && !state.courier.has_mail()
    {
        return Err(no_mail());
    }
    if has_new_address {
        admin.must_be_present(state.now())?;
    }
    let detail = audit::difference(&json!(old), &json!(new));
    let entry =
        audit::entry(&*state.clock, &admin.actor(), "after_chat.update", "settings:after_chat", detail);
    if !state.store.change_after_chat(&new, version, &entry).await.map_err(store_problem)? {
        return Err(Problem::conflict(
            "settings_changed",
            "Someone else changed these settings. Reload and try again.",
        ));
    }
    show::handle(state).await
}
