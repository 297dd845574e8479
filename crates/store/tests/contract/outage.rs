//! Database outages and recovery under load.

use std::assert_matches;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use deskbell_domain::ManualClock;
use deskbell_store::{
    IngestError, IngestLimits, IngestWriter, IngestedMessage, Store, StoreError, StoreOptions,
};
use deskbell_testkit::{PostgresServer, free_port, wait_until};
use futures_util::future::join_all;
use futures_util::poll;
use tokio::runtime::Builder;
use tokio::sync::mpsc;

use crate::fixtures::{retried_start, start_with_clock};
use crate::test_database::{START, query_i64_on_postgres};

const TIMEOUT: Duration = Duration::from_secs(30);

#[tokio::test]
async fn unreachable_database_is_transient_error() {
    let url = format!("postgres://nobody@127.0.0.1:{}/none", free_port());
    let store = Store::open(&StoreOptions::new(url)).unwrap();
    let error = store.ping().await.unwrap_err();
    assert!(error.is_transient(), "{error}");
    assert_matches!(store.check_schema().await, Err(StoreError::Unavailable(_)));
}

/// HTTP workers open connections, and shut down before the background tasks that share them.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn connection_outlives_runtime_that_opened_it() {
    let server = PostgresServer::start().unwrap();
    let database = server.create_database("shared").unwrap();
    let store = Store::open(&StoreOptions { pool_size: 1, ..StoreOptions::new(database.url()) }).unwrap();
    let worker = Builder::new_current_thread().enable_all().build().unwrap();
    let first = store.clone();
    let worker = tokio::task::spawn_blocking(move || worker.block_on(first.ping()).map(|()| worker));
    let worker = worker.await.unwrap().unwrap();
    server.freeze();
    let mut ping = Box::pin(store.ping());
    assert!(poll!(&mut ping).is_pending(), "the ping should block on the frozen server");
    worker.shutdown_background();
    server.thaw();
    ping.await.unwrap();
}

/// Clients keep sending, and retry unacknowledged messages, while the server is killed.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn acknowledged_messages_survive_postgres_crash() {
    const CLIENTS: usize = 16;
    let mut server = PostgresServer::start().unwrap();
    let database = server.create_database("killed").unwrap();
    let options =
        StoreOptions { connect_timeout: Duration::from_secs(2), ..StoreOptions::new(database.url()) };
    let store = Store::open(&options).unwrap();
    store.migrate().await.unwrap();
    let (sender, _committed) = mpsc::channel(1);
    let (writer, _task) = IngestWriter::spawn(store.clone(), IngestLimits::default(), sender);

    let clock = ManualClock::new(START);
    let done = AtomicBool::new(false);
    let failures = AtomicUsize::new(0);
    let client = async |_| {
        let mut stored = Vec::new();
        while !done.load(Ordering::Relaxed) {
            let first = start_with_clock(&clock, "Are you there?");
            let mut command = first.clone();
            let message = loop {
                match writer.start(command).await {
                    Ok(IngestedMessage::Created(message) | IngestedMessage::Duplicate(message)) => {
                        break Some(message);
                    }
                    Err(IngestError::Unavailable(_)) => failures.fetch_add(1, Ordering::Relaxed),
                    Err(other) => panic!("expected Unavailable, got {other:?}"),
                };
                if done.load(Ordering::Relaxed) {
                    break None;
                }
                tokio::task::yield_now().await;
                command = retried_start(&clock, &first);
            };
            stored.extend(message);
        }
        stored
    };
    let clients = join_all((0..CLIENTS).map(client));
    let crash_loop = async {
        for _ in 0..3 {
            let before = failures.load(Ordering::Relaxed);
            tokio::task::block_in_place(|| server.kill9());
            wait_until("clients see failures", TIMEOUT, async || failures.load(Ordering::Relaxed) > before)
                .await;
            tokio::task::block_in_place(|| server.start_again()).unwrap();
            wait_until("PostgreSQL is back up", TIMEOUT, async || store.ping().await.is_ok()).await;
            let probe = start_with_clock(&clock, "Are you back?");
            wait_until("writes succeed again", TIMEOUT, async || {
                writer.start(retried_start(&clock, &probe)).await.is_ok()
            })
            .await;
        }
        done.store(true, Ordering::Relaxed);
    };
    let (stored, ()) = tokio::join!(clients, crash_loop);

    let stored: Vec<_> = stored.into_iter().flatten().collect();
    assert!(!stored.is_empty());
    for message in &stored {
        let page = store.messages(message.conversation_id, 0, 10).await.unwrap();
        assert_eq!(page.messages, std::slice::from_ref(message));
    }
    // Unacknowledged writes are atomic too: every conversation has its message and its event.
    let count = async |table: &str| {
        query_i64_on_postgres(database.url(), &format!("SELECT count(*) AS value FROM {table}")).await
    };
    let conversations = count("conversations").await;
    assert!(conversations >= i64::try_from(stored.len()).unwrap());
    assert_eq!(count("messages").await, conversations);
    assert_eq!(count("outbox").await, conversations);
}

#[test]
fn prepared_statement_errors_indicate_transaction_pooling() {
    use diesel::result::{DatabaseErrorKind, Error};
    for (message, expected) in [
        ("prepared statement \"s1\" already exists", true),
        ("prepared statement \"s7\" does not exist", true),
        ("No space left on device", false),
    ] {
        let error =
            StoreError::from(Error::DatabaseError(DatabaseErrorKind::Unknown, Box::new(message.to_owned())));
        assert_eq!(error.is_transaction_pooling(), expected, "{error}");
    }
}
