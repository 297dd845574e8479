//! The session lives as long as any handle or consumer, and a reconnect signals missed hints.

use deskbell_bus::topology::{LIVE_EXCHANGE, LIVE_QUEUE_PREFIX};
use deskbell_bus::{Hint, Role};
use deskbell_testkit::{TestVhost, shared_servers, wait_until};

use crate::harness::{WAIT_TIMEOUT, connect, settings, with_timeout};

/// Each session has one hint queue, which is deleted with it.
fn live_queues(vhost: &TestVhost) -> Vec<String> {
    let queues = vhost.broker().get(&format!("/api/queues/{}?columns=name", vhost.name())).unwrap();
    let names = queues.as_array().unwrap().iter().filter_map(|queue| queue["name"].as_str());
    names.filter(|name| name.starts_with(LIVE_QUEUE_PREFIX)).map(str::to_owned).collect()
}

#[tokio::test]
async fn session_ends_when_last_handle_drops() {
    let vhost = shared_servers::vhost();
    let bus = connect(&settings(vhost.url())).await;
    let other = bus.clone();
    let consumer = bus.events();
    drop(bus);
    drop(other);
    assert_eq!(live_queues(&vhost).len(), 1, "the consumer keeps the session open");
    drop(consumer);
    wait_until("the session ends", WAIT_TIMEOUT, || async { live_queues(&vhost).is_empty() }).await;
}

#[tokio::test]
async fn hint_only_process_gets_resync_after_reconnect() {
    let vhost = shared_servers::vhost();
    let bus = connect(&settings(vhost.url()).with_role(Role::LiveOnly)).await;
    let mut hints = bus.hints();
    bus.send_hint(Hint { topic: "before".into(), body: "{}".into() });
    assert_eq!(with_timeout("the hint", hints.recv()).await.unwrap().topic, "before");

    // Publishing to a missing exchange loses the hint and ends the session.
    vhost.broker().delete(&format!("/api/exchanges/{}/{LIVE_EXCHANGE}", vhost.name())).unwrap();
    bus.send_hint(Hint { topic: "lost".into(), body: "{}".into() });

    assert!(with_timeout("the new session notification", hints.recv()).await.unwrap().is_resync());
    bus.send_hint(Hint { topic: "after".into(), body: "{}".into() });
    assert_eq!(with_timeout("the hint", hints.recv()).await.unwrap().topic, "after");
}
