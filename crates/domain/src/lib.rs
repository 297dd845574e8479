//! Deskbell's business rules: conversations, who is notified of them, and how each notice is delivered.
//!
//! Pure: no I/O, no async, no clock or randomness of its own. Decisions about money, messages or people belong
//! here, where they are cheap to test.

pub mod auto_replies;
pub mod business;
pub mod contact_forms;
pub mod conversations;
pub mod delivery;
#[cfg(feature = "diesel")]
pub mod diesel_mappings;
pub mod enum_names;
pub mod ids;
pub mod incoming_calls;
pub mod integrations;
pub mod notices;
pub mod offline_replies;
#[cfg(feature = "openapi")]
pub mod openapi;
pub mod phone;
pub mod reports;
pub mod routing;
pub mod self_check;
pub mod settings;
pub mod sms;
pub mod staff_texts;
pub mod team;
pub mod text;
pub mod time;
pub mod urgency;

pub use ids::{
    ApiTokenId, AttemptId, AuditId, ChallengeId, ClientMessageId, ClientNoteId, ConversationId, DeadLetterId,
    DeliveryId, DeviceId, EventId, FileId, GroupId, InvitationId, MessageId, NoteId, OutboundJobId,
    PasskeyId, QuickReplyId, RecipientId, TeammateId, TimeOffId, UserId, WebhookId,
};
pub use time::{Clock, ManualClock, SystemClock, Timestamp};
