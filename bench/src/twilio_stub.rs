//! A minimal stub of Twilio's Messages API. Accepts every message, records its arrival time, and reports it as
//! delivered.

use std::cell::Cell;
use std::net::SocketAddr;
use std::rc::Rc;
use std::time::{Duration, Instant};

use anyhow::Result;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::task::{AbortHandle, spawn_local};

use crate::http_client::message_size;
use crate::message_tag;

#[derive(Debug)]
pub struct Arrival {
    /// The request's form-encoded body.
    pub form: Vec<u8>,
    /// When the whole request had been read.
    pub at: Instant,
}

impl Arrival {
    /// `None` if the text has no tag.
    pub fn number(&self) -> Option<u64> {
        message_tag::find(&self.form)
    }
}

/// Stops listening on drop.
#[derive(Debug)]
pub struct SmsSink {
    pub address: SocketAddr,
    pub arrivals: UnboundedReceiver<Arrival>,
    accept_task: AbortHandle,
}

impl SmsSink {
    /// Responds immediately.
    pub async fn listen() -> Result<Self> {
        Self::responding_after(Duration::ZERO).await
    }

    pub async fn responding_after(delay: Duration) -> Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let address = listener.local_addr()?;
        let (sender, arrivals) = unbounded_channel();
        let accept_task = spawn_local(accept(listener, sender, delay)).abort_handle();
        Ok(Self { address, arrivals, accept_task })
    }
}

impl Drop for SmsSink {
    fn drop(&mut self) {
        self.accept_task.abort();
    }
}

async fn accept(listener: TcpListener, arrivals: UnboundedSender<Arrival>, delay: Duration) {
    let next_sid = Rc::new(Cell::new(1_u64));
    while let Ok((stream, _)) = listener.accept().await {
        let arrivals = arrivals.clone();
        let next_sid = Rc::clone(&next_sid);
        spawn_local(async move {
            // An error only means that the client has disconnected.
            let _disconnected = serve(stream, &arrivals, &next_sid, delay).await;
        });
    }
}

async fn serve(
    mut stream: TcpStream,
    arrivals: &UnboundedSender<Arrival>,
    next_sid: &Cell<u64>,
    delay: Duration,
) -> Result<()> {
    stream.set_nodelay(true)?;
    let mut received = Vec::with_capacity(4096);
    while stream.read_buf(&mut received).await? > 0 {
        while let Some(size) = message_size(&received)? {
            let end = size.head + size.body;
            let request: Vec<u8> = received.drain(..end).collect();
            if !request.starts_with(b"POST ") {
                stream.write_all(lookup_response(&request).as_bytes()).await?;
                continue;
            }

            let arrival = Arrival { form: request[size.head..].to_vec(), at: Instant::now() };
            let _ignored = arrivals.send(arrival);
            if !delay.is_zero() {
                tokio::time::sleep(delay).await;
            }
            stream.write_all(created_response(next_sid.replace(next_sid.get() + 1)).as_bytes()).await?;
        }
    }
    Ok(())
}

fn created_response(sid: u64) -> String {
    response("201 Created", &message(&format!("SM{sid:032x}"), "queued"))
}

/// Answers a status lookup, or a check for incoming texts.
fn lookup_response(request: &[u8]) -> String {
    let request = String::from_utf8_lossy(request);
    match request.split_once("/Messages/").and_then(|(_, rest)| rest.split_once(".json")) {
        Some((sid, _)) => response("200 OK", &message(sid, "delivered")),
        None => response("200 OK", r#"{"messages":[],"next_page_uri":null}"#),
    }
}

fn message(sid: &str, status: &str) -> String {
    format!(
        r#"{{"sid":"{sid}","status":"{status}","error_code":null,"error_message":null,"num_segments":"1"}}"#
    )
}

fn response(status: &str, json: &str) -> String {
    format!(
        "HTTP/1.1 {status}\r\nContent-Type: application/json\r\nContent-Length: {}\r\n\r\n{json}",
        json.len()
    )
}
