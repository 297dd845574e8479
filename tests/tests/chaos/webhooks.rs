//! Kills the services that plan and send webhooks, including mid-request.

use std::collections::{BTreeMap, BTreeSet};

use deskbell_e2e::{EVENTUALLY, Mode, Service, eventually};
use deskbell_testkit::HookReceiver;
use serde_json::json;

use crate::{MESSAGES_BETWEEN, impatient, judge, kills, some_visitors, start};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_services_lose_no_webhook() {
    kill_repeatedly(Mode::Services).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_deskbell_loses_no_webhook() {
    kill_repeatedly(Mode::Embedded).await;
}

async fn kill_repeatedly(mode: Mode) {
    let (mut deskbell, receiver) = (start(mode, impatient()).await, HookReceiver::start().await);
    deskbell
        .admin()
        .await
        .post("/api/v1/hooks", &json!({ "url": receiver.url, "events": ["chat.started"] }))
        .await;
    let load = some_visitors(&deskbell, 4);
    for kill in 0..kills() {
        receiver.script([None]);
        let hanging = async || {
            (receiver.calls().iter().filter(|call| call.answered.is_none()).count() > kill).then_some(())
        };
        eventually("a webhook request is in flight", EVENTUALLY, hanging).await;
        for service in [Service::AdminApi, Service::SmsNotifier] {
            deskbell.kill9(service);
            deskbell.start_service(service).await;
            load.goes_on(MESSAGES_BETWEEN / 4).await;
        }
    }
    judge(&deskbell, load, &format!("webhooks, {} kills", 2 * kills())).await;

    let chats = deskbell.database().count("conversations").await;
    let calls = eventually("every chat's webhook is delivered", EVENTUALLY, async || {
        let calls = receiver.calls();
        let taken = calls
            .iter()
            .filter(|call| call.answered.is_some())
            .map(|call| call.json()["data"]["chat_id"].to_string());
        (taken.collect::<BTreeSet<_>>().len() as u64 == chats).then_some(calls)
    });
    let mut first_of = BTreeMap::new();
    for call in &calls.await {
        let sent = (call.header("webhook-id").to_owned(), call.body.clone());
        assert_eq!(*first_of.entry(call.json()["data"]["chat_id"].to_string()).or_insert(sent.clone()), sent);
    }
}
