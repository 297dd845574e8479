use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::numbers::{Step, Waited};

/// Chats that began in the same three hours of the week, waited about as long, came as far, and were rated alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    /// As in [`Counted`](deskbell_domain::numbers::Counted).
    pub cell: u8,
    pub waited: Waited,
    pub step: Step,
    pub rating: Option<Rating>,
    pub chats: i64,
}
