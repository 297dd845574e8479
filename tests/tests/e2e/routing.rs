//! Group routing through the real chat-api and notifier. `days/three_days.txt` covers rotations.

use deskbell_e2e::{Deployment, FirstMessage, MANAGER, OWNER, SOON, e2e_tests, eventually};
use serde_json::json;
use uuid::Uuid;

e2e_tests! {
    chat_is_routed_as_previewed_and_can_be_transferred,
}

async fn chat_is_routed_as_previewed_and_can_be_transferred(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let mia = json!({ "name": "Mia", "phone": MANAGER, "role": "manager", "verified": true });
    let mia = admin.post("/api/v1/notifications/recipients", &mia).await["id"].take();
    let owner = admin.recipients().await[0]["id"].take();
    let plumbers = Uuid::new_v4();
    let groups = json!([
        { "id": plumbers, "name": "Plumbers", "members": [owner] },
        { "id": Uuid::new_v4(), "name": "Electricians", "members": [mia], "words": ["socket"] },
    ]);
    admin.change_routing(|routing| routing["groups"] = groups).await;
    let preview = admin.post("/api/v1/routing/preview", &json!({ "message": "Two sockets, please" })).await;
    assert_eq!(
        (&preview["group"], &preview["steps"][0]["told"][0]["recipient"]["name"]),
        (&json!("Electricians"), &json!("Mia"))
    );

    // chat-api picks up new settings after a short delay.
    let chat = eventually("a chat is routed to the electricians", SOON, async || {
        let chat = deskbell
            .website
            .start_chat(FirstMessage::new("Two sockets, please").with_name("Maria Lopez"))
            .await;
        let details = admin.get(&format!("/api/v1/conversations/{}", chat.id)).await;
        (details["group_id"] != json!(plumbers)).then_some(chat)
    });
    let chat = chat.await;
    let without_link = |text: &str| text.rsplit_once(' ').expect("text ends with a link").0.to_owned();
    let previewed = preview["steps"][0]["told"][0]["text"].as_str().expect("preview has a text");
    assert_eq!(without_link(&deskbell.first_text(MANAGER).await.body), without_link(previewed));
    let skipped = admin.deliveries_for(&chat).await.into_iter().find(|row| row["reason"] == "not_in_turn");
    assert_eq!(skipped.expect("skipped recipient is logged")["recipient"]["id"], owner);

    deskbell.wait_until_settled().await;
    let before = deskbell.texts_to(OWNER).len();
    for _ in 0..2 {
        admin
            .post(&format!("/api/v1/conversations/{}/transfer", chat.id), &json!({ "group_id": plumbers }))
            .await;
    }
    deskbell.wait_until_settled().await;
    assert_eq!((deskbell.texts_to(OWNER).len(), deskbell.texts_to(MANAGER).len()), (before + 1, 1));
}
