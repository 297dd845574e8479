//! Webhooks and the outbound job log.

pub(crate) mod add;
pub(crate) mod edit;
pub(crate) mod list;
pub(crate) mod list_outgoing;
pub(crate) mod remove;
pub(crate) mod renew_secret;
pub(crate) mod send_again;
pub(crate) mod test;

use actix_web::http::StatusCode;
use deskbell_domain::HookId;
use deskbell_domain::connections::hook::Hook;
use deskbell_http::Problem;
use deskbell_store::model::admin::AuditEntry;
use serde_json::json;

use crate::audit::{self, Actor};
use crate::problems::{no_such_hook, store_problem};
use crate::state::AppState;

async fn find(state: &AppState, id: HookId) -> Result<Hook, Problem> {
    state
        .store
        .hooks()
        .await
        .map_err(store_problem)?
        .into_iter()
        .find(|hook| hook.id == id)
        .ok_or_else(no_such_hook)
}

async fn allowed(state: &AppState, typed: &str) -> Result<String, Problem> {
    state.courier.guard.check(typed.trim()).await.map(String::from).map_err(|refusal| {
        Problem::new(StatusCode::UNPROCESSABLE_ENTITY, "address_not_allowed", "Invalid webhook URL")
            .with_detail(refusal.to_string())
            .with_field("/url", refusal.to_string())
    })
}

fn entry(state: &AppState, actor: &Actor, action: &'static str, hook: &Hook) -> AuditEntry {
    let detail = json!({ "host": hook.host(), "events": hook.events, "on": hook.off_reason.is_none() });
    audit::entry(&*state.clock, actor, action, format!("hook:{}", hook.id), detail)
}
