//! Every code in the fixture has the expected class, and unknown codes get a sensible default.

#![expect(clippy::unwrap_used, reason = "tests panic on setup failure")]

use deskbell_twilio::{ErrorClass, Phase, explain, explain_in, resend_delay};

#[derive(serde::Deserialize)]
struct KnownCode {
    code: u32,
    class: String,
    phase: String,
}

fn fixture() -> Vec<KnownCode> {
    serde_json::from_str(include_str!("fixtures/errors.json")).unwrap()
}

#[test]
fn known_codes_have_same_class_in_every_phase() {
    assert!(fixture().len() > 50);
    for known in fixture() {
        assert_eq!(explain(known.code).class.as_str(), known.class, "{} ({})", known.code, known.phase);
        for status in [400, 404, 429, 500] {
            let explanation = explain_in(Some(known.code), Phase::Create { status });
            assert_eq!(explanation, explain(known.code), "{} with {status}", known.code);
        }
    }
}

#[test]
fn explanations_are_complete_sentences() {
    let default = explain(1);
    for known in fixture() {
        let explanation = explain(known.code);
        assert_ne!(explanation.title, default.title, "{}", known.code);
        for text in [explanation.title, explanation.remedy] {
            assert!(text.ends_with('.') && text.len() > 15 && !text.contains("  "), "{}: {text}", known.code);
        }
    }
}

#[test]
fn resend_delay_waits_for_quota_reset() {
    let hours =
        |code, now: &str| resend_delay(code, now.parse().unwrap()).map(|pause| pause.as_secs_f64() / 3_600.0);
    // Midnight Pacific Time is 8:00 UTC in winter and 7:00 UTC in summer.
    assert_eq!(hours(30_023, "2026-12-22T07:30:00Z"), Some(0.5));
    assert_eq!(hours(30_023, "2026-12-22T08:00:00Z"), Some(24.0));
    assert_eq!(hours(30_023, "2026-07-01T06:00:00Z"), Some(1.0));
    assert_eq!(hours(63_038, "2026-12-22T07:30:00Z"), Some(1.0), "the limit is a rolling 24 hours");
    assert_eq!(hours(30_003, "2026-12-22T07:30:00Z"), Some(0.0));
    assert_eq!(hours(21_211, "2026-12-22T07:30:00Z"), None);
}

#[test]
fn unknown_codes_are_classified_by_phase() {
    let class = |code, phase| explain_in(code, phase).class;
    for (status, expected) in [
        (400, ErrorClass::PermanentRequest),
        (401, ErrorClass::Config),
        (403, ErrorClass::Config),
        (404, ErrorClass::Config),
        (408, ErrorClass::Ambiguous),
        (422, ErrorClass::PermanentRequest),
        (429, ErrorClass::Backoff),
        (500, ErrorClass::Ambiguous),
        (503, ErrorClass::Ambiguous),
        (302, ErrorClass::Ambiguous),
    ] {
        assert_eq!(class(None, Phase::Create { status }), expected, "{status}");
        assert_eq!(class(Some(99_999), Phase::Create { status }), expected, "{status}");
    }
    assert_eq!(class(Some(99_999), Phase::Delivery), ErrorClass::PermanentRequest);
}
