use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_domain::delivery::Delivery;
use deskbell_testkit::wait_until;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::assignment::{add_phone, id_of};
use crate::chat_links::open_in_new_browser;
use crate::client::Client;
use crate::fake_notifier;
use crate::harness::{Chat, TestApp};

on_each_database![
    follow_up_syncs_to_devices_and_clears_on_reply_or_close_when_due,
    follow_ups_are_per_user_and_kept_until_removed,
    requester_is_texted_once_when_due
];

const TIMEOUT: Duration = Duration::from_secs(30);
const HOUR: Duration = Duration::from_secs(3_600);

async fn set_follow_up(app: &TestApp, user: &Client<'_>, chat: &Chat, after: Duration) {
    user.put(&chat.path("/follow-up"), json!({ "due_at": app.clock.now().plus(after) })).await.ok(204);
}

async fn follow_up_customers(user: &Client<'_>) -> Vec<Value> {
    let listed = user.get("/api/v1/follow-ups").await.ok(200);
    listed["follow_ups"]
        .as_array()
        .unwrap()
        .iter()
        .map(|follow_up| follow_up["conversation"]["name"].clone())
        .collect()
}

async fn follow_ups_are_per_user_and_kept_until_removed(app: TestApp) {
    let ana = app.agent("Ana").await;
    let ben = app.agent("Ben").await;
    let maria = app.chat("Maria", "Hello").await;
    let tom = app.chat("Tom", "Hello").await;
    set_follow_up(&app, &ana, &maria, HOUR).await;
    set_follow_up(&app, &ana, &tom, 2 * HOUR).await;
    set_follow_up(&app, &ben, &tom, HOUR).await;
    assert_eq!(follow_up_customers(&ana).await, ["Maria", "Tom"]);
    set_follow_up(&app, &ana, &maria, 3 * HOUR).await;
    assert_eq!(follow_up_customers(&ana).await, ["Tom", "Maria"]);
    assert!(
        ana.get(&maria.path("")).await.ok(200)["waiting_since"].is_string(),
        "the customer is still waiting"
    );

    ana.delete(&tom.path("/follow-up")).await.ok(204);
    assert_eq!(
        (follow_up_customers(&ana).await, follow_up_customers(&ben).await),
        (vec![json!("Maria")], vec![json!("Tom")])
    );
    app.admin().await.delete(&tom.path("")).await.ok(204);
    assert!(follow_up_customers(&ben).await.is_empty());
    let unknown = format!("/api/v1/conversations/{}/follow-up", Uuid::new_v4());
    assert_eq!(ana.put(&unknown, json!({ "due_at": app.clock.now() })).await.status, 404);
}

async fn notices(app: &TestApp, chat: &Chat) -> Vec<Delivery> {
    app.store.conversation_deliveries(chat.id, 10).await.unwrap()
}

async fn requester_is_texted_once_when_due(app: TestApp) {
    let ana = app.agent("Ana").await;
    add_phone(&app, "Ana", 1, true, &id_of(&ana).await).await;
    add_phone(&app, "Sam", 2, true, &Value::Null).await;
    let maria = app.chat("Maria", "The boiler hums").await;
    let tom = app.chat("Tom", "Hello").await;
    set_follow_up(&app, &ana, &maria, HOUR).await;
    set_follow_up(&app, &ana, &tom, 2 * HOUR).await;
    let is_notified = async |chat| !notices(&app, chat).await.is_empty();
    app.clock.advance(HOUR);
    wait_until("the first follow-up is due", TIMEOUT, || is_notified(&maria)).await;
    assert!(!is_notified(&tom).await);
    app.clock.advance(HOUR);
    wait_until("the second follow-up is due", TIMEOUT, || is_notified(&tom)).await;
    let notified = notices(&app, &maria)
        .await
        .into_iter()
        .map(|delivery| (delivery.recipient_name, delivery.facts.words()));
    let expected = ("Ana".to_owned(), "Reminder to follow up. \"The boiler hums\"".to_owned());
    assert_eq!(notified.collect::<Vec<_>>(), [expected]);
}

async fn follow_up_syncs_to_devices_and_clears_on_reply_or_close_when_due(app: TestApp) {
    let ana = app.agent("Ana").await;
    let ben = app.agent("Ben").await;
    add_phone(&app, "Ana", 1, true, &id_of(&ana).await).await;
    let maria = app.chat("Maria", "Hello").await;
    let tom = app.chat("Tom", "Hello").await;
    let notice = fake_notifier::notify_new_chat(&app, maria.id).await.remove(0);
    let mut other_device = app.connect_panel(&ana).await;
    set_follow_up(&app, &ana, &tom, HOUR).await;
    while other_device.frame_of_type("conversation").await["conversation"]["name"] != "Tom" {}
    set_follow_up(&app, &ana, &maria, Duration::ZERO).await;

    let reply = || json!({ "client_message_id": Uuid::new_v4(), "body": "On our way" });
    ana.post(&tom.path("/messages"), reply()).await.ok(201);
    ben.post(&maria.path("/messages"), reply()).await.ok(201);
    assert_eq!(
        follow_up_customers(&ana).await,
        ["Maria", "Tom"],
        "neither a teammate's reply nor an early reply clears a follow-up"
    );
    let fields = [("client_message_id", &*Uuid::new_v4().to_string()), ("body", "The part is here")];
    open_in_new_browser(&app, &notice).await.submit(&maria.page("/reply"), &fields).await;
    assert_eq!(follow_up_customers(&ana).await, ["Tom"]);
    app.clock.advance(HOUR);
    ana.post(&tom.path("/close"), json!({})).await.ok(200);
    assert!(follow_up_customers(&ana).await.is_empty());
}
