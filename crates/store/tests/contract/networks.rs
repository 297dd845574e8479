//! Daily secrets and per-network quotas for urgent chats.

use std::time::Duration;

use deskbell_domain::MessageId;
use deskbell_domain::notices::network::{DailySecret, EmergencyShare, NetworkHash, NetworkShare};
use deskbell_store::NewEmergency;
use futures_util::future::join_all;

use crate::db::Db;

on_both_databases![
    all_who_ask_get_the_same_secret_and_tomorrow_another,
    a_network_uses_up_its_share_and_no_other,
    what_was_not_new_is_taken_back,
    emergencies_of_the_same_moment_are_counted_one_by_one,
    what_is_old_is_forgotten,
];

fn secret(byte: u8) -> DailySecret {
    DailySecret::from_bytes(&[byte; 32]).unwrap()
}

pub fn emergency(db: &Db, network: i64) -> NewEmergency {
    let share = |number, times: u32| NetworkShare {
        network: NetworkHash::from_number(number),
        times,
        reserved: times.min(2),
    };
    let shares = vec![share(network, 1), share(1_000 + network / 10, 4)];
    NewEmergency { message_id: MessageId::mint(&db.clock), shares, per_hour: 2, now: db.now() }
}

async fn count(db: &Db, network: i64) -> EmergencyShare {
    db.store.count_emergency(&emergency(db, network)).await.unwrap()
}

async fn all_who_ask_get_the_same_secret_and_tomorrow_another(db: Db) {
    let (today, tomorrow) = (db.in_s(3_600), db.in_s(90_000));
    let mut secrets = Vec::new();
    for (byte, day) in [(1, today), (2, today), (3, tomorrow), (4, today)] {
        secrets.push(db.store.daily_secret(day, secret(byte)).await.unwrap().as_bytes()[0]);
    }
    assert_eq!(secrets, [1, 1, 3, 1]);
}

async fn a_network_uses_up_its_share_and_no_other(db: Db) {
    use EmergencyShare::{Begun, Untouched, UsedUp};
    assert_eq!([count(&db, 7).await, count(&db, 7).await, count(&db, 7).await], [Untouched, Begun, UsedUp]);
    assert_eq!(
        [count(&db, 8).await, count(&db, 9).await],
        [Untouched, Begun],
        "two neighbors get the reserve"
    );
    assert_eq!(count(&db, 10).await, Untouched);
    db.advance_s(3_599);
    assert_eq!(count(&db, 7).await, UsedUp, "over-quota attempts aren't counted");
    db.advance_s(1);
    assert_eq!(count(&db, 7).await, Begun);
}

async fn what_was_not_new_is_taken_back(db: Db) {
    for _ in 0..5 {
        let repeated = emergency(&db, 7);
        assert_eq!(db.store.count_emergency(&repeated).await.unwrap(), EmergencyShare::Untouched);
        assert_eq!(db.store.discount_emergency(repeated.message_id).await.unwrap(), 4);
    }
}

async fn emergencies_of_the_same_moment_are_counted_one_by_one(db: Db) {
    db.store.daily_secret(db.in_s(60), secret(1)).await.unwrap();
    let shares = join_all((0..20).map(|_| count(&db, 7))).await;
    assert_eq!(shares.iter().filter(|share| **share != EmergencyShare::UsedUp).count(), 2, "{shares:?}");
}

async fn what_is_old_is_forgotten(db: Db) {
    db.store.daily_secret(db.in_s(60), secret(1)).await.unwrap();
    count(&db, 7).await;
    db.advance_s(60);
    db.store.daily_secret(db.in_s(60), secret(2)).await.unwrap();
    count(&db, 7).await;
    assert_eq!(db.store.forget_daily_secrets(db.now()).await.unwrap(), 1);
    assert_eq!(db.store.forget_emergencies(db.now().minus(Duration::from_secs(30))).await.unwrap(), 4);
    assert_eq!(db.count("daily_secrets").await + db.count("emergencies").await, 3);
}
