//! Everything Deskbell remembers, in PostgreSQL or in SQLite; the URL's scheme chooses.
//!
//! Every ordinary query is written once, in `queries/`, and compiled for both databases against the alias `Conn`. What
//! truly differs stands in `pg/` and `sqlite/`: how a batch is written, how due work is claimed without waiting, how a
//! connection is set up. Rows and types are defined outside of `queries/`, once.
//!
//! The store decides nothing: rules about chats, people and money come from `deskbell_domain`, handed in as functions
//! where they have to run inside a transaction.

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
mod sqlite;
mod types;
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
