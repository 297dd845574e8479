//! `/healthz`, `/readyz`, `/statusz`, `/openapi.json` and `/docs`.
//!
//! These are public, so readiness is only yes, yes with a warning, or no. The monitoring listener has the reasons.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use actix_web::http::header::{self, CacheControl, CacheDirective};
use actix_web::web::{self, Bytes, Data, ServiceConfig};
use actix_web::{HttpResponse, Responder, Route};
use utoipa::openapi::OpenApi;

use crate::api_docs;
use crate::dependency_checks::{Dependency, DependencyChecks, Readiness, readiness_status};
use crate::get_or_head::get_or_head;

const READINESS_CACHE_TTL: Duration = Duration::from_secs(1);
const STATUS_CACHE_TTL: Duration = Duration::from_secs(10);

#[derive(Clone)]
pub struct Probes {
    readiness: DependencyChecks,
    status: Option<DependencyChecks>,
    openapi: fn() -> OpenApi,
    /// Built on first request, because most processes never serve it.
    openapi_json: Arc<OnceLock<Bytes>>,
}

impl Probes {
    pub fn new(service: &'static str, dependencies: Vec<Dependency>, openapi: fn() -> OpenApi) -> Self {
        Self {
            readiness: DependencyChecks::new(service, dependencies, READINESS_CACHE_TTL),
            status: None,
            openapi,
            openapi_json: Arc::default(),
        }
    }

    /// Adds `/statusz`, which tells an uptime monitor whether the whole installation works.
    #[must_use]
    pub fn with_status(self, dependencies: Vec<Dependency>) -> Self {
        Self { status: Some(DependencyChecks::new("Deskbell", dependencies, STATUS_CACHE_TTL)), ..self }
    }

    pub fn configure(&self, routes: &mut ServiceConfig) {
        let checks_at = |path, checks: &DependencyChecks| {
            web::resource(path).app_data(Data::new(checks.clone())).route(get_route().to(summary))
        };
        routes
            .app_data(Data::new(self.clone()))
            .service(web::resource("/healthz").route(get_route().to(healthz)))
            .service(checks_at("/readyz", &self.readiness))
            .service(web::resource("/openapi.json").route(get_route().to(openapi)))
            .service(web::resource(["/docs", "/docs/{file}"]).route(get_route().to(api_docs::serve)));
        if let Some(status) = &self.status {
            routes.service(checks_at("/statusz", status));
        }
    }

    pub(crate) async fn readiness(&self) -> Readiness {
        self.readiness.readiness().await
    }
}

pub(crate) fn get_route() -> Route {
    web::route().guard(get_or_head())
}

pub(crate) async fn healthz() -> impl Responder {
    HttpResponse::Ok().insert_header((header::CONTENT_TYPE, "application/json")).body(r#"{"status":"ok"}"#)
}

async fn summary(checks: Data<DependencyChecks>) -> impl Responder {
    let summary = checks.summary().await;
    let no_store = CacheControl(vec![CacheDirective::NoStore]);
    HttpResponse::build(readiness_status(summary.is_ready()).1).insert_header(no_store).json(summary)
}

async fn openapi(probes: Data<Probes>) -> impl Responder {
    let json = probes.openapi_json.get_or_init(|| {
        let document = (probes.openapi)();
        serde_json::to_vec(&document).expect("an OpenAPI document serializes to JSON").into()
    });
    HttpResponse::Ok().insert_header((header::CONTENT_TYPE, "application/json")).body(json.clone())
}
