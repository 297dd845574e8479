//! Notifier for crash tests: `killable-notifier POINT:N` aborts the Nth time it reaches that fault point.

use std::process::ExitCode;
use std::sync::atomic::{AtomicU32, Ordering};

use anyhow::Context as _;
use deskbell_sms_notifier::faults::{FaultPoint, Faults};

fn main() -> ExitCode {
    deskbell_runtime::main("sms-notifier", async |settings, shutdown| {
        let wanted = std::env::args().nth(1).unwrap_or_default();
        let (point, times) = wanted.split_once(':').context("usage: killable-notifier POINT:N")?;
        let (point, times): (FaultPoint, u32) = (point.parse()?, times.parse()?);
        let passed = AtomicU32::new(0);
        let faults = Faults::scripted(move |here| {
            if here == point && passed.fetch_add(1, Ordering::SeqCst) + 1 == times {
                std::process::abort();
            }
            Ok(())
        });
        deskbell_sms_notifier::run(settings, faults, shutdown).await
    })
}
