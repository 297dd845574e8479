use actix_web::web::{Data, Json};
use deskbell_http::{MergePatch, Problem, RequestTrace, StrictJsonBody};

use super::save_settings::save;
use super::settings_body::SettingsBody;
use crate::principal::AdminUser;
use crate::state::AppState;

type SettingsPatch = MergePatch<SettingsBody>;

/// Update notification settings
///
/// The body is a JSON merge patch (RFC 7396), sent as `application/json` or `application/merge-patch+json`. Omitted
/// fields are unchanged, objects are merged, arrays are replaced, and null clears an optional field, such as
/// `quiet_hours`. An unknown field, or a change to a read-only one, returns 422.
///
/// `version` is optional. If you send it and the settings have changed since, the request returns 409.
#[utoipa::path(patch, path = "/api/v1/notifications/settings", operation_id = "update_notification_settings",
    // Some client generators fail on a body with two content types, so the other one is only in the description.
    request_body(content = SettingsPatch, example = json!({"types": ["new_chat", "urgent_chat", "offline_hours"]})),
    responses((status = 200, description = "The updated settings, including the new `version`.",
        body = SettingsBody))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    trace: RequestTrace,
    StrictJsonBody(patch): StrictJsonBody<SettingsPatch>,
) -> Result<Json<SettingsBody>, Problem> {
    let read_and_save = async || {
        let before = state.store.settings().await?;
        let current = SettingsBody::new(before.settings.clone(), before.version, state.site.default_country);

        let patched = patch.apply(&current)?;
        patched.check_read_only_fields(&current)?;
        save(&state, &admin, trace, &before, patched).await
    };
    patch.retry_conflicts(read_and_save).await.map(Json)
}
