use deskbell_http::Problem;
use deskbell_store::model::user::User;

use crate::credentials::passwords::{Caller, Password};
use crate::principal::CurrentUser;
use crate::problems::no_such_user;
use crate::state::AppState;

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
