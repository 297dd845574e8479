//! Property test: no sequence of client frames crashes the service or breaks message order.

use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use serde_json::json;
use uuid::Uuid;

use crate::harness::{Chat, TestApp, message};
use crate::live::{collect_seqs, hello, send_frame};

#[derive(Clone, Debug)]
enum Action {
    Send(u8, String),
    Typing,
    Seen(i64),
    HelloAgain(i64),
    Garbage(String),
    Ping,
    Reconnect,
}

fn actions() -> impl Strategy<Value = Vec<Action>> {
    let action = prop_oneof![
        // Use few IDs so that some repeat, with the same or a different body.
        4 => (0_u8..6, "[ab]{0,2}").prop_map(|(id, body)| Action::Send(id, body)),
        1 => Just(Action::Typing),
        1 => (-2_i64..9).prop_map(Action::Seen),
        1 => (-1_i64..5).prop_map(Action::HelloAgain),
        1 => prop_oneof!["\\PC{0,40}", Just(r#"{"type":"send"}"#.to_owned()), Just("[[[[".to_owned())]
            .prop_map(Action::Garbage),
        1 => Just(Action::Ping),
        1 => Just(Action::Reconnect),
    ];
    prop::collection::vec(action, 1..25)
}

#[test]
fn random_frames_do_not_crash_service_or_reorder_messages() {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    let app = runtime.block_on(TestApp::on_sqlite());
    let mut runner = TestRunner::new(Config { cases: 40, failure_persistence: None, ..Config::default() });
    runner
        .run(&actions(), |actions| {
            runtime.block_on(run_actions(&app, &actions));
            Ok(())
        })
        .unwrap();
    runtime.block_on(async move { drop(app) });
}

async fn run_actions(app: &TestApp, actions: &[Action]) {
    let chat = app.start_chat(&message("One")).await;
    let mut observer = app.connect_widget(&chat, 0).await;
    let ids: Vec<String> = (0..6).map(|_| Uuid::new_v4().to_string()).collect();
    let mut actor = app.connect_widget(&chat, 0).await;
    for next in actions {
        match next {
            Action::Send(id, body) => actor.send_json(&send_frame(&ids[usize::from(*id)], body)).await,
            Action::Typing => actor.send_json(&json!({ "type": "typing" })).await,
            Action::Seen(seq) => actor.send_json(&json!({ "type": "seen", "seq": seq })).await,
            Action::HelloAgain(after_seq) => actor.send_json(&hello(&chat, *after_seq)).await,
            Action::Garbage(text) => actor.send_text(text).await,
            Action::Ping => actor.ping().await,
            Action::Reconnect => {
                actor = app.connect_widget(&chat, 0).await;
                true
            }
        };
    }
    let last = app.send(&chat, &message("The end")).await;
    let last = wait_until_processed(app, &chat, &mut actor, last.json()["seq"].as_i64().unwrap()).await;
    let all: Vec<i64> = (1..=last).collect();
    assert_eq!(collect_seqs(&mut observer, last).await, all);
    assert_eq!(collect_seqs(&mut app.connect_widget(&chat, 0).await, last).await, all);
}

/// Waits until all of the actor's frames are processed, and returns the last sequence number.
async fn wait_until_processed(
    app: &TestApp,
    chat: &Chat,
    actor: &mut deskbell_testkit::WebSocket,
    at_least: i64,
) -> i64 {
    let id = Uuid::new_v4().to_string();
    actor.send_json(&send_frame(&id, "Done")).await;
    let mut previous = 0;
    loop {
        let frame = actor.frame().await;
        if frame["type"] == "message" {
            let seq = frame["seq"].as_i64().unwrap();
            assert!(previous == 0 || seq == previous + 1, "{seq} after {previous}");
            previous = seq;
        }
        if frame["type"] == "ack" && frame["client_message_id"] == id.as_str() {
            break;
        }
    }
    let last = i64::try_from(app.messages(chat).await.len()).unwrap();
    assert!(last > at_least);
    last
}
