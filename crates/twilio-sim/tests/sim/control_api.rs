//! The control routes used by the web page, the demo, and browser tests.

use serde_json::{Value, json};

use crate::setup::{FROM, TO, http, send, start};

#[tokio::test]
async fn control_routes_set_rules_and_receive_and_list_texts() {
    let sim = start().await;
    let url = |path| format!("{}/control/{path}", sim.url);
    let rule = json!({ "outcome": { "statuses": ["failed"], "error_code": 30005 } });
    assert_eq!(http().put(url("recipients/%2B15558675310")).json(&rule).send().await.unwrap().status(), 204);

    let reply = json!({ "from": TO, "body": "Thanks" });
    let too_early = http().post(url("inbound")).json(&reply).send().await.unwrap();
    assert_eq!(too_early.status(), 400);
    assert!(too_early.json::<Value>().await.unwrap()["error"].is_string());
    send(&sim, TO).await.unwrap();
    assert_eq!(http().post(url("inbound")).body(reply.to_string()).send().await.unwrap().status(), 415);
    assert_eq!(http().post(url("inbound")).json(&reply).send().await.unwrap().status(), 200);

    let listed: Value = http().get(url("messages")).send().await.unwrap().json().await.unwrap();
    let [sent, received] = &listed["messages"].as_array().unwrap()[..] else { panic!("{listed}") };
    assert_eq!(sent["status"], "failed");
    assert_eq!((&received["to"], &received["body"]), (&json!(FROM), &json!("Thanks")));
}
