//! Flooding clients cost the server little memory.

use std::fs;

use deskbell_e2e::{Chat, Deployment, FirstMessage, Service, e2e_tests};
use deskbell_testkit::WebSocket;
use serde_json::json;

e2e_tests! {
    frame_floods_use_bounded_memory,
}

/// Far less than any flood sends; actual growth is about 1 MiB.
const GROWTH_MAX_KIB: u64 = 16 * 1_024;

async fn frame_floods_use_bounded_memory(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    let process = deskbell.process(Service::ChatApi).id();
    open_socket(deskbell, &chat).await;
    let before = peak_memory_kib(process);

    // 40 oversized frames of 10 MB.
    let huge = "a".repeat(10 << 20);
    for _ in 0..40 {
        let mut socket = open_socket(deskbell, &chat).await;
        socket.send_text(&huge).await;
        assert_eq!(socket.wait_for_close().await, Some(1009));
    }
    // Valid 60-byte frames from a client that never reads.
    let mut socket = open_socket(deskbell, &chat).await;
    let seen = json!({ "type": "seen", "seq": 0, "padding": "a".repeat(20) }).to_string();
    for _ in 0..1_000_000 {
        if !socket.feed_text(&seen).await {
            break;
        }
    }
    // Each ping asks for a pong.
    let mut socket = open_socket(deskbell, &chat).await;
    while socket.ping().await {}

    let growth = peak_memory_kib(process) - before;
    assert!(growth < GROWTH_MAX_KIB, "memory grew by {growth} KiB");
    assert_eq!(chat.send("Still there?").await.seq, 2);
}

pub(crate) async fn open_socket(deskbell: &Deployment, chat: &Chat) -> WebSocket {
    let url = deskbell.url(Service::ChatApi).replacen("http", "ws", 1);
    let url = format!("{url}/api/v1/conversations/{}/live", chat.id);
    let mut socket = WebSocket::connect(&url, &[]).await.expect("handshake succeeds");
    let hello = json!({ "type": "hello", "token": chat.token, "after_seq": 1, "epoch": null });
    assert!(socket.send_json(&hello).await);
    socket.frame_of_type("status").await;
    socket
}

fn peak_memory_kib(process: u32) -> u64 {
    let status = fs::read_to_string(format!("/proc/{process}/status")).expect("process is running");
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.split_whitespace().next());
    peak.and_then(|kib| kib.parse().ok()).expect("the status has VmHWM")
}
