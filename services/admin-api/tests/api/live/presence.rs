use deskbell_testkit::WebSocket;
use serde_json::{Value, json};

use crate::harness::TestApp;

/// Waits for a presence frame with exactly these agents and conversations.
async fn wait_for_presence(panel: &mut WebSocket, expected: &[(&str, Value)]) {
    loop {
        let frame = panel.frame_of_type("presence").await;
        let agents = frame["agents"].as_array().unwrap();
        let present: Vec<(&str, Value)> = agents
            .iter()
            .map(|agent| (agent["name"].as_str().unwrap(), agent["looking_at"].clone()))
            .collect();
        if present == expected {
            return;
        }
    }
}

async fn agents_see_each_other_across_instances(app: TestApp) {
    let other = app.second_instance().await;
    let ada = app.agent("Ada").await;
    let bo = app.agent("Bo").await;
    let chat = app.chat("Maria", "Hello").await;
    let mut ada_panel = app.connect_panel(&ada).await;
    wait_for_presence(&mut ada_panel, &[("Ada", Value::Null)]).await;
    let mut bo_panel = other.connect_panel(&bo).await;
    wait_for_presence(&mut bo_panel, &[("Ada", Value::Null), ("Bo", Value::Null)]).await;
    wait_for_presence(&mut ada_panel, &[("Ada", Value::Null), ("Bo", Value::Null)]).await;

    ada_panel.send_json(&json!({ "type": "looking", "conversation_id": chat.id })).await;
    wait_for_presence(&mut bo_panel, &[("Ada", json!(chat.id)), ("Bo", Value::Null)]).await;
    let second = app.connect_panel(&ada).await;
    ada_panel.close(1000).await;
    wait_for_presence(&mut bo_panel, &[("Ada", Value::Null), ("Bo", Value::Null)]).await;
    drop(second);
    wait_for_presence(&mut bo_panel, &[("Bo", Value::Null)]).await;
}

async fn stopping_instance_removes_its_agents(app: TestApp) {
    let mut other = app.second_instance().await;
    let mut ada_panel = app.connect_panel(&app.agent("Ada").await).await;
    let mut bo_panel = other.connect_panel(&app.agent("Bo").await).await;
    wait_for_presence(&mut ada_panel, &[("Ada", Value::Null), ("Bo", Value::Null)]).await;
    other.stop_and_drain_events().await;
    assert_eq!(bo_panel.wait_for_close().await, Some(1012));
    wait_for_presence(&mut ada_panel, &[("Ada", Value::Null)]).await;
}

async fn presence_includes_away_status(app: TestApp) {
    let ada = app.agent("Ada").await;
    let mut panel = app.connect_panel(&app.agent("Bo").await).await;
    let _ada_panel = app.connect_panel(&ada).await;
    let path = "/api/v1/me/availability";
    let me = ada.put(path, json!({ "away_until": "2026-05-28T21:00:00Z" })).await.ok(200);
    assert_eq!(me["away_until"], "2026-05-28T21:00:00Z");
    assert_eq!(ada.get("/api/v1/me").await.ok(200), me);
    loop {
        let frame = panel.frame_of_type("presence").await;
        if frame["agents"][0]["away_until"] == "2026-05-28T21:00:00Z" {
            assert_eq!(
                (&frame["agents"][0]["name"], &frame["agents"][1]["away_until"]),
                (&json!("Ada"), &Value::Null)
            );
            break;
        }
    }
    for not_away in [Value::Null, json!("2026-05-28T20:00:00Z")] {
        let me = ada.put(path, json!({ "away_until": not_away })).await.ok(200);
        assert_eq!(me["away_until"], Value::Null);
    }
    ada.put(path, json!({})).await.assert_problem(422, "invalid_body");
    ada.put(path, json!({ "away_until": "soon" })).await.assert_problem(422, "invalid_body");
}

on_each_database! {
    agents_see_each_other_across_instances,
    stopping_instance_removes_its_agents,
    presence_includes_away_status,
}
