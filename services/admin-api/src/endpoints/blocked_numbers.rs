//! Blocked phone numbers. Their texts don't trigger notifications.

pub(crate) mod block;
pub(crate) mod list;
pub(crate) mod unblock;

use deskbell_domain::phone::{PhoneNumber, dialled};
use deskbell_http::Problem;

use crate::state::AppState;

/// The longest E.164 number plus an international dialing prefix.
const DIGITS_MAX: usize = 15 + 3;

/// Accepts any kind of number: spam also comes from numbers that cannot be texted.
async fn number(state: &AppState, typed: &str) -> Result<PhoneNumber, Problem> {
    if typed.chars().filter(|c| c.is_numeric()).count() > DIGITS_MAX {
        return Err(Problem::invalid("enter one number at a time"));
    }
    let number =
        dialled(typed, state.country().await?).and_then(|number| PhoneNumber::from_e164_stored(&number).ok());
    number.ok_or_else(|| {
        Problem::invalid(
            "Enter the full phone number. For international numbers, include + and the country code.",
        )
    })
}
