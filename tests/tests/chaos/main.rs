//! Kills processes and servers repeatedly under load: nothing may be lost or duplicated.
//!
//! By default each is killed a few times; `DESKBELL_TEST_CHAOS=long` (`make chaos`) raises the count.

mod broker;
mod chat_api;
mod database;
mod notifier;
mod offline_replies;
mod webhooks;

use deskbell_e2e::{Deployment, Load, Mode, Setup};

/// Concurrent customers, each sending about eight messages a second.
const VISITORS: usize = 8;
const MESSAGES_BETWEEN_KILLS: usize = 40;

fn kill_count() -> usize {
    if is_long() { 20 } else { 2 }
}

#[expect(clippy::disallowed_methods, reason = "the run length comes from an environment variable")]
fn is_long() -> bool {
    std::env::var("DESKBELL_TEST_CHAOS").is_ok_and(|length| length == "long")
}

/// Republishes unrecorded events quickly.
fn chaos_setup() -> Setup {
    Setup::standard().with("DESKBELL__OUTBOX__REPUBLISH_AFTER_MS", "3000")
}

/// Starts a deployment with a high daily cap.
async fn start(mode: Mode, setup: Setup) -> Deployment {
    let deskbell = Deployment::start(mode, setup).await;
    let admin = deskbell.admin().await;
    let change = admin.change_settings(|settings| {
        settings["daily_cap_segments"] = 100_000.into();
        // Otherwise a chat's second notice could become due, and replace a first one that an outage delayed.
        settings["customer_reply_after_s"] = 3_600.into();
        settings["unassigned_after_s"] = 86_400.into();
    });
    change.await;
    deskbell
}

fn start_load(deskbell: &Deployment) -> Load {
    start_load_with(deskbell, VISITORS)
}

fn start_load_with(deskbell: &Deployment, visitors: usize) -> Load {
    Load::start(&deskbell.website, deskbell.ledger(), visitors)
}

/// Stops the load, lets it settle, and checks that nothing is lost or duplicated and every notice was texted.
async fn stop_and_verify(deskbell: &Deployment, load: Load, label: &str) {
    load.wait_for_acks(MESSAGES_BETWEEN_KILLS).await;
    load.stop().await;
    deskbell.wait_until_settled().await;
    deskbell.check_invariants().await;
    let facts = deskbell.snapshot().await;
    let notices = &facts.stored.deliveries;
    let texts = facts.texts.len();
    let flagged = notices.iter().filter(|notice| notice.resend.is_some()).count();
    let unsent: Vec<_> = notices
        .iter()
        .filter(|notice| matches!(notice.state.as_str(), "suppressed" | "failed"))
        .map(|notice| &notice.reason)
        .collect();
    eprintln!(
        "{label}: {} messages acknowledged, {} notices, {texts} SMS, {flagged} notices flagged as possible duplicates",
        deskbell.ledger().ack_count(),
        notices.len(),
    );
    assert!(unsent.is_empty(), "notices were suppressed or failed: {unsent:?}");
}
