//! Identity verification for customers logged in to the website. An invalid token is ignored and the chat
//! still works.

use deskbell_domain::integrations::identity_token::{VerifiedCustomer, verify};
use deskbell_http::Problem;

use crate::problems::run_query;
use crate::state::AppState;

/// Returns the verified customer, or why the token is invalid. Runs no query if there is no token.
pub(crate) async fn verify_identity(
    state: &AppState,
    token: Option<&str>,
) -> Result<(Option<VerifiedCustomer>, Option<String>), Problem> {
    let Some(token) = token else { return Ok((None, None)) };
    let (secrets, _) = run_query(state.store.identity_secrets()).await?;
    Ok(match verify(token, &secrets, state.clock.now()) {
        Ok(customer) => (Some(customer), None),
        Err(problem) => (None, Some(problem.to_string())),
    })
}
