//! A mock webhook endpoint that records requests.

use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};

use serde_json::Value;
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};

#[derive(Clone, Debug)]
pub struct WebhookRequest {
    /// Header names are lowercase.
    pub headers: Vec<(String, String)>,
    pub body: String,
    /// `None` if the request was left hanging.
    pub response_status: Option<u16>,
}

impl WebhookRequest {
    pub fn header(&self, name: &str) -> &str {
        self.headers.iter().find(|(key, _)| key == name).map_or("", |(_, value)| value)
    }

    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).expect("webhook body should be JSON")
    }
}

#[derive(Debug, Default)]
struct State {
    requests: Vec<WebhookRequest>,
    statuses: VecDeque<Option<u16>>,
}

/// Serves until the test's runtime shuts down.
#[derive(Clone, Debug)]
pub struct WebhookReceiver {
    pub url: String,
    state: Arc<Mutex<State>>,
}

impl WebhookReceiver {
    pub async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("failed to bind a port");
        let url = format!("http://{}/hook", listener.local_addr().expect("listener should have an address"));
        let receiver = Self { url, state: Arc::default() };
        let serving = receiver.clone();
        tokio::spawn(async move {
            while let Ok((socket, _)) = listener.accept().await {
                tokio::spawn(serving.clone().serve(socket));
            }
        });
        receiver
    }

    /// Queues response statuses; `None` leaves a request hanging. Responds 200 once the queue is empty.
    /// A 429 asks for a retry after a minute.
    pub fn queue_statuses(&self, statuses: impl IntoIterator<Item = Option<u16>>) {
        self.state().statuses.extend(statuses);
    }

    /// Oldest first.
    pub fn requests(&self) -> Vec<WebhookRequest> {
        self.state().requests.clone()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("lock poisoned")
    }

    async fn serve(self, socket: TcpStream) -> io::Result<()> {
        let mut socket = BufReader::new(socket);
        let mut request = WebhookRequest { headers: Vec::new(), body: String::new(), response_status: None };
        let mut line = String::new();
        while socket.read_line(&mut line).await? > "\r\n".len() {
            request.headers.extend(
                line.split_once(": ").map(|(name, value)| (name.to_lowercase(), value.trim().to_owned())),
            );
            line.clear();
        }
        // A sender that's killed after connecting hasn't made a request.
        if line != "\r\n" {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }

        let mut body = vec![0; request.header("content-length").parse().unwrap_or(0)];
        socket.read_exact(&mut body).await?;
        let response_status = self.state().statuses.pop_front().unwrap_or(Some(200));
        self.state().requests.push(WebhookRequest {
            body: String::from_utf8(body).map_err(io::Error::other)?,
            response_status,
            ..request
        });

        let Some(status) = response_status else {
            return socket.read_to_end(&mut Vec::new()).await.map(drop);
        };
        let retry_after = if status == 429 { "retry-after: 60\r\n" } else { "" };
        let head = format!(
            "HTTP/1.1 {status} Answer\r\n{retry_after}location: {}\r\ncontent-length: 0\r\nconnection: close\r\n\r\n",
            self.url
        );
        socket.write_all(head.as_bytes()).await
    }
}
