//! Matching conversations to one customer, however the address or number was typed.

use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_store::model::conversation::Contact;
use deskbell_store::{SettingsChange, StartConversation, Store};

use crate::fixtures::{event, expect_created, start};
use crate::test_database::Db;

on_both_databases![chats_match_by_email_or_phone, country_change_reindexes_national_numbers,];

async fn start_with_contact(db: &Db, email: Option<&str>, phone: Option<&str>) -> StartConversation {
    let mut chat = start(db, "Hello");
    chat.visitor.email = email.map(str::to_owned);
    chat.visitor.phone = phone.map(str::to_owned);
    expect_created(db.store.start_conversation(chat.clone()).await);
    db.advance_s(1);
    chat
}

/// Normalizes pending contacts, just enough for these tests, and returns the count.
pub(crate) async fn index_contacts(store: &Store) -> usize {
    let unknown = store.unindexed_customers(100).await.unwrap();
    let normalize = |text: String| text.to_lowercase().replace([' ', '-'], "");
    let known: Vec<Contact> = unknown
        .into_iter()
        .map(|contact| Contact {
            email: contact.email.map(normalize),
            phone: contact.phone.map(normalize).filter(|phone| phone.starts_with('+')),
            ..contact
        })
        .collect();
    store.index_customers(&known).await.unwrap();
    known.len()
}

async fn chats_match_by_email_or_phone(db: Db) {
    let ada = start_with_contact(&db, Some("Ada@example.com"), None).await;
    let at_work = start_with_contact(&db, Some("ada@EXAMPLE.com"), Some("+1 415 555 0199")).await;
    let ben = start_with_contact(&db, Some("ben@example.com"), Some("ask next door")).await;
    let anonymous = start_with_contact(&db, None, None).await;
    assert_eq!(index_contacts(&db.store).await, 3, "chats without contact details are skipped");
    assert_eq!(index_contacts(&db.store).await, 0);
    let called = start_with_contact(&db, None, Some("+1-415-555-0199")).await;
    assert_eq!(index_contacts(&db.store).await, 1);

    let others = async |chat: &StartConversation, email: Option<&str>, phone: Option<&str>| {
        let email = email.map(str::to_owned);
        let phone = phone.map(str::to_owned);
        let contact = Contact { conversation_id: chat.conversation_id, email, phone };
        let others = db.store.related_conversations(&contact, 10).await.unwrap();
        others.into_iter().map(|other| other.id).collect::<Vec<_>>()
    };
    let email = Some("ada@example.com");
    let phone = Some("+14155550199");
    assert_eq!(others(&ada, email, None).await, [at_work.conversation_id]);
    assert_eq!(others(&at_work, email, phone).await, [called.conversation_id, ada.conversation_id]);
    assert_eq!(others(&ben, Some("ben@example.com"), None).await, []);
    assert_eq!(others(&anonymous, None, None).await, [], "missing contact details never match");
}

async fn country_change_reindexes_national_numbers(db: Db) {
    start_with_contact(&db, None, Some("0199 555")).await;
    start_with_contact(&db, None, Some("+1 415 555 0199")).await;
    assert_eq!(index_contacts(&db.store).await, 2);
    let set_country = async |country| {
        let known = db.store.settings().await.unwrap();
        let settings = NotificationSettings { country: Some(country), ..known.settings };
        let entry = db.audit_entry("settings.update");
        let event = event(&db, "settings_changed");
        let change = SettingsChange {
            settings: &settings,
            version: known.version,
            entry: &entry,
            event: &event,
            now: db.now(),
            lease_until: db.in_s(30),
        };
        db.store.update_settings(&change).await.unwrap().unwrap();
        index_contacts(&db.store).await
    };
    let germany: Country = "DE".parse().unwrap();
    assert_eq!(set_country(germany).await, 1);
    assert_eq!(set_country(germany).await, 0, "nothing has changed");
}
