use deskbell_domain::{DeadLetterId, EventId};
use deskbell_store::model::event::{DeadLetter, OutboxEvent};
use futures_util::future::join_all;

use crate::fixtures::{event, record_events};
use crate::test_database::Db;

on_both_databases![
    dead_letter_round_trips,
    dead_letter_marks_event_recorded,
    concurrent_replays_have_one_winner,
    replayed_event_is_consumed_again,
];

fn dead_letter(db: &Db, event_id: Option<EventId>) -> DeadLetter {
    DeadLetter {
        id: DeadLetterId::mint(&db.clock),
        received_at: db.now(),
        event_id,
        name: "new_chat".to_owned(),
        reason: "unknown version 9".to_owned(),
        payload: vec![0, 159, 146, 150],
    }
}

async fn was_already_recorded(db: &Db, event_id: EventId) -> bool {
    record_events(db, "notifier", &[event_id]).await.is_empty()
}

async fn dead_letter_round_trips(db: Db) {
    let first = dead_letter(&db, None);
    db.store.add_dead_letter("notifier", &first).await.unwrap();
    db.advance_s(1);
    let second = dead_letter(&db, Some(EventId::mint(&db.clock)));
    db.store.add_dead_letter("notifier", &second).await.unwrap();
    assert_eq!(db.store.dead_letters(10).await.unwrap(), [second.clone(), first]);
    assert_eq!(db.store.dead_letters(1).await.unwrap(), [second]);
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().dead_letters, 2);
}

async fn dead_letter_marks_event_recorded(db: Db) {
    let event_id = EventId::mint(&db.clock);
    db.store.add_dead_letter("notifier", &dead_letter(&db, Some(event_id))).await.unwrap();
    assert!(was_already_recorded(&db, event_id).await, "otherwise the outbox would republish it forever");
    // The broker may redeliver the message before it receives the ack.
    db.store.add_dead_letter("notifier", &dead_letter(&db, Some(event_id))).await.unwrap();
    assert_eq!(db.count("inbox").await, 1);
}

async fn concurrent_replays_have_one_winner(db: Db) {
    let message = dead_letter(&db, None);
    db.store.add_dead_letter("notifier", &message).await.unwrap();
    let replay = async |_| {
        let event = OutboxEvent { payload: message.payload.clone(), ..event(&db, "new_chat") };
        db.store.replay_dead_letter(&message, &event, &db.audit_entry("dead_letter.replay")).await.unwrap()
    };
    let replayed = join_all((0..8).map(replay)).await.into_iter().filter(|replayed| *replayed).count();
    assert_eq!(replayed, 1);
    assert_eq!(db.store.dead_letters(10).await.unwrap(), []);
    let due = db.store.lease_outbox(db.now(), db.in_s(30), 10).await.unwrap();
    assert_eq!(due.into_iter().map(|event| event.payload).collect::<Vec<_>>(), [message.payload]);
}

async fn replayed_event_is_consumed_again(db: Db) {
    let event = event(&db, "new_chat");
    db.store.write_event(&event, &db.audit_entry("event"), db.now()).await.unwrap();
    db.store.mark_published(&[event.id], db.now()).await.unwrap();
    let message = dead_letter(&db, Some(event.id));
    db.store.add_dead_letter("notifier", &message).await.unwrap();
    assert!(
        db.store.replay_dead_letter(&message, &event, &db.audit_entry("dead_letter.replay")).await.unwrap()
    );
    let due = db.store.lease_outbox(db.now(), db.in_s(30), 10).await.unwrap();
    assert_eq!(due, std::slice::from_ref(&event));
    assert!(!was_already_recorded(&db, event.id).await);
    assert!(was_already_recorded(&db, event.id).await);
}
