use std::time::Duration;

use deskbell_domain::conversations::Author;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::client::{Client, TestResponse};
use crate::harness::{Chat, TestApp};

on_each_database![
    reply_that_was_removed_unseen_is_not_the_first_response,
    removed_replies_are_no_response_while_the_customer_waits,
    corrected_reply_is_the_first_response_unless_removed_much_later,
    agents_remove_only_their_own_replies,
    wait_resumes_only_when_no_reply_is_left,
    whoever_removes_a_reply_says_whether_one_is_still_needed,
    removing_a_reply_again_or_retrying_it_changes_nothing,
];

async fn reply(user: &Client<'_>, chat: &Chat, body: &str) -> Value {
    let reply = json!({ "client_message_id": Uuid::new_v4(), "body": body });
    user.post(&chat.path("/messages"), reply).await.ok(201)
}

async fn remove(user: &Client<'_>, chat: &Chat, message: &Value) -> TestResponse {
    user.delete(&chat.path(&format!("/messages/{}", message["id"].as_str().unwrap()))).await
}

async fn waiting_since(user: &Client<'_>, chat: &Chat) -> Value {
    user.get(&chat.path("")).await.ok(200)["waiting_since"].take()
}

async fn agents_remove_only_their_own_replies(app: TestApp) {
    let admin = app.admin().await;
    let ada = app.agent("Ada").await;
    let chat = app.chat("Maria", "My card is 4111").await;
    let customers = admin.get(&chat.path("/messages")).await.ok(200)["messages"][0].take();
    let admins = reply(&admin, &chat, "Thanks").await;
    let adas = reply(&ada, &chat, "Gate code 7788").await;

    for message in [&customers, &admins] {
        remove(&ada, &chat, message).await.assert_problem(403, "forbidden");
    }
    remove(&admin, &app.chat("Other", "Hi").await, &adas).await.assert_problem(404, "message_not_found");

    let removed = remove(&ada, &chat, &adas).await.ok(200)["message"].take();
    assert_eq!((&removed["body"], &removed["removed"]), (&json!("(Message removed)"), &json!(true)));
    remove(&admin, &chat, &customers).await.ok(200);

    let entries = admin.get("/api/v1/audit").await.ok(200)["entries"].take();
    let by_admin = entries.as_array().unwrap().iter().find(|entry| entry["detail"]["seq"] == 1).unwrap();
    assert_eq!(by_admin["actor"], "owner@example.com");
    assert_eq!(by_admin["detail"], json!({ "seq": 1, "author": "visitor", "was_received": false }));
}

async fn wait_resumes_only_when_no_reply_is_left(app: TestApp) {
    let admin = app.admin().await;
    let chat = app.chat("Maria", "Can you come today?").await;
    let asked_at = waiting_since(&admin, &chat).await;

    let first = reply(&admin, &chat, "Wrong chat").await;
    let second = reply(&admin, &chat, "Wrong again").await;
    remove(&admin, &chat, &first).await.ok(200);
    assert_eq!(waiting_since(&admin, &chat).await, Value::Null, "a later reply stands");
    remove(&admin, &chat, &second).await.ok(200);
    assert_eq!(waiting_since(&admin, &chat).await, asked_at);

    admin.post(&chat.path("/end-wait?seen=3"), json!({})).await.ok(200);
    remove(&admin, &chat, &reply(&admin, &chat, "Unasked").await).await.ok(200);
    assert_eq!(waiting_since(&admin, &chat).await, Value::Null, "it had ended no wait");

    let closed = app.chat("Tom", "Hello?").await;
    let last = reply(&admin, &closed, "Wrong chat").await;
    app.post_action(&closed, "/close").await;
    remove(&admin, &closed, &last).await.ok(200);
    assert_eq!(admin.get(&closed.path("")).await.ok(200)["status"], "closed");
}

async fn whoever_removes_a_reply_says_whether_one_is_still_needed(app: TestApp) {
    let admin = app.admin().await;

    for (query, needs_reply) in [("", true), ("?needs_reply=true", true), ("?needs_reply=false", false)] {
        let chat = app.chat("Maria", "Can you come today?").await;
        app.post_action(&chat, "/claim").await;
        let message = reply(&admin, &chat, "Gate code 7788").await;
        let path = chat.path(&format!("/messages/{}", message["id"].as_str().unwrap()));

        let preview = admin.get(&format!("{path}/removal")).await.ok(200);
        assert_eq!(preview, json!({ "can_restart_wait": true, "needs_reply": true }));

        admin.delete(&format!("{path}{query}")).await.ok(200);
        let after = admin.get(&chat.path("")).await.ok(200);
        assert_eq!(after["waiting_since"].is_string(), needs_reply, "{query}");
        assert!(after["assignee"].is_object(), "the claim stands: {after}");
    }
}

async fn removing_a_reply_again_or_retrying_it_changes_nothing(app: TestApp) {
    let admin = app.admin().await;
    let chat = app.chat("Maria", "Hello").await;
    let request = json!({ "client_message_id": Uuid::new_v4(), "body": "Gate code 7788" });
    let message = admin.post(&chat.path("/messages"), request.clone()).await.ok(201);

    for _twice in 0..2 {
        remove(&admin, &chat, &message).await.ok(200);
    }
    assert_eq!(admin.post(&chat.path("/messages"), request).await.ok(200)["removed"], true);

    let entries = admin.get("/api/v1/audit").await.ok(200)["entries"].take();
    let removals =
        entries.as_array().unwrap().iter().filter(|entry| entry["action"] == "conversation.remove_message");
    assert_eq!(removals.count(), 1);
}

async fn reply_that_was_removed_unseen_is_not_the_first_response(app: TestApp) {
    let admin = app.admin().await;
    let ada = app.agent("Ada").await;
    let report = async || admin.get("/api/v1/reports?days=2&count_calls=true").await.ok(200);
    let minute = Duration::from_secs(60);

    let chat = app.chat("Maria", "Can you come today?").await;
    app.clock.advance(minute);
    let mistake = reply(&admin, &chat, "Wrong chat").await;
    app.clock.advance(minute);
    let real = reply(&ada, &chat, "At 3").await;
    app.clock.advance(minute);
    admin.post(&chat.path("/calls"), json!({ "spoke": true, "seen": 3 })).await.ok(200);

    remove(&admin, &chat, &mistake).await.ok(200);
    let after = report().await;
    assert_eq!((&after["totals"]["median_s"], &after["teammates"][0]["name"]), (&json!(120), &json!("Ada")));

    remove(&admin, &chat, &real).await.ok(200);
    assert_eq!(report().await["totals"]["median_s"], 180, "the call is all that's left");

    let seen = app.chat("Tom", "What's the code?").await;
    let code = reply(&admin, &seen, "7788").await;
    app.store.mark_seen(seen.id, Author::Visitor, 2).await.unwrap();
    admin
        .delete(&seen.path(&format!("/messages/{}?needs_reply=false", code["id"].as_str().unwrap())))
        .await
        .ok(200);
    assert_eq!(report().await["totals"]["replied"], 2, "a reply that's removed for privacy still counts");
}

async fn removed_replies_are_no_response_while_the_customer_waits(app: TestApp) {
    let admin = app.admin().await;

    for (mistakes, answer) in [(1, Some("Who is this for?")), (2, Some("Who is this for?")), (2, None)] {
        let chat = app.chat("Maria", "Can you come today?").await;
        let mut replies = Vec::new();
        for _ in 0..mistakes {
            app.clock.advance(Duration::from_secs(10));
            replies.push(reply(&admin, &chat, "Wrong chat").await);
        }
        app.store.mark_seen(chat.id, Author::Visitor, 1 + mistakes).await.unwrap();
        if let Some(answer) = answer {
            app.clock.advance(Duration::from_secs(10));
            app.send_as_visitor(&chat, answer).await;
        }

        for mistake in &replies {
            remove(&admin, &chat, mistake).await.ok(200);
        }

        let after = admin.get(&chat.path("")).await.ok(200);
        assert!(after["first_reply_at"].is_null(), "{mistakes} mistakes, {answer:?}: {after}");
    }

    let waiting = admin.get("/api/v1/conversations?needs_answer=true").await.ok(200);
    assert_eq!(waiting["conversations"].as_array().unwrap().len(), 3);
}

async fn corrected_reply_is_the_first_response_unless_removed_much_later(app: TestApp) {
    let admin = app.admin().await;

    for (removed_after, was_mistake) in [(Duration::from_mins(1), true), (Duration::from_mins(20), false)] {
        let chat = app.chat("Maria", "Can you come today?").await;
        let first = reply(&admin, &chat, "Gate code 7788").await;
        app.store.mark_seen(chat.id, Author::Visitor, 2).await.unwrap();
        app.clock.advance(Duration::from_secs(10));
        app.send_as_visitor(&chat, "Who is this for?").await;
        let second = reply(&admin, &chat, "At 3").await;

        app.clock.advance(removed_after);
        remove(&admin, &chat, &first).await.ok(200);

        let counted = if was_mistake { second } else { first };
        assert_eq!(admin.get(&chat.path("")).await.ok(200)["first_reply_at"], counted["created_at"]);
    }
}
