//! Random frame sequences must not crash the service or break message order.

use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use serde_json::json;

use crate::app::{Chat, TestApp};
use crate::live::{answered, follow, numbers};

/// A panel's next action; the index selects one of three chats.
#[derive(Clone, Debug)]
enum Move {
    Follow(usize, i64),
    Unfollow(usize),
    Typing(usize),
    Seen(usize, i64),
    Looking(Option<usize>),
    Rubbish(String),
    Write(usize),
    ComeBack,
}

fn moves() -> impl Strategy<Value = Vec<Move>> {
    let one = prop_oneof![
        4 => (0_usize..3, -1_i64..9).prop_map(|(chat, seq)| Move::Follow(chat, seq)),
        1 => (0_usize..3).prop_map(Move::Unfollow),
        1 => (0_usize..3).prop_map(Move::Typing),
        1 => (0_usize..3, -2_i64..9).prop_map(|(chat, seq)| Move::Seen(chat, seq)),
        1 => prop::option::of(0_usize..3).prop_map(Move::Looking),
        1 => prop_oneof!["\\PC{0,40}", Just(r#"{"type":"follow"}"#.to_owned()), Just("[[[[".to_owned())]
            .prop_map(Move::Rubbish),
        3 => (0_usize..3).prop_map(Move::Write),
        1 => Just(Move::ComeBack),
    ];
    prop::collection::vec(one, 1..25)
}

#[test]
fn random_frames_break_neither_the_service_nor_anybodys_order() {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    let app = runtime.block_on(TestApp::on_sqlite());
    let mut runner = TestRunner::new(Config { cases: 25, failure_persistence: None, ..Config::default() });
    runner
        .run(&moves(), |moves| {
            runtime.block_on(play(&app, &moves));
            Ok(())
        })
        .unwrap();
    runtime.block_on(async move { drop(app) });
}

async fn play(app: &TestApp, moves: &[Move]) {
    let agent = app.agent("Ada").await;
    let mut chats: Vec<Chat> = Vec::new();
    for _ in 0..3 {
        chats.push(app.chat("Maria", "One").await);
    }
    let mut player = app.panel(&agent).await;
    let mut witness = app.panel(&agent).await;
    let mut last = [1, 1, 1];
    for chat in &chats {
        witness.say(&follow(chat, 0)).await;
    }
    for next in moves {
        let id = |chat: &usize| chats[*chat].id;
        match next {
            Move::Follow(chat, seq) => player.say(&follow(&chats[*chat], *seq)).await,
            Move::Unfollow(chat) => {
                player.say(&json!({ "type": "unfollow", "conversation_id": id(chat) })).await
            }
            Move::Typing(chat) => player.say(&json!({ "type": "typing", "conversation_id": id(chat) })).await,
            Move::Seen(chat, seq) => {
                player.say(&json!({ "type": "seen", "conversation_id": id(chat), "seq": seq })).await
            }
            Move::Looking(chat) => {
                player.say(&json!({ "type": "looking", "conversation_id": chat.as_ref().map(id) })).await
            }
            Move::Rubbish(text) => player.say_text(text).await,
            Move::Write(chat) => {
                answered(&agent, &chats[*chat], "Another").await;
                last[*chat] += 1;
                true
            }
            Move::ComeBack => {
                player = app.panel(&agent).await;
                true
            }
        };
    }
    let mut known = [0, 0, 0];
    while known != last {
        let frame = witness.frame_of("message").await;
        let which = chats.iter().position(|chat| frame["conversation_id"] == json!(chat.id)).unwrap();
        known[which] += 1;
        assert_eq!(frame["message"]["seq"], known[which]);
    }
    // The actor's connection is still open and can follow again.
    player.say(&follow(&chats[0], last[0])).await;
    answered(&agent, &chats[0], "The end").await;
    let seen = numbers(&mut player, &chats[0], last[0] + 1).await;
    assert_eq!(seen.last(), Some(&(last[0] + 1)));
}
