//! Calls in the queue of customers' texts, whatever order their webhooks arrive in.

use deskbell_domain::incoming_calls::CallState;
use deskbell_store::model::incoming_call::CallEvent::{Answered, Ended, Finished, NotConnected, Spoke};
use deskbell_store::model::incoming_call::{Call, CallEvent};
use deskbell_store::model::offline_reply::InboundText;

use super::*;

on_both_databases![
    each_call_is_due_once_whatever_its_webhooks,
    words_that_arrive_while_the_call_is_posted_are_kept,
    call_rings_for_half_a_minute_at_most,
    call_gets_a_receipt_only_with_the_key_and_confirms_nothing,
    call_without_the_key_leaves_a_declined_chat_alone,
];

const CALL: Call<'static> = Call { sid: "CA1", from: BORIS };
const AGREED: CallEvent<'static> = Finished { agrees_to_texts: true };

impl Services {
    /// Reports each webhook twice.
    async fn call(&self, call: Call<'_>, events: &[CallEvent<'_>]) {
        for _ in 0..2 {
            self.notifier.start_call(call, CallState::Ringing, self.db.now()).await.unwrap();
        }
        for event in events.iter().flat_map(|event| [*event; 2]) {
            self.notifier.record_call_event(call, event, self.db.now()).await.unwrap();
        }
    }

    async fn due(&self) -> Vec<InboundText> {
        self.chat.inbound_texts(self.db.now(), 10).await.unwrap()
    }

    /// Posts the due call as the first message of a new chat.
    async fn post_call(&self) -> StartConversation {
        let call = self.due().await.remove(0);
        let mut chat = crate::fixtures::start(&self.db, &call.body);
        (chat.token_hash, chat.visitor.phone) = (TokenHash::NONE, Some(call.phone.clone()));
        self.db.store.start_conversation(chat.clone()).await.unwrap();
        let message = self.chat.messages(chat.conversation_id, 0, 1).await.unwrap().messages.remove(0);
        self.chat.settle_text(&call, &message, self.db.now()).await.unwrap();
        self.poll().await;
        chat
    }
}

async fn each_call_is_due_once_whatever_its_webhooks(db: Db) {
    let services = Services::new(db).await;
    let (silent, leak) = (Some("(Missed call)"), Some("(Missed call) A leak"));
    let cases: [(&[CallEvent<'_>], _, _); 8] = [
        (&[], 180, silent),
        (&[Ended, NotConnected], 1, silent),
        (&[NotConnected, Spoke(""), Ended], 1, silent),
        (&[NotConnected, Spoke("A leak")], 45, leak),
        (&[NotConnected, Ended, Spoke("A leak")], 1, leak),
        (&[Answered, Ended, NotConnected, Ended], 1, silent),
        (&[NotConnected, Answered, Ended], 1, silent),
        (&[Answered, Ended], 1_800, None),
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
    services.call(Call { sid: "CA0", from: OTHER }, &[Finished { agrees_to_texts: false }]).await;
    let without_key = services.post_call().await;
    services.send_reply(&without_key, "At ten").await;
    assert_eq!(
        services.undelivered_reason(without_key.conversation_id).await,
        Some(DeliveryReason::NoConsent)
    );

    services.call(CALL, &[AGREED]).await;
    services.post_call().await;
    let [receipt] = &services.claim_texts().await[..] else { panic!("one receipt is sent") };
    assert_eq!(receipt.delivery.phone, BORIS);
    assert!(!receipt.delivery.facts.answer.as_ref().unwrap().is_confirmed);

    let stopped = "+447400123458";
    services.notifier.apply_sms_keyword(&services.sms(stopped, "STOP"), SmsKeyword::Stop).await.unwrap();
    for (from, is_textable) in [(BORIS, true), (stopped, false), ("+442079460000", false)] {
        let context = services.notifier.call_context(Some(from), Country::US).await.unwrap();
        assert_eq!(context.is_textable, is_textable, "{from}");
    }
    services.call(Call { sid: "CA2", from: stopped }, &[AGREED]).await;
    services.post_call().await;
    assert_eq!(previews(&services.claim_texts().await), []);
}

async fn call_without_the_key_leaves_a_declined_chat_alone(db: Db) {
    let services = Services::new(db).await;
    let id = services.declined_chat().await.conversation_id;
    services.call(CALL, &[AGREED]).await;
    let with_key = services.due().await.remove(0);
    let without_key = InboundText { consent_at: None, ..with_key.clone() };
    for (call, expected) in [(with_key, Some((id, TextPrivacy::Withheld))), (without_key, None)] {
        let found = services.chat.find_chat_for_text(&call, Country::US).await.unwrap();
        assert_eq!(found.map(|chat| (chat.id, chat.privacy)), expected);
    }
}
