use actix_web::web::{Data, Json};
use deskbell_domain::phone::contains_valid_number;
use deskbell_events::admin::settings_changed;
use deskbell_http::{JsonBody, Problem, RequestTrace};
use deskbell_live::hint;
use deskbell_store::model::widget_settings::{VersionedWidgetSettings, WidgetSettingsChange};
use serde_json::{Value, json};

use super::body::WidgetSettingsBody;
use crate::audit;
use crate::principal::{AdminUser, CurrentUser};
use crate::state::AppState;

/// Replace widget settings
///
/// Send the whole document. Omitted fields, such as `emergency_phone`, are reset. To change only some, use PATCH.
#[utoipa::path(put, path = "/api/v1/site", operation_id = "update_widget_settings",
    request_body = WidgetSettingsBody,
    responses((status = 200, description = "The updated settings, including the new `version`.",
        body = WidgetSettingsBody))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    trace: RequestTrace,
    JsonBody(body): JsonBody<WidgetSettingsBody>,
) -> Result<Json<WidgetSettingsBody>, Problem> {
    let before = state.store.widget_settings().await?;
    save(&state, &admin, trace, &before, body).await.map(Json)
}

pub(super) async fn save(
    state: &AppState,
    admin: &CurrentUser,
    trace: RequestTrace,
    before: &VersionedWidgetSettings,
    body: WidgetSettingsBody,
) -> Result<WidgetSettingsBody, Problem> {
    let requested = VersionedWidgetSettings::try_from(body)?;
    if before.version != requested.version {
        return Err(version_conflict());
    }
    if requested.settings.emergency_phone != before.settings.emergency_phone {
        check_phone(state, requested.settings.emergency_phone.as_deref()).await?;
    }

    let detail = audit::diff(&as_json(before), &as_json(&requested));
    let entry = state.audit_entry(&admin.actor(), "site.update", "settings:site", detail);
    let event = settings_changed(&*state.clock).traced(trace.traceparent()).into();
    let change = WidgetSettingsChange {
        business_name: &requested.business_name,
        settings: &requested.settings,
        version: requested.version,
        entry: &entry,
        event: &event,
        lease_until: state.lease_until(),
    };
    let saved = state.store.update_widget_settings(&change).await?;
    let version = saved.ok_or_else(version_conflict)?;

    state.publish(event);
    hint::publish_settings_changed(&state.bus);
    Ok(VersionedWidgetSettings { version, ..requested }.into())
}

/// Rejects invalid numbers, so a typo isn't first discovered during an emergency.
async fn check_phone(state: &AppState, input: Option<&str>) -> Result<(), Problem> {
    let Some(input) = input else { return Ok(()) };
    if contains_valid_number(input, state.country().await?) {
        return Ok(());
    }
    let expected = "must be a valid phone number, such as (415) 555-2671";
    Err(Problem::invalid_field("/emergency_phone", expected))
}

fn version_conflict() -> Problem {
    Problem::conflict("settings_changed", "Someone else changed these settings. Reload and try again.")
}

fn as_json(site: &VersionedWidgetSettings) -> Value {
    json!({
        "business_name": site.business_name,
        "allowed_origins": site.settings.allowed_origins,
        "emergency_phone": site.settings.emergency_phone,
        "widget": site.settings.widget,
    })
}
