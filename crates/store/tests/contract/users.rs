//! Users, sessions, recipients.

use std::collections::BTreeSet;

use deskbell_domain::UserId;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::team::recipient::RecipientRole::{Manager, Owner};
use deskbell_domain::team::recipient::{DisabledReason, Recipient};
use deskbell_store::RecipientEditOutcome;
use deskbell_store::model::inbound_sms::SmsKeyword;
use deskbell_store::model::user::{Session, User};
use futures_util::future::join_all;

use crate::fixtures::{planner_options, random_hash, recipient, user};
use crate::inbound_sms::receive_keyword;
use crate::test_database::Db;

on_both_databases![
    user_email_is_unique,
    session_is_valid_until_ended_or_expired,
    disabled_user_session_is_invalid,
    password_change_ends_user_sessions,
    recipients_list_owner_first,
    recipient_phone_is_unique,
    recipient_can_be_edited_and_removed,
    unreachable_recipient_is_reported_once_per_opt_out,
];

fn new_session(db: &Db, user: &User) -> Session {
    Session { user_id: user.id, created_at: db.now(), expires_at: db.in_s(3_600), confirmed_at: None }
}

async fn user_email_is_unique(db: Db) {
    let users: Vec<_> = (0..8).map(|_| user(&db, "ann@example.com")).collect();
    let entry = db.audit_entry("user.add");
    let added = join_all(users.iter().map(|user| db.store.add_user(user, &entry))).await;
    assert_eq!(added.into_iter().filter(|added| *added.as_ref().unwrap()).count(), 1);
    db.advance_s(1);
    assert!(db.store.add_user(&user(&db, "bob@example.com"), &db.audit_entry("user.add")).await.unwrap());
    assert_eq!(db.store.count_users().await.unwrap(), 2);

    let ann = db.store.user_by_email("ann@example.com").await.unwrap().unwrap();
    assert!(users.contains(&ann));
    assert_eq!(db.store.user(ann.id).await.unwrap().as_ref(), Some(&ann));
    assert_eq!(db.store.users(1).await.unwrap(), [ann]);
    assert_eq!(db.store.users(10).await.unwrap().len(), 2);
    assert_eq!(db.store.user_by_email("eve@example.com").await.unwrap(), None);
    assert_eq!(db.store.user(UserId::mint(&db.clock)).await.unwrap(), None);
}

async fn session_is_valid_until_ended_or_expired(db: Db) {
    let ann = user(&db, "ann@example.com");
    db.store.add_user(&ann, &db.audit_entry("user.add")).await.unwrap();
    let session = new_session(&db, &ann);
    let token = random_hash();
    let other = random_hash();
    db.store.add_session(token, &session, &db.audit_entry("test")).await.unwrap();
    db.store.add_session(other, &session, &db.audit_entry("test")).await.unwrap();
    assert_eq!(db.store.session(token, db.now()).await.unwrap(), Some((session.clone(), ann)));
    assert_eq!(db.store.session(random_hash(), db.now()).await.unwrap(), None);

    db.store.end_session(other).await.unwrap();
    assert_eq!(db.store.session(other, db.now()).await.unwrap(), None);
    assert!(db.store.session(token, db.in_s(3_599)).await.unwrap().is_some());
    assert_eq!(db.store.session(token, db.in_s(3_600)).await.unwrap(), None);

    assert_eq!(db.store.purge_sessions(db.in_s(3_600)).await.unwrap(), 0);
    assert_eq!(db.store.purge_sessions(db.in_s(3_601)).await.unwrap(), 1);
}

async fn disabled_user_session_is_invalid(db: Db) {
    let ann = user(&db, "ann@example.com");
    db.store.add_user(&ann, &db.audit_entry("user.add")).await.unwrap();
    let token = random_hash();
    db.store.add_session(token, &new_session(&db, &ann), &db.audit_entry("test")).await.unwrap();
    db.execute("UPDATE users SET disabled_at = created_at").await;
    assert_eq!(db.store.session(token, db.now()).await.unwrap(), None);
    assert_eq!(db.store.user(ann.id).await.unwrap().unwrap().disabled_at, Some(db.now()));
}

async fn password_change_ends_user_sessions(db: Db) {
    let ann = user(&db, "ann@example.com");
    let bob = user(&db, "bob@example.com");
    let ann_token = random_hash();
    let bob_token = random_hash();
    for (user, token) in [(&ann, ann_token), (&bob, bob_token)] {
        db.store.add_user(user, &db.audit_entry("user.add")).await.unwrap();
        db.store.add_session(token, &new_session(&db, user), &db.audit_entry("test")).await.unwrap();
    }
    db.store.change_password(&ann, "$argon2id$new", &db.audit_entry("password")).await.unwrap();
    assert_eq!(db.store.user(ann.id).await.unwrap().unwrap().password_hash, "$argon2id$new");
    assert_eq!(db.store.session(ann_token, db.now()).await.unwrap(), None);
    assert!(db.store.session(bob_token, db.now()).await.unwrap().is_some());
}

async fn recipients_list_owner_first(db: Db) {
    let some = Some(BTreeSet::from([NoticeType::UrgentChat, NoticeType::NewChat]));
    let recipients = [
        recipient(&db, Owner, 7),
        Recipient { types: some, verified_at: None, ..recipient(&db, Manager, 1) },
        Recipient { disabled_reason: Some(DisabledReason::OptedOut), ..recipient(&db, Manager, 2) },
    ];
    for person in recipients.iter().rev() {
        assert!(db.store.add_recipient(person, &db.audit_entry("recipient.add")).await.unwrap());
    }
    assert_eq!(db.store.recipients().await.unwrap(), recipients);
}

async fn recipient_phone_is_unique(db: Db) {
    let recipients: Vec<_> = (0..8).map(|_| recipient(&db, Manager, 1)).collect();
    let entry = db.audit_entry("recipient.add");
    let added = join_all(recipients.iter().map(|person| db.store.add_recipient(person, &entry))).await;
    assert_eq!(added.into_iter().filter(|added| *added.as_ref().unwrap()).count(), 1);
    assert_eq!(db.store.recipients().await.unwrap().len(), 1);
}

async fn unreachable_recipient_is_reported_once_per_opt_out(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let manager = recipient(&db, Manager, 2);
    for person in [&owner, &manager] {
        db.store.add_recipient(person, &db.audit_entry("recipient.add")).await.unwrap();
    }
    let notify = async || db.store.plan_unreachable_notices(planner_options(&db)).await.unwrap();
    assert_eq!(notify().await, 0);
    for [stop, start] in [["SM1", "SM2"], ["SM3", "SM4"]] {
        receive_keyword(&db, &db.store, &manager, stop, SmsKeyword::Stop).await;
        let counts = join_all((0..4).map(|_| notify())).await;
        assert_eq!(counts.into_iter().sum::<usize>(), 1);
        let health = db.store.notice_health(db.now()).await.unwrap();
        assert_eq!((health.unreachable, health.is_nobody_reachable), (1, false));
        receive_keyword(&db, &db.store, &manager, start, SmsKeyword::Start).await;
        assert_eq!(notify().await, 0);
    }
    db.store.remove_recipient(owner.id, &db.audit_entry("recipient.remove")).await.unwrap();
    receive_keyword(&db, &db.store, &manager, "SM5", SmsKeyword::Stop).await;
    assert!(db.store.notice_health(db.now()).await.unwrap().is_nobody_reachable);
}

async fn recipient_can_be_edited_and_removed(db: Db) {
    let person = recipient(&db, Manager, 1);
    db.store.add_recipient(&person, &db.audit_entry("recipient.add")).await.unwrap();
    let changed = Recipient {
        name: "Renamed".to_owned(),
        types: Some(BTreeSet::new()),
        position: 9,
        disabled_reason: Some(DisabledReason::BadNumber),
        verified_at: None,
        ..recipient(&db, Owner, 2)
    };
    let changed = Recipient { id: person.id, ..changed };
    let edit = |person: &mut Recipient| {
        *person = changed.clone();
        db.audit_entry("recipient.update")
    };
    let edited = db.store.edit_recipient(person.id, &edit, db.now()).await.unwrap();
    assert_eq!(edited, RecipientEditOutcome::Done(Box::new(changed.clone())));
    assert_eq!(db.store.recipients().await.unwrap(), [changed]);
    assert!(db.store.remove_recipient(person.id, &db.audit_entry("recipient.remove")).await.unwrap());
    assert!(!db.store.remove_recipient(person.id, &db.audit_entry("recipient.remove")).await.unwrap());
    assert_eq!(db.store.recipients().await.unwrap(), []);
}
