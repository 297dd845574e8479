//! A widget's WebSocket connection, speaking either stack's protocol.

use std::net::SocketAddr;

use anyhow::{Result, ensure};
use serde::{Deserialize, Serialize};

use crate::websocket::Socket;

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
pub enum Handshake {
    /// The client sends `hello` and receives missed messages and the status.
    Deskbell { path: String, hello: String },
    /// No handshake after the upgrade.
    Bare { path: String },
    /// The server sends an open packet, and the client connects with `auth` as JSON.
    SocketIo { auth: String },
}

#[derive(Debug)]
pub struct WidgetClient(Socket);

impl WidgetClient {
    /// Waits until the server has accepted the connection.
    pub async fn open(address: SocketAddr, handshake: &Handshake) -> Result<Self> {
        match handshake {
            Handshake::Deskbell { path, hello } => {
                let mut client = Self(Socket::open(address, path).await?);
                client.send_text(hello).await?;
                while !client.receive().await?.starts_with(STATUS) {}
                Ok(client)
            }
            Handshake::Bare { path } => Ok(Self(Socket::open(address, path).await?)),
            Handshake::SocketIo { auth } => {
                let mut client = Self(Socket::open(address, SOCKET_IO_PATH).await?);
                ensure!(client.receive().await?.starts_with(OPEN_PACKET), "no open packet");
                client.send_text(&format!("{CONNECT_PACKET}{auth}")).await?;
                ensure!(client.receive().await?.starts_with(CONNECT_PACKET), "connection rejected");
                Ok(client)
            }
        }
    }

    pub async fn send_text(&mut self, text: &str) -> Result<()> {
        self.0.send_text(text).await
    }

    /// Responds to Engine.IO pings and skips them.
    pub async fn receive(&mut self) -> Result<String> {
        loop {
            let text = self.0.receive().await?;
            if text != PING_PACKET {
                return Ok(text);
            }
            self.send_text(PONG_PACKET).await?;
        }
    }

    pub async fn wait_for_ack(&mut self) -> Result<()> {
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
