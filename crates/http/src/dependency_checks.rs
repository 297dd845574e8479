//! Runs the checks behind `/readyz` and `/statusz`.

use std::fmt::Display;
use std::sync::Arc;
use std::time::{Duration, Instant};

use actix_web::http::StatusCode;
use futures_util::FutureExt;
use futures_util::future::{BoxFuture, join_all};
use serde::Serialize;
use tokio::sync::Mutex;

const CHECK_TIMEOUT: Duration = Duration::from_secs(2);

type Check = dyn Fn() -> BoxFuture<'static, Result<(), String>> + Send + Sync;

/// Something the service needs, with its health check.
#[derive(Clone)]
pub struct Dependency {
    name: &'static str,
    remedy: &'static str,
    check: Arc<Check>,
    is_critical: bool,
}

impl Dependency {
    /// `remedy` tells the operator what to do when the check fails.
    pub fn new<F, Fut, E>(name: &'static str, remedy: &'static str, check: F) -> Self
    where
        F: Fn() -> Fut + Send + Sync + 'static,
        Fut: Future<Output = Result<(), E>> + Send + 'static,
        E: Display,
    {
        let check = move || check().map(|result| result.map_err(|error| error.to_string())).boxed();
        Self { name, remedy, check: Arc::new(check), is_critical: true }
    }

    /// A failure is reported but leaves the service ready, for cases where routing elsewhere would not help.
    #[must_use]
    pub fn non_critical(self) -> Self {
        Self { is_critical: false, ..self }
    }

    async fn state(&self) -> DependencyState {
        let started = Instant::now();
        let result = tokio::time::timeout(CHECK_TIMEOUT, (self.check)()).await;
        let detail = match result {
            Ok(Ok(())) => None,
            Ok(Err(detail)) => Some(detail),
            Err(_elapsed) => Some(format!("timed out after {} s", CHECK_TIMEOUT.as_secs())),
        };
        DependencyState {
            name: self.name,
            status: if detail.is_none() { "ok" } else { "failing" },
            duration_ms: u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX),
            remedy: detail.is_some().then_some(self.remedy),
            detail,
        }
    }
}

#[derive(Serialize)]
pub(crate) struct Readiness {
    status: &'static str,
    service: &'static str,
    dependencies: Vec<DependencyState>,
}

impl Readiness {
    pub(crate) fn is_ready(&self) -> bool {
        self.status == READY
    }

    /// Logs a change of readiness with the reasons, which the public response omits.
    fn log_change(&self) {
        if self.is_ready() {
            return tracing::info!("{} is ready again", self.service);
        }
        for state in self.dependencies.iter().filter(|state| state.detail.is_some()) {
            let detail = state.detail.as_deref().unwrap_or_default();
            let remedy = state.remedy.unwrap_or_default();
            tracing::warn!("{} is not ready ({}): {detail}. To fix: {remedy}", self.service, state.name);
        }
    }

    fn summary(&self) -> Summary {
        let is_degraded = self.is_ready() && self.dependencies.iter().any(|state| state.detail.is_some());
        Summary { status: self.status, warning: is_degraded.then_some(WARNING) }
    }
}

/// The public form of [`Readiness`].
#[derive(Clone, Copy, Serialize)]
pub(crate) struct Summary {
    status: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    warning: Option<&'static str>,
}

impl Summary {
    pub(crate) fn is_ready(self) -> bool {
        self.status == READY
    }
}

#[derive(Serialize)]
struct DependencyState {
    name: &'static str,
    status: &'static str,
    duration_ms: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    detail: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    remedy: Option<&'static str>,
}

const READY: &str = "ok";
const WARNING: &str = "a noncritical dependency is failing; see /readyz on MONITORING_BIND for details";

pub(crate) const fn readiness_status(is_ready: bool) -> (&'static str, StatusCode) {
    if is_ready { (READY, StatusCode::OK) } else { ("unavailable", StatusCode::SERVICE_UNAVAILABLE) }
}

#[derive(Clone)]
pub(crate) struct DependencyChecks {
    service: &'static str,
    dependencies: Vec<Dependency>,
    cache_ttl: Duration,
    cached: Arc<Mutex<Option<(Instant, Summary)>>>,
}

impl DependencyChecks {
    pub(crate) fn new(service: &'static str, dependencies: Vec<Dependency>, cache_ttl: Duration) -> Self {
        Self { service, dependencies, cache_ttl, cached: Arc::default() }
    }

    pub(crate) async fn readiness(&self) -> Readiness {
        let dependencies = join_all(self.dependencies.iter().map(Dependency::state)).await;
        let is_ready = self
            .dependencies
            .iter()
            .zip(&dependencies)
            .all(|(dependency, state)| !dependency.is_critical || state.detail.is_none());
        Readiness { status: readiness_status(is_ready).0, service: self.service, dependencies }
    }

    /// Concurrent callers share one run, so that public requests cannot load the database.
    pub(crate) async fn summary(&self) -> Summary {
        let mut cached = self.cached.lock().await;
        if let Some((at, summary)) = *cached
            && at.elapsed() < self.cache_ttl
        {
            return summary;
        }
        let readiness = self.readiness().await;
        let summary = readiness.summary();
        let was_ready = cached.is_none_or(|(_, before)| before.status == READY);
        if was_ready != readiness.is_ready() {
            readiness.log_change();
        }
        *cached = Some((Instant::now(), summary));
        summary
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    #[tokio::test]
    async fn concurrent_requests_share_one_check_and_get_no_reason() {
        let runs = Arc::new(AtomicUsize::new(0));
        let counter = Arc::clone(&runs);
        let failing = Dependency::new("database", "fix it", move || {
            counter.fetch_add(1, Ordering::Relaxed);
            async {
                tokio::task::yield_now().await;
                Err("the disk is full")
            }
        });
        let checks = DependencyChecks::new("test", vec![failing], Duration::MAX);
        for summary in join_all((0..100).map(|_| checks.summary())).await {
            assert_eq!(serde_json::to_string(&summary).unwrap(), r#"{"status":"unavailable"}"#);
        }
        assert_eq!(runs.load(Ordering::Relaxed), 1);
    }
}
