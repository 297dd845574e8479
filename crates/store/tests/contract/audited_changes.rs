//! User changes commit atomically with their audit entries, even under concurrency.

use std::assert_matches;
use std::time::Duration;

use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::recipient::RecipientRole::{Manager, Owner};
use deskbell_store::model::conversation::{Assignee, ChangeOutcome, ConversationChange};
use deskbell_store::model::link::OpenLinkOutcome;
use deskbell_store::{RecipientEditOutcome, SettingsChange};
use deskbell_testkit::wait_until;
use futures_util::future::join_all;

use crate::delivery_leases::{lease_due, link_token};
use crate::fixtures::{NEW_CHAT, create_chat, event, plan_notices, random_hash, recipient, start, user};
use crate::test_database::Db;

on_both_databases![
    settings_change_writes_audit_entry_and_event,
    concurrent_seeds_have_one_winner,
    edit_with_duplicate_number_changes_nothing,
    changing_number_revokes_links,
    removed_recipient_loses_access,
    rejected_changes_are_not_audited,
    opening_link_during_number_change_leaves_no_access,
];

async fn settings_change_writes_audit_entry_and_event(db: Db) {
    let settings = NotificationSettings::default();
    let change = async |version| {
        let entry = db.audit_entry("settings.update");
        let event = event(&db, "settings_changed");
        let settings = &settings;
        let entry = &entry;
        let event = &event;
        let change =
            SettingsChange { settings, version, entry, event, now: db.now(), lease_until: db.in_s(30) };
        db.store.update_settings(&change).await.unwrap()
    };
    let saved: Vec<_> = join_all((0..6).map(|_| change(0))).await.into_iter().flatten().collect();
    assert_eq!(saved, [1]);
    assert_eq!((db.count("audit").await, db.count("outbox").await), (1, 1));
    assert_eq!(change(1).await, Some(2));
    assert_eq!((db.count("audit").await, db.count("outbox").await), (2, 2));
}

async fn concurrent_seeds_have_one_winner(db: Db) {
    let seed = async |number| {
        let settings = NotificationSettings { daily_cap_segments: number, ..Default::default() };
        let people = [recipient(&db, Owner, number), recipient(&db, Manager, 9)];
        db.store.seed_settings(&settings, &people, db.now()).await.unwrap().then_some(number)
    };
    let seeded: Vec<u32> = join_all((1..7).map(seed)).await.into_iter().flatten().collect();
    assert_eq!(seeded, [db.store.settings().await.unwrap().settings.daily_cap_segments]);
    let numbers: Vec<_> = db.store.recipients().await.unwrap().iter().map(|person| person.position).collect();
    assert_eq!(numbers, [i32::try_from(seeded[0]).unwrap(), 9]);
}

async fn edit_with_duplicate_number_changes_nothing(db: Db) {
    let person = recipient(&db, Owner, 1);
    let other = recipient(&db, Manager, 2);
    for person in [&person, &other] {
        assert!(db.store.add_recipient(person, &db.audit_entry("recipient.add")).await.unwrap());
    }
    let use_taken_number = |edited: &mut Recipient| {
        edited.name = "Changed".to_owned();
        edited.phone = person.phone.clone();
        db.audit_entry("recipient.update")
    };
    let edit = db.store.edit_recipient(other.id, &use_taken_number, db.now()).await.unwrap();
    assert_eq!(edit, RecipientEditOutcome::NumberTaken);
    assert_eq!(db.store.recipients().await.unwrap(), [person.clone(), other]);
    let unknown = recipient(&db, Manager, 3).id;
    let edit = db.store.edit_recipient(unknown, &use_taken_number, db.now()).await.unwrap();
    assert_eq!(edit, RecipientEditOutcome::NotFound);
    assert!(!db.store.add_recipient(&recipient(&db, Manager, 1), &db.audit_entry("x")).await.unwrap());
    assert_eq!(db.count("audit").await, 2);
}

async fn change_phone(db: &Db, person: &Recipient, number: u32) {
    let edit = |edited: &mut Recipient| {
        edited.phone = PhoneNumber::from_e164_stored(&format!("+1415556{number:04}")).unwrap();
        db.audit_entry("recipient.update")
    };
    let edit = db.store.edit_recipient(person.id, &edit, db.now()).await.unwrap();
    assert_matches!(edit, RecipientEditOutcome::Done(_));
}

async fn send_links(db: &Db, person: &Recipient, count: usize) -> Vec<TokenHash> {
    plan_notices(db, person, NEW_CHAT, count).await;
    let attempts = lease_due(db).await;
    attempts.iter().map(|attempt| link_token(attempt).hash()).collect()
}

async fn open(db: &Db, link: TokenHash, browser: TokenHash) -> OpenLinkOutcome {
    db.store.open_link(link, browser, db.now(), &|_, _| db.audit_entry("link.open")).await.unwrap()
}

async fn changing_number_revokes_links(db: Db) {
    let person = recipient(&db, Owner, 1);
    db.store.add_recipient(&person, &db.audit_entry("recipient.add")).await.unwrap();
    let links = send_links(&db, &person, 2).await;
    let browser = random_hash();
    assert_matches!(open(&db, links[0], browser).await, OpenLinkOutcome::Spent(_));
    assert_eq!(db.store.opened_chats(browser, db.now()).await.unwrap().len(), 1);
    assert_eq!(open(&db, links[0], random_hash()).await, OpenLinkOutcome::AlreadySpent);
    change_phone(&db, &person, 1).await;
    assert_eq!(open(&db, links[1], random_hash()).await, OpenLinkOutcome::Revoked);
    assert_eq!(db.store.opened_chats(browser, db.now()).await.unwrap(), []);
    assert_eq!(db.count("audit WHERE action = 'link.open'").await, 1);
}

async fn removed_recipient_loses_access(db: Db) {
    let person = recipient(&db, Owner, 1);
    db.store.add_recipient(&person, &db.audit_entry("recipient.add")).await.unwrap();
    let links = send_links(&db, &person, 2).await;
    open(&db, links[0], random_hash()).await;
    assert!(db.store.remove_recipient(person.id, &db.audit_entry("recipient.remove")).await.unwrap());
    assert_eq!(open(&db, links[1], random_hash()).await, OpenLinkOutcome::Revoked);
    assert_eq!(open(&db, random_hash(), random_hash()).await, OpenLinkOutcome::Unknown);
    assert_eq!(db.count("opened_chats").await, 0);
}

async fn rejected_changes_are_not_audited(db: Db) {
    let ann = user(&db, "ann@example.com");
    assert!(db.store.add_user(&ann, &db.audit_entry("user.add")).await.unwrap());
    assert!(!db.store.add_user(&user(&db, "ann@example.com"), &db.audit_entry("x")).await.unwrap());
    let unknown_recipient = recipient(&db, Owner, 1).id;
    assert!(!db.store.remove_recipient(unknown_recipient, &db.audit_entry("x")).await.unwrap());
    let change = async |chat, change| {
        db.store.change_conversation(chat, change, &db.audit_entry("conversation")).await.unwrap()
    };
    let unknown = start(&db, "never stored").conversation_id;
    assert_eq!(
        change(unknown, ConversationChange::Close { seen: None, request_rating: true }).await,
        ChangeOutcome::NotFound
    );
    let chat = create_chat(&db, "Hello").await.conversation_id;
    assert_matches!(change(chat, ConversationChange::Claim(ann.id)).await, ChangeOutcome::Done(_));
    let claim = ConversationChange::ClaimByLink(unknown_recipient);
    assert_eq!(change(chat, claim).await, ChangeOutcome::ClaimedBy(Assignee::User(ann.id)));
    let actions = db.query_strings("SELECT action AS value FROM audit ORDER BY id").await;
    assert_eq!(actions.len(), 2, "{actions:?}");
    assert!(!actions.contains(&"x".to_owned()));
}

async fn opening_link_during_number_change_leaves_no_access(db: Db) {
    let person = recipient(&db, Owner, 1);
    db.store.add_recipient(&person, &db.audit_entry("recipient.add")).await.unwrap();
    for number in 0..12 {
        let links = send_links(&db, &person, 3).await;
        let opened = join_all(links.iter().map(|link| open(&db, *link, random_hash())));
        let both = async { tokio::join!(opened, change_phone(&db, &person, number)) };
        let (uses, ()) =
            tokio::time::timeout(Duration::from_secs(30), both).await.expect("should not deadlock");
        assert!(
            uses.iter().all(|used| matches!(used, OpenLinkOutcome::Spent(_) | OpenLinkOutcome::Revoked)),
            "{uses:?}"
        );
        assert_eq!(db.count("opened_chats").await, 0, "no browser keeps access");
    }
}

#[tokio::test]
async fn saving_settings_survives_a_deadlock() {
    let db = Db::postgres().await;
    create_chat(&db, "First").await;
    db.advance_s(1);
    let lock = db.lock_conversation(create_chat(&db, "Second").await.conversation_id).await;
    let lock_in_reverse = async {
        let blocked = "pg_stat_activity WHERE wait_event_type = 'Lock' AND datname = current_database()";
        wait_until("the save waits", Duration::from_secs(20), async || db.count(blocked).await > 0).await;
        lock.finish("SET LOCAL deadlock_timeout = '1min'; UPDATE conversations SET name = 'Ada'").await;
    };
    let settings = NotificationSettings::default();
    let (saved, ()) = tokio::join!(db.save_settings(&settings, 0), lock_in_reverse);
    assert_eq!(saved, Some(1));
}
