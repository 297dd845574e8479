//! Everyday work reads about as much after years of chats as after weeks.

mod everyday_work;
mod page_reads;
mod seed;

use self::seed::{CLOSED_CHATS, History, OPEN_CHATS};
use std::sync::Arc;

use deskbell_domain::SystemClock;
use deskbell_e2e::{Deployment, EVENTUALLY, Mode, Service, Setup, is_ready};
use deskbell_testkit::{PostgresServer, shared_servers, wait_until};
use tokio_util::sync::CancellationToken;

use self::page_reads::PageReads;
use crate::runner::{settings, spawn_services};

/// More than any query's limit.
const FEW_CHATS: u32 = 2_000;
const MANY_CHATS: u32 = FEW_CHATS * 10;
/// Below this, counts depend on timing and the depth of indexes.
const NOISE_PAGES: u64 = 30;
/// A deletion descends every index of its table.
const DELETE_NOISE_PAGES: u64 = 100;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn old_open_chats_are_not_scanned_on_sqlite() {
    compare_on_sqlite(OPEN_CHATS).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn old_closed_chats_are_not_scanned_on_sqlite() {
    compare_on_sqlite(CLOSED_CHATS).await;
}

async fn compare_on_sqlite(history: History) {
    // Seeding blocks the thread, so it comes before anything that can time out.
    let few = seed_sqlite(history, FEW_CHATS).await;
    let many = seed_sqlite(history, MANY_CHATS).await;
    let analyzed = seed_sqlite(history, MANY_CHATS).await;
    // Most builds of the `sqlite3` command don't collect samples.
    analyzed.database().execute("ANALYZE; DELETE FROM sqlite_stat4").await;
    let (few, many, analyzed) = tokio::join!(on_sqlite(few), on_sqlite(many), on_sqlite(analyzed));
    let [plain, analyzed] = [many, analyzed].map(|many| scans(&few, &many));
    assert!(plain.is_empty() && analyzed.is_empty(), "\n{plain}\nAfter ANALYZE:\n{analyzed}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn old_open_chats_are_not_scanned_on_postgres() {
    compare_on_postgres(OPEN_CHATS).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn old_closed_chats_are_not_scanned_on_postgres() {
    compare_on_postgres(CLOSED_CHATS).await;
}

async fn compare_on_postgres(history: History) {
    let server = page_reads::start_postgres().await;
    let (few, many) =
        tokio::join!(on_postgres(&server, history, FEW_CHATS), on_postgres(&server, history, MANY_CHATS));
    let scans = scans(&few, &many);
    assert!(scans.is_empty(), "\n{scans}");
}

/// Lists the statements whose reads more than doubled.
fn scans(few: &PageReads, many: &PageReads) -> String {
    let [before, after] = [few, many].map(|reads| reads.values().sum::<u64>());
    println!("{} statements: {before} pages, then {after}", many.len());
    assert!(before > 0 && after > 0, "no reads were counted");
    let lines = many.iter().filter_map(|(statement, pages)| {
        let before = few.get(statement).copied().unwrap_or(0);
        let noise = if statement.starts_with("DELETE") { DELETE_NOISE_PAGES } else { NOISE_PAGES };
        (*pages > 2 * before.max(noise)).then(|| format!("{before} -> {pages} pages: {statement}\n"))
    });
    lines.collect()
}

fn setup() -> Setup {
    Setup::standard()
        .with_email()
        .with("DESKBELL__ADMIN_API__SELF_CHECK_INTERVAL_MS", "5000")
        .with("DESKBELL__NOTIFIER__CHAT_TEXTS_PER_10_MIN", "20")
}

async fn seed_sqlite(history: History, chats: u32) -> Deployment {
    let mut deskbell = Deployment::start(Mode::Embedded, setup()).await;
    deskbell.stop();
    let database = deskbell.database();
    seed::add_history(&database, history, chats).await;
    page_reads::enable(&database).await;
    deskbell
}

async fn on_sqlite(deskbell: Deployment) -> PageReads {
    let shutdown = CancellationToken::new();
    let running = spawn_services(settings(&deskbell), Arc::new(SystemClock), shutdown.clone());
    let url = deskbell.url(Service::SmsNotifier);
    wait_until("Deskbell is ready", EVENTUALLY, async || is_ready(&url).await).await;
    let reads = measure(&deskbell).await;
    shutdown.cancel();
    let result = tokio::task::spawn_blocking(|| running.join()).await.expect("join task completes");
    result.expect("services don't panic").expect("services shut down cleanly");
    reads
}

async fn on_postgres(server: &PostgresServer, history: History, chats: u32) -> PageReads {
    let created = server.create_database(&format!("history_{chats}")).expect("database is created");
    let broker = shared_servers::vhost();
    let mut deskbell =
        Deployment::start(Mode::Services, setup().with_servers(created.url(), &broker.url())).await;
    deskbell.stop();
    let database = deskbell.database();
    seed::add_history(&database, history, chats).await;
    database.execute("VACUUM ANALYZE").await;
    page_reads::enable(&database).await;
    deskbell.start_all().await;
    measure(&deskbell).await
}

async fn measure(deskbell: &Deployment) -> PageReads {
    let database = deskbell.database();
    seed::wait_for_retention_sweep(&database).await;
    let _startup = page_reads::take(&database).await;
    everyday_work::play(deskbell).await;
    page_reads::take(&database).await
}
