use deskbell_http::Problem;
use deskbell_runtime::Settings;
use deskbell_store::model::user::User;

use crate::access::CurrentUser;
use crate::login::passkeys::Passkeys;
use crate::login::passwords::{Caller, Password, Passwords};
use crate::problems::no_such_user;
use crate::state::AppState;

/// Cheap to clone.
#[derive(Clone)]
pub(crate) struct Credentials {
    pub(crate) passwords: Passwords,
    pub(crate) passkeys: Passkeys,
}

impl Credentials {
    pub(crate) fn new(settings: &Settings) -> anyhow::Result<Self> {
        Ok(Self { passwords: Passwords::new(), passkeys: Passkeys::new(&settings.public.admin_url)? })
    }
}

/// Re-checks a logged-in user's password, so that an unattended browser is not enough. Rate limited; a wrong
/// password is reported at the JSON pointer `field`.
pub(crate) async fn confirm_password(
    state: &AppState,
    user: &CurrentUser,
    password: Password,
    field: &'static str,
) -> Result<User, Problem> {
    state.limits.confirmations.check(&user.id)?;
    let account = state.store.user(user.id).await?.ok_or_else(no_such_user)?;
    if !state.credentials.passwords.verify(password, Some(&account.password_hash), Caller::Known).await? {
        return Err(Problem::invalid_field(field, "must match your current password"));
    }
    Ok(account)
}
