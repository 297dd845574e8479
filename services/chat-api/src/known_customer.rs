//! Customers who are logged in on the website. A token that does not hold is passed over: the chat works without it.

use deskbell_domain::connections::customer_token::{KnownCustomer, verify};
use deskbell_http::Problem;

use crate::problems::read;
use crate::state::AppState;

/// Who it vouches for, or what is wrong with it. Without a token, this costs no query.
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
