//! Invalid requests get a descriptive 4xx response and store nothing.

use reqwest::Method;
use serde_json::{Value, json};

use crate::harness::{Chat, TestApp, TestResponse, message, token};

const JSON: (&str, &str) = ("content-type", "application/json");
const ID: &str = "0190b2f4-6a5e-7c3d-8e9f-0a1b2c3d4e5f";

/// A first message with one field replaced.
fn with_field(field: &str, value: Value) -> Vec<u8> {
    let mut request = message("Hello");
    request[field] = value;
    serde_json::to_vec(&request).unwrap()
}

fn without_field(field: &str) -> Vec<u8> {
    let mut request = message("Hello");
    request.as_object_mut().unwrap().remove(field);
    serde_json::to_vec(&request).unwrap()
}

fn with_text(text: &[u8]) -> Vec<u8> {
    let before = format!(r#"{{"client_message_id":"{ID}","body":""#);
    [before.as_bytes(), text, b"\"}"].concat()
}

fn with_raw_body(json: &[u8]) -> Vec<u8> {
    [format!(r#"{{"client_message_id":"{ID}","body":"#).as_bytes(), json, b"}"].concat()
}

/// Invalid for both first and later messages: description, body, status, code, field pointer.
fn bad_bodies() -> Vec<(&'static str, Vec<u8>, u16, &'static str, &'static str)> {
    vec![
        ("nothing", Vec::new(), 400, "invalid_json", ""),
        ("not JSON", b"Hello".to_vec(), 400, "invalid_json", ""),
        ("truncated JSON", br#"{"body": "Hel"#.to_vec(), 400, "invalid_json", ""),
        (
            "multiple JSON values",
            [with_field("urgent", json!(false)), b"{}".to_vec()].concat(),
            400,
            "invalid_json",
            "",
        ),
        ("invalid UTF-8", with_text(b"\xff\xfe"), 400, "invalid_json", ""),
        ("a UTF-8 surrogate", with_text(b"\xed\xa0\x80"), 400, "invalid_json", ""),
        ("a lone surrogate escape", with_text(br"\ud83d"), 400, "invalid_json", ""),
        ("a bare control character", with_text(b"\x07"), 400, "invalid_json", ""),
        (
            "deep nesting",
            with_raw_body(&[vec![b'['; 60_000], vec![b']'; 60]].concat()),
            422,
            "invalid_body",
            "/body",
        ),
        ("an array", b"[]".to_vec(), 422, "invalid_body", ""),
        ("a number", b"1".to_vec(), 422, "invalid_body", ""),
        ("no text", without_field("body"), 422, "invalid_body", "/body"),
        (
            "an invalid ID",
            with_field("client_message_id", json!("1")),
            422,
            "invalid_body",
            "/client_message_id",
        ),
        ("a number as the text", with_field("body", json!(1)), 422, "invalid_body", "/body"),
        ("null as the text", with_field("body", json!(null)), 422, "invalid_body", "/body"),
        ("a string as a boolean", with_field("urgent", json!("yes")), 422, "invalid_body", "/urgent"),
        ("an unknown field", with_field("colour", json!("red")), 422, "invalid_body", "/colour"),
        ("an empty text", with_field("body", json!("")), 422, "invalid_body", "/body"),
        ("a blank text", with_field("body", json!(" \n\u{a0}\u{3000}")), 422, "invalid_body", "/body"),
        ("a NUL", with_field("body", json!("a\0b")), 422, "invalid_body", "/body"),
        ("4,001 characters", with_field("body", json!("a".repeat(4_001))), 422, "invalid_body", "/body"),
        ("4,001 fires", with_field("body", json!("🔥".repeat(4_001))), 422, "invalid_body", "/body"),
        ("a body above the limit", with_field("body", json!("a".repeat(70_000))), 413, "body_too_large", ""),
        ("10 MB", with_field("body", json!("a".repeat(10_000_000))), 413, "body_too_large", ""),
    ]
}

/// Invalid fields that only a first message has.
fn bad_details() -> Vec<(&'static str, Vec<u8>, u16, &'static str, &'static str)> {
    let invalid = |name, body, pointer| (name, body, 422, "invalid_body", pointer);
    vec![
        invalid("a number as a phone number", with_field("phone", json!(4_155_550_101_u64)), "/phone"),
        invalid("a short token", with_field("visitor_token", json!("abc")), "/visitor_token"),
        invalid("an empty token", with_field("visitor_token", json!("")), "/visitor_token"),
        invalid(
            "a token with invalid characters",
            with_field("visitor_token", json!("+".repeat(43))),
            "/visitor_token",
        ),
        invalid(
            "a padded token",
            with_field("visitor_token", json!(format!("{}=", token('a')))),
            "/visitor_token",
        ),
        invalid("a number as a token", with_field("visitor_token", json!(1)), "/visitor_token"),
    ]
}

#[track_caller]
fn assert_rejected(label: &str, response: &TestResponse, status: u16, code: &str, pointer: &str) {
    assert_eq!((label, response.status, response.code().as_str()), (label, status, code), "{response:?}");
    assert_eq!(response.headers["content-type"], "application/problem+json", "{label}");
    let field = response.json()["errors"][0]["pointer"].as_str().unwrap_or_default().to_owned();
    assert_eq!((label, field.as_str()), (label, pointer), "{response:?}");
}

async fn invalid_first_messages_are_rejected(mut app: TestApp) {
    for (label, body, status, code, pointer) in bad_bodies().into_iter().chain(bad_details()) {
        let response = app.call(Method::POST, "/api/v1/conversations", &[JSON], body).await;
        assert_rejected(label, &response, status, code, pointer);
    }
    assert_eq!(app.conversation_count().await, 0);
    assert_eq!(app.stop_and_drain_events().await, []);
}

async fn invalid_later_messages_are_rejected(app: TestApp) {
    let chat = app.start_chat(&message("Hello")).await;
    let authorization = chat.authorization();
    for (label, body, status, code, pointer) in bad_bodies() {
        let headers = [JSON, ("authorization", authorization.as_str())];
        let response = app.call(Method::POST, &chat.messages_path(), &headers, body).await;
        assert_rejected(label, &response, status, code, pointer);
    }
    for field in ["name", "visitor_token", "conversation_id"] {
        let mut request = message("Hello");
        request[field] = json!("Maria");
        app.send(&chat, &request).await.assert_problem(422, "invalid_body");
    }
    assert_eq!(app.messages(&chat).await.len(), 1);
}

async fn unsupported_content_types_are_rejected(app: TestApp) {
    let body = || serde_json::to_vec(&message("Hello")).unwrap();
    let path = "/api/v1/conversations";
    for headers in [
        vec![],
        vec![("content-type", "text/plain")],
        vec![("content-type", "application/x-www-form-urlencoded")],
        vec![("content-type", "multipart/form-data; boundary=x")],
        vec![JSON, ("content-encoding", "gzip")],
        vec![JSON, ("content-encoding", "br")],
    ] {
        let response = app.call(Method::POST, path, &headers, body()).await;
        assert_eq!(
            (&headers, response.status, response.code().as_str()),
            (&headers, 415, "unsupported_media_type")
        );
    }
    assert_eq!(app.conversation_count().await, 0);
}

async fn compression_bomb_is_not_decompressed(app: TestApp) {
    // Not real gzip: the header alone causes the rejection.
    let headers = [JSON, ("content-encoding", "gzip")];
    let response = app.call(Method::POST, "/api/v1/conversations", &headers, vec![0x1f; 9_000]).await;
    response.assert_problem(415, "unsupported_media_type");
    assert_eq!(app.conversation_count().await, 0);
}

async fn validation_error_lists_all_invalid_fields(app: TestApp) {
    let request = json!({ "client_message_id": ID, "body": " ", "visitor_token": "" });
    let response = app.start(&request).await;
    response.assert_problem(422, "invalid_body");
    let errors = response.json()["errors"].as_array().unwrap().clone();
    let pointers: Vec<&str> = errors.iter().map(|error| error["pointer"].as_str().unwrap()).collect();
    assert_eq!(pointers, ["/body", "/visitor_token"]);
}

async fn unknown_methods_and_paths_are_rejected(app: TestApp) {
    let chat = Chat::from_response(&app.start(&message("Hello")).await);
    for (method, path, status) in [
        (Method::GET, "/api/v1/conversations".to_owned(), 405),
        (Method::DELETE, "/api/v1/conversations".to_owned(), 405),
        (Method::PUT, chat.messages_path(), 405),
        (Method::GET, "/nowhere".to_owned(), 404),
        (Method::GET, "/api/v1".to_owned(), 404),
        (Method::GET, format!("/api/v1/conversations/{}", chat.id), 404),
        (Method::POST, "/api/v2/conversations".to_owned(), 404),
    ] {
        let response = app.call(method.clone(), &path, &[], Vec::new()).await;
        assert_eq!((&method, &path, response.status), (&method, &path, status), "{response:?}");
        assert_eq!(response.headers["content-type"], "application/problem+json");
    }
}

on_each_database!(
    invalid_first_messages_are_rejected,
    invalid_later_messages_are_rejected,
    unsupported_content_types_are_rejected,
    compression_bomb_is_not_decompressed,
    validation_error_lists_all_invalid_fields,
    unknown_methods_and_paths_are_rejected,
);
