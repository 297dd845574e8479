//! Invitation and password reset links.

use deskbell_testkit::service::Database;
use std::time::Duration;

use deskbell_domain::people::token::InvitationToken;
use serde_json::{Value, json};

use crate::app::{ADMIN_EMAIL, ADMIN_PASSWORD, TestApp};
use crate::client::Client;
use crate::team::audited;

const PATH: &str = "/api/v1/invitations";
const SHOW: &str = "/api/v1/invitations/show";
const ACCEPT: &str = "/api/v1/invitations/accept";
const DAY: Duration = Duration::from_secs(86_400);

fn ada() -> Value {
    json!({ "email": " Ada@Example.com", "name": "Ada", "role": "agent" })
}

fn accept(token: &str) -> Value {
    json!({ "token": token, "password": "a long password" })
}

pub(crate) fn token_in(link: &Value) -> String {
    let url = link["url"].as_str().unwrap();
    url.strip_prefix("http://panel.example/invite#").unwrap().to_owned()
}

async fn invite(admin: &Client<'_>, body: Value) -> (String, String) {
    let link = admin.post(PATH, body).await.ok(201);
    (link["id"].as_str().unwrap().to_owned(), token_in(&link))
}

async fn logs_in(app: &TestApp, email: &str, password: &str) -> u16 {
    let body = json!({ "email": email, "password": password });
    app.anonymous().post("/api/v1/session", body).await.status
}

async fn who_is_invited_becomes_a_user_and_is_logged_in(app: TestApp) {
    let admin = app.admin().await;
    let (_, token) = invite(&admin, ada()).await;
    let listed = admin.get(PATH).await;
    let waiting = listed.ok(200)["invitations"][0].clone();
    assert_eq!((&waiting["email"], &waiting["role"]), (&json!("ada@example.com"), &json!("agent")));
    assert!(!listed.text.contains(&token), "the link is shown once");

    let shown = app.anonymous().post(SHOW, json!({ "token": token })).await.ok(200);
    assert_eq!(shown["purpose"], "invitation");
    assert_eq!((&shown["email"], &shown["name"]), (&json!("ada@example.com"), &json!("Ada")));

    let planted = "A".repeat(43);
    let mut client = app.anonymous().with_cookie("deskbell", &planted);
    let body = json!({ "token": token, "name": "Ada Lovelace", "password": "a long password" });
    let accepted = client.post(ACCEPT, body).await;
    accepted.ok(204);
    client.keep_cookies(&accepted);
    assert_ne!(client.cookies["deskbell"], planted);
    let me = client.get("/api/v1/me").await.ok(200);
    assert_eq!((&me["name"], &me["role"]), (&json!("Ada Lovelace"), &json!("agent")));
    assert_eq!(logs_in(&app, "ada@example.com", "a long password").await, 204);

    app.anonymous().post(ACCEPT, accept(&token)).await.assert_problem(410, "invitation_used");
    app.anonymous().post(SHOW, json!({ "token": token })).await.assert_problem(410, "invitation_used");
    assert_eq!(admin.get(PATH).await.ok(200)["invitations"], json!([]));
    let audit = admin.get("/api/v1/audit").await;
    assert_eq!(audited(&admin, "user.invite").await[0]["actor"], ADMIN_EMAIL);
    let made = audited(&admin, "user.create").await;
    assert!(made.iter().any(|line| line["actor"] == "ada@example.com"), "{made:?}");
    assert!(!audit.text.contains(&token) && !audit.text.contains("argon2"), "{audit:?}");
}

async fn a_link_is_refused_kindly_when_it_is_not_good(app: TestApp) {
    let admin = app.admin().await;
    let foreign = InvitationToken::generate(&mut rand::rng()).reveal();
    for none in [foreign.as_str(), "", "../../etc/passwd"] {
        app.anonymous().post(ACCEPT, accept(none)).await.assert_problem(404, "invitation_not_found");
        app.anonymous()
            .post(SHOW, json!({ "token": none }))
            .await
            .assert_problem(404, "invitation_not_found");
    }

    let (_, older) = invite(&admin, ada()).await;
    let (id, newer) = invite(&admin, ada()).await;
    app.anonymous().post(ACCEPT, accept(&older)).await.assert_problem(404, "invitation_not_found");
    admin.delete(&format!("{PATH}/{id}")).await.ok(204);
    admin.delete(&format!("{PATH}/{id}")).await.assert_problem(404, "invitation_not_found");
    app.anonymous().post(ACCEPT, accept(&newer)).await.assert_problem(404, "invitation_not_found");

    let (_, late) = invite(&admin, ada()).await;
    app.clock.advance(DAY * 7);
    app.anonymous().post(ACCEPT, accept(&late)).await.assert_problem(410, "invitation_expired");
    assert_eq!(app.store.count_users().await.unwrap(), 1);
}

async fn what_is_invited_is_looked_at(app: TestApp) {
    let admin = app.admin().await;
    let with = |key: &str, value: &str| {
        let mut body = ada();
        body[key] = value.into();
        body
    };
    admin.post(PATH, with("email", "nobody")).await.assert_field("/email");
    admin.post(PATH, with("name", "\n")).await.assert_field("/name");
    admin.post(PATH, with("role", "OWNER")).await.assert_field("/role");
    admin.post(PATH, with("email", ADMIN_EMAIL)).await.assert_problem(409, "email_taken");
    let (_, token) = invite(&admin, ada()).await;
    let short = json!({ "token": token, "password": "short" });
    app.anonymous().post(ACCEPT, short).await.assert_field("/password");

    // The address is taken before the invitation is accepted.
    let other =
        json!({ "email": "ada@example.com", "name": "A", "role": "agent", "password": "long enough" });
    admin.post("/api/v1/users", other).await.ok(201);
    app.anonymous().post(ACCEPT, accept(&token)).await.assert_problem(409, "email_taken");
    assert_eq!(logs_in(&app, "ada@example.com", "a long password").await, 401);
}

async fn of_two_who_accept_at_once_one_does(app: TestApp) {
    let (_, token) = invite(&app.admin().await, ada()).await;
    let tries = (0..4).map(|_| {
        let client = app.anonymous();
        let body = accept(&token);
        async move { client.post(ACCEPT, body).await.status }
    });
    let statuses = futures_util::future::join_all(tries).await;
    assert_eq!(statuses.iter().filter(|status| **status == 204).count(), 1, "{statuses:?}");
    assert_eq!(app.store.count_users().await.unwrap(), 2);
}

async fn a_reset_gives_a_new_password_and_takes_everything_else(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let id = agent.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap().to_owned();
    crate::totp::switched_on(&app, &agent).await;
    let reset = format!("/api/v1/users/{id}/reset");
    agent.post(&reset, json!({})).await.assert_problem(403, "forbidden");
    let first = token_in(&admin.post(&reset, json!({})).await.ok(200));
    let second = token_in(&admin.post(&reset, json!({})).await.ok(200));
    app.anonymous().post(ACCEPT, accept(&first)).await.assert_problem(404, "invitation_not_found");
    assert_eq!(app.anonymous().post(SHOW, json!({ "token": second })).await.ok(200)["purpose"], "reset");
    assert_eq!(
        admin.get(PATH).await.ok(200)["invitations"],
        json!([]),
        "resets are not listed as invitations"
    );
    agent.get("/api/v1/me").await.ok(200);

    let mut renewed = app.anonymous();
    let body = json!({ "token": second, "name": "Eve", "password": "a long password" });
    let accepted = renewed.post(ACCEPT, body).await;
    accepted.ok(204);
    renewed.keep_cookies(&accepted);
    agent.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    let me = renewed.get("/api/v1/me").await.ok(200);
    assert_eq!((&me["name"], &me["totp"], &me["passkeys"]), (&json!("Ada"), &json!(false), &json!(0)));
    assert_eq!(logs_in(&app, "ada@example.com", "a long password").await, 204);
    app.anonymous().post(ACCEPT, accept(&second)).await.assert_problem(410, "invitation_used");
}

async fn a_reset_ends_with_its_day_and_with_its_user(app: TestApp) {
    let admin = app.admin().await;
    let id = app.agent("Ada").await.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap().to_owned();
    let (user, reset) = (format!("/api/v1/users/{id}"), format!("/api/v1/users/{id}/reset"));
    let late = token_in(&admin.post(&reset, json!({})).await.ok(200));
    app.clock.advance(DAY);
    app.anonymous().post(ACCEPT, accept(&late)).await.assert_problem(410, "invitation_expired");

    let admin = app.admin().await;
    let token = token_in(&admin.post(&reset, json!({})).await.ok(200));
    admin.patch(&user, json!({ "active": false })).await.ok(200);
    app.anonymous().post(ACCEPT, accept(&token)).await.assert_problem(404, "invitation_not_found");
    admin.post(&reset, json!({})).await.assert_problem(409, "user_disabled");
    let nobody = "/api/v1/users/01919191-9191-7191-9191-919191919191/reset";
    admin.post(nobody, json!({})).await.assert_problem(404, "user_not_found");
}

async fn a_new_password_of_ones_own_voids_a_reset(app: TestApp) {
    let (admin, agent) = (app.admin().await, app.agent("Ada").await);
    let reset = async |of: &Client<'_>| {
        let id = of.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap().to_owned();
        admin.post(&format!("/api/v1/users/{id}/reset"), json!({})).await
    };
    let token = token_in(&reset(&agent).await.ok(200));
    let body = json!({ "current": ADMIN_PASSWORD, "new": "another password" });
    agent.put("/api/v1/me/password", body).await.ok(204);
    app.anonymous().post(ACCEPT, accept(&token)).await.assert_problem(404, "invitation_not_found");

    // Logging out everywhere also invalidates it.
    let bob = app.agent("Bob").await;
    let token = token_in(&reset(&bob).await.ok(200));
    bob.delete("/api/v1/me/sessions").await.ok(204);
    app.anonymous().post(ACCEPT, accept(&token)).await.assert_problem(404, "invitation_not_found");

    reset(&admin).await.assert_problem(409, "own_account");
}

async fn what_an_admin_has_made_goes_with_them(app: TestApp) {
    let owner = app.admin().await;
    let add =
        json!({ "email": "eve@example.com", "name": "Eve", "role": "admin", "password": "long enough" });
    let eves =
        format!("/api/v1/users/{}", owner.post("/api/v1/users", add).await.ok(201)["id"].as_str().unwrap());
    let mut eve = app.anonymous();
    let credentials = json!({ "email": "eve@example.com", "password": "long enough" });
    eve.keep_cookies(&eve.post("/api/v1/session", credentials).await);
    let (_, saved) = invite(&eve, json!({ "email": "x@example.com", "name": "X", "role": "admin" })).await;
    let (_, owners) = invite(&owner, ada()).await;
    owner.patch(&eves, json!({ "role": "agent" })).await.ok(200);
    app.anonymous().post(ACCEPT, accept(&saved)).await.assert_problem(404, "invitation_not_found");
    app.anonymous().post(ACCEPT, accept(&owners)).await.ok(204);
}

on_each_database! {
    who_is_invited_becomes_a_user_and_is_logged_in,
    a_link_is_refused_kindly_when_it_is_not_good,
    what_is_invited_is_looked_at,
    of_two_who_accept_at_once_one_does,
    a_reset_gives_a_new_password_and_takes_everything_else,
    a_reset_ends_with_its_day_and_with_its_user,
    a_new_password_of_ones_own_voids_a_reset,
    what_an_admin_has_made_goes_with_them,
}

#[tokio::test]
async fn links_are_tried_only_so_often() {
    let app = TestApp::with(Database::sqlite(), &[("DESKBELL__ADMIN__LOGINS_PER_IP_PER_MINUTE", "4")]).await;
    for path in [SHOW, ACCEPT, SHOW, ACCEPT] {
        let mut body = accept("guess");
        if path == SHOW {
            body.as_object_mut().unwrap().remove("password");
        }
        app.anonymous().post(path, body).await.assert_problem(404, "invitation_not_found");
    }
    app.anonymous().post(ACCEPT, accept("guess")).await.assert_problem(429, "too_many_requests");
}
