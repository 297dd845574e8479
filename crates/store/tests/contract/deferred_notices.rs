//! Deferred notices use the state at send time, not at planning time.

use std::assert_matches;
use std::time::Duration;

use deskbell_domain::business::business_hours::QuietHours;
use deskbell_domain::delivery::{DeliveryReason, DeliveryState, NewDelivery, SendOutcome};
use deskbell_domain::notice_facts::excerpt::Quote;
use deskbell_domain::notice_facts::{ChatFacts, NoticeFacts};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_domain::{ConversationId, EventId};
use deskbell_store::StartConversation;
use deskbell_store::model::conversation::ConversationChange;
use deskbell_store::model::delivery::DeliveryFilter;
use deskbell_store::model::link::OpenLinkOutcome;
use serde_json::json;

use crate::delivery_leases::{LeaseOptions, SENDER, lease_due, link_token, stored_delivery, summary};
use crate::delivery_transitions::{accepted, apply_change, send_result};
use crate::fixtures::{
    NEW_CHAT, URGENT_CHAT, create_chat, delivery, plan_deliveries, plan_notices, random_hash, recipient,
    reply,
};
use crate::reconcile::not_found;
use crate::test_database::Db;

on_both_databases![
    notice_is_suppressed_after_reply,
    ambiguous_text_ends_as_unknown_after_reply,
    notice_uses_current_phone_number,
    removed_recipient_is_not_texted,
    disabling_texts_suppresses_notices,
    lifting_quiet_hours_releases_notices,
    removing_recipient_suppresses_notice_during_quiet_hours,
    latest_notice_supersedes_earlier_ones,
    sent_notice_supersedes_deferred_one,
    deferred_notices_are_bundled,
    retried_bundle_covers_only_waiting_chats,
    failed_bundle_is_retried_despite_rate_limit,
    urgent_notice_is_not_bundled,
    flood_is_limited_to_one_text_every_two_minutes,
    late_notice_in_a_flood_leaves_the_backlog_alone,
    duplicate_messages_do_not_use_flood_quota,
    burst_over_flood_limit_is_bundled,
    throttled_notices_respect_quiet_hours,
];

/// Plans notices to the owner about one chat, due in a minute.
async fn plan_deferred(db: &Db, owner: &Recipient, chat: &StartConversation, kinds: &[NoticeKind]) {
    for kind in kinds {
        let notice = NewDelivery {
            conversation_id: Some(chat.conversation_id),
            due_at: db.in_s(60),
            ..delivery(db, EventId::mint(&db.clock), owner, *kind)
        };
        plan_deliveries(db, vec![notice]).await;
        db.advance_s(1);
    }
}

/// Why a conversation's notices were suppressed, oldest first.
async fn suppression_reasons(db: &Db, chat: ConversationId) -> Vec<Option<DeliveryReason>> {
    let filter = DeliveryFilter {
        conversation_id: Some(chat),
        states: vec![DeliveryState::Suppressed],
        ..DeliveryFilter::default()
    };
    let found = db.store.deliveries(&filter, 10).await.unwrap();
    found.into_iter().rev().map(|delivery| delivery.reason).collect()
}

async fn notice_is_suppressed_after_reply(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let answered = create_chat(&db, "Hello").await;
    let waiting = create_chat(&db, "Hello").await;
    for chat in [&answered, &waiting] {
        plan_deferred(&db, &owner, chat, &[NEW_CHAT]).await;
    }
    db.store.create_reply(&reply(&db, &answered, None, "On our way")).await.unwrap();
    db.advance_s(60);
    let sent: Vec<_> = lease_due(&db).await.iter().map(|attempt| attempt.delivery.conversation_id).collect();
    assert_eq!(sent, [Some(waiting.conversation_id)]);
    assert_eq!(suppression_reasons(&db, answered.conversation_id).await, [Some(DeliveryReason::Answered)]);
}

async fn ambiguous_text_ends_as_unknown_after_reply(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chat = create_chat(&db, "Hello").await;
    plan_deferred(&db, &owner, &chat, &[URGENT_CHAT]).await;
    db.advance_s(60);
    let [first] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
    apply_change(&db, send_result(&db, first.attempt_id, SendOutcome::Ambiguous)).await;
    assert_eq!(apply_change(&db, not_found(&db, first.attempt_id)).await, DeliveryState::Ready);
    db.store.create_reply(&reply(&db, &chat, None, "On our way")).await.unwrap();

    assert!(lease_due(&db).await.is_empty(), "customer is no longer waiting");
    let ended = stored_delivery(&db, &first).await;
    assert_eq!((ended.state, ended.reason), (DeliveryState::Unknown, Some(DeliveryReason::Answered)));
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().unknown, 0, "delivery needs no review");
}

async fn notice_uses_current_phone_number(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chat = create_chat(&db, "Hello").await;
    plan_deferred(&db, &owner, &chat, &[NEW_CHAT]).await;
    let correct = |person: &mut Recipient| {
        person.phone = PhoneNumber::from_e164_stored("+14155559999").unwrap();
        db.audit_entry("recipient.update")
    };
    db.store.edit_recipient(owner.id, &correct, db.now()).await.unwrap();
    db.advance_s(60);
    let [attempt] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
    assert_eq!(attempt.delivery.phone, "+14155559999");
    let (_, stored) = db.store.attempt(attempt.attempt_id).await.unwrap().unwrap();
    assert_eq!(stored.phone, "+14155559999", "delivery log shows the new number");
}

async fn removed_recipient_is_not_texted(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chat = create_chat(&db, "Hello").await;
    plan_deferred(&db, &owner, &chat, &[URGENT_CHAT]).await;
    db.store.remove_recipient(owner.id, &db.audit_entry("recipient.remove")).await.unwrap();
    db.advance_s(60);
    assert_eq!(lease_due(&db).await, []);
    assert_eq!(
        suppression_reasons(&db, chat.conversation_id).await,
        [Some(DeliveryReason::RecipientRemoved)]
    );
}

async fn disabling_texts_suppresses_notices(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chat = create_chat(&db, "Hello").await;
    plan_deferred(&db, &owner, &chat, &[NEW_CHAT]).await;
    let off = NotificationSettings { enabled: false, ..NotificationSettings::default() };
    db.save_settings(&off, 0).await.unwrap();
    db.advance_s(60);
    assert_eq!(lease_due(&db).await, []);
    assert_eq!(suppression_reasons(&db, chat.conversation_id).await, [Some(DeliveryReason::SwitchedOff)]);
}

async fn latest_notice_supersedes_earlier_ones(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chat = create_chat(&db, "Hello").await;
    plan_deferred(&db, &owner, &chat, &[URGENT_CHAT, NEW_CHAT, NEW_CHAT]).await;
    db.advance_s(60);
    let sent: Vec<_> = lease_due(&db).await.iter().map(|attempt| attempt.delivery.kind).collect();
    assert_eq!(sent, [URGENT_CHAT, NEW_CHAT], "urgent notice isn't superseded");
    assert_eq!(suppression_reasons(&db, chat.conversation_id).await, [Some(DeliveryReason::Superseded)]);
}

fn always_quiet() -> Option<QuietHours> {
    let days = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
    let all_day = days.map(|day| (day.to_owned(), json!([{ "from": "00:00", "to": "23:59" }])));
    let weekly: serde_json::Map<_, _> = all_day.into_iter().collect();
    serde_json::from_value(json!({ "time_zone": "UTC", "weekly": weekly })).unwrap()
}

async fn lifting_quiet_hours_releases_notices(db: Db) {
    let quiet = NotificationSettings { quiet_hours: always_quiet(), ..NotificationSettings::default() };
    db.save_settings(&quiet, 0).await.unwrap();
    let owner = recipient(&db, Owner, 1);
    let chat = create_chat(&db, "Hello").await;
    plan_deferred(&db, &owner, &chat, &[NEW_CHAT]).await;
    let reschedule_and_lease = async || {
        db.advance_s(1);
        db.store.reschedule(db.now()).await.unwrap();
        lease_due(&db).await.len()
    };
    assert_eq!(reschedule_and_lease().await, 0);

    db.save_settings(&NotificationSettings { daily_cap_segments: 400, ..quiet }, 1).await.unwrap();
    assert_eq!(reschedule_and_lease().await, 0, "quiet hours still apply");

    let sleeps_on_sundays = |person: &mut Recipient| {
        let weekly = json!({ "sunday": [{ "from": "08:00", "to": "12:00" }] });
        person.quiet_hours = serde_json::from_value(json!({ "time_zone": "UTC", "weekly": weekly })).unwrap();
        db.audit_entry("recipient.update")
    };
    db.store.edit_recipient(owner.id, &sleeps_on_sundays, db.now()).await.unwrap();
    assert_eq!(reschedule_and_lease().await, 1);
}

async fn removing_recipient_suppresses_notice_during_quiet_hours(db: Db) {
    let quiet = NotificationSettings { quiet_hours: always_quiet(), ..NotificationSettings::default() };
    db.save_settings(&quiet, 0).await.unwrap();
    let owner = recipient(&db, Owner, 1);
    let chat = create_chat(&db, "Hello").await;
    plan_deferred(&db, &owner, &chat, &[NEW_CHAT]).await;
    db.advance_s(600);
    assert_eq!(lease_due(&db).await, []);

    db.store.remove_recipient(owner.id, &db.audit_entry("recipient.remove")).await.unwrap();
    db.store.reschedule(db.now()).await.unwrap();
    assert_eq!(lease_due(&db).await, []);
    assert_eq!(
        suppression_reasons(&db, chat.conversation_id).await,
        [Some(DeliveryReason::RecipientRemoved)]
    );
}

/// Three customers whose notices were held back overnight and are now due.
async fn three_deferred_chats(db: &Db, owner: &Recipient) -> [StartConversation; 3] {
    let chats = [create_chat(db, "One").await, create_chat(db, "Two").await, create_chat(db, "Three").await];
    for chat in &chats {
        let notice = NewDelivery {
            conversation_id: Some(chat.conversation_id),
            due_at: db.in_s(3_600),
            ..delivery(db, EventId::mint(&db.clock), owner, NEW_CHAT)
        };
        plan_deliveries(db, vec![notice]).await;
    }
    db.advance_s(3_600);
    chats
}

async fn sent_notice_supersedes_deferred_one(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chat = create_chat(&db, "Hello").await;
    let quoting_first_message = || NewDelivery {
        conversation_id: Some(chat.conversation_id),
        facts: NoticeFacts::new(
            ChatFacts { quotes: vec![Quote::new(Some(1), "Hello")], ..ChatFacts::default() },
            "",
        ),
        ..delivery(&db, EventId::mint(&db.clock), &owner, NEW_CHAT)
    };
    plan_deliveries(&db, vec![NewDelivery { due_at: db.in_s(60), ..quoting_first_message() }]).await;
    db.advance_s(1);
    plan_deliveries(&db, vec![quoting_first_message()]).await;
    let [sent] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
    db.store.apply_delivery_changes(SENDER, &[accepted(&db, sent.attempt_id)]).await.unwrap();
    db.advance_s(60);
    assert_eq!(lease_due(&db).await, [], "recipient was already notified");
    assert_eq!(suppression_reasons(&db, chat.conversation_id).await, [Some(DeliveryReason::Superseded)]);
}

async fn deferred_notices_are_bundled(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chats = three_deferred_chats(&db, &owner).await;
    // One at a time, since a lease's limit may fall anywhere.
    let lease = LeaseOptions { limit: 1, ..LeaseOptions::default() }.lease(&db, &db.store).await;
    let [attempt] = <[_; 1]>::try_from(lease.attempts).unwrap();
    assert_eq!(summary(&attempt), "To Person 1 of 3");
    assert_eq!(lease_due(&db).await, [], "nothing is left for a second text");
    let bundled: i64 = db.count("deliveries WHERE state = 'suppressed' AND reason = 'overtaken'").await;
    assert_eq!(bundled, 2);

    let token = link_token(&attempt).hash();
    let browser = random_hash();
    let used =
        db.store.open_link(token, browser, db.now(), &|_, _| db.audit_entry("link.open")).await.unwrap();
    assert_matches!(used, OpenLinkOutcome::Spent(_));
    for chat in &chats {
        let opened = db.store.opened_chat(browser, chat.conversation_id, db.now()).await.unwrap();
        assert!(opened.is_some(), "link opens every bundled chat");
    }
}

async fn retried_bundle_covers_only_waiting_chats(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let chats = three_deferred_chats(&db, &owner).await;
    let [attempt] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
    let not_sent = send_result(&db, attempt.attempt_id, SendOutcome::NotSent);
    db.store.apply_delivery_changes(SENDER, &[not_sent]).await.unwrap();
    let first = attempt.delivery.conversation_id;
    let answered = chats.iter().find(|chat| Some(chat.conversation_id) == first).unwrap();
    db.store.create_reply(&reply(&db, answered, None, "On our way")).await.unwrap();
    db.advance_s(600);
    let [again] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
    assert_eq!(summary(&again), "To Person 1 of 2");
    assert_ne!(again.delivery.conversation_id, first);
}

async fn failed_bundle_is_retried_despite_rate_limit(db: Db) {
    let owners = [recipient(&db, Owner, 1), recipient(&db, Owner, 2)];
    for owner in &owners {
        three_deferred_chats(&db, owner).await;
    }
    let failed = lease_due(&db).await;
    assert_eq!(failed.len(), 2);
    for attempt in failed {
        let not_sent = send_result(&db, attempt.attempt_id, SendOutcome::NotSent);
        db.store.apply_delivery_changes(SENDER, &[not_sent]).await.unwrap();
        // Closing makes the notice that carried the bundle obsolete.
        let close = ConversationChange::Close { seen: None, request_rating: true };
        let chat = attempt.delivery.conversation_id.unwrap();
        db.store.change_conversation(chat, close, &db.audit_entry("conversation.close")).await.unwrap();
    }
    db.advance_s(600);
    let mut sent = Vec::new();
    for _ in 0..3 {
        let request = LeaseOptions { segment_time: Duration::from_secs(1), ..LeaseOptions::default() };
        sent.extend(request.lease(&db, &db.store).await.attempts.iter().map(summary));
        db.advance_s(5);
    }
    sent.sort_unstable();
    assert_eq!(sent, ["To Person 1 of 2", "To Person 2 of 2"]);
}

async fn urgent_notice_is_not_bundled(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let leak = create_chat(&db, "Gas leak").await;
    three_deferred_chats(&db, &owner).await;
    let urgent = NewDelivery {
        conversation_id: Some(leak.conversation_id),
        ..delivery(&db, EventId::mint(&db.clock), &owner, URGENT_CHAT)
    };
    plan_deliveries(&db, vec![urgent]).await;
    let bodies: Vec<String> = lease_due(&db).await.iter().map(summary).collect();
    assert_eq!(bodies, ["To Person 1", "To Person 1 of 3"]);
}

/// Leases what is due, with a flood limit of three texts per phone.
async fn bodies(db: &Db) -> Vec<String> {
    let lease = LeaseOptions { texts_max: 3, ..LeaseOptions::default() }.lease(db, &db.store).await;
    lease.attempts.iter().map(summary).collect()
}

async fn flood_is_limited_to_one_text_every_two_minutes(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let manager = recipient(&db, Owner, 2);
    let mut sent = Vec::new();
    for _ in 0..5 {
        plan_notices(&db, &owner, NEW_CHAT, 1).await;
        sent.push(bodies(&db).await.len());
    }
    assert_eq!(sent, [1, 1, 1, 0, 0]);
    db.advance_s(1);
    assert_eq!(bodies(&db).await, ["To Person 1 of 2"]);
    plan_notices(&db, &owner, NEW_CHAT, 1).await;
    plan_notices(&db, &owner, URGENT_CHAT, 1).await;
    plan_notices(&db, &manager, NEW_CHAT, 1).await;
    assert_eq!(
        bodies(&db).await,
        ["To Person 1", "To Person 2"],
        "urgent notices and other recipients aren't throttled"
    );
    db.advance_s(119);
    plan_notices(&db, &owner, NEW_CHAT, 1).await;
    assert_eq!(bodies(&db).await, [""; 0]);
    db.advance_s(1);
    assert_eq!(bodies(&db).await, ["To Person 1 of 2"]);
}

async fn late_notice_in_a_flood_leaves_the_backlog_alone(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let request = LeaseOptions { texts_max: 3, ..LeaseOptions::default() };
    plan_notices(&db, &owner, NEW_CHAT, 5).await;
    bodies(&db).await;
    db.advance_s(1);
    assert_eq!(bodies(&db).await, ["To Person 1 of 2"]);
    plan_notices(&db, &owner, NEW_CHAT, 4).await;
    assert_eq!(request.lease(&db, &db.store).await.deferred, 4);

    let late =
        NewDelivery { due_at: db.in_s(1), ..delivery(&db, EventId::mint(&db.clock), &owner, NEW_CHAT) };
    plan_deliveries(&db, vec![late]).await;
    db.advance_s(1);
    assert_eq!(request.lease(&db, &db.store).await.deferred, 1, "the other four aren't held again");

    db.advance_s(119);
    assert_eq!(bodies(&db).await, ["To Person 1 of 5"]);
}

async fn duplicate_messages_do_not_use_flood_quota(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let send_spam = async |text: &str| {
        let mut ad = delivery(&db, EventId::mint(&db.clock), &owner, NEW_CHAT);
        text.clone_into(&mut ad.facts.preview);
        plan_deliveries(&db, vec![ad]).await;
        bodies(&db).await.len()
    };
    assert_eq!(send_spam("Cheap ads!").await, 1);
    for text in ["cheap ads", "CHEAP ADS", "Cheap  ads..."] {
        assert_eq!(send_spam(text).await, 0, "{text}");
    }
    plan_notices(&db, &owner, NEW_CHAT, 2).await;
    assert_eq!(bodies(&db).await, ["To Person 1"; 2]);
    db.advance_s(1);
    assert_eq!(bodies(&db).await, ["To Person 1 of 3"]);
}

async fn burst_over_flood_limit_is_bundled(db: Db) {
    plan_notices(&db, &recipient(&db, Owner, 1), NEW_CHAT, 5).await;
    assert_eq!(bodies(&db).await, ["To Person 1"; 3]);
    db.advance_s(1);
    assert_eq!(bodies(&db).await, ["To Person 1 of 2"]);
}

async fn throttled_notices_respect_quiet_hours(db: Db) {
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
    let request = LeaseOptions { texts_max: 1, ..LeaseOptions::default() };
    let owner = recipient(&db, Owner, 1);
    for held_back in [0, 1, 1] {
        plan_notices(&db, &owner, NEW_CHAT, 1).await;
        assert_eq!(request.lease(&db, &db.store).await.deferred, held_back);
        db.advance_s(1);
        request.lease(&db, &db.store).await;
    }
    db.advance_s(120);
    assert_eq!(request.lease(&db, &db.store).await.attempts, []);
    db.advance_s(11 * 3_600);
    assert_eq!(request.lease(&db, &db.store).await.attempts.len(), 1);
}
