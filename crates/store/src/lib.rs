//! Deskbell's persistence layer: PostgreSQL or SQLite, depending on the URL's scheme.
//!
//! Each subject has a table of `Store` methods (`conversations.rs`, `notices.rs`, …) and a folder of the same
//! name in `queries/`. Queries are written once and compiled for both databases; backend-specific code is in
//! `pg` and `sqlite`.
//!
//! Business rules live in `deskbell_domain`, and queries call them inside their transactions.

mod admin_changes;
mod audit;
mod backend;
mod business;
mod chat_actions;
mod conversations;
mod dispatch;
mod error;
mod events;
mod export;
mod files;
mod health;
mod inbound;
mod ingest;
mod integrations;
mod links;
pub mod model;
mod notices;
mod offline_replies;
mod offsite_backups;
mod pg;
mod push;
mod reports;
mod retention;
mod routing;
mod run_query;
mod schema;
mod search;
mod search_index;
mod self_check;
mod sql;
mod sqlite;
mod sqlite_to_postgres;
mod staff_texts;
mod statement_cache;
mod team;
mod wait_reminders;
mod widget_state;

pub use backend::{MigrationStatus, Store, StoreOptions};
pub use error::{StoreError, StoreResult};
pub use ingest::{
    AppendMessage, EncodeEvent, IngestError, IngestLimits, IngestWriter, IngestedMessage, PendingEvent,
    StartConversation, Visitor,
};
pub use model::conversation::NewUrgentMark;
pub use model::delivery_claim::{
    AppliedChange, AttemptEnd, Claim, ClaimedAttempt, DeliveryChange, RecordedEvent,
};
pub use model::link::DescribeLinkOpened;
pub use model::recipient::{EditRecipient, RecipientEditOutcome};
pub use model::settings_and_audit::SettingsChange;
pub use sqlite::migrate_sqlite_file;
pub use sqlite_to_postgres::CopiedTable;
