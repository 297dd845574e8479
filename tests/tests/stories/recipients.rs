//! Recipients who have opted out or can no longer be texted.

use deskbell_e2e::{Deployment, MANAGER, OWNER, Opening, SENDER, SOON, Setup, eventually, stories};
use deskbell_twilio_sim::{FaultKind, FaultSpec, NewInbound, Outcome, RecipientRule};
use serde_json::Value;

stories! {
    a_recipient_who_has_opted_out_at_twilio_is_not_tried_again with with_manager(),
    a_number_that_a_trial_account_may_not_text_holds_nobody_up with with_manager(),
    stop_by_sms_is_obeyed_and_start_takes_it_back,
    start_resends_missed_chats_that_are_still_waiting,
    failures_count_even_if_the_retry_is_not_needed with Setup::ordinary().with("DESKBELL__NOTIFIER__RETRY_DELAY_MAX_MS", "60000"),
    a_forged_stop_is_refused,
    an_unreachable_phone_keeps_getting_texts_and_recovers,
    health_and_doctor_name_what_twilio_refuses_for,
    a_message_that_the_carrier_refuses_says_why,
}

fn with_manager() -> Setup {
    Setup::ordinary().with("MANAGER_PHONE_NUMBERS", MANAGER)
}

fn refusing_the_manager(code: u32) -> FaultSpec {
    FaultSpec {
        to: Some(MANAGER.to_owned()),
        status: Some(400),
        code: Some(code),
        ..FaultSpec::new(FaultKind::ApiError)
    }
}

fn inbound(body: &str) -> NewInbound {
    NewInbound {
        from: OWNER.to_owned(),
        to: Some(SENDER.to_owned()),
        body: body.to_owned(),
        ..NewInbound::default()
    }
}

async fn a_recipient_who_has_opted_out_at_twilio_is_not_tried_again(deskbell: &mut Deployment) {
    deskbell.twilio.script_fault(refusing_the_manager(21610));
    let admin = deskbell.admin().await;

    let first = deskbell.website.begin(Opening::saying("One")).await;
    deskbell.settled().await;
    let log = admin.deliveries_of(&first).await;
    let refused =
        log.iter().find(|delivery| delivery["recipient"]["phone"] == MANAGER).expect("delivery is logged");
    assert_eq!((&refused["state"], &refused["code"]), (&"failed".into(), &21610.into()), "{refused:#}");
    assert_eq!(admin.disabled_reason(MANAGER).await.as_deref(), Some("opted_out"));

    let second = deskbell.website.begin(Opening::saying("Two")).await;
    let told = deskbell.texts(OWNER, 3).await;
    assert!(told.iter().any(|text| text.body.contains("Can't text")), "{told:?}");
    deskbell.settled().await;
    let log = admin.deliveries_of(&second).await;
    let skipped =
        log.iter().find(|delivery| delivery["recipient"]["phone"] == MANAGER).expect("delivery is logged");
    assert_eq!(skipped["reason"], "recipient_disabled");
    assert_eq!(deskbell.phone(OWNER).len(), 3, "owner gets both chats and a warning about the manager");
}

async fn a_number_that_a_trial_account_may_not_text_holds_nobody_up(deskbell: &mut Deployment) {
    deskbell.twilio.script_fault(refusing_the_manager(21608));
    let admin = deskbell.admin().await;
    for count in 1..=2 {
        let chat = deskbell.website.begin(Opening::saying("Hello")).await;
        deskbell.settled().await;
        assert_eq!(deskbell.phone(OWNER).len(), count);
        let log = admin.deliveries_of(&chat).await;
        let refused = log.iter().find(|delivery| delivery["recipient"]["phone"] == MANAGER);
        assert_eq!(refused.expect("it is in the log")["reason"], "not_allowed");
    }
    assert_eq!(admin.disabled_reason(MANAGER).await, None);
    assert_eq!(admin.get("/api/v1/health").await["circuit_open_until"], Value::Null);
}

async fn stop_by_sms_is_obeyed_and_start_takes_it_back(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let stopped = deskbell.twilio.receive(inbound("STOP")).await.expect("simulator accepts the text");
    assert_eq!(stopped.answers, [Some(200)]);
    assert_eq!(admin.disabled_reason(OWNER).await.as_deref(), Some("opted_out"));
    assert_eq!(admin.get("/api/v1/health").await["status"], "alarm", "no recipient is reachable");
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;
    assert_eq!(admin.delivery_in(&chat, "suppressed").await["reason"], "recipient_disabled");

    deskbell.twilio.receive(inbound("Start")).await.expect("simulator accepts the text");
    assert_eq!(admin.disabled_reason(OWNER).await, None);
    deskbell.website.begin(Opening::saying("Hello again")).await;
    deskbell.first_text(OWNER).await;
}

async fn a_forged_stop_is_refused(deskbell: &mut Deployment) {
    let forged = NewInbound { forged: true, ..inbound("STOP") };
    let refused = deskbell.twilio.receive(forged).await.expect("simulator accepts the text");
    assert_eq!(refused.answers, [Some(403)]);
    assert_eq!(deskbell.admin().await.disabled_reason(OWNER).await, None);
}

async fn a_message_that_the_carrier_refuses_says_why(deskbell: &mut Deployment) {
    let statuses = vec!["sent".to_owned(), "undelivered".to_owned()];
    let outcome = Outcome { statuses, error_code: Some(30034) };
    deskbell
        .twilio
        .set_rule(OWNER, Some(RecipientRule { outcome: Some(outcome), ..RecipientRule::default() }));
    let admin = deskbell.admin().await;
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;

    let refused = eventually("the carrier's rejection is logged", SOON, async || {
        let log = admin.deliveries_of(&chat).await;
        log.into_iter().find(|delivery| delivery["state"] == "undelivered")
    })
    .await;

    assert_eq!(refused["code"], 30034);
    for words in ["title", "remedy"] {
        assert!(refused["explanation"][words].as_str().is_some_and(|text| text.len() > 10), "{refused:#}");
    }
}

async fn health_and_doctor_name_what_twilio_refuses_for(deskbell: &mut Deployment) {
    deskbell.twilio.script_fault(FaultSpec { to: None, ..refusing_the_manager(21608) });
    deskbell.website.begin(Opening::saying("One")).await;
    deskbell.settled().await;

    let health = deskbell.admin().await.get("/api/v1/health").await.to_string();
    let doctor = String::from_utf8_lossy(&deskbell.deskbell(&["doctor"]).stdout).into_owned();
    for said in [health, doctor] {
        assert!(said.contains("compliance profile"), "{said}");
    }
}

async fn an_unreachable_phone_keeps_getting_texts_and_recovers(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    for code in [30_005, 30_004] {
        let outcome = Outcome { statuses: vec!["undelivered".into()], error_code: Some(code) };
        deskbell.twilio.set_rule(OWNER, Some(RecipientRule { outcome: Some(outcome), callbacks: None }));
        for _ in 0..3 {
            admin.delivery_in(&deskbell.website.begin(Opening::saying("Hello")).await, "undelivered").await;
        }
        assert_eq!(admin.recipients().await[0]["texts_fail"], true, "{code}");
        assert_eq!(admin.disabled_reason(OWNER).await, None, "{code}");

        deskbell.twilio.set_rule(OWNER, None);
        admin.delivery_in(&deskbell.website.begin(Opening::saying("Hello")).await, "delivered").await;
        assert_eq!(admin.recipients().await[0]["texts_fail"], false, "{code}");
    }
}

async fn start_resends_missed_chats_that_are_still_waiting(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    deskbell.twilio.receive(inbound("Cancel")).await.expect("simulator accepts the text");
    eventually("the owner is opted out", SOON, async || admin.disabled_reason(OWNER).await).await;
    for (name, words) in
        [("Ada", "I smell gas"), ("Ben", "A quote?"), ("Cy", "Open today?"), ("Dee", "Never mind")]
    {
        let chat = deskbell.website.begin(Opening::saying(words).by(name)).await;
        admin.delivery_because(&chat, "recipient_disabled").await;
        if name == "Dee" {
            admin.post(&format!("/api/v1/conversations/{}/close", chat.id), &serde_json::json!({})).await;
        }
    }
    for _ in 0..2 {
        deskbell.twilio.receive(inbound("START")).await.expect("simulator accepts the text");
    }
    deskbell.texts(OWNER, 2).await;
    deskbell.settled().await;
    let texts: Vec<String> = deskbell.phone(OWNER).into_iter().map(|text| text.body).collect();
    let count = |part: &str| texts.iter().filter(|text| text.contains(part)).count();
    assert_eq!([" Ada: I smell gas", " Ben", " Cy", " Dee"].map(count), [1, 1, 1, 0], "{texts:?}");
}

async fn failures_count_even_if_the_retry_is_not_needed(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let outcome = Outcome { statuses: vec!["undelivered".into()], error_code: Some(30_005) };
    deskbell.twilio.set_rule(OWNER, Some(RecipientRule { outcome: Some(outcome), callbacks: None }));
    for _ in 0..4 {
        let chat = deskbell.website.begin(Opening::saying("Hello")).await;
        admin.delivery_because(&chat, "carrier_busy").await;
        admin.post(&format!("/api/v1/conversations/{}/close", chat.id), &serde_json::json!({})).await;
        deskbell.database().execute("UPDATE deliveries SET next_at = created_at WHERE state = 'ready'").await;
        admin.delivery_because(&chat, "answered").await;
    }
    assert_eq!(admin.recipients().await[0]["texts_fail"], true);
}
