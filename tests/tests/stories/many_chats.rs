//! Bursts of chats: which get their own text and which are bundled.

use deskbell_e2e::{Chat, Deployment, OWNER, Opening, Setup, stories};
use serde_json::json;

stories! {
    a_monday_morning_rings_for_each_customer with as_it_comes(),
    a_flood_of_chats_crowds_out_no_emergency with as_it_comes(),
    whoever_cries_wolf_takes_no_text_from_others with as_it_comes(),
}

const STRANGER: &str = "192.0.2.1";
const CUSTOMER: &str = "192.0.2.2";

/// Default limits, and a trusted proxy so that customers can have different addresses.
fn as_it_comes() -> Setup {
    Setup::ordinary()
        .with("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1")
        .without("DESKBELL__CHAT_API__URGENT_MARKS_PER_HOUR")
        .without("DESKBELL__NOTIFIER__CHAT_TEXTS_PER_10_MIN")
}

async fn write(deskbell: &Deployment, address: &'static str, body: &str) -> Chat {
    deskbell.website.seen_from(address).begin(Opening::saying(body)).await
}

/// Backdates the last attempts by ten minutes and makes waiting deliveries due.
async fn time_passes(deskbell: &Deployment) {
    let database = deskbell.database();
    database.execute(&format!("UPDATE attempts SET started_at = {}", database.seconds_ago(600))).await;
    let due = database.seconds_ago(1);
    database.execute(&format!("UPDATE deliveries SET next_at = {due} WHERE state = 'ready'")).await;
}

async fn a_monday_morning_rings_for_each_customer(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    for job in ["tap", "door", "boiler", "lamp", "sink", "floor", "gate", "oven", "roof", "lock"] {
        let chat = deskbell.website.begin(Opening::saying(format!("Can you mend my {job}?"))).await;
        admin.delivery_in(&chat, "delivered").await;
    }
    let texts = deskbell.phone(OWNER);
    assert_eq!(texts.len(), 10);
    assert!(texts.iter().all(|text| text.body.contains("New chat")), "expected no bundles: {texts:#?}");
}

async fn a_flood_of_chats_crowds_out_no_emergency(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    // The first is texted immediately, the second shortly after.
    for body in ["Cheap watches", "Cheap watches!"] {
        admin.delivery_in(&write(deskbell, STRANGER, body).await, "delivered").await;
    }
    for body in ["CHEAP watches", "Other watches"] {
        let waiting = admin.delivery_because(&write(deskbell, STRANGER, body).await, "many_chats").await;
        assert_eq!(waiting["step"], "queued", "{waiting:#}");
    }
    for body in ["My tap drips", "Gas leak in the kitchen!"] {
        admin.delivery_in(&write(deskbell, CUSTOMER, body).await, "delivered").await;
    }
    assert_eq!(deskbell.phone(OWNER).len(), 4);
    time_passes(deskbell).await;
    let summary = deskbell.texts(OWNER, 5).await.pop().expect("five texts were sent");
    assert!(summary.body.contains("2 chats waiting"), "{}", summary.body);
}

async fn whoever_cries_wolf_takes_no_text_from_others(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    // Five are texted immediately, the sixth shortly after.
    for _ in 0..6 {
        let spam = write(deskbell, STRANGER, "emergency! cheap watches").await;
        admin.delivery_in(&spam, "delivered").await;
    }
    for body in ["emergency! cheap watches"; 3].into_iter().chain(["Gas leak in the kitchen!"]) {
        admin.delivery_because(&write(deskbell, STRANGER, body).await, "many_chats").await;
    }
    // Two of the eight daily texts are reserved for networks with no urgent chat yet.
    admin.change_settings(|settings| settings["daily_cap_segments"] = json!(8)).await;
    admin.delivery_in(&write(deskbell, CUSTOMER, "We smell gas").await, "delivered").await;
    assert!(deskbell.texts(OWNER, 8).await[7].body.contains("Daily text limit"));

    admin.change_settings(|settings| settings["daily_cap_segments"] = json!(100)).await;
    time_passes(deskbell).await;
    let summary = deskbell.texts(OWNER, 9).await.pop().expect("nine texts were sent");
    assert!(summary.body.contains("URGENT, 4 chats waiting"), "{}", summary.body);
    assert!(summary.body.contains("Gas leak in the kitchen!"), "the latest is said: {}", summary.body);
}
