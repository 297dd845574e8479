//! A minimal process on this runtime: waits for its database, then for a stop signal.
//! `cargo run --example minimal-service`

use std::process::ExitCode;
use std::time::Duration;

use anyhow::anyhow;
use deskbell_runtime::shutdown::drain;
use deskbell_runtime::startup_retry::{AttemptError, with_backoff};

fn main() -> ExitCode {
    deskbell_runtime::main("minimal-service", |settings, shutdown| async move {
        with_backoff("the database", settings.process.startup_timeout(), &shutdown, || async {
            if settings.database.is_sqlite() {
                Ok(())
            } else {
                Err(AttemptError::Transient(anyhow!("connection refused")))
            }
        })
        .await?;

        tracing::info!("running");
        shutdown.cancelled().await;

        let maybe_hang = async {
            if settings.process.worker_threads == 1 {
                std::future::pending::<()>().await;
            }
        };
        drain("in-flight work", Duration::from_millis(settings.process.shutdown_timeout_ms), maybe_hang)
            .await;
        tracing::info!("stopped");
        Ok(())
    })
}
