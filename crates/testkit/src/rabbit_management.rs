//! A minimal client for RabbitMQ's management API; `rabbitmqctl` takes a second or two per call.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde_json::Value;

const TIMEOUT: Duration = Duration::from_secs(30);
/// `guest:guest`, which RabbitMQ accepts over loopback.
const AUTHORIZATION: &str = "Basic Z3Vlc3Q6Z3Vlc3Q=";

pub(crate) fn request(port: u16, method: &str, path: &str, body: Option<&Value>) -> Result<String> {
    let body = body.map_or_default(Value::to_string);
    let mut stream =
        TcpStream::connect(("127.0.0.1", port)).context("cannot reach the RabbitMQ management API")?;
    stream.set_read_timeout(Some(TIMEOUT))?;
    write!(
        stream,
        "{method} {path} HTTP/1.0\r\nHost: localhost\r\nAuthorization: {AUTHORIZATION}\r\n\
         Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    )?;

    let mut response = String::new();
    stream.read_to_string(&mut response)?;
    let (head, body) =
        response.split_once("\r\n\r\n").context("no response from the RabbitMQ management API")?;
    let status = head.split(' ').nth(1).unwrap_or_default();
    if !status.starts_with('2') {
        bail!("{method} {path}: {status} {body}");
    }
    Ok(body.to_owned())
}
