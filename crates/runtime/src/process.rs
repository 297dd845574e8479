//! The entry point of each binary: sets up settings, logs, metrics, TLS and Tokio, then runs the service.

use std::process::ExitCode;
use std::time::Duration;

use anyhow::Context;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio_util::sync::CancellationToken;

use crate::{Settings, exit, metrics, shutdown, telemetry};

/// With a lower limit, a busy website's chat connections can exhaust the file descriptors.
const OPEN_FILES_RECOMMENDED: u64 = 4_096;
/// How long blocking threads (DNS, file I/O) may delay the exit.
const RUNTIME_SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);

/// Runs a service to its end. `run` gets the settings and the token that SIGTERM and SIGINT cancel; the error it
/// returns becomes a line on standard error and an exit code (see [`exit`]).
pub fn main<F, Fut>(process: &'static str, run: F) -> ExitCode
where
    F: FnOnce(Settings, CancellationToken) -> Fut,
    Fut: Future<Output = anyhow::Result<()>>,
{
    match try_main(run) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => exit::fatal(process, &error),
    }
}

/// For a binary that takes no arguments. If it got any, prints its usage and returns the exit code.
pub fn reject_arguments(process: &str) -> Option<ExitCode> {
    let argument = std::env::args_os().nth(1)?;
    eprintln!(
        "Usage: {process}\n\nThis command takes no arguments. Configure it with environment variables, \
         .env, or deskbell.toml."
    );
    Some(if argument == "--help" || argument == "-h" { ExitCode::SUCCESS } else { ExitCode::from(2) })
}

/// Each connection needs a file descriptor, and the usual 1,024 are too few for a server.
fn raise_open_file_limit() {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let raised = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum });
    let limit = if raised.is_ok() { maximum } else { current };
    match limit {
        Some(limit) if limit < OPEN_FILES_RECOMMENDED => tracing::warn!(
            limit,
            "open file limit is only {limit}, which also caps connections; raise it (nofile, ulimit -n)"
        ),
        Some(limit) => tracing::debug!(limit, "open file limit is {limit} (including connections)"),
        None => {}
    }
}

fn try_main<F, Fut>(run: F) -> anyhow::Result<()>
where
    F: FnOnce(Settings, CancellationToken) -> Fut,
    Fut: Future<Output = anyhow::Result<()>>,
{
    let settings = Settings::load()?;
    telemetry::init(&settings.telemetry);
    tracing::info!("loaded settings from {}", settings.sources());

    raise_open_file_limit();

    let mut builder = tokio::runtime::Builder::new_multi_thread();
    if settings.process.worker_threads > 0 {
        builder.worker_threads(settings.process.worker_threads);
    }
    let runtime = builder.enable_all().build().context("couldn't start the async runtime")?;

    let result = runtime.block_on(async {
        tokio::spawn(metrics::upkeep(metrics::install()));
        let shutdown = shutdown::signal();
        run(settings, shutdown).await
    });
    runtime.shutdown_timeout(RUNTIME_SHUTDOWN_TIMEOUT);
    result
}
