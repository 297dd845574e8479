//! Finishes a change even if its client disconnects. The framework would drop the handler, possibly between two writes.
//!
//! The request holds its connection's permit, so the connection limits also bound these handlers.

use actix_web::dev::ServiceRequest;
use actix_web::http::Method;
use actix_web::{Error, HttpMessage as _};
use futures_util::future::LocalBoxFuture;

use crate::Problem;

/// Uploads are exempt, because disconnecting is how a sender cancels one.
pub(super) fn must_finish(request: &ServiceRequest) -> bool {
    let is_upload =
        request.method() == Method::PUT && !request.content_type().eq_ignore_ascii_case("application/json");
    !request.method().is_safe() && !is_upload
}

pub(super) fn detach<T: 'static>(
    handler: impl Future<Output = Result<T, Error>> + 'static,
) -> LocalBoxFuture<'static, Result<T, Error>> {
    let task = actix_web::rt::spawn(handler);
    Box::pin(async { task.await.map_err(Problem::internal)? })
}
