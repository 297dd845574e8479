//! Future timestamps from a skewed clock cause no delays after the clock is corrected.

use std::time::Duration;

use deskbell_domain::delivery::{DeliveryReason, SendOutcome};
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_store::StartConversation;

use crate::delivery_leases::{LeaseOptions, SENDER};
use crate::delivery_transitions::send_result;
use crate::fixtures::{
    NEW_CHAT, URGENT_CHAT, event, expect_created, plan_notices, recipient, start, urgent_append,
};
use crate::reminders::due_after_s;
use crate::test_database::{Db, START};

on_both_databases![
    clock_correction_does_not_delay_texts,
    clock_correction_does_not_delay_reminders,
    clock_correction_does_not_delay_events,
];

const HOUR_S: u64 = 3_600;

const AHEAD_S: [u64; 3] = [20, 5 * HOUR_S, 72 * HOUR_S];

async fn clock_correction_does_not_delay_texts(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let request =
        LeaseOptions { texts_max: 2, segment_time: Duration::from_secs(1), ..LeaseOptions::default() };
    for (number, ahead_s) in (0..).zip(AHEAD_S) {
        let correct_time = START.plus(Duration::from_secs(number * HOUR_S));
        db.clock.set(correct_time.plus(Duration::from_secs(ahead_s)));
        for _ in 0..4 {
            plan_notices(&db, &owner, NEW_CHAT, 1).await;
            let lease = request.lease(&db, &db.store).await;
            if let Some(rejected) = lease.attempts.first() {
                let later = SendOutcome::RateLimited { retry_after: Some(Duration::from_secs(HOUR_S)) };
                db.store
                    .apply_delivery_changes(SENDER, &[send_result(&db, rejected.attempt_id, later)])
                    .await
                    .unwrap();
            }
            db.advance_s(1);
        }
        assert!(db.count("deliveries WHERE state = 'ready'").await > 2);

        db.clock.set(correct_time);
        plan_notices(&db, &owner, URGENT_CHAT, 1).await;
        let lease = request.lease(&db, &db.store).await;
        assert_eq!(lease.attempts[0].delivery.kind, URGENT_CHAT, "{ahead_s} s ahead");
        assert!(db.store.reschedule(db.now()).await.unwrap() > 0);
        assert_eq!(db.store.reschedule(db.now()).await.unwrap(), 0, "rescheduling is idempotent");
        for _ in 0..20 {
            db.advance_s(60);
            request.lease(&db, &db.store).await;
        }
        assert_eq!(db.count("deliveries WHERE state = 'ready'").await, 0, "{ahead_s} s ahead");
    }
    let too_late = format!("deliveries WHERE reason = '{}'", DeliveryReason::TooOld.as_str());
    assert_eq!(db.count(&too_late).await, 0);
}

async fn clock_correction_does_not_delay_reminders(db: Db) {
    let settings = db.store.settings().await.unwrap().settings;
    for (number, ahead_s) in (0..).zip(AHEAD_S) {
        let correct_time = START.plus(Duration::from_secs(number * HOUR_S));
        db.clock.set(correct_time.plus(Duration::from_secs(ahead_s)));
        let repeat_at = settings.new_chat_reminder_at(false, db.now());
        let chat = StartConversation { repeat_at, ..start(&db, "Hello?") };
        expect_created(db.store.start_conversation(chat.clone()).await);
        expect_created(db.store.append_message(urgent_append(&db, &chat, "It smells of gas")).await);

        db.clock.set(correct_time);
        due_after_s(&db, 0).await;
        let corrected = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
        assert_eq!(corrected.waiting_since, Some(correct_time), "{ahead_s} s ahead");
        assert_eq!(corrected.urgent_since, Some(correct_time), "{ahead_s} s ahead");
        let repeat = ["Escalation: Hello? / It smells of gas"];
        assert_eq!(due_after_s(&db, 180).await, repeat);

        // A check while the clock is a year ahead uses up every repeat.
        due_after_s(&db, 365 * 24 * HOUR_S).await;
        db.clock.set(correct_time);
        assert_eq!(due_after_s(&db, 600).await, repeat);
        db.execute("DELETE FROM conversations").await;
    }
}

async fn clock_correction_does_not_delay_events(db: Db) {
    let leased = event(&db, "new_chat");
    let published = event(&db, "new_chat");
    db.advance_s(20);
    for event in [&leased, &published] {
        db.store.write_event(event, &db.audit_entry("event"), db.in_s(30)).await.unwrap();
    }
    db.store.mark_published(&[published.id], db.now()).await.unwrap();
    db.clock.set(START);
    let lease_events = async || {
        let events = db.store.lease_outbox(db.now(), db.in_s(30), 10).await.unwrap();
        events.into_iter().map(|event| event.id).collect::<Vec<_>>()
    };
    assert_eq!(lease_events().await, [leased.id]);
    assert_eq!(lease_events().await, [], "event has a new lease");
    assert_eq!(db.store.republish_unrecorded(Duration::from_secs(60), db.now()).await.unwrap(), 1);
    assert_eq!(lease_events().await, [published.id]);
}
