//! Column types that differ between PostgreSQL and SQLite. `diesel_mappings.rs` converts their values.

use diesel::query_builder::QueryId;
use diesel::sql_types::{SqlOrd, SqlType};

#[derive(Clone, Copy, Debug, QueryId, SqlType)]
#[diesel(postgres_type(oid = 2950, array_oid = 2951), sqlite_type(name = "Binary"))]
pub struct Id;

#[derive(Clone, Copy, Debug, QueryId, SqlType)]
#[diesel(postgres_type(oid = 1184, array_oid = 1185), sqlite_type(name = "Long"))]
pub struct Instant;

#[derive(Clone, Copy, Debug, QueryId, SqlType)]
#[diesel(postgres_type(oid = 3802, array_oid = 3807), sqlite_type(name = "Text"))]
pub struct Json;

impl SqlOrd for Id {}
impl SqlOrd for Instant {}
