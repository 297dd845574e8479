use actix_web::web::{Data, Json};
use deskbell_domain::Timestamp;
use deskbell_domain::contact_forms::FormSettings;
use deskbell_domain::team::bearer_token::FormKey;
use deskbell_http::Problem;
use serde::Serialize;
use serde_json::json;
use utoipa::ToSchema;

use crate::principal::CurrentUser;
use crate::state::AppState;

/// The status of contact forms.
#[derive(Serialize, ToSchema)]
pub(crate) struct ContactForms {
    /// Whether a URL accepts submissions.
    enabled: bool,
    /// The secret URL. It's returned only when it's created, because only its hash is stored.
    url: Option<String>,
    /// When a form last started a chat.
    last_submission_at: Option<Timestamp>,
    /// Whether the latest submission lost characters, because it wasn't in UTF-8 or the encoding that it declared.
    has_encoding_errors: bool,
}

/// Get the status of contact forms
#[utoipa::path(get, path = "/api/v1/contact-forms", operation_id = "get_contact_forms",
    responses((status = 200, description = "The status.", body = ContactForms))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<ContactForms>, Problem> {
    status(&state, None).await
}

async fn status(state: &AppState, url: Option<String>) -> Result<Json<ContactForms>, Problem> {
    Ok(Json(ContactForms {
        enabled: state.store.form_settings().await?.0.key_hash.is_some(),
        url,
        last_submission_at: state.store.last_submission_at().await?,
        has_encoding_errors: state.store.has_form_encoding_errors().await?,
    }))
}

pub(super) async fn set_key(
    state: &AppState,
    admin: &CurrentUser,
    key: Option<FormKey>,
) -> Result<Json<ContactForms>, Problem> {
    let (settings, version) = state.store.form_settings().await?;

    let action = if key.is_some() { "contact_forms.create_url" } else { "contact_forms.turn_off" };
    let entry = state.audit_entry(&admin.actor(), action, "settings:contact_forms", json!({}));
    let settings = FormSettings { key_hash: key.as_ref().map(|key| *key.hash().as_bytes()), ..settings };
    if !state.store.update_form_settings(&settings, version, &entry).await? {
        return Err(Problem::conflict(
            "settings_changed",
            "Someone else changed the URL. Reload and try again.",
        ));
    }

    let url = key
        .map(|key| format!("{}/forms/{}", state.site.chat_url.as_str().trim_end_matches('/'), key.reveal()));
    status(state, url).await
}
