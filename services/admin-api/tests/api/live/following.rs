//! A followed conversation's messages arrive in order, exactly once.

use futures_util::future::join_all;
use serde_json::json;
use uuid::Uuid;

use crate::app::TestApp;
use crate::live::{answered, follow, heard, numbers};

async fn what_a_panel_lacks_comes_first_and_then_what_is_new(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "One").await;
    for _ in 2..=120 {
        app.visitor_writes(&chat, "Another").await;
    }
    let mut panel = app.panel(&agent).await;
    panel.say(&follow(&chat, 7)).await;
    assert_eq!(numbers(&mut panel, &chat, 120).await, (8..=120).collect::<Vec<_>>());
    let seen = panel.frame_of("seen").await;
    assert_eq!((&seen["author"], &seen["seq"]), (&json!("visitor"), &json!(0)));
    answered(&agent, &chat, "We come").await;
    let frame = panel.frame_of("message").await;
    assert_eq!(frame["conversation_id"], json!(chat.id));
    assert_eq!(frame["message"]["seq"], 121);
    assert_eq!(
        (&frame["message"]["author"], &frame["message"]["agent"]["name"]),
        (&json!("agent"), &json!("Ada"))
    );
    panel.say(&follow(&chat, 118)).await;
    assert_eq!(
        numbers(&mut panel, &chat, 121).await,
        [119, 120, 121],
        "following again restarts from the given seq"
    );
}

async fn with_others_writing_nothing_is_missed_or_repeated(app: TestApp) {
    const EACH: usize = 60;
    let (one, two) = (app.agent("Ada").await, app.agent("Bo").await);
    let chats = [app.chat("Maria", "One").await, app.chat("Tom", "One").await];
    let mut panel = app.panel(&one).await;
    let write = async |client| {
        for _ in 0..EACH {
            join_all(chats.iter().map(|chat| answered(client, chat, "Another"))).await;
        }
    };
    let last = i64::try_from(2 * EACH + 1).unwrap();
    let read = async {
        let mut known = [0, 0];
        // Reconnect now and then, resuming from the last message received.
        for round in 0..6 {
            if round > 0 {
                panel = app.panel(&one).await;
            }
            for (chat, known) in chats.iter().zip(known) {
                panel.say(&follow(chat, known)).await;
            }
            let mut got = 0;
            while known != [last, last] && (round == 5 || got < 35) {
                let frame = panel.frame_of("message").await;
                let which = usize::from(frame["conversation_id"] != json!(chats[0].id));
                known[which] += 1;
                assert_eq!(frame["message"]["seq"], known[which]);
                got += 1;
            }
        }
        assert_eq!(known, [last, last]);
    };
    tokio::join!(write(&one), write(&two), read);
}

async fn only_what_is_followed_comes(app: TestApp) {
    let agent = app.agent("Ada").await;
    let (chat, other) = (app.chat("Maria", "One").await, app.chat("Tom", "One").await);
    let mut panel = app.panel(&agent).await;
    for chat in [&chat, &other] {
        panel.say(&follow(chat, 1)).await;
        heard(&mut panel, "seen", |frame| {
            frame["conversation_id"] == json!(chat.id) && frame["author"] == "agent"
        })
        .await;
    }
    panel.say(&json!({ "type": "unfollow", "conversation_id": chat.id })).await;
    // The reply proves that all earlier frames were processed.
    panel.say(&json!({ "type": "hello" })).await;
    assert_eq!(panel.frame_of("error").await["code"], "unexpected_frame");
    answered(&agent, &chat, "Not for you").await;
    answered(&agent, &other, "For you").await;
    assert_eq!(panel.frame_of("message").await["conversation_id"], json!(other.id));
}

async fn there_is_a_limit_to_what_one_follows(app: TestApp) {
    let mut panel = app.panel(&app.agent("Ada").await).await;
    let mut chats = Vec::new();
    for _ in 0..21 {
        chats.push(app.chat("Maria", "One").await);
    }
    for chat in &chats[..20] {
        panel.say(&follow(chat, 0)).await;
        panel.frame_of("message").await;
    }
    panel.say(&follow(&chats[20], 0)).await;
    let refused = panel.frame_of("error").await;
    assert_eq!(
        (&refused["code"], &refused["conversation_id"]),
        (&json!("too_many_followed"), &json!(chats[20].id))
    );
    panel.say(&follow(&chats[0], 0)).await;
    assert_eq!(panel.frame_of("message").await["conversation_id"], json!(chats[0].id));
    panel.say(&json!({ "type": "unfollow", "conversation_id": chats[0].id })).await;
    panel.say(&follow(&chats[20], 0)).await;
    assert_eq!(panel.frame_of("message").await["conversation_id"], json!(chats[20].id));
}

async fn what_cannot_be_followed_is_said(app: TestApp) {
    let mut panel = app.panel(&app.agent("Ada").await).await;
    let chat = app.chat("Maria", "One").await;
    let nowhere = Uuid::new_v4();
    for (frame, code) in [
        (json!({ "type": "follow", "conversation_id": nowhere, "after_seq": 0 }), "conversation_not_found"),
        (json!({ "type": "follow", "conversation_id": chat.id, "after_seq": -1 }), "invalid_frame"),
        (json!({ "type": "typing", "conversation_id": chat.id }), "not_followed"),
        (json!({ "type": "seen", "conversation_id": chat.id, "seq": 1 }), "not_followed"),
        (json!({ "type": "looking" }), "invalid_frame"),
        (json!({ "type": "shout" }), "invalid_frame"),
    ] {
        panel.say(&frame).await;
        assert_eq!(panel.frame_of("error").await["code"], code, "{frame}");
    }
}

on_each_database! {
    what_a_panel_lacks_comes_first_and_then_what_is_new,
    with_others_writing_nothing_is_missed_or_repeated,
    only_what_is_followed_comes,
    there_is_a_limit_to_what_one_follows,
    what_cannot_be_followed_is_said,
}
