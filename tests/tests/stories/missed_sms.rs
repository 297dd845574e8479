//! Twilio posts an inbound SMS only once. One that arrives during an outage is still processed, in order.

use deskbell_e2e::{
    BUSINESS, Deployment, EVENTUALLY, Mode, OWNER, Opening, Service, Setup, eventually, stories,
};
use deskbell_testkit::{PostgresServer, shared};
use deskbell_twilio_sim::NewInbound;

use crate::sms_answers::{reads, sms};

const SHORT_CODE: &str = "33733";

stories! {
    what_came_while_the_notifier_was_away_is_found_once_and_in_order,
    a_short_code_answers_stop_start_and_help with with_short_code(),
}

async fn what_came_while_the_notifier_was_away_is_found_once_and_in_order(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("Hello").by("Ada")).await;
    deskbell.first_text(OWNER).await;
    let heard = deskbell.twilio.receive(sms(OWNER, "Ada: Hello")).await.expect("simulator accepts the text");
    assert_eq!(heard.answers, [Some(200)]);
    reads(&chat, &["Hello"]).await;
    deskbell.terminate(Service::SmsNotifier);
    for body in ["STOP", "START", "On my way", "20 minutes"] {
        let missed = deskbell.twilio.receive(sms(OWNER, body)).await.expect("simulator accepts the text");
        assert_eq!(missed.answers, [None::<u16>]);
    }

    deskbell.start_all().await;

    reads(&chat, &["Hello", "On my way", "20 minutes"]).await;
    assert_eq!(deskbell.admin().await.disabled_reason(OWNER).await, None, "START came after STOP");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_answer_outlasts_a_database_that_is_away() {
    let server = PostgresServer::start().expect("PostgreSQL starts");
    let database = server.create_database("deskbell").expect("database is created");
    let vhost = shared::vhost();
    let setup = Setup::ordinary().on(database.url(), &vhost.url());
    let deskbell = Deployment::start(Mode::Services, setup).await;
    let chat = deskbell.website.begin(Opening::saying("Hello").by("Ada")).await;
    deskbell.first_text(OWNER).await;

    let mut server = killed(server).await;
    let (for_a_moment, server_again) =
        tokio::join!(deskbell.twilio.receive(sms(OWNER, "Ada: On my way")), started_again(server));
    assert_eq!(
        for_a_moment.expect("the stand-in takes it").answers,
        [Some(200)],
        "webhook waits for the database"
    );

    server = killed(server_again).await;
    let for_long =
        deskbell.twilio.receive(sms(OWNER, "20 minutes")).await.expect("simulator accepts the text");
    assert_eq!(for_long.answers, [Some(503)], "webhook gives up before Twilio times out");
    let _server = started_again(server).await;
    deskbell.twilio.receive(sms(OWNER, "No, 30")).await.expect("simulator accepts the text");
    eventually("the customer sees the recovered reply", EVENTUALLY, async || {
        (chat.read().await.len() == 4).then_some(())
    })
    .await;
    reads(&chat, &["On my way", "20 minutes", "No, 30"]).await;
}

async fn killed(mut server: PostgresServer) -> PostgresServer {
    let killed = tokio::task::spawn_blocking(move || {
        server.kill9();
        server
    });
    killed.await.expect("task doesn't panic")
}

async fn started_again(mut server: PostgresServer) -> PostgresServer {
    let started = tokio::task::spawn_blocking(move || {
        server.start_again().expect("PostgreSQL restarts");
        server
    });
    started.await.expect("task doesn't panic")
}

fn with_short_code() -> Setup {
    Setup::ordinary().with("TWILIO_PHONE_NUMBER", SHORT_CODE)
}

async fn a_short_code_answers_stop_start_and_help(deskbell: &mut Deployment) {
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
    deskbell.settled().await;
}
