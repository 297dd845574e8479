//! The current user's push notification devices and text delay.

pub(crate) mod edit;
pub(crate) mod note_shown;
pub(crate) mod remove_device;
pub(crate) mod save_device;
pub(crate) mod show;
pub(crate) mod test;

use deskbell_domain::people::device::Device;
use deskbell_domain::people::recipient::Recipient;
use deskbell_http::Problem;
use deskbell_store::model::admin::AuditEntry;
use serde_json::json;

use crate::access::CurrentUser;
use crate::audit;
use crate::problems::store_problem;
use crate::state::AppState;

async fn own_recipient(state: &AppState, user: &CurrentUser) -> Result<Recipient, Problem> {
    let own = state.store.recipient_of(user.id).await.map_err(store_problem)?;
    own.ok_or_else(|| {
        Problem::conflict("no_recipient", "ask an admin to link your phone number to your account")
    })
}

fn about_device(state: &AppState, user: &CurrentUser, action: &'static str, device: &Device) -> AuditEntry {
    audit::entry(
        &*state.clock,
        &user.actor(),
        action,
        audit::of_user(user.id),
        json!({ "name": device.name }),
    )
}
