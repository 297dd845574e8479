//! Deskbell's storage, in PostgreSQL or SQLite depending on the URL's scheme.
//!
//! Ordinary queries are written once, in `queries/`, and compiled for both databases against the alias `Conn`.
//! The differences live in `pg/` and `sqlite/`: batch writes, non-blocking claims and connection setup. Rows and
//! types are defined once, outside `queries/`.
//!
//! Business rules come from `deskbell_domain`, and are passed in as functions where they have to run inside a
//! transaction.

mod audited;
mod backend;
mod blocking;
pub mod chats;
mod error;
mod heartbeat;
mod inbound_sms;
mod inbox;
mod ingest;
mod live;
mod mail;
pub mod model;
mod networks;
pub mod notices;
mod outbox;
mod panel;
pub mod people;
mod pg;
mod prepared;
mod reach;
mod retention;
mod schema;
mod site;
pub mod sms_answers;
mod sql;
mod sqlite;
pub mod waits;

pub use audited::{DescribeLinkOpened, EditRecipient, RecipientEditOutcome, SettingsChange};
pub use backend::{Store, StoreOptions};
pub use error::{StoreError, StoreResult};
pub use ingest::{
    AppendMessage, EncodeEvent, IngestError, IngestLimits, IngestWriter, Ingested, PendingEvent,
    StartConversation, Visitor,
};
pub use networks::NewEmergency;
pub use notices::{
    AppliedChange, AttemptEnd, Claim, ClaimRequest, ClaimedAttempt, DeliveryChange, RecordedEvent,
};
