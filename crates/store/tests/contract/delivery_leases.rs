//! Due deliveries are leased by priority, and the attempt is committed before any request.

use std::sync::Mutex;
use std::time::Duration;

use deskbell_domain::EventId;
use deskbell_domain::delivery::{
    Channel, Delivery, DeliveryPolicy, DeliveryReason, DeliveryState, NewDelivery,
};
use deskbell_domain::dispatch::LeaseRequest;
use deskbell_domain::dispatch::composer::Composer;
use deskbell_domain::notices::bundling::FloodRules;
use deskbell_domain::notices::planner::PlannerOptions;
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::phone::Country;
use deskbell_domain::team::bearer_token::LinkToken;
use deskbell_domain::team::recipient::RecipientRole::{Manager, Owner};
use deskbell_store::model::delivery::DeliveryFilter;
use deskbell_store::{LeasedAttempt, LeasedBatch, Store};
use futures_util::future::join_all;
use rand::SeedableRng as _;
use rand::rngs::StdRng;

use crate::fixtures::{
    NEW_CHAT, URGENT_CHAT, delivery, plan_deliveries, plan_notices, planner_options, random_hash, recipient,
};
use crate::test_database::Db;

on_both_databases![
    highest_priority_is_leased_first,
    urgent_lane_leases_only_urgent_notices,
    delivery_is_not_leased_until_due,
    attempt_is_committed_before_sending,
    no_delivery_is_leased_twice,
    expired_notice_fails_as_too_old,
    lease_skips_other_providers,
];

pub const SENDER: &str = "+15005550006";
pub const TWILIO: &[&str] = &["twilio"];

/// A lease request with defaults.
pub struct LeaseOptions {
    pub providers: &'static [&'static str],
    pub limit: usize,
    pub urgent_only: bool,
    pub sender: &'static str,
    pub segment_time: Duration,
    pub expire_after: Duration,
    /// Texts per phone in ten minutes; 0 is unlimited.
    pub texts_max: usize,
    /// If false, warnings about the daily cap are planned for a provider that no test leases.
    pub sends_cap_warnings: bool,
}

impl Default for LeaseOptions {
    fn default() -> Self {
        Self {
            sender: SENDER,
            providers: TWILIO,
            limit: 1_000,
            urgent_only: false,
            segment_time: Duration::ZERO,
            expire_after: DeliveryPolicy::default().expire_after,
            texts_max: 0,
            sends_cap_warnings: false,
        }
    }
}

impl LeaseOptions {
    pub async fn lease(&self, db: &Db, store: &Store) -> LeasedBatch {
        let request = LeaseRequest {
            chat_numbers: &[],
            sender: self.sender,
            providers: self.providers.to_vec(),
            limit: self.limit,
            urgent_only: self.urgent_only,
            segment_time: self.segment_time,
            flood: FloodRules { texts_max: self.texts_max },
            policy: &DeliveryPolicy { expire_after: self.expire_after, ..DeliveryPolicy::default() },
            now: db.now(),
            default_country: Country::US,
            composer: Composer {
                channel: Channel::of(self.sender),
                sender_kind: SenderKind::TwoWay,
                call_capability: None,
                admin_url: "",
                link_ttl: Duration::from_secs(3_600),
                chat_url: "",
                customer_link_ttl: Duration::from_secs(3_600),
                default_country: Country::US,
                rng: &Mutex::new(StdRng::from_seed(*random_hash().as_bytes())),
                clock: &db.clock,
            },
            planner: PlannerOptions {
                sms_provider: if self.sends_cap_warnings { "twilio" } else { "dry_run" },
                ..planner_options(db)
            },
        };
        store.lease(&request).await.unwrap()
    }
}

/// The token of the link in a text or email.
pub fn link_token(attempt: &LeasedAttempt) -> LinkToken {
    let mut parts =
        attempt.body.split(|letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter));
    parts.find_map(|part| LinkToken::parse(part).ok()).expect("the text should have a link")
}

/// The recipient, followed by the number of chats if the text is a bundle: `To Person 1 of 3`.
pub fn summary(attempt: &LeasedAttempt) -> String {
    let to = &attempt.delivery.recipient_name;
    let before_count = attempt.body.split_once(" chats waiting").map(|(before, _)| before);
    match before_count.and_then(|before| before.rsplit(' ').next()) {
        Some(chats) => format!("To {to} of {chats}"),
        None => format!("To {to}"),
    }
}

pub async fn lease_due(db: &Db) -> Vec<LeasedAttempt> {
    LeaseOptions::default().lease(db, &db.store).await.attempts
}

/// Plans one notice to the owner and leases it.
pub async fn in_flight(db: &Db) -> LeasedAttempt {
    plan_notices(db, &recipient(db, Owner, 1), NEW_CHAT, 1).await;
    let [attempt] = <[_; 1]>::try_from(lease_due(db).await).unwrap();
    attempt
}

pub async fn stored_delivery(db: &Db, attempt: &LeasedAttempt) -> Delivery {
    db.store.attempt(attempt.attempt_id).await.unwrap().expect("attempt should exist").1
}

async fn highest_priority_is_leased_first(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let manager = recipient(&db, Manager, 2);
    for (person, kind) in
        [(&manager, NEW_CHAT), (&owner, NEW_CHAT), (&manager, URGENT_CHAT), (&owner, URGENT_CHAT)]
    {
        plan_notices(&db, person, kind, 1).await;
        db.advance_s(1);
        plan_notices(&db, person, kind, 1).await;
    }
    let mut order = Vec::new();
    for _ in 0..8 {
        let lease = LeaseOptions { limit: 1, ..LeaseOptions::default() }.lease(&db, &db.store).await;
        let [attempt] = <[_; 1]>::try_from(lease.attempts).unwrap();
        order.push((
            attempt.delivery.kind == URGENT_CHAT,
            attempt.delivery.recipient_role,
            attempt.delivery.due_at,
        ));
    }
    let expected = [(true, "owner"), (true, "manager"), (false, "owner"), (false, "manager")];
    let found: Vec<_> = order.iter().map(|(urgent, role, _)| (*urgent, role.as_str())).collect();
    assert_eq!(found, expected.map(|kind| [kind; 2]).concat());
    assert!(order.chunks(2).all(|pair| pair[0].2 < pair[1].2), "oldest first within a priority");
}

async fn urgent_lane_leases_only_urgent_notices(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let manager = recipient(&db, Manager, 2);
    plan_notices(&db, &owner, NEW_CHAT, 3).await;
    plan_notices(&db, &manager, URGENT_CHAT, 2).await;
    let urgent = LeaseOptions { urgent_only: true, ..LeaseOptions::default() };
    let kinds: Vec<_> =
        urgent.lease(&db, &db.store).await.attempts.iter().map(|attempt| attempt.delivery.kind).collect();
    assert_eq!(kinds, [URGENT_CHAT; 2]);
    assert_eq!(urgent.lease(&db, &db.store).await, LeasedBatch::default());
    assert_eq!(lease_due(&db).await.len(), 3);
}

async fn delivery_is_not_leased_until_due(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let later =
        NewDelivery { due_at: db.in_s(60), ..delivery(&db, EventId::mint(&db.clock), &owner, NEW_CHAT) };
    plan_deliveries(&db, vec![later]).await;
    assert_eq!(lease_due(&db).await, []);
    db.advance_s(60);
    assert_eq!(lease_due(&db).await.len(), 1);
    assert_eq!(db.store.next_due_at(false).await.unwrap(), None);
}

async fn attempt_is_committed_before_sending(db: Db) {
    let leased = in_flight(&db).await;
    let (attempt, delivery) = db.store.attempt(leased.attempt_id).await.unwrap().unwrap();
    assert_eq!((delivery.state, delivery.attempts), (DeliveryState::Sending, 1));
    assert_eq!(delivery.next_at, Some(db.in_s(30)), "next_at is the lease expiry");
    assert_eq!((attempt.id, attempt.delivery_id, attempt.number), (leased.attempt_id, delivery.id, 1));
    let token = link_token(&leased);
    assert_eq!(attempt.body, leased.body.replace(&token.reveal(), &format!("{}…", token.reference())));
    assert_eq!((attempt.segments, attempt.started_at, attempt.ended_at), (1, db.now(), None));
    assert_eq!((attempt.outcome, attempt.sid, attempt.status, attempt.code), (None, None, None, None));
    assert_eq!(attempt.reference, token.reference());

    let link = db.store.peek_link(token.hash()).await.unwrap().expect("link should exist");
    assert_eq!((link.attempt_id, Some(link.conversation_id)), (leased.attempt_id, delivery.conversation_id));
    assert_eq!((Some(link.recipient_id), link.expires_at), (delivery.recipient_id, db.in_s(3_600)));
    assert_eq!(db.store.delivery_attempts(&[delivery]).await.unwrap().len(), 1);
}

async fn no_delivery_is_leased_twice(db: Db) {
    const NOTICES: usize = 60;
    plan_notices(&db, &recipient(&db, Owner, 1), NEW_CHAT, NOTICES).await;
    let other = db.open_second_store();
    let lease = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        LeaseOptions { limit: 7, ..LeaseOptions::default() }.lease(&db, store).await.attempts
    };
    let attempts: Vec<_> = join_all((0..20).map(lease)).await.into_iter().flatten().collect();
    assert_eq!(attempts.len(), NOTICES);
    assert_eq!(db.count("attempts").await, i64::try_from(NOTICES).unwrap());
    assert_eq!(db.count("deliveries WHERE state = 'sending' AND attempts = 1").await, 60);
}

async fn expired_notice_fails_as_too_old(db: Db) {
    let owner = recipient(&db, Owner, 1);
    plan_notices(&db, &owner, NEW_CHAT, 2).await;
    db.advance_s(10);
    plan_notices(&db, &owner, NEW_CHAT, 1).await;
    let lease = LeaseOptions { expire_after: Duration::from_secs(10), ..LeaseOptions::default() }
        .lease(&db, &db.store)
        .await;
    assert_eq!((lease.attempts.len(), lease.abandoned), (1, 2));
    let failed = DeliveryFilter { states: vec![DeliveryState::Failed], ..Default::default() };
    let expired = db.store.deliveries(&failed, 10).await.unwrap();
    assert_eq!(expired.len(), 2);
    for delivery in expired {
        assert_eq!((delivery.reason, delivery.next_at), (Some(DeliveryReason::TooOld), None));
        assert_eq!((delivery.attempts, delivery.updated_at), (0, db.now()));
    }
}

async fn lease_skips_other_providers(db: Db) {
    plan_notices(&db, &recipient(&db, Owner, 1), NEW_CHAT, 2).await;
    let without_credentials = LeaseOptions { providers: &["dry_run"], ..LeaseOptions::default() };
    assert_eq!(without_credentials.lease(&db, &db.store).await, LeasedBatch::default());
    assert_eq!(lease_due(&db).await.len(), 2);
}
