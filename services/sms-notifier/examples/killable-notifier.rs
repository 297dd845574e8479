//! Notifier for crash tests: `killable-notifier POINT:N` aborts the Nth time it reaches that fault point.

use std::process::ExitCode;
use std::sync::atomic::{AtomicU32, Ordering};

use anyhow::Context as _;
use deskbell_sms_notifier::fault_injection::{FaultPoint, Faults};

fn main() -> ExitCode {
    deskbell_runtime::main("sms-notifier", async |settings, shutdown| {
        let argument = std::env::args().nth(1).unwrap_or_default();
        let (point, times) = argument.split_once(':').context("usage: killable-notifier POINT:N")?;
        let point: FaultPoint = point.parse()?;
        let times: u32 = times.parse()?;
        let hits = AtomicU32::new(0);
        let faults = Faults::scripted(move |current| {
            if current == point && hits.fetch_add(1, Ordering::SeqCst) + 1 == times {
                std::process::abort();
            }
            Ok(())
        });
        deskbell_sms_notifier::run(settings, faults, shutdown).await
    })
}
