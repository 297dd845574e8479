//! Future timestamps from a skewed clock cause no delays after the clock is corrected.

use std::time::Duration;

use deskbell_domain::delivery::{DeliveryReason, SendOutcome};
use deskbell_domain::people::recipient::RecipientRole::Owner;
use deskbell_store::StartConversation;

use crate::claims::{Ask, SENDER};
use crate::db::{Db, START};
use crate::drafts::{NEW_CHAT, URGENT_CHAT, created, event, planned_many, recipient, start, urgent_append};
use crate::transitions::answer;

on_both_databases![
    no_text_waits_for_a_clock_that_was_ahead,
    no_customer_waits_for_a_clock_that_was_ahead,
    no_event_waits_for_a_clock_that_was_ahead,
];

const HOUR_S: u64 = 3_600;

const AHEAD_S: [u64; 3] = [20, 5 * HOUR_S, 72 * HOUR_S];

async fn no_text_waits_for_a_clock_that_was_ahead(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let ask = Ask { texts_max: 2, segment_time: Duration::from_secs(1), ..Ask::default() };
    for (number, ahead_s) in (0..).zip(AHEAD_S) {
        let right = START.plus(Duration::from_secs(number * HOUR_S));
        db.clock.set(right.plus(Duration::from_secs(ahead_s)));
        for _ in 0..4 {
            planned_many(&db, &owner, NEW_CHAT, 1).await;
            let claim = ask.of(&db, &db.store).await;
            if let Some(refused) = claim.attempts.first() {
                let later = SendOutcome::RateLimited { retry_after: Some(Duration::from_secs(HOUR_S)) };
                db.store.apply(SENDER, &[answer(&db, refused.attempt_id, later)]).await.unwrap();
            }
            db.advance_s(1);
        }
        assert!(db.count("deliveries WHERE state = 'ready'").await > 2);

        db.clock.set(right);
        planned_many(&db, &owner, URGENT_CHAT, 1).await;
        let claim = ask.of(&db, &db.store).await;
        assert_eq!(claim.attempts[0].delivery.kind, URGENT_CHAT, "{ahead_s} s ahead");
        assert!(db.store.reschedule(db.now()).await.unwrap() > 0);
        assert_eq!(db.store.reschedule(db.now()).await.unwrap(), 0, "rescheduling is idempotent");
        for _ in 0..20 {
            db.advance_s(60);
            ask.of(&db, &db.store).await;
        }
        assert_eq!(db.count("deliveries WHERE state = 'ready'").await, 0, "{ahead_s} s ahead");
    }
    let too_late = format!("deliveries WHERE reason = '{}'", DeliveryReason::TooOld.as_str());
    assert_eq!(db.count(&too_late).await, 0);
}

async fn no_customer_waits_for_a_clock_that_was_ahead(db: Db) {
    let settings = db.store.settings().await.unwrap().settings;
    for (number, ahead_s) in (0..).zip(AHEAD_S) {
        let right = START.plus(Duration::from_secs(number * HOUR_S));
        db.clock.set(right.plus(Duration::from_secs(ahead_s)));
        let unassigned_due_at = settings.new_chat_reminder_at(false, db.now());
        let chat = StartConversation { unassigned_due_at, ..start(&db, "Hello?") };
        created(db.store.start_conversation(chat.clone()).await);
        created(db.store.append_message(urgent_append(&db, &chat, "It smells of gas")).await);

        db.clock.set(right);
        let dated = std::sync::Mutex::new(Vec::new());
        let plan = |waiting: &deskbell_store::model::conversation::WaitingCustomer| {
            dated
                .lock()
                .unwrap()
                .push((waiting.conversation.waiting_since, waiting.conversation.urgent_since));
            (None, Some(db.in_s(180)))
        };
        for _ in 0..2 {
            db.store.look_at_waits(db.now(), db.in_s(30), 10, &plan).await.unwrap();
        }
        assert_eq!(dated.into_inner().unwrap(), [(Some(right), Some(right))], "{ahead_s} s ahead");
        let nobody = |_: &_| (None, None);
        db.advance_s(180);
        db.store.look_at_waits(db.now(), db.in_s(30), 10, &nobody).await.unwrap();
    }
}

async fn no_event_waits_for_a_clock_that_was_ahead(db: Db) {
    let [leased, published] = [event(&db, "new_chat"), event(&db, "new_chat")];
    db.advance_s(20);
    for event in [&leased, &published] {
        db.store.write_event(event, &db.entry("event"), db.in_s(30)).await.unwrap();
    }
    db.store.mark_published(&[published.id], db.now()).await.unwrap();
    db.clock.set(START);
    let taken = async || {
        let events = db.store.take_outbox(db.now(), db.in_s(30), 10).await.unwrap();
        events.into_iter().map(|event| event.id).collect::<Vec<_>>()
    };
    assert_eq!(taken().await, [leased.id]);
    assert_eq!(taken().await, [], "event has a new lease");
    assert_eq!(db.store.republish_unrecorded(Duration::from_secs(60), db.now()).await.unwrap(), 1);
    assert_eq!(taken().await, [published.id]);
}
