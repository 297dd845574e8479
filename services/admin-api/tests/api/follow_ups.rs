use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_domain::delivery::Delivery;
use deskbell_testkit::wait_until;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::app::{Chat, TestApp};
use crate::client::Client;
use crate::hand_over::{add_phone, id_of};
use crate::link::opened;
use crate::notifier;

on_each_database![
    answering_or_closing_ends_one_that_is_due_and_other_devices_hear_of_it,
    each_user_has_their_own_until_they_remove_it,
    whoever_asked_is_texted_once_when_it_is_due
];

const PATIENCE: Duration = Duration::from_secs(30);
const HOUR: Duration = Duration::from_secs(3_600);

async fn remind(app: &TestApp, user: &Client<'_>, chat: &Chat, after: Duration) {
    user.put(&chat.path("/follow-up"), json!({ "due_at": app.clock.now().plus(after) })).await.ok(204);
}

async fn customers_of(user: &Client<'_>) -> Vec<Value> {
    let listed = user.get("/api/v1/follow-ups").await.ok(200);
    listed["follow_ups"].as_array().unwrap().iter().map(|one| one["conversation"]["name"].clone()).collect()
}

async fn each_user_has_their_own_until_they_remove_it(app: TestApp) {
    let (ana, ben) = (app.agent("Ana").await, app.agent("Ben").await);
    let (maria, tom) = (app.chat("Maria", "Hello").await, app.chat("Tom", "Hello").await);
    remind(&app, &ana, &maria, HOUR).await;
    remind(&app, &ana, &tom, 2 * HOUR).await;
    remind(&app, &ben, &tom, HOUR).await;
    assert_eq!(customers_of(&ana).await, ["Maria", "Tom"]);
    remind(&app, &ana, &maria, 3 * HOUR).await;
    assert_eq!(customers_of(&ana).await, ["Tom", "Maria"]);
    assert!(
        ana.get(&maria.path("")).await.ok(200)["waiting_since"].is_string(),
        "the customer is still waiting"
    );

    ana.delete(&tom.path("/follow-up")).await.ok(204);
    assert_eq!(
        (customers_of(&ana).await, customers_of(&ben).await),
        (vec![json!("Maria")], vec![json!("Tom")])
    );
    app.admin().await.delete(&tom.path("")).await.ok(204);
    assert!(customers_of(&ben).await.is_empty());
    let unknown = format!("/api/v1/conversations/{}/follow-up", Uuid::new_v4());
    assert_eq!(ana.put(&unknown, json!({ "due_at": app.clock.now() })).await.status, 404);
}

async fn notices(app: &TestApp, chat: &Chat) -> Vec<Delivery> {
    app.store.deliveries_of_conversation(chat.id, 10).await.unwrap()
}

async fn whoever_asked_is_texted_once_when_it_is_due(app: TestApp) {
    let ana = app.agent("Ana").await;
    add_phone(&app, "Ana", 1, true, &id_of(&ana).await).await;
    add_phone(&app, "Sam", 2, true, &Value::Null).await;
    let (maria, tom) = (app.chat("Maria", "The boiler hums").await, app.chat("Tom", "Hello").await);
    remind(&app, &ana, &maria, HOUR).await;
    remind(&app, &ana, &tom, 2 * HOUR).await;
    let is_told = async |chat| !notices(&app, chat).await.is_empty();
    app.clock.advance(HOUR);
    wait_until("the first follow-up is due", PATIENCE, || is_told(&maria)).await;
    assert!(!is_told(&tom).await);
    app.clock.advance(HOUR);
    wait_until("the second follow-up is due", PATIENCE, || is_told(&tom)).await;
    let told = notices(&app, &maria).await.into_iter().map(|one| (one.recipient_name, one.facts.preview));
    let expected = ("Ana".to_owned(), "Reminder to follow up. \"The boiler hums\"".to_owned());
    assert_eq!(told.collect::<Vec<_>>(), [expected]);
}

async fn answering_or_closing_ends_one_that_is_due_and_other_devices_hear_of_it(app: TestApp) {
    let (ana, ben) = (app.agent("Ana").await, app.agent("Ben").await);
    add_phone(&app, "Ana", 1, true, &id_of(&ana).await).await;
    let (maria, tom) = (app.chat("Maria", "Hello").await, app.chat("Tom", "Hello").await);
    let texted = notifier::tell_of_chat(&app, maria.id).await.remove(0);
    let mut other_device = app.panel(&ana).await;
    remind(&app, &ana, &tom, HOUR).await;
    while other_device.frame_of("conversation").await["conversation"]["name"] != "Tom" {}
    remind(&app, &ana, &maria, Duration::ZERO).await;

    let answer = || json!({ "client_message_id": Uuid::new_v4(), "body": "On our way" });
    ana.post(&tom.path("/messages"), answer()).await.ok(201);
    ben.post(&maria.path("/messages"), answer()).await.ok(201);
    assert_eq!(
        customers_of(&ana).await,
        ["Maria", "Tom"],
        "neither a teammate's reply nor an early reply clears a follow-up"
    );
    let fields = [("client_message_id", &*Uuid::new_v4().to_string()), ("body", "The part is here")];
    opened(&app, &texted).await.submit(&maria.page("/reply"), &fields).await;
    assert_eq!(customers_of(&ana).await, ["Tom"]);
    app.clock.advance(HOUR);
    ana.post(&tom.path("/close"), json!({})).await.ok(200);
    assert!(customers_of(&ana).await.is_empty());
}
