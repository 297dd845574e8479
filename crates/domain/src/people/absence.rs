use crate::ids::{AbsenceId, RecipientId, UserId};
use crate::time::Timestamp;

/// The maximum number of current and upcoming entries per recipient.
pub const ABSENCES_MAX: usize = 50;

/// A period when a recipient is away: vacation, sick leave, a swap, or a covered shift.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Absence {
    pub id: AbsenceId,
    /// Who covers their shifts; `None` means the next person in the rotation.
    pub instead: Option<RecipientId>,
    pub from: Timestamp,
    pub until: Timestamp,
    pub created_by: Option<UserId>,
}
