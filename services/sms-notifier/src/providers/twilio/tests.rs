use deskbell_store::model::inbound_sms::SmsKeyword;

use super::*;

const NOW: deskbell_domain::Timestamp = deskbell_domain::Timestamp::from_micros(1_780_000_000_000_000);

fn rejected(status: u16, code: u32, class: ErrorClass) -> SendOutcome {
    to_send_result(Err(SendError::Rejected { status, code: Some(code), message: String::new(), class }), NOW)
        .outcome
}

fn message(body: &str, created: &str) -> Message {
    let json = format!(r#"{{"sid":"SM1","status":"sent","body":"{body}","date_created":"{created}"}}"#);
    serde_json::from_str(&json).unwrap()
}

#[test]
fn error_classes_map_to_rejections() {
    let kind = |outcome| match outcome {
        SendOutcome::Rejected { rejection, .. } => Some(rejection),
        _ => None,
    };
    assert_eq!(kind(rejected(401, 20_003, ErrorClass::Config)), Some(Rejection::Configuration));
    assert_eq!(kind(rejected(400, 21_610, ErrorClass::OptedOut)), Some(Rejection::OptedOut));
    assert_eq!(kind(rejected(400, 21_211, ErrorClass::PermanentRecipient)), Some(Rejection::Recipient));
    assert_eq!(kind(rejected(400, 21_617, ErrorClass::PermanentRequest)), Some(Rejection::Request));
    assert_eq!(kind(rejected(400, 30_035, ErrorClass::Later)), Some(Rejection::Sender));
    let limit =
        SendError::RateLimited { retry_after: None, code: Some(DAILY_LIMIT), class: ErrorClass::Later };
    assert_eq!(kind(to_send_result(Err(limit), NOW).outcome), Some(Rejection::DailyLimit));
}

#[test]
fn only_possibly_accepted_requests_are_ambiguous() {
    let ambiguous = SendError::Ambiguous { status: None, reason: String::new() };
    assert_eq!(to_send_result(Err(ambiguous), NOW).outcome, SendOutcome::Ambiguous);
    assert_eq!(rejected(503, 20_503, ErrorClass::Ambiguous), SendOutcome::Ambiguous);
    assert_eq!(
        to_send_result(Err(SendError::NotSent { reason: String::new() }), NOW).outcome,
        SendOutcome::NotSent
    );
}

#[test]
fn lookup_matches_reference_and_ignores_older_messages() {
    let query = LookupQuery { reference: "abcDEF123", started_at: NOW };
    let matching = message("Acme: New chat https://x.example/r/abcDEF123", "Thu, 28 May 2026 20:26:41 +0000");
    let other = message("Acme: New chat https://x.example/r/zzzDEF123", "Thu, 28 May 2026 20:26:41 +0000");
    let old = message("Acme: New chat https://x.example/r/abcDEF123", "Thu, 28 May 2026 19:26:41 +0000");
    let lookup = |messages: &[Message]| find_message(messages, &query, NOW).lookup;
    let sent = message_status_report(&MessageStatus::Sent, None, NOW);
    assert_eq!(lookup(&[other.clone(), matching]), Lookup::Found(sent));
    assert_eq!(lookup(&[other, old]), Lookup::Missing);
}

#[test]
fn inbound_list_keeps_order_and_skips_other_numbers() {
    let listed = |service: &str| -> Vec<Message> {
        let message = |sid, direction, from, to, body, second, service: Option<&str>| {
            serde_json::json!({
                "sid": sid, "direction": direction, "from": from, "to": to, "body": body, "num_media": "1",
                "messaging_service_sid": service, "date_created": format!("Thu, 28 May 2026 20:26:{second} +0000"),
            })
        };
        let owner = "+14155552671";
        let ours = "+15005550006";
        let other = "+15005550099";
        let messages = serde_json::json!([
            message("SM5", "inbound", owner, other, "To somebody else", 59, None),
            message("SM4", "inbound", owner, ours, "Second", 50, None),
            message("SM3", "inbound", owner, ours, "First", 50, None),
            message("SM2", "outbound-api", ours, owner, "New chat", 45, Some(service)),
            message("SM1", "inbound", owner, ours, "stop", 40, None),
            message("SM0", "inbound", owner, ours, "Long ago", 39, None),
        ]);
        serde_json::from_value(messages).unwrap()
    };
    for sender in [Sender::From("+15005550006".to_owned()), Sender::MessagingService("MG1".to_owned())] {
        let received = inbound::filter_received(&sender, &[], listed("MG1"), NOW);
        let actual: Vec<_> = received.iter().map(|sms| (&*sms.sid, &*sms.body, sms.keyword)).collect();
        assert_eq!(
            actual,
            [("SM1", "stop", Some(SmsKeyword::Stop)), ("SM3", "First", None), ("SM4", "Second", None)]
        );
        assert!(received.is_sorted_by(|one, next| one.received_at < next.received_at), "{received:?}");
        assert!(received[0].media.len() == 1 && received[0].from == "+14155552671");
    }
}
