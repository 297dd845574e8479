//! The TCP listener and HTTP/1.1 service, assembled by hand because the framework's server has no hook for upgrades.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener};
use std::rc::Rc;
use std::time::Duration;

use actix_http::{HttpService, Request};
use actix_server::{GracefulShutdownSignal, Server, ServerBuilder};
use actix_service::{
    IntoServiceFactory, Service as _, ServiceFactory, ServiceFactoryExt, apply_fn_factory, fn_factory,
    fn_service, map_config,
};
use actix_web::body::BoxBody;
use actix_web::dev::{AppConfig, ServiceResponse};
use actix_web::web::ServiceConfig;
use deskbell_runtime::CancellationToken;
use deskbell_runtime::settings::{HttpSettings, Reachability};
use futures_util::FutureExt as _;
use futures_util::future::select;
use rustix::net::Shutdown;
use tokio::net::{TcpSocket, TcpStream};

use crate::client_ip::TrustedProxies;
use crate::connection_limit::{OpenConnections, connections_max};
use crate::server::{Listener, app};
use crate::{kept_sockets, upgrade};

const DISCONNECT_TIMEOUT: Duration = Duration::from_secs(1);

/// Binds with `SO_REUSEADDR`; `[::]` includes IPv4. A client that accepts no data for `unacked_timeout` is
/// disconnected.
pub(crate) fn bind_socket(
    address: SocketAddr,
    backlog: u32,
    unacked_timeout: Duration,
) -> io::Result<TcpListener> {
    let (socket, address) = socket_for(address)?;
    socket.set_reuseaddr(true)?;
    set_user_timeout(&socket, unacked_timeout)?;
    socket.bind(address)?;
    socket.listen(backlog)?.into_std()
}

fn socket_for(address: SocketAddr) -> io::Result<(TcpSocket, SocketAddr)> {
    if address.ip() != Ipv6Addr::UNSPECIFIED {
        let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() };
        return Ok((socket?, address));
    }
    let Ok(socket) = TcpSocket::new_v6() else {
        // The kernel has no IPv6.
        return Ok((TcpSocket::new_v4()?, (Ipv4Addr::UNSPECIFIED, address.port()).into()));
    };
    rustix::net::sockopt::set_ipv6_v6only(&socket, false)?;
    Ok((socket, address))
}

/// Accepted connections inherit the timeout. A no-op outside Linux.
#[cfg_attr(not(target_os = "linux"), expect(unused_variables, reason = "only Linux has the option"))]
fn set_user_timeout(socket: &TcpSocket, unacked_timeout: Duration) -> io::Result<()> {
    #[cfg(target_os = "linux")]
    rustix::net::sockopt::set_tcp_user_timeout(
        socket,
        u32::try_from(unacked_timeout.as_millis()).unwrap_or(u32::MAX),
    )?;
    Ok(())
}

pub(crate) fn serve<F>(
    listener: &Listener,
    socket: TcpListener,
    shutdown: CancellationToken,
    routes: F,
) -> io::Result<Server>
where
    F: Fn(&mut ServiceConfig) + Clone + Send + 'static,
{
    let address = socket.local_addr()?;
    let builder = builder(listener, shutdown);
    let stopping = builder.graceful_shutdown_signal();

    let http = listener.http.clone();
    let bind = listener.bind;
    let builder = builder.listen("http", socket, move || {
        close_on_restart(service(&http, address, &stopping, &routes), bind, stopping.clone())
    })?;
    Ok(builder.run())
}

fn close_on_restart<S>(
    connections: S,
    bind: SocketAddr,
    stopping: GracefulShutdownSignal,
) -> impl ServiceFactory<TcpStream, Config = (), InitError = ()>
where
    S: ServiceFactory<TcpStream, Config = (), InitError = ()>,
{
    apply_fn_factory(connections, move |stream: TcpStream, service: &S::Service| {
        let stopping = stopping.clone();
        let deadline = Box::pin(async move {
            stopping.notified().await;
            kept_sockets::restart_deadline(bind).await;
        });
        select(Box::pin(service.call(stream)), deadline).map(|_closed| Ok(()))
    })
}

fn builder(listener: &Listener, shutdown: CancellationToken) -> ServerBuilder {
    let workers = match listener.workers {
        0 => std::thread::available_parallelism().map_or(1, usize::from),
        workers => workers,
    };
    // One full listener must leave connections for the process's other listeners.
    let per_worker = (connections_max() / 4 * 3 / workers).clamp(1, listener.http.max_connections);
    Server::build()
        .workers(workers)
        .max_concurrent_connections(per_worker)
        .shutdown_timeout(listener.shutdown_timeout.as_secs().max(1))
        .disable_signals()
        .shutdown_signal(shutdown.cancelled_owned())
}

fn service<F>(
    http: &HttpSettings,
    address: SocketAddr,
    stopping: &GracefulShutdownSignal,
    routes: &F,
) -> impl ServiceFactory<TcpStream, Config = (), InitError = ()> + use<F>
where
    F: Fn(&mut ServiceConfig) + Clone + Send + 'static,
{
    let stopping = stopping.clone();
    let proxies = TrustedProxies::new(http);
    let open = OpenConnections::global();

    let settings = http.clone();
    let upgraded = routes.clone();
    let upgrades = fn_factory(move || {
        let requests = app_factory(&settings, &upgraded).new_service(());
        async move {
            let requests = Rc::new(requests.await?);
            Ok::<_, ()>(fn_service(move |(request, connection)| {
                upgrade::serve(Rc::clone(&requests), request, connection)
            }))
        }
    });

    HttpService::build()
        .graceful_shutdown_signal(move || {
            let stopping = stopping.clone();
            async move { stopping.notified().await }
        })
        .keep_alive(http.keep_alive())
        .client_request_timeout(http.request_timeout())
        .client_disconnect_timeout(DISCONNECT_TIMEOUT)
        .tcp_nodelay(true)
        .local_addr(address)
        .on_connect_ext(move |connection: &TcpStream, extensions| {
            match open.admit(public_peer_ip(connection, &proxies)) {
                // Held for the life of the connection, even after an upgrade.
                Some(permit) => drop(extensions.insert(Rc::new(permit))),
                // Fails only if the peer has already gone.
                None => drop(rustix::net::shutdown(connection, Shutdown::Both)),
            }
        })
        .upgrade(upgrades)
        .finish(app_factory(http, routes).map_err(|error| error.error_response()))
        .tcp()
}

/// The peer's address, unless it is a trusted proxy or on a local network.
fn public_peer_ip(connection: &TcpStream, proxies: &TrustedProxies) -> Option<IpAddr> {
    let address = connection.peer_addr().ok()?.ip().to_canonical();
    (Reachability::from_ip(address) == Reachability::Public && !proxies.trusts(address)).then_some(address)
}

fn app_factory<F>(
    http: &HttpSettings,
    routes: &F,
) -> impl ServiceFactory<
    Request,
    Config = (),
    Response = ServiceResponse<BoxBody>,
    Error = actix_web::Error,
    InitError = (),
    Future: 'static,
    Service: 'static,
> + use<F>
where
    F: Fn(&mut ServiceConfig) + Clone + 'static,
{
    map_config(app(http, routes.clone()).into_factory(), |()| AppConfig::default())
}
