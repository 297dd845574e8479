//! Heartbeats detect a database that responds but rejects writes.

use std::time::Duration;

use deskbell_store::{Store, StoreOptions};
use deskbell_testkit::{PostgresServer, wait_until};

use crate::test_database::{Db, START};

const TIMEOUT: Duration = Duration::from_secs(30);

on_both_databases![heartbeat_detects_rejected_writes];

#[tokio::test]
async fn heartbeats_and_empty_polls_do_not_count_as_changes() {
    let db = Db::sqlite();
    let last_change = db.store.last_change().unwrap();
    db.store.heartbeat("chat-api", db.now()).await.unwrap();
    assert!(db.store.lease_outbox(db.now(), db.now(), 1).await.unwrap().is_empty());
    assert!(!last_change.has_changed().unwrap());
    db.store.set_can_notify(false, db.now()).await.unwrap();
    assert!(last_change.has_changed().unwrap());
}

async fn heartbeat_detects_rejected_writes(db: Db) {
    let beat = async || db.store.heartbeat("chat-api", db.now()).await;
    beat().await.unwrap();
    db.store.check_writes().unwrap();
    db.execute("ALTER TABLE heartbeats RENAME TO elsewhere").await;
    beat().await.unwrap_err();
    db.store.ping().await.unwrap();
    let error = db.store.check_writes().unwrap_err().to_string();
    assert!(error.contains("the database is rejecting writes"), "{error}");

    db.execute("ALTER TABLE elsewhere RENAME TO heartbeats").await;
    db.advance_s(8);
    beat().await.unwrap();
    db.store.check_writes().unwrap();
    assert_eq!(db.store.heartbeats().await.unwrap(), [("chat-api".to_owned(), db.now())]);
}

/// The old primary may come back as a replica, with the old connections still open.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn store_finds_new_primary_after_failover() {
    let servers = [PostgresServer::start().unwrap(), PostgresServer::start().unwrap()];
    let databases = servers.each_ref().map(|server| server.create_database("failover").unwrap());
    for database in &databases {
        Store::open(&StoreOptions::new(database.url())).unwrap().migrate().await.unwrap();
    }
    let [address, other] = databases.each_ref().map(|database| {
        let (_, address) = database.url().rsplit_once('@').unwrap();
        address.split_once('/').unwrap().0.to_owned()
    });
    let url = databases[0].url().replace(&address, &format!("{address},{other}"));
    let store = Store::open(&StoreOptions { pool_size: 4, ..StoreOptions::new(url) }).unwrap();
    store.heartbeat("before", START).await.unwrap();

    let make_read_only = |server: &PostgresServer| {
        for sql in ["ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()"] {
            server.server().execute(sql).unwrap();
        }
    };
    make_read_only(&servers[0]);
    wait_until("writes move to the new primary", TIMEOUT, async || {
        store.heartbeat("after", START).await.is_ok() && store.heartbeats().await.unwrap().len() == 1
    })
    .await;
    assert_eq!(store.heartbeats().await.unwrap(), [("after".to_owned(), START)]);
    store.check_writes().unwrap();

    // Reads still work when no server accepts writes.
    make_read_only(&servers[1]);
    wait_until("writes fail on both servers", TIMEOUT, async || {
        store.heartbeat("later", START).await.is_err()
    })
    .await;
    let error = store.check_writes().unwrap_err().to_string();
    assert!(error.contains("read-only"), "{error}");
    store.heartbeats().await.unwrap();
}
