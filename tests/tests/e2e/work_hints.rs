//! Hints wake the job that has work, and polling covers for them when they're lost.

use deskbell_e2e::{Deployment, FirstMessage, Mode, OWNER, Setup, e2e_tests, run_e2e_test};
use deskbell_testkit::shared_servers;
use serde_json::json;

use crate::offline_replies::enable_offline_replies;
use crate::staff_texts::{deliver_sms, sms};

const BORIS: &str = "+14155550101";

e2e_tests! {
    queued_texts_are_sent_without_polling with with_hourly_polling(),
}

fn with_hourly_polling() -> Setup {
    Setup::standard().with("DESKBELL__NOTIFIER__CLAIM_POLL_MS", "3600000")
}

async fn queued_texts_are_sent_without_polling(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_phone(BORIS, true)).await;
    deskbell.first_text(OWNER).await;

    admin.reply_now(chat.id, "At ten").await;
    assert!(deskbell.first_text(BORIS).await.body.contains("At ten"));

    let stranger = "+14155550102";
    deliver_sms(deskbell, sms(stranger, "My faucet drips")).await;
    assert!(deskbell.first_text(stranger).await.body.contains("We'll text you back"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn texts_are_handled_without_hints() {
    let database = shared_servers::database();
    let vhost = shared_servers::vhost();
    let all_but_hints = r"^(?!deskbell\.live)";
    let permissions = json!({ "configure": all_but_hints, "write": all_but_hints, "read": all_but_hints });
    let path = format!("/api/permissions/{}/guest", vhost.name());
    vhost.broker().put(&path, &permissions).expect("RabbitMQ accepts the permissions");
    let setup = Setup::standard().with_servers(database.url(), &vhost.url());

    Box::pin(run_e2e_test(Mode::Services, setup, async |deskbell| {
        enable_offline_replies(deskbell, json!(["text"])).await;

        deliver_sms(deskbell, sms(BORIS, "A pipe burst in my basement")).await;
        assert!(deskbell.first_text(OWNER).await.body.contains("A pipe burst"));
        deskbell.first_text(BORIS).await;

        deliver_sms(deskbell, sms(OWNER, "0101: On my way")).await;
        assert!(deskbell.wait_for_texts(BORIS, 2).await[1].body.contains("On my way"));
    }))
    .await;
}
