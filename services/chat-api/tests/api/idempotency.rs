//! Retried messages are idempotent.

use serde_json::json;

use crate::harness::{TestApp, message, token};

async fn retried_first_message_creates_one_conversation_and_event(mut app: TestApp) {
    let mut request = message("Hello");
    request["visitor_token"] = json!(token('a'));
    let first = app.start(&request).await;
    let retry = app.start(&request).await;
    assert_eq!((first.status, retry.status), (201, 200));
    assert_eq!(first.json(), retry.json());
    assert_eq!(app.conversation_count().await, 1);
    assert_eq!(app.stop_and_drain_events().await.len(), 1);
}

async fn reused_first_message_id_is_conflict(mut app: TestApp) {
    let mut request = message("Hello");
    request["visitor_token"] = json!(token('a'));
    let chat = app.start_chat(&request).await;

    let mut other_body = request.clone();
    other_body["body"] = json!("Hello!");
    let mut other_token = request.clone();
    other_token["visitor_token"] = json!(token('b'));
    let mut no_token = request.clone();
    no_token.as_object_mut().unwrap().remove("visitor_token");
    for changed in [other_body, other_token, no_token] {
        let response = app.start(&changed).await;
        response.assert_problem(409, "client_message_id_conflict");
        assert!(!response.text.contains(&chat.id), "{response:?}");
    }
    assert_eq!(app.conversation_count().await, 1);
    assert_eq!(app.stop_and_drain_events().await.len(), 1);
}

async fn retried_later_message_is_stored_once(app: TestApp) {
    let chat = app.start_chat(&message("Hello")).await;
    let second = message("Are you there?");
    let first = app.send(&chat, &second).await;
    let retry = app.send(&chat, &second).await;
    assert_eq!((first.status, retry.status), (201, 200));
    assert_eq!(first.json(), retry.json());
    assert_eq!(app.messages(&chat).await.len(), 2);

    let mut other_body = second.clone();
    other_body["body"] = json!("Hello?");
    app.send(&chat, &other_body).await.assert_problem(409, "client_message_id_conflict");
    assert_eq!(app.messages(&chat).await.len(), 2);
}

on_each_database!(
    retried_first_message_creates_one_conversation_and_event,
    reused_first_message_id_is_conflict,
    retried_later_message_is_stored_once,
);
