//! Frames broadcast to every admin panel, regardless of which conversations it follows.

use deskbell_domain::{Clock as _, EventId};
use deskbell_live::hint::{self, NoticeHint};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::harness::TestApp;
use crate::live::{send_reply, wait_for_frame};

async fn claim_is_broadcast_across_instances(app: TestApp) {
    let other = app.second_instance().await;
    let ada = app.agent("Ada").await;
    let bo = app.agent("Bo").await;
    let chat = app.chat("Maria", "Hello").await;
    let mut ada_panel = app.connect_panel(&ada).await;
    let mut bo_panel = other.connect_panel(&bo).await;
    let claim = chat.path("/claim");
    let (one, two) = tokio::join!(ada.post(&claim, json!({})), bo.post(&claim, json!({})));
    let won = if one.status == 200 { one.json() } else { two.json() };
    let lost = if one.status == 200 { &two } else { &one };
    lost.assert_problem(409, "already_claimed");
    for panel in [&mut ada_panel, &mut bo_panel] {
        let received =
            wait_for_frame(panel, "conversation", |frame| frame["conversation"]["status"] == "open").await;
        assert_eq!(received["conversation"], won);
    }
}

async fn conversation_update_includes_latest_message(app: TestApp) {
    let agent = app.agent("Ada").await;
    let mut panel = app.connect_panel(&agent).await;
    let chat = app.chat("Maria", "Hello").await;
    send_reply(&agent, &chat, &"x".repeat(200)).await;
    let received =
        wait_for_frame(&mut panel, "conversation", |frame| frame["conversation"]["last_seq"] == 2).await;
    assert_eq!(
        received["conversation"]["preview"],
        json!({ "author": "agent", "by": "Ada", "body": "x".repeat(120) })
    );
    assert_eq!(received["conversation"], agent.get(&chat.path("")).await.ok(200));
}

async fn delivery_updates_and_notes_are_broadcast(app: TestApp) {
    let agent = app.agent("Ada").await;
    let mut panel = app.connect_panel(&agent).await;
    let chat = app.chat("Maria", "Hello").await;
    let event_id = EventId::mint(&*app.clock);
    for conversation_id in [Some(chat.id), None] {
        hint::publish_notice(&app.bus, NoticeHint { conversation_id, event_id });
        let received = panel.frame_of_type("delivery").await;
        let expected =
            json!({ "type": "delivery", "conversation_id": conversation_id, "event_id": event_id });
        assert_eq!(received, expected);
    }
    let note = json!({ "client_note_id": Uuid::new_v4(), "body": "Owes us money" });
    agent.post(&chat.path("/notes"), note).await.ok(201);
    assert_eq!(panel.frame_of_type("note").await, json!({ "type": "note", "conversation_id": chat.id }));
    assert!(app.clock.now() > deskbell_domain::Timestamp::default());
}

async fn hint_flood_does_not_disconnect_panel(app: TestApp) {
    let mut panel = app.connect_panel(&app.agent("Ada").await).await;
    for _ in 0..1_500 {
        let event_id = EventId::mint(&*app.clock);
        hint::publish_notice(&app.bus, NoticeHint { conversation_id: None, event_id });
    }
    let last = app.chat("Maria", "Hello").await;
    hint::publish_activity(&app.bus, last.id, hint::ConversationActivity::Changed);
    let received = wait_for_frame(&mut panel, "conversation", |_| true).await;
    assert_eq!(
        (&received["conversation"]["id"], &received["conversation"]["assignee"]),
        (&json!(last.id), &Value::Null)
    );
}

on_each_database! {
    claim_is_broadcast_across_instances,
    conversation_update_includes_latest_message,
    delivery_updates_and_notes_are_broadcast,
    hint_flood_does_not_disconnect_panel,
}
