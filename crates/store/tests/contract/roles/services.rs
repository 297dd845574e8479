//! Each service's store calls, run under its database role.

use std::collections::BTreeMap;
use std::time::Duration;

use deskbell_domain::conversations::Author;
use deskbell_domain::delivery::SendOutcome;
use deskbell_domain::notices::network::DailySecret;
use deskbell_domain::notices::reminders::added::AddedLook;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::recipient::RecipientRole::{Manager, Owner};
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ClientNoteId, DeadLetterId, EventId, NoteId, RecipientId};
use deskbell_store::model::conversation::{
    Assignee, Changed, ConversationChange, ConversationFilter, Replied,
};
use deskbell_store::model::delivery::DeliveryFilter;
use deskbell_store::model::event::DeadLetter;
use deskbell_store::model::inbound_sms::{SmsWish, TakenIn};
use deskbell_store::model::link::LinkUse;
use deskbell_store::model::note::{Note, NoteOutcome};
use deskbell_store::model::site::{SiteChange, WidgetLoad};
use deskbell_store::model::user::Session;
use deskbell_store::{RecipientEditOutcome, SettingsChange, StartConversation, Store, StoreOptions};

use super::{database, url_of};
use crate::claims::{SENDER, TWILIO, claimed, link_hash};
use crate::customers::noted;
use crate::db::{Db, START};
use crate::drafts::{
    NEW_CHAT, any_hash, append, append_again, created, delivery, event, planned, planned_many, recipient,
    repeated, reply, start, start_again, started, urgent_append, user,
};
use crate::inbound_sms::heed;
use crate::networks::emergency;
use crate::sms_answers;
use crate::transitions::{accepted, answer};

/// The database under a service's role, and a store with the owner's privileges.
pub(super) async fn seen_by(role: &str) -> (Db, Store) {
    let mut db = database().await;
    let service = as_seen_by(role, &db);
    let owner = std::mem::replace(&mut db.store, service);
    db.store.check_schema().await.unwrap();
    db.store.ping().await.unwrap();
    (db, owner)
}

pub(super) fn as_seen_by(role: &str, db: &Db) -> Store {
    Store::open(&StoreOptions::new(url_of(db, role))).unwrap()
}

async fn beats(db: &Db) {
    for _ in 0..2 {
        db.store.beat("test", db.now()).await.unwrap();
    }
    assert_eq!(db.store.heartbeats().await.unwrap(), [("test".to_owned(), db.now())]);
    db.store.time().await.unwrap();
}

async fn relays(db: &Db) {
    let store = &db.store;
    for event in store.take_outbox(db.in_s(60), db.in_s(90), 100).await.unwrap() {
        store.release_outbox(&[event.id], db.now()).await.unwrap();
        store.mark_published(&[event.id], db.now()).await.unwrap();
    }
    db.advance_s(600);
    assert!(store.republish_unrecorded(Duration::from_secs(60), db.now()).await.unwrap() > 0);
    store.forget_events(db.now(), db.now()).await.unwrap();
}

#[tokio::test]
async fn chat_api_can_do_its_work() {
    let (db, _) = seen_by("chat_api").await;
    let store = &db.store;
    assert_eq!(store.settings().await.unwrap().version, 0);
    let chat = StartConversation { unassigned_due_at: Some(db.in_s(60)), ..start(&db, "Hello") };
    created(store.start_conversation(chat.clone()).await);
    repeated(store.start_conversation(start_again(&db.clock, &chat)).await);
    let message = urgent_append(&db, &chat, "Help");
    created(store.append_message(message.clone()).await);
    repeated(store.append_message(append_again(&db, &message)).await);
    created(store.append_message(append(&db, &chat, "more")).await);
    assert!(store.visitor_may_read(chat.conversation_id, chat.token_hash).await.unwrap());
    assert_eq!(store.messages(chat.conversation_id, 0, 10).await.unwrap().messages.len(), 3);
    assert!(store.conversation(chat.conversation_id).await.unwrap().is_some());
    assert!(store.live_view(chat.conversation_id, chat.token_hash).await.unwrap().is_some());
    assert_eq!(store.live_views(&[chat.conversation_id]).await.unwrap().len(), 1);
    assert!(store.mark_seen(chat.conversation_id, Author::Visitor, 1).await.unwrap());
    for _ in 0..2 {
        store.set_visitors_online_until(&[chat.conversation_id], db.in_s(60)).await.unwrap();
    }
    assert_eq!(store.visitors_online_until(&[chat.conversation_id]).await.unwrap().len(), 1);
    assert_eq!(store.first_answers(db.now(), 10).await.unwrap(), []);
    store.epoch().await.unwrap();
    beats(&db).await;
    assert_eq!(store.site_section().await.unwrap().1, 0);
    for _ in 0..2 {
        let origin = "https://www.example.com".parse().unwrap();
        store.note_installation(&WidgetLoad { origin, allowed: true, at: db.now() }).await.unwrap();
    }
    store.daily_secret(db.in_s(60), DailySecret::from_bytes(&[7; 32]).unwrap()).await.unwrap();
    let emergency = emergency(&db, 7);
    store.count_emergency(&emergency).await.unwrap();
    assert_eq!(store.discount_emergency(emergency.message_id).await.unwrap(), 2);
    db.advance_s(60);
    let raised = store
        .look_at_waits(db.now(), db.in_s(30), 10, &|_| (Some(event(&db, "unassigned_chat")), None))
        .await
        .unwrap();
    assert_eq!(raised.len(), 1);
    created(store.append_message(append(&db, &chat, "Hello?")).await);
    let told = |_: &_| (Some(event(&db, "customer_reply")), AddedLook::default());
    assert_eq!(store.look_at_added(db.now(), db.in_s(30), 10, &told).await.unwrap().len(), 1);
    relays(&db).await;
}

#[tokio::test]
async fn sms_notifier_can_do_its_work() {
    let (db, owner) = seen_by("sms_notifier").await;
    let store = &db.store;
    let person = recipient(&db, Owner, 1);
    owner.add_recipient(&person, &db.entry("recipient.add")).await.unwrap();
    let event_id = EventId::mint(&db.clock);
    planned(&db, vec![delivery(&db, event_id, &person, NEW_CHAT)]).await;
    planned_many(&db, &person, NEW_CHAT, 3).await;
    assert!(store.next_due_at(db.now(), false).await.unwrap().is_some());
    beats(&db).await;
    let attempts = claimed(&db).await;
    assert_eq!(attempts.len(), 4);
    let [taken, unclear, refused, lost] = [0, 1, 2, 3].map(|number: usize| attempts[number].attempt_id);
    let opted_out = deskbell_domain::delivery::Rejection::OptedOut;
    let changes = [
        accepted(&db, taken),
        answer(&db, unclear, SendOutcome::Ambiguous),
        answer(&db, refused, SendOutcome::Rejected { code: Some(21_610), rejection: opted_out }),
    ];
    store.apply(SENDER, &changes).await.unwrap();
    db.advance_s(30);
    assert_eq!(store.lost_attempts(db.now(), 10).await.unwrap(), [lost]);
    assert_eq!(store.take_ambiguous(TWILIO, db.now(), db.in_s(10), 10).await.unwrap().len(), 1);
    let unconfirmed = store.take_unconfirmed(TWILIO, db.in_s(9_999), &|_| None, 10).await.unwrap();
    assert_eq!(unconfirmed.len(), 1);
    assert!(store.attempt(taken).await.unwrap().is_some());
    assert_eq!(store.notice_health(db.now()).await.unwrap().unsettled, 2);
    store.budget(SENDER).await.unwrap();
    assert_eq!(heed(&db, store, &person, "SM1", SmsWish::Stop).await, TakenIn::Heeded);
    store.tell_of_unreachable(db.now(), &|_, _, _| Vec::new()).await.unwrap();
    assert_eq!(heed(&db, store, &person, "SM2", SmsWish::Start).await, TakenIn::Heeded);
    store.add_dead_letter("notifier", &dead_letter(&db)).await.unwrap();
    for is_new in [true, false] {
        assert_eq!(sms_answers::keep(&db, store, &person, "SM3", "On my way").await, is_new);
    }
    assert!(store.inbound_sms_noted_since().await.unwrap().is_some());
    db.clock.set(START.minus(Duration::from_secs(3_600)));
    assert!(store.look_again(db.now()).await.unwrap() > 0, "the clock was ahead");
}

#[tokio::test]
async fn admin_api_brings_answers_by_sms_to_customers() {
    let (mut db, owner) = seen_by("admin_api").await;
    let as_admin = std::mem::replace(&mut db.store, owner);
    let (person, _) = sms_answers::told(&db).await;
    for (sid, body) in [("SM1", "1"), ("SM2", "On my way")] {
        sms_answers::keep(&db, &db.store, &person, sid, body).await;
    }
    let sids = as_admin.new_sms_answers(10).await.unwrap();
    for sid in &sids {
        assert!(sms_answers::settle(&db, &as_admin, sid).await.is_some());
    }
    as_admin.forget_sms_answers(db.in_s(1)).await.unwrap();
    as_admin.forget_inbound_sms(db.in_s(1)).await.unwrap();
    // A second customer adds a question to the recipient, and the reply to it.
    sms_answers::told_of_another(&db, &person).await;
    for (sid, body) in [("SM3", "On my way"), ("SM4", "1")] {
        sms_answers::keep(&db, &db.store, &person, sid, body).await;
        assert!(sms_answers::settle(&db, &as_admin, sid).await.is_some());
    }
}

#[tokio::test]
async fn admin_api_keeps_what_agents_write_for_each_other() {
    let (mut db, owner) = seen_by("admin_api").await;
    let as_admin = std::mem::replace(&mut db.store, owner);
    let chat = started(&db, "Hello").await;
    db.store = as_admin;
    let (store, agent) = (&db.store, user(&db, "ann@example.com").id);
    let note = Note {
        id: NoteId::mint(&db.clock),
        conversation_id: chat.conversation_id,
        client_note_id: ClientNoteId::mint(&db.clock),
        author_id: agent,
        body: "Knows us".to_owned(),
        created_at: db.now(),
    };
    assert!(matches!(store.add_note(&note).await.unwrap(), NoteOutcome::Created(_)));
    assert!(matches!(store.add_note(&note).await.unwrap(), NoteOutcome::Repeated(_)));
    assert_eq!(store.notes(chat.conversation_id, 10).await.unwrap(), [note]);
    let replies = store.quick_replies().await.unwrap();
    let changed =
        store.change_quick_replies(&replies.replies, replies.version, &db.entry("test")).await.unwrap();
    assert_eq!(changed, Some(replies.version + 1));
    store.set_away(agent, Some(db.now())).await.unwrap();
    store.colleagues(10).await.unwrap();
}

fn dead_letter(db: &Db) -> DeadLetter {
    DeadLetter {
        id: DeadLetterId::mint(&db.clock),
        received_at: db.now(),
        event_id: Some(EventId::mint(&db.clock)),
        name: "new_chat".to_owned(),
        reason: "unreadable".to_owned(),
        payload: vec![1],
        replayed_at: None,
    }
}

#[tokio::test]
async fn admin_api_can_do_its_work_on_chats() {
    let (mut db, owner) = seen_by("admin_api").await;
    let as_admin = std::mem::replace(&mut db.store, owner);
    let chat = started(&db, "Hello").await;
    let owner = std::mem::replace(&mut db.store, as_admin);
    let store = &db.store;
    assert!(matches!(store.reply(&reply(&db, &chat, None, "Hi")).await.unwrap(), Replied::Created(_)));
    let search = ConversationFilter { text: Some("x".to_owned()), ..Default::default() };
    assert_eq!(store.conversations(&search, 10).await.unwrap(), []);
    assert_eq!(store.conversations(&ConversationFilter::default(), 10).await.unwrap().len(), 1);
    assert_eq!(store.messages(chat.conversation_id, 0, 10).await.unwrap().messages.len(), 2);
    assert!(!store.mark_seen(chat.conversation_id, Author::Agent, 2).await.unwrap(), "the answer did");
    let agent = user(&db, "ann@example.com").id;
    assert_eq!(store.previews(&[chat.conversation_id]).await.unwrap().len(), 1);
    assert_eq!(store.conversations_of(&[chat.conversation_id]).await.unwrap().len(), 1);
    assert_eq!(store.conversation_counts(agent).await.unwrap().answered, 1);
    for change in [
        ConversationChange::ClaimByLink(RecipientId::mint(&db.clock)),
        ConversationChange::Assign(Assignee::User(agent)),
        ConversationChange::Release,
        ConversationChange::Close { seen: None },
        ConversationChange::Reopen,
    ] {
        let changed =
            store.change_conversation(chat.conversation_id, change, &db.entry("test")).await.unwrap();
        assert!(matches!(changed, Changed::Done(_)), "{change:?}");
    }
    assert_eq!(store.deliveries_of_conversation(chat.conversation_id, 10).await.unwrap(), []);
    let raised = event(&db, "test_notification");
    store.write_event(&raised, &db.entry("test"), db.now()).await.unwrap();
    assert!(!store.write_event_once(&raised, &db.entry("test"), db.now()).await.unwrap());
    store.write_audit(&db.entry("test")).await.unwrap();
    assert_eq!(store.visitors_online_until(&[chat.conversation_id]).await.unwrap().len(), 0);
    assert_eq!(store.forget_presence(db.now()).await.unwrap(), 0);
    assert_eq!(store.forget_daily_secrets(db.now()).await.unwrap(), 0);
    assert_eq!(store.forget_emergencies(db.now()).await.unwrap(), 0);
    assert!(store.event_name(raised.id).await.unwrap().is_some());
    owner.add_dead_letter("notifier", &dead_letter(&db)).await.unwrap();
    let [message] = <[_; 1]>::try_from(store.dead_letters(10).await.unwrap()).unwrap();
    assert!(store.dead_letter(message.id).await.unwrap().is_some());
    assert!(store.replay(&message, &event(&db, "new_chat"), &db.entry("test")).await.unwrap());
    relays(&db).await;
    store.forget_replayed(db.in_s(1)).await.unwrap();
    assert_eq!(store.forget_conversations(db.in_s(1)).await.unwrap(), 1);
    noted(store).await;
    db.store = owner;
    let other = started(&db, "Hello").await;
    db.store = as_seen_by("admin_api", &db);
    let erased = db.store.erase_conversations(&[other.conversation_id], db.now(), &db.entry("test")).await;
    assert_eq!(erased.unwrap(), 1);
}

#[tokio::test]
async fn admin_api_can_do_its_work_on_settings_and_people() {
    let (db, _) = seen_by("admin_api").await;
    let store = &db.store;
    let settings = NotificationSettings::default();
    let (person, other) = (recipient(&db, Owner, 1), recipient(&db, Manager, 2));
    assert!(store.seed(&settings, std::slice::from_ref(&person), db.now()).await.unwrap());
    let (entry_line, told) = (db.entry("test"), event(&db, "settings_changed"));
    let change = SettingsChange {
        settings: &settings,
        version: 1,
        entry: &entry_line,
        event: &told,
        now: db.now(),
        lease_until: db.now(),
    };
    assert_eq!(store.change_settings(&change).await.unwrap(), Some(2));
    let known = store.site().await.unwrap();
    let (line, told) = (db.entry("test"), event(&db, "settings_changed"));
    let change = SiteChange {
        business_name: "Bright Homes",
        site: &known.site,
        version: known.version,
        entry: &line,
        event: &told,
        lease_until: db.now(),
    };
    assert!(store.change_site(&change).await.unwrap().is_some());
    assert_eq!(store.installations().await.unwrap(), []);
    assert!(store.add_recipient(&other, &db.entry("test")).await.unwrap());
    let order = [other.id, person.id];
    assert!(store.order_recipients(&order, &db.entry("test")).await.unwrap().is_some());
    let renumber = |edited: &mut Recipient| {
        edited.phone = recipient(&db, Manager, 3).phone;
        db.entry("test")
    };
    let edited = store.edit_recipient(other.id, &renumber, db.now()).await.unwrap();
    assert!(matches!(edited, RecipientEditOutcome::Done(_)));
    assert!(store.remove_recipient(other.id, &db.entry("test")).await.unwrap());
    assert_eq!(store.recipients().await.unwrap(), [person]);

    let ann = user(&db, "ann@example.com");
    assert!(store.add_user(&ann, &db.entry("test")).await.unwrap());
    let token = any_hash();
    let session =
        Session { user_id: ann.id, created_at: db.now(), expires_at: db.in_s(60), confirmed_at: None };
    store.add_session(token, &session, &db.entry("test")).await.unwrap();
    store.extend_session(token, db.in_s(120)).await.unwrap();
    store.confirm_session(token, db.now()).await.unwrap();
    assert!(store.browser_key(ann.id).await.unwrap().is_some());
    beats(&db).await;
    assert!(store.session(token, db.now()).await.unwrap().is_some());
    assert!(store.end_session_of(ann.id, token, &db.entry("test")).await.unwrap());
    store.change_password(&ann, "$argon2id$new", &db.entry("test")).await.unwrap();
    store.end_session(token).await.unwrap();
    store.forget_sessions(db.now()).await.unwrap();
    assert_eq!((store.count_users().await.unwrap(), store.users(10).await.unwrap().len()), (1, 1));
    assert!(store.user(ann.id).await.unwrap().is_some());
    assert!(store.user_by_email(&ann.email).await.unwrap().is_some());
    assert!(!store.audit_log(None, 10).await.unwrap().is_empty());
    assert!(!store.audit_of("everything", 10).await.unwrap().is_empty());
    store.forget_audit(db.now()).await.unwrap();
}

#[tokio::test]
async fn admin_api_can_do_its_work_on_notices_and_links() {
    let (mut db, owner) = seen_by("admin_api").await;
    let as_admin = std::mem::replace(&mut db.store, owner);
    let person = recipient(&db, Owner, 1);
    db.store.add_recipient(&person, &db.entry("recipient.add")).await.unwrap();
    planned_many(&db, &person, NEW_CHAT, 2).await;
    let attempts = claimed(&db).await;
    let changes: Vec<_> = attempts.iter().map(|attempt| accepted(&db, attempt.attempt_id)).collect();
    db.store.apply(SENDER, &changes).await.unwrap();
    db.store = as_admin;
    let store = &db.store;
    let deliveries = store.deliveries(&DeliveryFilter::default(), 10).await.unwrap();
    assert_eq!(store.attempts_of(&deliveries).await.unwrap().len(), 2);
    let today = db.now().utc_day();
    let settings = store.settings().await.unwrap().settings;
    let segments = store.segments_by_day(today, None, &settings).await.unwrap();
    assert_eq!(segments, BTreeMap::from([(today, 2)]));
    assert_eq!(store.deliveries_of_event(deliveries[0].event_id, 10).await.unwrap().len(), 1);
    assert_eq!(store.notice_health(db.now()).await.unwrap().unsettled, 0);
    assert_eq!(store.oldest_unrecorded(db.now()).await.unwrap(), None);
    assert!(!store.acknowledge_delivery(deliveries[0].id, db.now(), &db.entry("test")).await.unwrap());

    let link = TokenHash::from_bytes(link_hash(&attempts[0].delivery));
    let chat = attempts[0].delivery.conversation_id.unwrap();
    assert!(store.peek_link(link).await.unwrap().is_some());
    let browser = any_hash();
    let opened = store.open_link(link, browser, db.now(), &|_, _| db.entry("test")).await.unwrap();
    assert!(matches!(opened, LinkUse::Spent(_)), "{opened:?}");
    assert_eq!(store.opened_chats(browser, db.now()).await.unwrap().len(), 1);
    assert!(store.opened_chat(browser, chat, db.now()).await.unwrap().is_some());
    assert_eq!(store.revoke_links(chat, &db.entry("test")).await.unwrap(), 1);
    assert_eq!(store.forget_links(db.in_s(9_999)).await.unwrap(), 2);
    assert_eq!(store.forget_deliveries(db.in_s(1)).await.unwrap(), 2);
}
