//! CSRF protection, in addition to `SameSite` cookies.
//!
//! Browsers send `Sec-Fetch-Site` (Fetch Metadata), which pages cannot forge. Where they do not (older ones, or
//! plain http), they send `Origin` with every unsafe request. A client that sends neither, such as `curl`, is
//! not a browser, has no cookies to abuse, and is let through.

use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::http::header::{self, HeaderMap};
use deskbell_http::{Origins, Problem};

use crate::site_config::SiteConfig;

const SEC_FETCH_SITE: &str = "sec-fetch-site";

pub(crate) fn check(headers: &HeaderMap, site: &SiteConfig) -> Result<(), Problem> {
    let value = |name: &str| headers.get(name).map(|value| value.to_str().unwrap_or_default());
    let is_same_origin = match (value(SEC_FETCH_SITE), value(header::ORIGIN.as_str())) {
        (Some("same-origin" | "none"), _) => true,
        (Some(_another_site), _) => false,
        (None, Some(origin)) => origin.eq_ignore_ascii_case(&site.origin),
        (None, None) => true,
    };
    if is_same_origin {
        return Ok(());
    }
    Err(cross_site_error("Cross-site request blocked", site))
}

/// Rejects cross-origin WebSockets. Browsers let any page open one, but always send `Origin` (RFC 6455 §10.2).
pub(crate) fn require_same_origin(request: &HttpRequest, site: &SiteConfig) -> Result<(), Problem> {
    let headers = request.headers();
    let allowed = Origins::new(std::slice::from_ref(&site.origin));
    match headers.get(header::ORIGIN) {
        Some(origin) if allowed.allow(origin, headers.get(header::HOST)) => Ok(()),
        _ => Err(cross_site_error("Cross-site connection blocked", site)),
    }
}

fn cross_site_error(title: &'static str, site: &SiteConfig) -> Problem {
    Problem::new(StatusCode::FORBIDDEN, "cross_site", title).with_detail(format!(
        "Requests must come from {}. If that isn't the admin panel's URL, update PUBLIC_ADMIN_URL.",
        site.origin
    ))
}
