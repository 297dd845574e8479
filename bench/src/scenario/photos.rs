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

use super::sms::time;
use super::{Bench, Sample};
use crate::http::{Connection, post_json};
use crate::sink::Sink;
use crate::stack::{Stack, uuid};
use crate::{figures, proc};

const SENDERS: usize = 10;

struct File {
    kind: &'static str,
    bytes: Vec<u8>,
    answered_by: u16,
}

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let (shrunk, heavy) =
        (File { kind: "photo", bytes: photo(2_048, 1_536), answered_by: 201 }, Rc::new(heavy()));
    let (site, folder, mut sink) = (bench.servers.site()?, tempfile::tempdir()?, Sink::listen().await?);
    stack.prepare_site(&site).await?;
    let mut chat = stack.chat(&site);
    chat.command
        .env("DESKBELL__FILES__STORE", folder.path())
        .env("DESKBELL__CHAT_API__FILES_PER_IP_PER_HOUR", "0")
        .env("DESKBELL__CHAT_API__FILE_MB_PER_IP_PER_DAY", "0");
    let (server, notifier) = (chat.start().await?, stack.notifier(&site, sink.address).start().await?);
    let (address, rate, mut last) = (server.address, bench.options.rate, 0);
    let request = stack.request(address);
    let mut texts = async |seconds: u64| {
        let (first, count) = (last, seconds * rate);
        last += count;
        let came = time(&mut sink, &server, &request, first..last, rate).await?;
        ensure!(came.count() as u64 == count, "{} of {count} texts arrived", came.count());
        Ok(came)
    };

    texts(2).await?;
    let alone = texts(bench.options.seconds).await?;
    let mut senders = JoinSet::new();
    senders.spawn_local(async move {
        let mut seconds = interval(Duration::from_secs(1));
        loop {
            seconds.tick().await;
            send(address, &shrunk).await?;
        }
    });
    let beside = texts(bench.options.seconds).await?;
    stop(&mut senders).await?;

    let (answered, began) = (Rc::new(Cell::new(0_u32)), Instant::now());
    for first in 0..SENDERS {
        let (heavy, answered) = (Rc::clone(&heavy), Rc::clone(&answered));
        senders.spawn_local(async move {
            for file in heavy.iter().cycle().skip(first) {
                send(address, file).await?;
                answered.set(answered.get() + 1);
            }
            Ok(())
        });
    }
    let flooded = texts(bench.options.seconds).await?;
    stop(&mut senders).await?;
    let samples = vec![
        (&figures::PHOTO_P50_RATIO, beside.quantile_ms(0.5) / alone.quantile_ms(0.5)),
        (&figures::PHOTO_P99_RATIO, beside.quantile_ms(0.99) / alone.quantile_ms(0.99)),
        (&figures::FLOOD_P99, flooded.quantile_ms(0.99)),
        (&figures::FLOOD_RATE, f64::from(answered.get()) * 60.0 / began.elapsed().as_secs_f64()),
        (&figures::FLOOD_MEMORY, proc::peak_memory(server.pid())? as f64 / 1_024.0),
    ];
    notifier.stop();
    server.stop();
    Ok(samples)
}

/// 24- and 12-megapixel photos, a 25 MB PDF, and a small JPEG that would decompress to 10 GB.
fn heavy() -> [File; 4] {
    let mut bomb = photo(16, 16);
    let frame =
        bomb.windows(4).position(|at| at == [0xff, 0xc0, 0, 17]).expect("JPEG should have a frame header");
    bomb[frame + 5..frame + 9].fill(0xea);
    [
        File { kind: "photo", bytes: photo(5_712, 4_284), answered_by: 201 },
        File { kind: "document", bytes: b"%PDF-".repeat(5_000_000), answered_by: 201 },
        File { kind: "photo", bytes: photo(4_032, 3_024), answered_by: 201 },
        File { kind: "photo", bytes: bomb, answered_by: 413 },
    ]
}

/// A sender only exits early on failure.
async fn stop(senders: &mut JoinSet<Result<()>>) -> Result<()> {
    let ended = senders.try_join_next();
    senders.shutdown().await;
    ended.unwrap_or(Ok(Ok(())))?
}

async fn send(server: SocketAddr, File { kind, bytes, answered_by }: &File) -> Result<()> {
    let (mut connection, id) = (Connection::open(server).await?, uuid(rand::random()));
    let message =
        format!(r#"{{"client_message_id":"{id}","body":"","files":[{{"id":"{id}","kind":"{kind}"}}]}}"#);
    let begun = connection.exchange(post_json("/api/v1/conversations", server, &message).as_bytes()).await?;
    let begun: serde_json::Value = serde_json::from_slice(begun.body)?;
    let [chat, token] =
        ["conversation_id", "visitor_token"].map(|name| begun[name].as_str().unwrap_or_default());
    let head = format!(
        "PUT /api/v1/conversations/{chat}/files/{id} HTTP/1.1\r\nHost: {server}\r\nAuthorization: Bearer {token}\r\n\
         Content-Length: {}\r\n\r\n",
        bytes.len()
    );
    connection.begin(head.as_bytes()).await?;
    let answer = connection.exchange(bytes).await?;
    ensure!(answer.status == *answered_by, "{kind} upload returned {}", answer.head);
    Ok(())
}
