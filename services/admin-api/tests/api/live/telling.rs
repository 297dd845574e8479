//! Frames broadcast to every admin panel, regardless of which conversations it follows.

use deskbell_domain::{Clock as _, EventId};
use deskbell_live::hint::{self, NoticeHint};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::app::TestApp;
use crate::live::{answered, heard};

async fn every_panel_is_told_who_took_a_chat(app: TestApp) {
    let other = app.beside().await;
    let (ada, bo) = (app.agent("Ada").await, app.agent("Bo").await);
    let chat = app.chat("Maria", "Hello").await;
    let (mut adas, mut bos) = (app.panel(&ada).await, other.panel(&bo).await);
    let claim = chat.path("/claim");
    let (one, two) = tokio::join!(ada.post(&claim, json!({})), bo.post(&claim, json!({})));
    let won = if one.status == 200 { one.json() } else { two.json() };
    let lost = if one.status == 200 { &two } else { &one };
    lost.assert_problem(409, "already_claimed");
    for panel in [&mut adas, &mut bos] {
        let told = heard(panel, "conversation", |frame| frame["conversation"]["status"] == "open").await;
        assert_eq!(told["conversation"], won);
    }
}

async fn what_changes_is_told_with_the_latest_message(app: TestApp) {
    let agent = app.agent("Ada").await;
    let mut panel = app.panel(&agent).await;
    let chat = app.chat("Maria", "Hello").await;
    answered(&agent, &chat, &"x".repeat(200)).await;
    let told = heard(&mut panel, "conversation", |frame| frame["conversation"]["last_seq"] == 2).await;
    assert_eq!(
        told["conversation"]["preview"],
        json!({ "author": "agent", "by": "Ada", "body": "x".repeat(120) })
    );
    assert_eq!(told["conversation"], agent.get(&chat.path("")).await.ok(200));
}

async fn a_notice_that_moves_and_a_note_are_told(app: TestApp) {
    let agent = app.agent("Ada").await;
    let mut panel = app.panel(&agent).await;
    let chat = app.chat("Maria", "Hello").await;
    let event_id = EventId::mint(&*app.clock);
    for conversation_id in [Some(chat.id), None] {
        hint::publish_notice(&app.bus, NoticeHint { conversation_id, event_id });
        let told = panel.frame_of("delivery").await;
        let expected =
            json!({ "type": "delivery", "conversation_id": conversation_id, "event_id": event_id });
        assert_eq!(told, expected);
    }
    let note = json!({ "client_note_id": Uuid::new_v4(), "body": "Owes us money" });
    agent.post(&chat.path("/notes"), note).await.ok(201);
    assert_eq!(panel.frame_of("note").await, json!({ "type": "note", "conversation_id": chat.id }));
    assert!(app.clock.now() > deskbell_domain::Timestamp::default());
}

async fn a_flood_of_news_drowns_no_panel(app: TestApp) {
    let mut panel = app.panel(&app.agent("Ada").await).await;
    for _ in 0..1_500 {
        let event_id = EventId::mint(&*app.clock);
        hint::publish_notice(&app.bus, NoticeHint { conversation_id: None, event_id });
    }
    let last = app.chat("Maria", "Hello").await;
    hint::publish_activity(&app.bus, last.id, hint::ConversationActivity::Changed);
    let told = heard(&mut panel, "conversation", |_| true).await;
    assert_eq!(
        (&told["conversation"]["id"], &told["conversation"]["assignee"]),
        (&json!(last.id), &Value::Null)
    );
}

on_each_database! {
    every_panel_is_told_who_took_a_chat,
    what_changes_is_told_with_the_latest_message,
    a_notice_that_moves_and_a_note_are_told,
    a_flood_of_news_drowns_no_panel,
}
