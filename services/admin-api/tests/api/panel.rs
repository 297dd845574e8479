//! The admin panel's routing, caching, and security headers.

use reqwest::Method;

use crate::app::TestApp;
use crate::client::{Answer, Client};

const BROWSER: &str = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

fn browser(app: &TestApp) -> Client<'_> {
    app.anonymous().with_header("accept", BROWSER)
}

fn assert_is_the_panel(answer: &Answer) {
    assert_eq!(
        (answer.status, answer.header("content-type")),
        (200, "text/html; charset=utf-8"),
        "{answer:?}"
    );
    assert_eq!(answer.header("cache-control"), "no-cache");
    assert_eq!(answer.header("referrer-policy"), "same-origin");
    assert_eq!(answer.header("x-content-type-options"), "nosniff");
    let policy = answer.header("content-security-policy");
    for rule in [
        "default-src 'none'",
        "script-src 'self'",
        "style-src 'self'",
        "connect-src 'self'",
        "frame-ancestors 'none'",
        "base-uri 'none'",
        "require-trusted-types-for 'script'",
    ] {
        assert!(policy.split("; ").any(|one| one == rule), "{rule} is missing from {policy}");
    }
    assert!(!policy.contains("unsafe") && !policy.contains('*'), "{policy}");
}

#[tokio::test]
async fn every_place_of_the_panel_is_the_same_page() {
    let app = TestApp::on_sqlite().await;
    let browser = browser(&app);
    for place in [
        "/",
        "/?test=abc",
        "/inbox",
        "/inbox/01919191-9191-7191-9191-919191919191",
        "/login",
        "/rx",
        "/apiary",
    ] {
        assert_is_the_panel(&browser.get(place).await);
    }
    assert_is_the_panel(&app.anonymous().get("/").await);
    assert_is_the_panel(&app.anonymous().get("/index.html").await);
    let head = browser.call(Method::HEAD, "/inbox", None).await;
    assert_eq!((head.status, head.text.as_str()), (200, ""));
}

#[tokio::test]
async fn a_wrong_address_of_something_else_is_not_the_panel() {
    let app = TestApp::on_sqlite().await;
    let browser = browser(&app);
    for path in [
        "/api",
        "/api/v1/nothing",
        "/api/v2/me",
        "/assets/none.js",
        "/assets/a/b.css",
        "/assets/..%2findex.html",
    ] {
        browser.get(path).await.assert_problem(404, "not_found");
    }
    // Requests that do not accept HTML get a 404, as do unsafe methods on panel routes.
    app.anonymous().get("/inbox").await.assert_problem(404, "not_found");
    for method in [Method::POST, Method::PUT, Method::DELETE] {
        browser.call(method, "/inbox", None).await.assert_problem(404, "not_found");
    }
    for path in ["/r", "/r/", "/r/abc/def"] {
        let kind = browser.get(path).await;
        assert_eq!(kind.status, 404, "{path}");
        assert!(kind.text.contains("Link not found") && kind.text.contains("Open full inbox"), "{kind:?}");
    }
    for path in ["/healthz", "/openapi.json"] {
        assert!(browser.get(path).await.header("content-type").starts_with("application/json"), "{path}");
    }
}

#[tokio::test]
async fn what_is_known_is_not_sent_again() {
    let app = TestApp::on_sqlite().await;
    let page = browser(&app).get("/").await;
    let again = browser(&app).with_header("if-none-match", page.header("etag")).get("/inbox").await;
    assert_eq!((again.status, again.text.as_str()), (304, ""));
    assert!(again.header("content-security-policy").contains("default-src 'none'"));
}

/// In a build without the panel, the page refers only to the link pages' stylesheet.
#[tokio::test]
async fn what_the_page_names_is_there_and_kept_for_good_when_its_name_is_a_hash() {
    let app = TestApp::on_sqlite().await;
    let page = browser(&app).get("/").await.text;
    let named: Vec<&str> = page
        .split('"')
        .filter(|text| {
            text.starts_with('/') && text.rsplit('/').next().is_some_and(|file| file.contains('.'))
        })
        .filter(|path| *path != "/openapi.json")
        .collect();
    assert!(!named.is_empty(), "{page}");
    for path in named {
        let file = app.anonymous().with_header("accept-encoding", "br").get(path).await;
        assert_eq!(file.status, 200, "{path}");
        assert!(!file.header("content-type").starts_with("text/html"), "{path}");
        let kept = file.header("cache-control");
        match path.strip_prefix("/assets/") {
            Some("page.css") => assert_eq!(kept, "public, max-age=300"),
            Some(_hashed) => assert_eq!(kept, "public, max-age=31536000, immutable", "{path}"),
            None => assert_eq!(kept, "no-cache", "{path}"),
        }
    }
}
