//! A scripted server that reads one whole request per step and then performs the step.

use std::sync::{Arc, Mutex};

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Notify;

#[derive(Clone)]
pub enum Step {
    /// Writes these bytes; `true` keeps the connection open.
    Respond(String, bool),
    Close,
    Reset,
    Hang,
}

/// A complete response that keeps the connection open.
pub fn respond(status: &str, content_type: &str, body: &str) -> Step {
    let length = body.len();
    Step::Respond(
        format!(
            "HTTP/1.1 {status}\r\nContent-Type: {content_type}\r\nContent-Length: {length}\r\n\r\n{body}"
        ),
        true,
    )
}

pub struct ScriptedServer {
    pub url: String,
    recorded: Arc<Recorded>,
}

#[derive(Default)]
struct Recorded {
    requests: Mutex<Vec<String>>,
    connections: Mutex<usize>,
    closed: Notify,
}

impl ScriptedServer {
    pub async fn start(steps: Vec<Step>) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let recorded = Arc::<Recorded>::default();
        tokio::spawn(serve(listener, steps, Arc::clone(&recorded)));
        Self { url, recorded }
    }

    pub fn requests(&self) -> Vec<String> {
        self.recorded.requests.lock().unwrap().clone()
    }

    pub fn connections(&self) -> usize {
        *self.recorded.connections.lock().unwrap()
    }

    /// Waits until the server has closed a connection.
    pub async fn closed(&self) {
        self.recorded.closed.notified().await;
    }
}

async fn serve(listener: TcpListener, steps: Vec<Step>, recorded: Arc<Recorded>) {
    let mut steps = steps.into_iter();
    while let Ok((mut stream, _)) = listener.accept().await {
        *recorded.connections.lock().unwrap() += 1;
        while let Some(request) = read_request(&mut stream).await {
            recorded.requests.lock().unwrap().push(request);
            match steps.next().expect("the script covers every request") {
                Step::Respond(bytes, keep_alive) => {
                    stream.write_all(bytes.as_bytes()).await.unwrap();
                    if !keep_alive {
                        break;
                    }
                }
                Step::Close => break,
                Step::Reset => {
                    stream.set_zero_linger().unwrap();
                    break;
                }
                Step::Hang => std::future::pending().await,
            }
        }
        drop(stream);
        recorded.closed.notify_one();
    }
}

/// Reads one request, including its body. Returns `None` if the client disconnects or starts a TLS handshake.
async fn read_request(stream: &mut TcpStream) -> Option<String> {
    let mut bytes = Vec::new();
    loop {
        if stream.read_buf(&mut bytes).await.unwrap_or(0) == 0 || bytes.starts_with(&[0x16]) {
            return None;
        }
        let text = String::from_utf8_lossy(&bytes);
        if let Some((header, body)) = text.split_once("\r\n\r\n") {
            let length = header
                .to_ascii_lowercase()
                .split("content-length: ")
                .nth(1)
                .map_or(0, |rest| rest.split("\r\n").next().unwrap().parse().unwrap());
            if body.len() >= length {
                return Some(text.into_owned());
            }
        }
    }
}
