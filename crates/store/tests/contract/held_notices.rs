//! Deferred notices use the state at send time, not at planning time.

use std::time::Duration;

use deskbell_domain::company::opening_hours::QuietHours;
use deskbell_domain::delivery::{DeliveryReason, DeliveryState, NewDelivery, SendOutcome};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::recipient::RecipientRole::Owner;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ConversationId, EventId};
use deskbell_store::StartConversation;
use deskbell_store::model::conversation::ConversationChange;
use deskbell_store::model::delivery::DeliveryFilter;
use deskbell_store::model::link::LinkUse;
use serde_json::json;

use crate::claims::{Ask, SENDER, claimed, link_hash, stored};
use crate::db::Db;
use crate::drafts::{
    NEW_CHAT, URGENT_CHAT, any_hash, delivery, planned, planned_many, recipient, reply, started,
};
use crate::reconcile::not_found;
use crate::transitions::{accepted, answer, applied};

on_both_databases![
    a_customer_who_was_answered_is_not_told_of,
    a_text_that_may_have_arrived_does_not_count_as_not_sent,
    the_number_of_today_is_texted,
    whoever_left_the_list_is_not_texted,
    nobody_is_texted_once_texting_is_off,
    quiet_hours_that_are_over_hold_nothing_back,
    a_text_does_not_wait_out_the_night_for_somebody_who_was_removed,
    the_latest_about_a_chat_stands_for_the_others,
    what_was_sent_meanwhile_stands_for_what_had_to_wait,
    what_was_held_back_for_somebody_is_one_text,
    a_summary_that_is_sent_once_more_tells_of_whoever_waits_then,
    who_shared_a_text_that_failed_is_told_of_even_if_there_is_no_time_at_first,
    an_emergency_has_a_text_of_its_own,
    a_flood_of_chats_is_a_text_every_two_minutes,
    who_says_the_same_as_others_takes_no_room,
    more_chats_of_one_moment_than_there_is_room_for_are_one_text,
    what_a_flood_held_back_wakes_nobody,
];

/// Plans notices to the owner about one chat, due in a minute.
async fn held(db: &Db, owner: &Recipient, chat: &StartConversation, kinds: &[NoticeKind]) {
    for kind in kinds {
        let planned_one = NewDelivery {
            conversation_id: Some(chat.conversation_id),
            due_at: db.in_s(60),
            ..delivery(db, EventId::mint(&db.clock), owner, *kind)
        };
        planned(db, vec![planned_one]).await;
        db.advance_s(1);
    }
}

/// Why a conversation's notices were suppressed, oldest first.
async fn reasons(db: &Db, chat: ConversationId) -> Vec<Option<DeliveryReason>> {
    let filter = DeliveryFilter {
        conversation_id: Some(chat),
        states: vec![DeliveryState::Suppressed],
        ..DeliveryFilter::default()
    };
    let found = db.store.deliveries(&filter, 10).await.unwrap();
    found.into_iter().rev().map(|delivery| delivery.reason).collect()
}

async fn a_customer_who_was_answered_is_not_told_of(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let (answered, waiting) = (started(&db, "Hello").await, started(&db, "Hello").await);
    for chat in [&answered, &waiting] {
        held(&db, &owner, chat, &[NEW_CHAT]).await;
    }
    db.store.reply(&reply(&db, &answered, None, "On our way")).await.unwrap();
    db.advance_s(60);
    let sent: Vec<_> = claimed(&db).await.iter().map(|attempt| attempt.delivery.conversation_id).collect();
    assert_eq!(sent, [Some(waiting.conversation_id)]);
    assert_eq!(reasons(&db, answered.conversation_id).await, [Some(DeliveryReason::Answered)]);
}

async fn a_text_that_may_have_arrived_does_not_count_as_not_sent(db: Db) {
    let (owner, chat) = (recipient(&db, Owner, 1), started(&db, "Hello").await);
    held(&db, &owner, &chat, &[URGENT_CHAT]).await;
    db.advance_s(60);
    let [first] = <[_; 1]>::try_from(claimed(&db).await).unwrap();
    applied(&db, answer(&db, first.attempt_id, SendOutcome::Ambiguous)).await;
    assert_eq!(applied(&db, not_found(&db, first.attempt_id)).await, DeliveryState::Ready);
    db.store.reply(&reply(&db, &chat, None, "On our way")).await.unwrap();

    assert!(claimed(&db).await.is_empty(), "customer is no longer waiting");
    let ended = stored(&db, &first).await;
    assert_eq!((ended.state, ended.reason), (DeliveryState::Unknown, Some(DeliveryReason::Answered)));
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().unknown, 0, "delivery needs no review");
}

async fn the_number_of_today_is_texted(db: Db) {
    let (owner, chat) = (recipient(&db, Owner, 1), started(&db, "Hello").await);
    held(&db, &owner, &chat, &[NEW_CHAT]).await;
    let correct = |person: &mut Recipient| {
        person.phone = PhoneNumber::from_e164_stored("+14155559999").unwrap();
        db.entry("recipient.update")
    };
    db.store.edit_recipient(owner.id, &correct, db.now()).await.unwrap();
    db.advance_s(60);
    let [attempt] = <[_; 1]>::try_from(claimed(&db).await).unwrap();
    assert_eq!(attempt.delivery.phone, "+14155559999");
    let (_, stored) = db.store.attempt(attempt.attempt_id).await.unwrap().unwrap();
    assert_eq!(stored.phone, "+14155559999", "delivery log shows the new number");
}

async fn whoever_left_the_list_is_not_texted(db: Db) {
    let (owner, chat) = (recipient(&db, Owner, 1), started(&db, "Hello").await);
    held(&db, &owner, &chat, &[URGENT_CHAT]).await;
    db.store.remove_recipient(owner.id, &db.entry("recipient.remove")).await.unwrap();
    db.advance_s(60);
    assert_eq!(claimed(&db).await, []);
    assert_eq!(reasons(&db, chat.conversation_id).await, [Some(DeliveryReason::RecipientRemoved)]);
}

async fn nobody_is_texted_once_texting_is_off(db: Db) {
    let (owner, chat) = (recipient(&db, Owner, 1), started(&db, "Hello").await);
    held(&db, &owner, &chat, &[NEW_CHAT]).await;
    let off = NotificationSettings { enabled: false, ..NotificationSettings::default() };
    db.save_settings(&off, 0).await.unwrap();
    db.advance_s(60);
    assert_eq!(claimed(&db).await, []);
    assert_eq!(reasons(&db, chat.conversation_id).await, [Some(DeliveryReason::SwitchedOff)]);
}

async fn the_latest_about_a_chat_stands_for_the_others(db: Db) {
    let (owner, chat) = (recipient(&db, Owner, 1), started(&db, "Hello").await);
    held(&db, &owner, &chat, &[URGENT_CHAT, NEW_CHAT, NEW_CHAT]).await;
    db.advance_s(60);
    let sent: Vec<_> = claimed(&db).await.iter().map(|attempt| attempt.delivery.kind).collect();
    assert_eq!(sent, [URGENT_CHAT, NEW_CHAT], "urgent notice isn't superseded");
    assert_eq!(reasons(&db, chat.conversation_id).await, [Some(DeliveryReason::Overtaken)]);
}

fn always_quiet() -> Option<QuietHours> {
    let days = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
    let all_day = days.map(|day| (day.to_owned(), json!([{ "from": "00:00", "to": "23:59" }])));
    let weekly: serde_json::Map<_, _> = all_day.into_iter().collect();
    serde_json::from_value(json!({ "time_zone": "UTC", "weekly": weekly })).unwrap()
}

async fn quiet_hours_that_are_over_hold_nothing_back(db: Db) {
    let quiet = NotificationSettings { quiet_hours: always_quiet(), ..NotificationSettings::default() };
    db.save_settings(&quiet, 0).await.unwrap();
    let (owner, chat) = (recipient(&db, Owner, 1), started(&db, "Hello").await);
    held(&db, &owner, &chat, &[NEW_CHAT]).await;
    let sent_after_a_look = async || {
        db.advance_s(1);
        db.store.reschedule(db.now()).await.unwrap();
        claimed(&db).await.len()
    };
    assert_eq!(sent_after_a_look().await, 0);

    db.save_settings(&NotificationSettings { daily_cap_segments: 400, ..quiet }, 1).await.unwrap();
    assert_eq!(sent_after_a_look().await, 0, "quiet hours still apply");

    let sleeps_on_sundays = |person: &mut Recipient| {
        let weekly = json!({ "sunday": [{ "from": "08:00", "to": "12:00" }] });
        person.quiet_hours = serde_json::from_value(json!({ "time_zone": "UTC", "weekly": weekly })).unwrap();
        db.entry("recipient.update")
    };
    db.store.edit_recipient(owner.id, &sleeps_on_sundays, db.now()).await.unwrap();
    assert_eq!(sent_after_a_look().await, 1);
}

async fn a_text_does_not_wait_out_the_night_for_somebody_who_was_removed(db: Db) {
    let quiet = NotificationSettings { quiet_hours: always_quiet(), ..NotificationSettings::default() };
    db.save_settings(&quiet, 0).await.unwrap();
    let (owner, chat) = (recipient(&db, Owner, 1), started(&db, "Hello").await);
    held(&db, &owner, &chat, &[NEW_CHAT]).await;
    db.advance_s(600);
    assert_eq!(claimed(&db).await, []);

    db.store.remove_recipient(owner.id, &db.entry("recipient.remove")).await.unwrap();
    db.store.reschedule(db.now()).await.unwrap();
    assert_eq!(claimed(&db).await, []);
    assert_eq!(reasons(&db, chat.conversation_id).await, [Some(DeliveryReason::RecipientRemoved)]);
}

/// Three customers whose notices were held back overnight and are now due.
async fn three_at_night(db: &Db, owner: &Recipient) -> [StartConversation; 3] {
    let chats = [started(db, "One").await, started(db, "Two").await, started(db, "Three").await];
    for chat in &chats {
        let planned_one = NewDelivery {
            conversation_id: Some(chat.conversation_id),
            due_at: db.in_s(3_600),
            ..delivery(db, EventId::mint(&db.clock), owner, NEW_CHAT)
        };
        planned(db, vec![planned_one]).await;
    }
    db.advance_s(3_600);
    chats
}

async fn what_was_sent_meanwhile_stands_for_what_had_to_wait(db: Db) {
    let (owner, chat) = (recipient(&db, Owner, 1), started(&db, "Hello").await);
    held(&db, &owner, &chat, &[NEW_CHAT]).await;
    let at_once = NewDelivery {
        conversation_id: Some(chat.conversation_id),
        ..delivery(&db, EventId::mint(&db.clock), &owner, NEW_CHAT)
    };
    planned(&db, vec![at_once]).await;
    let [sent] = <[_; 1]>::try_from(claimed(&db).await).unwrap();
    db.store.apply(SENDER, &[accepted(&db, sent.attempt_id)]).await.unwrap();
    db.advance_s(60);
    assert_eq!(claimed(&db).await, [], "recipient was already notified");
    assert_eq!(reasons(&db, chat.conversation_id).await, [Some(DeliveryReason::Overtaken)]);
}

async fn what_was_held_back_for_somebody_is_one_text(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chats = three_at_night(&db, &owner).await;
    // One at a time, since a claim's limit may fall anywhere.
    let claim = Ask { limit: 1, ..Ask::default() }.of(&db, &db.store).await;
    let [attempt] = <[_; 1]>::try_from(claim.attempts).unwrap();
    assert_eq!(attempt.body, "To Person 1 of 3");
    assert_eq!(claimed(&db).await, [], "nothing is left for a second text");
    let told: i64 = db.count("deliveries WHERE state = 'suppressed' AND reason = 'overtaken'").await;
    assert_eq!(told, 2);

    let (token, browser) = (TokenHash::from_bytes(link_hash(&attempt.delivery)), any_hash());
    let used = db.store.open_link(token, browser, db.now(), &|_, _| db.entry("link.open")).await.unwrap();
    assert!(matches!(used, LinkUse::Spent(_)), "{used:?}");
    for chat in &chats {
        let opened = db.store.opened_chat(browser, chat.conversation_id, db.now()).await.unwrap();
        assert!(opened.is_some(), "link opens every bundled chat");
    }
}

async fn a_summary_that_is_sent_once_more_tells_of_whoever_waits_then(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chats = three_at_night(&db, &owner).await;
    let [attempt] = <[_; 1]>::try_from(claimed(&db).await).unwrap();
    let not_sent = answer(&db, attempt.attempt_id, SendOutcome::NotSent);
    db.store.apply(SENDER, &[not_sent]).await.unwrap();
    let first = attempt.delivery.conversation_id;
    let answered = chats.iter().find(|chat| Some(chat.conversation_id) == first).unwrap();
    db.store.reply(&reply(&db, answered, None, "On our way")).await.unwrap();
    db.advance_s(600);
    let [again] = <[_; 1]>::try_from(claimed(&db).await).unwrap();
    assert_eq!(again.body, "To Person 1 of 2");
    assert_ne!(again.delivery.conversation_id, first);
}

async fn who_shared_a_text_that_failed_is_told_of_even_if_there_is_no_time_at_first(db: Db) {
    let owners = [recipient(&db, Owner, 1), recipient(&db, Owner, 2)];
    for owner in &owners {
        three_at_night(&db, owner).await;
    }
    let failed = claimed(&db).await;
    assert_eq!(failed.len(), 2);
    for attempt in failed {
        let not_sent = answer(&db, attempt.attempt_id, SendOutcome::NotSent);
        db.store.apply(SENDER, &[not_sent]).await.unwrap();
        // Closing makes the notice that carried the bundle obsolete.
        let close = ConversationChange::Close { seen: None, asks: true };
        let chat = attempt.delivery.conversation_id.unwrap();
        db.store.change_conversation(chat, close, &db.entry("conversation.close")).await.unwrap();
    }
    db.advance_s(600);
    let mut told = Vec::new();
    for _ in 0..3 {
        let ask = Ask { segment_time: Duration::from_secs(1), ..Ask::default() };
        told.extend(ask.of(&db, &db.store).await.attempts.into_iter().map(|attempt| attempt.body));
        db.advance_s(5);
    }
    told.sort_unstable();
    assert_eq!(told, ["To Person 1 of 2", "To Person 2 of 2"]);
}

async fn an_emergency_has_a_text_of_its_own(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let leak = started(&db, "Gas leak").await;
    three_at_night(&db, &owner).await;
    let urgent = NewDelivery {
        conversation_id: Some(leak.conversation_id),
        ..delivery(&db, EventId::mint(&db.clock), &owner, URGENT_CHAT)
    };
    planned(&db, vec![urgent]).await;
    let bodies: Vec<String> = claimed(&db).await.into_iter().map(|attempt| attempt.body).collect();
    assert_eq!(bodies, ["To Person 1", "To Person 1 of 3"]);
}

/// Claims what is due, with a flood limit of three texts per phone.
async fn bodies(db: &Db) -> Vec<String> {
    let claim = Ask { texts_max: 3, ..Ask::default() }.of(db, &db.store).await;
    claim.attempts.into_iter().map(|attempt| attempt.body).collect()
}

async fn a_flood_of_chats_is_a_text_every_two_minutes(db: Db) {
    let (owner, manager) = (recipient(&db, Owner, 1), recipient(&db, Owner, 2));
    let mut sent = Vec::new();
    for _ in 0..5 {
        planned_many(&db, &owner, NEW_CHAT, 1).await;
        sent.push(bodies(&db).await.len());
    }
    assert_eq!(sent, [1, 1, 1, 0, 0]);
    db.advance_s(1);
    assert_eq!(bodies(&db).await, ["To Person 1 of 2"]);
    planned_many(&db, &owner, NEW_CHAT, 1).await;
    planned_many(&db, &owner, URGENT_CHAT, 1).await;
    planned_many(&db, &manager, NEW_CHAT, 1).await;
    assert_eq!(
        bodies(&db).await,
        ["To Person 1", "To Person 2"],
        "urgent notices and other recipients aren't throttled"
    );
    db.advance_s(119);
    planned_many(&db, &owner, NEW_CHAT, 1).await;
    assert_eq!(bodies(&db).await, [""; 0]);
    db.advance_s(1);
    assert_eq!(bodies(&db).await, ["To Person 1 of 2"]);
}

async fn who_says_the_same_as_others_takes_no_room(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let advertisement = async |words: &str| {
        let mut ad = delivery(&db, EventId::mint(&db.clock), &owner, NEW_CHAT);
        words.clone_into(&mut ad.facts.preview);
        planned(&db, vec![ad]).await;
        bodies(&db).await.len()
    };
    assert_eq!(advertisement("Cheap ads!").await, 1);
    for words in ["cheap ads", "CHEAP ADS", "Cheap  ads..."] {
        assert_eq!(advertisement(words).await, 0, "{words}");
    }
    planned_many(&db, &owner, NEW_CHAT, 2).await;
    assert_eq!(bodies(&db).await, ["To Person 1"; 2]);
    db.advance_s(1);
    assert_eq!(bodies(&db).await, ["To Person 1 of 3"]);
}

async fn more_chats_of_one_moment_than_there_is_room_for_are_one_text(db: Db) {
    planned_many(&db, &recipient(&db, Owner, 1), NEW_CHAT, 5).await;
    assert_eq!(bodies(&db).await, ["To Person 1"; 3]);
    db.advance_s(1);
    assert_eq!(bodies(&db).await, ["To Person 1 of 2"]);
}

async fn what_a_flood_held_back_wakes_nobody(db: Db) {
    // It is Thursday, 20:26; quiet hours begin two minutes later.
    let night = json!({
        "time_zone": "UTC",
        "weekly": {
            "thursday": [{ "from": "20:28", "to": "24:00" }],
            "friday": [{ "from": "00:00", "to": "07:00" }],
        },
    });
    let quiet_hours = Some(serde_json::from_value(night).unwrap());
    let settings = NotificationSettings { quiet_hours, ..NotificationSettings::default() };
    db.save_settings(&settings, 0).await.unwrap();
    let ask = Ask { texts_max: 1, ..Ask::default() };
    let owner = recipient(&db, Owner, 1);
    for held_back in [0, 1, 1] {
        planned_many(&db, &owner, NEW_CHAT, 1).await;
        assert_eq!(ask.of(&db, &db.store).await.held_back, held_back);
        db.advance_s(1);
        ask.of(&db, &db.store).await;
    }
    db.advance_s(120);
    assert_eq!(ask.of(&db, &db.store).await.attempts, []);
    db.advance_s(11 * 3_600);
    assert_eq!(ask.of(&db, &db.store).await.attempts.len(), 1);
}
