//! A minimal keep-alive HTTP/1.1 client, which leaves the CPU to the servers. Needs `Content-Length`.

use std::net::SocketAddr;

use anyhow::{Context as _, Result, bail, ensure};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

const HEAD_END: &[u8] = b"\r\n\r\n";

#[derive(Debug)]
pub struct Connection {
    stream: TcpStream,
    received: Vec<u8>,
}

#[derive(Debug)]
pub struct Response<'a> {
    pub status: u16,
    /// Status line and header lines.
    pub head: &'a str,
    pub body: &'a [u8],
}

impl Connection {
    pub async fn open(address: SocketAddr) -> Result<Self> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        Ok(Self { stream, received: Vec::with_capacity(4096) })
    }

    /// Servers close connections that have been idle for a while.
    pub fn is_closed(&self) -> bool {
        let mut byte = [0];
        !matches!(self.stream.try_read(&mut byte), Err(error) if error.kind() == std::io::ErrorKind::WouldBlock)
    }

    /// Sends the beginning of a request; `exchange` sends the rest.
    pub async fn send_head(&mut self, head: &[u8]) -> Result<()> {
        Ok(self.stream.write_all(head).await?)
    }

    /// Returns the response body, or fails unless the status is 2xx.
    pub async fn expect_success(&mut self, request: &str) -> Result<&[u8]> {
        let Response { status, head, body } = self.exchange(request.as_bytes()).await?;
        ensure!(
            (200..300).contains(&status),
            "{} returned {head}{}",
            request.lines().next().unwrap_or_default(),
            String::from_utf8_lossy(body)
        );
        Ok(body)
    }

    pub async fn exchange(&mut self, request: &[u8]) -> Result<Response<'_>> {
        self.received.clear();
        self.stream.write_all(request).await?;
        loop {
            ensure!(self.stream.read_buf(&mut self.received).await? > 0, "the server closed the connection");
            if let Some(size) = message_size(&self.received)? {
                let (head, body) = self.received[..size.head + size.body].split_at(size.head);
                let head = std::str::from_utf8(head)?;
                let status = head.get(9..12).and_then(|status| status.parse().ok());
                return Ok(Response { status: status.context("not an HTTP/1.1 response")?, head, body });
            }
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MessageSize {
    /// Includes the empty line.
    pub head: usize,
    pub body: usize,
}

/// The size of the first message in the buffer; `None` until it is complete.
pub fn message_size(received: &[u8]) -> Result<Option<MessageSize>> {
    let end = received.windows(HEAD_END.len()).position(|window| window == HEAD_END);
    let Some(end) = end else { return Ok(None) };
    let head = end + HEAD_END.len();
    let mut body = 0;
    for line in received[..end].split(|byte| *byte == b'\n') {
        let Some(colon) = line.iter().position(|byte| *byte == b':') else { continue };
        let name = &line[..colon];
        let value = line[colon + 1..].trim_ascii();
        if name.eq_ignore_ascii_case(b"content-length") {
            body = std::str::from_utf8(value)?.parse()?;
        } else if name.eq_ignore_ascii_case(b"transfer-encoding") {
            bail!("chunked encoding is not supported");
        }
    }
    Ok((received.len() >= head + body).then_some(MessageSize { head, body }))
}

pub fn post_json(path: &str, host: SocketAddr, json: &str) -> String {
    post(path, host, "", json)
}

pub fn post(path: &str, host: SocketAddr, headers: &str, json: &str) -> String {
    format!(
        "POST {path} HTTP/1.1\r\nHost: {host}\r\n{headers}Content-Type: application/json\r\n\
         Content-Length: {}\r\n\r\n{json}",
        json.len()
    )
}

/// `headers` are whole lines, each ending in CRLF.
pub fn get(path: &str, host: SocketAddr, headers: &str) -> String {
    format!("GET {path} HTTP/1.1\r\nHost: {host}\r\n{headers}\r\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_size_is_none_until_body_is_complete() {
        let response = b"HTTP/1.1 201 Created\r\nContent-length:  4\r\n\r\nbody";
        assert_eq!(message_size(response).unwrap(), Some(MessageSize { head: 44, body: 4 }));
        for part in 0..response.len() {
            assert_eq!(message_size(&response[..part]).unwrap(), None);
        }
        assert!(message_size(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n").is_err());
    }
}
