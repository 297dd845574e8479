use crate::ids::{RecipientId, TimeOffId, UserId};
use crate::time::Timestamp;

/// The maximum number of current and upcoming entries per recipient.
pub const TIME_OFF_MAX: usize = 50;

/// A period when a recipient is away: vacation, sick leave, a swap, or a covered shift.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeOff {
    pub id: TimeOffId,
    /// Who covers their shifts; `None` means the next person in the rotation.
    pub substitute: Option<RecipientId>,
    pub from: Timestamp,
    pub until: Timestamp,
    pub created_by: Option<UserId>,
}
