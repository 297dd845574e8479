//! Deskbell's business rules: conversations, who is notified of them, and how each notice is delivered.
//!
//! Pure: no I/O, no async, no clock or randomness of its own. Decisions about money, messages or people belong
//! here, where they are cheap to test.

pub mod body;
pub mod budget;
pub mod company_clock;
pub mod conversation;
pub mod courtesy;
pub mod delivery;
pub mod flood;
mod fold;
pub mod hand_over;
pub mod ids;
pub mod money;
pub mod names;
pub mod network;
pub mod notice;
#[cfg(feature = "openapi")]
mod openapi;
pub mod opening_hours;
pub mod phone;
pub mod planning;
pub mod quick_reply;
pub mod reaching;
pub mod recipient;
pub mod recovery_code;
pub mod search;
pub mod settings;
pub mod site;
pub mod sms;
pub mod sms_answer;
pub mod summary;
pub mod time;
pub mod time_zone;
pub mod token;
pub mod typed;
pub mod urgency;
pub mod user;
pub mod waiting;

pub use ids::{
    AttemptId, AuditId, ChallengeId, ClientMessageId, ClientNoteId, ConversationId, DeadLetterId, DeliveryId,
    EventId, InvitationId, MessageId, NoteId, PasskeyId, QuickReplyId, RecipientId, UserId,
};
pub use time::{Clock, ManualClock, SystemClock, Timestamp};
