//! `http_requests_total` and `http_request_duration_seconds` by method, route pattern and status class.

use std::cell::RefCell;
use std::collections::HashMap;
use std::time::Duration;

use actix_web::http::StatusCode;
use metrics::{Counter, Histogram, counter, histogram};

/// A per-worker cache of metric handles, so that labels are built only once.
#[derive(Default)]
pub(super) struct RouteMetrics(RefCell<HashMap<String, Vec<Series>>>);

struct Series {
    method: &'static str,
    class: &'static str,
    requests: Counter,
    duration: Histogram,
}

impl RouteMetrics {
    pub(super) fn record(&self, method: &'static str, route: &str, status: StatusCode, duration: Duration) {
        let class = status_class(status);
        let mut routes = self.0.borrow_mut();
        if !routes.contains_key(route) {
            routes.insert(route.to_owned(), Vec::new());
        }
        let Some(series) = routes.get_mut(route) else { return };
        let existing = series.iter().position(|entry| entry.class == class && entry.method == method);
        let index = existing.unwrap_or_else(|| {
            series.push(Series::new(method, route, class));
            series.len() - 1
        });
        series[index].requests.increment(1);
        series[index].duration.record(duration);
    }
}

impl Series {
    fn new(method: &'static str, route: &str, class: &'static str) -> Self {
        let labels =
            [("method", method.to_owned()), ("route", route.to_owned()), ("status", class.to_owned())];
        Self {
            method,
            class,
            requests: counter!("http_requests_total", &labels),
            duration: histogram!("http_request_duration_seconds", &labels),
        }
    }
}

fn status_class(status: StatusCode) -> &'static str {
    match status.as_u16() / 100 {
        1 => "1xx",
        2 => "2xx",
        3 => "3xx",
        4 => "4xx",
        _ => "5xx",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn route_has_one_series_per_method_and_status_class() {
        let metrics = RouteMetrics::default();
        for method in ["GET", "other", "GET", "other"] {
            for status in [StatusCode::OK, StatusCode::CREATED, StatusCode::NOT_FOUND] {
                metrics.record(method, "/", status, Duration::ZERO);
            }
        }
        assert_eq!(metrics.0.borrow()["/"].len(), 4);
    }
}
