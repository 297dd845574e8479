//! On SIGTERM, services stop accepting work and finish in-flight requests without losing data.

use deskbell_e2e::{Deployment, FirstMessage, Load, OWNER, SOON, Service, e2e_tests};
use deskbell_testkit::wait_until;

e2e_tests! {
    shutdown_under_load_loses_nothing,
    in_flight_request_is_finished_and_recorded,
}

async fn shutdown_under_load_loses_nothing(deskbell: &mut Deployment) {
    let load = Load::start(&deskbell.website, deskbell.ledger(), 6);
    for _stop in 0..2 {
        load.wait_for_acks(20).await;
        deskbell.stop();
        deskbell.start_all().await;
    }
    load.wait_for_acks(20).await;
    load.stop().await;
}

async fn in_flight_request_is_finished_and_recorded(deskbell: &mut Deployment) {
    deskbell.twilio.update_behavior(|behavior| behavior.latency_ms = 800);
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    wait_until("the request is in flight", SOON, async || deskbell.send_requests().len() == 1).await;

    let status = deskbell.terminate(Service::SmsNotifier);

    assert!(status.success(), "{status}");
    deskbell.start_all().await;
    let log = deskbell.admin().await.deliveries_for(&chat).await;
    assert_eq!(log[0]["attempts"][0]["outcome"], "accepted", "{log:#?}");
    assert_eq!(deskbell.texts_to(OWNER).len(), 1);
}
