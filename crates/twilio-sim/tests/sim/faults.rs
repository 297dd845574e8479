//! Each fault behaves as documented, and the Twilio client classifies it correctly.

use std::assert_matches;
use std::io::ErrorKind;
use std::time::Duration;

use deskbell_twilio::{Auth, ErrorClass, ListFilter, ReadError, SendError};
use deskbell_twilio_sim::{FaultKind, FaultSpec, Operation};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use crate::setup::{ACCOUNT, OTHER, TIMEOUT, TO, TOKEN, client, client_with, send, start, text};

/// Returns the client's result, the number of accepted messages, and the recorded response status.
async fn send_with_fault(fault: FaultSpec, timeout: Duration) -> (Result<(), SendError>, usize, String) {
    let sim = start().await;
    sim.inject_fault(fault);
    let client = client_with(&sim, ACCOUNT, Auth::AuthToken(TOKEN.into()), timeout);
    let result = client.create_message(&text(TO, "Hi")).await.map(drop);
    assert_eq!((sim.counts().requests, sim.counts().faults), (1, 1));
    (result, sim.counts().accepted, sim.requests().remove(0).response_status)
}

#[tokio::test]
async fn unknown_outcomes_are_ambiguous() {
    let plain = FaultSpec::new;
    for (fault, accepted, response_status) in [
        (plain(FaultKind::AcceptThenDrop), 1, "dropped"),
        (plain(FaultKind::AcceptThen500), 1, "500"),
        (plain(FaultKind::Error500), 0, "500"),
        (plain(FaultKind::Hang), 0, "pending"),
        (FaultSpec { accept: true, ..plain(FaultKind::Hang) }, 1, "pending"),
        (FaultSpec { delay_ms: Some(20), ..plain(FaultKind::Hang) }, 0, "dropped"),
        (FaultSpec { delay_ms: Some(60_000), ..plain(FaultKind::SlowBody) }, 1, "201"),
        (plain(FaultKind::TruncatedJson), 1, "201"),
        (plain(FaultKind::Html502), 0, "502"),
        (FaultSpec { accept: true, ..plain(FaultKind::Html502) }, 1, "502"),
        (plain(FaultKind::ResetBeforeReading), 0, "dropped"),
    ] {
        let (result, count, recorded) = send_with_fault(fault.clone(), Duration::from_millis(400)).await;
        assert_matches!(result, Err(SendError::Ambiguous { .. }), "{fault:?}: {result:?}");
        assert_eq!((count, &*recorded), (accepted, response_status), "{fault:?}");
    }
}

#[tokio::test]
async fn slow_body_within_timeout_succeeds() {
    let fault = FaultSpec { delay_ms: Some(40), ..FaultSpec::new(FaultKind::SlowBody) };
    assert_eq!(send_with_fault(fault, TIMEOUT).await.0, Ok(()));
}

#[tokio::test]
async fn rejections_include_code_and_create_no_message() {
    for (fault, status, code) in [
        (FaultSpec::new(FaultKind::Unauthorized), "401", 20003),
        (
            FaultSpec { status: Some(403), code: Some(20005), ..FaultSpec::new(FaultKind::ApiError) },
            "403",
            20005,
        ),
    ] {
        let (result, accepted, response_status) = send_with_fault(fault, TIMEOUT).await;
        assert_eq!((result.unwrap_err().code(), accepted, &*response_status), (Some(code), 0, status));
    }
    let limited = FaultSpec { retry_after: Some("2".to_owned()), ..FaultSpec::new(FaultKind::RateLimited) };
    let retry_after = Some(Duration::from_secs(2));
    let expected = SendError::RateLimited { retry_after, code: Some(20429), class: ErrorClass::Backoff };
    assert_eq!(send_with_fault(limited, TIMEOUT).await, (Err(expected), 0, "429".to_owned()));
}

#[tokio::test]
async fn drop_closes_and_reset_resets_connection() {
    for (kind, expected) in
        [(FaultKind::AcceptThenDrop, Ok(0)), (FaultKind::ResetBeforeReading, Err(ErrorKind::ConnectionReset))]
    {
        let sim = start().await;
        sim.inject_fault(FaultSpec::new(kind));
        let mut stream = TcpStream::connect(sim.url.trim_start_matches("http://")).await.unwrap();
        let request =
            format!("POST /2010-04-01/Accounts/{ACCOUNT}/Messages.json HTTP/1.1\r\nHost: x\r\n\r\n");
        stream.write_all(request.as_bytes()).await.unwrap();
        assert_eq!(stream.read(&mut [0; 10]).await.map_err(|error| error.kind()), expected);
    }
}

#[tokio::test]
async fn fault_triggers_only_on_matching_requests() {
    let sim = start().await;
    let error = FaultSpec::new(FaultKind::Error500);
    sim.inject_fault(FaultSpec { on: Operation::List, ..error.clone() });
    sim.inject_fault(FaultSpec { to: Some(TO.to_owned()), every: Some(2), times: Some(2), ..error });
    let mut failed = Vec::new();
    for number in 1..=6 {
        send(&sim, OTHER).await.unwrap();
        failed.extend(send(&sim, TO).await.err().map(|_| number));
    }
    assert_eq!(failed, [2, 4]);

    let list = async || client(&sim).list_messages(&ListFilter::default(), 1).await;
    assert_matches!(list().await, Err(ReadError::Api { status: 500, .. }));
    sim.clear_faults();
    assert_eq!(list().await.unwrap().len(), 10);
}
