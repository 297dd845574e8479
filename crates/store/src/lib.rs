//! Deskbell's storage, in PostgreSQL or SQLite depending on the URL's scheme.
//!
//! Ordinary queries are written once, in `queries/`, and compiled for both databases against the alias `Conn`.
//! The differences live in `pg/` and `sqlite/`: batch writes, non-blocking claims and connection setup. Rows and
//! types are defined once, outside `queries/`.
//!
//! Business rules come from `deskbell_domain`, and are passed in as functions where they have to run inside a
//! transaction.

mod audit;
mod backend;
mod company;
mod conversations;
mod error;
mod events;
mod health;
mod ingest;
mod links;
pub mod model;
mod notices;
mod people;
mod pg;
mod prepared;
mod reaching;
mod retention;
mod schema;
mod sql;
mod sqlite;

pub use backend::{Store, StoreOptions};
pub use error::{StoreError, StoreResult};
pub use ingest::{
    AppendMessage, EncodeEvent, IngestError, IngestLimits, IngestWriter, Ingested, PendingEvent,
    StartConversation, Visitor,
};
pub use model::admin::SettingsChange;
pub use model::claim::{
    AppliedChange, AttemptEnd, Claim, ClaimRequest, ClaimedAttempt, DeliveryChange, RecordedEvent,
};
pub use model::conversation::NewEmergency;
pub use model::link::DescribeLinkOpened;
pub use model::recipient::{EditRecipient, RecipientEditOutcome};
