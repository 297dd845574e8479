//! `/docs`: the viewer in `web/api-docs`, which displays the service's `/openapi.json`.

use actix_web::http::header::{self, HeaderValue};
use actix_web::{HttpRequest, HttpResponse};

use crate::{WebFile, WebFiles};

static FILES: WebFiles = include!(concat!(env!("OUT_DIR"), "/web_files.rs"));

/// The viewer may not load from, or send to, any other host.
const POLICY: &str = "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'unsafe-inline'; \
                      img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

pub(crate) async fn serve(request: HttpRequest) -> HttpResponse {
    let file = request.match_info().get("file").unwrap_or("index.html");
    let mut response = FILES.respond(&request, &format!("/{file}"), "no-cache");
    response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY));
    response
}
