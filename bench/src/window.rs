//! A widget's WebSocket connection, speaking either stack's protocol.

use std::net::SocketAddr;

use anyhow::{Result, ensure};
use serde::{Deserialize, Serialize};

use crate::socket::Socket;

/// Prefix of the last frame in Deskbell's handshake.
const STATUS: &str = r#"{"type":"status""#;
const ACK: &str = r#"{"type":"ack""#;
/// Packet prefixes of Engine.IO 4 and Socket.IO 5.
const OPEN_PACKET: &str = "0";
const PING_PACKET: &str = "2";
const PONG_PACKET: &str = "3";
const CONNECT_PACKET: &str = "40";
const ACK_PACKET: &str = "43";
const SOCKET_IO_PATH: &str = "/socket.io/?EIO=4&transport=websocket";

#[derive(Debug, Clone, Serialize, Deserialize)]
pub enum Opening {
    /// The client sends `hello` and receives missed messages and the status.
    Deskbell { path: String, hello: String },
    /// No handshake after the upgrade.
    Bare { path: String },
    /// The server sends an open packet, and the client connects with `auth` as JSON.
    SocketIo { auth: String },
}

#[derive(Debug)]
pub struct Window(Socket);

impl Window {
    /// Waits until the server has accepted the connection.
    pub async fn open(address: SocketAddr, opening: &Opening) -> Result<Self> {
        match opening {
            Opening::Deskbell { path, hello } => {
                let mut window = Self(Socket::open(address, path).await?);
                window.say(hello).await?;
                while !window.receive().await?.starts_with(STATUS) {}
                Ok(window)
            }
            Opening::Bare { path } => Ok(Self(Socket::open(address, path).await?)),
            Opening::SocketIo { auth } => {
                let mut window = Self(Socket::open(address, SOCKET_IO_PATH).await?);
                ensure!(window.receive().await?.starts_with(OPEN_PACKET), "no open packet");
                window.say(&format!("{CONNECT_PACKET}{auth}")).await?;
                ensure!(window.receive().await?.starts_with(CONNECT_PACKET), "connection rejected");
                Ok(window)
            }
        }
    }

    pub async fn say(&mut self, text: &str) -> Result<()> {
        self.0.say(text).await
    }

    /// Responds to Engine.IO pings and skips them.
    pub async fn receive(&mut self) -> Result<String> {
        loop {
            let text = self.0.receive().await?;
            if text != PING_PACKET {
                return Ok(text);
            }
            self.say(PONG_PACKET).await?;
        }
    }

    pub async fn acknowledged(&mut self) -> Result<()> {
        loop {
            let text = self.receive().await?;
            if text.starts_with(ACK) {
                return Ok(());
            }
            if text.starts_with(ACK_PACKET) {
                ensure!(text.contains(r#""ok":true"#), "refused: {text}");
                return Ok(());
            }
            ensure!(!text.starts_with(r#"{"type":"error""#), "refused: {text}");
        }
    }
}
