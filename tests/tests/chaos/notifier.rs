//! Kills the notifier at each step of a notice's lifecycle.

use std::os::unix::process::ExitStatusExt as _;
use std::time::Duration;

use deskbell_e2e::{Deployment, EVENTUALLY, Mode, SOON, Service, eventually};
use deskbell_testkit::{Process, wait_until};
use deskbell_twilio_sim::{FaultKind, FaultSpec};

use crate::{MESSAGES_BETWEEN_KILLS, chaos_setup, kill_count, start, start_load, stop_and_verify};

const KILLABLE: &str = "examples/killable-notifier";
/// Fault points at which the notifier aborts itself.
const ABORTS_AT: [&str; 4] = ["received", "planned", "attempt_committed", "response_read"];
/// The test kills the notifier at this point, because only the simulator knows when it's reached.
const KILLED_AT: &str = "mid_post";
const SIGABRT: i32 = 6;
/// The simulator's response time, long enough to catch a request in flight.
const LATENCY_MS: u64 = 300;
/// Longer than an attempt's lease plus the reconcile window.
const FROZEN_FOR: Duration = Duration::from_secs(7);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recovers_from_crash_after_event_received() {
    abort_at(ABORTS_AT[0]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recovers_from_crash_after_notices_planned() {
    abort_at(ABORTS_AT[1]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recovers_from_crash_after_attempt_committed() {
    abort_at(ABORTS_AT[2]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recovers_from_crash_after_response_read() {
    abort_at(ABORTS_AT[3]).await;
}

async fn abort_at(point: &str) {
    let mut deskbell = start(Mode::Services, chaos_setup()).await;
    let load = start_load(&deskbell);
    load.wait_for_acks(MESSAGES_BETWEEN_KILLS).await;
    deskbell.kill9(Service::SmsNotifier);
    for kill in 1..=kill_count() {
        // Vary which pass through the fault point aborts.
        let trigger = format!("{point}:{}", kill % 3 + 1);
        deskbell.spawn(Service::SmsNotifier, KILLABLE, &[&trigger]);
        let notifier = deskbell.process(Service::SmsNotifier);
        let status = eventually(&format!("{trigger} is hit"), EVENTUALLY, async || notifier.status()).await;
        assert_eq!(status.signal(), Some(SIGABRT), "expected SIGABRT:\n{}", notifier.log());
        deskbell.mark_exited(Service::SmsNotifier);
    }
    deskbell.start_all().await;
    stop_and_verify(&deskbell, load, &format!("notifier killed {} times at {point}", kill_count())).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recovers_from_crash_mid_request() {
    let mut deskbell = start(Mode::Services, chaos_setup()).await;
    deskbell.twilio.update_behavior(|behavior| behavior.latency_ms = LATENCY_MS);
    // Some of the requests caught in flight are not accepted.
    let hang = FaultSpec { every: Some(3), delay_ms: Some(LATENCY_MS), ..FaultSpec::new(FaultKind::Hang) };
    deskbell.twilio.inject_fault(hang);
    let load = start_load(&deskbell);
    for _kill in 0..kill_count() {
        deskbell.start_all().await;
        let known = deskbell.twilio.counts().requests;
        wait_until("a request is in flight", EVENTUALLY, async || {
            let requests = deskbell.twilio.requests();
            let fresh = requests.iter().rev().take_while(|request| request.number > known);
            fresh
                .filter(|request| request.method == "POST")
                .any(|request| request.response_status == "pending")
        })
        .await;
        deskbell.kill9(Service::SmsNotifier);
    }
    deskbell.twilio.clear_faults();
    deskbell.start_all().await;
    stop_and_verify(&deskbell, load, &format!("notifier killed {} times at {KILLED_AT}", kill_count())).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recovers_when_one_of_two_notifiers_freezes_past_its_leases() {
    let mut deskbell = start(Mode::Services, chaos_setup()).await;
    deskbell.twilio.update_behavior(|behavior| behavior.latency_ms = LATENCY_MS);
    let mut command = deskbell.command("sms-notifier");
    let mut other = Process::spawn("the other notifier", command.env("SMS_NOTIFIER_BIND", "127.0.0.1:0"));
    other.wait_for_line("connected to the broker", SOON);
    let load = start_load(&deskbell);
    let freezes = kill_count() / 2;
    for _freeze in 0..freezes {
        load.wait_for_acks(MESSAGES_BETWEEN_KILLS).await;
        let notifier = deskbell.process(Service::SmsNotifier);
        notifier.freeze();
        load.run_for(FROZEN_FOR).await;
        notifier.thaw();
    }
    stop_and_verify(&deskbell, load, &format!("one of two notifiers frozen {freezes} times")).await;
    assert!(other.terminate(SOON).success(), "{}", other.log());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_fault_point_is_tested() {
    let deskbell = Deployment::prepare(Mode::Services, chaos_setup()).await;
    let output = deskbell.command(KILLABLE).arg("nowhere:1").output();
    let stderr = output.expect("notifier runs").stderr;
    let stderr = String::from_utf8_lossy_owned(stderr);
    let (_, names) = stderr
        .split_once("unknown fault point; expected ")
        .unwrap_or_else(|| panic!("error should list the fault points: {stderr}"));
    let mut names: Vec<&str> = names.trim().split(", ").map(|name| name.trim_start_matches("or ")).collect();
    names.sort_unstable();
    let mut tested: Vec<&str> = ABORTS_AT.into_iter().chain([KILLED_AT]).collect();
    tested.sort_unstable();
    assert_eq!(names, tested);
}
