//! Opens a database and dispatches queries to PostgreSQL or SQLite.

use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use diesel::migration::MigrationSource;
use diesel_async::pooled_connection::PoolError;
use diesel_async::pooled_connection::deadpool::PoolError as GetError;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::error::{DAMAGED, StoreError, StoreResult, is_corruption_message};
use crate::{pg, sqlite};

#[derive(Clone, Debug)]
pub struct StoreOptions {
    /// `postgres://…`, `sqlite://path` or `sqlite::memory:`.
    pub url: String,
    /// Maximum connections to PostgreSQL. SQLite ignores it.
    pub pool_size: usize,
    pub connect_timeout: Duration,
}

impl StoreOptions {
    pub fn new(url: impl Into<String>) -> Self {
        Self { url: url.into(), pool_size: 8, connect_timeout: Duration::from_secs(5) }
    }
}

/// How a database's schema differs from this release's.
#[derive(Clone, Debug)]
pub struct MigrationStatus {
    /// Whether no migrations have been applied.
    pub is_empty: bool,
    pub pending: Vec<String>,
    /// Applied by a newer release.
    pub unknown: Vec<String>,
}

/// Cheap to clone.
#[derive(Clone)]
pub struct Store {
    pub(crate) backend: Backend,
    /// The error of the latest heartbeat, if it failed.
    pub(crate) write_error: Arc<Mutex<Option<String>>>,
    /// When the disk probe last succeeded.
    pub(crate) probed_at: Arc<Mutex<Option<Instant>>>,
    pub(crate) is_damaged: Arc<AtomicBool>,
}

#[derive(Clone)]
pub(crate) enum Backend {
    Pg(pg::PgPool),
    Sqlite(sqlite::SqlitePools),
}

impl std::fmt::Debug for Store {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self.backend {
            Backend::Pg(_) => "Store(PostgreSQL)",
            Backend::Sqlite(_) => "Store(SQLite)",
        })
    }
}

impl Store {
    /// Creates the pool; connections are opened lazily.
    pub fn open(options: &StoreOptions) -> StoreResult<Self> {
        let backend = match options.url.split_once(':').map(|(scheme, _)| scheme) {
            Some("postgres" | "postgresql") => Backend::Pg(pg::open(options)?),
            Some("sqlite") => Backend::Sqlite(sqlite::open(options)?),
            _ => {
                let scheme: String =
                    options.url.chars().take_while(|&letter| letter != ':').take(20).collect();
                return Err(StoreError::UnknownScheme(scheme));
            }
        };
        Ok(Self {
            backend,
            write_error: Arc::default(),
            probed_at: Arc::default(),
            is_damaged: Arc::default(),
        })
    }

    /// The SQLite file; `None` for PostgreSQL and in-memory databases.
    pub fn file(&self) -> Option<&Path> {
        match &self.backend {
            Backend::Pg(_) => None,
            Backend::Sqlite(pools) => pools.file(),
        }
    }

    /// When this process last changed any data, apart from heartbeats. `None` for PostgreSQL, which other
    /// servers write to as well.
    pub fn last_change(&self) -> Option<watch::Receiver<Instant>> {
        match &self.backend {
            Backend::Pg(_) => None,
            Backend::Sqlite(pools) => Some(pools.changes.last_at.subscribe()),
        }
    }

    /// Safe to call from several processes at once.
    pub async fn migrate(&self) -> StoreResult<Vec<String>> {
        match &self.backend {
            Backend::Pg(pool) => pg::migrate(pool).await,
            Backend::Sqlite(pools) => sqlite::migrate(pools).await,
        }
    }

    pub async fn migrations(&self) -> StoreResult<MigrationStatus> {
        let applied = self.applied_migrations().await?;
        let known = match &self.backend {
            Backend::Pg(_) => versions::<pg::Db>(&pg::MIGRATIONS),
            Backend::Sqlite(_) => versions::<sqlite::Db>(&sqlite::MIGRATIONS),
        };
        let difference = |all: &[String], others: &[String]| {
            all.iter().filter(|version| !others.contains(version)).cloned().collect()
        };
        Ok(MigrationStatus {
            is_empty: applied.is_empty(),
            pending: difference(&known, &applied),
            unknown: difference(&applied, &known),
        })
    }

    /// Checks that the database has this release's migrations, and no others.
    pub async fn check_schema(&self) -> StoreResult<()> {
        let migrations = self.migrations().await?;
        if let Some(missing) = migrations.pending.first() {
            return Err(StoreError::Schema(format!(
                "the database is missing migration {missing}: run `deskbell migrate` with the same \
                 DATABASE_URL"
            )));
        }

        match migrations.unknown.first() {
            Some(newer) => Err(StoreError::Schema(format!(
                "a newer release has upgraded the database (migration {newer}): run that release, or restore the \
                 backup from before the upgrade"
            ))),
            None => Ok(()),
        }
    }
}

fn versions<Db: diesel::backend::Backend>(source: &impl MigrationSource<Db>) -> Vec<String> {
    let migrations = source.migrations().expect("embedded migrations are validated at build time");
    migrations.iter().map(|migration| migration.name().version().to_string()).collect()
}

impl From<GetError> for StoreError {
    fn from(error: GetError) -> Self {
        match error {
            GetError::Backend(PoolError::QueryError(error)) => error.into(),
            GetError::Timeout(_) => Self::Unavailable("timed out waiting for a connection".to_owned()),
            other if is_corruption_message(&other.to_string()) => Self::Schema(DAMAGED.to_owned()),
            other => Self::Unavailable(format!("{other}{}", crate::error::remedy_for(&other))),
        }
    }
}

/// Defines a [`Store`] method for each row. `read user(id: UserId) -> Option<User> => users;` calls
/// `queries::SUBJECT::users::user` on the configured database.
///
/// `read` may get a read-only connection, `change` may write, and `purge` repeats a deletion until nothing is
/// left and returns the total. `heartbeat` writes without updating [`Store::last_change`].
macro_rules! methods {
    (
        in $subject:ident:
        $($(#[$doc:meta])* $vis:vis $how:ident $name:ident($($arg:ident: $type:ty),* $(,)?) -> $result:ty $(=> $module:ident)?;)+
    ) => {
        impl $crate::Store {$(
            $(#[$doc])*
            $vis async fn $name(&self, $($arg: $type),*) -> $crate::StoreResult<$result> {
                // An `async fn`, and everything it awaits, is recompiled in every crate that awaits it.
                // Boxing compiles the query once, here. The arguments are borrowed as a tuple so that their
                // lifetimes share one bound.
                fn boxed<'a>(
                    store: &'a $crate::Store,
                    arguments: &'a mut Option<($($type,)*)>,
                ) -> futures_util::future::BoxFuture<'a, $crate::StoreResult<$result>> {
                    let ($($arg,)*) = arguments.take().expect("the caller always passes Some");
                    Box::pin(async move { methods!(@$how store, $subject$(::$module)?::$name($($arg),*)) })
                }
                let result = boxed(self, &mut Some(($($arg,)*))).await;
                if let Err(error) = &result
                    && error.is_corruption()
                {
                    self.mark_damaged();
                }
                result
            }
        )+}
    };
    (@read $($call:tt)+) => { methods!(@on Read $($call)+) };
    (@change $($call:tt)+) => {
        $crate::decision_log::write_on_success(Box::pin(async move { methods!(@on Change $($call)+) })).await
    };
    (@heartbeat $($call:tt)+) => { methods!(@on Heartbeat $($call)+) };
    (@purge $($call:tt)+) => {{
        let mut deleted = 0;
        loop {
            match methods!(@on Change $($call)+)? {
                0 => break Ok(deleted),
                some => deleted += some,
            }
        }
    }};
    (@on $access:ident $store:ident, $($query:ident)::+($($arg:ident),*)) => {
        match &$store.backend {
            $crate::backend::Backend::Pg(pool) => {
                $crate::pg::queries::$($query)::+(&mut *pool.get().await?, $($arg),*).await
            }
            $crate::backend::Backend::Sqlite(pools) => {
                let mut lease = pools.acquire($crate::sqlite::Access::$access).await?;
                let result = $crate::sqlite::queries::$($query)::+(&mut *lease, $($arg),*).await;
                pools.release(lease, $crate::sqlite::Access::$access).await;
                result
            }
        }
        .map_err($crate::StoreError::from)
    };
}

pub(crate) use methods;
