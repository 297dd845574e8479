//! Searching the services' logs for a chat's ID tells its story.

use deskbell_e2e::{Deployment, FirstMessage, OWNER, SOON, Service, Setup, services_e2e_tests};
use deskbell_testkit::wait_until;
use serde_json::Value;

services_e2e_tests! {
    one_id_follows_a_chat with Setup::standard().with("DESKBELL__TELEMETRY__FORMAT", "json"),
}

async fn one_id_follows_a_chat(deskbell: &mut Deployment) {
    let message = FirstMessage::new("The faucet drips").with_name("Adalind").with_phone("+14155550134", true);
    let chat = deskbell.website.start_chat(message).await;
    let admin = deskbell.admin().await;
    admin.wait_for_delivery_state(&chat, "delivered").await;
    chat.send("It's in the kitchen").await;
    admin.reply_now(chat.id, "See you at noon").await;

    let deskbell = &*deskbell;
    let lines = |service, message: &str| -> Vec<Value> {
        let log = deskbell.log(service);
        let lines = log.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
        lines
            .filter(|line| line["conversation.id"] == chat.id.to_string() && line["message"] == message)
            .collect()
    };
    for (service, message, count) in [
        (Service::ChatApi, "customer message stored", 2),
        (Service::ChatApi, "event published", 1),
        (Service::SmsNotifier, "event consumed", 1),
        (Service::SmsNotifier, "delivery sending", 1),
        (Service::SmsNotifier, "delivery delivered", 1),
        (Service::AdminApi, "reply stored", 1),
    ] {
        wait_until(message, SOON, async || lines(service, message).len() >= count).await;
    }

    let published = &lines(Service::ChatApi, "event published")[0];
    let consumed = &lines(Service::SmsNotifier, "event consumed")[0];
    assert_eq!(published["request.id"].as_str().map(str::len), Some(32), "{published}");
    assert_eq!(published["request.id"], consumed["request.id"]);

    for service in [Service::ChatApi, Service::SmsNotifier, Service::AdminApi] {
        let log = deskbell.log(service);
        for private in ["faucet", "kitchen", "at noon", "Adalind", "4155550134", OWNER] {
            assert!(!log.contains(private), "{private} is in the log:\n{log}");
        }
    }
}
