//! Offline replies, across all three services. On PostgreSQL, each service uses its own role.

mod hand_over;
mod texters;

use deskbell_domain::conversations::{Author, TextPrivacy};
use deskbell_domain::delivery::{DeliveryReason, Rejection};
use deskbell_domain::people::recipient::MailWhen;
use deskbell_domain::people::recipient::RecipientRole::Owner;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::phone::Country;
use deskbell_domain::reaching::{CustomerTexts, MailAudience, SenderKind};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ConversationId, UserId};
use deskbell_store::model::conversation::{ConversationChange, ConversationFilter, ConversationOrder};
use deskbell_store::model::inbound_sms::SmsWish;
use deskbell_store::model::reach::{ContactAuthor, ContactChange, ContactChanged, ReachProgress, Silence};
use deskbell_store::model::sms_answer::InboundSms;
use deskbell_store::{ClaimedAttempt, StartConversation, Store};

use super::{ROLES, apply_roles, as_seen_by};
use crate::claims::{Ask, SENDER, link_hash};
use crate::db::Db;
use crate::drafts::{NEW_CHAT, any_hash, planned_many, recipient, reply, started};
use crate::transitions::rejected;

on_both_databases![
    an_answer_goes_once_and_to_one_number,
    what_reached_nobody_goes_along_with_the_next_answer,
    what_is_seen_to_or_too_long_does_not_go_along,
    a_mail_stays_sent_when_the_number_is_corrected,
    what_has_changed_by_the_claim_counts,
    texts_to_customers_hold_back_no_alert,
    whoever_was_not_reached_needs_an_answer_until_somebody_sees_to_it,
    a_link_opens_its_chat_while_the_number_is_the_customers,
    a_text_belongs_to_the_chat_that_its_sender_was_last_texted_about,
    a_number_that_changes_under_an_unseen_answer_is_told_once,
    an_answer_from_before_an_outage_is_not_texted,
    an_address_gets_mails_until_its_owner_or_the_operator_ends_them,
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
    async fn of(db: Db) -> Self {
        if db.is_postgres() {
            apply_roles(&db.url());
        }
        let [chat, admin, notifier] =
            ROLES.map(|role| if db.is_postgres() { as_seen_by(role, &db) } else { db.store.clone() });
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

    async fn give(&self, id: ConversationId, phone: &str) -> ContactChanged {
        let author = ContactAuthor { token: any_hash(), consent: Some("short-2"), now: self.db.now() };
        self.chat.change_own_contact(id, &number(phone), author).await.unwrap()
    }

    /// Creates a chat whose customer has left, with a staff reply from 30 seconds ago.
    async fn answered(&self, phone: &str) -> StartConversation {
        let chat = started(&self.db, "My tap drips").await;
        self.give(chat.conversation_id, phone).await;
        self.answer(&chat, "At ten").await;
        chat
    }

    async fn answer(&self, chat: &StartConversation, words: &str) {
        self.admin.reply(&reply(&self.db, chat, None, words)).await.unwrap();
        self.db.advance_s(30);
        self.look().await;
    }

    /// Runs each step twice concurrently, like two processes.
    async fn look(&self) {
        for id in self.admin.unseen_answers_due(self.db.now(), 100).await.unwrap() {
            let look = || self.admin.look_at_unseen_answers(id, &self.db.clock, Country::US, None);
            tokio::try_join!(look(), look()).unwrap();
        }
        for text in self.admin.missed_customers(100).await.unwrap() {
            let follow_up = || self.admin.follow_up_missed(&text, &self.db.clock, Country::US);
            tokio::try_join!(follow_up(), follow_up()).unwrap();
        }
    }

    async fn sent(&self) -> Vec<ClaimedAttempt> {
        Ask::default().of(&self.db, &self.notifier).await.attempts
    }

    async fn mailed(&self) -> Vec<ClaimedAttempt> {
        Ask { sender: "mail", providers: &["mail"], ..Ask::default() }
            .of(&self.db, &self.notifier)
            .await
            .attempts
    }

    async fn unreached(&self, id: ConversationId) -> Option<DeliveryReason> {
        self.look().await;
        let chat = self.admin.conversation(id).await.unwrap().unwrap();
        match self.admin.reach_of(&[chat], Country::US, self.db.now()).await.unwrap()[0].progress {
            Some(ReachProgress::Unreached(reason)) => Some(reason),
            _ => None,
        }
    }

    fn sms<'a>(&self, from: &'a str, body: &'a str) -> InboundSms<'a> {
        InboundSms { sid: body, from, to: None, body, media: &[], received_at: self.db.now() }
    }
}

fn number(phone: &str) -> ContactChange {
    ContactChange { phone: Some(Some(phone.to_owned())), ..ContactChange::default() }
}

fn told(sent: &[ClaimedAttempt]) -> Vec<(&str, &str)> {
    sent.iter().map(|text| (&*text.delivery.phone, &*text.delivery.facts.preview)).collect()
}

async fn an_answer_goes_once_and_to_one_number(db: Db) {
    let at = Services::of(db).await;
    let chat = at.answered(BORIS).await;
    assert_eq!(told(&at.sent().await), [(BORIS, "At ten")]);

    at.give(chat.conversation_id, OTHER).await;
    let entry = at.db.entry("conversation.send_now");
    at.admin
        .look_at_unseen_answers(chat.conversation_id, &at.db.clock, Country::US, Some(&entry))
        .await
        .unwrap();
    assert_eq!(at.sent().await, []);
    at.answer(&chat, "Bring the key").await;
    assert_eq!(told(&at.sent().await), [(OTHER, "Bring the key")]);

    for (phone, is_refused) in [(BORIS, false), (OTHER, false), ("+44 7400 123457", false), (BORIS, true)] {
        assert_eq!(
            at.give(chat.conversation_id, phone).await == ContactChanged::TooOften,
            is_refused,
            "{phone}"
        );
    }
    assert_eq!(at.db.words("SELECT consent_phone AS value FROM customer_reach").await, ["+44 7400 123457"]);
}

async fn what_reached_nobody_goes_along_with_the_next_answer(db: Db) {
    let at = Services::of(db).await;
    for (later_s, next, texted) in [
        (60, "Did you get that?", "At ten\nDid you get that?"),
        (60, "At ten", "At ten"),
        (86_400, "Shall we come?", "Shall we come?"),
    ] {
        let chat = at.answered("020 7946 0001").await;
        at.db.advance_s(later_s);
        at.db.store.append_message(crate::drafts::append(&at.db, &chat, "Hello?")).await.unwrap();
        at.give(chat.conversation_id, BORIS).await;
        at.answer(&chat, next).await;
        assert_eq!(told(&at.sent().await), [(BORIS, texted)]);
    }
}

async fn what_is_seen_to_or_too_long_does_not_go_along(db: Db) {
    let at = Services::of(db).await;
    let (called, long) = (at.answered("020 7946 0001").await, at.answered("020 7946 0002").await);
    let done = ConversationChange::EndWait { seen: 2 };
    at.admin
        .change_conversation(called.conversation_id, done, &at.db.entry("conversation.end_wait"))
        .await
        .unwrap();
    at.answer(&long, &"And so on. ".repeat(40)).await;
    for chat in [called, long] {
        at.give(chat.conversation_id, BORIS).await;
        at.answer(&chat, "At eleven").await;
        assert_eq!(told(&at.sent().await), [(BORIS, "At eleven")]);
    }
}

async fn a_mail_stays_sent_when_the_number_is_corrected(db: Db) {
    let at = Services::of(db).await;
    at.notifier.announce_mail(Some(MailAudience::Everybody), at.db.now()).await.unwrap();
    let id = at.answered(BORIS).await.conversation_id;
    let refused = rejected(&at.db, at.sent().await[0].attempt_id, 21_602, Rejection::Request);
    let address =
        ContactChange { email: Some(Some("boris@example.com".to_owned())), ..ContactChange::default() };
    at.admin.edit_contact(id, &address, &at.db.entry("conversation.edit_contact")).await.unwrap();
    at.notifier.apply(SENDER, &[refused]).await.unwrap();
    at.db.advance_s(1);
    at.look().await;
    assert_eq!(told(&at.mailed().await), [("boris@example.com", "At ten")]);

    at.give(id, OTHER).await;
    assert_eq!(at.unreached(id).await, None);
}

async fn what_has_changed_by_the_claim_counts(db: Db) {
    let at = Services::of(db).await;
    let late = at.answered(BORIS).await.conversation_id;
    at.db.advance_s(3_600);
    let seen = at.answered(BORIS).await.conversation_id;
    at.chat.mark_seen(seen, Author::Visitor, 2).await.unwrap();
    let corrected = at.answered(BORIS).await.conversation_id;
    at.admin
        .edit_contact(corrected, &number(OTHER), &at.db.entry("conversation.edit_contact"))
        .await
        .unwrap();
    let heard_of_late = at.sms(OTHER, "START");
    let stopped = at.answered(OTHER).await.conversation_id;
    at.notifier.heed_sms(&at.sms(OTHER, "STOP"), SmsWish::Stop).await.unwrap();
    at.notifier.heed_sms(&at.sms(OTHER, "Yes"), SmsWish::Yes).await.unwrap();

    at.notifier.heed_sms(&heard_of_late, SmsWish::Start).await.unwrap();

    assert_eq!(at.sent().await, []);
    assert_eq!(at.unreached(late).await, Some(DeliveryReason::TooOld));
    assert_eq!(at.unreached(seen).await, None);
    assert_eq!(at.unreached(corrected).await, Some(DeliveryReason::WrongNumber));
    assert_eq!(at.unreached(stopped).await, Some(DeliveryReason::Silenced));
}

async fn texts_to_customers_hold_back_no_alert(db: Db) {
    let at = Services::of(db).await;
    let owner = recipient(&at.db, Owner, 1);
    at.answered(BORIS).await;
    at.answered(OTHER).await;
    let third = at.answered(BORIS).await.conversation_id;
    planned_many(&at.db, &owner, NEW_CHAT, 1).await;

    let first = Ask { limit: 1, ..Ask::default() }.of(&at.db, &at.notifier).await.attempts;
    assert_eq!(first[0].delivery.kind, NEW_CHAT);
    let sent = at.sent().await;
    assert_eq!((sent.len(), at.unreached(third).await), (2, Some(DeliveryReason::CustomerCap)));

    let refused = rejected(&at.db, sent[0].attempt_id, 20_003, Rejection::Configuration);
    at.notifier.apply(SENDER, &[refused]).await.unwrap();
    let budget = at.notifier.budget(SENDER).await.unwrap();
    assert_eq!((budget.segments, budget.circuit_until), (1, None));
}

async fn whoever_was_not_reached_needs_an_answer_until_somebody_sees_to_it(db: Db) {
    let at = Services::of(db).await;
    let mut owner = recipient(&at.db, Owner, 1);
    (owner.email, owner.email_when) = (Some("sam@example.com".to_owned()), MailWhen::IfTextFails);
    at.notifier.announce_mail(Some(MailAudience::Everybody), at.db.now()).await.unwrap();
    at.admin.add_recipient(&owner, &at.db.entry("recipient.add")).await.unwrap();
    let called = at.answered("020 7946 0001").await.conversation_id;
    let unanswered = started(&at.db, "Hello").await.conversation_id;
    at.db.advance_s(1);
    let back = at.answered("020 7946 0002").await.conversation_id;
    let forgotten = at.answered("020 7946 0003").await.conversation_id;
    let waiting = async || {
        let mut filter =
            ConversationFilter { order: ConversationOrder::Waiting, ..ConversationFilter::default() };
        let mut ids = Vec::new();
        while let Some(chat) = at.admin.conversations(&filter, 1).await.unwrap().pop() {
            filter.after = Some(filter.order.place(&chat));
            ids.push(chat.id);
        }
        ids
    };
    assert_eq!(waiting().await, [called, unanswered, back, forgotten]);

    let done = ConversationChange::EndWait { seen: 2 };
    at.admin.change_conversation(called, done, &at.db.entry("conversation.end_wait")).await.unwrap();
    at.chat.mark_seen(back, Author::Visitor, 2).await.unwrap();
    assert_eq!(waiting().await, [unanswered, forgotten]);
    assert_eq!(at.admin.conversation_counts(UserId::mint(&at.db.clock)).await.unwrap().waiting, 2);
    let stored = at.admin.settings().await.unwrap();
    at.db.save_settings(&stored.settings, stored.version).await.unwrap();
    assert_eq!(at.notifier.reschedule(at.db.now()).await.unwrap(), 0);
    assert_eq!(at.sent().await, [], "saving settings doesn't shorten the grace period");
    at.db.advance_s(15 * 60);
    assert_eq!(told(&at.sent().await), [(owner.phone.as_e164(), "not a mobile number. Call 020 7946 0003")]);
}

async fn a_link_opens_its_chat_while_the_number_is_the_customers(db: Db) {
    let at = Services::of(db).await;
    let id = at.answered(BORIS).await.conversation_id;
    let (link, key, now) =
        (TokenHash::from_bytes(link_hash(&at.sent().await[0].delivery)), any_hash(), at.db.now());
    let another = at.answered(BORIS).await.conversation_id;
    assert_eq!(at.chat.open_customer_link(link, key, at.db.in_s(31 * 86_400)).await.unwrap(), None);
    assert_eq!(at.chat.open_customer_link(link, key, now).await.unwrap().unwrap().id, id);
    for (chat, token, opens) in [(id, key, true), (id, link, false), (another, key, false)] {
        assert_eq!(at.chat.visitor_may_read(chat, token).await.unwrap(), opens);
        assert_eq!(at.chat.live_view(chat, token).await.unwrap().is_some(), opens);
        assert_eq!(at.chat.first_token_for(chat, token).await.unwrap().is_some(), opens);
    }

    at.chat.mark_seen(id, Author::Visitor, 2).await.unwrap();
    assert_eq!(at.chat.decline_customer_link(link, Silence::NotTheirs, now).await.unwrap(), Some(id));
    assert!(!at.chat.visitor_may_read(id, key).await.unwrap());
    assert_eq!(at.chat.open_customer_link(link, key, now).await.unwrap(), None);
    assert_eq!(at.unreached(id).await, Some(DeliveryReason::WrongNumber));
    assert_eq!(at.sent().await, [], "texts about the other chat stop too");
}

async fn a_text_belongs_to_the_chat_that_its_sender_was_last_texted_about(db: Db) {
    let at = Services::of(db).await;
    at.answered(BORIS).await;
    let latest = at.answered(BORIS).await.conversation_id;
    at.sent().await;
    at.answered(BORIS).await;
    assert_eq!(at.sent().await, [], "over the limit");

    at.give(started(&at.db, "I only type his number").await.conversation_id, BORIS).await;
    assert!(!at.notifier.keep_sms_answer(&at.sms("22395", "Your code is 1234")).await.unwrap());
    assert!(at.notifier.keep_sms_answer(&at.sms(BORIS, "Fine")).await.unwrap());

    let mut text = at.chat.inbound_texts(10).await.unwrap().remove(0);
    let chat = at.chat.chat_of_text(&text, Country::US).await.unwrap().unwrap();
    assert_eq!((chat.id, chat.privacy), (latest, TextPrivacy::Withheld));
    let message = at.chat.messages(chat.id, 0, 1).await.unwrap().messages.remove(0);
    at.chat.settle_text(&text, &message, at.db.now()).await.unwrap();
    assert_eq!(at.chat.inbound_texts(10).await.unwrap(), []);
    text.received_at = at.db.in_s(31 * 86_400);
    assert!(at.chat.chat_of_text(&text, Country::US).await.unwrap().is_none());
}

async fn a_number_that_changes_under_an_unseen_answer_is_told_once(db: Db) {
    let at = Services::of(db).await;
    let owner = recipient(&at.db, Owner, 1);
    at.admin.add_recipient(&owner, &at.db.entry("recipient.add")).await.unwrap();
    let mistyped = at.answered(BORIS).await;
    at.sent().await;
    let without = started(&at.db, "Hello").await;
    at.answer(&without, "At ten").await;

    for id in [mistyped.conversation_id, without.conversation_id] {
        at.give(id, OTHER).await;
        assert_eq!(at.unreached(id).await, Some(DeliveryReason::WrongNumber));
        at.db.advance_s(15 * 60);
        assert_eq!(
            told(&at.sent().await),
            [(owner.phone.as_e164(), "the number was missing or wrong. Call 07400 123457")]
        );
    }
}

async fn an_answer_from_before_an_outage_is_not_texted(db: Db) {
    let at = Services::of(db).await;
    let chat = started(&at.db, "My tap drips").await;
    at.give(chat.conversation_id, BORIS).await;
    at.admin.reply(&reply(&at.db, &chat, None, "I am at the door")).await.unwrap();
    at.db.advance_s(2 * 86_400);
    assert_eq!(at.unreached(chat.conversation_id).await, Some(DeliveryReason::TooOld));
    assert_eq!(at.sent().await, []);
}

async fn an_address_gets_mails_until_its_owner_or_the_operator_ends_them(db: Db) {
    let at = Services::of(db).await;
    at.notifier.announce_mail(Some(MailAudience::Everybody), at.db.now()).await.unwrap();
    assert_eq!(at.chat.mail_audience().await.unwrap(), Some(MailAudience::Everybody));
    let answered = async |address: &str| {
        let chat = started(&at.db, "Hello").await;
        let change = ContactChange { email: Some(Some(address.to_owned())), ..ContactChange::default() };
        at.admin
            .edit_contact(chat.conversation_id, &change, &at.db.entry("conversation.edit_contact"))
            .await
            .unwrap();
        at.answer(&chat, "At ten").await;
        chat.conversation_id
    };

    let mistyped = answered("Boris@example.com").await;
    assert_eq!(at.sent().await, [], "the SMS sender doesn't claim emails");
    let sent = at.mailed().await;
    assert_eq!(told(&sent), [("boris@example.com", "At ten")]);
    let again = answered("boris@example.com").await;
    let link = TokenHash::from_bytes(link_hash(&sent[0].delivery));
    at.chat.decline_customer_link(link, Silence::NotTheirs, at.db.now()).await.unwrap();
    assert_eq!(at.mailed().await, []);
    assert_eq!(at.unreached(mistyped).await, Some(DeliveryReason::WrongAddress));
    assert_eq!(at.unreached(again).await, Some(DeliveryReason::Unsubscribed));

    let left_over = answered("anna@example.com").await;
    assert!(
        at.notifier.announce_mail(None, at.db.now()).await.unwrap(),
        "another notifier has a mail server"
    );
    at.notifier.retry_refused_mails(at.db.now()).await.unwrap();
    assert_eq!(at.unreached(left_over).await, None);
    at.db.advance_s(120);
    at.notifier.announce_mail(None, at.db.now()).await.unwrap();
    assert_eq!(at.unreached(left_over).await, Some(DeliveryReason::MailOff));
}
