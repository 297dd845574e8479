//! `deskbell demo` creates a sample business, and only in an empty database.

use std::time::Duration;

use deskbell_e2e::{Deployment, Mode, OWNER, SOON, Service, Setup, eventually};
use serde_json::Value;

/// Seeding takes about 15 seconds, longer on a busy machine.
const A_DAY: Duration = Duration::from_secs(150);

#[tokio::test(flavor = "multi_thread")]
async fn a_company_has_had_a_busy_day() {
    let mut deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
    deskbell.spawn(Service::AdminApi, "deskbell", &["demo"]);
    deskbell.ready(Service::AdminApi).await;
    deskbell.process(Service::AdminApi).wait_for_line("the demo is ready", A_DAY);

    let admin = deskbell.admin().await;
    let chats = admin.get("/api/v1/conversations?limit=50").await;
    let chats = chats["conversations"].as_array().expect("conversations is an array").clone();
    let standing = |status: &str| chats.iter().filter(|chat| chat["status"] == status).count();
    assert_eq!((standing("waiting"), standing("open"), standing("closed")), (4, 3, 5), "{chats:#?}");
    let spanish = chats.iter().filter(|chat| chat["locale"] == "es").count();
    assert_eq!(spanish, 4, "{chats:#?}");
    for end in ["delivered", "failed", "not_sent"] {
        let log = admin.get(&format!("/api/v1/notifications/deliveries?step={end}")).await;
        assert!(log["deliveries"].as_array().is_some_and(|found| !found.is_empty()), "{end}: {log:#}");
    }
    assert!(deskbell.phone(OWNER).len() > 10, "owner received texts");
    // On a busy machine, a text that just became due may briefly count as late.
    eventually("health is ok", SOON, async || {
        (admin.get("/api/v1/health").await["status"] == "ok").then_some(())
    })
    .await;
    assert_ne!(admin.get("/api/v1/site/installations").await["installations"], Value::Array(Vec::new()));

    deskbell.stop();
    let again = deskbell.deskbell(&["demo"]);
    let said = String::from_utf8_lossy(&again.stderr).into_owned() + &String::from_utf8_lossy(&again.stdout);
    assert!(!again.status.success() && said.contains("empty database"), "{said}");
}

#[tokio::test(flavor = "multi_thread")]
async fn nobody_real_is_texted() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
    let mut command = deskbell.command("deskbell");
    let refused = command.arg("demo").env("TWILIO_API_BASE_URL", "https://api.twilio.com").output().unwrap();
    let said =
        String::from_utf8_lossy(&refused.stderr).into_owned() + &String::from_utf8_lossy(&refused.stdout);
    assert!(!refused.status.success() && said.contains("can't use a real Twilio account"), "{said}");
}
