//! Broker crashes, freezes, data loss, and memory alarms. The bus must reconnect without hanging or losing
//! confirmed events.

use std::collections::HashSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use deskbell_bus::{Bus, BusSettings, PublishError, SettleError};
use deskbell_testkit::{RabbitServer, free_port, wait_until};
use tokio::task::JoinHandle;
use uuid::Uuid;

use crate::harness::{WAIT_TIMEOUT, connect, consume, event, next, publish, settings, with_timeout};

const PUBLISH_TIMEOUT: Duration = Duration::from_secs(3);
/// How much longer than its timeout a publish may take on a busy machine before it counts as hung.
const GRACE: Duration = Duration::from_secs(20);
const PUBLISH_INTERVAL: Duration = Duration::from_millis(10);

fn short_timeout_settings(url: String) -> BusSettings {
    BusSettings { publish_timeout: PUBLISH_TIMEOUT, ..settings(url) }
}

async fn wait_for_reconnect(bus: &Bus) {
    wait_until("the bus reconnects", WAIT_TIMEOUT, || async { bus.health().is_ready() }).await;
}

async fn publish_until_confirmed(bus: &Bus) {
    wait_until("an event is published", WAIT_TIMEOUT, || async {
        bus.publish(&event("new_chat", "again")).await.is_ok()
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn broker_crash_under_load_loses_no_confirmed_events() {
    let mut server = RabbitServer::start().unwrap();
    let bus = connect(&short_timeout_settings(server.url())).await;
    server.flush_declarations().unwrap();
    let load = Load::start(&bus, 32);

    wait_until("events are confirmed", WAIT_TIMEOUT, || async { load.is_flowing() }).await;
    server.kill9();
    wait_until("the disconnect is detected", WAIT_TIMEOUT, || async { !bus.health().connected }).await;
    server.start_again().unwrap();
    wait_for_reconnect(&bus).await;
    publish_until_confirmed(&bus).await;
    let confirmed = load.stop().await;

    let mut consumer = bus.events();
    let mut missing: HashSet<_> = confirmed.into_iter().collect();
    assert!(!missing.is_empty());
    while !missing.is_empty() {
        let delivery = next(&mut consumer).await;
        let id = delivery.message_id.as_deref().and_then(|id| Uuid::parse_str(id).ok()).unwrap();
        missing.remove(&id);
        delivery.ack().await.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn topology_is_redeclared_after_broker_data_loss() {
    let mut server = RabbitServer::start().unwrap();
    let bus = connect(&short_timeout_settings(server.url())).await;
    let mut consumer = bus.events();
    publish(&bus, "before").await;
    assert_eq!(consume(&mut consumer, 1).await, ["before"]);

    server.kill9();
    server.wipe_data().unwrap();
    server.start_again().unwrap();

    publish_until_confirmed(&bus).await;
    assert_eq!(consume(&mut consumer, 1).await, ["again"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn ack_fails_after_disconnect_and_event_is_redelivered() {
    let mut server = RabbitServer::start().unwrap();
    let bus = connect(&short_timeout_settings(server.url())).await;
    server.flush_declarations().unwrap();
    publish(&bus, "twice").await;
    let mut consumer = bus.events();
    let delivery = next(&mut consumer).await;

    server.kill9();
    wait_until("the disconnect is detected", WAIT_TIMEOUT, || async { !bus.health().connected }).await;
    assert_eq!(delivery.ack().await, Err(SettleError));
    server.start_again().unwrap();

    let again = next(&mut consumer).await;
    assert_eq!((again.body.as_ref(), again.redelivered), (&b"twice"[..], true));
    again.ack().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn publish_times_out_on_frozen_broker_then_recovers() {
    let server = RabbitServer::start().unwrap();
    let bus = connect(&short_timeout_settings(server.url())).await;
    publish(&bus, "before").await;

    server.freeze();
    let started = tokio::time::Instant::now();
    assert_eq!(bus.publish(&event("new_chat", "frozen")).await, Err(PublishError::Timeout));
    assert!(started.elapsed() < PUBLISH_TIMEOUT + GRACE);
    server.thaw();

    publish_until_confirmed(&bus).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn memory_alarm_fails_publishes_fast() {
    let server = RabbitServer::start().unwrap();
    let bus = connect(&short_timeout_settings(server.url())).await;

    server.rabbitmqctl(&["set_vm_memory_high_watermark", "absolute", "1"]).unwrap();
    // The broker reports low memory only to connections that publish.
    wait_until("publishers are blocked", WAIT_TIMEOUT, || async {
        let started = tokio::time::Instant::now();
        let result = bus.publish(&event("new_chat", "x")).await;
        assert!(started.elapsed() < PUBLISH_TIMEOUT + GRACE);
        result == Err(PublishError::Blocked)
    })
    .await;
    let health = bus.health();
    assert!(health.connected && health.blocked.is_some() && !health.is_ready(), "{health:?}");

    server.rabbitmqctl(&["set_vm_memory_high_watermark", "0.4"]).unwrap();
    publish_until_confirmed(&bus).await;
}

#[tokio::test]
async fn bus_opens_without_broker_and_reports_error() {
    let bus = Bus::open(&settings(format!("amqp://127.0.0.1:{}", free_port()))).unwrap();
    assert_eq!(bus.publish(&event("new_chat", "x")).await, Err(PublishError::NotConnected));
    wait_until("an error is reported", WAIT_TIMEOUT, || async { bus.health().last_error.is_some() }).await;
    assert!(!bus.health().is_ready());
    with_timeout("the bus to close", bus.close()).await;
}

#[tokio::test]
async fn wrong_password_is_reported_in_health() {
    let url = deskbell_testkit::shared_servers::rabbit().url_for("guest", "wrong", "/");
    let bus = Bus::open(&settings(url)).unwrap();
    wait_until("an error is reported", WAIT_TIMEOUT, || async { bus.health().last_error.is_some() }).await;
    let reason = bus.health().last_error.unwrap();
    assert!(reason.contains("ACCESS") && !reason.contains("wrong"), "{reason}");
}

/// Publishes until stopped and collects the confirmed ids. Panics if a publish hangs.
struct Load {
    publishers: Vec<JoinHandle<Vec<Uuid>>>,
    stopping: Arc<AtomicBool>,
    flowing: Arc<AtomicBool>,
}

impl Load {
    fn start(bus: &Bus, publishers: usize) -> Self {
        let stopping = Arc::<AtomicBool>::default();
        let flowing = Arc::<AtomicBool>::default();
        let publish = || {
            let bus = bus.clone();
            let stopping = Arc::clone(&stopping);
            let flowing = Arc::clone(&flowing);
            async move {
                let mut confirmed = Vec::new();
                let mut pace = tokio::time::interval(PUBLISH_INTERVAL);
                while !stopping.load(Ordering::Relaxed) {
                    let event = event("new_chat", "load");
                    let publish = tokio::time::timeout(PUBLISH_TIMEOUT + GRACE, bus.publish(&event));
                    if publish.await.expect("no publish hangs").is_ok() {
                        confirmed.push(event.id);
                    }
                    pace.tick().await;
                    flowing.store(!confirmed.is_empty(), Ordering::Relaxed);
                }
                confirmed
            }
        };
        let publishers = (0..publishers).map(|_| tokio::spawn(publish())).collect();
        Self { publishers, stopping, flowing }
    }

    fn is_flowing(&self) -> bool {
        self.flowing.load(Ordering::Relaxed)
    }

    async fn stop(self) -> Vec<Uuid> {
        self.stopping.store(true, Ordering::Relaxed);
        let mut confirmed = Vec::new();
        for publisher in self.publishers {
            confirmed
                .extend(with_timeout("the publisher", publisher).await.expect("the publisher did not panic"));
        }
        confirmed
    }
}
