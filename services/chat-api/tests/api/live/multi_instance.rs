//! Two instances of the service sharing a database and a bus.

use deskbell_bus::{Bus, BusSettings};
use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::shared_servers;
use uuid::Uuid;

use crate::harness::{TestApp, message};
use crate::live::{collect_seqs, hello, send_frame};

async fn messages_reach_other_instance(app: TestApp) {
    let other = app.start_peer().await;
    let chat = app.start_chat(&message("One")).await;
    let mut local = app.connect_widget(&chat, 1).await;
    let mut remote = other.connect_widget(&chat, 1).await;
    for seq in (2..20).step_by(2) {
        local.send_json(&send_frame(&Uuid::new_v4().to_string(), "From here")).await;
        assert_eq!(collect_seqs(&mut remote, seq).await, [seq]);
        remote.send_json(&send_frame(&Uuid::new_v4().to_string(), "From there")).await;
        assert_eq!(collect_seqs(&mut local, seq + 1).await, [seq, seq + 1]);
        assert_eq!(collect_seqs(&mut remote, seq + 1).await, [seq + 1]);
    }
}

async fn message_order_is_consistent_across_instances(app: TestApp) {
    const MESSAGES_PER_WIDGET: usize = 20;
    let other = app.start_peer().await;
    let chat = app.start_chat(&message("One")).await;
    let mut widgets = Vec::new();
    for _ in 0..3 {
        widgets.push(app.connect_widget(&chat, 1).await);
        widgets.push(other.connect_widget(&chat, 1).await);
    }
    let last = 1 + i64::try_from(widgets.len() * MESSAGES_PER_WIDGET).unwrap();
    let seen = futures_util::future::join_all(widgets.iter_mut().map(async |widget| {
        for _ in 0..MESSAGES_PER_WIDGET {
            widget.send_json(&send_frame(&Uuid::new_v4().to_string(), "Another")).await;
        }
        collect_seqs(widget, last).await
    }));
    for seqs in seen.await {
        assert_eq!(seqs, (2..=last).collect::<Vec<_>>());
    }
}

async fn widget_resumes_on_other_instance_after_shutdown(app: TestApp) {
    let other = app.start_peer().await;
    let chat = app.start_chat(&message("One")).await;
    let mut widget = other.connect_widget(&chat, 1).await;
    widget.send_json(&send_frame(&Uuid::new_v4().to_string(), "Two")).await;
    assert_eq!(collect_seqs(&mut widget, 2).await, [2]);
    drop(other);
    assert_eq!(widget.wait_for_close().await, Some(1012));
    app.send(&chat, &message("Three")).await;
    let mut widget = app.connect_socket(&chat).await;
    widget.send_json(&hello(&chat, 2)).await;
    assert_eq!(collect_seqs(&mut widget, 3).await, [3]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn message_order_is_consistent_over_rabbitmq() {
    let vhost = tokio::task::spawn_blocking(shared_servers::vhost).await.unwrap();
    let bus = Bus::open(&BusSettings::new(vhost.url(), "test")).unwrap();
    bus.wait_connected().await;
    let app = TestApp::on_bus(Database::postgres().await, bus).await;
    message_order_is_consistent_across_instances(app).await;
}

on_each_database!(
    messages_reach_other_instance,
    message_order_is_consistent_across_instances,
    widget_resumes_on_other_instance_after_shutdown,
);
