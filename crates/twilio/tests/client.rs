//! Request outcomes, tested against a scripted server.

#![expect(clippy::unwrap_used, reason = "tests panic on setup failure")]

mod scripted_server;

use std::assert_matches;
use std::time::Duration;

use deskbell_twilio::{
    Auth, Client, ClientSettings, Credentials, ErrorClass, ListFilter, MessageStatus, NewMessage, ReadError,
    SendError, Sender,
};
use scripted_server::{ScriptedServer, Step, respond};
use secrecy::SecretString;

const CREATED: &str = r#"{"sid":"SM1","status":"queued","num_segments":"2","error_code":null,
    "date_created":"Mon, 23 Nov 2026 09:46:00 +0000","date_sent":null,"price":null,"body":"Hi","to":"+15558675310"}"#;

fn client(base_url: &str, auth: Auth) -> Client {
    let http = deskbell_twilio::http_client(Duration::from_millis(600)).unwrap();
    let credentials = Credentials { account_sid: "AC1".to_owned(), auth };
    Client::new(http, ClientSettings { base_url: base_url.parse().unwrap(), credentials })
}

fn token() -> Auth {
    Auth::AuthToken(SecretString::from("secret"))
}

fn message() -> NewMessage {
    NewMessage {
        to: "+15558675310".to_owned(),
        sender: Sender::From("+15005550006".to_owned()),
        body: "Hi & bye ✓".to_owned(),
        status_callback: Some("https://chat.example.com/twilio/status/1".parse().unwrap()),
        validity_period_s: Some(600),
    }
}

/// Sends a create request to a server that follows `steps`; returns the result and the requests it received.
async fn create(steps: Vec<Step>) -> (Result<deskbell_twilio::Message, SendError>, Vec<String>) {
    let script = ScriptedServer::start(steps).await;
    let result = client(&script.url, token()).create_message(&message()).await;
    (result, script.requests())
}

#[tokio::test]
async fn create_sends_documented_request_and_returns_message() {
    let (created, requests) = create(vec![respond("201 Created", "application/json", CREATED)]).await;
    let created = created.unwrap();
    assert_eq!(
        (created.sid.as_str(), created.status, created.num_segments),
        ("SM1", MessageStatus::Queued, Some(2))
    );
    assert_eq!(created.date_created.unwrap().to_string(), "2026-11-23T09:46:00Z");
    assert_eq!(requests.len(), 1);
    assert!(
        requests[0].starts_with("POST /2010-04-01/Accounts/AC1/Messages.json HTTP/1.1\r\n"),
        "{}",
        requests[0]
    );
    assert!(requests[0].contains("authorization: Basic QUMxOnNlY3JldA==\r\n"));
    assert!(requests[0].ends_with(
        "\r\n\r\nTo=%2B15558675310&From=%2B15005550006&Body=Hi+%26+bye+%E2%9C%93\
         &StatusCallback=https%3A%2F%2Fchat.example.com%2Ftwilio%2Fstatus%2F1&ValidityPeriod=600"
    ));
}

#[tokio::test]
async fn api_key_auth_keeps_account_sid_in_path() {
    let script = ScriptedServer::start(vec![respond(
        "200 OK",
        "application/json",
        r#"{"sid":"AC1","status":"active","type":"Trial"}"#,
    )])
    .await;
    let auth = Auth::ApiKey { sid: "SK1".to_owned(), secret: SecretString::from("s") };
    let account = client(&format!("{}/prefix/", script.url), auth).fetch_account().await.unwrap();
    assert_eq!(account.kind.as_deref(), Some("Trial"));
    let request = &script.requests()[0];
    assert!(request.starts_with("GET /prefix/2010-04-01/Accounts/AC1.json HTTP/1.1\r\n"), "{request}");
    assert!(request.contains("authorization: Basic U0sxOnM=\r\n"));
}

#[tokio::test]
async fn find_number_returns_webhook_url_and_capabilities() {
    let found = r#"{"page":0,"incoming_phone_numbers":[{"sid":"PN1","phone_number":"+14155550100",
        "sms_url":"https://demo.example","sms_method":"POST","capabilities":{"voice":true,"sms":true,"mms":false}}]}"#;
    let json = |content| respond("200 OK", "application/json", content);
    let script = ScriptedServer::start(vec![json(found), json(r#"{"incoming_phone_numbers":[]}"#)]).await;
    let client = client(&script.url, token());
    let number = client.find_number("+14155550100").await.unwrap().unwrap();
    assert_eq!((number.sms_url.as_deref(), number.capabilities.sms), (Some("https://demo.example"), true));
    assert!(client.find_number("+14155550101").await.unwrap().is_none());
    let request = &script.requests()[0];
    let expected =
        "GET /2010-04-01/Accounts/AC1/IncomingPhoneNumbers.json?PhoneNumber=%2B14155550100 HTTP/1.1\r\n";
    assert!(request.starts_with(expected), "{request}");
}

#[tokio::test]
async fn connection_failure_is_not_sent() {
    let closed = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    for base_url in [format!("http://{closed}"), "http://host.invalid".to_owned()] {
        let error = client(&base_url, token()).create_message(&message()).await.unwrap_err();
        assert_matches!(error, SendError::NotSent { .. }, "{base_url}: {error:?}");
    }
}

#[tokio::test]
async fn tls_handshake_failure_is_not_sent() {
    let script = ScriptedServer::start(vec![Step::Close]).await;
    let base_url = script.url.replace("http:", "https:");
    let error = client(&base_url, token()).create_message(&message()).await.unwrap_err();
    assert_matches!(error, SendError::NotSent { .. });
}

#[tokio::test]
async fn unclear_responses_are_ambiguous_and_not_retried() {
    let long = format!(r#"{{"sid":"SM1","body":"{}"}}"#, "x".repeat(100_000));
    for (name, step) in [
        ("closed without a response", Step::Close),
        ("reset", Step::Reset),
        ("response timeout", Step::Hang),
        (
            "500",
            respond(
                "500 Internal Server Error",
                "application/json",
                r#"{"code":20500,"message":"x","status":500}"#,
            ),
        ),
        ("503", respond("503 Service Unavailable", "application/json", r#"{"code":20503}"#)),
        ("502 in HTML", respond("502 Bad Gateway", "text/html", "<html>")),
        ("408", respond("408 Request Timeout", "text/plain", "")),
        ("201 without a body", respond("201 Created", "application/json", "")),
        ("201 in HTML", respond("201 Created", "text/html", "<html>")),
        ("201 without an id", respond("201 Created", "application/json", r#"{"status":"queued"}"#)),
        ("201 with an empty id", respond("201 Created", "application/json", r#"{"sid":""}"#)),
        ("201 of 100 kB", respond("201 Created", "application/json", &long)),
        (
            "201 cut off",
            Step::Respond(
                "HTTP/1.1 201 Created\r\nContent-Length: 500\r\n\r\n{\"sid\":\"SM1\"".into(),
                false,
            ),
        ),
        (
            "201 cut off after its JSON",
            Step::Respond(
                "HTTP/1.1 201 Created\r\nContent-Length: 500\r\n\r\n{\"sid\":\"SM1\"}".into(),
                false,
            ),
        ),
        (
            "redirect",
            Step::Respond(
                "HTTP/1.1 307 Temporary Redirect\r\nLocation: /other\r\nContent-Length: 0\r\n\r\n".into(),
                true,
            ),
        ),
        ("no HTTP", Step::Respond("SSH-2.0-OpenSSH\r\n\r\n".into(), false)),
    ] {
        // The second step would serve a retry, if the client made one.
        let (result, requests) =
            create(vec![step, respond("201 Created", "application/json", CREATED)]).await;
        let error = result.unwrap_err();
        assert_matches!(error, SendError::Ambiguous { .. }, "{name}: {error:?}");
        assert_eq!(error.class(), ErrorClass::Ambiguous);
        assert_eq!(requests.len(), 1, "{name}");
    }
}

#[tokio::test]
async fn malformed_optional_fields_are_ignored() {
    let odd = r#"{"sid":"SM1","status":null,"to":7,"num_segments":3,"error_code":"x","date_created":"yesterday","new":[{}]}"#;
    let (created, _) = create(vec![respond("201 Created", "application/json", odd)]).await;
    let created = created.unwrap();
    assert_eq!((created.sid.as_str(), created.num_segments, created.date_created), ("SM1", None, None));
}

#[tokio::test]
async fn rate_limit_error_includes_retry_after() {
    let limited = |headers: &str, body: &str| {
        let length = body.len();
        Step::Respond(
            format!("HTTP/1.1 429 Too Many Requests\r\n{headers}Content-Length: {length}\r\n\r\n{body}"),
            true,
        )
    };
    let backoff = ErrorClass::Backoff;
    for (step, retry_after, code, class) in [
        (
            limited("Retry-After: 3\r\n", r#"{"code":20429}"#),
            Some(Duration::from_secs(3)),
            Some(20429),
            backoff,
        ),
        (limited("", r#"{"code":20429}"#), None, Some(20429), backoff),
        (limited("", "slow down"), None, None, backoff),
        (limited("", r#"{"code":63038}"#), None, Some(63038), ErrorClass::Later),
    ] {
        let (result, requests) = create(vec![step]).await;
        assert_eq!(result.unwrap_err(), SendError::RateLimited { retry_after, code, class });
        assert_eq!(requests.len(), 1);
    }
}

#[tokio::test]
async fn rejection_has_code_and_class_and_masks_numbers() {
    let body = r#"{"code":21211,"message":"The 'To' number +15558675310 is not a valid phone number.","status":400}"#;
    let (result, _) = create(vec![respond("400 Bad Request", "application/json", body)]).await;
    let error = result.unwrap_err();
    assert_eq!((error.code(), error.class()), (Some(21211), ErrorClass::PermanentRecipient));
    assert!(!format!("{error:?} {error}").contains("5558675310"));

    for (status, class) in
        [("401 Unauthorized", ErrorClass::Config), ("400 Bad Request", ErrorClass::PermanentRequest)]
    {
        let (result, _) = create(vec![respond(status, "text/html", "<html>")]).await;
        let error = result.unwrap_err();
        assert_matches!(error, SendError::Rejected { code: None, .. });
        assert_eq!(error.class(), class);
    }
}

#[tokio::test]
async fn drop_on_reused_connection_is_ambiguous_and_not_retried() {
    let script = ScriptedServer::start(vec![
        respond("201 Created", "application/json", CREATED),
        // The server reads the second request on the reused connection, then closes it.
        Step::Close,
        respond("201 Created", "application/json", CREATED),
    ])
    .await;
    let client = client(&script.url, token());
    client.create_message(&message()).await.unwrap();
    let error = client.create_message(&message()).await.unwrap_err();
    assert_matches!(error, SendError::Ambiguous { .. });
    assert_eq!((script.requests().len(), script.connections()), (2, 1));
}

#[tokio::test]
async fn closed_idle_connection_is_replaced() {
    let created = respond("201 Created", "application/json", CREATED);
    let Step::Respond(bytes, _) = created.clone() else { unreachable!() };
    let script = ScriptedServer::start(vec![Step::Respond(bytes, false), created]).await;
    let client = client(&script.url, token());
    client.create_message(&message()).await.unwrap();
    script.closed().await;
    client.create_message(&message()).await.unwrap();
    assert_eq!((script.requests().len(), script.connections()), (2, 2));
}

#[tokio::test]
async fn list_follows_pages_up_to_limit() {
    let page = |sid: &str, next: &str| {
        respond(
            "200 OK",
            "application/json",
            &format!(r#"{{"messages":[{{"sid":"{sid}"}}],"next_page_uri":{next}}}"#),
        )
    };
    let next = r#""/2010-04-01/Accounts/AC1/Messages.json?Page=1&PageToken=PASM1""#;
    let filter = ListFilter {
        to: Some("+1 5".to_owned()),
        since_day_of: Some("2026-11-23T23:59:59Z".parse().unwrap()),
        page_size: Some(0),
        ..ListFilter::default()
    };

    let script = ScriptedServer::start(vec![page("SM1", next), page("SM2", "null")]).await;
    let messages = client(&script.url, token()).list_messages(&filter, 9).await.unwrap();
    assert_eq!(messages.iter().map(|message| message.sid.as_str()).collect::<Vec<_>>(), ["SM1", "SM2"]);
    let requests = script.requests();
    let expected =
        "GET /2010-04-01/Accounts/AC1/Messages.json?To=%2B1+5&DateSent%3E=2026-11-23&PageSize=1 HTTP";
    assert!(requests[0].starts_with(expected), "{}", requests[0]);
    assert!(
        requests[1].starts_with("GET /2010-04-01/Accounts/AC1/Messages.json?Page=1&PageToken=PASM1 HTTP")
    );

    let script = ScriptedServer::start(vec![page("SM1", next), page("SM2", next)]).await;
    assert_eq!(client(&script.url, token()).list_messages(&filter, 1).await.unwrap().len(), 1);
    assert_eq!(script.requests().len(), 1);
}

#[tokio::test]
async fn read_errors_are_classified() {
    let script = ScriptedServer::start(vec![
        respond("404 Not Found", "application/json", r#"{"code":20404,"status":404}"#),
        respond("200 OK", "text/html", "<html>"),
        respond("200 OK", "application/json", r#"{"messages":[],"next_page_uri":"https://evil.example/"}"#),
        Step::Close,
    ])
    .await;
    let client = client(&script.url, token());
    let error = client.fetch_message("SM/../1").await.unwrap_err();
    assert_eq!(error, ReadError::Api { status: 404, code: Some(20404), retry_after: None });
    assert!(script.requests()[0].starts_with("GET /2010-04-01/Accounts/AC1/Messages/SM%2F..%2F1.json HTTP"));
    assert_matches!(client.fetch_message("SM1").await, Err(ReadError::InvalidResponse(_)));
    assert_matches!(
        client.list_messages(&ListFilter::default(), 9).await,
        Err(ReadError::InvalidResponse(_))
    );
    assert_matches!(client.fetch_message("SM1").await, Err(ReadError::Transport(_)));
}
