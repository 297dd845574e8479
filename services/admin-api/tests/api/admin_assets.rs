//! The admin panel's routing, caching, and security headers.

use reqwest::Method;

use crate::client::{Client, TestResponse};
use crate::harness::TestApp;

const BROWSER_ACCEPT: &str = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

fn browser(app: &TestApp) -> Client<'_> {
    app.anonymous().with_header("accept", BROWSER_ACCEPT)
}

fn assert_app_shell(response: &TestResponse) {
    assert_eq!(
        (response.status, response.header("content-type")),
        (200, "text/html; charset=utf-8"),
        "{response:?}"
    );
    assert_eq!(response.header("cache-control"), "no-cache");
    assert_eq!(response.header("referrer-policy"), "same-origin");
    assert_eq!(response.header("x-content-type-options"), "nosniff");
    let policy = response.header("content-security-policy");
    for rule in [
        "default-src 'none'",
        "script-src 'self'",
        "style-src 'self'",
        "connect-src 'self'",
        "frame-ancestors 'none'",
        "base-uri 'none'",
        "require-trusted-types-for 'script'",
    ] {
        assert!(policy.split("; ").any(|directive| directive == rule), "{rule} is missing from {policy}");
    }
    assert!(!policy.contains("unsafe") && !policy.contains('*'), "{policy}");
}

#[tokio::test]
async fn client_routes_serve_app_shell() {
    let app = TestApp::on_sqlite().await;
    let browser = browser(&app);
    for route in [
        "/",
        "/?test=abc",
        "/inbox",
        "/inbox/01919191-9191-7191-9191-919191919191",
        "/login",
        "/rx",
        "/apiary",
    ] {
        assert_app_shell(&browser.get(route).await);
    }
    assert_app_shell(&app.anonymous().get("/").await);
    assert_app_shell(&app.anonymous().get("/index.html").await);
    let head = browser.call(Method::HEAD, "/inbox", None).await;
    assert_eq!((head.status, head.text.as_str()), (200, ""));
}

#[tokio::test]
async fn unknown_api_asset_and_link_paths_return_404() {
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
        let page = browser.get(path).await;
        assert_eq!(page.status, 404, "{path}");
        assert!(page.text.contains("Link not found") && page.text.contains("Open full inbox"), "{page:?}");
    }
    for path in ["/healthz", "/openapi.json"] {
        assert!(browser.get(path).await.header("content-type").starts_with("application/json"), "{path}");
    }
}

#[tokio::test]
async fn matching_etag_returns_304() {
    let app = TestApp::on_sqlite().await;
    let page = browser(&app).get("/").await;
    let again = browser(&app).with_header("if-none-match", page.header("etag")).get("/inbox").await;
    assert_eq!((again.status, again.text.as_str()), (304, ""));
    assert!(again.header("content-security-policy").contains("default-src 'none'"));
}

/// In a build without the panel, the page refers only to the link pages' stylesheet.
#[tokio::test]
async fn referenced_assets_exist_and_hashed_ones_are_immutable() {
    let app = TestApp::on_sqlite().await;
    let page = browser(&app).get("/").await.text;
    let asset_paths: Vec<&str> = page
        .split('"')
        .filter(|text| {
            text.starts_with('/') && text.rsplit('/').next().is_some_and(|file| file.contains('.'))
        })
        .filter(|path| *path != "/openapi.json")
        .collect();
    assert!(!asset_paths.is_empty(), "{page}");
    for path in asset_paths {
        let file = app.anonymous().with_header("accept-encoding", "br").get(path).await;
        assert_eq!(file.status, 200, "{path}");
        assert!(!file.header("content-type").starts_with("text/html"), "{path}");
        let cache_control = file.header("cache-control");
        match path.strip_prefix("/assets/") {
            Some("page.css") => assert_eq!(cache_control, "public, max-age=300"),
            Some(_hashed) => assert_eq!(cache_control, "public, max-age=31536000, immutable", "{path}"),
            None => assert_eq!(cache_control, "no-cache", "{path}"),
        }
    }
}
