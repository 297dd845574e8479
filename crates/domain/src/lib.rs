//! Deskbell's business rules: conversations, who is notified of them, and how each notice is delivered.
//!
//! Pure: no I/O, no async, no clock or randomness of its own. Decisions about money, messages or people belong
//! here, where they are cheap to test.

pub mod company;
pub mod connections;
pub mod conversations;
pub mod delivery;
pub mod ids;
pub mod names;
pub mod notices;
pub mod numbers;
#[cfg(feature = "openapi")]
mod openapi;
pub mod people;
pub mod phone;
pub mod reaching;
pub mod routing;
pub mod settings;
pub mod sms;
#[cfg(feature = "diesel")]
pub mod sql;
pub mod text;
pub mod time;

pub use ids::{
    AbsenceId, ApiTokenId, AttemptId, AuditId, ChallengeId, ClientMessageId, ClientNoteId, ConversationId,
    DeadLetterId, DeliveryId, DeviceId, EventId, FileId, GroupId, HookId, InvitationId, MessageId, NoteId,
    OutgoingId, PasskeyId, QuickReplyId, RecipientId, UserId,
};
pub use time::{Clock, ManualClock, SystemClock, Timestamp};
