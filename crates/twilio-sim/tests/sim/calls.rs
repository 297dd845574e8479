//! Phone calls, from the request to the last webhook.

use deskbell_twilio::callback::CallCallback;
use deskbell_twilio::twiml::{self, Speech};
use deskbell_twilio::{CallStatus, NewCall, SendError};
use deskbell_twilio_sim::{FaultKind, FaultSpec, PickUp, SimHandle};
use serde_json::{Value, json};
use url::Url;

use crate::setup::{ACCOUNT, FROM, OTHER, TO, TOKEN, client, http, start};
use crate::webhooks::{PUBLIC, Stage};

/// A call with no webhooks.
fn plain_call() -> NewCall {
    NewCall {
        to: TO.to_owned(),
        from: FROM.to_owned(),
        twiml: twiml::say("A <b> leak"),
        status_callback: None,
    }
}

async fn ring(sim: &SimHandle) -> String {
    let action: Url = format!("{PUBLIC}/key?a=1&b=2").parse().unwrap();
    let parts =
        [Speech { words: "Miller & Sons.", locale: None }, Speech { words: "<Hilfe>", locale: Some("de") }];
    let call = NewCall {
        twiml: twiml::announce(&parts, Some(&action)),
        status_callback: format!("{PUBLIC}/status").parse().ok(),
        ..plain_call()
    };
    client(sim).create_call(&call).await.unwrap().sid
}

async fn heard(stage: &mut Stage) -> (CallStatus, Option<String>) {
    let post = stage.next().await;
    assert!(post.is_genuine);
    let callback = CallCallback::parse(&post.params).unwrap();
    assert_eq!(callback.call_sid, stage.sim.calls()[0].sid);
    (callback.status, callback.digits)
}

#[tokio::test]
async fn a_key_is_posted_and_its_answer_is_said_before_the_end() {
    let mut stage = Stage::start("<Response><Say>It is yours.</Say></Response>").await;
    let sid = ring(&stage.sim).await;
    let call = stage.sim.calls().remove(0);
    assert_eq!((&*call.status, &*call.said), ("ringing", "Miller & Sons. <Hilfe>"));
    stage.sim.pick_up(&sid, PickUp::Press('1')).await;
    assert_eq!(heard(&mut stage).await, (CallStatus::InProgress, Some("1".to_owned())));
    assert_eq!(heard(&mut stage).await, (CallStatus::Completed, None));
    assert_eq!(stage.sim.calls()[0].replies, ["It is yours."]);
}

#[tokio::test]
async fn another_gather_keeps_the_call_going() {
    let stage = Stage::start("<Response><Gather><Say>Press 1.</Say></Gather></Response>").await;
    let sid = ring(&stage.sim).await;
    for key in ['2', '3'] {
        stage.sim.pick_up(&sid, PickUp::Press(key)).await;
    }
    let call = stage.sim.calls().remove(0);
    assert_eq!((&*call.status, call.replies.len(), stage.sim.callbacks().len()), ("in-progress", 2, 0));
}

#[tokio::test]
async fn without_a_key_only_the_end_is_reported() {
    for (how, status) in [
        (PickUp::Voicemail, CallStatus::Completed),
        (PickUp::RingOut, CallStatus::NoAnswer),
        (PickUp::Busy, CallStatus::Busy),
    ] {
        let mut stage = Stage::start("").await;
        let sid = ring(&stage.sim).await;
        stage.sim.pick_up(&sid, how).await;
        assert_eq!(client(&stage.sim).fetch_call(&sid).await.unwrap().status, status);
        assert_eq!(heard(&mut stage).await, (status, None));
    }
}

#[tokio::test]
async fn a_call_rings_out_by_itself() {
    let mut stage = Stage::start("").await;
    let status = format!("{PUBLIC}/status");
    let form = [
        ("To", TO),
        ("From", FROM),
        ("Twiml", "<Response/>"),
        ("Timeout", "1"),
        ("StatusCallback", status.as_str()),
    ];
    let url = format!("{}/2010-04-01/Accounts/{ACCOUNT}/Calls.json", stage.sim.url);
    let created = http().post(url).basic_auth(ACCOUNT, Some(TOKEN)).form(&form).send().await.unwrap();
    assert_eq!(created.status(), 201);
    assert_eq!(heard(&mut stage).await, (CallStatus::NoAnswer, None));
}

#[tokio::test]
async fn a_call_whose_answer_was_lost_is_in_the_list() {
    let sim = start().await;
    sim.script_fault(FaultSpec::new(FaultKind::AcceptThenDrop));
    let client = client(&sim);
    assert!(matches!(client.create_call(&plain_call()).await, Err(SendError::Ambiguous { .. })));
    let listed = client.list_calls(FROM, TO).await.unwrap();
    assert_eq!((listed.len(), &listed[0].sid), (1, &sim.calls()[0].sid));
    assert!(listed[0].date_created.is_some());
    assert!(client.list_calls(FROM, OTHER).await.unwrap().is_empty());
}

#[tokio::test]
async fn a_wrong_request_rings_no_phone() {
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
async fn the_page_shows_a_call_and_its_keys_until_it_is_over() {
    let sim = start().await;
    let get = async |path| http().get(format!("{}{path}", sim.url)).send().await.unwrap();
    let sid = client(&sim).create_call(&plain_call()).await.unwrap().sid;
    let html = get("/phones").await.text().await.unwrap();
    assert!(html.contains("A &lt;b&gt; leak") && html.contains("Press 1"), "{html}");

    let url = format!("{}/control/calls/{sid}", sim.url);
    for (how, status) in
        [(json!({ "press": "x" }), 400), (json!({ "press": "1" }), 200), (json!("busy"), 400)]
    {
        assert_eq!(http().post(&url).json(&how).send().await.unwrap().status(), status, "{how}");
    }
    let listed: Value = get("/control/calls").await.json().await.unwrap();
    assert_eq!(listed["calls"][0]["status"], "completed");
    assert!(!get("/phones").await.text().await.unwrap().contains("Press 1"));
}
