use std::time::Duration;

use tokio::signal::unix::{Signal, SignalKind, signal as listen};
use tokio_util::sync::CancellationToken;

const SECOND_SIGNAL_EXIT_CODE: i32 = 130;

/// Returns a token that the first SIGTERM or SIGINT cancels. A second signal exits immediately.
///
/// # Panics
/// Outside a Tokio runtime, or if a signal handler can't be installed.
pub fn signal() -> CancellationToken {
    let token = CancellationToken::new();
    let mut signals = Signals {
        terminate: listen(SignalKind::terminate()).expect("SIGTERM can be handled"),
        interrupt: listen(SignalKind::interrupt()).expect("SIGINT can be handled"),
    };
    let trigger = token.clone();
    tokio::spawn(async move {
        let name = signals.next().await;
        tracing::info!("{name} received; shutting down gracefully");
        trigger.cancel();
        let name = signals.next().await;
        tracing::warn!("{name} received again; exiting immediately");
        std::process::exit(SECOND_SIGNAL_EXIT_CODE);
    });
    token
}

struct Signals {
    terminate: Signal,
    interrupt: Signal,
}

impl Signals {
    async fn next(&mut self) -> &'static str {
        tokio::select! {
            _ = self.terminate.recv() => "SIGTERM",
            _ = self.interrupt.recv() => "SIGINT",
        }
    }
}

/// Waits up to `limit` for `work`. Logs a warning and returns `false` on timeout.
pub async fn drain(what: &str, limit: Duration, work: impl Future<Output = ()>) -> bool {
    let done = tokio::time::timeout(limit, work).await.is_ok();
    if !done {
        let limit_ms = u64::try_from(limit.as_millis()).unwrap_or(u64::MAX);
        tracing::warn!(
            limit_ms,
            "timed out waiting for {what}; unfinished work will resume on the next start"
        );
    }
    done
}
