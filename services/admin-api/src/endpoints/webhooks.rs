//! Webhooks and the outbound job log.

pub(crate) mod add;
pub(crate) mod edit;
pub(crate) mod list;
pub(crate) mod list_jobs;
pub(crate) mod remove;
pub(crate) mod resend;
pub(crate) mod rotate_secret;
pub(crate) mod send_test;

use actix_web::http::StatusCode;
use deskbell_domain::WebhookId;
use deskbell_domain::integrations::webhook_auth::WebhookAuth;
use deskbell_domain::integrations::webhooks::Webhook;
use deskbell_http::Problem;
use deskbell_store::model::settings_and_audit::AuditEntry;
use serde_json::json;

use crate::audit::Actor;
use crate::problems::no_such_webhook;
use crate::state::AppState;

async fn find(state: &AppState, id: WebhookId) -> Result<Webhook, Problem> {
    state.store.webhooks().await?.into_iter().find(|webhook| webhook.id == id).ok_or_else(no_such_webhook)
}

async fn validate_url(state: &AppState, input: &str) -> Result<String, Problem> {
    state.outbound.guard.check(input.trim()).await.map(String::from).map_err(|rejection| {
        Problem::new(StatusCode::UNPROCESSABLE_ENTITY, "address_not_allowed", "Invalid webhook URL")
            .with_detail(rejection.to_string())
            .with_field("/url", rejection.to_string())
    })
}

fn validate_auth(auth: WebhookAuth) -> Result<WebhookAuth, Problem> {
    auth.validated().map_err(|error| Problem::invalid_field(format!("/auth/{}", error.field), error.message))
}

fn audit_entry(state: &AppState, actor: &Actor, action: &'static str, webhook: &Webhook) -> AuditEntry {
    let detail =
        json!({ "host": webhook.host(), "events": webhook.events, "on": webhook.off_reason.is_none() });
    state.audit_entry(actor, action, format!("hook:{}", webhook.id), detail)
}
