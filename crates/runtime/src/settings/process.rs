use std::str::FromStr;
use std::time::Duration;

use serde::Deserialize;

use super::deserializers;
use super::validation::{Section, Validator};

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProcessSettings {
    /// Threads for everything but HTTP; 0 means one per core.
    pub worker_threads: usize,
    /// How long a starting process tries to reach its database and broker before it gives up.
    pub startup_timeout_ms: u64,
    /// How long in-flight work may take after shutdown begins.
    pub shutdown_timeout_ms: u64,
}

impl ProcessSettings {
    pub fn startup_timeout(&self) -> Duration {
        Duration::from_millis(self.startup_timeout_ms)
    }

    pub fn shutdown_timeout(&self) -> Duration {
        Duration::from_millis(self.shutdown_timeout_ms)
    }
}

impl Section for ProcessSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.in_range("worker_threads", self.worker_threads, 0, 1024);
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogFormat {
    Text,
    /// One JSON object per line.
    Json,
}

impl FromStr for LogFormat {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "text" => Ok(Self::Text),
            "json" => Ok(Self::Json),
            _ => Err("expected text or json"),
        }
    }
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TelemetrySettings {
    #[serde(deserialize_with = "deserializers::parsed")]
    pub format: LogFormat,
    /// A `tracing` filter: `info`, `warn,deskbell_bus=debug`.
    pub filter: String,
}

impl Section for TelemetrySettings {
    fn check(&self, check: &mut Validator<'_>) {
        let parsed = self.filter.parse::<tracing_subscriber::filter::Targets>();
        check.expect(
            "filter",
            parsed.is_ok(),
            "expected a log filter such as info or warn,deskbell_bus=debug",
        );
    }
}
