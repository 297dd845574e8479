//! What happens to a handler whose client disconnects.

use actix_web::{HttpResponse, web};
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpStream;
use tokio::sync::{mpsc, oneshot};

use crate::test_server::{TestServer, http_settings};

#[tokio::test]
async fn changes_finish_but_reads_and_uploads_are_canceled() {
    let (started, mut handlers) = mpsc::unbounded_channel();
    let handler = move |body: web::Payload| {
        let (finish, finished) = oneshot::channel();
        started.send(finished).unwrap();
        async move {
            body.to_bytes().await.expect_err("the client disconnects first");
            tokio::task::yield_now().await;
            finish.send(()).unwrap();
            HttpResponse::Ok().finish()
        }
    };
    let server = TestServer::start_with(http_settings(&[]), move |routes| {
        routes.route("/", web::to(handler.clone()));
    })
    .await;
    for (method, content_type, finishes) in [
        ("GET", "application/json", false),
        ("PUT", "image/jpeg", false),
        ("POST", "application/x-www-form-urlencoded", true),
        ("PUT", "Application/JSON; charset=utf-8", true),
        ("DELETE", "application/json", true),
    ] {
        let mut client = TcpStream::connect(server.url.trim_start_matches("http://")).await.unwrap();
        let head = format!(
            "{method} / HTTP/1.1\r\nHost: a\r\nContent-Type: {content_type}\r\nContent-Length: 9\r\n\r\n"
        );
        client.write_all(head.as_bytes()).await.unwrap();
        let finished = handlers.recv().await.unwrap();
        client.set_zero_linger().unwrap();
        drop(client);
        assert_eq!(finished.await.is_ok(), finishes, "{method} {content_type}");
    }
}
