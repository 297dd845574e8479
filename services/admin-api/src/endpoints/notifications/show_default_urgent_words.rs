use actix_web::web::Json;
use deskbell_domain::conversations::urgency::UrgentWords;

/// Show the urgent words that Deskbell brings along
///
/// By language. For whoever has changed theirs and wants to go back.
#[utoipa::path(get, path = "/api/v1/notifications/default-urgent-words", operation_id = "show_default_urgent_words",
    tag = "notifications",
    responses((status = 200, description = "Words and phrases, by language.", body = BTreeMap<String, Vec<String>>))
)]
pub(crate) async fn handle() -> Json<UrgentWords> {
    Json(UrgentWords::default())
}
