//! Calls in the queue of customers' texts, whatever order their webhooks arrive in.

use std::assert_matches;

use deskbell_domain::incoming_calls::{CallState, Voicemail};
use deskbell_domain::notice_facts::Content;
use deskbell_domain::team::recipient::RecipientRole;
use deskbell_store::AppendMessage;
use deskbell_store::model::conversation::Conversation;
use deskbell_store::model::incoming_call::CallEvent::{
    Answered, Ended, Finished, NotConnected, PressedEmergencyKey, Speaking, Spoke,
};
use deskbell_store::model::incoming_call::{Call, CallEvent};
use deskbell_store::model::offline_reply::InboundText;

use super::*;

on_both_databases![
    each_call_is_due_once_whatever_its_webhooks,
    words_that_arrive_while_the_call_is_posted_are_kept,
    partial_words_survive_the_next_turn,
    call_rings_for_half_a_minute_at_most,
    call_gets_a_receipt_only_with_the_key_and_confirms_nothing,
    caller_is_asked_only_if_the_answer_matters,
    call_without_the_key_leaves_a_declined_chat_alone,
    blocking_a_missed_call_blocks_the_caller,
    typing_a_callers_number_does_not_divert_their_next_call,
    customer_can_decline_after_calling,
    answered_call_ends_only_a_wait_that_its_number_began,
    answered_calls_from_a_new_number_share_a_closed_chat,
    replies_stay_in_the_widget_once_the_caller_is_a_known_landline,
];

const CALL: Call<'static> = Call { sid: "CA1", from: BORIS, voicemail: Voicemail { key: None, turn: 0 } };
const AGREED: CallEvent<'static> = Finished { agrees_to_texts: true };

impl Services {
    /// Reports each webhook twice.
    async fn call(&self, call: Call<'_>, events: &[CallEvent<'_>]) {
        let owner = crate::fixtures::recipient(&self.db, RecipientRole::Owner, 1);
        for _ in 0..2 {
            self.notifier.start_call(call, Some(&owner), self.db.now()).await.unwrap();
        }
        for event in events.iter().flat_map(|event| [*event; 2]) {
            self.notifier.record_call_event(call, event, self.db.now()).await.unwrap();
        }
    }

    async fn asks_for_consent(&self, from: &str) -> bool {
        self.notifier.call_context(Some(from), Country::US, self.db.now()).await.unwrap().asks_for_consent
    }

    async fn due(&self) -> Vec<InboundText> {
        self.chat.inbound_texts(self.db.now(), 10).await.unwrap()
    }

    /// Posts the due call as the first message of a new chat.
    async fn post_call(&self) -> StartConversation {
        let call = self.due().await.remove(0);
        let mut chat = crate::fixtures::start(&self.db, &call.body);
        chat.token_hash = TokenHash::NONE;
        chat.channel = call.channel();
        chat.visitor.phone = Some(call.phone.clone());
        self.db.store.start_conversation(chat.clone()).await.unwrap();
        let message = self.chat.messages(chat.conversation_id, 0, 1).await.unwrap().messages.remove(0);
        self.chat.settle_text(&call, &message, self.db.now()).await.unwrap();
        self.poll().await;
        chat
    }

    async fn answer_call(&self, call: Call<'_>) -> Conversation {
        self.call(call, &[Answered, CallEvent::Connected]).await;
        let due = self.due().await.remove(0);
        let found = self.chat.find_chat_for_text(&due, Country::US).await.unwrap();
        let id = self.chat.log_answered_call(&due, found).await.unwrap().unwrap();
        assert_eq!(self.chat.log_answered_call(&due, found).await.unwrap(), None);
        self.chat.conversation(id).await.unwrap().unwrap()
    }

    /// A website chat whose customer checked the box, then called without pressing 1.
    async fn chat_joined_by_call(&self) -> StartConversation {
        let chat = create_chat(&self.db, "My tap drips").await;
        self.submit_checkbox(chat.conversation_id, true).await;
        self.call(CALL, &[Finished { agrees_to_texts: false }]).await;
        let call = self.due().await.remove(0);
        let message = crate::fixtures::append(&self.db, &chat, &call.body);
        self.db
            .store
            .append_message(AppendMessage {
                channel: call.channel(),
                privacy: Some(TextPrivacy::Withheld),
                ..message
            })
            .await
            .unwrap();
        let message = self.chat.messages(chat.conversation_id, 1, 1).await.unwrap().messages.remove(0);
        self.chat.settle_text(&call, &message, self.db.now()).await.unwrap();
        chat
    }
}

async fn each_call_is_due_once_whatever_its_webhooks(db: Db) {
    let services = Services::new(db).await;
    let silent = Some("(Missed call)");
    let leak = Some("(Missed call) A leak");
    let cases: [(&[CallEvent<'_>], _, _); 10] = [
        (&[NotConnected, PressedEmergencyKey], 45, silent),
        (&[NotConnected, Speaking("A lea", 2), Spoke("A leak"), Speaking("A", 1)], 45, leak),
        (&[], 180, silent),
        (&[Ended, NotConnected], 1, silent),
        (&[NotConnected, Spoke(""), Ended], 1, silent),
        (&[NotConnected, Spoke("A leak")], 45, leak),
        (&[NotConnected, Ended, Spoke("A leak")], 1, leak),
        (&[Answered, Ended, NotConnected, Ended], 1, silent),
        (&[NotConnected, Answered, Ended], 1, silent),
        (&[Answered, Ended], 30, None),
    ];
    for (index, (events, due_after_s, body)) in cases.into_iter().enumerate() {
        let call = Call { sid: &format!("CA{index}"), ..CALL };
        services.call(call, events).await;
        services.db.advance_s(due_after_s - 1);
        assert_eq!(services.due().await, [], "{events:?}");
        services.db.advance_s(1);
        let [due] = &services.due().await[..] else { panic!("{events:?}") };
        assert_eq!((due.call_state != Some(CallState::Answered)).then_some(&*due.body), body, "{events:?}");

        services.chat.discard_text(due).await.unwrap();
        services.call(call, events).await;
        services.db.advance_s(3_600);
        assert_eq!(services.due().await, [], "{events:?} repeated");
    }
}

async fn words_that_arrive_while_the_call_is_posted_are_kept(db: Db) {
    let services = Services::new(db).await;
    for (sid, is_deleted_first) in [("CA1", false), ("CA2", true)] {
        let call = Call { sid, ..CALL };
        services.call(call, &[Ended]).await;
        services.db.advance_s(1);
        let posted = services.due().await.remove(0);
        if is_deleted_first {
            services.chat.discard_text(&posted).await.unwrap();
        }
        services.call(call, &[Spoke("A leak")]).await;
        services.chat.discard_text(&posted).await.unwrap();
        let [words] = &services.due().await[..] else { panic!("{sid}") };
        assert_eq!(words.body, "(Missed call) A leak");
        services.chat.discard_text(words).await.unwrap();
    }
}

async fn call_rings_for_half_a_minute_at_most(db: Db) {
    let services = Services::new(db).await;
    let is_ringing_for =
        async |call| services.notifier.is_ringing_for(call, services.db.now()).await.unwrap();
    let second = Call { sid: "CA2", ..CALL };
    services.call(CALL, &[]).await;
    assert!(is_ringing_for(second).await);
    assert!(!is_ringing_for(CALL).await && !is_ringing_for(Call { from: OTHER, ..second }).await);
    services.db.advance_s(31);
    assert!(!is_ringing_for(second).await);
}

async fn call_gets_a_receipt_only_with_the_key_and_confirms_nothing(db: Db) {
    let services = Services::new(db).await;
    services.call(Call { sid: "CA0", from: OTHER, ..CALL }, &[Finished { agrees_to_texts: false }]).await;
    let without_key = services.post_call().await;
    services.send_reply(&without_key, "At ten").await;
    assert_eq!(
        services.undelivered_reason(without_key.conversation_id).await,
        Some(DeliveryReason::NoConsent)
    );

    services.call(CALL, &[AGREED]).await;
    services.post_call().await;
    let [receipt] = &services.lease_texts().await[..] else { panic!("one receipt is sent") };
    assert_eq!(receipt.delivery.phone, BORIS);
    assert_matches!(receipt.delivery.facts.content, Content::AutomaticText { is_confirmed: false, .. });

    let stopped = "+447400123458";
    services.notifier.apply_sms_keyword(&services.sms(stopped, "STOP"), SmsKeyword::Stop).await.unwrap();
    for (from, is_asked) in [(OTHER, true), (BORIS, false), (stopped, false), ("+442079460000", false)] {
        assert_eq!(services.asks_for_consent(from).await, is_asked, "{from}");
    }
    services.call(Call { sid: "CA2", from: stopped, ..CALL }, &[AGREED]).await;
    services.post_call().await;
    assert_eq!(previews(&services.lease_texts().await), []);
}

async fn caller_is_asked_only_if_the_answer_matters(db: Db) {
    let services = Services::new(db).await;
    assert!(services.asks_for_consent(BORIS).await);

    let id = create_chat(&services.db, "My tap drips").await.conversation_id;
    services.submit_checkbox(id, true).await;
    assert!(!services.asks_for_consent(BORIS).await, "the call would join a chat that allows texts");

    services.submit_checkbox(id, false).await;
    assert!(services.asks_for_consent(BORIS).await);
}

async fn call_without_the_key_leaves_a_declined_chat_alone(db: Db) {
    let services = Services::new(db).await;
    services.replied_chat(BORIS).await;
    services.lease_texts().await;
    services.db.advance_s(3 * 86_400);
    let id = services.declined_chat().await.conversation_id;
    services.call(CALL, &[AGREED]).await;
    let with_key = services.due().await.remove(0);
    let without_key = InboundText { consent_at: None, ..with_key.clone() };
    for (call, expected) in [(with_key, Some((id, TextPrivacy::Withheld))), (without_key, None)] {
        let found = services.chat.find_chat_for_text(&call, Country::US).await.unwrap();
        assert_eq!(found.map(|chat| (chat.id, chat.privacy)), expected);
    }
}

async fn blocking_a_missed_call_blocks_the_caller(db: Db) {
    let services = Services::new(db).await;
    services.call(CALL, &[Finished { agrees_to_texts: false }]).await;
    let id = services.post_call().await.conversation_id;
    services.change(id, ConversationChange::Block).await;
    assert_eq!(services.block_status(id).await, (true, true));
}

async fn typing_a_callers_number_does_not_divert_their_next_call(db: Db) {
    let services = Services::new(db).await;
    services.call(CALL, &[Finished { agrees_to_texts: false }]).await;
    let own = services.post_call().await.conversation_id;
    services.db.advance_s(600);
    let impostor = create_chat(&services.db, "Hello").await;
    services.submit_checkbox(impostor.conversation_id, true).await;
    services.call(Call { sid: "CA2", ..CALL }, &[AGREED]).await;
    let found = services.chat.find_chat_for_text(&services.due().await[0], Country::US).await.unwrap();
    assert_eq!(found.map(|chat| chat.id), Some(own));
}

async fn customer_can_decline_after_calling(db: Db) {
    let services = Services::new(db).await;
    let chat = services.chat_joined_by_call().await;
    services.submit_checkbox(chat.conversation_id, false).await;
    services.send_reply(&chat, "At ten").await;
    assert_eq!(services.undelivered_reason(chat.conversation_id).await, Some(DeliveryReason::NoConsent));
}

async fn replies_stay_in_the_widget_once_the_caller_is_a_known_landline(db: Db) {
    let services = Services::new(db).await;
    let chat = services.chat_joined_by_call().await;
    let id = chat.conversation_id;
    let is_text_only = async || {
        let chat = services.admin.conversation(id).await.unwrap().unwrap();
        services.admin.customer_reachability(&[chat], Country::US, services.db.now()).await.unwrap()[0]
            .is_text_only
    };
    services.send_reply(&chat, "At ten").await;
    let text = services.lease_texts().await.remove(0);
    let rejection = rejected(&services.db, text.attempt_id, 21_614, Rejection::Recipient);
    services.notifier.apply_delivery_changes(SENDER, &[rejection]).await.unwrap();
    services.poll().await;
    assert!(is_text_only().await);
    assert!(!services.asks_for_consent(BORIS).await);
    services.change(id, ConversationChange::Close { seen: None, request_rating: false }).await;
    services.db.store.append_message(crate::fixtures::append(&services.db, &chat, "Hello?")).await.unwrap();
    assert!(!is_text_only().await);
}

async fn answered_call_ends_only_a_wait_that_its_number_began(db: Db) {
    let services = Services::new(db).await;
    let website = create_chat(&services.db, "My tap drips").await.conversation_id;
    services.submit_checkbox(website, false).await;
    services.call(Call { from: OTHER, ..CALL }, &[AGREED]).await;
    let missed = services.post_call().await.conversation_id;
    for (from, id, is_response) in [(BORIS, website, false), (OTHER, missed, true)] {
        let chat = services.answer_call(Call { sid: from, from, ..CALL }).await;
        assert_eq!((chat.id, chat.waiting_since.is_none(), chat.first_reply_at), (id, is_response, None));
        let call = &services.admin.chat_calls(&[id]).await.unwrap()[&id][0];
        assert_eq!((&*call.teammate_name, call.is_first_response), ("Person 1", is_response));
    }
}

async fn answered_calls_from_a_new_number_share_a_closed_chat(db: Db) {
    let services = Services::new(db).await;
    let chat = services.answer_call(CALL).await;
    assert!(chat.closed_at.is_some());
    assert_eq!(services.answer_call(Call { sid: "CA2", ..CALL }).await.id, chat.id);
    services.call(Call { sid: "CA3", ..CALL }, &[AGREED]).await;
    let missed = services.due().await.remove(0);
    assert!(services.chat.find_chat_for_text(&missed, Country::US).await.unwrap().is_none());
}

async fn partial_words_survive_the_next_turn(db: Db) {
    let services = Services::new(db).await;
    services.call(CALL, &[NotConnected, Speaking("At 12 Elm", 3), CallEvent::Paused("")]).await;
    let next = Call { voicemail: Voicemail { key: None, turn: 1 }, ..CALL };
    services.call(next, &[Speaking("Hurry", 0), Ended]).await;
    services.db.advance_s(4);
    assert_eq!(services.due().await, [], "the final transcript may follow");
    services.db.advance_s(1);
    assert_eq!(services.due().await[0].body, "(Missed call) At 12 Elm Hurry");
}
