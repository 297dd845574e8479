use deskbell_domain::Clock as _;
use deskbell_domain::notice_kinds::NoticeKind;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::client::Client;
use crate::harness::{Chat, TestApp};

on_each_database![
    assignment_is_flagged_until_claimed_and_open_panel_delays_text,
    recipient_without_account_can_be_assigned,
];

pub(crate) async fn add_phone(
    app: &TestApp,
    name: &str,
    last_digit: u8,
    verified: bool,
    user_id: &Value,
) -> Value {
    let phone = format!("+1415555268{last_digit}");
    let body =
        json!({ "name": name, "phone": phone, "role": "manager", "verified": verified, "user_id": user_id });
    app.admin().await.post("/api/v1/notifications/recipients", body).await.ok(201)["id"].clone()
}

pub(crate) async fn id_of(user: &Client<'_>) -> Value {
    user.get("/api/v1/me").await.ok(200)["id"].clone()
}

/// Each recipient's name, and the seconds until their text is due.
async fn scheduled_notices(app: &TestApp, chat: &Chat) -> Vec<(String, u64)> {
    let notices = app.store.conversation_deliveries(chat.id, 10).await.unwrap().into_iter();
    let notices = notices.filter(|notice| notice.kind == NoticeKind::Assigned);
    notices.map(|notice| (notice.recipient_name, notice.due_at.since(app.clock.now()).as_secs())).collect()
}

async fn assignment_is_flagged_until_claimed_and_open_panel_delays_text(app: TestApp) {
    let ana = app.agent("Ana").await;
    let ben = app.agent("Ben").await;
    let to_ana = json!({ "user_id": id_of(&ana).await });
    add_phone(&app, "Ana", 1, true, &to_ana["user_id"]).await;
    let first = app.chat("Maria", "Hello").await;
    assert_eq!(
        ben.post(&first.path("/assign"), to_ana.clone()).await.ok(200)["hand_over"]["by"]["name"],
        "Ben"
    );
    assert_eq!(scheduled_notices(&app, &first).await, [("Ana".to_owned(), 0)]);
    assert_eq!(ana.post(&first.path("/claim"), json!({})).await.ok(200).get("hand_over"), None);

    let mut panel = app.connect_panel(&ana).await;
    while panel.frame_of_type("presence").await["agents"] == json!([]) {}
    let second = app.chat("Tom", "Hello").await;
    let own = app.chat("Uma", "Hello").await;
    ben.post(&second.path("/assign"), to_ana.clone()).await.ok(200);
    assert_eq!(scheduled_notices(&app, &second).await, [("Ana".to_owned(), 120)]);
    assert_eq!(ana.post(&own.path("/assign"), to_ana).await.ok(200).get("hand_over"), None);
    assert_eq!(scheduled_notices(&app, &own).await, []);
}

async fn recipient_without_account_can_be_assigned(app: TestApp) {
    let ben = app.agent("Ben").await;
    let bens_id = id_of(&ben).await;
    let sam = add_phone(&app, "Sam", 1, true, &Value::Null).await;
    let unconfirmed = add_phone(&app, "Uli", 2, false, &Value::Null).await;
    let bens_phone = add_phone(&app, "Ben's phone", 3, true, &bens_id).await;
    let chat = app.chat("Maria", "Hello").await;
    let path = chat.path("/assign");
    ben.post(&chat.path("/claim"), json!({})).await.ok(200);
    for body in [json!({ "recipient_id": sam }), json!({ "user_id": null, "recipient_id": sam })] {
        let assigned = ben.post(&path, body).await.ok(200);
        assert_eq!((&assigned["assignee"], &assigned["taker"]), (&Value::Null, &json!("Sam")));
    }
    assert_eq!(
        ben.post(&path, json!({ "recipient_id": bens_phone })).await.ok(200)["assignee"]["name"],
        "Ben"
    );
    assert_eq!(scheduled_notices(&app, &chat).await, [("Sam".to_owned(), 0)]);
    let audit = app.admin().await.get("/api/v1/audit").await.ok(200);
    let assign_entry =
        audit["entries"].as_array().unwrap().iter().find(|line| line["action"] == "conversation.assign");
    assert_eq!(assign_entry.unwrap()["customer"], "Maria");
    for invalid in [
        json!({}),
        json!({ "recipient_id": unconfirmed }),
        json!({ "recipient_id": Uuid::new_v4() }),
        json!({ "user_id": bens_id, "recipient_id": sam }),
    ] {
        ben.post(&path, invalid).await.assert_problem(422, "invalid_body");
    }
}
