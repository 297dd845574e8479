//! The cost of a bare WebSocket: the services' implementation against `actix-ws`.

use std::net::SocketAddr;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use deskbell_testkit::workspace_binary;
use tokio::time::sleep;

use super::{Bench, Sample};
use crate::connection_holder::ConnectionHolder;
use crate::latency_stats::Latencies;
use crate::metrics;
use crate::procfs::anonymous_memory;
use crate::stack::{ReadinessProbe, ServiceSpec, free_address};
use crate::websocket::Socket;
use crate::widget_client::Handshake;

const PATH: &str = "/";
/// Long enough for either server to finish setting up its sockets.
const SETTLE: Duration = Duration::from_secs(3);
/// Clients run one after another, because each is limited to a burst of 100 frames.
const CLIENTS: usize = 500;
const FRAMES_PER_CLIENT: usize = 90;

#[derive(Debug)]
struct Cost {
    /// Memory of an idle socket, in KiB.
    idle: f64,
    echoes: Latencies,
}

pub(super) async fn run(bench: &Bench) -> Result<Vec<Sample>> {
    let ours = measure(bench, &[]).await?;
    let library = measure(bench, &["--actix-ws"]).await?;
    let ratio = |quantile| ours.echoes.quantile_ms(quantile) / library.echoes.quantile_ms(quantile);
    Ok(vec![
        (&metrics::SOCKET_MEMORY, ours.idle),
        (&metrics::SOCKET_MEMORY_RATIO, ours.idle / library.idle),
        (&metrics::ECHO_P50, ours.echoes.quantile_ms(0.50) * 1000.0),
        (&metrics::ECHO_P50_RATIO, ratio(0.50)),
        (&metrics::ECHO_P99_RATIO, ratio(0.99)),
    ])
}

async fn measure(bench: &Bench, arguments: &[&str]) -> Result<Cost> {
    let address = free_address();
    let mut command = Command::new(workspace_binary("websocket-echo"));
    command.arg(address.to_string()).args(arguments);
    let launch = ServiceSpec {
        command,
        name: "websocket-echo",
        address,
        liveness_path: "/healthz",
        ready: ReadinessProbe::Http("/healthz"),
    };
    let server = launch.start().await?;

    let before = anonymous_memory(server.pid())?;
    let count = usize::try_from(bench.options.windows)?;
    let holder =
        ConnectionHolder::open(address, vec![Handshake::Bare { path: PATH.to_owned() }; count]).await?;
    sleep(SETTLE).await;
    let growth = anonymous_memory(server.pid())?.saturating_sub(before);
    let held = holder.close().await?;
    ensure!(held == count, "{held} of {count} sockets stayed open:\n{}", server.log());

    let echoes = measure_echoes(address).await?;
    server.stop();
    Ok(Cost { idle: f64::from(u32::try_from(growth)?) / f64::from(u32::try_from(count)?), echoes })
}

async fn measure_echoes(address: SocketAddr) -> Result<Latencies> {
    let mut echoes = Latencies::default();
    for _ in 0..CLIENTS {
        let mut socket = Socket::open(address, PATH).await?;
        for _ in 0..FRAMES_PER_CLIENT {
            let start = Instant::now();
            socket.send_text("Is anybody there?").await?;
            socket.receive().await?;
            echoes.record(start.elapsed());
        }
    }
    Ok(echoes)
}
