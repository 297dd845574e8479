//! A client can ask that a request isn't added to an expired chat.

use std::time::Duration;

use reqwest::Method;
use serde_json::Value;

use crate::harness::{Chat, TestApp, TestResponse, message};

const MONTH: Duration = Duration::from_hours(30 * 24);

async fn send_with_rollover(app: &TestApp, chat: &Chat, request: &Value) -> TestResponse {
    let authorization = chat.authorization();
    let headers = [("content-type", "application/json"), ("authorization", authorization.as_str())];
    let path = format!("{}?rollover=true", chat.messages_path());
    app.call(Method::POST, &path, &headers, request.to_string().into_bytes()).await
}

async fn request_to_an_expired_chat_is_turned_away(mut app: TestApp) {
    let chat = app.start_chat(&message("My faucet drips")).await;
    app.clock.advance(MONTH);

    for body in ["I need a quote for a new furnace", "I smell gas"] {
        send_with_rollover(&app, &chat, &message(body)).await.assert_problem(409, "conversation_expired");
    }

    assert_eq!(app.messages(&chat).await.iter().filter(|message| message["author"] == "visitor").count(), 1);
    assert!(app.stop_and_drain_events().await.iter().all(|event| !format!("{event:?}").contains("gas")));
}

async fn thanks_and_retries_stay_in_an_expired_chat(app: TestApp) {
    let chat = app.start_chat(&message("My faucet drips")).await;
    let second = message("Are you there?");
    assert_eq!(send_with_rollover(&app, &chat, &second).await.status, 201);
    app.clock.advance(MONTH);

    assert_eq!(send_with_rollover(&app, &chat, &second).await.status, 200);
    assert_eq!(send_with_rollover(&app, &chat, &message("Thank you!")).await.status, 201);

    let request = message("Can you also quote a furnace?");
    send_with_rollover(&app, &chat, &request).await.assert_problem(409, "conversation_expired");
}

async fn other_clients_still_append_to_an_expired_chat(app: TestApp) {
    let chat = app.start_chat(&message("My faucet drips")).await;
    app.clock.advance(MONTH);

    assert_eq!(app.send(&chat, &message("I need a quote for a new furnace")).await.status, 201);
}

on_each_database!(
    request_to_an_expired_chat_is_turned_away,
    thanks_and_retries_stay_in_an_expired_chat,
    other_clients_still_append_to_an_expired_chat,
);
