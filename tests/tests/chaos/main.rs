//! Kills processes and servers repeatedly under load: nothing may be lost or duplicated.
//!
//! By default each is killed a few times; `DESKBELL_TEST_CHAOS=long` (`make chaos`) raises the count.

mod broker;
mod customers;
mod database;
mod notifier;
mod process;
mod webhooks;

use deskbell_e2e::{Deployment, Load, Mode, Setup};

/// Concurrent customers, each sending about eight messages a second.
const VISITORS: usize = 8;
const MESSAGES_BETWEEN: usize = 40;

fn kills() -> usize {
    if is_long() { 20 } else { 2 }
}

#[expect(clippy::disallowed_methods, reason = "the run length comes from an environment variable")]
fn is_long() -> bool {
    std::env::var("DESKBELL_TEST_CHAOS").is_ok_and(|length| length == "long")
}

/// Republishes unrecorded events quickly.
fn impatient() -> Setup {
    Setup::ordinary().with("DESKBELL__OUTBOX__REPUBLISH_AFTER_MS", "3000")
}

/// Starts a deployment with a high daily cap.
async fn start(mode: Mode, setup: Setup) -> Deployment {
    let deskbell = Deployment::start(mode, setup).await;
    let admin = deskbell.admin().await;
    let change = admin.change_settings(|settings| {
        settings["daily_cap_segments"] = 100_000.into();
        // Otherwise a reminder would become due during the test.
        settings["unassigned_after_s"] = 86_400.into();
    });
    change.await;
    deskbell
}

fn visitors(deskbell: &Deployment) -> Load {
    some_visitors(deskbell, VISITORS)
}

fn some_visitors(deskbell: &Deployment, visitors: usize) -> Load {
    Load::start(&deskbell.website, deskbell.ledger(), visitors)
}

/// Stops the load, lets it settle, and checks that nothing is lost or duplicated and every notice was texted.
async fn judge(deskbell: &Deployment, load: Load, what: &str) {
    load.goes_on(MESSAGES_BETWEEN).await;
    load.stop().await;
    deskbell.settled().await;
    deskbell.check().await;
    let facts = deskbell.facts().await;
    let (notices, texts) = (&facts.stored.deliveries, facts.texts.len());
    let flagged = notices.iter().filter(|notice| notice.resend.is_some()).count();
    let unsent =
        notices.iter().filter(|notice| matches!(notice.state.as_str(), "suppressed" | "failed")).count();
    eprintln!(
        "{what}: {} messages acknowledged, {} notices, {texts} SMS, {flagged} notices flagged as possibly doubled",
        deskbell.ledger().acknowledgements(),
        notices.len(),
    );
    assert_eq!(unsent, 0, "no notice should be suppressed or failed");
}
