use actix_web::web::Json;
use deskbell_domain::urgent_keywords::UrgentKeywords;

/// Get default urgent keywords
///
/// Returns the built-in keywords for each language. Use them to restore the defaults.
#[utoipa::path(get, path = "/api/v1/notifications/default-urgent-keywords", operation_id = "get_default_urgent_keywords",
    responses((status = 200, description = "Keywords and phrases, by language.",
        body = BTreeMap<String, Vec<String>>))
)]
pub(crate) async fn handle() -> Json<UrgentKeywords> {
    Json(UrgentKeywords::default())
}
