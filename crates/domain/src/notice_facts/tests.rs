use serde_json::{Value, json};

use super::*;
use crate::time::Timestamp;

fn merged(mut base: Value, fields: &Value) -> Value {
    base.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    base
}

/// Reads a notice as earlier releases stored it, and checks that it's written back unchanged.
#[track_caller]
fn round_trip(kind: &str, fields: &Value) -> NoticeFacts {
    let shared = json!({ "business_name": "Acme", "customer_name": null, "preview": "Hi", "waiting_s": 60 });
    let stored = merged(shared, fields);

    let facts = NoticeFacts::from_stored(kind.parse().unwrap(), stored.clone()).unwrap();
    assert_eq!(json!(facts), stored, "{kind}");
    facts
}

fn with_reply(fields: &Value) -> Value {
    let required = json!({ "seq": 0, "locale": null, "is_confirmed": false, "is_first": false, "answers_a_text": false });
    json!({ "answer": merged(required, fields) })
}

#[test]
fn chat_notice_keeps_each_stored_field() {
    let fields = json!({
        "customer_name": "Ada",
        "opening": "My sink",
        "quotes": [{ "seq": 2, "words": "Hi" }],
        "warning": "(Blocked chat) ",
        "occasion": "digest",
        "is_claimant": true,
        "is_hazard": true,
        "is_in_conversation": true,
        "waits_for_return": true,
        "network": crate::network_hash::NetworkHash::from_number(7),
        "emergency_share": "begun",
        "skip_cause": { "on_call": "Mia" },
        "locale": "es",
        "cause": { "seq": 1, "words": "Gas" },
        "claimed_by": "Leo",
        "callback": { "phone": "+14155550199", "can_text": false },
        "goes_first": false,
    });

    for (name, value) in fields.as_object().unwrap() {
        round_trip("urgent_chat", &json!({ name: value }));
    }
    assert!(
        round_trip("urgent_chat", &json!({ "is_claimant": true, "asks_to_confirm": true })).asks_to_confirm()
    );
}

#[test]
fn kind_decides_what_shared_fields_mean() {
    let fields = json!({ "customer_name": "Sam", "is_in_conversation": true });
    let customer = Customer::named(Some("Sam".to_owned()));

    assert!(round_trip("customer_reply", &fields).is_talking_to_customer());
    assert!(round_trip("handed_over", &fields).ignores_quiet_hours());
    assert_eq!(
        round_trip("recipient_unreachable", &fields).content,
        Content::UnreachableTeammate { name: "Sam".to_owned(), is_own_opt_out: true }
    );

    let mut undelivered = merged(fields, &with_reply(&json!({ "seq": 4 })));
    undelivered["withholds_link"] = json!(true);
    assert_eq!(
        round_trip("customer_unreached", &undelivered).content,
        Content::UndeliveredReply(UndeliveredFacts {
            customer,
            seq: 4,
            ignores_quiet_hours: true,
            withholds_link: true
        })
    );
}

#[test]
fn other_notices_keep_their_stored_fields() {
    round_trip("chat_taken", &json!({ "customer_name": "Phone 0199", "opening": "My sink" }));
    round_trip("follow_up", &json!({ "topic": "My sink" }));
    round_trip("answer_receipt", &json!({ "is_in_thread": true }));
    round_trip("test_notification", &json!({ "is_urgent_test": true }));

    for flag in [
        "is_confirmed",
        "is_first",
        "answers_a_text",
        "is_text_only",
        "is_automated",
        "has_staff_consent",
        "is_unprompted",
    ] {
        round_trip("customer_answer", &with_reply(&json!({ "seq": 3, "locale": "de", flag: true })));
    }
}

#[test]
fn stored_flags_give_an_automatic_text_its_purpose() {
    let opted_out_at = Timestamp::from_micros(1_000_000);
    let advice = |is_also_urgent_receipt| TextPurpose::SafetyAdvice { is_also_urgent_receipt };

    for (flags, purpose) in [
        (json!({ "is_confirmed": true }), TextPurpose::Receipt),
        (json!({ "is_urgent_offer": true }), TextPurpose::UrgentOffer),
        (json!({ "is_urgent_receipt": true }), TextPurpose::UrgentReceipt),
        (json!({ "is_safety_advice": true }), advice(false)),
        (json!({ "is_safety_advice": true, "is_urgent_receipt": true }), advice(true)),
        (json!({ "is_file_refusal": true }), TextPurpose::FileRefusal),
        (json!({ "opted_out_at": opted_out_at }), TextPurpose::OptOutConfirmation { opted_out_at }),
    ] {
        assert_eq!(round_trip("customer_receipt", &with_reply(&flags)).purpose(), Some(purpose));
    }
}

#[test]
fn held_back_reminder_reports_total_wait() {
    let after_an_hour = |waiting_s| {
        let facts = NoticeFacts { waiting_s, ..NoticeFacts::default() };
        facts.waiting_s_after(Duration::from_secs(3_600))
    };
    assert_eq!([0, 300, u64::MAX].map(after_an_hour), [0, 3_900, u64::MAX]);
}
