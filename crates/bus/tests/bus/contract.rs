//! Behavior that both backends must share.

use std::collections::HashSet;
use std::time::Duration;

use bytes::Bytes;
use deskbell_bus::topology::DELIVERY_LIMIT;
use deskbell_bus::{Bus, Hint, MAX_EVENT_BODY_BYTES, MAX_HINT_BODY_BYTES, PublishError};
use tokio::sync::broadcast;

use crate::harness::{Backend, consume, event, next, publish, with_timeout};

macro_rules! contract {
    ($($behaviour:ident),+ $(,)?) => {
        mod memory {
            $(#[tokio::test]
            async fn $behaviour() {
                super::$behaviour(super::Backend::memory().await).await;
            })+
        }
        mod rabbit {
            $(#[tokio::test]
            async fn $behaviour() {
                super::$behaviour(super::Backend::rabbit().await).await;
            })+
        }
    };
}

contract![
    published_event_arrives_with_metadata,
    events_from_one_publisher_arrive_in_order,
    waiting_consumer_receives_later_event,
    acked_event_is_not_redelivered,
    retry_redelivers_and_increments_count,
    retry_is_delayed,
    event_is_redelivered_after_handler_panic,
    rejected_event_is_dead_lettered,
    event_is_dead_lettered_at_delivery_limit,
    retried_dead_letter_stays_in_dead_letter_queue,
    acked_dead_letter_is_removed,
    consumers_compete_for_events,
    consumer_respects_prefetch_limit,
    next_is_cancel_safe,
    concurrent_publishes_are_not_lost_or_duplicated,
    oversized_event_is_rejected,
    hint_reaches_every_subscriber,
    oversized_hint_is_dropped,
    close_fails_publishes_and_ends_consumers,
    open_bus_is_ready,
];

async fn published_event_arrives_with_metadata(backend: Backend) {
    let sent = event("urgent_chat", &b"\x00\xffbytes"[..]);
    backend.bus.publish(&sent).await.unwrap();

    let delivery = next(&mut backend.bus.events()).await;

    assert_eq!(delivery.body, sent.body);
    assert_eq!(delivery.message_id, Some(sent.id.to_string()));
    assert_eq!((delivery.routing_key.as_str(), delivery.event_name.as_str()), ("urgent_chat", "urgent_chat"));
    assert_eq!((delivery.redelivered, delivery.delivery_count), (false, 0));
    assert_eq!(delivery.death_reason, None);
    delivery.ack().await.unwrap();
}

async fn events_from_one_publisher_arrive_in_order(backend: Backend) {
    for number in 0..20_u8 {
        backend.bus.publish(&event("new_chat", vec![number])).await.unwrap();
    }
    let numbers: Vec<_> = consume(&mut backend.bus.events(), 20).await.iter().map(|body| body[0]).collect();
    assert_eq!(numbers, (0..20).collect::<Vec<_>>());
}

async fn waiting_consumer_receives_later_event(backend: Backend) {
    let mut consumer = backend.bus.events();
    let bus = backend.bus.clone();
    let waiting = tokio::spawn(async move { next(&mut consumer).await.body.clone() });
    publish(&bus, "later").await;
    assert_eq!(with_timeout("the consumer", waiting).await.unwrap(), "later");
}

async fn acked_event_is_not_redelivered(backend: Backend) {
    publish(&backend.bus, "first").await;
    assert_eq!(consume(&mut backend.bus.events(), 1).await, ["first"]);
    publish(&backend.bus, "second").await;
    assert_eq!(consume(&mut backend.bus.events(), 1).await, ["second"]);
}

async fn retry_redelivers_and_increments_count(backend: Backend) {
    publish(&backend.bus, "again").await;
    let mut consumer = backend.bus.events();
    for count in 0..3 {
        let delivery = next(&mut consumer).await;
        assert_eq!((delivery.delivery_count, delivery.redelivered), (count, count > 0));
        delivery.retry();
    }
    assert_eq!(consume(&mut consumer, 1).await, ["again"]);
}

async fn retry_is_delayed(mut backend: Backend) {
    const DELAY: Duration = Duration::from_millis(300);
    backend.settings.retry_delay_min = DELAY;
    backend.settings.retry_delay_max = DELAY;
    let delayed_bus = Bus::open(&backend.settings).unwrap();
    with_timeout("a session", delayed_bus.wait_connected()).await;
    publish(&backend.bus, "later").await;
    if matches!(delayed_bus, Bus::Memory(_)) {
        publish(&delayed_bus, "later").await;
    }
    let mut consumer = delayed_bus.events();

    next(&mut consumer).await.retry();
    let retried = tokio::time::Instant::now();

    assert_eq!(consume(&mut consumer, 1).await, ["later"]);
    assert!(retried.elapsed() >= DELAY, "{:?}", retried.elapsed());
}

async fn event_is_redelivered_after_handler_panic(backend: Backend) {
    publish(&backend.bus, "dangerous").await;
    let mut consumer = backend.bus.events();
    let delivery = next(&mut consumer).await;
    let handler = tokio::spawn(async move {
        assert_ne!(delivery.body, "dangerous");
        delivery.ack().await
    });
    assert!(handler.await.unwrap_err().is_panic());
    assert_eq!(consume(&mut consumer, 1).await, ["dangerous"]);
}

async fn rejected_event_is_dead_lettered(backend: Backend) {
    let sent = publish(&backend.bus, "poison").await;
    next(&mut backend.bus.events()).await.reject().await.unwrap();

    let letter = next(&mut backend.bus.dead_letters()).await;

    assert_eq!((&letter.body, &letter.event_name), (&sent.body, &sent.name));
    assert_eq!(letter.message_id, Some(sent.id.to_string()));
    assert_eq!(letter.death_reason.as_deref(), Some("rejected"));
    letter.ack().await.unwrap();
}

async fn event_is_dead_lettered_at_delivery_limit(backend: Backend) {
    publish(&backend.bus, "hopeless").await;
    let mut consumer = backend.bus.events();
    for count in 0..=DELIVERY_LIMIT {
        let delivery = next(&mut consumer).await;
        assert_eq!(delivery.delivery_count, count);
        delivery.retry();
    }
    let letter = next(&mut backend.bus.dead_letters()).await;
    assert_eq!(
        (letter.body.as_ref(), letter.death_reason.as_deref()),
        (&b"hopeless"[..], Some("delivery_limit"))
    );
    letter.ack().await.unwrap();
}

async fn retried_dead_letter_stays_in_dead_letter_queue(backend: Backend) {
    publish(&backend.bus, "poison").await;
    next(&mut backend.bus.events()).await.reject().await.unwrap();
    let mut letters = backend.bus.dead_letters();
    for _ in 0..DELIVERY_LIMIT + 5 {
        next(&mut letters).await.retry();
    }
    assert_eq!(consume(&mut letters, 1).await, ["poison"]);
}

async fn acked_dead_letter_is_removed(backend: Backend) {
    let mut consumer = backend.bus.events();
    let mut letters = backend.bus.dead_letters();
    for body in ["first", "second"] {
        publish(&backend.bus, body).await;
        next(&mut consumer).await.reject().await.unwrap();
        assert_eq!(consume(&mut letters, 1).await, [body]);
    }
}

async fn consumers_compete_for_events(backend: Backend) {
    let mut one = backend.bus.events();
    let mut other = backend.bus.events();
    // Subscribe both before the first event.
    tokio::join!(wait_until_subscribed(&mut one), wait_until_subscribed(&mut other));
    publish(&backend.bus, "a").await;
    publish(&backend.bus, "b").await;
    let (first, second) = tokio::join!(one.next(), async {
        // One consumer may be given both; whichever is idle must then get nothing.
        tokio::time::timeout(Duration::from_millis(300), other.next()).await.ok().flatten()
    });
    let mut bodies = HashSet::from([first.unwrap().body.clone()]);
    match second {
        Some(delivery) => bodies.insert(delivery.body.clone()),
        None => bodies.insert(next(&mut one).await.body.clone()),
    };
    assert_eq!(bodies, HashSet::from([Bytes::from("a"), Bytes::from("b")]));
}

async fn wait_until_subscribed(consumer: &mut deskbell_bus::EventConsumer) {
    assert!(tokio::time::timeout(Duration::from_millis(300), consumer.next()).await.is_err());
}

async fn consumer_respects_prefetch_limit(mut backend: Backend) {
    backend.settings.prefetch = 2;
    let bus = Bus::open(&backend.settings).unwrap();
    with_timeout("a session", bus.wait_connected()).await;
    for body in ["a", "b", "c"] {
        publish(&bus, body).await;
    }
    let mut consumer = bus.events();
    let held = [next(&mut consumer).await, next(&mut consumer).await];

    let third = tokio::time::timeout(Duration::from_millis(300), consumer.next()).await;
    assert!(third.is_err(), "the prefetch is used up");

    for delivery in held {
        delivery.ack().await.unwrap();
    }
    assert_eq!(consume(&mut consumer, 1).await, ["c"]);
}

async fn next_is_cancel_safe(backend: Backend) {
    let mut consumer = backend.bus.events();
    // Cancel at every stage of subscribing.
    for wait_us in (0..20_000).step_by(250) {
        let result = tokio::time::timeout(Duration::from_micros(wait_us), consumer.next()).await;
        assert!(result.is_err());
    }
    publish(&backend.bus, "kept").await;
    assert_eq!(consume(&mut consumer, 1).await, ["kept"]);
}

async fn concurrent_publishes_are_not_lost_or_duplicated(backend: Backend) {
    const EVENTS: u32 = 2_000;
    const PUBLISHERS: u32 = 100;
    let publishers = (0..PUBLISHERS).map(|publisher| {
        let bus = backend.bus.clone();
        tokio::spawn(async move {
            for number in (0..EVENTS).filter(|number| number % PUBLISHERS == publisher) {
                bus.publish(&event("new_chat", number.to_be_bytes().to_vec())).await.unwrap();
            }
        })
    });
    let publishers: Vec<_> = publishers.collect();
    let mut consumer = backend.bus.events();
    let mut seen = HashSet::new();
    for body in consume(&mut consumer, EVENTS as usize).await {
        assert!(seen.insert(body), "no event is duplicated");
    }
    for publisher in publishers {
        publisher.await.unwrap();
    }
}

async fn oversized_event_is_rejected(backend: Backend) {
    let largest = event("new_chat", vec![7; MAX_EVENT_BODY_BYTES]);
    backend.bus.publish(&largest).await.unwrap();
    let larger = event("new_chat", vec![7; MAX_EVENT_BODY_BYTES + 1]);
    assert_eq!(backend.bus.publish(&larger).await, Err(PublishError::TooLarge));
    assert_eq!(consume(&mut backend.bus.events(), 1).await, [largest.body]);
}

async fn hint_reaches_every_subscriber(backend: Backend) {
    let mut subscribers = [backend.bus.hints(), backend.bus.hints()];
    let hint = Hint { topic: "conversation.7".into(), body: r#"{"seq":3}"#.into() };
    backend.bus.send_hint(hint.clone());
    for subscriber in &mut subscribers {
        assert_eq!(next_hint(subscriber).await, hint);
    }
}

async fn oversized_hint_is_dropped(backend: Backend) {
    let mut subscriber = backend.bus.hints();
    let hint = |bytes| Hint { topic: "t".into(), body: vec![b'x'; bytes].into() };
    backend.bus.send_hint(hint(MAX_HINT_BODY_BYTES + 1));
    backend.bus.send_hint(hint(MAX_HINT_BODY_BYTES));
    assert_eq!(next_hint(&mut subscriber).await.body.len(), MAX_HINT_BODY_BYTES);
}

async fn next_hint(subscriber: &mut broadcast::Receiver<Hint>) -> Hint {
    loop {
        let hint = with_timeout("a hint", subscriber.recv()).await.unwrap();
        if !hint.is_resync() {
            return hint;
        }
    }
}

async fn close_fails_publishes_and_ends_consumers(backend: Backend) {
    let mut consumer = backend.bus.events();
    let waiting = tokio::spawn(async move { consumer.next().await.is_none() });
    backend.bus.close().await;
    assert!(with_timeout("the consumer to stop", waiting).await.unwrap());
    assert_eq!(backend.bus.publish(&event("new_chat", "late")).await, Err(PublishError::NotConnected));
    assert!(!backend.bus.health().is_ready());
}

async fn open_bus_is_ready(backend: Backend) {
    let health = backend.bus.health();
    assert!(health.is_ready(), "{health:?}");
}
