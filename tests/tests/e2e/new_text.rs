//! Staff text a customer first, and recognize them when they return.

use deskbell_e2e::{Deployment, OWNER, e2e_tests};
use reqwest::Method;
use serde_json::json;
use uuid::Uuid;

use crate::offline_replies::{enable_offline_replies, link_token};
use crate::staff_texts::sms;

const ADA: &str = "+14155550134";
const CHATS: &str = "/api/v1/conversations";

e2e_tests! { response_to_new_text_notifies_sender_and_name_is_kept }

async fn response_to_new_text_notifies_sender_and_name_is_kept(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["acknowledge_texts"] = false.into()).await;
    let me = admin.get("/api/v1/me").await["id"].take();
    admin.edit_owner(&json!({ "user_id": me })).await.assert_success();
    let mut text = json!({ "client_message_id": Uuid::new_v4(), "phone": "415.555.0134", "name": "Ada Holt", "body": "On my way" });
    assert_eq!(
        admin.send(Method::POST, CHATS, Some(&text)).await.json()["errors"][0]["pointer"],
        "/sms_consent"
    );
    text["sms_consent"] = true.into();
    let chat = admin.post(CHATS, &text).await["conversation"].take();
    assert_eq!(
        [&chat["status"], &chat["assignee"]["id"], &chat["waiting_since"]],
        [&json!("open"), &me, &json!(null)]
    );
    assert_eq!(admin.send(Method::POST, CHATS, Some(&text)).await.status, 200);

    admin
        .post(&format!("{CHATS}/{}/send-now", chat["id"].as_str().expect("chat has an ID")), &json!({}))
        .await;
    let sent = deskbell.first_text(ADA).await.body;
    assert!(
        sent.starts_with("Miller <Plumbing>: On my way\n") && sent.ends_with("STOP to opt out."),
        "{sent}"
    );
    let on_phone = deskbell.website.open_link(link_token(&sent)).await.expect("link opens");
    assert_eq!(on_phone.set_contact(&json!({})).await["name"], "Phone 0134");
    deskbell.twilio.receive(sms(ADA, "Use the side gate")).await.expect("simulator accepts the text");
    let notice = deskbell.first_text(OWNER).await.body;
    assert!(notice.contains("Ada Holt") && notice.contains("side gate"), "{notice}");
    assert_eq!(admin.get(&format!("{CHATS}?q=gate+holt")).await["conversations"][0]["id"], chat["id"]);

    let report = admin.get("/api/v1/reports?days=7").await;
    assert_eq!([&report["totals"]["replied"], &report["sources"][4]["stats"]["chats"]], [0, 1]);
    let period = format!("{CHATS}?from={}&to={}", report["from"], report["to"]).replace('"', "");
    assert_eq!(admin.get(&period).await["conversations"], json!([]));
    assert_eq!(admin.get(&format!("{period}&source=staff")).await["conversations"][0]["id"], chat["id"]);

    // As if the last text were over 30 days old.
    deskbell.database().execute("UPDATE customer_reach SET texted_at = NULL").await;
    deskbell.database().execute("UPDATE conversations SET status = 'closed'").await;
    deskbell.twilio.receive(sms(ADA, "It drips again")).await.expect("simulator accepts the text");
    let notice = &deskbell.wait_for_texts(OWNER, 2).await[1].body;
    assert!(notice.contains("New chat from Ada Holt: It drips again"), "{notice}");
}
