use deskbell_twilio::{Capabilities, MessagingService, Page};

use super::*;
use crate::Status::{self, Failed, Ok as Passed, Warning};

const NUMBER: &str = "+14155550100";
const INBOUND: &str = "https://chat.example.com/twilio/inbound";
const VOICE: &str = "https://chat.example.com/twilio/voice";
const DEMO: &str = "https://demo.twilio.com/welcome/sms/reply/";
const FOREIGN: &str = "https://crm.example.com/hook";

fn set(value: &str) -> Option<String> {
    Some(value.to_owned()).filter(|value| !value.is_empty())
}

fn configured() -> IncomingNumber {
    IncomingNumber {
        capabilities: Capabilities { sms: true, voice: true },
        sms_url: set(INBOUND),
        voice_url: set(VOICE),
        status_callback: set(&format!("{VOICE}/status")),
        ..IncomingNumber::default()
    }
}

fn service(inbound_url: &str, defers: bool, numbers: &[&str]) -> Service {
    Service {
        config: MessagingService {
            sid: "MG1".to_owned(),
            inbound_request_url: set(inbound_url),
            inbound_method: set("POST"),
            use_inbound_webhook_on_number: Some(defers),
        },
        numbers: Page { items: numbers.iter().map(ToString::to_string).collect(), has_more: false },
    }
}

/// The worst status among the checks about `subject`, and how many fixes they have.
fn outcome(config: IncomingNumber, service: Option<Service>, subject: Subject) -> (Status, usize) {
    let number = Number {
        e164: NUMBER.to_owned(),
        connection: None,
        sms_setting: Some("SETTING"),
        config: Ok(Some(config)),
    };
    let services = Ok(Page { items: service.into_iter().collect(), has_more: false });
    let inventory = Inventory { numbers: vec![number], services, sends_from_service: false };
    let mut findings = review(&inventory, Some(&"https://chat.example.com/".parse().unwrap()));
    findings.retain(|finding| finding.check.subject == subject);
    let worst = findings.iter().map(|finding| finding.check.status).max().unwrap();
    (worst, findings.iter().map(|finding| finding.fixes.len()).sum())
}

#[test]
fn only_empty_and_demo_text_webhooks_are_replaced() {
    for (config, expected) in [
        (configured(), (Passed, 0)),
        (IncomingNumber { sms_url: set(&format!("{INBOUND}#rc=3")), ..configured() }, (Passed, 0)),
        (IncomingNumber { sms_url: None, ..configured() }, (Warning, 1)),
        (IncomingNumber { sms_method: set("GET"), ..configured() }, (Warning, 1)),
        (IncomingNumber { sms_url: set(DEMO), ..configured() }, (Failed, 1)),
        (IncomingNumber { sms_url: set(FOREIGN), ..configured() }, (Warning, 0)),
        (
            IncomingNumber { sms_url: set("https://demo.twilio.com.example.com/"), ..configured() },
            (Warning, 0),
        ),
        (
            IncomingNumber { sms_url: set(DEMO), sms_application_sid: set("AP1"), ..configured() },
            (Warning, 0),
        ),
    ] {
        assert_eq!(outcome(config.clone(), None, Subject::IncomingTexts), expected, "{config:?}");
    }
}

#[test]
fn calls_that_go_elsewhere_are_left_alone() {
    let no_status = || IncomingNumber { status_callback: None, ..configured() };
    for (config, expected) in [
        (configured(), (Passed, 0)),
        (no_status(), (Warning, 1)),
        (IncomingNumber { status_callback: set(FOREIGN), ..configured() }, (Warning, 0)),
        (IncomingNumber { voice_url: set(DEMO), ..no_status() }, (Warning, 2)),
        (IncomingNumber { voice_url: set(FOREIGN), ..no_status() }, (Passed, 0)),
        (IncomingNumber { voice_url: None, trunk_sid: set("TK1"), ..no_status() }, (Passed, 0)),
    ] {
        assert_eq!(outcome(config.clone(), None, Subject::IncomingCalls), expected, "{config:?}");
    }
}

#[test]
fn service_that_takes_over_texts_is_fixed_unless_shared() {
    let mut uses_get = service(INBOUND, false, &[NUMBER]);
    uses_get.config.inbound_method = set("GET");
    for (index, (sms_url, service, expected)) in [
        (INBOUND, service("", true, &[NUMBER]), (Passed, 0)),
        (INBOUND, service("", false, &["+14155550199"]), (Passed, 0)),
        (DEMO, service(INBOUND, false, &[NUMBER]), (Passed, 0)),
        (INBOUND, service("", false, &[NUMBER]), (Failed, 1)),
        (DEMO, service("", false, &[NUMBER]), (Failed, 2)),
        (INBOUND, service("", false, &[NUMBER, "+14155550199"]), (Failed, 0)),
        (INBOUND, uses_get, (Failed, 1)),
        (INBOUND, service(FOREIGN, false, &[NUMBER]), (Warning, 0)),
    ]
    .into_iter()
    .enumerate()
    {
        let config = IncomingNumber { sms_url: set(sms_url), ..configured() };
        assert_eq!(outcome(config, Some(service), Subject::IncomingTexts), expected, "case {index}");
    }
}

#[test]
fn another_systems_fallback_is_reported_but_not_changed() {
    let config = IncomingNumber { sms_fallback_url: set(FOREIGN), ..configured() };
    assert_eq!(outcome(config, None, Subject::TwilioCallbacks), (Warning, 0));
}
