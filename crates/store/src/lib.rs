//! Deskbell's persistence layer: PostgreSQL or SQLite, depending on the URL's scheme.
//!
//! Each subject has a table of `Store` methods in `methods/`, and their SQL under the same name in `queries/`.
//! Queries are written once and compiled for both databases; backend-specific code is in `pg` and `sqlite`.
//!
//! Business rules live in `deskbell_domain`, and queries call them inside their transactions.

mod backend;
pub mod decision_log;
mod error;
mod ingest;
mod methods;
pub mod model;
mod pg;
mod run_query;
mod schema;
mod sql;
mod sqlite;
mod sqlite_to_postgres;
mod statement_cache;

pub use backend::{MigrationStatus, Store, StoreOptions};
pub use error::{StoreError, StoreResult};
pub use ingest::{
    AppendMessage, IngestError, IngestLimits, IngestWriter, IngestedMessage, StartConversation, Visitor,
};
pub use model::conversation::NewUrgentMark;
pub use model::delivery_lease::{
    AppliedChange, AttemptEnd, DeliveryChange, LeasedAttempt, LeasedBatch, RecordedEvent,
};
pub use model::link::DescribeLinkOpened;
pub use model::recipient::{EditRecipient, RecipientEditOutcome};
pub use model::settings_and_audit::SettingsChange;
pub use sqlite::migrate_sqlite_file;
pub use sqlite_to_postgres::CopiedTable;
