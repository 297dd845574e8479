//! A followed conversation's messages arrive in order, exactly once.

use futures_util::future::join_all;
use serde_json::json;
use uuid::Uuid;

use crate::harness::TestApp;
use crate::live::{collect_seqs, follow_frame, send_reply, wait_for_frame};

async fn follow_sends_backlog_then_new_messages(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "One").await;
    for _ in 2..=120 {
        app.send_as_visitor(&chat, "Another").await;
    }
    let mut panel = app.connect_panel(&agent).await;
    panel.send_json(&follow_frame(&chat, 7)).await;
    assert_eq!(collect_seqs(&mut panel, &chat, 120).await, (8..=120).collect::<Vec<_>>());
    let seen = panel.frame_of_type("seen").await;
    assert_eq!((&seen["author"], &seen["seq"]), (&json!("visitor"), &json!(0)));
    send_reply(&agent, &chat, "We come").await;
    let frame = panel.frame_of_type("message").await;
    assert_eq!(frame["conversation_id"], json!(chat.id));
    assert_eq!(frame["message"]["seq"], 121);
    assert_eq!(
        (&frame["message"]["author"], &frame["message"]["agent"]["name"]),
        (&json!("agent"), &json!("Ada"))
    );
    panel.send_json(&follow_frame(&chat, 118)).await;
    assert_eq!(
        collect_seqs(&mut panel, &chat, 121).await,
        [119, 120, 121],
        "following again restarts from the given seq"
    );
}

async fn concurrent_writes_are_delivered_exactly_once(app: TestApp) {
    const MESSAGES_PER_AGENT: usize = 60;
    let ada = app.agent("Ada").await;
    let bo = app.agent("Bo").await;
    let chats = [app.chat("Maria", "One").await, app.chat("Tom", "One").await];
    let mut panel = app.connect_panel(&ada).await;
    let write = async |client| {
        for _ in 0..MESSAGES_PER_AGENT {
            join_all(chats.iter().map(|chat| send_reply(client, chat, "Another"))).await;
        }
    };
    let last = i64::try_from(2 * MESSAGES_PER_AGENT + 1).unwrap();
    let read = async {
        let mut known = [0, 0];
        // Reconnect now and then, resuming from the last message received.
        for round in 0..6 {
            if round > 0 {
                panel = app.connect_panel(&ada).await;
            }
            for (chat, known) in chats.iter().zip(known) {
                panel.send_json(&follow_frame(chat, known)).await;
            }
            let mut got = 0;
            while known != [last, last] && (round == 5 || got < 35) {
                let frame = panel.frame_of_type("message").await;
                let index = usize::from(frame["conversation_id"] != json!(chats[0].id));
                known[index] += 1;
                assert_eq!(frame["message"]["seq"], known[index]);
                got += 1;
            }
        }
        assert_eq!(known, [last, last]);
    };
    tokio::join!(write(&ada), write(&bo), read);
}

async fn only_followed_conversations_send_messages(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "One").await;
    let other = app.chat("Tom", "One").await;
    let mut panel = app.connect_panel(&agent).await;
    for chat in [&chat, &other] {
        panel.send_json(&follow_frame(chat, 1)).await;
        wait_for_frame(&mut panel, "seen", |frame| {
            frame["conversation_id"] == json!(chat.id) && frame["author"] == "agent"
        })
        .await;
    }
    panel.send_json(&json!({ "type": "unfollow", "conversation_id": chat.id })).await;
    // The reply proves that all earlier frames were processed.
    panel.send_json(&json!({ "type": "hello" })).await;
    assert_eq!(panel.frame_of_type("error").await["code"], "unexpected_frame");
    send_reply(&agent, &chat, "Not for you").await;
    send_reply(&agent, &other, "For you").await;
    assert_eq!(panel.frame_of_type("message").await["conversation_id"], json!(other.id));
}

async fn followed_conversations_are_limited(app: TestApp) {
    let mut panel = app.connect_panel(&app.agent("Ada").await).await;
    let mut chats = Vec::new();
    for _ in 0..21 {
        chats.push(app.chat("Maria", "One").await);
    }
    for chat in &chats[..20] {
        panel.send_json(&follow_frame(chat, 0)).await;
        panel.frame_of_type("message").await;
    }
    panel.send_json(&follow_frame(&chats[20], 0)).await;
    let rejected = panel.frame_of_type("error").await;
    assert_eq!(
        (&rejected["code"], &rejected["conversation_id"]),
        (&json!("too_many_followed"), &json!(chats[20].id))
    );
    panel.send_json(&follow_frame(&chats[0], 0)).await;
    assert_eq!(panel.frame_of_type("message").await["conversation_id"], json!(chats[0].id));
    panel.send_json(&json!({ "type": "unfollow", "conversation_id": chats[0].id })).await;
    panel.send_json(&follow_frame(&chats[20], 0)).await;
    assert_eq!(panel.frame_of_type("message").await["conversation_id"], json!(chats[20].id));
}

async fn invalid_frames_return_error_codes(app: TestApp) {
    let mut panel = app.connect_panel(&app.agent("Ada").await).await;
    let chat = app.chat("Maria", "One").await;
    let unknown_id = Uuid::new_v4();
    for (frame, code) in [
        (
            json!({ "type": "follow", "conversation_id": unknown_id, "after_seq": 0 }),
            "conversation_not_found",
        ),
        (json!({ "type": "follow", "conversation_id": chat.id, "after_seq": -1 }), "invalid_frame"),
        (json!({ "type": "typing", "conversation_id": chat.id }), "not_followed"),
        (json!({ "type": "seen", "conversation_id": chat.id, "seq": 1 }), "not_followed"),
        (json!({ "type": "looking" }), "invalid_frame"),
        (json!({ "type": "shout" }), "invalid_frame"),
    ] {
        panel.send_json(&frame).await;
        assert_eq!(panel.frame_of_type("error").await["code"], code, "{frame}");
    }
}

on_each_database! {
    follow_sends_backlog_then_new_messages,
    concurrent_writes_are_delivered_exactly_once,
    only_followed_conversations_send_messages,
    followed_conversations_are_limited,
    invalid_frames_return_error_codes,
}
