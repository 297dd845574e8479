//! The sender's budget under concurrency: rate, daily cap, and the reserve for urgent notices.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::{DeliveryReason, DeliveryState};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_store::LeasedBatch;
use deskbell_store::model::delivery::DeliveryFilter;
use futures_util::future::join_all;

use crate::delivery_leases::{LeaseOptions, SENDER, lease_due, summary};
use crate::fixtures::{NEW_CHAT, URGENT_CHAT, plan_notices, plan_two_segment_notices, recipient};
use crate::test_database::Db;

on_both_databases![
    only_one_concurrent_lease_gets_last_segment,
    sender_is_limited_to_one_message_at_a_time,
    cap_defers_notices_and_reserves_urgent_budget,
    capped_notices_are_bundled_next_day,
    raising_cap_releases_deferred_notices,
    zero_cap_defers_notices_and_shows_in_health,
    owner_is_notified_once_when_cap_is_reached,
    new_budget_is_unused,
];

async fn set_cap(db: &Db, daily_cap_segments: u32) {
    let settings = NotificationSettings { daily_cap_segments, ..Default::default() };
    db.save_settings(&settings, 0).await.expect("settings should be unsaved");
}

async fn update_cap(db: &Db, daily_cap_segments: u32) {
    let current = db.store.settings().await.unwrap();
    let settings = NotificationSettings { daily_cap_segments, ..current.settings };
    db.save_settings(&settings, current.version).await.expect("settings version should be current");
}

async fn only_one_concurrent_lease_gets_last_segment(db: Db) {
    set_cap(&db, 20).await;
    let owner = recipient(&db, Owner, 1);
    plan_notices(&db, &owner, NEW_CHAT, 14).await;
    assert_eq!(lease_due(&db).await.len(), 14);
    plan_notices(&db, &owner, NEW_CHAT, 100).await;

    let other = db.open_second_store();
    let store = |number: usize| if number.is_multiple_of(2) { &db.store } else { &other };
    // Open all connections first, so that the leases start together.
    join_all((0..100).map(|number| store(number).ping())).await;
    let lease = async |number: usize| {
        LeaseOptions { limit: 1, ..LeaseOptions::default() }.lease(&db, store(number)).await
    };
    let leases: Vec<LeasedBatch> = join_all((0..100).map(lease)).await;
    assert_eq!(leases.iter().map(|lease| lease.attempts.len()).sum::<usize>(), 1);
    assert_eq!(leases.iter().map(|lease| lease.deferred).sum::<usize>(), 99);
    assert_eq!(db.store.budget(SENDER).await.unwrap().segments, 15);
}

async fn sender_is_limited_to_one_message_at_a_time(db: Db) {
    let second = Duration::from_secs(1);
    plan_two_segment_notices(&db, &recipient(&db, Owner, 1), 20).await;
    let request = LeaseOptions { segment_time: second, ..LeaseOptions::default() };
    let leases = join_all((0..10).map(|_| request.lease(&db, &db.store))).await;
    assert_eq!(leases.iter().map(|lease| lease.attempts.len()).sum::<usize>(), 1);
    for lease in &leases {
        assert_eq!((lease.wait_until, lease.abandoned), (Some(db.in_s(2)), 0));
    }
    db.advance_s(1);
    assert_eq!(request.lease(&db, &db.store).await.attempts.len(), 0);
    db.advance_s(1);
    assert_eq!(request.lease(&db, &db.store).await.attempts.len(), 1);
    assert_eq!(
        db.count("deliveries WHERE state = 'ready' AND attempts = 0").await,
        18,
        "other deliveries stay queued"
    );
}

async fn cap_defers_notices_and_reserves_urgent_budget(db: Db) {
    set_cap(&db, 20).await;
    let owner = recipient(&db, Owner, 1);
    plan_notices(&db, &owner, NEW_CHAT, 16).await;
    let lease = LeaseOptions::default().lease(&db, &db.store).await;
    assert_eq!((lease.attempts.len(), lease.deferred, lease.wait_until), (15, 1, None));
    let ready = DeliveryFilter { states: vec![DeliveryState::Ready], ..Default::default() };
    let mut ready = db.store.deliveries(&ready, 10).await.unwrap();
    ready.retain(|delivery| delivery.kind == NEW_CHAT);
    let [delivery] = <[_; 1]>::try_from(ready).unwrap();
    assert_eq!(delivery.reason, Some(DeliveryReason::DailyCap));
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().over_cap, 1);

    plan_notices(&db, &owner, URGENT_CHAT, 6).await;
    let lease = LeaseOptions::default().lease(&db, &db.store).await;
    assert_eq!((lease.attempts.len(), lease.deferred), (3, 3), "two from the reserve, and one over the cap");

    db.advance_s(599);
    plan_notices(&db, &owner, URGENT_CHAT, 1).await;
    assert_eq!(lease_due(&db).await, []);
    db.advance_s(1);
    let bodies: Vec<String> = lease_due(&db).await.iter().map(summary).collect();
    assert_eq!(bodies, ["To Person 1 of 4"]);
    assert_eq!(db.store.budget(SENDER).await.unwrap().segments, 17, "the rest of the reserve is untouched");
}

async fn capped_notices_are_bundled_next_day(db: Db) {
    set_cap(&db, 2).await;
    plan_notices(&db, &recipient(&db, Owner, 1), NEW_CHAT, 4).await;
    let lease = LeaseOptions::default().lease(&db, &db.store).await;
    assert_eq!((lease.attempts.len(), lease.deferred), (1, 3));
    let midnight = Timestamp::from_utc_day(db.now().utc_day() + 1);
    db.clock.set(midnight.minus(Duration::from_secs(1)));
    assert_eq!(lease_due(&db).await, []);
    db.advance_s(601);
    let bodies: Vec<String> = lease_due(&db).await.iter().map(summary).collect();
    assert_eq!(bodies, ["To Person 1 of 3"]);
}

async fn raising_cap_releases_deferred_notices(db: Db) {
    set_cap(&db, 2).await;
    db.advance_s(60);
    plan_notices(&db, &recipient(&db, Owner, 1), NEW_CHAT, 3).await;
    assert_eq!(LeaseOptions::default().lease(&db, &db.store).await.deferred, 2);
    assert_eq!(db.store.reschedule(db.now()).await.unwrap(), 0, "nothing has changed");
    update_cap(&db, 100).await;
    db.advance_s(1);
    assert_eq!(db.store.reschedule(db.now()).await.unwrap(), 2);
    let bodies: Vec<String> = lease_due(&db).await.iter().map(summary).collect();
    assert_eq!(bodies, ["To Person 1 of 2"]);
}

async fn zero_cap_defers_notices_and_shows_in_health(db: Db) {
    set_cap(&db, 0).await;
    let owner = recipient(&db, Owner, 1);
    plan_notices(&db, &owner, URGENT_CHAT, 1).await;
    assert_eq!(LeaseOptions::default().lease(&db, &db.store).await.deferred, 1);
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().over_cap, 1);
    update_cap(&db, 100).await;
    db.advance_s(600);
    assert_eq!(lease_due(&db).await.len(), 1);

    update_cap(&db, 0).await;
    plan_notices(&db, &owner, URGENT_CHAT, 1).await;
    assert_eq!(LeaseOptions::default().lease(&db, &db.store).await.deferred, 1);
    db.advance_s(3 * 86_400);
    assert_eq!(
        LeaseOptions::default().lease(&db, &db.store).await.abandoned,
        1,
        "deferred notices eventually expire"
    );
}

async fn owner_is_notified_once_when_cap_is_reached(db: Db) {
    set_cap(&db, 20).await;
    let request = LeaseOptions { sends_cap_warnings: true, ..LeaseOptions::default() };
    let warning_count = async || db.count("deliveries WHERE kind = 'daily_limit'").await;
    let owner = recipient(&db, Owner, 1);
    plan_notices(&db, &owner, NEW_CHAT, 15).await;
    request.lease(&db, &db.store).await;
    assert_eq!(warning_count().await, 0);
    plan_notices(&db, &owner, NEW_CHAT, 1).await;
    request.lease(&db, &db.store).await;
    assert_eq!(warning_count().await, 1);
    plan_notices(&db, &owner, NEW_CHAT, 1).await;
    let lease = request.lease(&db, &db.store).await;
    let sent: Vec<_> = lease.attempts.iter().map(|attempt| attempt.delivery.kind).collect();
    assert_eq!(sent, [NoticeKind::DailyLimit], "the warning fits within the cap");
    assert_eq!(warning_count().await, 1);
}

async fn new_budget_is_unused(db: Db) {
    let unused = deskbell_domain::notices::budget::SenderBudget::unused();
    let budgets = join_all((0..8).map(|_| db.store.budget(SENDER))).await;
    assert!(budgets.into_iter().all(|budget| budget.unwrap() == unused));
}
