//! Creates and revokes API tokens, for the admin API and the command line.

use std::ops::RangeInclusive;
use std::time::Duration;

use deskbell_domain::team::bearer_token::ApiSecret;
use deskbell_domain::team::user::UserRole;
use deskbell_domain::text::clean_input::clean_pasted;
use deskbell_domain::text::line::single_line;
use deskbell_domain::{ApiTokenId, Clock, Timestamp, UserId};
use deskbell_http::Problem;
use deskbell_store::model::integration::ApiToken;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::{Store, StoreResult};
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;
use validator::Validate;

use crate::access::api_token::PREFIX;
use crate::audit::{self, Actor};

const NAME_CHARS: RangeInclusive<usize> = 1..=60;
const DAYS: RangeInclusive<u32> = 1..=1_100;

/// The API token to create.
#[derive(Debug, Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewApiToken {
    /// A name for the token, up to 60 characters. Appears in the audit log.
    #[schema(example = "Our website")]
    pub name: String,
    pub role: UserRole,
    /// The number of days until the token expires, from 1 to 1,100. Defaults to 365.
    #[serde(default = "NewApiToken::default_days")]
    pub days: u32,
    /// Whether the token can only make GET and HEAD requests.
    #[serde(default)]
    pub read_only: bool,
    /// Whether the token's replies are automatic. They're delivered, but don't end the customer's wait or mark
    /// the chat as read. Set it to `false` only if people write the replies.
    #[serde(default = "are_replies_automatic_by_default")]
    #[schema(default = true)]
    pub automatic_replies: bool,
}

impl NewApiToken {
    pub const fn default_days() -> u32 {
        365
    }
}

/// Otherwise, a bot's "We got your message" would end an emergency's alerts.
const fn are_replies_automatic_by_default() -> bool {
    true
}

/// The new API token.
#[derive(Serialize, ToSchema)]
pub struct CreatedApiToken {
    pub id: ApiTokenId,
    /// The secret token. Returned only once, because Deskbell stores only its hash.
    pub token: String,
    pub expires_at: Timestamp,
}

/// The token acts as `user_id`.
pub async fn create(
    store: &Store,
    clock: &dyn Clock,
    actor: &Actor,
    user_id: UserId,
    request: NewApiToken,
) -> Result<CreatedApiToken, Problem> {
    let name = clean_pasted(&single_line(&request.name).collect::<String>());
    if !NAME_CHARS.contains(&name.chars().count()) {
        let expected = "must name the app that will use this token, in up to 60 characters";
        return Err(Problem::invalid_field("/name", expected));
    }
    if !DAYS.contains(&request.days) {
        return Err(Problem::invalid_field("/days", "must be between 1 and 1,100"));
    }

    let now = clock.now();
    let token = ApiToken {
        id: ApiTokenId::mint(clock),
        name,
        role: request.role,
        user_id,
        created_at: now,
        expires_at: now.plus(Duration::from_hours(24) * request.days),
        last_used_at: None,
        is_read_only: request.read_only,
        has_automatic_replies: request.automatic_replies,
    };
    let secret = ApiSecret::generate(&mut rand::rng());

    let entry = audit_entry(clock, actor, "token.add", &token);
    if !store.add_api_token(&token, secret.hash(), &entry).await? {
        return Err(Problem::conflict(
            "too_many_tokens",
            "You can have up to 20 API tokens. Revoke one first.",
        ));
    }

    Ok(CreatedApiToken {
        id: token.id,
        token: format!("{PREFIX}{}", secret.reveal()),
        expires_at: token.expires_at,
    })
}

pub async fn revoke(store: &Store, clock: &dyn Clock, actor: &Actor, token: &ApiToken) -> StoreResult<()> {
    store.remove_api_token(token.id, &audit_entry(clock, actor, "token.remove", token)).await
}

fn audit_entry(clock: &dyn Clock, actor: &Actor, action: &'static str, token: &ApiToken) -> AuditEntry {
    let detail = json!({
        "name": token.name,
        "role": token.role,
        "read_only": token.is_read_only,
        "expires_at": token.expires_at,
    });
    audit::entry(clock, actor, action, format!("token:{}", token.id), detail)
}
