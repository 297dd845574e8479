//! The current user's push notification devices and text delay.

mod body;
pub(crate) mod edit_preferences;
pub(crate) mod record_shown;
pub(crate) mod remove_device;
pub(crate) mod save_device;
pub(crate) mod send_test;
pub(crate) mod show;

use deskbell_domain::team::push_device::Device;
use deskbell_domain::team::recipient::Recipient;
use deskbell_http::Problem;
use deskbell_store::model::settings_and_audit::AuditEntry;
use serde_json::json;

use crate::audit;
use crate::principal::CurrentUser;
use crate::state::AppState;

async fn own_recipient(state: &AppState, user: &CurrentUser) -> Result<Recipient, Problem> {
    let own = state.store.recipient_for_user(user.id).await?;
    own.ok_or_else(|| {
        Problem::conflict("no_recipient", "ask an admin to link your phone number to your account")
    })
}

fn device_audit_entry(
    state: &AppState,
    user: &CurrentUser,
    action: &'static str,
    device: &Device,
) -> AuditEntry {
    state.audit_entry(&user.actor(), action, audit::user_target(user.id), json!({ "name": device.name }))
}
