use deskbell_testkit::WebSocket;
use serde_json::{Value, json};

use crate::app::TestApp;

/// Waits for a presence frame with exactly these agents and conversations.
async fn there_are(panel: &mut WebSocket, expected: &[(&str, Value)]) {
    loop {
        let frame = panel.frame_of("presence").await;
        let agents = frame["agents"].as_array().unwrap();
        let there: Vec<(&str, Value)> = agents
            .iter()
            .map(|agent| (agent["name"].as_str().unwrap(), agent["looking_at"].clone()))
            .collect();
        if there == expected {
            return;
        }
    }
}

async fn agents_see_each_other_across_instances(app: TestApp) {
    let other = app.beside().await;
    let (ada, bo) = (app.agent("Ada").await, app.agent("Bo").await);
    let chat = app.chat("Maria", "Hello").await;
    let mut adas = app.panel(&ada).await;
    there_are(&mut adas, &[("Ada", Value::Null)]).await;
    let mut bos = other.panel(&bo).await;
    there_are(&mut bos, &[("Ada", Value::Null), ("Bo", Value::Null)]).await;
    there_are(&mut adas, &[("Ada", Value::Null), ("Bo", Value::Null)]).await;

    adas.say(&json!({ "type": "looking", "conversation_id": chat.id })).await;
    there_are(&mut bos, &[("Ada", json!(chat.id)), ("Bo", Value::Null)]).await;
    let second = app.panel(&ada).await;
    adas.close(1000).await;
    there_are(&mut bos, &[("Ada", Value::Null), ("Bo", Value::Null)]).await;
    drop(second);
    there_are(&mut bos, &[("Bo", Value::Null)]).await;
}

async fn an_instance_that_stops_takes_its_agents_along(app: TestApp) {
    let mut other = app.beside().await;
    let mut adas = app.panel(&app.agent("Ada").await).await;
    let mut bos = other.panel(&app.agent("Bo").await).await;
    there_are(&mut adas, &[("Ada", Value::Null), ("Bo", Value::Null)]).await;
    other.published_in_the_end().await;
    assert_eq!(bos.end().await, Some(1012));
    there_are(&mut adas, &[("Ada", Value::Null)]).await;
}

async fn whoever_is_away_is_shown_as_such(app: TestApp) {
    let ada = app.agent("Ada").await;
    let mut panel = app.panel(&app.agent("Bo").await).await;
    let _adas = app.panel(&ada).await;
    let path = "/api/v1/me/availability";
    let me = ada.put(path, json!({ "away_until": "2026-05-28T21:00:00Z" })).await.ok(200);
    assert_eq!(me["away_until"], "2026-05-28T21:00:00Z");
    assert_eq!(ada.get("/api/v1/me").await.ok(200), me);
    loop {
        let frame = panel.frame_of("presence").await;
        if frame["agents"][0]["away_until"] == "2026-05-28T21:00:00Z" {
            assert_eq!(
                (&frame["agents"][0]["name"], &frame["agents"][1]["away_until"]),
                (&json!("Ada"), &Value::Null)
            );
            break;
        }
    }
    for here in [Value::Null, json!("2026-05-28T20:00:00Z")] {
        let me = ada.put(path, json!({ "away_until": here })).await.ok(200);
        assert_eq!(me["away_until"], Value::Null);
    }
    ada.put(path, json!({})).await.assert_problem(422, "invalid_body");
    ada.put(path, json!({ "away_until": "soon" })).await.assert_problem(422, "invalid_body");
}

on_each_database! {
    agents_see_each_other_across_instances,
    an_instance_that_stops_takes_its_agents_along,
    whoever_is_away_is_shown_as_such,
}
