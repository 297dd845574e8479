//! Users, sessions, recipients.

use std::collections::BTreeSet;

use deskbell_domain::notices::kind::{NoticeKind, NoticeType};
use deskbell_domain::people::recipient::RecipientRole::{Manager, Owner};
use deskbell_domain::people::recipient::{DisabledReason, Recipient};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{EventId, UserId};
use deskbell_store::RecipientEditOutcome;
use deskbell_store::model::inbound_sms::SmsWish;
use deskbell_store::model::user::{Session, User};
use futures_util::future::join_all;

use crate::db::Db;
use crate::drafts::{any_hash, delivery, recipient, user};
use crate::inbound_sms::heed;

on_both_databases![
    a_mail_address_belongs_to_one_user,
    a_session_is_good_until_it_ends,
    a_user_who_is_disabled_is_out,
    a_new_password_ends_every_session_of_the_user,
    recipients_are_listed_the_owner_first,
    a_number_belongs_to_one_recipient,
    a_recipient_is_changed_and_removed,
    the_others_are_told_once_each_time_that_somebody_cannot_be_texted,
];

fn session_of(db: &Db, user: &User) -> Session {
    Session { user_id: user.id, created_at: db.now(), expires_at: db.in_s(3_600), confirmed_at: None }
}

async fn a_mail_address_belongs_to_one_user(db: Db) {
    let users: Vec<_> = (0..8).map(|_| user(&db, "ann@example.com")).collect();
    let entry = db.entry("user.add");
    let added = join_all(users.iter().map(|user| db.store.add_user(user, &entry))).await;
    assert_eq!(added.into_iter().filter(|added| *added.as_ref().unwrap()).count(), 1);
    db.advance_s(1);
    assert!(db.store.add_user(&user(&db, "bob@example.com"), &db.entry("user.add")).await.unwrap());
    assert_eq!(db.store.count_users().await.unwrap(), 2);

    let ann = db.store.user_by_email("ann@example.com").await.unwrap().unwrap();
    assert!(users.contains(&ann));
    assert_eq!(db.store.user(ann.id).await.unwrap().as_ref(), Some(&ann));
    assert_eq!(db.store.users(1).await.unwrap(), [ann]);
    assert_eq!(db.store.users(10).await.unwrap().len(), 2);
    assert_eq!(db.store.user_by_email("eve@example.com").await.unwrap(), None);
    assert_eq!(db.store.user(UserId::mint(&db.clock)).await.unwrap(), None);
}

async fn a_session_is_good_until_it_ends(db: Db) {
    let ann = user(&db, "ann@example.com");
    db.store.add_user(&ann, &db.entry("user.add")).await.unwrap();
    let session = session_of(&db, &ann);
    let (token, other) = (any_hash(), any_hash());
    db.store.add_session(token, &session, &db.entry("test")).await.unwrap();
    db.store.add_session(other, &session, &db.entry("test")).await.unwrap();
    assert_eq!(db.store.session(token, db.now()).await.unwrap(), Some((session.clone(), ann)));
    assert_eq!(db.store.session(any_hash(), db.now()).await.unwrap(), None);

    db.store.end_session(other).await.unwrap();
    assert_eq!(db.store.session(other, db.now()).await.unwrap(), None);
    assert!(db.store.session(token, db.in_s(3_599)).await.unwrap().is_some());
    assert_eq!(db.store.session(token, db.in_s(3_600)).await.unwrap(), None);

    assert_eq!(db.store.forget_sessions(db.in_s(3_600)).await.unwrap(), 0);
    assert_eq!(db.store.forget_sessions(db.in_s(3_601)).await.unwrap(), 1);
}

async fn a_user_who_is_disabled_is_out(db: Db) {
    let ann = user(&db, "ann@example.com");
    db.store.add_user(&ann, &db.entry("user.add")).await.unwrap();
    let token = any_hash();
    db.store.add_session(token, &session_of(&db, &ann), &db.entry("test")).await.unwrap();
    db.execute("UPDATE users SET disabled_at = created_at").await;
    assert_eq!(db.store.session(token, db.now()).await.unwrap(), None);
    assert_eq!(db.store.user(ann.id).await.unwrap().unwrap().disabled_at, Some(db.now()));
}

async fn a_new_password_ends_every_session_of_the_user(db: Db) {
    let (ann, bob) = (user(&db, "ann@example.com"), user(&db, "bob@example.com"));
    let (of_ann, of_bob) = (any_hash(), any_hash());
    for (user, token) in [(&ann, of_ann), (&bob, of_bob)] {
        db.store.add_user(user, &db.entry("user.add")).await.unwrap();
        db.store.add_session(token, &session_of(&db, user), &db.entry("test")).await.unwrap();
    }
    db.store.change_password(&ann, "$argon2id$new", &db.entry("password")).await.unwrap();
    assert_eq!(db.store.user(ann.id).await.unwrap().unwrap().password_hash, "$argon2id$new");
    assert_eq!(db.store.session(of_ann, db.now()).await.unwrap(), None);
    assert!(db.store.session(of_bob, db.now()).await.unwrap().is_some());
}

async fn recipients_are_listed_the_owner_first(db: Db) {
    let some = Some(BTreeSet::from([NoticeType::UrgentChat, NoticeType::NewChat]));
    let people = [
        recipient(&db, Owner, 7),
        Recipient { types: some, verified_at: None, ..recipient(&db, Manager, 1) },
        Recipient { disabled_reason: Some(DisabledReason::OptedOut), ..recipient(&db, Manager, 2) },
    ];
    for person in people.iter().rev() {
        assert!(db.store.add_recipient(person, &db.entry("recipient.add")).await.unwrap());
    }
    assert_eq!(db.store.recipients().await.unwrap(), people);
}

async fn a_number_belongs_to_one_recipient(db: Db) {
    let people: Vec<_> = (0..8).map(|_| recipient(&db, Manager, 1)).collect();
    let entry = db.entry("recipient.add");
    let added = join_all(people.iter().map(|person| db.store.add_recipient(person, &entry))).await;
    assert_eq!(added.into_iter().filter(|added| *added.as_ref().unwrap()).count(), 1);
    assert_eq!(db.store.recipients().await.unwrap().len(), 1);
}

async fn the_others_are_told_once_each_time_that_somebody_cannot_be_texted(db: Db) {
    let [owner, manager] = [recipient(&db, Owner, 1), recipient(&db, Manager, 2)];
    for person in [&owner, &manager] {
        db.store.add_recipient(person, &db.entry("recipient.add")).await.unwrap();
    }
    let plan = |lost: &Recipient, _: &NotificationSettings, people: &[Recipient]| {
        assert_eq!((lost.id, people.len()), (manager.id, 2));
        vec![delivery(&db, EventId::mint(&db.clock), &owner, NoticeKind::RecipientUnreachable)]
    };
    let told = async || db.store.tell_of_unreachable(db.now(), &plan).await.unwrap();
    assert_eq!(told().await, 0);
    for [stop, start] in [["SM1", "SM2"], ["SM3", "SM4"]] {
        heed(&db, &db.store, &manager, stop, SmsWish::Stop).await;
        let at_once = join_all((0..4).map(|_| told())).await;
        assert_eq!(at_once.into_iter().sum::<usize>(), 1);
        let health = db.store.notice_health(db.now()).await.unwrap();
        assert_eq!((health.unreachable, health.is_nobody_reachable), (1, false));
        heed(&db, &db.store, &manager, start, SmsWish::Start).await;
        assert_eq!(told().await, 0);
    }
    db.store.remove_recipient(owner.id, &db.entry("recipient.remove")).await.unwrap();
    heed(&db, &db.store, &manager, "SM5", SmsWish::Stop).await;
    assert!(db.store.notice_health(db.now()).await.unwrap().is_nobody_reachable);
}

async fn a_recipient_is_changed_and_removed(db: Db) {
    let person = recipient(&db, Manager, 1);
    db.store.add_recipient(&person, &db.entry("recipient.add")).await.unwrap();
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
        db.entry("recipient.update")
    };
    let edited = db.store.edit_recipient(person.id, &edit, db.now()).await.unwrap();
    assert_eq!(edited, RecipientEditOutcome::Done(Box::new(changed.clone())));
    assert_eq!(db.store.recipients().await.unwrap(), [changed]);
    assert!(db.store.remove_recipient(person.id, &db.entry("recipient.remove")).await.unwrap());
    assert!(!db.store.remove_recipient(person.id, &db.entry("recipient.remove")).await.unwrap());
    assert_eq!(db.store.recipients().await.unwrap(), []);
}
