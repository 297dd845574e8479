use std::collections::BTreeSet;

use actix_web::web::{Data, Json, Path};
use deskbell_domain::HookId;
use deskbell_domain::connections::hook::{Hook, HookEvent, OffReason};
use deskbell_http::{JsonBody, Problem};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use crate::access::AdminUser;
use crate::problems::{no_such_hook, store_problem};
use crate::state::AppState;
use crate::view::hook::HookView;

/// The fields to update. Omitted fields are unchanged.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct EditHook {
    url: Option<String>,
    #[validate(length(min = 1))]
    events: Option<BTreeSet<HookEvent>>,
    /// Whether the webhook is enabled. Events that occur while it's disabled aren't sent later.
    on: Option<bool>,
}

/// Update a webhook
#[utoipa::path(patch, path = "/api/v1/hooks/{id}", operation_id = "edit_hook", tag = "connections",
    params(("id" = Uuid, Path)), request_body = EditHook,
    responses((status = 200, description = "The updated webhook.", body = HookView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    id: Path<HookId>,
    JsonBody(body): JsonBody<EditHook>,
) -> Result<Json<HookView>, Problem> {
    let known = super::find(&state, *id).await?;
    let mut url = None;
    if let Some(typed) = body.url.as_ref().filter(|typed| **typed != known.url) {
        admin.must_be_present(state.now())?;
        url = Some(super::allowed(&state, typed).await?);
    }
    let edit = |hook: &mut Hook| {
        if url.is_some() || body.on == Some(hook.off_reason.is_some()) {
            hook.failing_since = None;
        }
        if let Some(url) = &url {
            hook.url.clone_from(url);
        }
        if let Some(events) = &body.events {
            hook.events = events.iter().copied().collect();
        }
        if let Some(on) = body.on {
            hook.off_reason = (!on).then_some(OffReason::ByHand);
        }
        super::entry(&state, &admin.actor(), "hook.update", hook)
    };
    let hook = state.store.edit_hook(*id, &edit).await.map_err(store_problem)?.ok_or_else(no_such_hook)?;
    Ok(Json(HookView::new(hook, state.now())))
}
