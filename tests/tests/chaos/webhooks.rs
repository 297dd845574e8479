//! Kills the services that plan and send webhooks, including mid-request.

use std::collections::{BTreeMap, BTreeSet};

use deskbell_e2e::{EVENTUALLY, Mode, Service, eventually};
use deskbell_testkit::WebhookReceiver;
use serde_json::json;

use crate::{MESSAGES_BETWEEN_KILLS, chaos_setup, kill_count, start, start_load_with, stop_and_verify};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn webhooks_survive_service_crashes() {
    kill_repeatedly(Mode::Services).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn webhooks_survive_single_process_crash() {
    kill_repeatedly(Mode::Embedded).await;
}

async fn kill_repeatedly(mode: Mode) {
    let mut deskbell = start(mode, chaos_setup()).await;
    let receiver = WebhookReceiver::start().await;
    deskbell
        .admin()
        .await
        .post("/api/v1/webhooks", &json!({ "url": receiver.url, "events": ["chat.started"] }))
        .await;
    let load = start_load_with(&deskbell, 4);
    for kill in 0..kill_count() {
        receiver.queue_statuses([None]);
        let hanging = async || {
            (receiver.requests().iter().filter(|call| call.response_status.is_none()).count() > kill)
                .then_some(())
        };
        eventually("a webhook request is in flight", EVENTUALLY, hanging).await;
        for service in [Service::AdminApi, Service::SmsNotifier] {
            deskbell.kill9(service);
            deskbell.start_service(service).await;
            load.wait_for_acks(MESSAGES_BETWEEN_KILLS / 4).await;
        }
    }
    stop_and_verify(&deskbell, load, &format!("webhooks, {} kills", 2 * kill_count())).await;

    let chats = deskbell.database().count("conversations").await;
    let calls = eventually("every chat's webhook is delivered", EVENTUALLY, async || {
        let calls = receiver.requests();
        let delivered = calls
            .iter()
            .filter(|call| call.response_status.is_some())
            .map(|call| call.json()["data"]["chat_id"].to_string());
        (delivered.collect::<BTreeSet<_>>().len() as u64 == chats).then_some(calls)
    });
    let mut first_by_chat = BTreeMap::new();
    for call in &calls.await {
        let sent = (call.header("webhook-id").to_owned(), call.body.clone());
        assert_eq!(
            *first_by_chat.entry(call.json()["data"]["chat_id"].to_string()).or_insert(sent.clone()),
            sent
        );
    }
}
