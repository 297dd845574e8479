//! "Forgot password", following OWASP's cheat sheet of that name. Whoever reads the user's email can change their
//! password, but still needs their second factor to log in.

pub(crate) mod finish;
pub(crate) mod request;

use crate::outbound_clients::{record_email_results, send_email};
use crate::state::AppState;

/// A failure is only logged and shown on the Health page, because the response must not depend on it.
async fn email_user(state: &AppState, to: &str, subject: &str, body: &str) {
    let Some(Ok(mailer)) = &state.outbound.mailer else { return };
    let result = send_email(&*state.clock, mailer, to, subject, body).await;
    if let Err(error) = &result {
        tracing::warn!(failure = ?error.failure, "couldn't send a password reset email");
    }
    record_email_results(&state.store, "a password reset", &[result], state.now()).await;
}
