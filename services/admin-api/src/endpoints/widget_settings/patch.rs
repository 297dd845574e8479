use actix_web::web::{Data, Json};
use deskbell_http::{MergePatch, Problem, RequestTrace, StrictJsonBody};

use super::body::WidgetSettingsBody;
use super::save::save;
use crate::principal::AdminUser;
use crate::state::AppState;

type WidgetSettingsPatch = MergePatch<WidgetSettingsBody>;

/// Update widget settings
///
/// The body is a JSON merge patch (RFC 7396), sent as `application/json` or `application/merge-patch+json`. Omitted
/// fields are unchanged, objects are merged, and null clears an optional field. Arrays are replaced, so list every
/// allowed website.
///
/// `version` is optional. If you send it and the settings have changed since, the request returns 409.
#[utoipa::path(patch, path = "/api/v1/site", operation_id = "patch_widget_settings",
    request_body(content = WidgetSettingsPatch, example = json!({"allowed_origins": ["https://www.example.com"]})),
    responses((status = 200, description = "The updated settings, including the new `version`.",
        body = WidgetSettingsBody))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    trace: RequestTrace,
    StrictJsonBody(patch): StrictJsonBody<WidgetSettingsPatch>,
) -> Result<Json<WidgetSettingsBody>, Problem> {
    let read_and_save = async || {
        let before = state.store.widget_settings().await?;
        let patched = patch.apply(&before.clone().into())?;
        save(&state, &admin, trace, &before, patched).await
    };
    patch.retry_conflicts(read_and_save).await.map(Json)
}
