//! Any client may publish to the broker, and no bad message blocks the others.

use deskbell_e2e::{Deployment, FirstMessage, OWNER, SOON, Service, Setup, eventually, services_e2e_tests};
use deskbell_testkit::wait_until;
use reqwest::Method;
use serde_json::{Value, json};

use crate::external_publisher::{Envelope, publish};

const EVENTS: &str = "deskbell.events";
const DEAD: &str = "deskbell.dead";

services_e2e_tests! {
    external_event_texts_owner,
    duplicate_event_sends_one_text,
    malformed_events_are_dead_lettered_without_blocking_others,
    valid_event_dead_lettered_by_broker_still_notifies,
    dead_letter_can_be_replayed,
    event_without_an_id_is_not_replayed,
    only_unreadable_events_are_dropped_from_the_outbox
        with Setup::standard().with("DESKBELL__OUTBOX__REPUBLISH_AFTER_MS", "1000"),
}

async fn external_event_texts_owner(deskbell: &mut Deployment) {
    let envelope = Envelope::new_chat("A stranger", "Greetings from another program");
    publish(deskbell.amqp_url(), EVENTS, &envelope.bytes()).await;
    let text = deskbell.first_text(OWNER).await;
    assert!(text.body.contains("A stranger: Greetings from another program"), "{}", text.body);
}

async fn duplicate_event_sends_one_text(deskbell: &mut Deployment) {
    let envelope = Envelope::new_chat("A stranger", "Once").bytes();
    publish(deskbell.amqp_url(), EVENTS, &envelope).await;
    publish(deskbell.amqp_url(), EVENTS, &envelope).await;
    publish(deskbell.amqp_url(), EVENTS, &Envelope::new_chat("A stranger", "Another").bytes()).await;
    deskbell.wait_for_texts(OWNER, 2).await;
    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.texts_to(OWNER).len(), 2);
}

async fn malformed_events_are_dead_lettered_without_blocking_others(deskbell: &mut Deployment) {
    let good = Envelope::new_chat("A stranger", "Hello").bytes();
    let unknown_event =
        Envelope { new_chat: None, unknown_event: Some(Default::default()), ..Envelope::new_chat("", "") };
    let bad_conversation = {
        let mut envelope = Envelope::new_chat("A stranger", "Hello");
        envelope.new_chat.as_mut().expect("envelope is a new chat").conversation_id = "not an id".to_owned();
        envelope.bytes()
    };
    let malformed: [&[u8]; 7] = [
        b"",
        b"\xff\xfe\xfd random bytes \x00\x01",
        b"{\"event\": \"new_chat\"}",
        &good[..good.len() / 2],
        &unknown_event.bytes(),
        &bad_conversation,
        &vec![0xAB; 10 * 1024 * 1024],
    ];
    for bytes in malformed {
        publish(deskbell.amqp_url(), EVENTS, bytes).await;
    }

    let admin = deskbell.admin().await;
    let letters = eventually("all are dead-lettered", SOON, async || {
        let letters = admin.get("/api/v1/dead-letters").await["dead_letters"].as_array().cloned()?;
        (letters.len() >= malformed.len()).then_some(letters)
    })
    .await;
    assert_eq!(letters.len(), malformed.len());
    for letter in &letters {
        assert!(letter["reason"].as_str().is_some_and(|reason| !reason.is_empty()), "{letter:#}");
    }
    let largest = letters.iter().filter_map(|letter| letter["size_bytes"].as_u64()).max();
    assert_eq!(largest, Some(10 * 1024 * 1024), "payload is stored in full");
    deskbell.website.start_chat(FirstMessage::new("I am a customer")).await;
    deskbell.first_text(OWNER).await;
    assert!(deskbell.process(Service::SmsNotifier).status().is_none());
}

async fn valid_event_dead_lettered_by_broker_still_notifies(deskbell: &mut Deployment) {
    publish(deskbell.amqp_url(), DEAD, b"rubbish").await;
    let envelope = Envelope::new_chat("A stranger", "Tried twenty times");
    publish(deskbell.amqp_url(), DEAD, &envelope.bytes()).await;
    let text = deskbell.first_text(OWNER).await;
    assert!(text.body.contains("Tried twenty times"), "{}", text.body);
    let letters = deskbell.admin().await.get("/api/v1/dead-letters").await;
    assert_eq!(letters["dead_letters"].as_array().map(Vec::len), Some(1), "{letters:#}");
}

async fn dead_letter_can_be_replayed(deskbell: &mut Deployment) {
    let envelope = Envelope::new_chat("A stranger", "Put aside by another release");
    let payload = hex(&envelope.bytes());
    let insert = format!(
        "INSERT INTO dead_letters (id, received_at, event_id, name, reason, payload) \
         VALUES (gen_random_uuid(), now(), '{}', 'new_chat', 'an event of another release', '\\x{payload}')",
        envelope.event_id
    );
    deskbell.database().execute(&insert).await;
    let admin = deskbell.admin().await;
    let listed = combined_output(&deskbell.run_cli(&["dead-letters", "list"]));
    assert!(listed.contains("new_chat") && listed.contains("another release"), "{listed}");
    assert_eq!(deskbell.texts_to(OWNER).len(), 0);

    let replayed = deskbell.run_cli(&["dead-letters", "replay"]);

    assert!(replayed.status.success(), "{}", combined_output(&replayed));
    let text = deskbell.first_text(OWNER).await;
    assert!(text.body.contains("Put aside by another release"), "{}", text.body);
    let log = admin.get("/api/v1/audit").await.to_string();
    assert!(log.contains("dead_letter.replay") && log.contains("the command line"), "{log}");
    wait_until("no dead letters remain", SOON, async || {
        admin.get("/api/v1/dead-letters").await["dead_letters"] == Value::Array(vec![])
    })
    .await;
}

async fn event_without_an_id_is_not_replayed(deskbell: &mut Deployment) {
    publish(deskbell.amqp_url(), EVENTS, br#"{"event": "new_chat"}"#).await;
    let admin = deskbell.admin().await;
    let id = eventually("it's dead-lettered", SOON, async || {
        Some(admin.get("/api/v1/dead-letters").await["dead_letters"][0]["id"].as_str()?.to_owned())
    })
    .await;

    let refused =
        admin.send(Method::POST, &format!("/api/v1/dead-letters/{id}/replay"), Some(&json!({}))).await;
    assert_eq!(refused.status, 409, "{refused:?}");
    let error = deskbell.run(&["dead-letters", "replay", &id]).expect_err("the command refuses it");
    assert!(error.contains("no event ID") && error.contains("malformed"), "{error}");
    assert!(deskbell.run(&["dead-letters", "replay"]).is_ok_and(|output| output.contains("Replayed 0 of 1")));
    assert_eq!(deskbell.database().count("dead_letters WHERE replayed_at IS NULL").await, 1);
}

async fn only_unreadable_events_are_dropped_from_the_outbox(deskbell: &mut Deployment) {
    deskbell.terminate(Service::SmsNotifier);
    let readable = Envelope::new_chat("A stranger", "Still waiting");
    let database = deskbell.database();
    for (id, payload) in [
        (format!("'{}'", readable.event_id), format!("'\\x{}'", hex(&readable.bytes()))),
        ("gen_random_uuid()".to_owned(), r#"'{"event": "new_chat"}'"#.to_owned()),
        // Too large to publish.
        ("gen_random_uuid()".to_owned(), "repeat('x', 2000000)::bytea".to_owned()),
    ] {
        let insert = format!(
            "INSERT INTO outbox (id, name, payload, created_at, lease_until) \
             VALUES ({id}, 'new_chat', {payload}, now() - interval '1 day', now())"
        );
        database.execute(&insert).await;
    }

    wait_until("two are dropped", SOON, async || database.count("outbox").await == 1).await;
    deskbell.start_all().await;
    assert!(deskbell.first_text(OWNER).await.body.contains("Still waiting"));
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

fn combined_output(output: &std::process::Output) -> String {
    format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr))
}
