use serde_json::json;
use uuid::Uuid;

use crate::harness::TestApp;
use crate::live::send_reply;

on_each_database![queued_reply_is_rejected_after_newer_message];

async fn queued_reply_is_rejected_after_newer_message(app: TestApp) {
    let ana = app.agent("Ana").await;
    let ben = app.agent("Ben").await;
    let chat = app.chat("Maria", "Hello").await;
    let path = chat.path("/messages");
    let after = |seq: i64| json!({ "client_message_id": Uuid::new_v4(), "body": "At five", "last_seen_seq": seq, "claim": true });
    let assignee = async || ana.get(&chat.path("")).await.ok(200)["assignee"]["name"].clone();
    app.send_as_visitor(&chat, "On Friday, please").await;
    ana.post(&path, after(1)).await.assert_problem(409, "answered_meanwhile");
    assert_eq!(assignee().await, json!(null));
    let first = after(2);
    ana.post(&path, first.clone()).await.ok(201);
    assert_eq!(assignee().await, "Ana");
    assert_eq!(
        ana.post(&path, after(2)).await.ok(201)["seq"],
        4,
        "the author's own messages don't make a reply stale"
    );

    send_reply(&ben, &chat, "At three").await;
    ana.post(&path, after(4)).await.assert_problem(409, "answered_meanwhile");
    assert_eq!(ana.post(&path, first).await.ok(200)["seq"], 3, "retrying a saved reply is idempotent");
    assert_eq!(ben.post(&path, after(5)).await.ok(201)["seq"], 6, "the rejected reply leaves no gap in seq");
    assert_eq!(assignee().await, "Ana");

    ben.post(&chat.path("/close"), json!({})).await.ok(200);
    ana.post(&path, after(6)).await.assert_problem(409, "answered_meanwhile");
    assert_eq!(ana.get(&chat.path("")).await.ok(200)["status"], "closed");
}
