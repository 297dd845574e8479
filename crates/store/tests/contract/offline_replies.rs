//! Offline replies, across all three services. On PostgreSQL, each service uses its own role.

mod assignment;
mod consent;
mod emergencies;
mod inbound_texts;
mod incoming_calls;
mod new_text;

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::{Author, TextPrivacy};
use deskbell_domain::delivery::{DeliveryReason, Rejection};
use deskbell_domain::offline_replies::{EmailAudience, SenderKind, TextConsent};
use deskbell_domain::phone::Country;
use deskbell_domain::settings::{CustomerTexts, NotificationSettings};
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::team::recipient::EmailPolicy;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_domain::{ConversationId, UserId};
use deskbell_store::model::conversation::{ConversationChange, ConversationFilter, ConversationOrder};
use deskbell_store::model::inbound_sms::SmsKeyword;
use deskbell_store::model::offline_reply::{
    ContactAuthor, ContactChange, ContactChangeOutcome, OfflineReplyProgress, OptOutReason,
};
use deskbell_store::model::staff_text::InboundSms;
use deskbell_store::{LeasedAttempt, StartConversation, Store};
use deskbell_testkit::postgres_roles::{ROLES, apply_roles};

use crate::delivery_leases::{LeaseOptions, SENDER, link_token};
use crate::delivery_transitions::rejected;
use crate::fixtures::{NEW_CHAT, create_chat, plan_notices, random_hash, recipient, reply};
use crate::roles::store_as;
use crate::test_database::Db;

on_both_databases![
    reply_is_texted_once_to_one_number,
    undelivered_reply_is_included_with_next_reply,
    handled_or_long_reply_is_not_included_with_next_reply,
    email_stays_sent_after_number_is_corrected,
    eligibility_is_rechecked_at_lease_time,
    customer_texts_do_not_block_staff_notifications,
    undelivered_chat_needs_reply_until_handled,
    customer_link_works_until_reported_as_wrong_number,
    emergency_lifts_a_wrong_number_report_but_no_opt_out,
    inbound_text_routes_to_last_texted_chat,
    number_change_with_unseen_reply_notifies_staff_once,
    opt_out_is_confirmed_within_five_minutes_or_never,
    stale_reply_is_not_texted_after_outage,
    emails_stop_when_unsubscribed_or_disabled,
];

const BORIS: &str = "+447400123456";
const OTHER: &str = "+447400123457";

struct Services {
    db: Db,
    chat: Store,
    admin: Store,
    notifier: Store,
}

impl Services {
    async fn new(db: Db) -> Self {
        if db.is_postgres() {
            apply_roles(&db.url());
        }
        let [chat, admin, notifier] =
            ROLES.map(|role| if db.is_postgres() { store_as(role, &db) } else { db.store.clone() });
        let customer_texts = CustomerTexts { daily_cap_segments: 2, ..CustomerTexts::default() };
        let settings = NotificationSettings {
            country: "GB".parse().ok(),
            customer_texts,
            ..NotificationSettings::default()
        };
        db.save_settings(&settings, 0).await.unwrap();
        notifier.announce_sender(SENDER, Some(SenderKind::TwoWay), true).await.unwrap();
        assert_eq!(chat.sender_kind().await.unwrap(), Some(SenderKind::TwoWay));
        Self { db, chat, admin, notifier }
    }

    async fn set_phone(&self, id: ConversationId, phone: &str) -> ContactChangeOutcome {
        let author = ContactAuthor {
            token: random_hash(),
            consent: Some(TextConsent::ShortNotice),
            now: self.db.now(),
        };
        self.chat.update_contact_as_visitor(id, &phone_change(phone), author).await.unwrap()
    }

    /// Creates a chat whose customer has left, with a staff reply from 30 seconds ago.
    async fn replied_chat(&self, phone: &str) -> StartConversation {
        let chat = create_chat(&self.db, "My tap drips").await;
        self.set_phone(chat.conversation_id, phone).await;
        self.send_reply(&chat, "At ten").await;
        chat
    }

    async fn send_reply(&self, chat: &StartConversation, body: &str) {
        self.admin.create_reply(&reply(&self.db, chat, None, body)).await.unwrap();
        self.db.advance_s(30);
        self.poll().await;
    }

    /// Runs each step twice concurrently, like two processes.
    async fn poll(&self) {
        for id in self.admin.unseen_replies_due(self.db.now(), 100).await.unwrap() {
            let check = || self.admin.check_unseen_replies(id, &self.db.clock, Country::US, None);
            tokio::try_join!(check(), check()).unwrap();
        }
        for text in self.admin.undelivered_replies(100).await.unwrap() {
            let follow_up = || self.admin.follow_up_undelivered(&text, &self.db.clock, Country::US);
            tokio::try_join!(follow_up(), follow_up()).unwrap();
        }
    }

    async fn lease_texts(&self) -> Vec<LeasedAttempt> {
        LeaseOptions::default().lease(&self.db, &self.notifier).await.attempts
    }

    /// These tests never finish a request, so the next text to its number has to outwait it.
    fn outwait_previous_text(&self) {
        self.db.advance_s(11);
    }

    async fn lease_emails(&self) -> Vec<LeasedAttempt> {
        LeaseOptions { sender: "mail", providers: &["mail"], ..LeaseOptions::default() }
            .lease(&self.db, &self.notifier)
            .await
            .attempts
    }

    async fn undelivered_reason(&self, id: ConversationId) -> Option<DeliveryReason> {
        self.poll().await;
        let chat = self.admin.conversation(id).await.unwrap().unwrap();
        match self.admin.customer_reachability(&[chat], Country::US, self.db.now()).await.unwrap()[0].progress
        {
            Some(OfflineReplyProgress::Undelivered(reason)) => Some(reason),
            _ => None,
        }
    }

    fn sms<'a>(&self, from: &'a str, body: &'a str) -> InboundSms<'a> {
        InboundSms {
            sid: body,
            from,
            to: None,
            body,
            media: &[],
            received_at: self.db.now(),
            processed_at: self.db.now(),
        }
    }
}

fn phone_change(phone: &str) -> ContactChange {
    ContactChange { phone: Some(Some(phone.to_owned())), ..ContactChange::default() }
}

fn previews(sent: &[LeasedAttempt]) -> Vec<(&str, &str)> {
    sent.iter().map(|text| (&*text.delivery.phone, &*text.delivery.facts.preview)).collect()
}

async fn reply_is_texted_once_to_one_number(db: Db) {
    let services = Services::new(db).await;
    let chat = services.replied_chat(BORIS).await;
    assert_eq!(previews(&services.lease_texts().await), [(BORIS, "At ten")]);

    services.set_phone(chat.conversation_id, OTHER).await;
    let entry = services.db.audit_entry("conversation.send_now");
    services
        .admin
        .check_unseen_replies(chat.conversation_id, &services.db.clock, Country::US, Some(&entry))
        .await
        .unwrap();
    assert_eq!(services.lease_texts().await, []);
    services.send_reply(&chat, "Bring the key").await;
    assert_eq!(previews(&services.lease_texts().await), [(OTHER, "Bring the key")]);

    for (phone, is_rejected) in [(BORIS, false), (OTHER, false), ("+44 7400 123457", false), (BORIS, true)] {
        assert_eq!(
            services.set_phone(chat.conversation_id, phone).await == ContactChangeOutcome::LimitReached,
            is_rejected,
            "{phone}"
        );
    }
    assert_eq!(
        services.db.query_strings("SELECT consent_phone AS value FROM customer_reach").await,
        ["+44 7400 123457"]
    );
}

async fn undelivered_reply_is_included_with_next_reply(db: Db) {
    let services = Services::new(db).await;
    for (later_s, next, texted) in [
        (60, "Did you get that?", "At ten\nDid you get that?"),
        (60, "At ten", "At ten"),
        (86_400, "Shall we come?", "Shall we come?"),
    ] {
        let chat = services.replied_chat("020 7946 0001").await;
        services.db.advance_s(later_s);
        services
            .db
            .store
            .append_message(crate::fixtures::append(&services.db, &chat, "Hello?"))
            .await
            .unwrap();
        services.set_phone(chat.conversation_id, BORIS).await;
        services.send_reply(&chat, next).await;
        assert_eq!(previews(&services.lease_texts().await), [(BORIS, texted)]);
    }
}

async fn handled_or_long_reply_is_not_included_with_next_reply(db: Db) {
    let services = Services::new(db).await;
    let called = services.replied_chat("020 7946 0001").await;
    let long = services.replied_chat("020 7946 0002").await;
    let done = ConversationChange::NoReplyNeeded { seen: 2 };
    services
        .admin
        .change_conversation(called.conversation_id, done, &services.db.audit_entry("conversation.end_wait"))
        .await
        .unwrap();
    services.send_reply(&long, &"And so on. ".repeat(40)).await;
    for chat in [called, long] {
        services.set_phone(chat.conversation_id, BORIS).await;
        services.send_reply(&chat, "At eleven").await;
        assert_eq!(previews(&services.lease_texts().await), [(BORIS, "At eleven")]);
    }
}

async fn email_stays_sent_after_number_is_corrected(db: Db) {
    let services = Services::new(db).await;
    services.notifier.announce_email(Some(EmailAudience::Everyone), services.db.now()).await.unwrap();
    let id = services.replied_chat(BORIS).await.conversation_id;
    let rejection =
        rejected(&services.db, services.lease_texts().await[0].attempt_id, 21_602, Rejection::Request);
    let address =
        ContactChange { email: Some(Some("boris@example.com".to_owned())), ..ContactChange::default() };
    services
        .admin
        .update_contact_as_staff(id, &address, None, &services.db.audit_entry("conversation.edit_contact"))
        .await
        .unwrap();
    services.notifier.apply_delivery_changes(SENDER, &[rejection]).await.unwrap();
    services.db.advance_s(1);
    services.poll().await;
    assert_eq!(previews(&services.lease_emails().await), [("boris@example.com", "At ten")]);

    services.set_phone(id, OTHER).await;
    assert_eq!(services.undelivered_reason(id).await, None);
}

async fn eligibility_is_rechecked_at_lease_time(db: Db) {
    let services = Services::new(db).await;
    let late = services.replied_chat(BORIS).await.conversation_id;
    services.db.advance_s(3_600);
    let seen = services.replied_chat(BORIS).await.conversation_id;
    services.chat.mark_seen(seen, Author::Visitor, 2).await.unwrap();
    let corrected = services.replied_chat(BORIS).await.conversation_id;
    services
        .admin
        .update_contact_as_staff(
            corrected,
            &phone_change(OTHER),
            None,
            &services.db.audit_entry("conversation.edit_contact"),
        )
        .await
        .unwrap();
    let delayed_start = services.sms(OTHER, "START");
    let stopped = services.replied_chat(OTHER).await.conversation_id;
    services.notifier.apply_sms_keyword(&services.sms(OTHER, "STOP"), SmsKeyword::Stop).await.unwrap();
    services.notifier.apply_sms_keyword(&services.sms(OTHER, "Yes"), SmsKeyword::Yes).await.unwrap();

    services.notifier.apply_sms_keyword(&delayed_start, SmsKeyword::Start).await.unwrap();

    assert_eq!(services.lease_texts().await, []);
    assert_eq!(services.undelivered_reason(late).await, Some(DeliveryReason::TooOld));
    assert_eq!(services.undelivered_reason(seen).await, None);
    assert_eq!(services.undelivered_reason(corrected).await, Some(DeliveryReason::WrongNumber));
    assert_eq!(services.undelivered_reason(stopped).await, Some(DeliveryReason::Silenced));
}

async fn customer_texts_do_not_block_staff_notifications(db: Db) {
    let services = Services::new(db).await;
    let owner = recipient(&services.db, Owner, 1);
    services.replied_chat(BORIS).await;
    services.replied_chat(OTHER).await;
    let third = services.replied_chat(BORIS).await.conversation_id;
    plan_notices(&services.db, &owner, NEW_CHAT, 1).await;

    let first = LeaseOptions { limit: 1, ..LeaseOptions::default() }
        .lease(&services.db, &services.notifier)
        .await
        .attempts;
    assert_eq!(first[0].delivery.kind, NEW_CHAT);
    let sent = services.lease_texts().await;
    assert_eq!(
        (sent.len(), services.undelivered_reason(third).await),
        (2, Some(DeliveryReason::CustomerCap))
    );

    let rejection = rejected(&services.db, sent[0].attempt_id, 20_003, Rejection::Configuration);
    services.notifier.apply_delivery_changes(SENDER, &[rejection]).await.unwrap();
    let budget = services.notifier.budget(SENDER).await.unwrap();
    assert_eq!((budget.segments, budget.circuit_until), (1, None));
}

async fn undelivered_chat_needs_reply_until_handled(db: Db) {
    let services = Services::new(db).await;
    let mut owner = recipient(&services.db, Owner, 1);
    owner.email = Some("sam@example.com".to_owned());
    owner.email_when = EmailPolicy::IfTextFails;
    services.notifier.announce_email(Some(EmailAudience::Everyone), services.db.now()).await.unwrap();
    services.admin.add_recipient(&owner, &services.db.audit_entry("recipient.add")).await.unwrap();
    let called = services.replied_chat("020 7946 0001").await.conversation_id;
    let unanswered = create_chat(&services.db, "Hello").await.conversation_id;
    services.db.advance_s(1);
    let returned = services.replied_chat("020 7946 0002").await.conversation_id;
    let forgotten = services.replied_chat("020 7946 0003").await.conversation_id;
    let waiting = async || {
        let mut filter =
            ConversationFilter { order: ConversationOrder::Waiting, ..ConversationFilter::default() };
        let mut ids = Vec::new();
        while let Some(chat) = services.admin.conversations(&filter, 1).await.unwrap().pop() {
            filter.after = Some(filter.order.sort_key(&chat));
            ids.push(chat.id);
        }
        ids
    };
    assert_eq!(waiting().await, [called, unanswered, returned, forgotten]);

    let done = ConversationChange::NoReplyNeeded { seen: 2 };
    services
        .admin
        .change_conversation(called, done, &services.db.audit_entry("conversation.end_wait"))
        .await
        .unwrap();
    services.chat.mark_seen(returned, Author::Visitor, 2).await.unwrap();
    assert_eq!(waiting().await, [unanswered, forgotten]);
    assert_eq!(
        services.admin.conversation_counts(UserId::mint(&services.db.clock)).await.unwrap().waiting,
        2
    );
    assert_eq!(services.admin.waiting_count(100).await.unwrap(), 2);
    let stored = services.admin.settings().await.unwrap();
    services.db.save_settings(&stored.settings, stored.version).await.unwrap();
    assert_eq!(services.notifier.reschedule(services.db.now()).await.unwrap(), 0);
    assert_eq!(services.lease_texts().await, [], "saving settings doesn't shorten the grace period");
    services.db.advance_s(15 * 60);
    assert_eq!(
        previews(&services.lease_texts().await),
        [(owner.phone.as_e164(), "not a mobile number. Call 020 7946 0003")]
    );
}

async fn customer_link_works_until_reported_as_wrong_number(db: Db) {
    let services = Services::new(db).await;
    let id = services.replied_chat(BORIS).await.conversation_id;
    let link = link_token(&services.lease_texts().await[0]).hash();
    let key = random_hash();
    let now = services.db.now();
    let another = services.replied_chat(BORIS).await.conversation_id;
    assert_eq!(
        services.chat.open_customer_link(link, key, services.db.in_s(31 * 86_400)).await.unwrap(),
        None
    );
    assert_eq!(services.chat.open_customer_link(link, key, now).await.unwrap().unwrap().id, id);
    for (chat, token, opens) in [(id, key, true), (id, link, false), (another, key, false)] {
        assert_eq!(services.chat.visitor_may_read(chat, token, now).await.unwrap(), opens);
        assert_eq!(services.chat.live_view(chat, token, now).await.unwrap().is_some(), opens);
        assert_eq!(services.chat.original_token_for(chat, token, now).await.unwrap().is_some(), opens);
    }

    services.chat.mark_seen(id, Author::Visitor, 2).await.unwrap();
    assert_eq!(
        services.chat.decline_customer_link(link, OptOutReason::WrongNumber, now).await.unwrap(),
        Some(id)
    );
    assert!(!services.chat.visitor_may_read(id, key, now).await.unwrap());
    assert_eq!(services.chat.open_customer_link(link, key, now).await.unwrap(), None);
    assert_eq!(services.undelivered_reason(id).await, Some(DeliveryReason::WrongNumber));
    assert_eq!(services.lease_texts().await, [], "texts about the other chat stop too");
}

async fn inbound_text_routes_to_last_texted_chat(db: Db) {
    let services = Services::new(db).await;
    services.replied_chat(BORIS).await;
    services.lease_texts().await;
    let latest = services.replied_chat(BORIS).await.conversation_id;
    services.lease_texts().await;
    services.replied_chat(BORIS).await;
    assert_eq!(services.lease_texts().await, [], "over the limit");

    services
        .set_phone(create_chat(&services.db, "I only type his number").await.conversation_id, BORIS)
        .await;
    assert!(!services.notifier.store_inbound_sms(&services.sms("22395", "Your code is 1234")).await.unwrap());
    assert!(services.notifier.store_inbound_sms(&services.sms(BORIS, "Fine")).await.unwrap());

    let mut text = services.chat.inbound_texts(services.db.now(), 10).await.unwrap().remove(0);
    let chat = services.chat.find_chat_for_text(&text, Country::US).await.unwrap().unwrap();
    assert_eq!((chat.id, chat.privacy), (latest, TextPrivacy::Withheld));
    let message = services.chat.messages(chat.id, 0, 1).await.unwrap().messages.remove(0);
    services.chat.settle_text(&text, &message, services.db.now()).await.unwrap();
    assert_eq!(services.chat.inbound_texts(services.db.now(), 10).await.unwrap(), []);
    text.received_at = services.db.in_s(31 * 86_400);
    assert!(services.chat.find_chat_for_text(&text, Country::US).await.unwrap().is_none());
}

async fn number_change_with_unseen_reply_notifies_staff_once(db: Db) {
    let services = Services::new(db).await;
    let owner = recipient(&services.db, Owner, 1);
    services.admin.add_recipient(&owner, &services.db.audit_entry("recipient.add")).await.unwrap();
    let mistyped = services.replied_chat(BORIS).await;
    services.lease_texts().await;
    let no_phone = create_chat(&services.db, "Hello").await;
    services.send_reply(&no_phone, "At ten").await;

    for id in [mistyped.conversation_id, no_phone.conversation_id] {
        services.set_phone(id, OTHER).await;
        assert_eq!(services.undelivered_reason(id).await, Some(DeliveryReason::WrongNumber));
        services.db.advance_s(15 * 60);
        assert_eq!(
            previews(&services.lease_texts().await),
            [(owner.phone.as_e164(), "the number was missing or wrong. Call 07400 123457")]
        );
    }
}

async fn opt_out_is_confirmed_within_five_minutes_or_never(db: Db) {
    let services = Services::new(db).await;
    for (phone, delay_s, confirmations) in [(BORIS, 290, 1), (OTHER, 300, 0)] {
        let body = format!("Please stop texting me. You're {delay_s} dollars over");
        let chat = StartConversation {
            token_hash: TokenHash::NONE,
            channel: MessageChannel::Sms,
            ..crate::fixtures::start(&services.db, &format!("(Opted out of texts) {body}"))
        };
        services.chat.start_conversation(chat.clone()).await.unwrap();
        services.receive_text(phone, &body, chat.conversation_id).await;
        services.db.advance_s(delay_s);
        assert_eq!(services.lease_texts().await.len(), confirmations);
    }
}

async fn stale_reply_is_not_texted_after_outage(db: Db) {
    let services = Services::new(db).await;
    let chat = create_chat(&services.db, "My tap drips").await;
    services.set_phone(chat.conversation_id, BORIS).await;
    services.admin.create_reply(&reply(&services.db, &chat, None, "I am at the door")).await.unwrap();
    services.db.advance_s(2 * 86_400);
    assert_eq!(services.undelivered_reason(chat.conversation_id).await, Some(DeliveryReason::TooOld));
    assert_eq!(services.lease_texts().await, []);
}

async fn emails_stop_when_unsubscribed_or_disabled(db: Db) {
    let services = Services::new(db).await;
    services.notifier.announce_email(Some(EmailAudience::Everyone), services.db.now()).await.unwrap();
    assert_eq!(services.chat.email_audience().await.unwrap(), Some(EmailAudience::Everyone));
    let replied_chat = async |address: &str| {
        let chat = create_chat(&services.db, "Hello").await;
        let change = ContactChange { email: Some(Some(address.to_owned())), ..ContactChange::default() };
        services
            .admin
            .update_contact_as_staff(
                chat.conversation_id,
                &change,
                None,
                &services.db.audit_entry("conversation.edit_contact"),
            )
            .await
            .unwrap();
        services.send_reply(&chat, "At ten").await;
        chat.conversation_id
    };

    let mistyped = replied_chat("Boris@example.com").await;
    assert_eq!(services.lease_texts().await, [], "the SMS sender doesn't lease emails");
    let sent = services.lease_emails().await;
    assert_eq!(previews(&sent), [("boris@example.com", "At ten")]);
    let again = replied_chat("boris@example.com").await;
    let link = link_token(&sent[0]).hash();
    services.chat.decline_customer_link(link, OptOutReason::WrongNumber, services.db.now()).await.unwrap();
    assert_eq!(services.lease_emails().await, []);
    assert_eq!(services.undelivered_reason(mistyped).await, Some(DeliveryReason::WrongAddress));
    assert_eq!(services.undelivered_reason(again).await, Some(DeliveryReason::Unsubscribed));

    let left_over = replied_chat("anna@example.com").await;
    assert!(
        services.notifier.announce_email(None, services.db.now()).await.unwrap(),
        "another notifier has a mail server"
    );
    services.notifier.retry_rejected_emails(services.db.now()).await.unwrap();
    assert_eq!(services.undelivered_reason(left_over).await, None);
    services.db.advance_s(120);
    services.notifier.announce_email(None, services.db.now()).await.unwrap();
    assert_eq!(services.undelivered_reason(left_over).await, Some(DeliveryReason::MailOff));
}

async fn emergency_lifts_a_wrong_number_report_but_no_opt_out(db: Db) {
    use OptOutReason::{Stopped, WrongNumber, WrongNumberOrStopped};
    let services = Services::new(db).await;
    let Services { db, admin, chat, notifier, .. } = &services;
    let earlier = db.now();
    db.advance_s(60);
    let later = db.now();

    let cases: [(&str, &[_], bool); 5] = [
        ("+447400123401", &[(WrongNumber, earlier)], true),
        ("+447400123402", &[(WrongNumberOrStopped, earlier), (WrongNumber, later)], false),
        ("+447400123403", &[(Stopped, earlier), (WrongNumber, later)], false),
        ("+447400123404", &[(WrongNumber, earlier), (Stopped, later)], false),
        ("+447400123405", &[(WrongNumber, later), (Stopped, earlier)], false),
    ];
    for (phone, requests, is_lifted) in cases {
        for (reason, at) in requests {
            admin.import_opt_out(phone, Some(*reason), *at).await.unwrap();
        }
        notifier
            .store_inbound_sms(&InboundSms { sid: phone, ..services.sms(phone, "I smell gas") })
            .await
            .unwrap();
        let texts = chat.inbound_texts(db.now(), 10).await.unwrap();

        let own = create_chat(db, "I smell gas").await.conversation_id;
        let other = create_chat(db, "The gate code is 4471").await.conversation_id;
        chat.lift_wrong_number(own, texts.iter().find(|text| text.phone == phone).unwrap()).await.unwrap();
        assert_eq!(chat.is_suppressed(phone, Some(own)).await.unwrap(), !is_lifted, "{requests:?}");
        assert!(chat.is_suppressed(phone, Some(other)).await.unwrap(), "{requests:?}");

        admin.import_opt_out(phone, Some(Stopped), db.in_s(1)).await.unwrap();
        assert!(chat.is_suppressed(phone, Some(own)).await.unwrap(), "a later opt-out covers every chat");
    }
}
