//! Any client may publish to the broker, and no bad message blocks the others.

use deskbell_e2e::{Deployment, FirstMessage, OWNER, SOON, Service, eventually, services_e2e_tests};
use deskbell_testkit::wait_until;
use serde_json::Value;

use crate::external_publisher::{Envelope, publish};

const EVENTS: &str = "deskbell.events";
const DEAD: &str = "deskbell.dead";

services_e2e_tests! {
    external_event_texts_owner,
    duplicate_event_sends_one_text,
    malformed_events_are_dead_lettered_without_blocking_others,
    valid_event_dead_lettered_by_broker_still_notifies,
    dead_letter_can_be_replayed,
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
    let payload: String = envelope.bytes().iter().map(|byte| format!("{byte:02x}")).collect();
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

fn combined_output(output: &std::process::Output) -> String {
    format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr))
}
