//! Password reset links. Nothing changes until one is used; then the user's sessions end, and their authenticator app
//! and passkeys are removed.

use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use deskbell_domain::people::token::InvitationToken;
use deskbell_domain::people::user::UserRole;
use deskbell_domain::{Clock, InvitationId, Timestamp};
use deskbell_runtime::Settings;
use deskbell_store::model::invitation::Invitation;
use deskbell_store::model::user::User;
use deskbell_store::{Store, StoreResult};
use serde_json::json;

use super::identity::MailAddress;
use crate::audit::{self, Actor};
use crate::state::Site;
use crate::view::invitation::link_of;

const GOOD_FOR: Duration = Duration::from_secs(86_400);
const USERS_LOOKED_AT: i64 = 1_000;

/// Returns the link's token, and when it expires.
pub(crate) async fn begin(
    store: &Store,
    clock: &dyn Clock,
    user: User,
    by: &Actor,
) -> StoreResult<(InvitationToken, Timestamp)> {
    let now = clock.now();
    let reset = Invitation {
        id: InvitationId::mint(clock),
        user_id: Some(user.id),
        email: user.email,
        name: user.name,
        role: user.role,
        created_at: now,
        expires_at: now.plus(GOOD_FOR),
        used_at: None,
        created_by: by.user_id(),
    };
    let token = InvitationToken::generate(&mut rand::rng());
    let entry = audit::entry(clock, by, "user.reset", audit::of_user(user.id), json!({}));
    store.add_invitation(&reset, token.hash(), &entry).await?;
    Ok((token, reset.expires_at))
}

/// Creates a reset link from the command line, for a locked-out user with server access.
pub async fn reset_link(
    settings: &Settings,
    store: &Store,
    clock: &dyn Clock,
    email: &str,
) -> anyhow::Result<String> {
    let address =
        MailAddress::parse(email).with_context(|| format!("{email:?} is not a valid email address"))?;
    let Some(user) = store.user_by_email(address.as_str()).await? else {
        let users = store.users(USERS_LOOKED_AT).await?.into_iter();
        let admins: Vec<String> = users
            .filter(|user| user.role == UserRole::Admin && user.disabled_at.is_none())
            .map(|user| user.email)
            .collect();
        ensure!(!admins.is_empty(), "no users yet; run `deskbell admin create {email}`");
        bail!("user {email} not found. Existing admins: {}", admins.join(", "));
    };
    ensure!(user.disabled_at.is_none(), "{email} is disabled; an admin can enable them in Settings > Team");
    let (token, _) = begin(store, clock, user, &Actor::system("command line")).await?;
    Ok(link_of(&Site::new(settings), &token))
}
