//! Random frame sequences must not crash the service or break message order.

use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use serde_json::json;

use crate::harness::{Chat, TestApp};
use crate::live::{collect_seqs, follow_frame, send_reply};

/// A panel's next action; the index selects one of three chats.
#[derive(Clone, Debug)]
enum Action {
    Follow(usize, i64),
    Unfollow(usize),
    Typing(usize),
    Seen(usize, i64),
    Looking(Option<usize>),
    Garbage(String),
    Write(usize),
    Reconnect,
}

fn actions() -> impl Strategy<Value = Vec<Action>> {
    let action = prop_oneof![
        4 => (0_usize..3, -1_i64..9).prop_map(|(chat, seq)| Action::Follow(chat, seq)),
        1 => (0_usize..3).prop_map(Action::Unfollow),
        1 => (0_usize..3).prop_map(Action::Typing),
        1 => (0_usize..3, -2_i64..9).prop_map(|(chat, seq)| Action::Seen(chat, seq)),
        1 => prop::option::of(0_usize..3).prop_map(Action::Looking),
        1 => prop_oneof!["\\PC{0,40}", Just(r#"{"type":"follow"}"#.to_owned()), Just("[[[[".to_owned())]
            .prop_map(Action::Garbage),
        3 => (0_usize..3).prop_map(Action::Write),
        1 => Just(Action::Reconnect),
    ];
    prop::collection::vec(action, 1..25)
}

#[test]
fn random_frames_do_not_crash_service_or_reorder_messages() {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    let app = runtime.block_on(TestApp::on_sqlite());
    let mut runner = TestRunner::new(Config { cases: 25, failure_persistence: None, ..Config::default() });
    runner
        .run(&actions(), |actions| {
            runtime.block_on(run_actions(&app, &actions));
            Ok(())
        })
        .unwrap();
    runtime.block_on(async move { drop(app) });
}

async fn run_actions(app: &TestApp, actions: &[Action]) {
    let agent = app.agent("Ada").await;
    let mut chats: Vec<Chat> = Vec::new();
    for _ in 0..3 {
        chats.push(app.chat("Maria", "One").await);
    }
    let mut actor = app.connect_panel(&agent).await;
    let mut observer = app.connect_panel(&agent).await;
    let mut last = [1, 1, 1];
    for chat in &chats {
        observer.send_json(&follow_frame(chat, 0)).await;
    }
    for next in actions {
        let id = |chat: &usize| chats[*chat].id;
        match next {
            Action::Follow(chat, seq) => actor.send_json(&follow_frame(&chats[*chat], *seq)).await,
            Action::Unfollow(chat) => {
                actor.send_json(&json!({ "type": "unfollow", "conversation_id": id(chat) })).await
            }
            Action::Typing(chat) => {
                actor.send_json(&json!({ "type": "typing", "conversation_id": id(chat) })).await
            }
            Action::Seen(chat, seq) => {
                actor.send_json(&json!({ "type": "seen", "conversation_id": id(chat), "seq": seq })).await
            }
            Action::Looking(chat) => {
                actor.send_json(&json!({ "type": "looking", "conversation_id": chat.as_ref().map(id) })).await
            }
            Action::Garbage(text) => actor.send_text(text).await,
            Action::Write(chat) => {
                send_reply(&agent, &chats[*chat], "Another").await;
                last[*chat] += 1;
                true
            }
            Action::Reconnect => {
                actor = app.connect_panel(&agent).await;
                true
            }
        };
    }
    let mut received = [0, 0, 0];
    while received != last {
        let frame = observer.frame_of_type("message").await;
        let index = chats.iter().position(|chat| frame["conversation_id"] == json!(chat.id)).unwrap();
        received[index] += 1;
        assert_eq!(frame["message"]["seq"], received[index]);
    }
    // The actor's connection is still open and can follow again.
    actor.send_json(&follow_frame(&chats[0], last[0])).await;
    send_reply(&agent, &chats[0], "The end").await;
    let seen = collect_seqs(&mut actor, &chats[0], last[0] + 1).await;
    assert_eq!(seen.last(), Some(&(last[0] + 1)));
}
