//! Events become deliveries exactly once, using the current settings and recipients.

use std::collections::BTreeSet;

use deskbell_domain::delivery::{DeliveryReason, DeliveryState, NewDelivery};
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notices::planner::Notification;
use deskbell_domain::notices::recipients::Notice;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::RecipientRole::{self, Manager, Owner};
use deskbell_domain::{ConversationId, EventId};
use deskbell_events::DecodedEvent;
use deskbell_store::Store;
use deskbell_store::model::delivery::DeliveryFilter;
use deskbell_store::model::delivery_lease::EventBatch;
use futures_util::future::join_all;

use crate::fixtures::{
    NEW_CHAT, delivery, plan_deliveries, plan_notices, planner_options, recipient, record_events,
};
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

async fn add_recipient(db: &Db, role: RecipientRole, number: u32) {
    let person = recipient(db, role, number);
    assert!(db.store.add_recipient(&person, &db.audit_entry("recipient.add")).await.unwrap());
}

/// Returns each new event with its number of deliveries.
async fn record_new_chats(db: &Db, store: &Store, ids: &[EventId]) -> Vec<(EventId, usize)> {
    let event = |&event_id| {
        let notification = Notification {
            notice: Notice::new(NEW_CHAT),
            conversation_id: Some(ConversationId::mint(&db.clock)),
            facts: NoticeFacts::first_message(Some("Ann"), "Hi"),
        };
        DecodedEvent { event_id, occurred_at: None, notification: Some(notification), trace_id: None }
    };
    let events: Vec<_> = ids.iter().map(event).collect();

    let batch =
        EventBatch { consumer: "notifier", events: &events, now: db.now(), planner: planner_options(db) };
    let recorded = store.record_events(&batch).await.unwrap();
    recorded.into_iter().map(|event| (event.event_id, event.deliveries)).collect()
}

async fn event_is_planned_once(db: Db) {
    add_recipient(&db, Owner, 1).await;
    let first = EventId::mint(&db.clock);
    let second = EventId::mint(&db.clock);
    let record = async |events: &[EventId]| record_new_chats(&db, &db.store, events).await;
    assert_eq!(record(&[first, first]).await, [(first, 1)], "duplicates within a batch are ignored");
    assert_eq!(record(&[second, first]).await, [(second, 1)]);
    assert_eq!(record(&[first, second]).await, []);
    assert_eq!(record(&[]).await, []);
    assert_eq!(db.count("deliveries").await, 2);
}

async fn concurrently_recorded_event_is_planned_once(db: Db) {
    add_recipient(&db, Owner, 1).await;
    let events: Vec<_> = (0..10).map(|_| EventId::mint(&db.clock)).collect();
    let other = db.open_second_store();
    let record = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        let mut batch = events.clone();
        batch.rotate_left(number);
        record_new_chats(&db, store, &batch).await.into_iter().map(|(_, planned)| planned).sum::<usize>()
    };
    let planned: usize = join_all((0..10).map(record)).await.into_iter().sum();
    assert_eq!(planned, 10);
    assert_eq!(db.count("deliveries").await, 10);
}

async fn events_are_deduplicated_per_consumer(db: Db) {
    let event_id = EventId::mint(&db.clock);
    for consumer in ["notifier", "archive"] {
        assert_eq!(record_events(&db, consumer, &[event_id]).await, [event_id]);
    }
}

async fn planner_gets_current_settings_and_recipients(db: Db) {
    let settings = NotificationSettings { business_name: "Acme".to_owned(), ..Default::default() };
    db.save_settings(&settings, 0).await;
    add_recipient(&db, Manager, 2).await;
    add_recipient(&db, Owner, 3).await;

    record_new_chats(&db, &db.store, &[EventId::mint(&db.clock)]).await;

    let planned = db.store.deliveries(&DeliveryFilter::default(), 10).await.unwrap();
    let planned: BTreeSet<_> =
        planned.iter().map(|text| (&*text.recipient_name, &*text.facts.business_name)).collect();
    assert_eq!(planned, BTreeSet::from([("Person 2", "Acme"), ("Person 3", "Acme")]));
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
    let facts = NoticeFacts {
        business_name: "Bücher & Söhne".to_owned(),
        ..NoticeFacts::first_message(Some("Ann \"Bee\""), "Where is my order? 📦")
    };
    let row = NewDelivery {
        due_at: db.in_s(90),
        facts,
        ..delivery(&db, EventId::mint(&db.clock), &owner, NEW_CHAT)
    };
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
