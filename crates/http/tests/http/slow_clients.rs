//! Slow clients must not hold a connection for long.

use std::time::Duration;

use actix_web::body::BodyStream;
use actix_web::{HttpResponse, web};
use futures_util::stream;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::mpsc;
use tokio::time::timeout;

use crate::test_server::{TestServer, http_settings, routes};

/// Long enough for the slowest machine.
const TEST_TIMEOUT: Duration = Duration::from_secs(30);

async fn connect(server: &TestServer) -> TcpStream {
    TcpStream::connect(server.url.trim_start_matches("http://")).await.unwrap()
}

/// Sends `head`, then `chunk` repeatedly until the connection closes; returns the response.
async fn trickle(mut connection: TcpStream, head: &str, chunk: &[u8]) -> String {
    let mut response = Vec::new();
    connection.write_all(head.as_bytes()).await.unwrap();
    let until_closed = async {
        loop {
            match timeout(Duration::from_millis(20), connection.read_buf(&mut response)).await {
                Ok(Ok(1..)) => {}
                Ok(_closed) => return,
                // The connection may close during the write.
                Err(_elapsed) => drop(connection.write_all(chunk).await),
            }
        }
    };
    let ended = timeout(TEST_TIMEOUT, until_closed).await;
    let response = String::from_utf8(response).unwrap();
    ended.unwrap_or_else(|_| panic!("{head:?} kept its connection open; response: {response:?}"));
    response
}

#[tokio::test]
async fn slow_body_closes_connection() {
    let server = TestServer::start_with(
        http_settings(&[
            // actix-web's clock lags by up to 500 ms, so a shorter timeout can expire before the headers arrive.
            ("DESKBELL__HTTP__REQUEST_TIMEOUT_MS", "1500"),
            ("DESKBELL__HTTP__KEEP_ALIVE_MS", "2000"),
        ]),
        routes,
    )
    .await;
    for (request, status) in [
        ("POST /echo", "408"),
        // These respond without reading the body.
        ("GET /items/1", "200"),
        ("POST /nowhere", "404"),
        ("DELETE /echo", "405"),
    ] {
        let head = format!("{request} HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\n");
        let sized = format!("{head}content-length: 60000\r\n\r\n");
        let chunked = format!("{head}transfer-encoding: chunked\r\n\r\n");
        let (sized, chunked) = tokio::join!(
            trickle(connect(&server).await, &sized, b" "),
            trickle(connect(&server).await, &chunked, b"1\r\n \r\n"),
        );
        for response in [sized, chunked] {
            assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{request}: {response:?}");
        }
    }
}

#[tokio::test]
async fn endless_headers_close_connection() {
    let server =
        TestServer::start_with(http_settings(&[("DESKBELL__HTTP__REQUEST_TIMEOUT_MS", "300")]), routes).await;
    let response = trickle(connect(&server).await, "GET /items/1 HTTP/1.1\r\nx: ", b"x").await;
    assert!(response.starts_with("HTTP/1.1 408"), "{response:?}");
}

#[tokio::test]
async fn fully_read_chunked_body_keeps_connection_alive() {
    let server = TestServer::start().await;
    let mut connection = connect(&server).await;
    let request = "POST /echo HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\ntransfer-encoding: chunked\r\n\r\n\
                   d\r\n{\"body\":\"hi\"}\r\n0\r\n\r\n";
    for _ in 0..2 {
        connection.write_all(request.as_bytes()).await.unwrap();
        let mut response = Vec::new();
        while !response.ends_with(b"hi0") {
            assert_ne!(connection.read_buf(&mut response).await.unwrap(), 0, "the connection was closed");
        }
    }
}

/// Signals when it is dropped.
#[cfg(target_os = "linux")]
struct DropSignal(mpsc::UnboundedSender<()>);

#[cfg(target_os = "linux")]
impl Drop for DropSignal {
    fn drop(&mut self) {
        self.0.send(()).unwrap();
    }
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn unread_response_closes_connection() {
    let (sender, mut ended) = mpsc::unbounded_channel();
    let endless = move || {
        let signal = DropSignal(sender.clone());
        let chunks = stream::repeat_with(move || {
            let _held = &signal;
            Ok::<_, !>(web::Bytes::from_static(&[b'x'; 16_384]))
        });
        async { HttpResponse::Ok().body(BodyStream::new(chunks)) }
    };
    let server =
        TestServer::start_with(http_settings(&[("DESKBELL__HTTP__KEEP_ALIVE_MS", "300")]), move |routes| {
            routes.service(web::resource("/endless").route(web::get().to(endless.clone())));
        })
        .await;
    let mut connection = connect(&server).await;
    connection.write_all(b"GET /endless HTTP/1.1\r\nhost: a\r\n\r\n").await.unwrap();
    let mut status_line = [0; 12];
    connection.read_exact(&mut status_line).await.unwrap();
    assert_eq!(&status_line, b"HTTP/1.1 200");
    timeout(TEST_TIMEOUT, ended.recv())
        .await
        .expect("the server kept a response open for a client that isn't reading");
    drop(connection);
}
