//! Reset links from an admin or the command line. Creating one ends the user's access until it's used. The emailed links
//! in `endpoints/password_resets` end nothing, and change only the password.

use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use deskbell_domain::team::bearer_token::InvitationToken;
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{Clock, InvitationId, Timestamp};
use deskbell_runtime::Settings;
use deskbell_store::model::invitation::Invitation;
use deskbell_store::model::user::User;
use deskbell_store::{Store, StoreResult};
use serde_json::json;

use crate::audit::{self, Actor};
use crate::credentials::email_and_name::EmailAddress;
use crate::login::find_user;
use crate::site_config::SiteConfig;
use crate::view::invitation::invitation_url;

const LINK_TTL: Duration = Duration::from_secs(86_400);
const USER_SCAN_LIMIT: i64 = 1_000;

pub struct PasswordReset {
    pub url: String,
    pub expires_at: Timestamp,
    /// The names of the user's API tokens, which no longer work.
    pub revoked_tokens: Vec<String>,
}

pub(crate) async fn begin(
    store: &Store,
    clock: &dyn Clock,
    site: &SiteConfig,
    user: User,
    by: &Actor,
) -> StoreResult<PasswordReset> {
    let now = clock.now();
    let reset = Invitation {
        id: InvitationId::mint(clock),
        user_id: Some(user.id),
        email: user.email,
        name: user.name,
        role: user.role,
        created_at: now,
        expires_at: now.plus(LINK_TTL),
        used_at: None,
        recipient_id: None,
        created_by: by.user_id(),
    };

    let token = InvitationToken::generate(&mut rand::rng());
    let entry = audit::entry(clock, by, "user.reset", audit::user_target(user.id), json!({}));
    let revoked_tokens = store.begin_password_reset(user.id, &reset, token.hash(), &entry).await?;
    Ok(PasswordReset { url: invitation_url(site, &token), expires_at: reset.expires_at, revoked_tokens })
}

/// Creates a reset link from the command line, for a locked-out user with server access.
pub async fn reset_link(
    settings: &Settings,
    store: &Store,
    clock: &dyn Clock,
    email: &str,
) -> anyhow::Result<PasswordReset> {
    let address =
        EmailAddress::parse(email).with_context(|| format!("{email:?} is not a valid email address"))?;

    let Some(user) = find_user(store, &address).await? else {
        let users = store.users(USER_SCAN_LIMIT).await?.into_iter();
        let admins: Vec<String> = users
            .filter(|user| user.role == UserRole::Admin && user.disabled_at.is_none())
            .map(|user| user.email)
            .collect();
        ensure!(!admins.is_empty(), "there is no active admin; run `deskbell admin create {email}`");
        bail!("user {email} not found. Existing admins: {}", admins.join(", "));
    };
    ensure!(
        user.disabled_at.is_none(),
        "{email} is disabled. An admin can enable them in Settings > Team. If there's no admin, run `deskbell admin create` \
         with another email address"
    );

    Ok(begin(store, clock, &SiteConfig::new(settings), user, &Actor::system("command line")).await?)
}
