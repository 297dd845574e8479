use actix_web::ResponseError as _;
use actix_web::http::StatusCode;
use actix_web::web::{Data, Json};
use deskbell_http::{JsonBody, MergePatch, Problem, RequestTrace};

use super::save_settings::save;
use super::settings_body::SettingsBody;
use crate::principal::AdminUser;
use crate::state::AppState;

/// How often a patch without a `version` is applied again because someone else saved first.
const RETRIES_MAX: usize = 5;

/// Change some notification settings
///
/// The body is a JSON merge patch (RFC 7396) of the `NotificationSettings` schema. Omitted fields are unchanged,
/// objects are merged, arrays are replaced, and null clears an optional field, such as `quiet_hours`.
///
/// `version` is optional. If you send it and the settings have changed since, the request returns 409.
#[utoipa::path(patch, path = "/api/v1/notifications/settings", operation_id = "patch_settings", tag = "notifications",
    request_body(content(
        (Object = "application/merge-patch+json", example = json!({"types": ["new_chat", "urgent_chat"]})),
        (Object = "application/json", example = json!({"types": ["new_chat", "urgent_chat"]})),
    )),
    responses((status = 200, description = "The updated settings, including the new `version`.",
        body = SettingsBody))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    trace: RequestTrace,
    JsonBody(patch): JsonBody<MergePatch>,
) -> Result<Json<SettingsBody>, Problem> {
    let mut retries_left = if patch.has("version") { 0 } else { RETRIES_MAX };
    loop {
        let before = state.store.settings().await?;
        let current = SettingsBody::new(before.settings.clone(), before.version, state.site.default_country);

        match save(&state, &admin, trace, &before, patch.apply(&current)?).await {
            Err(problem) if problem.status_code() == StatusCode::CONFLICT && retries_left > 0 => {
                retries_left -= 1;
            }
            result => return result.map(Json),
        }
    }
}
