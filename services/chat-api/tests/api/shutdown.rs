use futures_util::future::join_all;

use crate::harness::{TestApp, message};

async fn messages_acknowledged_during_shutdown_are_stored_and_published(mut app: TestApp) {
    let requests: Vec<_> = (0..100).map(|_| message("Hello")).collect();
    let responses = join_all(requests.iter().map(async |request| {
        let response = app.try_start(request).await;
        app.begin_shutdown();
        response
    }))
    .await;
    let acknowledged = responses.iter().flatten().filter(|response| response.status == 201).count();
    assert!(acknowledged > 0, "{responses:?}");

    let events = app.stop_and_drain_events().await;
    let stored = app.conversation_count().await;
    assert!(stored >= acknowledged, "{stored} stored, {acknowledged} acknowledged");
    assert_eq!(events.len(), stored, "each conversation has exactly one event on the bus");
}

on_each_database!(messages_acknowledged_during_shutdown_are_stored_and_published);
