//! The sender's budget under concurrency: rate, daily cap, and the reserve for urgent notices.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::{DeliveryReason, DeliveryState};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::people::recipient::RecipientRole::Owner;
use deskbell_domain::settings::NotificationSettings;
use deskbell_store::Claim;
use deskbell_store::model::delivery::DeliveryFilter;
use futures_util::future::join_all;

use crate::claims::{Ask, SENDER, claimed};
use crate::db::Db;
use crate::drafts::{NEW_CHAT, URGENT_CHAT, planned_many, recipient};

on_both_databases![
    of_a_hundred_claimers_one_gets_the_last_segment,
    a_sender_has_one_message_at_a_time,
    the_cap_holds_back_and_leaves_a_part_to_emergencies,
    what_the_cap_held_back_is_one_text_the_next_day,
    a_raised_cap_lets_go_what_was_held_back,
    a_cap_of_nothing_loses_nothing_and_is_noticed,
    the_owner_is_told_once_that_the_cap_is_reached,
    an_untouched_budget_is_unused,
];

async fn with_cap(db: &Db, daily_cap_segments: u32) {
    let settings = NotificationSettings { daily_cap_segments, ..Default::default() };
    db.save_settings(&settings, 0).await.expect("settings should be unsaved");
}

async fn with_cap_instead(db: &Db, daily_cap_segments: u32) {
    let known = db.store.settings().await.unwrap();
    let settings = NotificationSettings { daily_cap_segments, ..known.settings };
    db.save_settings(&settings, known.version).await.expect("settings version should be current");
}

async fn of_a_hundred_claimers_one_gets_the_last_segment(db: Db) {
    with_cap(&db, 20).await;
    let owner = recipient(&db, Owner, 1);
    planned_many(&db, &owner, NEW_CHAT, 1).await;
    let most = Ask { segments: 14, ..Ask::default() }.of(&db, &db.store).await;
    assert_eq!(most.attempts.len(), 1);
    planned_many(&db, &owner, NEW_CHAT, 100).await;

    let other = db.opened_again();
    let store = |number: usize| if number.is_multiple_of(2) { &db.store } else { &other };
    // Open all connections first, so that the claims start together.
    join_all((0..100).map(|number| store(number).ping())).await;
    let claim = async |number: usize| Ask { limit: 1, ..Ask::default() }.of(&db, store(number)).await;
    let claims: Vec<Claim> = join_all((0..100).map(claim)).await;
    assert_eq!(claims.iter().map(|claim| claim.attempts.len()).sum::<usize>(), 1);
    assert_eq!(claims.iter().map(|claim| claim.held_back).sum::<usize>(), 99);
    assert_eq!(db.store.budget(SENDER).await.unwrap().segments, 15);
}

async fn a_sender_has_one_message_at_a_time(db: Db) {
    let second = Duration::from_secs(1);
    planned_many(&db, &recipient(&db, Owner, 1), NEW_CHAT, 20).await;
    let ask = Ask { segments: 2, segment_time: second, ..Ask::default() };
    let claims = join_all((0..10).map(|_| ask.of(&db, &db.store))).await;
    assert_eq!(claims.iter().map(|claim| claim.attempts.len()).sum::<usize>(), 1);
    for claim in &claims {
        assert_eq!((claim.wait_until, claim.given_up), (Some(db.in_s(2)), 0));
    }
    db.advance_s(1);
    assert_eq!(ask.of(&db, &db.store).await.attempts.len(), 0);
    db.advance_s(1);
    assert_eq!(ask.of(&db, &db.store).await.attempts.len(), 1);
    assert_eq!(
        db.count("deliveries WHERE state = 'ready' AND attempts = 0").await,
        18,
        "other deliveries stay queued"
    );
}

async fn the_cap_holds_back_and_leaves_a_part_to_emergencies(db: Db) {
    with_cap(&db, 20).await;
    let owner = recipient(&db, Owner, 1);
    planned_many(&db, &owner, NEW_CHAT, 16).await;
    let claim = Ask::default().of(&db, &db.store).await;
    assert_eq!((claim.attempts.len(), claim.held_back, claim.wait_until), (15, 1, None));
    let ready = DeliveryFilter { states: vec![DeliveryState::Ready], ..Default::default() };
    let [delivery] = <[_; 1]>::try_from(db.store.deliveries(&ready, 10).await.unwrap()).unwrap();
    assert_eq!(delivery.reason, Some(DeliveryReason::DailyCap));
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().over_cap, 1);

    planned_many(&db, &owner, URGENT_CHAT, 6).await;
    let claim = Ask::default().of(&db, &db.store).await;
    assert_eq!((claim.attempts.len(), claim.held_back), (5, 1));
}

async fn what_the_cap_held_back_is_one_text_the_next_day(db: Db) {
    with_cap(&db, 2).await;
    planned_many(&db, &recipient(&db, Owner, 1), NEW_CHAT, 4).await;
    let claim = Ask::default().of(&db, &db.store).await;
    assert_eq!((claim.attempts.len(), claim.held_back), (1, 3));
    let midnight = Timestamp::of_utc_day(db.now().utc_day() + 1);
    db.clock.set(midnight.minus(Duration::from_secs(1)));
    assert_eq!(claimed(&db).await, []);
    db.advance_s(601);
    let bodies: Vec<String> = claimed(&db).await.into_iter().map(|attempt| attempt.body).collect();
    assert_eq!(bodies, ["To Person 1 of 3"]);
}

async fn a_raised_cap_lets_go_what_was_held_back(db: Db) {
    with_cap(&db, 2).await;
    db.advance_s(60);
    planned_many(&db, &recipient(&db, Owner, 1), NEW_CHAT, 3).await;
    assert_eq!(Ask::default().of(&db, &db.store).await.held_back, 2);
    assert_eq!(db.store.reschedule(db.now()).await.unwrap(), 0, "nothing has changed");
    with_cap_instead(&db, 100).await;
    db.advance_s(1);
    assert_eq!(db.store.reschedule(db.now()).await.unwrap(), 2);
    let bodies: Vec<String> = claimed(&db).await.into_iter().map(|attempt| attempt.body).collect();
    assert_eq!(bodies, ["To Person 1 of 2"]);
}

async fn a_cap_of_nothing_loses_nothing_and_is_noticed(db: Db) {
    with_cap(&db, 0).await;
    let owner = recipient(&db, Owner, 1);
    planned_many(&db, &owner, URGENT_CHAT, 1).await;
    assert_eq!(Ask::default().of(&db, &db.store).await.held_back, 1);
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().over_cap, 1);
    with_cap_instead(&db, 100).await;
    db.advance_s(600);
    assert_eq!(claimed(&db).await.len(), 1);

    with_cap_instead(&db, 0).await;
    planned_many(&db, &owner, URGENT_CHAT, 1).await;
    assert_eq!(Ask::default().of(&db, &db.store).await.held_back, 1);
    db.advance_s(3 * 86_400);
    assert_eq!(Ask::default().of(&db, &db.store).await.given_up, 1, "deferred notices eventually expire");
}

async fn the_owner_is_told_once_that_the_cap_is_reached(db: Db) {
    with_cap(&db, 20).await;
    let ask = Ask { tells_of_cap: true, ..Ask::default() };
    let told = async || db.count("deliveries WHERE kind = 'daily_limit'").await;
    let owner = recipient(&db, Owner, 1);
    planned_many(&db, &owner, NEW_CHAT, 15).await;
    ask.of(&db, &db.store).await;
    assert_eq!(told().await, 0);
    planned_many(&db, &owner, NEW_CHAT, 1).await;
    ask.of(&db, &db.store).await;
    assert_eq!(told().await, 1);
    planned_many(&db, &owner, NEW_CHAT, 1).await;
    let claim = ask.of(&db, &db.store).await;
    let sent: Vec<_> = claim.attempts.iter().map(|attempt| attempt.delivery.kind).collect();
    assert_eq!(sent, [NoticeKind::DailyLimit], "the warning fits within the cap");
    assert_eq!(told().await, 1);
}

async fn an_untouched_budget_is_unused(db: Db) {
    let unused = deskbell_domain::notices::budget::SenderBudget::unused();
    let budgets = join_all((0..8).map(|_| db.store.budget(SENDER))).await;
    assert!(budgets.into_iter().all(|budget| budget.unwrap() == unused));
}
