use std::cell::Cell;
use std::time::Duration;

use anyhow::{Context, anyhow};
use deskbell_runtime::startup_retry::{AttemptError, StartError, with_backoff};
use deskbell_runtime::{CancellationToken, exit};

#[tokio::test]
async fn returns_first_successful_attempt() {
    let attempts = Cell::new(0);
    let shutdown = CancellationToken::new();
    let result = with_backoff("the broker", Duration::from_secs(30), &shutdown, || {
        attempts.set(attempts.get() + 1);
        let attempt = attempts.get();
        async move { if attempt < 3 { Err(anyhow!("refused").into()) } else { Ok(attempt) } }
    });
    assert_eq!(result.await.unwrap(), 3);
}

#[tokio::test]
async fn permanent_error_is_not_retried() {
    let attempts = Cell::new(0);
    let result: Result<(), _> =
        with_backoff("the database", Duration::from_secs(30), &CancellationToken::new(), || {
            attempts.set(attempts.get() + 1);
            async { Err(AttemptError::permanent(anyhow!("the password is wrong"))) }
        })
        .await;
    let error = anyhow::Error::from(result.unwrap_err());
    assert_eq!(attempts.get(), 1);
    assert_eq!(exit::format_chain(error.as_ref()), "couldn't use the database: the password is wrong");
    assert_eq!(exit::code_for(&error), exit::SOFTWARE);
}

#[tokio::test]
async fn hung_attempt_times_out_and_exit_code_survives_context() {
    let result: Result<(), StartError> = with_backoff(
        "the broker",
        Duration::from_millis(20),
        &CancellationToken::new(),
        std::future::pending,
    )
    .await;
    let error = Err::<(), _>(result.unwrap_err()).context("starting").unwrap_err();
    assert_eq!(
        exit::format_chain(error.as_ref()),
        "starting: couldn't connect to the broker within 0.02 s: timed out"
    );
    assert_eq!(exit::code_for(&error), exit::UNAVAILABLE);
}
