//! API tokens for the business's own integrations.

pub(crate) mod add;
pub(crate) mod list;
pub(crate) mod remove;

use deskbell_store::model::integration::ApiToken;
use deskbell_store::model::settings_and_audit::AuditEntry;
use serde_json::json;

use crate::audit::Actor;
use crate::state::AppState;

fn audit_entry(state: &AppState, actor: &Actor, action: &'static str, token: &ApiToken) -> AuditEntry {
    let detail = json!({ "name": token.name, "role": token.role, "read_only": token.is_read_only, "expires_at": token.expires_at });
    state.audit_entry(actor, action, format!("token:{}", token.id), detail)
}
