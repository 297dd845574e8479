use actix_web::web::{Data, Json};
use deskbell_http::Problem;

use super::answers_body::AnswersBody;
use crate::state::AppState;

/// Get auto-replies
#[utoipa::path(get, path = "/api/v1/auto-answers", operation_id = "show_auto_answers", tag = "conversations",
    responses((status = 200, description = "The current auto-replies.", body = AnswersBody))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<AnswersBody>, Problem> {
    Ok(Json(AnswersBody::read(&state).await?))
}
