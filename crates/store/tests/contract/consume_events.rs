//! Events become deliveries exactly once, using the current settings and recipients.

use std::sync::atomic::{AtomicUsize, Ordering};

use deskbell_domain::EventId;
use deskbell_domain::delivery::{DeliveryReason, DeliveryState, NewDelivery};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::RecipientRole::{Manager, Owner};
use deskbell_store::model::delivery::DeliveryFilter;
use futures_util::future::join_all;

use crate::fixtures::{NEW_CHAT, delivery, plan_deliveries, plan_notices, recipient};
use crate::test_database::Db;

on_both_databases![
    event_is_planned_once,
    concurrently_recorded_event_is_planned_once,
    events_are_deduplicated_per_consumer,
    planner_gets_current_settings_and_recipients,
    replayed_event_does_not_duplicate_delivery,
    planned_delivery_round_trips,
    suppressed_delivery_is_logged_with_reason,
    delivery_log_paginates_and_filters,
];

async fn event_is_planned_once(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let first = EventId::mint(&db.clock);
    let second = EventId::mint(&db.clock);
    let plan = |event_id, _: &NotificationSettings, _: &[_]| vec![delivery(&db, event_id, &owner, NEW_CHAT)];
    let record = async |events: &[EventId]| {
        let recorded = db.store.record_events("notifier", events, db.now(), &plan).await.unwrap();
        recorded.into_iter().map(|event| (event.event_id, event.deliveries)).collect::<Vec<_>>()
    };
    assert_eq!(record(&[first, first]).await, [(first, 1)], "duplicates within a batch are ignored");
    assert_eq!(record(&[second, first]).await, [(second, 1)]);
    assert_eq!(record(&[first, second]).await, []);
    assert_eq!(record(&[]).await, []);
    assert_eq!(db.count("deliveries").await, 2);
}

async fn concurrently_recorded_event_is_planned_once(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let events: Vec<_> = (0..10).map(|_| EventId::mint(&db.clock)).collect();
    let other = db.open_second_store();
    let planned = AtomicUsize::new(0);
    let plan = |event_id, _: &NotificationSettings, _: &[_]| {
        planned.fetch_add(1, Ordering::Relaxed);
        vec![delivery(&db, event_id, &owner, NEW_CHAT)]
    };
    let record = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        let mut batch = events.clone();
        batch.rotate_left(number);
        store.record_events("notifier", &batch, db.now(), &plan).await.unwrap().len()
    };
    let recorded: usize = join_all((0..10).map(record)).await.into_iter().sum();
    assert_eq!((recorded, planned.into_inner()), (10, 10));
    assert_eq!(db.count("deliveries").await, 10);
}

async fn events_are_deduplicated_per_consumer(db: Db) {
    let event_id = EventId::mint(&db.clock);
    for consumer in ["notifier", "archive"] {
        let recorded =
            db.store.record_events(consumer, &[event_id], db.now(), &|_, _, _| Vec::new()).await.unwrap();
        assert_eq!(recorded.len(), 1);
    }
}

async fn planner_gets_current_settings_and_recipients(db: Db) {
    let settings = NotificationSettings { business_name: "Acme".to_owned(), ..Default::default() };
    db.save_settings(&settings, 0).await;
    let manager = recipient(&db, Manager, 2);
    let owner = recipient(&db, Owner, 3);
    assert!(db.store.add_recipient(&manager, &db.audit_entry("recipient.add")).await.unwrap());
    assert!(db.store.add_recipient(&owner, &db.audit_entry("recipient.add")).await.unwrap());
    let event_id = EventId::mint(&db.clock);
    let plan = |event_id, current: &NotificationSettings, recipients: &[_]| {
        assert_eq!((current, recipients), (&settings, [owner.clone(), manager.clone()].as_slice()));
        recipients.iter().map(|person| delivery(&db, event_id, person, NEW_CHAT)).collect()
    };
    let recorded = db.store.record_events("notifier", &[event_id], db.now(), &plan).await.unwrap();
    assert_eq!(recorded[0].deliveries, 2);
}

async fn replayed_event_does_not_duplicate_delivery(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let event_id = EventId::mint(&db.clock);
    plan_deliveries(&db, vec![delivery(&db, event_id, &owner, NEW_CHAT)]).await;
    // Simulate a replay, which deletes the event's inbox row.
    db.execute("DELETE FROM inbox").await;
    plan_deliveries(&db, vec![delivery(&db, event_id, &owner, NEW_CHAT)]).await;
    assert_eq!(db.count("deliveries").await, 1);
}

async fn planned_delivery_round_trips(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let row =
        NewDelivery { due_at: db.in_s(90), ..delivery(&db, EventId::mint(&db.clock), &owner, NEW_CHAT) };
    plan_deliveries(&db, vec![row.clone()]).await;
    let stored = db.store.conversation_deliveries(row.conversation_id.unwrap(), 10).await.unwrap();
    let [stored] = <[_; 1]>::try_from(stored).unwrap();
    assert_eq!(
        (stored.id, stored.event_id, stored.conversation_id),
        (row.id, row.event_id, row.conversation_id)
    );
    assert_eq!((stored.recipient_id, stored.recipient_name.as_str()), (Some(owner.id), "Person 1"));
    assert_eq!((stored.recipient_role.as_str(), stored.phone.as_str()), ("owner", "+14155550001"));
    assert_eq!((stored.provider.as_str(), stored.kind, stored.facts), ("twilio", NEW_CHAT, row.facts));
    assert_eq!((stored.state, stored.reason, stored.code), (DeliveryState::Ready, None, None));
    assert_eq!((stored.resend, stored.attempts), (None, 0));
    assert_eq!((stored.due_at, stored.next_at), (db.in_s(90), Some(db.in_s(90))));
    assert_eq!((stored.created_at, stored.updated_at), (db.now(), db.now()));
    assert_eq!(db.store.next_due_at(false).await.unwrap(), Some(db.in_s(90)));
}

async fn suppressed_delivery_is_logged_with_reason(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let event_id = EventId::mint(&db.clock);
    let base = delivery(&db, event_id, &owner, NEW_CHAT);
    let suppressed =
        NewDelivery { recipient: None, suppressed: Some(DeliveryReason::NoRecipients), ..base.clone() };
    plan_deliveries(&db, vec![suppressed]).await;
    let [stored] =
        <[_; 1]>::try_from(db.store.deliveries(&DeliveryFilter::default(), 10).await.unwrap()).unwrap();
    assert_eq!(
        (stored.state, stored.reason),
        (DeliveryState::Suppressed, Some(DeliveryReason::NoRecipients))
    );
    assert_eq!((stored.recipient_id, stored.phone.as_str(), stored.next_at), (None, "", None));
    assert_eq!(db.store.next_due_at(false).await.unwrap(), None);
    assert_eq!(db.store.notice_health(db.in_s(60)).await.unwrap().unsettled, 0);
}

async fn delivery_log_paginates_and_filters(db: Db) {
    let owner = recipient(&db, Owner, 1);
    for _ in 0..5 {
        db.advance_s(1);
        plan_notices(&db, &owner, NEW_CHAT, 1).await;
    }
    let page = async |filter: DeliveryFilter| db.store.deliveries(&filter, 2).await.unwrap();
    let mut seen = page(DeliveryFilter::default()).await;
    while let Some(last) = seen.last().filter(|_| seen.len() < 5) {
        let before = DeliveryFilter { before: Some(last.id), ..Default::default() };
        let next = page(before).await;
        assert!(!next.is_empty());
        seen.extend(next);
    }
    assert!(seen.is_sorted_by(|newer, older| newer.id > older.id), "newest first");
    let by_conversation = DeliveryFilter { conversation_id: seen[3].conversation_id, ..Default::default() };
    assert_eq!(page(by_conversation).await, seen[3..4]);
    let failed = DeliveryFilter { states: vec![DeliveryState::Failed], ..Default::default() };
    assert_eq!(page(failed).await, []);
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().unsettled, 5);
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().oldest_due_at, Some(seen[4].due_at));
}
