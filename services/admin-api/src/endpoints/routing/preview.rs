use actix_web::web::{Data, Json};
use deskbell_domain::notices::routing_preview::{PreviewInput, preview_routing};
use deskbell_http::{Problem, StrictJsonBody};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use super::body::RoutingBody;
use super::preview_response::RoutingPreviewView;
use crate::state::AppState;

/// A simulated chat that never gets a reply.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct RoutingPreviewRequest {
    /// When the chat starts, in the business's local time. Defaults to now.
    #[schema(example = "2026-12-27T03:00")]
    at: Option<String>,
    #[validate(length(max = 4000))]
    #[schema(max_length = 4000)]
    message: String,
    #[validate(length(max = 2000))]
    #[schema(max_length = 2000)]
    page_url: Option<String>,
    /// Whether the customer marks the chat as urgent.
    #[serde(default)]
    urgent: bool,
    /// Routing settings to use instead of the saved ones.
    routing: Option<RoutingBody>,
}

/// Preview routing
///
/// Shows who would be notified about a chat, using the same rules as real notifications. Nothing is saved or
/// sent.
#[utoipa::path(post, path = "/api/v1/routing/preview", operation_id = "preview_routing",
    request_body = RoutingPreviewRequest,
    responses((status = 200, description = "The routing preview.", body = RoutingPreviewView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    StrictJsonBody(body): StrictJsonBody<RoutingPreviewRequest>,
) -> Result<Json<RoutingPreviewView>, Problem> {
    let mut settings = state.store.settings().await?.settings;
    if let Some(routing) = body.routing {
        settings.routing = routing.into_validated(&state, "/routing").await?;
    }

    let clock = settings.clock(state.site.default_country, state.now());
    let at = body.at.map_or(Some(state.now()), |at| clock.parse_local(&at));
    let at =
        at.ok_or_else(|| Problem::invalid_field("/at", "must be a date and time, such as 2026-12-27T03:00"))?;

    let recipients = state.store.recipients().await?;
    let input = PreviewInput {
        at,
        message: &body.message,
        page_url: body.page_url.as_deref(),
        is_marked: body.urgent,
    };
    let result = preview_routing(input, &settings, &recipients);
    Ok(Json(RoutingPreviewView::read(&state, &settings, input, &result).await?))
}
