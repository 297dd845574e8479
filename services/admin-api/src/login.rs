//! Login flows: sessions, cookies, two-factor codes, and password resets.

pub(crate) mod cookies;
pub(crate) mod known_browser;
pub(crate) mod passkey_challenge;
pub(crate) mod password_reset;
pub(crate) mod reauthentication;
pub(crate) mod sessions;
pub(crate) mod two_factor;

use deskbell_store::model::user::User;
use deskbell_store::{Store, StoreResult};

use crate::credentials::email_and_name::EmailAddress;

/// Matches both the Unicode and the Punycode form of the host.
pub(crate) async fn find_user(store: &Store, email: &EmailAddress) -> StoreResult<Option<User>> {
    for stored in email.stored_forms() {
        if let Some(user) = store.user_by_email(&stored).await? {
            return Ok(Some(user));
        }
    }
    Ok(None)
}
