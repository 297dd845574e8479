//! A WebSocket echo server, on the services' own implementation or on `actix-ws`; `make bench` compares the two.
//! Conformance suites such as Autobahn's `wstest --mode fuzzingclient` can be run against it.
//!
//! It has the services' limits: no binary messages, at most 64 KiB, a burst of 100 frames and then 20 per second.

use std::net::SocketAddr;
use std::time::Duration;

use actix_web::web::{self, Bytes, Data, Payload};
use actix_web::{App, HttpRequest, HttpResponse, HttpServer};
use clap::Parser;
use deskbell_http::{ClientIp, Listener, Problem};
use deskbell_live::{
    Connection, ConnectionGuard, ConnectionLimits, ConnectionRegistry, Disconnect, Event, Frame,
};
use deskbell_runtime::CancellationToken;
use deskbell_runtime::settings::Settings;
use tokio::net::TcpStream;

const HEALTH_PATH: &str = "/healthz";
const NO_LIMITS: ConnectionLimits = ConnectionLimits { connections: 0, per_network: 0 };

#[derive(Debug, Parser)]
struct Options {
    /// Where to listen.
    #[arg(default_value = "127.0.0.1:9001")]
    bind: SocketAddr,
    /// Leave the connections to the `actix-ws` crate.
    #[arg(long)]
    actix_ws: bool,
}

#[actix_web::main]
async fn main() -> anyhow::Result<()> {
    let options = Options::parse();
    if options.actix_ws {
        let app = || {
            App::new()
                .route("/", web::get().to(accept_with_actix_ws))
                .route(HEALTH_PATH, web::get().to(HttpResponse::Ok))
        };
        return Ok(HttpServer::new(app).bind(options.bind)?.run().await?);
    }

    let listener = Listener {
        bind: options.bind,
        bind_setting: "the first argument",
        workers: 0,
        http: Settings::from_sources(None, [])?.http,
        shutdown_timeout: Duration::from_secs(1),
    };
    let registry = Data::from(ConnectionRegistry::new(NO_LIMITS));
    let server = deskbell_http::bind(&listener, CancellationToken::new(), move |app| {
        app.app_data(registry.clone())
            .route("/", web::get().to(accept))
            .route(HEALTH_PATH, web::get().to(HttpResponse::Ok));
    })?;
    Ok(server.run_until_stopped().await?)
}

async fn accept(
    registry: Data<ConnectionRegistry>,
    client: ClientIp,
    request: HttpRequest,
) -> Result<HttpResponse, Problem> {
    let registry = registry.into_inner();
    deskbell_live::accept(&request, move |stream, received| async move {
        match registry.register(client.network()) {
            Ok(guard) => echo(stream, received, guard).await,
            Err(code) => deskbell_live::reject_connection(stream, code).await,
        }
    })
}

async fn echo(stream: TcpStream, received: Bytes, guard: ConnectionGuard) {
    let mut connection = Connection::new(stream, &received, guard);
    connection.guard().mark_greeted();
    loop {
        match connection.next().await {
            Event::Text(text) => connection.send(Frame::text(text)),
            Event::Frames(_) => {}
            Event::Disconnect(Disconnect::Gone) => return,
            Event::Disconnect(Disconnect::Close(code)) => return connection.close(code).await,
        }
    }
}

async fn accept_with_actix_ws(request: HttpRequest, body: Payload) -> actix_web::Result<HttpResponse> {
    let (response, mut session, mut messages) = actix_ws::handle(&request, body)?;
    actix_web::rt::spawn(async move {
        while let Some(Ok(message)) = messages.recv().await {
            let sent = match message {
                actix_ws::Message::Text(text) => session.text(text).await,
                actix_ws::Message::Ping(payload) => session.pong(&payload).await,
                _ => Ok(()),
            };
            if sent.is_err() {
                return;
            }
        }
    });
    Ok(response)
}
