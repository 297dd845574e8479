use actix_web::web::{Data, Json};
use deskbell_domain::phone::names_a_number;
use deskbell_http::{JsonBody, Problem, RequestTrace};
use deskbell_live::hint;
use deskbell_store::model::site::{SiteChange, VersionedSite};
use serde_json::{Value, json};

use super::site_body::SiteBody;
use crate::access::AdminUser;
use crate::problems::store_problem;
use crate::state::AppState;
use crate::{audit, events};

/// Update widget settings
#[utoipa::path(put, path = "/api/v1/site", operation_id = "save_site", tag = "site", request_body = SiteBody,
    responses((status = 200, description = "The updated settings, including the new `version`.",
        body = SiteBody))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    trace: RequestTrace,
    JsonBody(body): JsonBody<SiteBody>,
) -> Result<Json<SiteBody>, Problem> {
    let wanted = VersionedSite::try_from(body)?;
    let before = state.store.site().await.map_err(store_problem)?;
    if before.version != wanted.version {
        return Err(changed_meanwhile());
    }
    if wanted.site.emergency_phone != before.site.emergency_phone {
        check_phone(&state, wanted.site.emergency_phone.as_deref()).await?;
    }
    let detail = audit::difference(&as_json(&before), &as_json(&wanted));
    let entry = audit::entry(&*state.clock, &admin.actor(), "site.update", "settings:site", detail);
    let event = events::settings_changed(&*state.clock, trace);
    let change = SiteChange {
        business_name: &wanted.business_name,
        site: &wanted.site,
        version: wanted.version,
        entry: &entry,
        event: &event,
        lease_until: state.lease_until(),
    };
    let saved = state.store.change_site(&change).await.map_err(store_problem)?;
    let version = saved.ok_or_else(changed_meanwhile)?;
    state.publish(event);
    hint::publish_settings_changed(&state.bus);
    Ok(Json(VersionedSite { version, ..wanted }.into()))
}

/// Rejects invalid numbers, so a typo isn't first discovered during an emergency.
async fn check_phone(state: &AppState, typed: Option<&str>) -> Result<(), Problem> {
    let Some(typed) = typed else { return Ok(()) };
    if names_a_number(typed, state.country().await?) {
        return Ok(());
    }
    let expected = "must be a valid phone number, such as (415) 555-2671";
    Err(Problem::invalid_field("/emergency_phone", expected))
}

fn changed_meanwhile() -> Problem {
    Problem::conflict("settings_changed", "Someone else changed these settings. Reload and try again.")
}

fn as_json(site: &VersionedSite) -> Value {
    json!({
        "business_name": site.business_name,
        "allowed_origins": site.site.allowed_origins,
        "emergency_phone": site.site.emergency_phone,
        "widget": site.site.widget,
    })
}
