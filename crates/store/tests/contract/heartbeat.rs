//! Heartbeats detect a database that responds but rejects writes.

use std::time::Duration;

use deskbell_store::{Store, StoreOptions};
use deskbell_testkit::{PostgresServer, wait_until};

use crate::db::{Db, START};

const SOON: Duration = Duration::from_secs(30);

on_both_databases![a_database_that_takes_nothing_is_found_out];

async fn a_database_that_takes_nothing_is_found_out(db: Db) {
    let beat = async || db.store.beat("chat-api", db.now()).await;
    beat().await.unwrap();
    db.store.check_writes().unwrap();
    db.execute("ALTER TABLE heartbeats RENAME TO elsewhere").await;
    beat().await.unwrap_err();
    db.store.ping().await.unwrap();
    let refusal = db.store.check_writes().unwrap_err().to_string();
    assert!(refusal.contains("the database is rejecting writes"), "{refusal}");

    db.execute("ALTER TABLE elsewhere RENAME TO heartbeats").await;
    db.advance_s(8);
    beat().await.unwrap();
    db.store.check_writes().unwrap();
    assert_eq!(db.store.heartbeats().await.unwrap(), [("chat-api".to_owned(), db.now())]);
}

/// The old primary may come back as a replica, with the old connections still open.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_a_failover_the_server_that_takes_writes_is_found() {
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
    store.beat("before", START).await.unwrap();

    let becomes_a_copy = |server: &PostgresServer| {
        for sql in ["ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()"] {
            server.server().execute(sql).unwrap();
        }
    };
    becomes_a_copy(&servers[0]);
    wait_until("writes move to the new primary", SOON, async || {
        store.beat("after", START).await.is_ok() && store.heartbeats().await.unwrap().len() == 1
    })
    .await;
    assert_eq!(store.heartbeats().await.unwrap(), [("after".to_owned(), START)]);
    store.check_writes().unwrap();

    // Reads still work when no server accepts writes.
    becomes_a_copy(&servers[1]);
    wait_until("writes fail on both servers", SOON, async || store.beat("later", START).await.is_err()).await;
    let refusal = store.check_writes().unwrap_err().to_string();
    assert!(refusal.contains("read-only"), "{refusal}");
    store.heartbeats().await.unwrap();
}
