//! Identity verification for customers logged in to the website. An invalid token is ignored and the chat
//! still works.

use deskbell_domain::connections::customer_token::{KnownCustomer, verify};
use deskbell_http::Problem;

use crate::problems::read;
use crate::state::AppState;

/// Returns the verified customer, or why the token is invalid. Runs no query if there is no token.
pub(crate) async fn check(
    state: &AppState,
    token: Option<&str>,
) -> Result<(Option<KnownCustomer>, Option<String>), Problem> {
    let Some(token) = token else { return Ok((None, None)) };
    let (secrets, _) = read(state.store.identity()).await?;
    Ok(match verify(token, &secrets, state.clock.now()) {
        Ok(customer) => (Some(customer), None),
        Err(problem) => (None, Some(problem.to_string())),
    })
}
