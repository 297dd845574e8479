//! Paging through a conversation, and access control.

use serde_json::json;

use crate::harness::{Chat, TestApp, message, token};

async fn messages_are_paginated_in_order(app: TestApp) {
    let chat = app.start_chat(&message("1")).await;
    for number in 2..=5 {
        assert_eq!(app.send(&chat, &message(&number.to_string())).await.status, 201);
    }
    let page = async |query: &str| {
        let page = app.list(&chat, query).await.json();
        let messages = page["messages"].as_array().unwrap();
        let bodies: Vec<String> =
            messages.iter().map(|message| message["body"].as_str().unwrap().to_owned()).collect();
        (bodies.join(" "), page["has_more"].as_bool().unwrap())
    };
    assert_eq!(page("").await, ("1 2 3 4 5".to_owned(), false));
    assert_eq!(page("?limit=2").await, ("1 2".to_owned(), true));
    assert_eq!(page("?after_seq=2&limit=2").await, ("3 4".to_owned(), true));
    assert_eq!(page("?after_seq=4&limit=2").await, ("5".to_owned(), false));
    assert_eq!(page("?after_seq=3&limit=2").await, ("4 5".to_owned(), false));
    assert_eq!(page("?after_seq=5").await, (String::new(), false));
    assert_eq!(page("?after_seq=9223372036854775807").await, (String::new(), false));
}

async fn reply_is_seen_only_when_the_client_says_so(app: TestApp) {
    let chat = app.start_chat(&message("Hello")).await;
    app.reply(&chat, "On our way").await;
    let seen_after = async |query: &str| {
        assert_eq!(app.list(&chat, query).await.status, 200);
        app.store.conversation(chat.id.parse().unwrap()).await.unwrap().unwrap().seen_by_visitor
    };

    assert_eq!(seen_after("").await, 0);
    assert_eq!(seen_after("?after_seq=2").await, 0);
    assert_eq!(seen_after("?seen_seq=2").await, 2);
}

async fn only_visitor_messages_include_client_id(app: TestApp) {
    let first = message("Hello");
    let chat = app.start_chat(&first).await;
    let second = message("It is getting worse");
    let response = app.send(&chat, &second).await;
    assert_eq!(response.json()["client_message_id"], second["client_message_id"]);
    app.reply(&chat, "On our way").await;
    let messages = app.messages(&chat).await;
    let ids: Vec<Option<&serde_json::Value>> =
        messages.iter().map(|message| message.get("client_message_id")).collect();
    assert_eq!(ids, [Some(&first["client_message_id"]), Some(&second["client_message_id"]), None]);
}

async fn invalid_queries_are_rejected(app: TestApp) {
    let chat = app.start_chat(&message("Hello")).await;
    for query in [
        "?limit=0",
        "?limit=201",
        "?limit=-1",
        "?limit=many",
        "?limit=",
        "?after_seq=-1",
        "?after_seq=99999999999999999999",
        "?after=1",
    ] {
        let response = app.list(&chat, query).await;
        assert_eq!((query, response.status, response.code().as_str()), (query, 400, "invalid_query"));
    }
}

async fn conversation_requires_its_own_token(app: TestApp) {
    let chat = app.start_chat(&message("Hello")).await;
    let another = app.start_chat(&message("Hello")).await;
    let unknown_token = Chat { token: token('z'), ..chat.clone() };
    let other_chat_token = Chat { token: another.token.clone(), ..chat.clone() };
    let unknown_chat = Chat { id: "0190b2f4-6a5e-7c3d-8e9f-0a1b2c3d4e5f".to_owned(), ..chat.clone() };
    let mut urgent = message("It is urgent");
    urgent["urgent"] = json!(true);

    for stranger in [&unknown_token, &other_chat_token, &unknown_chat] {
        let read = app.list(stranger, "").await;
        let written = app.send(stranger, &message("Let me in")).await;
        let urgently = app.send(stranger, &urgent).await;
        for response in [&read, &written, &urgently] {
            response.assert_problem(404, "conversation_not_found");
            assert_eq!(response.text, read.text, "the responses must be indistinguishable");
        }
    }
    assert_eq!(app.messages(&chat).await.len(), 1);
}

async fn missing_or_malformed_token_returns_401(app: TestApp) {
    let chat = app.start_chat(&message("Hello")).await;
    let path = chat.messages_path();
    let basic = format!("Basic {}", chat.token);
    for authorization in
        [None, Some("Bearer"), Some("Bearer "), Some("Bearer abc"), Some(&*chat.token), Some(&*basic)]
    {
        let headers: Vec<(&str, &str)> =
            authorization.iter().map(|value| ("authorization", *value)).collect();
        let response = app.call(reqwest::Method::GET, &path, &headers, Vec::new()).await;
        response.assert_problem(401, "unauthorized");
        assert_eq!(response.headers["www-authenticate"], "Bearer");
    }
    let lowercase = format!("bearer {}", chat.token);
    let response = app.call(reqwest::Method::GET, &path, &[("authorization", &lowercase)], Vec::new()).await;
    assert_eq!(response.status, 200, "the auth scheme is case-insensitive");
}

async fn malformed_id_returns_404(app: TestApp) {
    let chat = app.start_chat(&message("Hello")).await;
    for id in ["1", "not-a-uuid", "0190b2f4-6a5e-7c3d-8e9f-0a1b2c3d4e5", "%00", "..%2f.."] {
        let response = app.list(&Chat { id: id.to_owned(), ..chat.clone() }, "").await;
        assert_eq!((id, response.status), (id, 404));
    }
}

on_each_database!(
    messages_are_paginated_in_order,
    reply_is_seen_only_when_the_client_says_so,
    only_visitor_messages_include_client_id,
    invalid_queries_are_rejected,
    conversation_requires_its_own_token,
    missing_or_malformed_token_returns_401,
    malformed_id_returns_404,
);
