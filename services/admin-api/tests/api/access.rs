//! Calls every route as every kind of caller.

use std::collections::BTreeSet;

use deskbell_admin_api::{Access, endpoints};
use reqwest::Method;
use serde_json::json;

use crate::client::{Client, TestResponse};
use crate::harness::TestApp;
use crate::{api_tokens, chat_links, fake_notifier};

const ID: &str = "01919191-9191-7191-9191-919191919191";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Caller {
    Anonymous,
    Agent,
    Admin,
    /// Opened a chat by a link.
    Link,
    /// Puts a link's token into the panel's cookie.
    LinkAsPanel,
    AgentToken,
    AdminToken,
}

const CALLERS: [Caller; 7] = [
    Caller::Anonymous,
    Caller::Agent,
    Caller::Admin,
    Caller::Link,
    Caller::LinkAsPanel,
    Caller::AgentToken,
    Caller::AdminToken,
];

/// 401 for unauthenticated callers, 403 for forbidden ones, `None` for allowed ones.
fn expected_rejection(access: Access, caller: Caller) -> Option<u16> {
    match (access, caller) {
        (Access::Anyone, _)
        | (Access::User | Access::UserSession, Caller::Agent | Caller::Admin)
        | (Access::Admin | Access::AdminSession, Caller::Admin)
        | (Access::User, Caller::AgentToken)
        | (Access::User | Access::Admin, Caller::AdminToken)
        | (Access::Link, Caller::Link) => None,
        (Access::Link, _) | (_, Caller::Anonymous | Caller::Link | Caller::LinkAsPanel) => Some(401),
        _ => Some(403),
    }
}

async fn every_route_enforces_its_access_level(app: TestApp) {
    add_recipient(&app).await;
    let token_clients =
        [api_tokens::token_client(&app, "agent").await, api_tokens::token_client(&app, "admin").await];
    let link = client_for(&app, Caller::Link).await;
    let link_as_panel = client_for(&app, Caller::LinkAsPanel).await;
    for endpoint in endpoints() {
        for caller in CALLERS {
            // A route may end the session that it accepts, so each such call has its own.
            let (client, chat) = match caller {
                Caller::AgentToken => (token_clients[0].clone(), ID.to_owned()),
                Caller::AdminToken => (token_clients[1].clone(), ID.to_owned()),
                Caller::Link if expected_rejection(endpoint.access, caller).is_some() => link.clone(),
                Caller::LinkAsPanel if expected_rejection(endpoint.access, caller).is_some() => {
                    link_as_panel.clone()
                }
                _ => client_for(&app, caller).await,
            };
            let id = if endpoint.access == Access::Link { &chat } else { ID };
            let path = endpoint
                .path
                .replace("{id}", id)
                .replace("{event_id}", ID)
                .replace("{token}", &"A".repeat(22));
            let method: Method = endpoint.method.as_str().parse().unwrap();
            let body = (method != Method::GET && method != Method::DELETE).then(|| json!({}));
            let response = client.call(method, &path, body).await;
            let context = format!("{caller:?} {} {}: {response:?}", endpoint.method, endpoint.path);
            match expected_rejection(endpoint.access, caller) {
                Some(status) => {
                    assert_eq!(response.status, status, "{context}");
                    assert_content_type(&response, &endpoint.path, &context);
                }
                None => {
                    assert!(
                        ![401, 403, 405].contains(&response.status) && response.status < 500,
                        "{context}"
                    );
                }
            }
        }
    }
    assert_eq!(
        link.0.get(&format!("/r/chat/{}", link.1)).await.status,
        200,
        "the rejected link was valid throughout"
    );
}

/// API routes return errors as problem JSON, and pages as HTML.
fn assert_content_type(response: &TestResponse, path: &str, context: &str) {
    let content_type =
        if path.starts_with("/api/") { "application/problem+json" } else { "text/html; charset=utf-8" };
    assert_eq!(response.header("content-type"), content_type, "{context}");
}

/// Returns a client and a chat id. Link callers have opened that chat.
async fn client_for(app: &TestApp, caller: Caller) -> (Client<'_>, String) {
    let chat = app.chat("Maria", "Hello").await;
    let client = match caller {
        Caller::Anonymous | Caller::AgentToken | Caller::AdminToken => app.anonymous(),
        Caller::Agent => app.agent("Ada").await,
        Caller::Admin => app.admin().await,
        Caller::Link | Caller::LinkAsPanel => {
            let texted = fake_notifier::notify_new_chat(app, chat.id).await.remove(0);
            let client = chat_links::open_in_new_browser(app, &texted).await;
            match caller {
                Caller::Link => client,
                _ => app.anonymous().with_cookie("deskbell", &client.cookies["deskbell-chat"]),
            }
        }
    };
    (client, chat.id.to_string())
}

pub(crate) async fn add_recipient(app: &TestApp) {
    let request = json!({ "name": "Olga", "phone": "+14155552671", "role": "owner", "verified": true });
    app.admin().await.post("/api/v1/notifications/recipients", request).await.ok(201);
}

async fn unlisted_routes_and_methods_are_rejected(app: TestApp) {
    let admin = app.admin().await;
    let table = endpoints();
    let paths: BTreeSet<&str> = table.iter().map(|endpoint| endpoint.path.as_str()).collect();
    for path in paths {
        for method in ["GET", "POST", "PUT", "PATCH", "DELETE"] {
            if table.iter().any(|endpoint| endpoint.path == path && endpoint.method == *method) {
                continue;
            }
            let call = path.replace("{id}", ID).replace("{event_id}", ID).replace("{token}", &"A".repeat(22));
            let response = admin.call(method.parse().unwrap(), &call, None).await;
            assert!([404, 405].contains(&response.status), "{method} {path}: {response:?}");
        }
    }
    admin.get("/api/v1/nothing").await.assert_problem(404, "not_found");
}

#[test]
fn openapi_document_matches_route_table() {
    let document = serde_json::to_value(deskbell_admin_api::openapi_document()).unwrap();
    let mut documented = BTreeSet::new();
    for (path, item) in document["paths"].as_object().unwrap() {
        for (method, operation) in item.as_object().unwrap() {
            documented.insert((method.to_uppercase(), path.clone()));
            let description = operation["description"].as_str().unwrap();
            assert!(
                description.contains("For agents and admins.")
                    || description.contains("For admins.")
                    || description.contains("Open to")
            );
        }
    }
    let table: BTreeSet<(String, String)> = endpoints()
        .iter()
        .filter(|endpoint| endpoint.path.starts_with("/api/"))
        .map(|endpoint| (endpoint.method.to_string(), endpoint.path.clone()))
        .collect();
    assert_eq!(documented, table);
}

#[test]
fn only_login_routes_and_pages_are_public() {
    let open: Vec<String> = endpoints()
        .iter()
        .filter(|endpoint| endpoint.access == Access::Anyone)
        .map(|endpoint| format!("{} {}", endpoint.method, endpoint.path))
        .collect();
    assert_eq!(
        open,
        [
            "POST /api/v1/session",
            "POST /api/v1/session/passkey/begin",
            "POST /api/v1/session/passkey",
            "POST /api/v1/password-resets",
            "POST /api/v1/password-resets/finish",
            "POST /api/v1/invitations/show",
            "POST /api/v1/invitations/accept",
            "GET /api/v1/setup",
            "POST /api/v1/setup",
            "GET /assets/page.css",
            "GET /assets/page.js",
            "GET /assets/chats.js",
            "GET /assets/{folder}/{module}",
            "GET /r/{token}",
            "POST /r/{token}",
            "POST /r/{token}/renew",
            "GET /",
            "GET /assets/{file}",
            "GET /{place:.*}",
        ]
    );
}

#[test]
fn reference_lists_what_tokens_cannot_call_last() {
    let document = serde_json::to_value(deskbell_admin_api::openapi_document()).unwrap();
    let token_tags = document["x-tagGroups"][0]["tags"].as_array().unwrap();
    let all_tags: Vec<_> =
        document["tags"].as_array().unwrap().iter().map(|tag| tag["name"].clone()).collect();
    assert_eq!(token_tags[..3], ["recipients", "notifications", "conversations"]);
    assert!(all_tags.starts_with(token_tags));

    for endpoint in endpoints().iter().filter(|endpoint| endpoint.path.starts_with("/api/")) {
        let operation = &document["paths"][&endpoint.path][endpoint.method.as_str().to_lowercase()];
        let accepts_tokens = matches!(endpoint.access, Access::User | Access::Admin);
        assert_eq!(
            token_tags.contains(&operation["tags"][0]),
            accepts_tokens,
            "{}",
            operation["operationId"]
        );
        let needs_session = !accepts_tokens && endpoint.access != Access::Anyone;
        assert_eq!(operation["x-internal"] == true, needs_session, "{}", operation["operationId"]);
    }
}

on_each_database! {
    every_route_enforces_its_access_level,
    unlisted_routes_and_methods_are_rejected,
}
