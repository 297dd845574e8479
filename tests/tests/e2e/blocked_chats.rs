//! Blocked chats and addresses, with each service's own database privileges.

use deskbell_e2e::{Chat, ChatLink, Deployment, FirstMessage, OWNER, Setup, e2e_tests};
use reqwest::Method;
use serde_json::json;

use crate::offline_replies::enable_offline_replies;
use crate::opt_outs::{BORIS, text_from_boris};

e2e_tests! {
    hazard_in_a_blocked_chat_alerts_the_team,
    hazard_from_a_blocked_number_alerts_the_team,
    chat_from_a_blocked_address_is_marked_until_someone_claims_it with Setup::standard().with("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1"),
}

async fn hazard_in_a_blocked_chat_alerts_the_team(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Cheap ads")).await;
    deskbell.first_text(OWNER).await;
    let block = format!("/api/v1/conversations/{}/block", chat.id);
    deskbell.admin().await.send(Method::POST, &block, Some(&json!({}))).await.assert_success();

    chat.send("I smell gas").await;

    let alert = &deskbell.wait_for_texts(OWNER, 2).await[1].body;
    assert!(alert.contains("(Blocked chat) I smell gas"), "{alert}");
    let page = ChatLink::preview(&ChatLink::find(alert)).await.text;
    assert!(page.contains("A blocked chat reported a safety hazard"), "{page}");
}

async fn hazard_from_a_blocked_number_alerts_the_team(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let block = format!("/api/v1/blocked-numbers/{BORIS}");
    admin.send(Method::PUT, &block, None).await.assert_success();

    text_from_boris(deskbell, "I smell gas").await;

    let alert = deskbell.first_text(OWNER).await.body;
    assert!(alert.contains("(Blocked chat) I smell gas"), "{alert}");
    assert!(deskbell.first_text(BORIS).await.body.contains("get everyone outside"));
}

async fn chat_from_a_blocked_address_is_marked_until_someone_claims_it(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let path = |chat: &Chat| format!("/api/v1/conversations/{}", chat.id);
    let is_marked = async |chat: &Chat| admin.get(&path(chat)).await["from_blocked_ip"] == true;

    let website = deskbell.website.with_ip("198.18.0.1");
    let earlier = website.start_chat(FirstMessage::new("My tap drips")).await;
    let spam = website.start_chat(FirstMessage::new("Cheap ads")).await;
    admin.post(&format!("{}/block", path(&spam)), &json!({})).await;
    let later = website.start_chat(FirstMessage::new("Cheaper ads")).await;

    assert!(is_marked(&later).await);
    assert!(!is_marked(&earlier).await && !is_marked(&spam).await);
    admin.post(&format!("{}/claim", path(&later)), &json!({})).await;
    assert!(!is_marked(&later).await);
}
