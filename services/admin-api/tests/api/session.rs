//! Logging in and out, cookies, rate limits and cross-site requests.

use std::time::Duration;

use deskbell_domain::UserId;
use deskbell_runtime::Settings;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::model::user::User;
use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::wait_until;
use serde_json::{Value, json};

use crate::client::TestResponse;
use crate::harness::{ADMIN_EMAIL, ADMIN_PASSWORD, TestApp};
use crate::team::audit_entries;

fn credentials(email: &str, password: &str) -> Value {
    json!({ "email": email, "password": password })
}

async fn log_in(app: &TestApp, email: &str, password: &str) -> TestResponse {
    app.anonymous().post("/api/v1/session", credentials(email, password)).await
}

async fn session_is_valid_until_logout(app: TestApp) {
    let mut client = app.anonymous();
    client.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    let response = client.post("/api/v1/session", credentials(" Owner@Example.com ", ADMIN_PASSWORD)).await;
    response.ok(204);
    client.store_cookies(&response);
    let me = client.get("/api/v1/me").await.ok(200);
    assert_eq!((me["email"].as_str(), me["role"].as_str()), (Some(ADMIN_EMAIL), Some("admin")));

    let copied = client.clone();
    let logout = client.delete("/api/v1/session").await;
    logout.ok(204);
    assert!(
        logout.cookies()[0].starts_with("deskbell=;") && logout.cookies()[0].contains("Max-Age=0"),
        "{logout:?}"
    );
    copied.get("/api/v1/me").await.assert_problem(401, "unauthorized");
}

async fn unknown_email_and_wrong_password_get_same_response(app: TestApp) {
    let wrong = log_in(&app, ADMIN_EMAIL, "wrong password").await;
    let unknown = log_in(&app, "nobody@example.com", "wrong password").await;
    wrong.assert_problem(401, "wrong_credentials");
    let malformed = log_in(&app, "no\0body@example.com", "wrong password").await;
    for other in [&unknown, &malformed] {
        assert_eq!((wrong.status, &wrong.text), (other.status, &other.text));
    }
    assert!(wrong.cookies().is_empty() && unknown.cookies().is_empty());
}

async fn successful_and_failed_logins_are_audited(app: TestApp) {
    log_in(&app, ADMIN_EMAIL, "wrong password").await.assert_problem(401, "wrong_credentials");
    log_in(&app, "nobody@example.com", ADMIN_PASSWORD).await.assert_problem(401, "wrong_credentials");
    log_in(&app, ADMIN_EMAIL, ADMIN_PASSWORD).await.ok(204);
    let admin = app.admin().await;
    let logged_in = audit_entries(&admin, "user.log_in").await;
    let detail = json!({ "with": "password", "address": "127.0.0.1" });
    assert!(logged_in.iter().any(|line| line["detail"] == detail), "{logged_in:?}");
    // Failed logins are recorded in the background.
    let rejected = async || audit_entries(&admin, "user.log_in_refused").await;
    wait_until("the failed login is recorded", Duration::from_secs(20), async || {
        !rejected().await.is_empty()
    })
    .await;
    let rejected = rejected().await.remove(0);
    assert_eq!(rejected["detail"], json!({ "wrong": "password", "address": "127.0.0.1" }));
    assert_eq!(rejected["actor"], ADMIN_EMAIL);
    assert!(!admin.get("/api/v1/audit").await.text.contains("nobody@example.com"));
}

async fn login_rotates_token_and_ends_previous_session(app: TestApp) {
    let planted = "A".repeat(43);
    let client = app.anonymous().with_cookie("deskbell", &planted);
    let first = client.post("/api/v1/session", credentials(ADMIN_EMAIL, ADMIN_PASSWORD)).await;
    first.ok(204);
    let mut browser = app.anonymous();
    browser.store_cookies(&first);
    assert_ne!(browser.cookies["deskbell"], planted);

    let second = browser.post("/api/v1/session", credentials(ADMIN_EMAIL, ADMIN_PASSWORD)).await;
    second.ok(204);
    browser.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    browser.store_cookies(&second);
    browser.get("/api/v1/me").await.ok(200);
}

async fn session_expires_when_idle(app: TestApp) {
    let mut client = app.anonymous();
    let response = log_in(&app, ADMIN_EMAIL, ADMIN_PASSWORD).await;
    client.store_cookies(&response);
    let week = Duration::from_secs(7 * 86_400);
    for _ in 0..5 {
        app.clock.advance(week);
        client.get("/api/v1/me").await.ok(200);
    }
    app.clock.advance(week * 2 + Duration::from_secs(1));
    client.get("/api/v1/me").await.assert_problem(401, "unauthorized");
}

async fn active_session_expires_at_max_lifetime(app: TestApp) {
    let mut client = app.anonymous();
    client.store_cookies(&log_in(&app, ADMIN_EMAIL, ADMIN_PASSWORD).await);
    let day = Duration::from_secs(86_400);
    for _ in 0..8 {
        app.clock.advance(day * 11);
        client.get("/api/v1/me").await.ok(200);
    }
    app.clock.advance(day * 2);
    client.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    client.store_cookies(&log_in(&app, ADMIN_EMAIL, ADMIN_PASSWORD).await);
    client.get("/api/v1/me").await.ok(200);
}

async fn password_change_ends_all_sessions(app: TestApp) {
    let client = app.admin().await;
    let other = app.admin().await;
    let path = "/api/v1/me/password";
    let change = |current: &str, new: &str| json!({ "current": current, "new": new });
    client.put(path, change("wrong password", "another password")).await.assert_field("/current");
    client.put(path, change(ADMIN_PASSWORD, "short")).await.assert_field("/new");
    client.put(path, change(ADMIN_PASSWORD, "12345678")).await.assert_field("/new");
    client.put(path, change(ADMIN_PASSWORD, "another password")).await.ok(204);
    client.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    other.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    log_in(&app, ADMIN_EMAIL, ADMIN_PASSWORD).await.assert_problem(401, "wrong_credentials");
    log_in(&app, ADMIN_EMAIL, "another password").await.ok(204);
}

on_each_database! {
    session_is_valid_until_logout,
    unknown_email_and_wrong_password_get_same_response,
    successful_and_failed_logins_are_audited,
    login_rotates_token_and_ends_previous_session,
    session_expires_when_idle,
    active_session_expires_at_max_lifetime,
    password_change_ends_all_sessions,
    unicode_and_punycode_email_domains_are_equivalent,
}

#[tokio::test]
async fn login_timing_does_not_reveal_known_emails() {
    let app = TestApp::on_sqlite().await;
    let mut times = [Vec::new(), Vec::new()];
    for _ in 0..7 {
        for (email, times) in [ADMIN_EMAIL, "nobody@example.com"].into_iter().zip(&mut times) {
            let started = std::time::Instant::now();
            log_in(&app, email, "wrong password").await;
            times.push(started.elapsed());
        }
    }
    let [known, unknown] = times.map(|mut times| {
        times.sort();
        times[times.len() / 2]
    });
    assert!(unknown * 4 > known && known * 4 > unknown, "known {known:?}, unknown {unknown:?}");
}

#[tokio::test]
async fn cookie_is_secure_and_host_bound_only_over_https() {
    let plain = TestApp::on_sqlite().await;
    let cookie = log_in(&plain, ADMIN_EMAIL, ADMIN_PASSWORD).await.cookies().remove(0);
    assert!(cookie.starts_with("deskbell="), "{cookie}");
    assert!(!cookie.contains("Secure"), "{cookie}");

    let tls = TestApp::with(Database::sqlite(), &[("PUBLIC_ADMIN_URL", "https://panel.example")]).await;
    let response = log_in(&tls, ADMIN_EMAIL, ADMIN_PASSWORD).await;
    let cookie = response.cookies().remove(0);
    assert!(cookie.starts_with("__Host-deskbell="), "{cookie}");
    for attribute in ["; Secure", "; HttpOnly", "; SameSite=Lax", "; Path=/;"] {
        assert!(cookie.contains(attribute), "{attribute} in {cookie}");
    }
    assert!(!cookie.contains("Domain"), "{cookie}");
    assert_eq!(response.header("strict-transport-security"), "max-age=15552000");
    assert_eq!(log_in(&plain, ADMIN_EMAIL, ADMIN_PASSWORD).await.header("strict-transport-security"), "");
    let mut client = tls.anonymous();
    client.store_cookies(&response);
    client.get("/api/v1/me").await.ok(200);
    let unbound = tls.anonymous().with_cookie("deskbell", &client.cookies["__Host-deskbell"]);
    unbound.get("/api/v1/me").await.assert_problem(401, "unauthorized");
}

#[tokio::test]
async fn logins_are_rate_limited_per_ip() {
    let app = TestApp::with(Database::sqlite(), &[("DESKBELL__ADMIN__LOGINS_PER_IP_PER_MINUTE", "3")]).await;
    for _ in 0..3 {
        log_in(&app, ADMIN_EMAIL, "wrong password").await.assert_problem(401, "wrong_credentials");
    }
    let rejected = log_in(&app, ADMIN_EMAIL, ADMIN_PASSWORD).await;
    rejected.assert_problem(429, "too_many_requests");
    assert!(rejected.header("retry-after").parse::<u64>().unwrap() > 0);
}

#[tokio::test]
async fn logins_are_rate_limited_per_account() {
    let app = TestApp::with(
        Database::sqlite(),
        &[
            ("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1"),
            ("DESKBELL__ADMIN__LOGINS_PER_IP_PER_MINUTE", "3"),
        ],
    )
    .await;
    let mut rejected = None;
    for attempt in 0..70 {
        let client = app.anonymous().with_header("x-forwarded-for", &format!("198.51.{attempt}.1"));
        let email = if attempt % 2 == 0 { "victim@example.com" } else { " VICTIM@example.com" };
        let response = client.post("/api/v1/session", credentials(email, "wrong password")).await;
        if response.status == 429 {
            rejected = Some(attempt);
            break;
        }
    }
    assert!(rejected.is_some_and(|attempt| attempt >= 60), "{rejected:?}");
    let client = app.anonymous().with_header("x-forwarded-for", "192.0.2.200");
    client.post("/api/v1/session", credentials(ADMIN_EMAIL, ADMIN_PASSWORD)).await.ok(204);
}

#[tokio::test]
async fn single_network_cannot_lock_out_account() {
    let proxied = ("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1");
    let unlimited = ("DESKBELL__ADMIN__LOGINS_PER_IP_PER_MINUTE", "0");
    let app = TestApp::with(Database::sqlite(), &[proxied, unlimited]).await;
    // The attacker has a whole /24, then a whole /48.
    for network in ["198.51.100.{}", "2001:db8:1:{}::1"] {
        let guess = async |number: u32| {
            let guesser =
                app.anonymous().with_header("x-forwarded-for", &network.replace("{}", &number.to_string()));
            guesser.post("/api/v1/session", credentials(ADMIN_EMAIL, "wrong password")).await.status
        };
        let mut allowed = 0;
        while allowed < 70 && guess(allowed).await == 401 {
            allowed += 1;
        }
        assert!((20..=22).contains(&allowed), "{allowed} from {network}");
    }
    let owner = app.anonymous().with_header("x-forwarded-for", "203.0.113.2");
    owner.post("/api/v1/session", credentials(ADMIN_EMAIL, ADMIN_PASSWORD)).await.ok(204);
}

#[tokio::test]
async fn known_browser_can_log_in_during_brute_force() {
    let proxied = ("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1");
    let app = TestApp::with(Database::sqlite(), &[proxied]).await;
    let mut owner = app.anonymous();
    let credentials = || credentials(ADMIN_EMAIL, ADMIN_PASSWORD);
    owner.store_cookies(&owner.post("/api/v1/session", credentials()).await);
    owner.delete("/api/v1/session").await.ok(204);

    // Guesses come from many networks, including the owner's.
    let guess = async |number: u32| {
        let network =
            if number.is_multiple_of(2) { "127.0.0.1".to_owned() } else { format!("192.0.2.{number}") };
        let guesser = app.anonymous().with_header("x-forwarded-for", &network);
        let guess = json!({ "email": ADMIN_EMAIL, "password": "wrong password" });
        guesser.post("/api/v1/session", guess).await.status
    };
    let statuses = futures_util::future::join_all((0..150).map(guess)).await;
    assert!(statuses.contains(&429), "{statuses:?}");
    app.anonymous().post("/api/v1/session", credentials()).await.assert_problem(429, "too_many_requests");
    let response = owner.post("/api/v1/session", credentials()).await;
    response.ok(204);

    // The browser stays known after a password change.
    owner.store_cookies(&response);
    let change = json!({ "current": ADMIN_PASSWORD, "new": "another password" });
    owner.put("/api/v1/me/password", change).await.ok(204);
    let renewed = json!({ "email": ADMIN_EMAIL, "password": "another password" });
    owner.post("/api/v1/session", renewed).await.ok(204);
}

async fn unicode_and_punycode_email_domains_are_equivalent(app: TestApp) {
    let admin = app.admin().await;
    for (number, (added, typed)) in [
        ("info@müller.example", "Info@xn--mller-kva.example"),
        ("office@xn--mller-kva.example", "office@Müller.example"),
    ]
    .into_iter()
    .enumerate()
    {
        let user = json!({ "email": added, "name": "Ada", "role": "agent", "password": "correct horse" });
        let created = admin.post("/api/v1/users", user.clone()).await.ok(201);
        assert!(created["email"].as_str().unwrap().ends_with("@müller.example"), "{number}: {created}");
        admin.post("/api/v1/users", user).await.assert_problem(409, "email_taken");
        for email in [added, typed] {
            log_in(&app, email, "correct horse").await.ok(204);
        }
    }
}

#[tokio::test]
async fn cross_site_writes_are_rejected() {
    let app = TestApp::on_sqlite().await;
    let post_with = async |headers: &[(&str, &str)]| {
        let admin = app.admin().await;
        let client = headers.iter().fold(admin, |client, (name, value)| client.with_header(name, value));
        client.post("/api/v1/users", json!({})).await
    };
    for same_origin in [
        &[][..],
        &[("origin", "http://panel.example")],
        &[("origin", "http://panel.example"), ("sec-fetch-site", "same-origin")],
        &[("origin", "null"), ("sec-fetch-site", "same-origin")],
        &[("origin", "http://127.0.0.1:8081"), ("sec-fetch-site", "same-origin")],
    ] {
        post_with(same_origin).await.assert_problem(422, "invalid_body");
    }
    for cross_site in [
        &[("origin", "https://evil.example")][..],
        &[("origin", "null")],
        &[("origin", "https://panel.example")],
        &[("origin", "http://panel.example:81")],
        &[("origin", "http://panel.example.evil.example")],
        &[("sec-fetch-site", "cross-site")],
        &[("sec-fetch-site", "same-site"), ("origin", "http://panel.example")],
    ] {
        post_with(cross_site).await.assert_problem(403, "cross_site");
    }
    let reading = app.admin().await.with_header("origin", "https://evil.example");
    let read = reading.get("/api/v1/me").await;
    read.ok(200);
    assert_eq!(read.header("access-control-allow-origin"), "");
}

#[tokio::test]
async fn requests_are_rate_limited_per_ip() {
    let app =
        TestApp::with(Database::sqlite(), &[("DESKBELL__ADMIN_API__REQUESTS_PER_IP_PER_MINUTE", "5")]).await;
    for _ in 0..5 {
        app.anonymous().get("/").await;
    }
    let page = app.anonymous().get("/").await;
    assert_eq!((page.status, page.header("content-type")), (429, "text/html; charset=utf-8"));
    assert!(!page.header("retry-after").is_empty());
    app.anonymous().get("/api/v1/me").await.assert_problem(429, "too_many_requests");
}

#[tokio::test]
async fn reset_command_finds_account_stored_in_punycode() {
    let app = TestApp::on_sqlite().await;
    let admin = app.store.user_by_email(ADMIN_EMAIL).await.unwrap().unwrap();
    let user =
        User { id: UserId::mint(&*app.clock), email: "info@xn--mller-kva.example".to_owned(), ..admin };
    app.store.add_user(&user, &AuditEntry::new(&*app.clock, "owner", "user.add")).await.unwrap();
    let settings = Settings::from_sources(None, []).unwrap();
    for typed in ["info@müller.example", &user.email] {
        let link = deskbell_admin_api::reset_link(&settings, &app.store, &*app.clock, typed).await;
        assert!(link.unwrap().url.contains("/invite#"), "{typed}");
    }
}
