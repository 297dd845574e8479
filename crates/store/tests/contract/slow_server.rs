//! A PostgreSQL server that's too busy to finish a handshake.

use std::net::TcpListener;
use std::time::Duration;

use deskbell_store::{Store, StoreOptions};
use futures_util::future::join_all;
use tokio::time::timeout;

#[tokio::test]
async fn callers_that_give_up_share_one_connection_attempt() {
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    server.set_nonblocking(true).unwrap();
    let url = format!("postgres://deskbell@{}/deskbell", server.local_addr().unwrap());
    let store = Store::open(&StoreOptions::new(url)).unwrap();
    for _ in 0..3 {
        let callers = (0..8).map(|_| timeout(Duration::from_millis(20), store.epoch()));
        assert!(join_all(callers).await.iter().all(Result::is_err));
    }
    assert_eq!(server.incoming().map_while(Result::ok).count(), 1);
}
