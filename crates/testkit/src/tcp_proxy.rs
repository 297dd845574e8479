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
    state: watch::Sender<ProxyState>,
}

#[derive(Clone, Copy, Debug, Default)]
struct ProxyState {
    is_paused: bool,
    /// Client-to-server rate limit, per connection.
    kbit_per_s: Option<u32>,
    breaks_after: Option<usize>,
    /// Total across all clients.
    bytes_sent: usize,
}

impl TcpProxy {
    pub async fn start(url: &str) -> Self {
        let mut url = Url::parse(url).expect("invalid URL");
        let server = url.socket_addrs(|| None).expect("URL should have a host and port")[0];
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("failed to bind a port");
        url.set_port(listener.local_addr().ok().map(|address| address.port()))
            .expect("URL should have a host");
        let state = watch::Sender::default();
        let shared = state.clone();
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let state = shared.clone();
                tokio::spawn(async move { connect(client, TcpStream::connect(server).await?, &state).await });
            }
        });
        Self { url: String::from(url).trim_end_matches('/').to_owned(), state }
    }

    /// The server's URL through the proxy.
    pub fn url(&self) -> String {
        self.url.clone()
    }

    /// Stops forwarding data, but keeps accepting connections.
    pub fn pause(&self) {
        self.state.send_modify(|state| state.is_paused = true);
    }

    /// Also delivers the data held during the pause.
    pub fn resume(&self) {
        self.state.send_modify(|state| state.is_paused = false);
    }

    /// Limits client-to-server bandwidth.
    pub fn throttle(&self, kbit_per_s: u32) {
        self.state.send_modify(|state| state.kbit_per_s = Some(kbit_per_s));
    }

    /// Drops the next connection whose client sends more than `bytes`.
    pub fn break_after(&self, bytes: usize) {
        self.state.send_modify(|state| state.breaks_after = Some(bytes));
    }

    /// Total bytes forwarded from clients.
    pub fn bytes_sent(&self) -> usize {
        self.state.borrow().bytes_sent
    }
}

async fn connect(client: TcpStream, server: TcpStream, state: &watch::Sender<ProxyState>) -> io::Result<()> {
    let (from_client, to_client) = client.into_split();
    let (from_server, to_server) = server.into_split();
    tokio::select! {
        result = forward(from_client, to_server, state, true) => result,
        result = forward(from_server, to_client, state, false) => result,
    }
}

async fn forward(
    mut from: OwnedReadHalf,
    mut to: OwnedWriteHalf,
    state: &watch::Sender<ProxyState>,
    is_upload: bool,
) -> io::Result<()> {
    let mut buffer = vec![0; 4 * 1024];
    let mut forwarded = 0;
    let mut changes = state.subscribe();

    loop {
        let read = from.read(&mut buffer).await?;
        let current = *changes.wait_for(|state| !state.is_paused).await.map_err(io::Error::other)?;

        forwarded += read;
        let breaks = is_upload && current.breaks_after.is_some_and(|bytes| forwarded > bytes);
        if breaks {
            state.send_modify(|state| state.breaks_after = None);
        }
        if read == 0 || breaks {
            return Ok(());
        }

        if is_upload && let Some(rate) = current.kbit_per_s {
            tokio::time::sleep(Duration::from_millis(read as u64 * 8) / rate).await;
        }
        to.write_all(&buffer[..read]).await?;
        state.send_modify(|state| state.bytes_sent += if is_upload { read } else { 0 });
    }
}
