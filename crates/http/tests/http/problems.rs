//! Every error has the same format and leaks no internals.

use serde_json::json;

use crate::test_server::{TestServer, problem};

#[tokio::test]
async fn unknown_path_returns_404_problem() {
    let server = TestServer::start().await;
    let (status, problem) = problem(server.get("/nowhere").await).await;
    assert_eq!(status, 404);
    assert_eq!(
        problem,
        json!({
            "type": "urn:deskbell:problem:not_found",
            "title": "Not found",
            "status": 404,
            "code": "not_found",
            "detail": "no resource exists at this URL",
        })
    );
}

#[tokio::test]
async fn wrong_method_returns_405_with_allowed_methods() {
    let server = TestServer::start().await;
    let response = server.get("/echo").await;
    let allow = response.headers()["allow"].to_str().unwrap().to_owned();
    assert!(allow.contains("POST") && allow.contains("PUT"), "{allow}");
    let (status, problem) = problem(response).await;
    assert_eq!((status, problem["code"].as_str()), (405, Some("method_not_allowed")));
    assert_eq!(problem["detail"], format!("use {allow}"));
}

#[tokio::test]
async fn server_errors_hide_their_cause() {
    let server = TestServer::start().await;
    let response = server.get("/broken").await;
    let text = response.text().await.unwrap();
    assert!(!text.contains("secret"), "{text}");
    let (status, internal) = problem(server.get("/broken").await).await;
    assert_eq!((status, internal["code"].as_str()), (500, Some("internal")));
    assert_eq!(internal.get("detail"), None);
    let response = server.get("/away").await;
    assert_eq!(response.headers()["retry-after"], "1");
    let (status, unavailable) = problem(response).await;
    assert_eq!((status, unavailable["detail"].as_str()), (503, Some("the database cannot be reached")));
}

#[tokio::test]
async fn malformed_path_parameter_returns_404() {
    let server = TestServer::start().await;
    assert_eq!(server.get("/items/7").await.text().await.unwrap(), "7");
    let (status, problem) = problem(server.get("/items/seven").await).await;
    assert_eq!((status, problem["code"].as_str()), (404, Some("not_found")));
}

#[tokio::test]
async fn invalid_query_returns_400_with_parameter_name() {
    let server = TestServer::start().await;
    assert_eq!(server.get("/page?limit=5").await.text().await.unwrap(), "5");
    for query in ["", "?limit=x", "?limit=5&more=1", "?limit=-1"] {
        let (status, problem) = problem(server.get(&format!("/page{query}")).await).await;
        assert_eq!((status, problem["code"].as_str()), (400, Some("invalid_query")), "{problem}");
        assert!(!problem.to_string().contains("deserialize"), "{problem}");
    }
    let (_, problem) = problem(server.get("/page?limit=101").await).await;
    assert_eq!(problem["errors"], json!([{"pointer": "limit", "message": "must be between 1 and 100"}]));
}

#[tokio::test]
async fn security_headers_are_added_unless_already_set() {
    let server = TestServer::start().await;
    for path in ["/items/7", "/nowhere", "/broken"] {
        let headers = server.get(path).await.headers().clone();
        assert_eq!(headers["x-content-type-options"], "nosniff");
        assert_eq!(headers["referrer-policy"], "no-referrer");
        assert_eq!(headers["content-security-policy"], "default-src 'none'; frame-ancestors 'none'");
        assert_eq!(headers["cache-control"], "no-store");
    }
    let page = server.get("/html-404").await;
    assert_eq!(page.headers()["content-security-policy"], "default-src 'self'");
    assert_eq!(page.text().await.unwrap(), "<p>no</p>");
}

#[tokio::test]
async fn request_continues_caller_trace_or_starts_new_one() {
    let server = TestServer::start().await;
    let trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    let fetch_trace = |traceparent: String| {
        let request = server.client.get(format!("{}/trace", server.url)).header("traceparent", traceparent);
        async { request.send().await.unwrap().text().await.unwrap() }
    };
    let own = fetch_trace(format!("00-{trace}-00f067aa0ba902b7-01")).await;
    assert!(own.starts_with(&format!("00-{trace}-")), "{own}");
    assert!(!own.contains("00f067aa0ba902b7"), "the request gets its own span: {own}");
    for broken in ["", "00-zz-00f067aa0ba902b7-01", &format!("00-{}-00f067aa0ba902b7-01", "0".repeat(32))] {
        let new = fetch_trace(broken.to_owned()).await;
        assert_eq!(new.len(), 55, "{new}");
        assert!(!new.contains(trace) && !new.contains(&"0".repeat(32)), "{new}");
    }
}
