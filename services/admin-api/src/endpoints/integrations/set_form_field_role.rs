use actix_web::web::{Data, Json};
use deskbell_domain::contact_forms::{CHOSEN_ROLES_MAX, ChosenRole, FieldRole};
use deskbell_domain::text::line::single_line;
use deskbell_http::{JsonBody, Problem};
use serde::Deserialize;
use serde_json::json;
use utoipa::ToSchema;
use validator::Validate;

use super::list_form_fields::{self, FormFields};
use crate::principal::AdminUser;
use crate::state::AppState;

/// The role to give a contact form field. Omit `role` to let Deskbell guess again.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct FormFieldRole {
    /// The field's `key`.
    #[validate(length(min = 1, max = 2000))]
    key: String,
    role: Option<FieldRole>,
    /// Required for `consent`: the wording next to the checkbox. Sending it confirms that the checkbox is optional,
    /// starts unchecked, and is about texts.
    #[validate(length(max = 1000))]
    consent_label: Option<String>,
}

/// Set a contact form field's role
///
/// Applies to new submissions.
#[utoipa::path(put, path = "/api/v1/contact-forms/fields", operation_id = "set_contact_form_field_role",
    request_body = FormFieldRole, responses((status = 200, description = "The updated fields.", body = FormFields))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    JsonBody(FormFieldRole { key, role, consent_label }): JsonBody<FormFieldRole>,
) -> Result<Json<FormFields>, Problem> {
    if key.contains('\0') {
        return Err(Problem::invalid_field("/key", "Use a key from the list of fields."));
    }

    let label: String = single_line(&consent_label.unwrap_or_default()).collect();
    let consent_label = (role == Some(FieldRole::Consent)).then(|| label.trim().to_owned());
    if consent_label.as_ref().is_some_and(|label| !label.contains(char::is_alphabetic)) {
        return Err(Problem::invalid_field("/consent_label", "Enter the wording next to the checkbox."));
    }

    let detail = json!({ "field": key.splitn(3, '/').last(), "role": role, "consent_label": consent_label });
    let entry = state.audit_entry(&admin.actor(), "contact_forms.set_role", "settings:contact_forms", detail);

    let (mut settings, version) = state.store.form_settings().await?;
    match role {
        Some(role) => settings.roles.insert(key, ChosenRole { role, consent_label }),
        None => settings.roles.remove(&key),
    };
    if settings.roles.len() > CHOSEN_ROLES_MAX {
        return Err(Problem::invalid(format!("You can choose roles for up to {CHOSEN_ROLES_MAX} fields.")));
    }

    if !state.store.update_form_settings(&settings, version, &entry).await? {
        return Err(Problem::conflict("settings_changed", "Someone else changed these settings. Try again."));
    }

    list_form_fields::handle(state).await
}
