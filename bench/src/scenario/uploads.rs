//! Effect of uploads on SMS latency: first one widget-sized photo per second, then ten clients uploading the
//! largest files allowed.

use std::cell::Cell;
use std::net::SocketAddr;
use std::rc::Rc;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use deskbell_testkit::photo;
use tokio::task::JoinSet;
use tokio::time::interval;

use super::sms_latency::measure;
use super::{Bench, Sample};
use crate::http_client::{Connection, post_json};
use crate::stack::{Stack, uuid};
use crate::twilio_stub::SmsSink;
use crate::{metrics, procfs};

const SENDERS: usize = 10;

pub(super) struct Upload {
    kind: &'static str,
    bytes: Vec<u8>,
    expected_status: u16,
}

impl Upload {
    /// A photo as the widget resizes it.
    pub(super) fn resized_photo() -> Self {
        Self { kind: "photo", bytes: photo(2_048, 1_536), expected_status: 201 }
    }
}

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let resized = Upload::resized_photo();
    let heavy = Rc::new(heavy());
    let sandbox = bench.servers.sandbox()?;
    let folder = tempfile::tempdir()?;
    let mut sink = SmsSink::listen().await?;
    stack.prepare(&sandbox).await?;
    let mut chat = stack.chat(&sandbox);
    chat.command.env("DESKBELL__FILES__STORE", folder.path());
    let server = chat.start().await?;
    let notifier = stack.notifier(&sandbox, sink.address).start().await?;

    let address = server.address;
    let rate = bench.options.rate;
    let mut last = 0;
    let request = stack.request(address);
    let mut measure_texts = async |seconds: u64| {
        let first = last;
        let count = seconds * rate;
        last += count;
        let latencies = measure(&mut sink, address, &request, first..last, rate).await?;
        ensure!(latencies.count() as u64 == count, "{} of {count} texts arrived", latencies.count());
        Ok(latencies)
    };

    measure_texts(2).await?;
    let baseline = measure_texts(bench.options.seconds).await?;

    let mut senders = JoinSet::new();
    senders.spawn_local(async move {
        let mut seconds = interval(Duration::from_secs(1));
        loop {
            seconds.tick().await;
            send(address, &resized).await?;
        }
    });
    let with_uploads = measure_texts(bench.options.seconds).await?;
    stop(&mut senders).await?;

    let completed = Rc::new(Cell::new(0_u32));
    let start = Instant::now();
    for first in 0..SENDERS {
        let heavy = Rc::clone(&heavy);
        let completed = Rc::clone(&completed);
        senders.spawn_local(async move {
            for file in heavy.iter().cycle().skip(first) {
                send(address, file).await?;
                completed.set(completed.get() + 1);
            }
            Ok(())
        });
    }
    let flooded = measure_texts(bench.options.seconds).await?;
    stop(&mut senders).await?;

    let samples = vec![
        (&metrics::PHOTO_P50_RATIO, with_uploads.quantile_ms(0.5) / baseline.quantile_ms(0.5)),
        (&metrics::PHOTO_P99_RATIO, with_uploads.quantile_ms(0.99) / baseline.quantile_ms(0.99)),
        (&metrics::FLOOD_P99, flooded.quantile_ms(0.99)),
        (&metrics::FLOOD_RATE, f64::from(completed.get()) * 60.0 / start.elapsed().as_secs_f64()),
        (&metrics::FLOOD_MEMORY, procfs::peak_memory(server.pid())? as f64 / 1_024.0),
    ];
    notifier.stop();
    server.stop();
    Ok(samples)
}

/// 24- and 12-megapixel photos, a 25 MB PDF, and a small JPEG that would decompress to 10 GB.
fn heavy() -> [Upload; 4] {
    let mut bomb = photo(16, 16);
    let frame =
        bomb.windows(4).position(|at| at == [0xff, 0xc0, 0, 17]).expect("JPEG should have a frame header");
    bomb[frame + 5..frame + 9].fill(0xea);
    [
        Upload { kind: "photo", bytes: photo(5_712, 4_284), expected_status: 201 },
        Upload { kind: "document", bytes: b"%PDF-".repeat(5_000_000), expected_status: 201 },
        Upload { kind: "photo", bytes: photo(4_032, 3_024), expected_status: 201 },
        Upload { kind: "photo", bytes: bomb, expected_status: 413 },
    ]
}

/// A sender only exits early on failure.
async fn stop(senders: &mut JoinSet<Result<()>>) -> Result<()> {
    let ended = senders.try_join_next();
    senders.shutdown().await;
    ended.unwrap_or(Ok(Ok(())))?
}

/// Starts a chat with one file.
pub(super) async fn send(server: SocketAddr, Upload { kind, bytes, expected_status }: &Upload) -> Result<()> {
    let mut connection = Connection::open(server).await?;

    let id = uuid(rand::random());
    let message =
        format!(r#"{{"client_message_id":"{id}","body":"","files":[{{"id":"{id}","kind":"{kind}"}}]}}"#);
    let created =
        connection.exchange(post_json("/api/v1/conversations", server, &message).as_bytes()).await?;
    let created: serde_json::Value = serde_json::from_slice(created.body)?;
    let [chat, token] =
        ["conversation_id", "visitor_token"].map(|name| created[name].as_str().unwrap_or_default());

    let head = format!(
        "PUT /api/v1/conversations/{chat}/files/{id} HTTP/1.1\r\nHost: {server}\r\nAuthorization: Bearer {token}\r\n\
         Content-Length: {}\r\n\r\n",
        bytes.len()
    );
    connection.send_head(head.as_bytes()).await?;
    let response = connection.exchange(bytes).await?;
    ensure!(response.status == *expected_status, "{kind} upload returned {}", response.head);
    Ok(())
}
