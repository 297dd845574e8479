//! Routes that take their method and path from the handler's OpenAPI annotation.

use actix_web::http::Method;
use actix_web::{Resource, Route, web};
use utoipa::openapi::HttpMethod;

pub struct DocumentedRoute {
    pub method: Method,
    /// The whole path, with its parameters in braces.
    pub path: String,
    /// The route matches every method until it is given a guard.
    pub handler: fn() -> Route,
}

impl DocumentedRoute {
    pub fn new<Operation: utoipa::Path>(handler: fn() -> Route) -> Self {
        let method = match Operation::methods()[..] {
            [HttpMethod::Get] => Method::GET,
            [HttpMethod::Post] => Method::POST,
            [HttpMethod::Put] => Method::PUT,
            [HttpMethod::Patch] => Method::PATCH,
            [HttpMethod::Delete] => Method::DELETE,
            _ => unreachable!("each handler has exactly one of these methods"),
        };
        Self { method, path: Operation::path(), handler }
    }
}

/// One resource per path, to be registered below `prefix`. Routes with the same path must be adjacent.
pub fn resources(routes: &[DocumentedRoute], prefix: &str) -> Vec<Resource> {
    let by_path = routes.chunk_by(|one, next| one.path == next.path);
    let resource = |path_routes: &[DocumentedRoute]| {
        let path = path_routes[0].path.strip_prefix(prefix).expect("all paths begin with the prefix");
        let add = |resource: Resource, route: &DocumentedRoute| {
            resource.route((route.handler)().method(route.method.clone()))
        };
        path_routes.iter().fold(web::resource(path), add)
    };
    by_path.map(resource).collect()
}

/// Generates `Operations`, the OpenAPI document, and `Operations::routes()` from modules that each have an annotated
/// `handle`, so that no route can be missing from the document.
#[macro_export]
macro_rules! documented_routes {
    ($($($module:ident)::+),+ $(,)?) => {
        #[derive(utoipa::OpenApi)]
        #[openapi(paths($($($module)::+::handle),+))]
        pub(crate) struct Operations;

        impl Operations {
            fn routes() -> Vec<$crate::DocumentedRoute> {
                vec![$(
                    $crate::DocumentedRoute::new::<$($module)::+::__path_handle>(|| actix_web::web::to($($module)::+::handle))
                ),+]
            }
        }
    };
}
