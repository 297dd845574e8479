//! Numbers whose texts ring nobody.

pub(crate) mod block;
pub(crate) mod list;
pub(crate) mod unblock;

use deskbell_domain::phone::{PhoneNumber, dialled};
use deskbell_http::Problem;

use crate::state::AppState;

/// Those of the longest number, and of a prefix for calls abroad.
const DIGITS_MAX: usize = 15 + 3;

/// Any kind of number: spam also comes from those that cannot be texted.
async fn number(state: &AppState, typed: &str) -> Result<PhoneNumber, Problem> {
    if typed.chars().filter(|c| c.is_numeric()).count() > DIGITS_MAX {
        return Err(Problem::invalid("enter one number at a time"));
    }
    let number =
        dialled(typed, state.country().await?).and_then(|number| PhoneNumber::from_e164_stored(&number).ok());
    number.ok_or_else(|| {
        Problem::invalid("enter the whole number, with + and the country code if it is abroad")
    })
}
