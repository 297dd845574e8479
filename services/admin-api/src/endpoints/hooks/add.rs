use std::collections::BTreeSet;

use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_domain::HookId;
use deskbell_domain::connections::hook::{Hook, HookEvent, SECRET_PREFIX};
use deskbell_domain::connections::secrets::Secrets;
use deskbell_http::{JsonBody, Problem};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use crate::access::AdminUser;
use crate::problems::store_problem;
use crate::state::AppState;
use crate::view::hook::HookView;

/// The webhook to add.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewHook {
    /// The endpoint URL. Must use HTTPS and can't be on a private network. Other URLs return 422
    /// `address_not_allowed`.
    url: String,
    /// The events to subscribe to. At least one is required.
    #[validate(length(min = 1))]
    events: BTreeSet<HookEvent>,
}

/// Add a webhook
#[utoipa::path(post, path = "/api/v1/hooks", operation_id = "add_hook", tag = "connections",
    request_body = NewHook, responses((status = 201, description = "The new webhook.", body = HookView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    JsonBody(body): JsonBody<NewHook>,
) -> Result<HttpResponse, Problem> {
    let now = state.now();
    admin.must_be_present(now)?;
    let hook = Hook {
        id: HookId::mint(&*state.clock),
        url: super::allowed(&state, &body.url).await?,
        events: body.events.into_iter().collect(),
        secrets: Secrets::default().renewed(SECRET_PREFIX, &mut rand::rng(), now),
        failing_since: None,
        off_reason: None,
        created_at: now,
    };
    if state.store.hooks().await.map_err(store_problem)?.iter().any(|known| known.url == hook.url) {
        return Err(Problem::conflict(
            "hook_exists",
            "A webhook with this URL already exists. Edit that one instead.",
        ));
    }
    let entry = super::entry(&state, &admin.actor(), "hook.add", &hook);
    if !state.store.add_hook(&hook, &entry).await.map_err(store_problem)? {
        return Err(Problem::conflict("too_many_hooks", "You can have up to 10 webhooks. Remove one first."));
    }
    Ok(HttpResponse::Created().json(HookView::new(hook, now)))
}
