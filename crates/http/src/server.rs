//! Binds a listener, serves routes behind the shared middleware and shuts down gracefully.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use actix_web::body::BoxBody;
use actix_web::dev::{Server, ServiceFactory, ServiceRequest, ServiceResponse};
use actix_web::web::ServiceConfig;
use actix_web::{App, Error};
use deskbell_runtime::CancellationToken;
use deskbell_runtime::settings::HttpSettings;

use crate::body::{BodyLimit, BodyTimeout};
use crate::client_ip::TrustedProxies;
use crate::middleware::CommonMiddleware;
use crate::query::path_config;
use crate::{kept_sockets, listen};

#[derive(Debug, Clone)]
pub struct Listener {
    /// Port 0 picks a free one.
    pub bind: SocketAddr,
    /// The setting that `bind` came from, for error messages.
    pub bind_setting: &'static str,
    /// 0 means one per core.
    pub workers: usize,
    pub http: HttpSettings,
    /// How long in-flight requests may take after shutdown begins.
    pub shutdown_timeout: Duration,
}

#[derive(Debug, thiserror::Error)]
#[error("cannot listen on {bind}: {advice}")]
pub struct BindError {
    bind: SocketAddr,
    advice: String,
    #[source]
    source: io::Error,
}

impl BindError {
    fn new(listener: &Listener, source: io::Error) -> Self {
        let setting = listener.bind_setting;
        let advice = match source.kind() {
            io::ErrorKind::AddrInUse => {
                format!(
                    "port {} is already in use; stop the process using it or set {setting}",
                    listener.bind.port()
                )
            }
            io::ErrorKind::AddrNotAvailable => {
                format!("the address is not available on this machine; set {setting}")
            }
            io::ErrorKind::PermissionDenied => {
                format!(
                    "permission denied for port {}; set {setting} to use a port above 1023",
                    listener.bind.port()
                )
            }
            _ => format!("set {setting} to another address"),
        };
        Self { bind: listener.bind, advice, source }
    }
}

/// A bound service; it serves requests once [`BoundServer::run_until_stopped`] is polled.
pub struct BoundServer {
    addr: SocketAddr,
    server: Server,
}

impl BoundServer {
    pub fn addr(&self) -> SocketAddr {
        self.addr
    }

    pub fn port(&self) -> u16 {
        self.addr.port()
    }

    /// Serves until the token passed to [`bind`] is canceled and in-flight requests finish.
    pub async fn run_until_stopped(self) -> io::Result<()> {
        self.server.await
    }
}

/// `routes` adds the service's routes and data, and runs on each worker.
pub fn bind<F>(listener: &Listener, shutdown: CancellationToken, routes: F) -> Result<BoundServer, BindError>
where
    F: Fn(&mut ServiceConfig) + Clone + Send + 'static,
{
    let socket = kept_sockets::reuse_or(listener.bind, || {
        listen::bind_socket(listener.bind, listener.http.backlog, listener.http.keep_alive())
    });
    let socket = socket.map_err(|error| BindError::new(listener, error))?;
    let addr = socket.local_addr().unwrap_or(listener.bind);
    let server = listen::serve(listener, socket, shutdown, routes);
    Ok(BoundServer { addr, server: server.map_err(|error| BindError::new(listener, error))? })
}

/// `routes` with the shared middleware and limits. Public for in-process tests.
pub fn app<F>(
    http: &HttpSettings,
    routes: F,
) -> App<
    impl ServiceFactory<
        ServiceRequest,
        Config = (),
        Response = ServiceResponse<BoxBody>,
        Error = Error,
        InitError = (),
        Service: 'static,
        Future: 'static,
    > + use<F>,
>
where
    F: Fn(&mut ServiceConfig) + 'static,
{
    App::new()
        .app_data(BodyLimit(http.body_limit_bytes))
        .app_data(BodyTimeout(http.request_timeout()))
        .app_data(TrustedProxies::new(http))
        .app_data(path_config())
        .configure(|config| routes(config))
        .wrap(CommonMiddleware)
}
