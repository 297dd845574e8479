//! Stands in front of an S3 server, and fails requests as real providers do.

use std::io;

use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader, copy, sink};
use tokio::net::{TcpListener, TcpStream};

#[derive(Clone, Copy, Debug)]
pub enum S3Fault {
    Error {
        status: u16,
        code: &'static str,
        message: &'static str,
    },
    /// Processes the request, but drops the connection before the response's last byte.
    CutOff,
}

/// Returns the proxy's URL. `choose` gets each request's first line and headers.
pub async fn start_s3_proxy(
    url: &str,
    mut choose: impl FnMut(&str) -> Option<S3Fault> + Send + 'static,
) -> String {
    let server = url.trim_start_matches("http://").to_owned();
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("failed to bind a port");
    let address = listener.local_addr().expect("the listener has an address");
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            let _client_may_hang_up = serve(BufReader::new(client), &server, &mut choose).await;
        }
    });
    format!("http://{address}")
}

async fn serve(
    mut client: BufReader<TcpStream>,
    server: &str,
    choose: impl FnOnce(&str) -> Option<S3Fault>,
) -> io::Result<()> {
    let mut head = String::new();
    while client.read_line(&mut head).await? > "\r\n".len() {}
    let length = head.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
    let mut body = (&mut client).take(length.unwrap_or(0));

    let fault = choose(&head);
    if let Some(S3Fault::Error { status, code, message }) = fault {
        copy(&mut body, &mut sink()).await?;
        let response = format!(
            "HTTP/1.1 {status} Error\r\nconnection: close\r\n\r\n\
             <Error><Code>{code}</Code><Message>{message}</Message></Error>"
        );
        return client.write_all(response.as_bytes()).await;
    }

    let mut server = TcpStream::connect(server).await?;
    server.write_all(format!("{}\r\nconnection: close\r\n\r\n", head.trim_end()).as_bytes()).await?;
    copy(&mut body, &mut server).await?;

    let mut response = Vec::new();
    server.read_to_end(&mut response).await?;
    if fault.is_some() {
        response.pop();
    }
    client.write_all(&response).await
}
