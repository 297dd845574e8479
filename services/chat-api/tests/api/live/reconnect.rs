//! Reconnecting, and recovery from lost hints.

use deskbell_live::hint::{self, ConversationActivity};
use deskbell_testkit::in_process_service::Database;
use std::sync::Arc;
use uuid::Uuid;

use crate::harness::{TestApp, message};
use crate::live::{collect_seqs, hello, send_frame};

async fn reconnect_delivers_missed_messages_once(app: TestApp) {
    let chat = app.start_chat(&message("One")).await;
    let mut widget = app.connect_widget(&chat, 0).await;
    assert_eq!(collect_seqs(&mut widget, 1).await, [1]);
    drop(widget);
    for _ in 0..120 {
        app.reply(&chat, "While you were away").await;
    }
    let mut widget = app.connect_widget(&chat, 1).await;
    assert_eq!(collect_seqs(&mut widget, 121).await, (2..=121).collect::<Vec<_>>());
    widget.send_json(&send_frame(&Uuid::new_v4().to_string(), "Back")).await;
    assert_eq!(collect_seqs(&mut widget, 122).await, [122]);
}

async fn messages_with_lost_hints_arrive_with_next_message(app: TestApp) {
    let chat = app.start_chat(&message("One")).await;
    let mut widget = app.connect_widget(&chat, 1).await;
    for _ in 0..3 {
        app.reply(&chat, "Nobody heard").await;
    }
    widget.send_json(&send_frame(&Uuid::new_v4().to_string(), "Hello?")).await;
    assert_eq!(collect_seqs(&mut widget, 5).await, [2, 3, 4, 5]);
    // Hints for a nonexistent message and malformed hints are ignored.
    hint::publish_activity(&app.bus, chat.id.parse().unwrap(), ConversationActivity::Message { seq: 99 });
    app.bus.send_hint(deskbell_bus::Hint { topic: "conversation".to_owned(), body: "{}".into() });
    let reply = app.reply(&chat, "Here").await;
    hint::publish_activity(&app.bus, reply.conversation_id, ConversationActivity::Message { seq: reply.seq });
    assert_eq!(collect_seqs(&mut widget, 6).await, [6]);
}

async fn fast_polling_app(database: Arc<Database>) -> TestApp {
    TestApp::with(database, &[("DESKBELL__CHAT_API__LIVE_LOOK_INTERVAL_MS", "50")]).await
}

#[tokio::test]
async fn polling_delivers_messages_without_hints() {
    let app = fast_polling_app(Database::sqlite()).await;
    let chat = app.start_chat(&message("One")).await;
    let mut widget = app.connect_widget(&chat, 1).await;
    for seq in 2..5 {
        app.reply(&chat, "Nobody was told").await;
        assert_eq!(collect_seqs(&mut widget, seq).await, [seq]);
    }
}

#[tokio::test]
async fn database_restore_forces_widgets_to_resync() {
    let app = fast_polling_app(Database::sqlite()).await;
    let chat = app.start_chat(&message("One")).await;
    let mut widget = app.connect_socket(&chat).await;
    widget.send_json(&hello(&chat, 1)).await;
    let old_epoch = widget.frame().await["epoch"].as_str().unwrap().to_owned();
    app.execute("UPDATE settings SET value = '{\"epoch\": \"another\"}' WHERE section = 'epoch'").await;
    assert_eq!(widget.wait_for_close().await, Some(1012));
    let mut widget = app.connect_socket(&chat).await;
    let mut stale_hello = hello(&chat, 1);
    stale_hello["epoch"] = old_epoch.into();
    widget.send_json(&stale_hello).await;
    assert_eq!(widget.frame().await["epoch"], "another");
    assert_eq!(collect_seqs(&mut widget, 1).await, [1]);
}

#[tokio::test]
async fn deleting_chat_closes_its_sockets() {
    let app = fast_polling_app(Database::sqlite()).await;
    let chat = app.start_chat(&message("One")).await;
    let mut widget = app.connect_widget(&chat, 1).await;
    app.execute("DELETE FROM conversations").await;
    assert_eq!(widget.wait_for_close().await, Some(4401));
}

on_each_database!(reconnect_delivers_missed_messages_once, messages_with_lost_hints_arrive_with_next_message,);
