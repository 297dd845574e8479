//! A TCP proxy that can pause, throttle, or drop connections midstream.

use std::io;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use url::Url;

#[derive(Debug)]
pub struct TcpProxy {
    url: String,
    line: watch::Sender<Line>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Line {
    is_paused: bool,
    /// Client-to-server rate limit, per connection.
    kbit_per_s: Option<u32>,
    breaks_after: Option<usize>,
    /// Total across all clients.
    sent: usize,
}

impl TcpProxy {
    pub async fn to(url: &str) -> Self {
        let mut url = Url::parse(url).expect("invalid URL");
        let server = url.socket_addrs(|| None).expect("URL should have a host and port")[0];
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("failed to bind a port");
        url.set_port(listener.local_addr().ok().map(|address| address.port()))
            .expect("URL should have a host");
        let line = watch::Sender::default();
        let shared = line.clone();
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let line = shared.clone();
                tokio::spawn(async move { connect(client, TcpStream::connect(server).await?, &line).await });
            }
        });
        Self { url: String::from(url).trim_end_matches('/').to_owned(), line }
    }

    /// The server's URL through the proxy.
    pub fn url(&self) -> String {
        self.url.clone()
    }

    /// Stops forwarding data, but keeps accepting connections.
    pub fn pause(&self) {
        self.line.send_modify(|line| line.is_paused = true);
    }

    /// Also delivers the data held during the pause.
    pub fn resume(&self) {
        self.line.send_modify(|line| line.is_paused = false);
    }

    /// Limits client-to-server bandwidth.
    pub fn slow_to(&self, kbit_per_s: u32) {
        self.line.send_modify(|line| line.kbit_per_s = Some(kbit_per_s));
    }

    /// Drops the next connection whose client sends more than `bytes`.
    pub fn break_after(&self, bytes: usize) {
        self.line.send_modify(|line| line.breaks_after = Some(bytes));
    }

    /// Total bytes forwarded from clients.
    pub fn sent(&self) -> usize {
        self.line.borrow().sent
    }
}

async fn connect(client: TcpStream, server: TcpStream, line: &watch::Sender<Line>) -> io::Result<()> {
    let ((from_client, to_client), (from_server, to_server)) = (client.into_split(), server.into_split());
    tokio::select! {
        ended = carry(from_client, to_server, line, true) => ended,
        ended = carry(from_server, to_client, line, false) => ended,
    }
}

async fn carry(
    mut from: OwnedReadHalf,
    mut to: OwnedWriteHalf,
    line: &watch::Sender<Line>,
    is_sent: bool,
) -> io::Result<()> {
    let (mut buffer, mut carried, mut changes) = (vec![0; 4 * 1024], 0, line.subscribe());
    loop {
        let read = from.read(&mut buffer).await?;
        let now = *changes.wait_for(|line| !line.is_paused).await.map_err(io::Error::other)?;
        carried += read;
        let breaks = is_sent && now.breaks_after.is_some_and(|bytes| carried > bytes);
        if breaks {
            line.send_modify(|line| line.breaks_after = None);
        }
        if read == 0 || breaks {
            return Ok(());
        }
        if let Some(rate) = now.kbit_per_s.filter(|_| is_sent) {
            tokio::time::sleep(Duration::from_millis(read as u64 * 8) / rate).await;
        }
        to.write_all(&buffer[..read]).await?;
        line.send_modify(|line| line.sent += if is_sent { read } else { 0 });
    }
}
