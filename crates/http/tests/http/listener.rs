use std::net::Ipv4Addr;
use std::sync::Arc;

use actix_web::web;
use deskbell_http::{Listener, bind};
use deskbell_runtime::CancellationToken;
use tokio::net::TcpStream;
use tokio::sync::Notify;

use crate::test_server::{TestServer, http_settings, listener, routes};

#[tokio::test]
async fn port_in_use_error_names_setting() {
    let server = TestServer::start().await;
    let mut taken = listener(http_settings(&[]));
    taken.bind.set_port(server.url.rsplit(':').next().unwrap().parse().unwrap());
    let Err(error) = bind(&taken, CancellationToken::new(), routes) else {
        panic!("expected the bind to fail")
    };
    let port = taken.bind.port();
    assert_eq!(
        error.to_string(),
        format!(
            "cannot listen on 127.0.0.1:{port}: port {port} is already in use; stop the process using it or \
             set TEST_BIND"
        )
    );
    assert_eq!(deskbell_runtime::exit::code_for(&error.into()), deskbell_runtime::exit::UNAVAILABLE);
}

#[tokio::test]
async fn ipv6_wildcard_accepts_ipv4() {
    deskbell_runtime::metrics::install();
    let everywhere = Listener { bind: "[::]:0".parse().unwrap(), ..listener(http_settings(&[])) };
    let shutdown = CancellationToken::new();
    let server = bind(&everywhere, shutdown.clone(), routes).unwrap();
    let port = server.port();
    let serving = tokio::spawn(server.run_until_stopped());
    TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await.unwrap();
    shutdown.cancel();
    serving.await.unwrap().unwrap();
}

#[tokio::test]
async fn shutdown_finishes_in_flight_requests_and_frees_port() {
    let entered = Arc::new(Notify::new());
    let proceed = Arc::new(Notify::new());
    let signal_entered = Arc::clone(&entered);
    let wait = Arc::clone(&proceed);
    let server = TestServer::start_with(http_settings(&[]), move |routes| {
        let entered = Arc::clone(&signal_entered);
        let proceed = Arc::clone(&wait);
        let slow = move || {
            let entered = Arc::clone(&entered);
            let proceed = Arc::clone(&proceed);
            async move {
                entered.notify_one();
                proceed.notified().await;
                "done"
            }
        };
        routes.service(web::resource("/slow").route(web::get().to(slow)));
    })
    .await;
    let request = tokio::spawn(server.client.get(format!("{}/slow", server.url)).send());
    entered.notified().await;
    server.shutdown.cancel();
    proceed.notify_one();
    assert_eq!(request.await.unwrap().unwrap().text().await.unwrap(), "done");
    server.serving.await.unwrap().unwrap();
    let port = server.url.rsplit('/').next().unwrap();
    assert!(std::net::TcpStream::connect(port).is_err(), "the port is free again");
}
