//! A user and their linked recipient count as one person.

use deskbell_domain::Clock as _;
use serde_json::{Value, json};

use crate::assignment::id_of;
use crate::chat_links::{chat_with_notice, open_in_new_browser};
use crate::client::Client;
use crate::harness::TestApp;
use crate::team::audit_entries;

const RECIPIENTS: &str = "/api/v1/notifications/recipients";

on_each_database![
    claim_by_link_assigns_chat_to_linked_user,
    deactivating_user_stops_their_texts,
    user_links_to_at_most_one_recipient,
];

/// Adds a recipient linked to Ada and returns her user path.
async fn add_linked_recipient(app: &TestApp, ada: &Client<'_>) -> String {
    let id = id_of(ada).await;
    let phone = json!({ "name": "Ada's phone", "phone": "+14155552671", "role": "manager", "verified": true, "user_id": id });
    app.admin().await.post(RECIPIENTS, phone).await.ok(201);
    format!("/api/v1/users/{}", id.as_str().unwrap())
}

async fn claim_by_link_assigns_chat_to_linked_user(app: TestApp) {
    let ada = app.agent("Ada").await;
    let bert = app.agent("Bert").await;
    add_linked_recipient(&app, &ada).await;
    let (chat, notice) = chat_with_notice(&app).await;
    let phone = open_in_new_browser(&app, &notice).await;
    assert_eq!(phone.submit(&chat.page("/take"), &[]).await.status, 303);

    for (user, chats) in [(&ada, 1), (&bert, 0)] {
        let mine = user.get("/api/v1/conversations?assignee=me").await.ok(200);
        assert_eq!(mine["conversations"].as_array().unwrap().len(), chats);
        assert_eq!(user.get("/api/v1/conversations/counts").await.ok(200)["mine"], chats);
    }
    assert_eq!(bert.get("/api/v1/conversations/waiting-count").await.ok(200)["waiting"], 1);
    let path = format!("/api/v1/conversations/{}", chat.id);
    let conversation = bert.get(&path).await.ok(200);
    assert_eq!((&conversation["assignee"]["name"], &conversation["taker"]), (&json!("Ada"), &Value::Null));
    bert.post(&format!("{path}/claim"), json!({})).await.assert_problem(409, "already_claimed");
    ada.post(&format!("{path}/claim"), json!({})).await.ok(200);
    assert!(phone.get(&chat.page("")).await.text.contains("assigned to you"));
}

async fn deactivating_user_stops_their_texts(app: TestApp) {
    let admin = app.admin().await;
    let ada = app.agent("Ada").await;
    let path = add_linked_recipient(&app, &ada).await;
    let (chat, notice) = chat_with_notice(&app).await;
    let phone = open_in_new_browser(&app, &notice).await;
    assert_eq!(phone.submit(&chat.page("/take"), &[]).await.status, 303);
    let is_texted = async || admin.get(RECIPIENTS).await.ok(200)["recipients"][0]["verified"].clone();

    admin.patch(&path, json!({ "active": false, "stop_texts": false })).await.ok(200);
    assert_eq!(is_texted().await, true, "stop_texts: false keeps texts enabled");
    admin.patch(&path, json!({ "active": false })).await.ok(200);
    assert_eq!(is_texted().await, false);
    assert_ne!(phone.get(&chat.page("")).await.status, 200, "open links are revoked");
    let released = admin.get(&format!("/api/v1/conversations/{}", chat.id)).await.ok(200);
    assert_eq!((&released["status"], &released["assignee"]), (&json!("waiting"), &Value::Null));
    assert_eq!(audit_entries(&admin, "recipient.update").await.len(), 1);
    let recipient = admin.get(RECIPIENTS).await.ok(200)["recipients"][0]["id"].clone();
    let recipient = format!("{RECIPIENTS}/{}", recipient.as_str().unwrap());
    let confirm = json!({ "verified": true });
    admin.patch(&recipient, confirm.clone()).await.assert_problem(409, "user_disabled");
    admin.patch(&path, json!({ "active": true })).await.ok(200);
    admin.patch(&recipient, confirm).await.ok(200);
}

async fn user_links_to_at_most_one_recipient(app: TestApp) {
    let admin = app.admin().await;
    let ada = app.agent("Ada").await;
    add_linked_recipient(&app, &ada).await;
    let id = id_of(&ada).await;
    let new = json!({ "name": "Ada's new phone", "phone": "+14155552672", "role": "manager", "user_id": id });
    let new = admin.post(RECIPIENTS, new).await.ok(201);
    let listed = admin.get(RECIPIENTS).await.ok(200);
    let recipients = listed["recipients"].as_array().unwrap();
    let linked: Vec<_> = recipients.iter().filter(|person| person["user_id"] == id).collect();
    assert_eq!(linked.iter().map(|person| &person["id"]).collect::<Vec<_>>(), [&new["id"]]);

    let in_an_hour = app.clock.now().plus(std::time::Duration::from_secs(3_600));
    ada.put("/api/v1/me/availability", json!({ "away_until": in_an_hour })).await.ok(200);
    let away: Vec<_> = admin.get(RECIPIENTS).await.ok(200)["recipients"]
        .as_array()
        .unwrap()
        .iter()
        .map(|person| person["away_until"].is_string())
        .collect();
    assert_eq!(away, [false, true]);

    let path = format!("{RECIPIENTS}/{}", new["id"].as_str().unwrap());
    assert_eq!(admin.patch(&path, json!({ "user_id": null })).await.ok(200)["user_id"], Value::Null);
    let unknown_user = json!({ "user_id": "01919191-9191-7191-9191-919191919191" });
    admin.patch(&path, unknown_user).await.assert_problem(404, "user_not_found");
}
