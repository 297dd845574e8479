//! Twilio errors: transient ones are retried, and permanent ones aren't.

use std::future::ready;

use deskbell_e2e::{Deployment, FirstMessage, OWNER, SOON, Setup, e2e_tests};
use deskbell_testkit::wait_until;
use deskbell_twilio_sim::{FaultKind, FaultSpec};

e2e_tests! {
    rate_limited_request_is_retried_without_duplicate,
    retry_after_is_respected,
    bad_credentials_open_circuit_until_fixed,
    service_unavailable_is_retried,
    permanent_rejection_is_not_retried,
    in_flight_limit_is_enforced with two_in_flight(),
}

async fn rate_limited_request_is_retried_without_duplicate(deskbell: &mut Deployment) {
    deskbell.twilio.inject_fault(FaultSpec { times: Some(1), ..FaultSpec::new(FaultKind::RateLimited) });
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;

    let delivery = deskbell.admin().await.wait_for_delivery_state(&chat, "delivered").await;

    let outcomes: Vec<_> = attempts(&delivery).map(|attempt| attempt["outcome"].clone()).collect();
    assert_eq!(outcomes, ["rate_limited", "accepted"]);
    assert_eq!(delivery["resend"], serde_json::Value::Null, "retry isn't flagged as a resend");
    assert_eq!(deskbell.twilio.counts().accepted, 1);
}

async fn retry_after_is_respected(deskbell: &mut Deployment) {
    deskbell.twilio.inject_fault(FaultSpec {
        times: Some(1),
        retry_after: Some("2".to_owned()),
        ..FaultSpec::new(FaultKind::RateLimited)
    });
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    deskbell.admin().await.wait_for_delivery_state(&chat, "delivered").await;

    let requests: Vec<_> = deskbell.send_requests().iter().map(|request| request.at).collect();
    let [rejected, accepted] = requests[..] else { panic!("expected two requests: {requests:?}") };
    assert!(accepted.since(rejected).as_secs_f64() >= 1.9, "{rejected} … {accepted}");
}

async fn bad_credentials_open_circuit_until_fixed(deskbell: &mut Deployment) {
    deskbell.twilio.inject_fault(FaultSpec::new(FaultKind::Unauthorized));
    let admin = deskbell.admin().await;
    let chat = deskbell.website.start_chat(FirstMessage::new("One")).await;
    wait_until("the delivery log shows the error", SOON, async || {
        let log = admin.deliveries_for(&chat).await;
        log.first().is_some_and(|delivery| delivery["reason"] == "configuration" && delivery["code"] == 20003)
    })
    .await;
    for number in 2..=5 {
        deskbell.website.start_chat(FirstMessage::new(format!("Chat {number}"))).await;
    }
    let request_count = deskbell.send_requests().len();
    wait_until("the circuit breaker retries", SOON, async || deskbell.send_requests().len() > request_count)
        .await;
    assert_eq!(deskbell.texts_to(OWNER).len(), 0);

    deskbell.twilio.clear_faults();

    deskbell.wait_for_texts(OWNER, 5).await;
    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.texts_to(OWNER).len(), 5);
}

async fn service_unavailable_is_retried(deskbell: &mut Deployment) {
    deskbell.twilio.inject_fault(FaultSpec {
        status: Some(503),
        code: Some(20503),
        times: Some(1),
        ..FaultSpec::new(FaultKind::ApiError)
    });
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    deskbell.admin().await.wait_for_delivery_state(&chat, "delivered").await;
    assert_eq!(deskbell.texts_to(OWNER).len(), 1);
}

async fn permanent_rejection_is_not_retried(deskbell: &mut Deployment) {
    deskbell.twilio.inject_fault(FaultSpec {
        status: Some(400),
        code: Some(21617),
        ..FaultSpec::new(FaultKind::ApiError)
    });
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    let failed = deskbell.admin().await.wait_for_delivery_state(&chat, "failed").await;
    assert_eq!(failed["code"], 21617);
    assert_eq!(deskbell.send_requests().len(), 1);
}

/// More than two notices are leased ahead, so that the next is ready when a request completes.
fn two_in_flight() -> Setup {
    Setup::standard()
        .with("DESKBELL__NOTIFIER__IN_FLIGHT", "2")
        .with("DESKBELL__NOTIFIER__LEASE_MS", "20000")
        .with("DESKBELL__TWILIO__REQUEST_TIMEOUT_MS", "15000")
}

async fn in_flight_limit_is_enforced(deskbell: &mut Deployment) {
    deskbell.twilio.update_behavior(|behavior| behavior.latency_ms = 3_000);
    for number in 1..=8 {
        deskbell.website.start_chat(FirstMessage::new(format!("Chat {number}"))).await;
    }
    let mut peak = 0;
    let mut count_responses = |response: &str| {
        let requests = deskbell.send_requests();
        let count =
            |response: &str| requests.iter().filter(|request| request.response_status == response).count();
        peak = peak.max(count("pending"));
        count(response)
    };
    wait_until("several requests are in flight", SOON, || ready(count_responses("pending") > 1)).await;
    deskbell.twilio.update_behavior(|behavior| behavior.latency_ms = 100);
    wait_until("all texts are sent", SOON, || ready(count_responses("201") == 8)).await;
    assert_eq!(peak, 2, "exactly two slots are used");
    assert_eq!(deskbell.texts_to(OWNER).len(), 8);
}

fn attempts(delivery: &serde_json::Value) -> impl Iterator<Item = &serde_json::Value> {
    delivery["attempts"].as_array().into_iter().flatten()
}
