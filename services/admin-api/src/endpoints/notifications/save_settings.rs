use actix_web::web::{Data, Json};
use deskbell_domain::settings::NotificationSettings;
use deskbell_events::admin::settings_changed;
use deskbell_http::{Problem, RequestTrace, StrictJsonBody};
use deskbell_live::hint;
use deskbell_store::model::settings_and_audit::{SettingsChange, VersionedSettings};
use serde_json::Value;

use super::settings_body::SettingsBody;
use crate::audit;
use crate::principal::{AdminUser, CurrentUser};
use crate::state::AppState;

/// Replace notification settings
///
/// Send the whole document. To change only some settings, use PATCH instead.
///
/// Omitting `time_zone`, `country`, `quiet_hours`, `opening_hours`, or `price_per_segment` **clears** it. Omitting
/// `customer_reply_after_s`, `other_scripts`, or `currency` resets it to its default. Read-only fields are ignored, so
/// that you can send back a document that you retrieved earlier.
#[utoipa::path(put, path = "/api/v1/notifications/settings", operation_id = "replace_notification_settings",
    request_body = SettingsBody,
    responses((status = 200, description = "The updated settings, including the new `version`.",
        body = SettingsBody))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    trace: RequestTrace,
    StrictJsonBody(body): StrictJsonBody<SettingsBody>,
) -> Result<Json<SettingsBody>, Problem> {
    let before = state.store.settings().await?;
    save(&state, &admin, trace, &before, body).await.map(Json)
}

/// Validates and saves a whole document, and returns it with its new version.
pub(super) async fn save(
    state: &AppState,
    admin: &CurrentUser,
    trace: RequestTrace,
    before: &VersionedSettings,
    mut body: SettingsBody,
) -> Result<SettingsBody, Problem> {
    let version = body.version;
    body.customer_texts.get_or_insert_with(|| before.settings.customer_texts.clone());
    body.require_text_consent.get_or_insert(before.settings.require_text_consent);
    body.mail_customers.get_or_insert(before.settings.mail_customers);
    body.acknowledge_texts.get_or_insert(before.settings.acknowledge_texts);
    body.hours_confirmed.get_or_insert(before.settings.hours_confirmed);
    let settings = NotificationSettings { routing: before.settings.routing.clone(), ..body.try_into()? };

    let version = change_settings(state, admin, trace, "settings.update", before, &settings, version).await?;
    Ok(SettingsBody::new(settings, version, state.site.default_country))
}

/// Saves the settings if the client's `version` matches `before`. Returns the new version.
pub(crate) async fn change_settings(
    state: &AppState,
    admin: &CurrentUser,
    trace: RequestTrace,
    action: &'static str,
    before: &VersionedSettings,
    settings: &NotificationSettings,
    version: i64,
) -> Result<i64, Problem> {
    if before.version != version {
        return Err(version_conflict(before.version));
    }

    let detail = audit::diff(&as_json(&before.settings), &as_json(settings));
    let entry = state.audit_entry(&admin.actor(), action, "settings:notifications", detail);
    let event = settings_changed(&*state.clock).traced(trace.traceparent()).into();
    let now = state.now();
    let lease_until = state.lease_until();
    let change = SettingsChange { settings, version, entry: &entry, event: &event, now, lease_until };
    let saved = state.store.update_settings(&change).await?;
    let version = saved.ok_or_else(|| version_conflict(version.saturating_add(1)))?;

    state.publish(event);
    hint::publish_settings_changed(&state.bus);
    Ok(version)
}

fn version_conflict(version: i64) -> Problem {
    Problem::conflict(
        "settings_changed",
        format!("Someone else changed these settings (version {version}). Reload and try again."),
    )
}

fn as_json(settings: &NotificationSettings) -> Value {
    serde_json::to_value(settings).expect("settings are plain JSON")
}
