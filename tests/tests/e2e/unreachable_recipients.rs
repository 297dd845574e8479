//! Recipients who have opted out or can no longer be texted.

use deskbell_e2e::{Deployment, FirstMessage, MANAGER, OWNER, SOON, Setup, e2e_tests, eventually};
use deskbell_twilio_sim::{FaultKind, FaultSpec, NewInbound, Outcome, RecipientRule};
use serde_json::Value;

use crate::staff_texts::{sms, with_manager};

e2e_tests! {
    twilio_opt_out_disables_recipient with with_manager(),
    trial_account_rejection_does_not_block_other_recipients with with_manager(),
    stop_opts_out_and_start_opts_back_in,
    start_resends_missed_chats_that_are_still_waiting,
    failures_count_even_if_retry_is_canceled with Setup::standard().with("DESKBELL__NOTIFIER__RETRY_DELAY_MAX_MS", "60000"),
    forged_stop_is_rejected,
    unreachable_phone_keeps_getting_texts_and_recovers,
    health_and_doctor_explain_twilio_rejection,
    carrier_rejection_is_explained,
}

fn reject_manager_with(code: u32) -> FaultSpec {
    FaultSpec {
        to: Some(MANAGER.to_owned()),
        status: Some(400),
        code: Some(code),
        ..FaultSpec::new(FaultKind::ApiError)
    }
}

async fn twilio_opt_out_disables_recipient(deskbell: &mut Deployment) {
    deskbell.twilio.inject_fault(reject_manager_with(21610));
    let admin = deskbell.admin().await;

    let first = deskbell.website.start_chat(FirstMessage::new("One")).await;
    deskbell.wait_until_settled().await;
    let log = admin.deliveries_for(&first).await;
    let rejected =
        log.iter().find(|delivery| delivery["recipient"]["phone"] == MANAGER).expect("delivery is logged");
    assert_eq!((&rejected["state"], &rejected["code"]), (&"failed".into(), &21610.into()), "{rejected:#}");
    assert_eq!(admin.disabled_reason(MANAGER).await.as_deref(), Some("opted_out"));

    let second = deskbell.website.start_chat(FirstMessage::new("Two")).await;
    let texts = deskbell.wait_for_texts(OWNER, 3).await;
    assert!(texts.iter().any(|text| text.body.contains("Can't text")), "{texts:?}");
    deskbell.wait_until_settled().await;
    let log = admin.deliveries_for(&second).await;
    let skipped =
        log.iter().find(|delivery| delivery["recipient"]["phone"] == MANAGER).expect("delivery is logged");
    assert_eq!(skipped["reason"], "recipient_disabled");
    assert_eq!(deskbell.texts_to(OWNER).len(), 3, "owner gets both chats and a warning about the manager");
}

async fn trial_account_rejection_does_not_block_other_recipients(deskbell: &mut Deployment) {
    deskbell.twilio.inject_fault(reject_manager_with(21608));
    let admin = deskbell.admin().await;
    for count in 1..=2 {
        let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
        deskbell.wait_until_settled().await;
        assert_eq!(deskbell.texts_to(OWNER).len(), count);
        let log = admin.deliveries_for(&chat).await;
        let rejected = log.iter().find(|delivery| delivery["recipient"]["phone"] == MANAGER);
        assert_eq!(rejected.expect("delivery is logged")["reason"], "not_allowed");
    }
    assert_eq!(admin.disabled_reason(MANAGER).await, None);
    assert_eq!(admin.get("/api/v1/health").await["circuit_open_until"], Value::Null);
}

async fn stop_opts_out_and_start_opts_back_in(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let stopped = deskbell.twilio.receive(sms(OWNER, "STOP")).await.expect("simulator accepts the text");
    assert_eq!(stopped.answers, [Some(200)]);
    assert_eq!(admin.disabled_reason(OWNER).await.as_deref(), Some("opted_out"));
    assert_eq!(admin.get("/api/v1/health").await["status"], "alarm", "no recipient is reachable");
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    assert_eq!(admin.wait_for_delivery_state(&chat, "suppressed").await["reason"], "recipient_disabled");

    deskbell.twilio.receive(sms(OWNER, "Start")).await.expect("simulator accepts the text");
    assert_eq!(admin.disabled_reason(OWNER).await, None);
    deskbell.website.start_chat(FirstMessage::new("Hello again")).await;
    deskbell.first_text(OWNER).await;
}

async fn forged_stop_is_rejected(deskbell: &mut Deployment) {
    let forged = NewInbound { forged: true, ..sms(OWNER, "STOP") };
    let rejected = deskbell.twilio.receive(forged).await.expect("simulator accepts the text");
    assert_eq!(rejected.answers, [Some(403)]);
    assert_eq!(deskbell.admin().await.disabled_reason(OWNER).await, None);
}

async fn carrier_rejection_is_explained(deskbell: &mut Deployment) {
    let statuses = vec!["sent".to_owned(), "undelivered".to_owned()];
    let outcome = Outcome { statuses, error_code: Some(30034) };
    deskbell
        .twilio
        .set_rule(OWNER, Some(RecipientRule { outcome: Some(outcome), ..RecipientRule::default() }));
    let admin = deskbell.admin().await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;

    let rejected = eventually("the carrier's rejection is logged", SOON, async || {
        let log = admin.deliveries_for(&chat).await;
        log.into_iter().find(|delivery| delivery["state"] == "undelivered")
    })
    .await;

    assert_eq!(rejected["code"], 30034);
    for field in ["title", "remedy"] {
        assert!(rejected["explanation"][field].as_str().is_some_and(|text| text.len() > 10), "{rejected:#}");
    }
}

async fn health_and_doctor_explain_twilio_rejection(deskbell: &mut Deployment) {
    deskbell.twilio.inject_fault(FaultSpec { to: None, ..reject_manager_with(21608) });
    deskbell.website.start_chat(FirstMessage::new("One")).await;
    deskbell.wait_until_settled().await;

    let health = deskbell.admin().await.get("/api/v1/health").await.to_string();
    let doctor = String::from_utf8_lossy_owned(deskbell.run_cli(&["doctor"]).stdout);
    for report in [health, doctor] {
        assert!(report.contains("compliance profile"), "{report}");
    }
}

async fn unreachable_phone_keeps_getting_texts_and_recovers(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    for code in [30_005, 30_004] {
        let outcome = Outcome { statuses: vec!["undelivered".into()], error_code: Some(code) };
        deskbell.twilio.set_rule(OWNER, Some(RecipientRule { outcome: Some(outcome), callbacks: None }));
        for _ in 0..3 {
            admin
                .wait_for_delivery_state(
                    &deskbell.website.start_chat(FirstMessage::new("Hello")).await,
                    "undelivered",
                )
                .await;
        }
        assert_eq!(admin.recipients().await[0]["texts_fail"], true, "{code}");
        assert_eq!(admin.disabled_reason(OWNER).await, None, "{code}");

        deskbell.twilio.set_rule(OWNER, None);
        admin
            .wait_for_delivery_state(
                &deskbell.website.start_chat(FirstMessage::new("Hello")).await,
                "delivered",
            )
            .await;
        assert_eq!(admin.recipients().await[0]["texts_fail"], false, "{code}");
    }
}

async fn start_resends_missed_chats_that_are_still_waiting(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    deskbell.twilio.receive(sms(OWNER, "Cancel")).await.expect("simulator accepts the text");
    eventually("the owner is opted out", SOON, async || admin.disabled_reason(OWNER).await).await;
    for (name, body) in
        [("Ada", "I smell gas"), ("Ben", "A quote?"), ("Cy", "Open today?"), ("Dee", "Never mind")]
    {
        let chat = deskbell.website.start_chat(FirstMessage::new(body).with_name(name)).await;
        admin.wait_for_delivery_reason(&chat, "recipient_disabled").await;
        if name == "Dee" {
            admin.post(&format!("/api/v1/conversations/{}/close", chat.id), &serde_json::json!({})).await;
        }
    }
    for _ in 0..2 {
        deskbell.twilio.receive(sms(OWNER, "START")).await.expect("simulator accepts the text");
    }
    deskbell.wait_for_texts(OWNER, 2).await;
    deskbell.wait_until_settled().await;
    let texts: Vec<String> = deskbell.texts_to(OWNER).into_iter().map(|text| text.body).collect();
    let count = |part: &str| texts.iter().filter(|text| text.contains(part)).count();
    assert_eq!([" Ada: I smell gas", " Ben", " Cy", " Dee"].map(count), [1, 1, 1, 0], "{texts:?}");
}

async fn failures_count_even_if_retry_is_canceled(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let outcome = Outcome { statuses: vec!["undelivered".into()], error_code: Some(30_005) };
    deskbell.twilio.set_rule(OWNER, Some(RecipientRule { outcome: Some(outcome), callbacks: None }));
    for _ in 0..4 {
        let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
        admin.wait_for_delivery_reason(&chat, "carrier_busy").await;
        admin.post(&format!("/api/v1/conversations/{}/close", chat.id), &serde_json::json!({})).await;
        deskbell.database().execute("UPDATE deliveries SET next_at = created_at WHERE state = 'ready'").await;
        admin.wait_for_delivery_reason(&chat, "answered").await;
    }
    assert_eq!(admin.recipients().await[0]["texts_fail"], true);
}
