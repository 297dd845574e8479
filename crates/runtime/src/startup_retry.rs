//! Retries for a database or broker that may start later than this process. For start-up only.

use std::error::Error;
use std::fmt;
use std::time::Duration;

use backon::{ExponentialBuilder, Retryable as _};
use tokio::time::{Instant, timeout_at};
use tokio_util::sync::CancellationToken;

use crate::exit::format_chain;

const BACKOFF: ExponentialBuilder = ExponentialBuilder::new()
    .with_min_delay(Duration::from_millis(100))
    .with_max_delay(Duration::from_secs(5))
    .without_max_times();

/// `?` converts any error to [`AttemptError::Transient`].
#[derive(Debug)]
pub enum AttemptError {
    Transient(anyhow::Error),
    /// For example, a wrong password or schema version.
    Permanent(anyhow::Error),
}

impl AttemptError {
    pub fn permanent(error: impl Into<anyhow::Error>) -> Self {
        Self::Permanent(error.into())
    }
}

impl<E: Into<anyhow::Error>> From<E> for AttemptError {
    fn from(error: E) -> Self {
        Self::Transient(error.into())
    }
}

#[derive(Debug)]
pub enum StartError {
    Unavailable {
        what: String,
        limit: Duration,
        /// The last attempt's error.
        source: anyhow::Error,
    },
    /// Reachable but unusable.
    Rejected { what: String, source: anyhow::Error },
    /// Shutdown was requested during the wait.
    Interrupted,
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unavailable { what, limit, .. } => {
                write!(f, "couldn't connect to {what} within {} s", limit.as_secs_f64())
            }
            Self::Rejected { what, .. } => write!(f, "couldn't use {what}"),
            Self::Interrupted => f.write_str("interrupted during startup"),
        }
    }
}

impl Error for StartError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            Self::Unavailable { source, .. } | Self::Rejected { source, .. } => Some(source.as_ref()),
            Self::Interrupted => None,
        }
    }
}

/// Retries `attempt` with backoff (0.1 s to 5 s). Gives up on [`AttemptError::Permanent`], on `shutdown`, or
/// after `limit`, which also cancels a hanging attempt.
pub async fn with_backoff<T, F, Fut>(
    what: &str,
    limit: Duration,
    shutdown: &CancellationToken,
    mut attempt: F,
) -> Result<T, StartError>
where
    F: FnMut() -> Fut,
    Fut: Future<Output = Result<T, AttemptError>>,
{
    let deadline = Instant::now() + limit;
    let bounded_attempt = || {
        let attempt = timeout_at(deadline, attempt());
        async { attempt.await.unwrap_or_else(|_elapsed| Err(anyhow::anyhow!("timed out").into())) }
    };

    let attempts = bounded_attempt
        .retry(BACKOFF)
        .when(|error| matches!(error, AttemptError::Transient(_)))
        .adjust(|_, delay| delay.filter(|delay| Instant::now() + *delay < deadline))
        .notify(|(AttemptError::Transient(source) | AttemptError::Permanent(source)), delay| {
            tracing::warn!(
                name: "retry",
                error = format_chain(source.as_ref()),
                retry_delay_ms = u64::try_from(delay.as_millis()).unwrap_or(u64::MAX),
                "failed to connect to {what}; retrying"
            );
        });
    let outcome = shutdown.run_until_cancelled(attempts).await.ok_or(StartError::Interrupted)?;

    outcome.map_err(|error| match error {
        AttemptError::Transient(source) => StartError::Unavailable { what: what.to_owned(), limit, source },
        AttemptError::Permanent(source) => StartError::Rejected { what: what.to_owned(), source },
    })
}
