//! `deskbell demo` creates a sample business, and only in an empty database.

use std::time::Duration;

use deskbell_e2e::{Deployment, Mode, OWNER, SOON, Service, Setup, eventually};
use serde_json::Value;

/// Seeding takes about 15 seconds, longer on a busy machine.
const DEMO_TIMEOUT: Duration = Duration::from_secs(150);

#[tokio::test(flavor = "multi_thread")]
async fn demo_seeds_chats_and_deliveries() {
    let mut deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    deskbell.spawn(Service::AdminApi, "deskbell", &["demo"]);
    deskbell.wait_until_ready(Service::AdminApi).await;
    deskbell.process(Service::AdminApi).wait_for_line("the demo is ready", DEMO_TIMEOUT);

    let admin = deskbell.admin().await;
    let chats = admin.get("/api/v1/conversations?limit=13").await;
    let chats = chats["conversations"].as_array().expect("conversations is an array").clone();
    let count = |status: &str| chats.iter().filter(|chat| chat["status"] == status).count();
    assert_eq!((count("waiting"), count("open"), count("closed")), (5, 3, 5), "{chats:#?}");
    let spanish = chats.iter().filter(|chat| chat["locale"] == "es").count();
    assert_eq!(spanish, 4, "{chats:#?}");
    assert!(chats.iter().any(|chat| chat["preview"].to_string().contains("(Missed call)")), "{chats:#?}");
    let answered_emergencies =
        chats.iter().filter(|chat| chat["still_urgent"] == true && chat["urgent_since"].is_null());
    assert_eq!(answered_emergencies.map(|chat| &chat["name"]).collect::<Vec<_>>(), ["Miguel Santos"]);
    assert!(!deskbell.files().is_empty(), "the photo is stored");
    assert!(admin.get("/api/v1/on-call").await["shifts"][0].is_object());
    assert_ne!(admin.get("/api/v1/notifications/spend").await["days"][0]["segments"], 0);
    let report = admin.get("/api/v1/reports").await;
    for figure in ["/previous/stats/chats", "/teammates/1/urgent/chats", "/sources/2/stats/chats"] {
        assert!(report.pointer(figure).and_then(Value::as_u64) > Some(0), "{figure}: {report:#}");
    }
    for (step, is_empty) in [("delivered", false), ("failed", true)] {
        let log = admin.get(&format!("/api/v1/notifications/deliveries?step={step}")).await;
        assert!(
            log["deliveries"].as_array().is_some_and(|found| found.is_empty() == is_empty),
            "{step}: {log:#}"
        );
    }
    assert!(deskbell.texts_to(OWNER).len() > 10, "owner received texts");
    // On a busy machine, a text that just became due may briefly count as late.
    eventually("health is ok", SOON, async || {
        (admin.get("/api/v1/health").await["status"] == "ok").then_some(())
    })
    .await;
    assert_ne!(admin.get("/api/v1/site/installations").await["installations"], Value::Array(Vec::new()));

    deskbell.stop();
    let again = deskbell.run_cli(&["demo"]);
    let output =
        String::from_utf8_lossy(&again.stderr).into_owned() + &String::from_utf8_lossy(&again.stdout);
    assert!(!again.status.success() && output.contains("empty database"), "{output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_rejects_real_twilio_account() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let mut command = deskbell.command("deskbell");
    let rejected = command.arg("demo").env("TWILIO_API_BASE_URL", "https://api.twilio.com").output().unwrap();
    let output =
        String::from_utf8_lossy(&rejected.stderr).into_owned() + &String::from_utf8_lossy(&rejected.stdout);
    assert!(!rejected.status.success() && output.contains("can't use a real Twilio account"), "{output}");
}
