//! The outbox: no event is lost, and no two publishers hold the same event.

use std::collections::HashSet;
use std::time::Duration;

use deskbell_domain::EventId;
use deskbell_store::model::event::OutboxEvent;
use futures_util::future::join_all;

use crate::fixtures::{event, record_events};
use crate::test_database::Db;

on_both_databases![
    concurrent_leases_do_not_overlap,
    lease_blocks_leases_until_expiry,
    events_are_leased_oldest_first_with_payload_intact,
    published_events_are_not_leased,
    unconsumed_events_are_republished,
    only_consumed_events_are_purged,
];

async fn write_events(db: &Db, count: usize) -> Vec<OutboxEvent> {
    let events: Vec<_> = (0..count).map(|_| event(db, "new_chat")).collect();
    for event in &events {
        db.store.write_event(event, &db.audit_entry("event"), db.now()).await.unwrap();
    }
    events
}

fn ids(events: &[OutboxEvent]) -> HashSet<EventId> {
    events.iter().map(|event| event.id).collect()
}

async fn lease_all(db: &Db) -> HashSet<EventId> {
    ids(&db.store.lease_outbox(db.now(), db.in_s(30), 1_000).await.unwrap())
}

async fn concurrent_leases_do_not_overlap(db: Db) {
    let events = write_events(&db, 60).await;
    let other = db.open_second_store();
    let lease = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        store.lease_outbox(db.now(), db.in_s(30), 7).await.unwrap()
    };
    // On PostgreSQL a caller may get fewer rows while others hold row locks, so lease twice.
    let mut leased = Vec::new();
    for _ in 0..2 {
        leased.extend(join_all((0..12).map(lease)).await.into_iter().flatten());
    }
    assert_eq!(leased.len(), events.len(), "no event is leased twice");
    assert_eq!(ids(&leased), ids(&events), "every event is leased");
}

async fn lease_blocks_leases_until_expiry(db: Db) {
    let events = write_events(&db, 3).await;
    assert_eq!(lease_all(&db).await, ids(&events));
    assert!(lease_all(&db).await.is_empty());
    db.advance_s(30);
    assert_eq!(lease_all(&db).await, ids(&events));

    let leased_by_its_writer = event(&db, "new_chat");
    db.store.write_event(&leased_by_its_writer, &db.audit_entry("event"), db.in_s(10)).await.unwrap();
    db.advance_s(9);
    assert!(lease_all(&db).await.is_empty());
    db.advance_s(1);
    assert_eq!(lease_all(&db).await, HashSet::from([leased_by_its_writer.id]));
}

async fn events_are_leased_oldest_first_with_payload_intact(db: Db) {
    let mut events = Vec::new();
    for name in ["new_chat", "urgent_chat", "settings_changed"] {
        let event = OutboxEvent { payload: (0..=255).collect(), ..event(&db, name) };
        db.store.write_event(&event, &db.audit_entry("event"), db.now()).await.unwrap();
        db.advance_s(1);
        events.push(event);
    }
    let first = db.store.lease_outbox(db.now(), db.in_s(30), 2).await.unwrap();
    assert_eq!(ids(&first), ids(&events[..2]));
    assert!(first.iter().all(|event| events.contains(event)));
    assert_eq!(db.store.lease_outbox(db.now(), db.in_s(30), 2).await.unwrap(), events[2..]);
}

async fn published_events_are_not_leased(db: Db) {
    let events = write_events(&db, 3).await;
    db.store.mark_published(&[events[0].id, events[2].id], db.now()).await.unwrap();
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().unpublished, 1);
    assert_eq!(lease_all(&db).await, HashSet::from([events[1].id]));
    db.store.mark_published(&[], db.now()).await.unwrap();
}

async fn unconsumed_events_are_republished(db: Db) {
    let events = write_events(&db, 3).await;
    let recorded = events[0].id;
    let lost = events[1].id;
    let unpublished = events[2].id;
    db.store.mark_published(&[recorded, lost], db.now()).await.unwrap();
    record_events(&db, "notifier", &[recorded]).await;
    assert_eq!(lease_all(&db).await, HashSet::from([unpublished]));

    let republish = async || db.store.republish_unrecorded(Duration::from_secs(10), db.now()).await.unwrap();
    db.advance_s(10);
    assert_eq!(republish().await, 0, "still within the grace period");
    db.advance_s(1);
    let oldest = async |before| db.store.oldest_unrecorded(before).await.unwrap();
    assert_eq!(oldest(db.now()).await, Some(db.now().minus(Duration::from_secs(11))));
    assert_eq!(oldest(db.now().minus(Duration::from_secs(11))).await, None, "not old enough");
    assert_eq!(republish().await, 1);
    assert_eq!(republish().await, 0, "already requeued");
    assert_eq!(lease_all(&db).await, HashSet::from([lost]));

    // The backoff equals the event's age when last published (11 seconds), so a slow queue isn't flooded.
    db.store.mark_published(&[lost], db.now()).await.unwrap();
    db.advance_s(10);
    assert_eq!(republish().await, 0);
    db.advance_s(1);
    assert_eq!(republish().await, 1);
}

async fn only_consumed_events_are_purged(db: Db) {
    let events = write_events(&db, 3).await;
    let recorded = events[0].id;
    let lost = events[1].id;
    let unpublished = events[2].id;
    db.store.mark_published(&[recorded, lost], db.now()).await.unwrap();
    record_events(&db, "notifier", &[recorded, unpublished]).await;
    db.advance_s(10);
    let long_ago = db.now().minus(Duration::from_secs(60));
    assert_eq!(db.store.purge_events(long_ago, long_ago).await.unwrap(), 0);

    // An inbox row is kept as long as its event may be republished.
    assert_eq!(db.store.purge_events(db.now(), db.now()).await.unwrap(), 2);
    assert_eq!(db.count("outbox").await, 2);
    assert_eq!(db.count("inbox").await, 1);
    let all_ids = [recorded, lost, unpublished];
    let newly_recorded = record_events(&db, "notifier", &all_ids).await;
    assert_eq!(newly_recorded, [recorded, lost], "a purged event counts as new");
}
