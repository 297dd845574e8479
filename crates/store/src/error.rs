#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    #[error("DATABASE_URL must start with postgres:// or sqlite://, not {0:?}")]
    UnknownScheme(String),
    #[error("DATABASE_URL: {0}")]
    BadUrl(String),
    #[error("the database is unavailable: {0}")]
    Unavailable(String),
    /// The database is reachable but rejects writes.
    #[error("the database is rejecting writes: {0}")]
    WritesRejected(String),
    /// The schema does not match this release, or the database file is damaged.
    #[error("{0}")]
    Schema(String),
    #[error("database: {0}{remedy}", remedy = remedy_for(.0))]
    Query(diesel::result::Error),
}

impl StoreError {
    /// Whether a retry may succeed.
    pub const fn is_transient(&self) -> bool {
        matches!(self, Self::Unavailable(_) | Self::WritesRejected(_))
    }

    /// Whether the server is read-only, such as a replica.
    pub(crate) fn is_read_only(&self) -> bool {
        matches!(self, Self::Unavailable(message) if message.contains("read-only transaction"))
    }

    /// Whether a connection pooler is switching server connections between our statements.
    pub fn is_transaction_pooling(&self) -> bool {
        self.to_string().contains(TRANSACTION_POOLING)
    }

    pub(crate) fn is_corruption(&self) -> bool {
        matches!(self, Self::Schema(message) if message == DAMAGED)
    }

    pub fn is_lock_timeout(&self) -> bool {
        matches!(self, Self::Unavailable(message) if message.contains("lock timeout"))
    }
}

impl From<diesel::result::Error> for StoreError {
    fn from(error: diesel::result::Error) -> Self {
        use diesel::result::{DatabaseErrorKind as Kind, Error};
        match &error {
            Error::DatabaseError(
                Kind::ClosedConnection
                | Kind::UnableToSendCommand
                | Kind::SerializationFailure
                | Kind::ReadOnlyTransaction,
                info,
            ) => Self::Unavailable(info.message().to_owned()),
            Error::DatabaseError(Kind::Unknown, info) if is_transient_message(info.message()) => {
                Self::Unavailable(info.message().to_owned())
            }
            Error::DatabaseError(Kind::Unknown, info) if is_corruption_message(info.message()) => {
                Self::Schema(DAMAGED.to_owned())
            }
            Error::BrokenTransactionManager => Self::Unavailable(error.to_string()),
            _ => Self::Query(error),
        }
    }
}

const TRANSACTION_POOLING: &str = ". This happens behind a pooler in transaction mode, such as PgBouncer: set pool_mode = session, or connect to PostgreSQL directly";

/// A suggested fix to append to the error message; empty if there is none.
pub(crate) fn remedy_for(error: &dyn std::fmt::Display) -> &'static str {
    match error.to_string() {
        text if text.contains("permission denied") => {
            ". Run commands as the database owner. Run each service as its own user, and apply \
             deploy/postgres/roles.sql after every migration"
        }
        text if text.contains("has no equivalent in encoding") => ". The database must use UTF8 encoding",
        text if text.contains("prepared statement \"") => TRANSACTION_POOLING,
        _ => "",
    }
}

pub(crate) fn migration_failed(error: &dyn std::fmt::Display) -> StoreError {
    let remedy = match remedy_for(error) {
        "" => {
            ". It changed nothing. If the disk is full, free up space and try again. Otherwise, reinstall the previous \
             release and report this error. See \"If a migration fails\" in docs/upgrading.md"
        }
        specific => specific,
    };
    StoreError::Schema(format!("a migration failed ({error}){remedy}"))
}

pub(crate) const DAMAGED: &str =
    "the SQLite file is damaged: stop Deskbell and run `deskbell restore FILE` with the latest backup";

pub(crate) fn is_corruption_message(message: &str) -> bool {
    message.contains("disk image is malformed") || message.contains("file is not a database")
}

/// Transient failures that have no error kind of their own: shutdown, startup, lost connection, locks, full disk.
fn is_transient_message(message: &str) -> bool {
    const TRANSIENT: [&str; 12] = [
        "canceling statement due to",
        "terminating connection",
        "the database system is",
        "connection closed",
        "error communicating with the server",
        "deadlock detected",
        "database is locked",
        "database table is locked",
        "too many clients",
        "No space left on device",
        "database or disk is full",
        "attempt to write a readonly database",
    ];
    TRANSIENT.iter().any(|known| message.contains(known))
}

pub type StoreResult<T> = Result<T, StoreError>;

/// For the few transactions that lock too many chats to follow the lock order.
pub(crate) async fn retry_deadlocks<T, Attempt>(attempt: impl Fn() -> Attempt) -> StoreResult<T>
where
    Attempt: Future<Output = StoreResult<T>>,
{
    const RETRIES: usize = 2;
    for _ in 0..RETRIES {
        match attempt().await {
            Err(error) if error.is_transient() => {}
            done => return done,
        }
    }
    attempt().await
}
