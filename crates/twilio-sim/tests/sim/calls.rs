//! Phone calls, from the request to the last webhook.

use std::assert_matches;

use deskbell_twilio::callback::CallCallback;
use deskbell_twilio::twiml::{self, Speech};
use deskbell_twilio::{CallStatus, NewCall, SendError};
use deskbell_twilio_sim::{CallAction, FaultKind, FaultSpec, SimHandle};
use serde_json::{Value, json};
use url::Url;

use crate::setup::{ACCOUNT, FROM, OTHER, TO, TOKEN, client, http, start};
use crate::webhooks::{Harness, PUBLIC_URL};

/// A call with no webhooks.
fn plain_call() -> NewCall {
    NewCall {
        to: TO.to_owned(),
        from: FROM.to_owned(),
        twiml: twiml::say("A <b> leak"),
        status_callback: None,
    }
}

async fn place_call(sim: &SimHandle) -> String {
    let action: Url = format!("{PUBLIC_URL}/key?a=1&b=2").parse().unwrap();
    let parts =
        [Speech { text: "Miller & Sons.", locale: None }, Speech { text: "<Hilfe>", locale: Some("de") }];
    let call = NewCall {
        twiml: twiml::announce(&parts, Some(&action)),
        status_callback: format!("{PUBLIC_URL}/status").parse().ok(),
        ..plain_call()
    };
    client(sim).create_call(&call).await.unwrap().sid
}

async fn next_callback(harness: &mut Harness) -> (CallStatus, Option<String>) {
    let post = harness.next().await;
    assert!(post.has_valid_signature);
    let callback = CallCallback::parse(&post.params).unwrap();
    assert_eq!(callback.call_sid, harness.sim.calls()[0].sid);
    (callback.status, callback.digits)
}

#[tokio::test]
async fn keypress_is_posted_and_response_is_spoken() {
    let mut harness = Harness::start("<Response><Say>It is yours.</Say></Response>").await;
    let sid = place_call(&harness.sim).await;
    let call = harness.sim.calls().remove(0);
    assert_eq!((&*call.status, &*call.said), ("ringing", "Miller & Sons. <Hilfe>"));
    harness.sim.respond_to_call(&sid, CallAction::Press('1')).await;
    assert_eq!(next_callback(&mut harness).await, (CallStatus::InProgress, Some("1".to_owned())));
    assert_eq!(next_callback(&mut harness).await, (CallStatus::Completed, None));
    assert_eq!(harness.sim.calls()[0].replies, ["It is yours."]);
}

#[tokio::test]
async fn gather_response_keeps_call_open() {
    let harness = Harness::start("<Response><Gather><Say>Press 1.</Say></Gather></Response>").await;
    let sid = place_call(&harness.sim).await;
    for key in ['2', '3'] {
        harness.sim.respond_to_call(&sid, CallAction::Press(key)).await;
    }
    let call = harness.sim.calls().remove(0);
    assert_eq!((&*call.status, call.replies.len(), harness.sim.callbacks().len()), ("in-progress", 2, 0));
}

#[tokio::test]
async fn call_without_keypress_reports_only_final_status() {
    for (action, status) in [
        (CallAction::Voicemail, CallStatus::Completed),
        (CallAction::RingOut, CallStatus::NoAnswer),
        (CallAction::Busy, CallStatus::Busy),
    ] {
        let mut harness = Harness::start("").await;
        let sid = place_call(&harness.sim).await;
        harness.sim.respond_to_call(&sid, action).await;
        assert_eq!(client(&harness.sim).fetch_call(&sid).await.unwrap().status, status);
        assert_eq!(next_callback(&mut harness).await, (status, None));
    }
}

#[tokio::test]
async fn unanswered_call_times_out() {
    let mut harness = Harness::start("").await;
    let status = format!("{PUBLIC_URL}/status");
    let form = [
        ("To", TO),
        ("From", FROM),
        ("Twiml", "<Response/>"),
        ("Timeout", "1"),
        ("StatusCallback", status.as_str()),
    ];
    let url = format!("{}/2010-04-01/Accounts/{ACCOUNT}/Calls.json", harness.sim.url);
    let created = http().post(url).basic_auth(ACCOUNT, Some(TOKEN)).form(&form).send().await.unwrap();
    assert_eq!(created.status(), 201);
    assert_eq!(next_callback(&mut harness).await, (CallStatus::NoAnswer, None));
}

#[tokio::test]
async fn call_is_listed_after_dropped_response() {
    let sim = start().await;
    sim.inject_fault(FaultSpec::new(FaultKind::AcceptThenDrop));
    let client = client(&sim);
    assert_matches!(client.create_call(&plain_call()).await, Err(SendError::Ambiguous { .. }));
    let listed = client.list_calls(FROM, TO).await.unwrap();
    assert_eq!((listed.len(), &listed[0].sid), (1, &sim.calls()[0].sid));
    assert!(listed[0].date_created.is_some());
    assert!(client.list_calls(FROM, OTHER).await.unwrap().is_empty());
}

#[tokio::test]
async fn invalid_request_creates_no_call() {
    let sim = start().await;
    assert!(client(&sim).find_number(FROM).await.unwrap().unwrap().capabilities.voice);
    for (call, code) in [
        (NewCall { to: "+1".to_owned(), ..plain_call() }, 21211),
        (NewCall { from: "+15005550007".to_owned(), ..plain_call() }, 21210),
        (NewCall { twiml: "<Response>".to_owned(), ..plain_call() }, 12100),
        (NewCall { twiml: "x".repeat(4_001), ..plain_call() }, 32018),
    ] {
        assert_eq!(client(&sim).create_call(&call).await.unwrap_err().code(), Some(code));
    }
    assert!(sim.calls().is_empty());
}

#[tokio::test]
async fn page_shows_keypad_until_call_ends() {
    let sim = start().await;
    let get = async |path| http().get(format!("{}{path}", sim.url)).send().await.unwrap();
    let sid = client(&sim).create_call(&plain_call()).await.unwrap().sid;
    let html = get("/phones").await.text().await.unwrap();
    assert!(html.contains("A &lt;b&gt; leak") && html.contains("Press 1"), "{html}");

    let url = format!("{}/control/calls/{sid}", sim.url);
    for (action, status) in
        [(json!({ "press": "x" }), 400), (json!({ "press": "1" }), 200), (json!("busy"), 400)]
    {
        assert_eq!(http().post(&url).json(&action).send().await.unwrap().status(), status, "{action}");
    }
    let listed: Value = get("/control/calls").await.json().await.unwrap();
    assert_eq!(listed["calls"][0]["status"], "completed");
    assert!(!get("/phones").await.text().await.unwrap().contains("Press 1"));
}
