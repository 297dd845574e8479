//! Group routing through the real chat-api and notifier. `days/three_days.txt` covers rotations.

use deskbell_e2e::{Deployment, MANAGER, OWNER, Opening, SOON, eventually, stories};
use serde_json::json;
use uuid::Uuid;

stories! {
    a_chat_reaches_its_group_as_rehearsed_and_can_be_passed_on,
}

async fn a_chat_reaches_its_group_as_rehearsed_and_can_be_passed_on(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let mia = json!({ "name": "Mia", "phone": MANAGER, "role": "manager", "verified": true });
    let mia = admin.post("/api/v1/notifications/recipients", &mia).await["id"].take();
    let (owner, plumbers) = (admin.recipients().await[0]["id"].take(), Uuid::new_v4());
    let groups = json!([
        { "id": plumbers, "name": "Plumbers", "members": [owner] },
        { "id": Uuid::new_v4(), "name": "Electricians", "members": [mia], "words": ["socket"] },
    ]);
    admin.change_routing(|routing| routing["groups"] = groups).await;
    let rehearsal =
        admin.post("/api/v1/routing/rehearse", &json!({ "message": "Two sockets, please" })).await;
    assert_eq!(
        (&rehearsal["group"], &rehearsal["steps"][0]["told"][0]["recipient"]["name"]),
        (&json!("Electricians"), &json!("Mia"))
    );

    // chat-api picks up new settings after a short delay.
    let chat = eventually("a chat is routed to the electricians", SOON, async || {
        let chat = deskbell.website.begin(Opening::saying("Two sockets, please").by("Maria Lopez")).await;
        let shown = admin.get(&format!("/api/v1/conversations/{}", chat.id)).await;
        (shown["group_id"] != json!(plumbers)).then_some(chat)
    });
    let chat = chat.await;
    let without_link = |text: &str| text.rsplit_once(' ').expect("text ends with a link").0.to_owned();
    let rehearsed = rehearsal["steps"][0]["told"][0]["text"].as_str().expect("preview has a text");
    assert_eq!(without_link(&deskbell.first_text(MANAGER).await.body), without_link(rehearsed));
    let passed_over = admin.deliveries_of(&chat).await.into_iter().find(|row| row["reason"] == "not_in_turn");
    assert_eq!(passed_over.expect("skipped recipient is logged")["recipient"]["id"], owner);

    deskbell.settled().await;
    let before = deskbell.phone(OWNER).len();
    for _ in 0..2 {
        admin
            .post(&format!("/api/v1/conversations/{}/pass-on", chat.id), &json!({ "group_id": plumbers }))
            .await;
    }
    deskbell.settled().await;
    assert_eq!((deskbell.phone(OWNER).len(), deskbell.phone(MANAGER).len()), (before + 1, 1));
}
