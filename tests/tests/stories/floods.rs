//! Flooding clients cost the server little memory.

use std::fs;

use deskbell_e2e::{Chat, Deployment, Opening, Service, stories};
use deskbell_testkit::WebSocket;
use serde_json::json;

stories! {
    floods_of_frames_do_not_fill_the_memory,
}

/// Far less than any flood sends; actual growth is about 1 MiB.
const GROWTH_MAX_KIB: u64 = 16 * 1_024;

async fn floods_of_frames_do_not_fill_the_memory(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;
    let process = deskbell.process(Service::ChatApi).id();
    open(deskbell, &chat).await;
    let before = peak_memory_kib(process);

    // 40 oversized frames of 10 MB.
    let huge = "a".repeat(10 << 20);
    for _ in 0..40 {
        let mut window = open(deskbell, &chat).await;
        window.say_text(&huge).await;
        assert_eq!(window.end().await, Some(1009));
    }
    // Valid 60-byte frames from a client that never reads.
    let mut window = open(deskbell, &chat).await;
    let seen = json!({ "type": "seen", "seq": 0, "padding": "a".repeat(20) }).to_string();
    for _ in 0..1_000_000 {
        if !window.feed_text(&seen).await {
            break;
        }
    }
    // Each ping asks for a pong.
    let mut window = open(deskbell, &chat).await;
    while window.ping().await {}

    let grown = peak_memory_kib(process) - before;
    assert!(grown < GROWTH_MAX_KIB, "memory grew by {grown} KiB");
    assert_eq!(chat.write("Still there?").await.seq, 2);
}

pub(crate) async fn open(deskbell: &Deployment, chat: &Chat) -> WebSocket {
    let url = deskbell.url(Service::ChatApi).replacen("http", "ws", 1);
    let url = format!("{url}/api/v1/conversations/{}/live", chat.id);
    let mut window = WebSocket::connect(&url, &[]).await.expect("handshake succeeds");
    let hello = json!({ "type": "hello", "token": chat.token, "after_seq": 1, "epoch": null });
    assert!(window.say(&hello).await);
    window.frame_of("status").await;
    window
}

fn peak_memory_kib(process: u32) -> u64 {
    let status = fs::read_to_string(format!("/proc/{process}/status")).expect("process is running");
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.split_whitespace().next());
    peak.and_then(|kib| kib.parse().ok()).expect("the status has VmHWM")
}
