use std::time::Duration;

use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_domain::conversations::message_input::single_line;
use deskbell_domain::team::bearer_token::ApiSecret;
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ApiTokenId, Timestamp};
use deskbell_http::{JsonBody, Problem};
use deskbell_store::model::integration::ApiToken;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use crate::access::api_token;
use crate::principal::AdminUser;
use crate::state::AppState;

/// The API token to create.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewApiToken {
    /// A name for the token, up to 60 characters. Appears in the audit log.
    #[validate(length(max = 60))]
    #[schema(example = "Our website")]
    name: String,
    role: UserRole,
    /// The number of days until the token expires, from 1 to 1,100.
    #[validate(range(min = 1, max = 1_100))]
    days: u32,
    /// Whether the token can only make GET and HEAD requests.
    #[serde(default)]
    read_only: bool,
    /// Whether the token's replies are automatic. They're delivered, but don't end the customer's wait or mark
    /// the chat as read. Set it to `false` only if people write the replies.
    #[serde(default = "are_replies_automatic_by_default")]
    #[schema(default = true)]
    automatic_replies: bool,
}

/// Otherwise, a bot's "We got your message" would end an emergency's alerts.
const fn are_replies_automatic_by_default() -> bool {
    true
}

/// The new API token.
#[derive(Serialize, ToSchema)]
pub(crate) struct CreatedApiToken {
    id: ApiTokenId,
    /// The secret token. Returned only once, because Deskbell stores only its hash.
    token: String,
    expires_at: Timestamp,
}

/// Create an API token
#[utoipa::path(post, path = "/api/v1/tokens", operation_id = "create_api_token",
    request_body = NewApiToken,
    responses((status = 201, description = "The new API token.", body = CreatedApiToken))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    JsonBody(body): JsonBody<NewApiToken>,
) -> Result<HttpResponse, Problem> {
    let now = state.now();
    let name = single_line(&body.name).collect::<String>().trim().to_owned();
    admin.require_recent_auth(now)?;
    if name.is_empty() {
        return Err(Problem::invalid_field("/name", "must name the app that will use this token"));
    }

    let id = ApiTokenId::mint(&*state.clock);
    let expires_at = now.plus(Duration::from_secs(86_400) * body.days);
    let new = ApiToken {
        id,
        name,
        role: body.role,
        user_id: admin.id,
        created_at: now,
        expires_at,
        last_used_at: None,
        is_read_only: body.read_only,
        has_automatic_replies: body.automatic_replies,
    };
    let secret = ApiSecret::generate(&mut rand::rng());

    let entry = super::audit_entry(&state, &admin.actor(), "token.add", &new);
    if !state.store.add_api_token(&new, secret.hash(), &entry).await? {
        return Err(Problem::conflict(
            "too_many_tokens",
            "You can have up to 20 API tokens. Revoke one first.",
        ));
    }

    Ok(HttpResponse::Created().json(CreatedApiToken {
        id,
        token: format!("{}{}", api_token::PREFIX, secret.reveal()),
        expires_at,
    }))
}
