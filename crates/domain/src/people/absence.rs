use crate::ids::{AbsenceId, RecipientId, UserId};
use crate::time::Timestamp;

/// For one recipient, of those that have not ended.
pub const ABSENCES_MAX: usize = 50;

/// A time in which a recipient is away. A holiday, an illness, a swap and a takeover are all this.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Absence {
    pub id: AbsenceId,
    /// Who has their turns meanwhile; `None` is the next in turn.
    pub instead: Option<RecipientId>,
    pub from: Timestamp,
    pub until: Timestamp,
    pub created_by: Option<UserId>,
}
