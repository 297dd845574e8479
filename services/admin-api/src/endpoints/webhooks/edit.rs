use std::collections::BTreeSet;

use actix_web::web::{Data, Json, Path};
use deskbell_domain::WebhookId;
use deskbell_domain::integrations::webhooks::{Webhook, WebhookDisabledReason, WebhookEvent};
use deskbell_http::{JsonBody, Problem};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use crate::principal::AdminUser;
use crate::problems::no_such_webhook;
use crate::state::AppState;
use crate::view::webhook::WebhookView;

/// The fields to update. Omitted fields are unchanged.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = EditHook)]
pub(crate) struct EditWebhook {
    url: Option<String>,
    #[validate(length(min = 1))]
    events: Option<BTreeSet<WebhookEvent>>,
    /// Whether the webhook is enabled. Events that occur while it's disabled aren't sent later.
    on: Option<bool>,
}

/// Update a webhook
#[utoipa::path(patch, path = "/api/v1/hooks/{id}", operation_id = "edit_hook", tag = "connections",
    params(("id" = Uuid, Path)), request_body = EditWebhook,
    responses((status = 200, description = "The updated webhook.", body = WebhookView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    id: Path<WebhookId>,
    JsonBody(body): JsonBody<EditWebhook>,
) -> Result<Json<WebhookView>, Problem> {
    let existing = super::find(&state, *id).await?;
    let mut url = None;
    if let Some(input) = body.url.as_ref().filter(|input| **input != existing.url) {
        admin.require_recent_auth(state.now())?;
        url = Some(super::validate_url(&state, input).await?);
    }
    let edit = |webhook: &mut Webhook| {
        if url.is_some() || body.on == Some(webhook.off_reason.is_some()) {
            webhook.failing_since = None;
        }
        if let Some(url) = &url {
            webhook.url.clone_from(url);
        }
        if let Some(events) = &body.events {
            webhook.events = events.iter().copied().collect();
        }
        if let Some(on) = body.on {
            webhook.off_reason = (!on).then_some(WebhookDisabledReason::ByHand);
        }
        super::audit_entry(&state, &admin.actor(), "hook.update", webhook)
    };
    let webhook = state.store.edit_webhook(*id, &edit).await?.ok_or_else(no_such_webhook)?;
    Ok(Json(WebhookView::new(webhook, state.now())))
}
