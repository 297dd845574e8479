//! The operators' listener: `/metrics`, and `/readyz` with failure details and remedies.
//!
//! Both expose hosts, routes and load, so they get their own address instead of relying on a rule in each proxy.
//! The listener is off unless `MONITORING_BIND` is set.

use std::net::SocketAddr;

use actix_web::http::header;
use actix_web::web::{self, Data, ServiceConfig};
use actix_web::{HttpResponse, Responder};
use deskbell_runtime::{CancellationToken, Settings, metrics};
use futures_util::future::join_all;
use metrics_exporter_prometheus::PrometheusHandle;
use serde::Serialize;
use tokio::task::JoinHandle;

use crate::dependency_checks::{Readiness, readiness_status};
use crate::probes::{Probes, get_route, healthz};
use crate::server::{BindError, Listener, bind};

#[derive(Clone)]
struct MonitoringState {
    services: Vec<Probes>,
    metrics: PrometheusHandle,
}

#[derive(Serialize)]
struct ProcessReadiness {
    status: &'static str,
    services: Vec<Readiness>,
}

#[derive(Debug)]
pub struct MonitoringServer {
    pub address: SocketAddr,
    /// Ends once the address is free again.
    pub task: JoinHandle<()>,
}

/// Serves until `shutdown`. Returns `None` if monitoring is not configured.
pub fn start(
    settings: &Settings,
    services: Vec<Probes>,
    shutdown: CancellationToken,
) -> Result<Option<MonitoringServer>, BindError> {
    let Some(address) = settings.monitoring.bind else { return Ok(None) };

    let listener = Listener {
        bind: address,
        bind_setting: "MONITORING_BIND",
        workers: 1,
        http: settings.http.clone(),
        shutdown_timeout: settings.process.shutdown_timeout(),
    };
    let state = MonitoringState { services, metrics: metrics::install() };
    let server = bind(&listener, shutdown, move |routes| configure(routes, state.clone()))?;
    let address = server.addr();
    tracing::info!(%address, "serving metrics and /readyz details");

    let task = tokio::spawn(async move {
        if let Err(error) = server.run_until_stopped().await {
            tracing::error!(%error, "monitoring server stopped");
        }
    });
    Ok(Some(MonitoringServer { address, task }))
}

fn configure(routes: &mut ServiceConfig, state: MonitoringState) {
    routes
        .app_data(Data::new(state))
        .service(web::resource("/healthz").route(get_route().to(healthz)))
        .service(web::resource("/readyz").route(get_route().to(readyz)))
        .service(web::resource("/metrics").route(get_route().to(render_metrics)));
}

async fn readyz(state: Data<MonitoringState>) -> impl Responder {
    let services = join_all(state.services.iter().map(Probes::readiness)).await;
    let (status, code) = readiness_status(services.iter().all(Readiness::is_ready));
    HttpResponse::build(code).json(ProcessReadiness { status, services })
}

async fn render_metrics(state: Data<MonitoringState>) -> impl Responder {
    HttpResponse::Ok()
        .insert_header((header::CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8"))
        .body(state.metrics.render())
}
