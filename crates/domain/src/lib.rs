//! Deskbell's business rules: conversations, who is notified of them, and how each notice is delivered.
//!
//! It has no I/O and no async, and its rules are given the time. Decisions about money, messages or people belong
//! here, where they are cheap to test.
//!
//! The modules are listed in layers, lowest first. A module may import from its own layer and those before it, but
//! never in a cycle. `make rules` checks both. If a lower module needs a type or constant, move that down.

// Layer: values that mean the same in any product.
pub mod enum_names;
pub mod ids;
pub mod phone;
pub mod sms;
#[cfg(feature = "diesel")]
pub mod sql_types;
pub mod text;
pub mod time;

// Layer: the terms that every rule uses.
pub mod delivery_reason;
pub mod network_hash;
pub mod notice_kinds;
pub mod priority;

// Layer: the business, its team, and its chats.
pub mod business;
pub mod conversations;
pub mod self_check;
pub mod team;

// Layer: what the owner configures.
pub mod integrations;
pub mod quiet_hours;
pub mod routing;
pub mod settings;
pub mod urgent_keywords;

// Layer: what a customer's message means.
pub mod contact_forms;
pub mod phone_auto_replies;
pub mod urgency;

// Layer: one notice, and what has become of it.
pub mod delivery;
pub mod notice_facts;

// Layer: which teammates are notified, when, and in what words.
pub mod notices;

// Layer: features that reply to customers and teammates, or count those replies.
pub mod auto_replies;
pub mod incoming_calls;
pub mod offline_replies;
pub mod reports;
pub mod staff_texts;

// Layer: sending what's due.
pub mod dispatch;

// Layer: all of these types in the database and the API.
#[cfg(feature = "diesel")]
pub mod diesel_mappings;
#[cfg(feature = "openapi")]
pub mod openapi;

pub use ids::{
    ApiTokenId, AttemptId, AuditId, ChallengeId, ClientMessageId, ClientNoteId, ConversationId, DeadLetterId,
    DeliveryId, DeviceId, EventId, FileId, GroupId, InvitationId, MessageId, NoteId, OutboundJobId,
    PasskeyId, QuickReplyId, RecipientId, TeammateId, TimeOffId, UserId, WebhookId,
};
pub use time::{Clock, ManualClock, SystemClock, Timestamp};
