//! Twilio posts an inbound SMS only once. One that arrives during an outage is still processed, in order.

use std::time::Duration;

use deskbell_e2e::{
    BUSINESS, Deployment, EVENTUALLY, FirstMessage, Mode, OWNER, SENDER, Service, Setup, e2e_tests,
    eventually,
};
use deskbell_testkit::{PostgresServer, shared_servers, wait_until};
use deskbell_twilio_sim::{NewInbound, NewIncomingCall};
use reqwest::Method;
use serde_json::json;

use crate::offline_replies::enable_offline_replies;
use crate::staff_texts::{sms, wait_for_replies};

const SHORT_CODE: &str = "33733";

e2e_tests! {
    texts_missed_during_outage_are_recovered_once_in_order,
    texts_and_calls_are_recovered_after_sixty_hours with Setup::standard().without("DESKBELL__NOTIFIER__CHAT_TEXTS_PER_10_MIN"),
    short_code_replies_to_stop_start_and_help with with_short_code(),
}

async fn texts_missed_during_outage_are_recovered_once_in_order(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
    deskbell.first_text(OWNER).await;
    let delivered =
        deskbell.twilio.receive(sms(OWNER, "Ada: Hello")).await.expect("simulator accepts the text");
    assert_eq!(delivered.answers, [Some(200)]);
    wait_for_replies(&chat, &["Hello"]).await;
    deskbell.terminate(Service::SmsNotifier);
    for body in ["STOP", "START", "On my way", "20 minutes"] {
        let missed = deskbell.twilio.receive(sms(OWNER, body)).await.expect("simulator accepts the text");
        assert_eq!(missed.answers, [None::<u16>]);
    }

    deskbell.start_all().await;

    wait_for_replies(&chat, &["Hello", "On my way", "20 minutes"]).await;
    assert_eq!(deskbell.admin().await.disabled_reason(OWNER).await, None, "START came after STOP");
}

#[tokio::test(flavor = "multi_thread")]
async fn deleted_chat_does_not_return_after_an_outage() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let text = |from, body| NewInbound { to: Some(SENDER.to_owned()), ..sms(from, body) };
    deskbell
        .twilio
        .receive(text("+14155550101", "Delete my data"))
        .await
        .expect("simulator accepts the text");
    deskbell.first_text(OWNER).await;
    let admin = deskbell.admin().await;
    let id = admin.get("/api/v1/conversations").await["conversations"][0]["id"].take();
    let path = format!("/api/v1/conversations/{}", id.as_str().expect("the chat exists"));
    admin.send(Method::DELETE, &path, None).await.assert_success();
    deskbell.terminate(Service::SmsNotifier);
    deskbell.twilio.receive(text("+14155550102", "Hello")).await.expect("simulator accepts the text");
    deskbell.twilio.backdate(Duration::from_hours(99));
    let stopped_at = deskbell.database().seconds_ago(100 * 3_600);
    deskbell.database().backdate_inbound_texts(&stopped_at).await;

    deskbell.start_all().await;

    let is_recovered = async || deskbell.database().count("messages WHERE body LIKE '%Hello%'").await == 1;
    wait_until("the later text is recovered", EVENTUALLY, is_recovered).await;
    assert_eq!(deskbell.database().count("conversations").await, 1);
}

async fn texts_and_calls_are_recovered_after_sixty_hours(deskbell: &mut Deployment) {
    const CUSTOMERS: [&str; 3] = ["+14155550101", "+14155550102", "+14155550103"];
    enable_offline_replies(deskbell, json!(["text"])).await;
    let has_polled =
        async || deskbell.database().count("inbound_polling WHERE complete_until IS NOT NULL").await > 0;
    wait_until("the first poll has finished", EVENTUALLY, has_polled).await;
    deskbell.terminate(Service::SmsNotifier);
    for (from, body) in [
        (CUSTOMERS[0], "Can you fix a faucet?"),
        (CUSTOMERS[1], "A pipe burst"),
        (OWNER, "On my way"),
        (OWNER, "Yes"),
    ] {
        let text = NewInbound { to: Some(SENDER.to_owned()), ..sms(from, body) };
        deskbell.twilio.receive(text).await.expect("simulator accepts the text");
    }
    for from in [CUSTOMERS[2], OWNER] {
        let call = NewIncomingCall { from: from.to_owned(), to: SENDER.to_owned(), forwarded_from: None };
        deskbell.twilio.place_call(call).await;
    }
    deskbell.twilio.backdate(Duration::from_hours(59));
    let stopped_at = deskbell.database().seconds_ago(60 * 3_600);
    deskbell.database().backdate_inbound_texts(&stopped_at).await;

    deskbell.start_all().await;

    for expected in ["0101", "0102", "0103", r#"Not sent: "On my way" and "Yes""#] {
        let is_texted = async || deskbell.texts_to(OWNER).iter().any(|text| text.body.contains(expected));
        wait_until(expected, EVENTUALLY, is_texted).await;
    }
    deskbell.wait_until_settled().await;
    let database = deskbell.database();
    assert_eq!(database.count("messages WHERE body LIKE '%(Received%'").await, 3);
    assert_eq!(database.count("conversations WHERE urgent_since IS NULL").await, 3);
    assert_eq!(database.count("deliveries WHERE kind = 'customer_receipt'").await, 0);
    assert_eq!(
        database.count("deliveries WHERE kind = 'new_chat' AND due_at > created_at").await,
        3,
        "held for a summary"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn staff_text_survives_database_outage() {
    let server = PostgresServer::start().expect("PostgreSQL starts");
    let database = server.create_database("deskbell").expect("database is created");
    let vhost = shared_servers::vhost();
    let setup = Setup::standard().with_servers(database.url(), &vhost.url());
    let deskbell = Deployment::start(Mode::Services, setup).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
    deskbell.first_text(OWNER).await;

    let mut server = kill(server).await;
    let (short_outage, restarted) =
        tokio::join!(deskbell.twilio.receive(sms(OWNER, "Ada: On my way")), restart(server));
    assert_eq!(
        short_outage.expect("simulator accepts the text").answers,
        [Some(200)],
        "webhook waits for the database"
    );

    server = kill(restarted).await;
    let long_outage =
        deskbell.twilio.receive(sms(OWNER, "20 minutes")).await.expect("simulator accepts the text");
    assert_eq!(long_outage.answers, [Some(503)], "webhook gives up before Twilio times out");
    let _server = restart(server).await;
    deskbell.twilio.receive(sms(OWNER, "No, 30")).await.expect("simulator accepts the text");
    eventually("the customer sees the recovered reply", EVENTUALLY, async || {
        (chat.read().await.len() == 4).then_some(())
    })
    .await;
    wait_for_replies(&chat, &["On my way", "20 minutes", "No, 30"]).await;
}

async fn kill(mut server: PostgresServer) -> PostgresServer {
    let kill = tokio::task::spawn_blocking(move || {
        server.kill9();
        server
    });
    kill.await.expect("task doesn't panic")
}

async fn restart(mut server: PostgresServer) -> PostgresServer {
    let started = tokio::task::spawn_blocking(move || {
        server.start_again().expect("PostgreSQL restarts");
        server
    });
    started.await.expect("task doesn't panic")
}

fn with_short_code() -> Setup {
    Setup::standard().with("TWILIO_PHONE_NUMBER", SHORT_CODE)
}

async fn short_code_replies_to_stop_start_and_help(deskbell: &mut Deployment) {
    for (body, reply) in [
        ("Stop.", "You won't get any more texts"),
        ("yes", "Texts resumed"),
        ("HELP", "We send texts about customer chats"),
        ("Hello", ""),
    ] {
        let to = Some(SHORT_CODE.to_owned());
        let received = deskbell.twilio.receive(NewInbound { to, ..sms(OWNER, body) }).await;
        let replies = received.expect("simulator accepts the text").replies;
        assert_eq!(replies.is_empty(), reply.is_empty(), "{body}: {replies:?}");
        assert!(replies.iter().all(|text| text.starts_with(&format!("{BUSINESS}: {reply}"))), "{replies:?}");
    }
    // The backlog doesn't include the receipt for "Hello" until that text is processed.
    let is_processed = async || deskbell.database().count("sms_answers WHERE state = 'new'").await == 0;
    wait_until("the owner's text is processed", EVENTUALLY, is_processed).await;
    deskbell.wait_until_settled().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_never_forwards_a_text_for_a_lost_chat() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let ann = deskbell.website.start_chat(FirstMessage::new("My sink drips").with_name("Ann")).await;
    deskbell.first_text(OWNER).await;
    deskbell.wait_until_settled().await;
    deskbell.run(&["backup", "copy.sqlite"]).unwrap();
    let bob = deskbell.website.start_chat(FirstMessage::new("How much is a heater?").with_name("Bob")).await;
    deskbell.wait_for_texts(OWNER, 2).await;
    for body in ["Bob: It's $900", "Ann: Tomorrow works"] {
        deskbell.twilio.receive(sms(OWNER, body)).await.expect("simulator accepts the text");
    }
    wait_for_replies(&bob, &["It's $900"]).await;
    wait_for_replies(&ann, &["Tomorrow works"]).await;
    deskbell.wait_until_settled().await;
    deskbell.stop();
    let earlier = deskbell.texts_to(OWNER).len();

    deskbell.run(&["restore", "copy.sqlite"]).unwrap();
    deskbell.start_all().await;

    let receipt = deskbell.wait_for_texts(OWNER, earlier + 1).await.remove(earlier).body;
    assert!(
        receipt.contains(r#"May not have been sent: "Bob: It's $900" and "Ann: Tomorrow works""#),
        "{receipt}"
    );
    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.texts_to(OWNER).len(), earlier + 1);
    assert_eq!(deskbell.database().count("messages WHERE author = 'agent'").await, 0);
}
