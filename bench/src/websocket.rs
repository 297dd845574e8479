//! A minimal WebSocket client (RFC 6455): unfragmented text frames and pongs. Frames are masked with zeros,
//! which servers cannot tell from any other mask.

use std::net::SocketAddr;

use anyhow::{Context as _, Result, bail, ensure};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use crate::http_client::{get, message_size};

const UPGRADE: &str = "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n\
                       Sec-WebSocket-Key: MTIzNDU2Nzg5MGFiY2RlZg==\r\n";
const TEXT: u8 = 1;
const CLOSE: u8 = 8;
const PING: u8 = 9;
const PONG: u8 = 10;

/// Large enough to get a chat message in one read.
const READ_BYTES: usize = 1024;

#[derive(Debug)]
pub struct Socket {
    stream: TcpStream,
    received: Vec<u8>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct FrameHeader {
    opcode: u8,
    /// Offset of the payload.
    start: usize,
    end: usize,
}

impl Socket {
    pub async fn open(address: SocketAddr, path: &str) -> Result<Self> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        let mut socket = Self { stream, received: Vec::new() };
        socket.stream.write_all(get(path, address, UPGRADE).as_bytes()).await?;
        let size = loop {
            socket.read().await?;
            if let Some(size) = message_size(&socket.received)? {
                break size;
            }
        };
        let head = String::from_utf8_lossy(&socket.received[..size.head]);
        ensure!(head.starts_with("HTTP/1.1 101 "), "handshake returned {head}");
        socket.received.drain(..size.head);
        Ok(socket)
    }

    pub async fn send_text(&mut self, text: &str) -> Result<()> {
        self.send(TEXT, text.as_bytes()).await
    }

    pub async fn receive(&mut self) -> Result<String> {
        loop {
            let Some(head) = head(&self.received)? else {
                self.read().await?;
                continue;
            };
            let payload = self.received[head.start..head.end].to_vec();
            self.received.drain(..head.end);

            match head.opcode {
                TEXT => return Ok(String::from_utf8(payload)?),
                PING => self.send(PONG, &payload).await?,
                PONG => {}
                CLOSE => {
                    let code = payload.first_chunk().map(|code| u16::from_be_bytes(*code));
                    bail!("the server closed the socket with {code:?}");
                }
                opcode => bail!("unsupported frame opcode {opcode}"),
            }
        }
    }

    async fn read(&mut self) -> Result<()> {
        self.received.reserve(READ_BYTES);
        ensure!(self.stream.read_buf(&mut self.received).await? > 0, "the server disconnected");
        Ok(())
    }

    async fn send(&mut self, opcode: u8, payload: &[u8]) -> Result<()> {
        let mut frame = Vec::with_capacity(payload.len() + 8);
        frame.push(0x80 | opcode);
        match u8::try_from(payload.len()) {
            Ok(short @ ..126) => frame.push(0x80 | short),
            _ => {
                let length = u16::try_from(payload.len()).context("frame is too long to send")?;
                frame.push(0x80 | 126);
                frame.extend(length.to_be_bytes());
            }
        }
        frame.extend([0; 4]);
        frame.extend(payload);
        Ok(self.stream.write_all(&frame).await?)
    }
}

/// The first frame in the buffer; `None` until it is complete.
fn head(received: &[u8]) -> Result<Option<FrameHeader>> {
    let [first, second, rest @ ..] = received else { return Ok(None) };
    ensure!(first & 0xf0 == 0x80, "fragments and extensions are not supported");
    let (start, length) = match (second, rest) {
        (short @ 0..126, _) => (2, usize::from(*short)),
        (126, [high, low, ..]) => (4, usize::from(u16::from_be_bytes([*high, *low]))),
        (126, _) => return Ok(None),
        _ => bail!("oversized and masked frames are not supported"),
    };
    let head = FrameHeader { opcode: first & 0x0f, start, end: start + length };
    Ok((received.len() >= head.end).then_some(head))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frame_header_is_none_until_payload_is_complete() {
        let short = b"\x81\x02hi\x89\x00";
        assert_eq!(head(short).unwrap(), Some(FrameHeader { opcode: TEXT, start: 2, end: 4 }));
        assert_eq!(head(&short[4..]).unwrap(), Some(FrameHeader { opcode: PING, start: 2, end: 2 }));
        let mut long = b"\x81\x7e\x01\x00".to_vec();
        long.extend([b'a'; 256]);
        assert_eq!(head(&long).unwrap(), Some(FrameHeader { opcode: TEXT, start: 4, end: 260 }));
        for part in 0..long.len() {
            assert_eq!(head(&long[..part]).unwrap(), None);
        }
        assert!(head(b"\x01\x02hi").is_err(), "a fragment");
        assert!(head(b"\x81\x82").is_err(), "masked");
    }
}
