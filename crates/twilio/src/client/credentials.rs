//! Account credentials. Secrets are redacted in `Debug` output.

use secrecy::SecretString;

#[derive(Clone, Debug)]
pub struct Credentials {
    /// `AC…`; always part of the URL path, even with an API key.
    pub account_sid: String,
    pub auth: Auth,
}

/// How requests authenticate. Callbacks are signed with the auth token in either case.
#[derive(Clone, Debug)]
pub enum Auth {
    AuthToken(SecretString),
    /// Can be revoked independently of the auth token.
    ApiKey {
        /// `SK…`.
        sid: String,
        secret: SecretString,
    },
}

impl Credentials {
    /// The username and password for HTTP Basic authentication.
    pub(super) fn basic_auth(&self) -> (&str, &SecretString) {
        match &self.auth {
            Auth::AuthToken(token) => (&self.account_sid, token),
            Auth::ApiKey { sid, secret } => (sid, secret),
        }
    }
}
