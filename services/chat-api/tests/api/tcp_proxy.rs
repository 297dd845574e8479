//! A TCP proxy that can be paused to simulate a hung server: nothing arrives and nothing is refused.

use std::io;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use url::Url;

pub(crate) struct TcpProxy {
    url: String,
    running: watch::Sender<bool>,
}

impl TcpProxy {
    pub(crate) async fn to(url: &str) -> Self {
        let mut url = Url::parse(url).unwrap();
        let server = (url.host_str().unwrap().to_owned(), url.port().unwrap());
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        url.set_port(Some(listener.local_addr().unwrap().port())).unwrap();
        let (running, state) = watch::channel(true);
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let (server, state) = (server.clone(), state.clone());
                tokio::spawn(async move { connect(client, server, state).await });
            }
        });
        Self { url: url.into(), running }
    }

    /// The server's URL through the proxy.
    pub(crate) fn url(&self) -> String {
        self.url.clone()
    }

    pub(crate) fn pause(&self) {
        self.running.send_replace(false);
    }

    /// Also delivers the data held during the pause.
    pub(crate) fn resume(&self) {
        self.running.send_replace(true);
    }
}

async fn connect(client: TcpStream, server: (String, u16), state: watch::Receiver<bool>) -> io::Result<()> {
    let (from_client, to_client) = client.into_split();
    let (from_server, to_server) = TcpStream::connect(server).await?.into_split();
    tokio::select! {
        ended = carry(from_client, to_server, state.clone()) => ended,
        ended = carry(from_server, to_client, state) => ended,
    }
}

async fn carry(
    mut from: OwnedReadHalf,
    mut to: OwnedWriteHalf,
    mut state: watch::Receiver<bool>,
) -> io::Result<()> {
    let mut buffer = vec![0; 16 * 1024];
    loop {
        let read = from.read(&mut buffer).await?;
        if read == 0 || state.wait_for(|running| *running).await.is_err() {
            return Ok(());
        }
        to.write_all(&buffer[..read]).await?;
    }
}
