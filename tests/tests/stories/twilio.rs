//! Twilio errors: transient ones are retried, and permanent ones aren't.

use std::future::ready;

use deskbell_e2e::{Deployment, OWNER, Opening, SOON, Setup, stories};
use deskbell_testkit::wait_until;
use deskbell_twilio_sim::{FaultKind, FaultSpec};

stories! {
    a_429_is_tried_again_once_and_accepted_once,
    a_pause_that_twilio_asks_for_is_kept,
    wrong_credentials_open_the_circuit_and_mending_them_sends_what_waited,
    a_refused_connection_is_tried_again,
    a_message_that_twilio_refuses_for_good_is_not_tried_again,
    no_more_requests_are_on_the_wire_than_are_allowed with two_in_flight(),
}

async fn a_429_is_tried_again_once_and_accepted_once(deskbell: &mut Deployment) {
    deskbell.twilio.script_fault(FaultSpec { times: Some(1), ..FaultSpec::new(FaultKind::RateLimited) });
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;

    let delivery = deskbell.admin().await.delivery_in(&chat, "delivered").await;

    let outcomes: Vec<_> = attempts(&delivery).map(|attempt| attempt["outcome"].clone()).collect();
    assert_eq!(outcomes, ["rate_limited", "accepted"]);
    assert_eq!(delivery["resend"], serde_json::Value::Null, "retry isn't flagged as a resend");
    assert_eq!(deskbell.twilio.counts().accepted, 1);
}

async fn a_pause_that_twilio_asks_for_is_kept(deskbell: &mut Deployment) {
    deskbell.twilio.script_fault(FaultSpec {
        times: Some(1),
        retry_after: Some("2".to_owned()),
        ..FaultSpec::new(FaultKind::RateLimited)
    });
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;
    deskbell.admin().await.delivery_in(&chat, "delivered").await;

    let requests: Vec<_> = deskbell.asked_to_send().iter().map(|request| request.at).collect();
    let [refused, accepted] = requests[..] else { panic!("expected two requests: {requests:?}") };
    assert!(accepted.since(refused).as_secs_f64() >= 1.9, "{refused} … {accepted}");
}

async fn wrong_credentials_open_the_circuit_and_mending_them_sends_what_waited(deskbell: &mut Deployment) {
    deskbell.twilio.script_fault(FaultSpec::new(FaultKind::Unauthorized));
    let admin = deskbell.admin().await;
    let chat = deskbell.website.begin(Opening::saying("One")).await;
    wait_until("the delivery log shows the error", SOON, async || {
        let log = admin.deliveries_of(&chat).await;
        log.first().is_some_and(|delivery| delivery["reason"] == "configuration" && delivery["code"] == 20003)
    })
    .await;
    for number in 2..=5 {
        deskbell.website.begin(Opening::saying(format!("Chat {number}"))).await;
    }
    let asked = deskbell.asked_to_send().len();
    wait_until("the circuit breaker retries", SOON, async || deskbell.asked_to_send().len() > asked).await;
    assert_eq!(deskbell.phone(OWNER).len(), 0);

    deskbell.twilio.clear_faults();

    deskbell.texts(OWNER, 5).await;
    deskbell.settled().await;
    assert_eq!(deskbell.phone(OWNER).len(), 5);
}

async fn a_refused_connection_is_tried_again(deskbell: &mut Deployment) {
    deskbell.twilio.script_fault(FaultSpec {
        status: Some(503),
        code: Some(20503),
        times: Some(1),
        ..FaultSpec::new(FaultKind::ApiError)
    });
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;
    deskbell.admin().await.delivery_in(&chat, "delivered").await;
    assert_eq!(deskbell.phone(OWNER).len(), 1);
}

async fn a_message_that_twilio_refuses_for_good_is_not_tried_again(deskbell: &mut Deployment) {
    deskbell.twilio.script_fault(FaultSpec {
        status: Some(400),
        code: Some(21617),
        ..FaultSpec::new(FaultKind::ApiError)
    });
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;
    let failed = deskbell.admin().await.delivery_in(&chat, "failed").await;
    assert_eq!(failed["code"], 21617);
    assert_eq!(deskbell.asked_to_send().len(), 1);
}

/// More than two notices are claimed ahead, so that the next is ready when a request completes.
fn two_in_flight() -> Setup {
    Setup::ordinary()
        .with("DESKBELL__NOTIFIER__IN_FLIGHT", "2")
        .with("DESKBELL__NOTIFIER__LEASE_MS", "20000")
        .with("DESKBELL__TWILIO__REQUEST_TIMEOUT_MS", "15000")
}

async fn no_more_requests_are_on_the_wire_than_are_allowed(deskbell: &mut Deployment) {
    deskbell.twilio.update_behaviour(|behaviour| behaviour.latency_ms = 3_000);
    for number in 1..=8 {
        deskbell.website.begin(Opening::saying(format!("Chat {number}"))).await;
    }
    let mut most = 0;
    let mut answered = |answer: &str| {
        let requests = deskbell.asked_to_send();
        let count = |answer: &str| requests.iter().filter(|request| request.answer == answer).count();
        most = most.max(count("pending"));
        count(answer)
    };
    wait_until("several requests are in flight", SOON, || ready(answered("pending") > 1)).await;
    deskbell.twilio.update_behaviour(|behaviour| behaviour.latency_ms = 100);
    wait_until("all texts are sent", SOON, || ready(answered("201") == 8)).await;
    assert_eq!(most, 2, "exactly two slots are used");
    assert_eq!(deskbell.phone(OWNER).len(), 8);
}

fn attempts(delivery: &serde_json::Value) -> impl Iterator<Item = &serde_json::Value> {
    delivery["attempts"].as_array().into_iter().flatten()
}
