//! Blocked phone numbers. Their texts don't trigger notifications.

pub(crate) mod block;
pub(crate) mod list;
pub(crate) mod unblock;

use deskbell_domain::phone::{PhoneNumber, extract_number};
use deskbell_http::Problem;

use crate::state::AppState;

/// The longest E.164 number plus an international dialing prefix.
const DIGITS_MAX: usize = 15 + 3;

/// Accepts any kind of number: spam also comes from numbers that cannot be texted.
async fn parse_number(state: &AppState, input: &str) -> Result<PhoneNumber, Problem> {
    if input.chars().filter(|c| c.is_numeric()).count() > DIGITS_MAX {
        return Err(Problem::invalid("enter one number at a time"));
    }
    let number = extract_number(input, state.country().await?)
        .and_then(|number| PhoneNumber::from_e164_stored(&number).ok());
    number.ok_or_else(|| {
        Problem::invalid(
            "Enter the full phone number. For international numbers, include + and the country code.",
        )
    })
}
