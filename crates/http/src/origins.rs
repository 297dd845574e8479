//! The origin allowlist.
//!
//! The middleware enforces it, and CORS doesn't: every website passes the preflight and may read its response, so that
//! a developer sees why a request was refused instead of "Failed to fetch".

use std::future::{Ready, ready};
use std::sync::{Arc, PoisonError, RwLock};

use actix_cors::Cors;
use actix_web::Error;
use actix_web::body::EitherBody;
use actix_web::dev::{Service, ServiceRequest, ServiceResponse, Transform, forward_ready};
use actix_web::http::header::{self, HeaderName, HeaderValue};
use actix_web::http::{Method, StatusCode};
use futures_util::future::{Either, MapOk, TryFutureExt};

use crate::Problem;

const PREFLIGHT_MAX_AGE_S: usize = 3600;

/// The websites allowed to call an API. The API's own host and requests without `Origin` are always allowed.
///
/// As middleware, it responds to all others with 403. Wrap [`cors`] around it:
/// `scope("/api/v1").wrap(origins).wrap(cors())`.
#[derive(Debug, Clone)]
pub struct Origins(Arc<Allowed>);

#[derive(Debug)]
enum Allowed {
    Any,
    Listed { fixed: Vec<String>, additional: RwLock<Vec<String>> },
}

impl Origins {
    /// Takes origins (`https://example.com`), subdomain wildcards (`https://*.example.com`) or `*` for every website.
    pub fn new(allowed: &[String]) -> Self {
        if allowed.iter().any(|origin| origin == "*") {
            return Self(Arc::new(Allowed::Any));
        }
        Self(Arc::new(Allowed::Listed { fixed: allowed.to_vec(), additional: RwLock::default() }))
    }

    /// Allows these in addition to those given to `new`, replacing the previous additions.
    pub fn set_additional_origins(&self, origins: Vec<String>) {
        if let Allowed::Listed { additional, .. } = &*self.0 {
            *additional.write().unwrap_or_else(PoisonError::into_inner) = origins;
        }
    }

    /// `host` is the request's `Host` header.
    pub fn allow(&self, origin: &HeaderValue, host: Option<&HeaderValue>) -> bool {
        origin.to_str().is_ok_and(|origin| self.allow_str(origin, host))
    }

    pub fn allow_str(&self, origin: &str, host: Option<&HeaderValue>) -> bool {
        let matches_any = |listed: &[String]| listed.iter().any(|pattern| matches_pattern(pattern, origin));
        match &*self.0 {
            Allowed::Any => true,
            Allowed::Listed { fixed, additional } => {
                matches_any(fixed)
                    || Self::is_same_host(origin, host)
                    || matches_any(&additional.read().unwrap_or_else(PoisonError::into_inner))
            }
        }
    }

    /// Ignores the scheme, since a proxy may terminate TLS.
    pub fn is_same_host(origin: &str, host: Option<&HeaderValue>) -> bool {
        let authority = origin.strip_prefix("https://").or_else(|| origin.strip_prefix("http://"));
        match (authority, host.and_then(|host| host.to_str().ok())) {
            (Some(authority), Some(host)) => authority.eq_ignore_ascii_case(host),
            _ => false,
        }
    }
}

/// Lets every website send requests and read responses. Use it only around [`Origins`].
pub fn cors() -> Cors {
    Cors::default()
        .allow_any_origin()
        .allowed_methods([Method::GET, Method::POST, Method::PUT, Method::PATCH, Method::DELETE])
        // Pages add their own, such as for tracing.
        .allow_any_header()
        .expose_headers([header::RETRY_AFTER, HeaderName::from_static("x-request-id")])
        .max_age(PREFLIGHT_MAX_AGE_S)
}

fn matches_pattern(listed: &str, origin: &str) -> bool {
    let listed = listed.to_ascii_lowercase();
    let origin = origin.to_ascii_lowercase();
    let Some((scheme, parent)) = listed.split_once("*.") else { return listed == origin };
    let subdomain = origin.strip_circumfix(scheme, parent);
    subdomain.is_some_and(|names| {
        let is_name = |name: &str| !name.is_empty() && !name.contains(['/', ':', '@']);
        names.strip_suffix('.').is_some_and(|names| names.split('.').all(is_name))
    })
}

impl<S, B> Transform<S, ServiceRequest> for Origins
where
    S: Service<ServiceRequest, Response = ServiceResponse<B>, Error = Error>,
{
    type Response = ServiceResponse<EitherBody<B>>;
    type Error = Error;
    type InitError = ();
    type Transform = OriginGuard<S>;
    type Future = Ready<Result<Self::Transform, ()>>;

    fn new_transform(&self, service: S) -> Self::Future {
        ready(Ok(OriginGuard { service, origins: self.clone() }))
    }
}

pub struct OriginGuard<S> {
    service: S,
    origins: Origins,
}

type Wrapped<B> = ServiceResponse<EitherBody<B>>;

impl<S, B> Service<ServiceRequest> for OriginGuard<S>
where
    S: Service<ServiceRequest, Response = ServiceResponse<B>, Error = Error>,
{
    type Response = Wrapped<B>;
    type Error = Error;
    type Future = Either<MapOk<S::Future, fn(S::Response) -> Wrapped<B>>, Ready<Result<Wrapped<B>, Error>>>;

    forward_ready!(service);

    fn call(&self, request: ServiceRequest) -> Self::Future {
        let headers = request.headers();
        match headers.get(header::ORIGIN) {
            Some(origin) if !self.origins.allow(origin, headers.get(header::HOST)) => {
                let problem = origin_not_allowed(&String::from_utf8_lossy(origin.as_bytes()));
                // `error_response` keeps the error for the request log.
                Either::Right(ready(Ok(request.error_response(problem).map_into_right_body())))
            }
            _ => Either::Left(self.service.call(request).map_ok(ServiceResponse::map_into_left_body)),
        }
    }
}

fn origin_not_allowed(origin: &str) -> Problem {
    let detail = if origin == "null" {
        "a page that's opened from a file or in a sandbox has the origin null. Serve it over HTTP, then add its \
         address under Settings > Chat widget > Allowed websites, or to ALLOWED_ORIGINS"
            .to_owned()
    } else {
        format!(
            "if this is your website, add {origin} under Settings > Chat widget > Allowed websites, or to \
             ALLOWED_ORIGINS"
        )
    };
    Problem::new(StatusCode::FORBIDDEN, "origin_not_allowed", "Origin not allowed").with_detail(detail)
}
