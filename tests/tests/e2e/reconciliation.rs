//! Ambiguous responses: a message that Twilio may have accepted is looked up, never blindly resent.

use deskbell_e2e::{Chat, Deployment, FirstMessage, OWNER, SOON, e2e_tests};
use deskbell_testkit::wait_until;
use deskbell_twilio_sim::{CallbackMode, FaultKind, FaultSpec, Operation};
use serde_json::Value;

e2e_tests! {
    accepted_message_with_lost_response_is_found_by_lookup,
    callback_resolves_ambiguous_response,
    unaccepted_message_is_resent_once_and_flagged,
    lookup_is_retried_when_list_lags_or_fails,
}

/// Starts a chat whose first Twilio request hits `fault`.
async fn start_chat_with_fault(deskbell: &Deployment, fault: FaultSpec) -> Chat {
    let faults_before = deskbell.twilio.counts().faults;
    let what = format!("{:?} is triggered", fault.kind);
    deskbell.twilio.inject_fault(FaultSpec { times: Some(1), ..fault });
    let chat = deskbell.website.start_chat(FirstMessage::new(what.clone())).await;
    wait_until(&what, SOON, async || deskbell.twilio.counts().faults > faults_before).await;
    chat
}

fn fault(kind: FaultKind) -> FaultSpec {
    FaultSpec::new(kind)
}

fn accepting(kind: FaultKind) -> FaultSpec {
    FaultSpec { accept: true, ..FaultSpec::new(kind) }
}

async fn accepted_message_with_lost_response_is_found_by_lookup(deskbell: &mut Deployment) {
    deskbell.twilio.update_behavior(|behavior| behavior.callbacks = CallbackMode::Lost);
    let slow_body = FaultSpec { delay_ms: Some(5_000), ..FaultSpec::new(FaultKind::SlowBody) };
    let faults = [
        fault(FaultKind::AcceptThen500),
        fault(FaultKind::AcceptThenDrop),
        fault(FaultKind::TruncatedJson),
        accepting(FaultKind::Html502),
        accepting(FaultKind::Hang),
        slow_body,
    ];
    let mut chats = Vec::new();
    for fault in faults {
        chats.push(start_chat_with_fault(deskbell, fault).await);
    }
    deskbell.wait_until_settled().await;

    let admin = deskbell.admin().await;
    for chat in &chats {
        let log = admin.deliveries_for(chat).await;
        let [delivery] = &log[..] else { panic!("expected one delivery: {log:#?}") };
        assert_eq!(delivery["resend"], Value::Null, "{delivery:#}");
        assert_eq!(delivery["attempts"].as_array().map(Vec::len), Some(1), "{delivery:#}");
        assert!(delivery["attempts"][0]["sid"].is_string(), "{delivery:#}");
    }
    assert_eq!(deskbell.texts_to(OWNER).len(), chats.len());
}

async fn callback_resolves_ambiguous_response(deskbell: &mut Deployment) {
    deskbell.twilio.inject_fault(FaultSpec { on: Operation::List, ..FaultSpec::new(FaultKind::Error500) });
    let chat = start_chat_with_fault(deskbell, fault(FaultKind::AcceptThen500)).await;

    let delivery = deskbell.admin().await.wait_for_delivery_state(&chat, "delivered").await;

    assert_eq!(delivery["resend"], Value::Null);
    assert_eq!(deskbell.texts_to(OWNER).len(), 1);
}

async fn unaccepted_message_is_resent_once_and_flagged(deskbell: &mut Deployment) {
    let faults = [
        fault(FaultKind::Error500),
        fault(FaultKind::Html502),
        fault(FaultKind::Hang),
        FaultSpec { to: Some(OWNER.to_owned()), ..FaultSpec::new(FaultKind::ResetBeforeReading) },
    ];
    let mut chats = Vec::new();
    for fault in faults {
        chats.push(start_chat_with_fault(deskbell, fault).await);
    }

    let admin = deskbell.admin().await;
    for chat in &chats {
        let delivery = admin.wait_for_delivery_state(chat, "delivered").await;
        assert_eq!(delivery["resend"], "possible_duplicate", "{delivery:#}");
        assert_eq!(delivery["attempts"].as_array().map(Vec::len), Some(2), "{delivery:#}");
    }
    assert_eq!(deskbell.texts_to(OWNER).len(), chats.len());
}

async fn lookup_is_retried_when_list_lags_or_fails(deskbell: &mut Deployment) {
    deskbell.twilio.update_behavior(|behavior| {
        behavior.callbacks = CallbackMode::Lost;
        behavior.list_visibility_delay_ms = 1_500;
    });
    deskbell.twilio.inject_fault(FaultSpec {
        on: Operation::List,
        times: Some(1),
        ..FaultSpec::new(FaultKind::Error500)
    });
    start_chat_with_fault(deskbell, fault(FaultKind::AcceptThenDrop)).await;
    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.texts_to(OWNER).len(), 1);
}
