//! A user and their linked recipient count as one person.

use deskbell_domain::Clock as _;
use serde_json::{Value, json};

use crate::app::TestApp;
use crate::client::Client;
use crate::link::opened;
use crate::notifier::{self, Texted};
use crate::team::audited;

const RECIPIENTS: &str = "/api/v1/notifications/recipients";

on_each_database![
    what_is_taken_on_the_phone_is_ones_own_at_the_desk,
    whoever_leaves_is_texted_no_more,
    a_user_is_one_recipient,
];

async fn id_of(user: &Client<'_>) -> Value {
    user.get("/api/v1/me").await.ok(200)["id"].clone()
}

/// Adds a recipient linked to Ada and returns her user path.
async fn with_a_phone(app: &TestApp, ada: &Client<'_>) -> String {
    let id = id_of(ada).await;
    let phone = json!({ "name": "Ada's phone", "phone": "+14155552671", "role": "manager", "verified": true, "user_id": id });
    app.admin().await.post(RECIPIENTS, phone).await.ok(201);
    format!("/api/v1/users/{}", id.as_str().unwrap())
}

async fn texted(app: &TestApp) -> (crate::app::Chat, Texted) {
    let chat = app.chat("Maria", "My sink leaks").await;
    let texted = notifier::tell_of_chat(app, chat.id).await.remove(0);
    (chat, texted)
}

async fn what_is_taken_on_the_phone_is_ones_own_at_the_desk(app: TestApp) {
    let (ada, bert) = (app.agent("Ada").await, app.agent("Bert").await);
    with_a_phone(&app, &ada).await;
    let (chat, texted) = texted(&app).await;
    let phone = opened(&app, &texted).await;
    assert_eq!(phone.submit(&chat.page("/take"), &[]).await.status, 303);

    for (user, chats) in [(&ada, 1), (&bert, 0)] {
        let mine = user.get("/api/v1/conversations?assignee=me").await.ok(200);
        assert_eq!(mine["conversations"].as_array().unwrap().len(), chats);
        assert_eq!(user.get("/api/v1/conversations/counts").await.ok(200)["mine"], chats);
    }
    let path = format!("/api/v1/conversations/{}", chat.id);
    let shown = bert.get(&path).await.ok(200);
    assert_eq!((&shown["assignee"]["name"], &shown["taker"]), (&json!("Ada"), &Value::Null));
    bert.post(&format!("{path}/claim"), json!({})).await.assert_problem(409, "already_claimed");
    ada.post(&format!("{path}/claim"), json!({})).await.ok(200);
    assert!(phone.get(&chat.page("")).await.text.contains("assigned to you"));
}

async fn whoever_leaves_is_texted_no_more(app: TestApp) {
    let (admin, ada) = (app.admin().await, app.agent("Ada").await);
    let path = with_a_phone(&app, &ada).await;
    let (chat, texted) = texted(&app).await;
    let phone = opened(&app, &texted).await;
    assert_eq!(phone.submit(&chat.page("/take"), &[]).await.status, 303);
    let is_texted = async || admin.get(RECIPIENTS).await.ok(200)["recipients"][0]["verified"].clone();

    admin.patch(&path, json!({ "active": false, "stop_texts": false })).await.ok(200);
    assert_eq!(is_texted().await, true, "stop_texts: false keeps texts enabled");
    admin.patch(&path, json!({ "active": false })).await.ok(200);
    assert_eq!(is_texted().await, false);
    assert_ne!(phone.get(&chat.page("")).await.status, 200, "open links are revoked");
    let left = admin.get(&format!("/api/v1/conversations/{}", chat.id)).await.ok(200);
    assert_eq!((&left["status"], &left["assignee"]), (&json!("waiting"), &Value::Null));
    assert_eq!(audited(&admin, "recipient.update").await.len(), 1);
    let recipient = admin.get(RECIPIENTS).await.ok(200)["recipients"][0]["id"].clone();
    let recipient = format!("{RECIPIENTS}/{}", recipient.as_str().unwrap());
    let confirm = json!({ "verified": true });
    admin.patch(&recipient, confirm.clone()).await.assert_problem(409, "user_disabled");
    admin.patch(&path, json!({ "active": true })).await.ok(200);
    admin.patch(&recipient, confirm).await.ok(200);
}

async fn a_user_is_one_recipient(app: TestApp) {
    let (admin, ada) = (app.admin().await, app.agent("Ada").await);
    with_a_phone(&app, &ada).await;
    let id = id_of(&ada).await;
    let new = json!({ "name": "Ada's new phone", "phone": "+14155552672", "role": "manager", "user_id": id });
    let new = admin.post(RECIPIENTS, new).await.ok(201);
    let listed = admin.get(RECIPIENTS).await.ok(200);
    let people = listed["recipients"].as_array().unwrap();
    let hers: Vec<_> = people.iter().filter(|person| person["user_id"] == id).collect();
    assert_eq!(hers.iter().map(|person| &person["id"]).collect::<Vec<_>>(), [&new["id"]]);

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
    let nobody = json!({ "user_id": "01919191-9191-7191-9191-919191919191" });
    admin.patch(&path, nobody).await.assert_problem(404, "user_not_found");
}
