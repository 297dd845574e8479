use serde_json::json;
use uuid::Uuid;

use crate::harness::TestApp;

const PATH: &str = "/api/v1/quick-replies";

async fn admin_edits_and_agents_read_quick_replies(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let first = agent.get(PATH).await.ok(200);
    assert_eq!(first["replies"].as_array().unwrap().len(), 4);
    let mut new = first.clone();
    new["replies"] = json!([{ "id": Uuid::new_v4(), "title": " Yes ", "body": "Yes, we can." }]);
    let saved = admin.put(PATH, new.clone()).await.ok(200);
    assert_eq!((&saved["replies"][0]["title"], &saved["version"]), (&json!("Yes"), &json!(2)));
    assert_eq!(agent.get(PATH).await.ok(200), saved);
    for wrong_version in [1, i64::MAX] {
        new["version"] = wrong_version.into();
        admin.put(PATH, new.clone()).await.assert_problem(409, "quick_replies_changed");
    }
    let audit = admin.get("/api/v1/audit").await.ok(200);
    assert_eq!(audit["entries"][0]["action"], "quick_replies.update");
}

async fn validation_error_includes_field_and_index(app: TestApp) {
    let admin = app.admin().await;
    let reply = |title: &str, body: &str| json!({ "id": Uuid::new_v4(), "title": title, "body": body });
    let put = async |replies: Vec<serde_json::Value>| {
        admin.put(PATH, json!({ "version": 1, "replies": replies })).await
    };
    put(vec![reply("Yes", "Yes"), reply(&"x".repeat(41), "No")]).await.assert_field("/replies/1/title");
    put(vec![reply("Yes", "")]).await.assert_field("/replies/0/body");
    put(vec![reply("Yes", &"x".repeat(1_001))]).await.assert_field("/replies/0/body");
    let same = reply("Yes", "Yes");
    put(vec![same.clone(), same]).await.assert_field("/replies/1/id");
    put((0..51).map(|_| reply("Yes", "Yes")).collect()).await.assert_field("/replies");
}

on_each_database! {
    admin_edits_and_agents_read_quick_replies,
    validation_error_includes_field_and_index,
}
