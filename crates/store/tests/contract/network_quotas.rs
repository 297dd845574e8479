//! Daily secrets and per-network quotas for urgent chats.

use std::time::Duration;

use deskbell_domain::MessageId;
use deskbell_domain::network_hash::{DailySecret, NetworkHash, NetworkQuota, UrgentQuotaUsage};
use deskbell_store::NewUrgentMark;
use futures_util::future::join_all;

use crate::test_database::Db;

on_both_databases![
    daily_secret_is_shared_and_rotates_daily,
    quota_is_tracked_per_network,
    duplicate_message_refunds_quota,
    concurrent_urgent_chats_do_not_exceed_quota,
    old_secrets_and_counts_are_purged,
];

fn secret(byte: u8) -> DailySecret {
    DailySecret::from_bytes(&[byte; 32]).unwrap()
}

pub fn emergency(db: &Db, network: i64) -> NewUrgentMark {
    let share = |number, times: u32| NetworkQuota {
        reserve_period: std::time::Duration::MAX,
        network: NetworkHash::from_number(number),
        multiplier: times,
        reserved: times.min(2),
    };
    let shares = vec![share(network, 1), share(1_000 + network / 10, 4)];
    NewUrgentMark { message_id: MessageId::mint(&db.clock), shares, per_hour: 2, now: db.now() }
}

async fn count(db: &Db, network: i64) -> UrgentQuotaUsage {
    db.store.record_urgent_mark(&emergency(db, network)).await.unwrap()
}

async fn daily_secret_is_shared_and_rotates_daily(db: Db) {
    let today = db.in_s(3_600);
    let tomorrow = db.in_s(90_000);
    let mut secrets = Vec::new();
    for (byte, day) in [(1, today), (2, today), (3, tomorrow), (4, today)] {
        secrets.push(db.store.daily_secret(day, secret(byte)).await.unwrap().as_bytes()[0]);
    }
    assert_eq!(secrets, [1, 1, 3, 1]);
}

async fn quota_is_tracked_per_network(db: Db) {
    use UrgentQuotaUsage::{Available, ReserveSpent, UsedUp};
    assert_eq!(
        [count(&db, 7).await, count(&db, 7).await, count(&db, 7).await],
        [Available, ReserveSpent, UsedUp]
    );
    assert_eq!(
        [count(&db, 8).await, count(&db, 9).await],
        [Available, ReserveSpent],
        "two neighbors get the reserve"
    );
    assert_eq!(count(&db, 10).await, Available);
    db.advance_s(3_599);
    assert_eq!(count(&db, 7).await, UsedUp, "over-quota attempts aren't counted");
    db.advance_s(1);
    assert_eq!(count(&db, 7).await, ReserveSpent);
}

async fn duplicate_message_refunds_quota(db: Db) {
    for _ in 0..5 {
        let repeated = emergency(&db, 7);
        assert_eq!(db.store.record_urgent_mark(&repeated).await.unwrap(), UrgentQuotaUsage::Available);
        assert_eq!(db.store.cancel_urgent_mark(repeated.message_id).await.unwrap(), 4);
    }
}

async fn concurrent_urgent_chats_do_not_exceed_quota(db: Db) {
    db.store.daily_secret(db.in_s(60), secret(1)).await.unwrap();
    let shares = join_all((0..20).map(|_| count(&db, 7))).await;
    assert_eq!(shares.iter().filter(|share| **share != UrgentQuotaUsage::UsedUp).count(), 2, "{shares:?}");
}

async fn old_secrets_and_counts_are_purged(db: Db) {
    db.store.daily_secret(db.in_s(60), secret(1)).await.unwrap();
    count(&db, 7).await;
    db.advance_s(60);
    db.store.daily_secret(db.in_s(60), secret(2)).await.unwrap();
    count(&db, 7).await;
    assert_eq!(db.store.purge_daily_secrets(db.now()).await.unwrap(), 1);
    assert_eq!(db.store.purge_urgent_marks(db.now().minus(Duration::from_secs(30))).await.unwrap(), 4);
    assert_eq!(db.count("daily_secrets").await + db.count("emergencies").await, 3);
}
