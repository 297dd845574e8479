//! The cost of a bare WebSocket: the services' implementation against `actix-ws`.

use std::net::SocketAddr;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use deskbell_testkit::workspace_binary;
use tokio::time::sleep;

use super::{Bench, Sample};
use crate::figures;
use crate::holder::Holder;
use crate::proc::anonymous_memory;
use crate::socket::Socket;
use crate::stack::{Launch, Ready, free_address};
use crate::timing::Latencies;
use crate::window::Opening;

const PATH: &str = "/";
/// Long enough for either server to finish setting up its sockets.
const SETTLE: Duration = Duration::from_secs(3);
/// Clients run one after another, because each is limited to a burst of 100 frames.
const SPEAKERS: usize = 500;
const TEXTS: usize = 90;

#[derive(Debug)]
struct Cost {
    /// Memory of an idle socket, in KiB.
    idle: f64,
    echoes: Latencies,
}

pub(super) async fn run(bench: &Bench) -> Result<Vec<Sample>> {
    let ours = measure(bench, &[]).await?;
    let library = measure(bench, &["--actix-ws"]).await?;
    let slower = |share| ours.echoes.quantile_ms(share) / library.echoes.quantile_ms(share);
    Ok(vec![
        (&figures::SOCKET_MEMORY, ours.idle),
        (&figures::SOCKET_MEMORY_RATIO, ours.idle / library.idle),
        (&figures::ECHO_P50, ours.echoes.quantile_ms(0.50) * 1000.0),
        (&figures::ECHO_P50_RATIO, slower(0.50)),
        (&figures::ECHO_P99_RATIO, slower(0.99)),
    ])
}

async fn measure(bench: &Bench, arguments: &[&str]) -> Result<Cost> {
    let address = free_address();
    let mut command = Command::new(workspace_binary("websocket-echo"));
    command.arg(address.to_string()).args(arguments);
    let launch = Launch {
        command,
        name: "websocket-echo",
        address,
        alive: "/healthz",
        ready: Ready::Answers("/healthz"),
    };
    let server = launch.start().await?;
    let before = anonymous_memory(server.pid())?;
    let count = usize::try_from(bench.options.windows)?;
    let holder = Holder::open(address, vec![Opening::Bare { path: PATH.to_owned() }; count]).await?;
    sleep(SETTLE).await;
    let grown = anonymous_memory(server.pid())?.saturating_sub(before);
    let held = holder.close().await?;
    ensure!(held == count, "{held} of {count} sockets stayed open:\n{}", server.log());
    let echoes = speak(address).await?;
    server.stop();
    Ok(Cost { idle: f64::from(u32::try_from(grown)?) / f64::from(u32::try_from(count)?), echoes })
}

async fn speak(address: SocketAddr) -> Result<Latencies> {
    let mut echoes = Latencies::default();
    for _ in 0..SPEAKERS {
        let mut socket = Socket::open(address, PATH).await?;
        for _ in 0..TEXTS {
            let start = Instant::now();
            socket.say("Is anybody there?").await?;
            socket.receive().await?;
            echoes.record(start.elapsed());
        }
    }
    Ok(echoes)
}
