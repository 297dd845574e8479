//! Retried messages are idempotent.

use serde_json::json;

use crate::app::{TestApp, message, token};

async fn a_repeated_first_message_is_the_same_conversation_with_one_event(mut app: TestApp) {
    let mut request = message("Hello");
    request["visitor_token"] = json!(token('a'));
    let first = app.start(&request).await;
    let again = app.start(&request).await;
    assert_eq!((first.status, again.status), (201, 200));
    assert_eq!(first.json(), again.json());
    assert_eq!(app.conversations().await, 1);
    assert_eq!(app.published_in_the_end().await.len(), 1);
}

async fn a_first_message_whose_id_was_used_for_something_else_is_a_conflict(mut app: TestApp) {
    let mut request = message("Hello");
    request["visitor_token"] = json!(token('a'));
    let chat = app.started(&request).await;

    let mut other_body = request.clone();
    other_body["body"] = json!("Hello!");
    let mut other_token = request.clone();
    other_token["visitor_token"] = json!(token('b'));
    let mut no_token = request.clone();
    no_token.as_object_mut().unwrap().remove("visitor_token");
    for changed in [other_body, other_token, no_token] {
        let answer = app.start(&changed).await;
        answer.assert_problem(409, "client_message_id_conflict");
        assert!(!answer.text.contains(&chat.id), "{answer:?}");
    }
    assert_eq!(app.conversations().await, 1);
    assert_eq!(app.published_in_the_end().await.len(), 1);
}

async fn a_repeated_further_message_is_the_same_message(app: TestApp) {
    let chat = app.started(&message("Hello")).await;
    let further = message("Are you there?");
    let first = app.send(&chat, &further).await;
    let again = app.send(&chat, &further).await;
    assert_eq!((first.status, again.status), (201, 200));
    assert_eq!(first.json(), again.json());
    assert_eq!(app.messages(&chat).await.len(), 2);

    let mut other_body = further.clone();
    other_body["body"] = json!("Hello?");
    app.send(&chat, &other_body).await.assert_problem(409, "client_message_id_conflict");
    assert_eq!(app.messages(&chat).await.len(), 2);
}

on_each_database!(
    a_repeated_first_message_is_the_same_conversation_with_one_event,
    a_first_message_whose_id_was_used_for_something_else_is_a_conflict,
    a_repeated_further_message_is_the_same_message,
);
