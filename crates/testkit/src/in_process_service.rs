//! Runs a service inside the test process, with its own port and database and a manual clock.
//!
//! The service gets its own thread and runtime. On drop, it shuts down as in production and asserts that the
//! outbox is empty.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use deskbell_bus::{Bus, BusSettings};
use deskbell_domain::{Clock as _, ManualClock, Timestamp};
use deskbell_events::v1::Envelope;
use deskbell_runtime::{CancellationToken, Settings};
use deskbell_store::{Store, StoreOptions};
use futures_util::FutureExt as _;
use futures_util::future::LocalBoxFuture;
use tempfile::TempDir;
use tokio::runtime::Builder;
use tokio::sync::oneshot;
use tokio::task::{spawn_blocking, unconstrained};

use crate::postgres_roles::{apply_roles, url_as};
use crate::{TestDatabase, shared_servers};

/// 2026-05-28T20:26:40Z, a Thursday.
const START: Timestamp = Timestamp::from_micros(1_780_000_000_000_000);
const DAY: Duration = Duration::from_secs(86_400);
/// Background jobs fill the pool at startup, and each connection is a new PostgreSQL process.
const POOL_SIZE: usize = 4;

pub struct TestService {
    /// Uses the test's own pool.
    pub store: Store,
    pub bus: Bus,
    pub clock: Arc<ManualClock>,
    /// Without a trailing slash.
    pub base_url: String,
    database: Arc<Database>,
    shutdown: CancellationToken,
    thread: Option<thread::JoinHandle<()>>,
    /// Secondary services skip the outbox check on drop, since the primary runs it.
    is_secondary: bool,
}

/// Dropped with the last service that uses it.
pub enum Database {
    Sqlite(TempDir),
    /// A migrated database with its roles, on the server that all tests share.
    Postgres(TestDatabase),
    /// The URL of a database that the test starts and kills itself.
    External(String),
}

pub struct ServiceParts {
    pub settings: Settings,
    /// Uses a pool on the service's own runtime.
    pub store: Store,
    pub bus: Bus,
    pub clock: Arc<ManualClock>,
    pub shutdown: CancellationToken,
}

/// Builds a service, sends its port once it listens, and runs it until it is stopped.
pub type RunFn = fn(ServiceParts, oneshot::Sender<u16>) -> LocalBoxFuture<'static, ()>;

#[derive(Clone, Copy)]
pub struct Service {
    pub run: RunFn,
    /// The role the service uses on the shared PostgreSQL server. The test's pool connects as the owner.
    pub role: &'static str,
}

impl TestService {
    /// Migrates the database and starts a service. Later settings override earlier ones; empty values are
    /// omitted.
    pub async fn start(
        service: Service,
        database: Arc<Database>,
        bus: Bus,
        settings: &[(&str, &str)],
    ) -> Self {
        let store = Store::open(&StoreOptions::new(database.url())).expect("invalid database URL");
        if matches!(*database, Database::External(_)) {
            store.migrate().await.expect("migration failed");
        }
        let clock = Arc::new(startup_clock());
        let service = Self::run(service, database, store, bus, clock, settings, false).await;
        service.clock.set(START);
        service
    }

    /// Starts another service on the same database, bus and clock.
    pub async fn start_secondary(&self, service: Service, settings: &[(&str, &str)]) -> Self {
        let database = Arc::clone(&self.database);
        let clock = Arc::clone(&self.clock);
        Self::run(service, database, self.store.clone(), self.bus.clone(), clock, settings, true).await
    }

    async fn run(
        Service { run, role }: Service,
        database: Arc<Database>,
        store: Store,
        bus: Bus,
        clock: Arc<ManualClock>,
        settings: &[(&str, &str)],
        is_secondary: bool,
    ) -> Self {
        let url = match &*database {
            Database::Postgres(database) => url_as(role, database.url()),
            other => other.url(),
        };
        let settings = settings_for(&url, settings);

        let shutdown = CancellationToken::new();
        let (sender, port) = oneshot::channel();
        let service_bus = bus.clone();
        let service_clock = Arc::clone(&clock);
        let stop = shutdown.clone();
        let thread = thread::spawn(move || {
            let runtime = Builder::new_multi_thread()
                .worker_threads(2)
                .enable_all()
                .build()
                .expect("failed to build the runtime");
            runtime.block_on(async {
                let options = StoreOptions { pool_size: POOL_SIZE, ..StoreOptions::new(url) };
                let store = Store::open(&options).expect("failed to reopen the database");
                let parts =
                    ServiceParts { settings, store, bus: service_bus, clock: service_clock, shutdown: stop };
                run(parts, sender).await;
            });
        });

        let base_url = format!("http://127.0.0.1:{}", port.await.expect("service failed to start"));
        Self { store, bus, clock, base_url, database, shutdown, thread: Some(thread), is_secondary }
    }

    pub fn database_url(&self) -> String {
        self.database.url()
    }

    pub fn begin_shutdown(&self) {
        self.shutdown.cancel();
    }

    pub async fn unpublished(&self) -> Vec<String> {
        unpublished(&self.store, self.clock.now()).await
    }

    /// Stops the service and returns every event it published. Panics if the service panicked.
    pub async fn stop_and_drain_events(&mut self) -> Vec<Envelope> {
        let mut events = self.bus.events();
        self.shutdown.cancel();
        let thread = self.thread.take().expect("service already stopped");
        spawn_blocking(move || thread.join()).await.expect("join task failed").expect("service panicked");
        let mut envelopes = Vec::new();
        // Published events are available immediately, so a non-blocking poll finds them all.
        while let Some(delivery) = unconstrained(events.next()).now_or_never().flatten() {
            envelopes.push(Envelope::decode(&delivery.body).expect("invalid envelope"));
            delivery.ack().await.expect("ack failed");
        }
        envelopes
    }
}

impl Drop for TestService {
    fn drop(&mut self) {
        self.shutdown.cancel();
        let exited_cleanly = self.thread.take().is_none_or(|thread| thread.join().is_ok());
        if thread::panicking() {
            return;
        }
        assert!(exited_cleanly, "the service panicked");
        if self.is_secondary {
            return;
        }

        let url = self.database.url();
        let now = self.clock.now();
        let read_outbox = move || {
            let runtime =
                Builder::new_current_thread().enable_all().build().expect("failed to build the runtime");
            runtime.block_on(async {
                let store = Store::open(&StoreOptions::new(url)).expect("failed to reopen the database");
                unpublished(&store, now).await
            })
        };

        let remaining = thread::spawn(read_outbox).join().expect("failed to read the outbox");
        assert_eq!(remaining, Vec::<String>::new(), "events were left in the outbox");
    }
}

impl Database {
    pub fn sqlite() -> Arc<Self> {
        let folder = tempfile::tempdir().expect("failed to create a temp directory");
        shared_servers::create_sqlite(&folder.path().join("deskbell.sqlite"), |file| {
            deskbell_store::migrate_sqlite_file(file).expect("migration failed");
        });
        Arc::new(Self::Sqlite(folder))
    }

    pub async fn postgres() -> Arc<Self> {
        Self::seeded_postgres("with_roles", async |_, _| ()).await
    }

    /// Copies the named template, calling `seed` to populate it on first use.
    pub async fn seeded_postgres(template: &str, seed: impl AsyncFnOnce(&Store, &ManualClock)) -> Arc<Self> {
        let prepare = async |url: &str| {
            let store = Store::open(&StoreOptions::new(url)).expect("invalid database URL");
            store.migrate().await.expect("migration failed");
            apply_roles(url);
            seed(&store, &startup_clock()).await;
        };
        Arc::new(Self::Postgres(shared_servers::database_from_template(template, prepare).await))
    }

    pub fn external(url: impl Into<String>) -> Arc<Self> {
        Arc::new(Self::External(url.into()))
    }

    fn url(&self) -> String {
        match self {
            Self::Sqlite(folder) => format!("sqlite://{}", folder.path().join("deskbell.sqlite").display()),
            Self::Postgres(database) => database.url().to_owned(),
            Self::External(url) => url.clone(),
        }
    }
}

/// Starts one second early so startup rows sort before the test's rows (IDs sort by millisecond).
fn startup_clock() -> ManualClock {
    ManualClock::new(START.minus(Duration::from_secs(1)))
}

pub fn memory_bus() -> Bus {
    Bus::open(&BusSettings::new("memory:", "test")).expect("failed to open the in-memory bus")
}

async fn unpublished(store: &Store, now: Timestamp) -> Vec<String> {
    // An already expired lease leaves the events available to the sweeper.
    let remaining =
        store.lease_outbox(now.plus(DAY), Timestamp::default(), 100).await.expect("outbox query failed");
    remaining.into_iter().map(|event| event.name).collect()
}

fn settings_for(url: &str, settings: &[(&str, &str)]) -> Settings {
    // Prevents republishing: no consumer records events here, and the clock jumps.
    let common = [("DATABASE_URL", url), ("DESKBELL__OUTBOX__REPUBLISH_AFTER_MS", "1000000000")];
    let all = common.iter().chain(settings).map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    let by_name: BTreeMap<String, String> = all.collect();
    Settings::from_sources(None, by_name).expect("invalid test settings")
}
