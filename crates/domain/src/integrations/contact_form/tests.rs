use proptest::prelude::*;

use super::*;
use crate::conversations::message_input::MessageBody;

fn parse(body: &str) -> Option<Lead> {
    let pairs = serde_json::from_str(body)
        .map_or_else(|_| url_encoded_pairs(body.as_bytes()), |json| json_pairs("", &json));
    Lead::parse(&pairs, &NotificationSettings::default(), Country::US)
}

fn summary(body: &str) -> String {
    let Lead { name, phone, email, page_url, body, .. } = parse(body).unwrap();
    [name, phone, email, page_url, Some(body)].map(Option::unwrap_or_default).join("|")
}

const ELEMENTOR_FLAT: &str = "Name=Ada&No+Label+phone=415-555-0134&Message=Dripping+tap&Date=May+4%2C+2026&Time=9%3A01+am\
    &Page+URL=https%3A%2F%2Fa.example%2Femergency&User+Agent=Mozilla&Remote+IP=192.0.2.1&Powered+by=Elementor&form_id=7a&form_name=Emergency";
const ELEMENTOR_ADVANCED: &str = "form[id]=7a&form[name]=Emergency&fields[name][id]=name&fields[name][type]=text&fields[name][title]=\
    &fields[name][value]=Ada&fields[name][raw_value]=Ada&fields[name][required]=0&fields[email][id]=email&fields[email][type]=tel\
    &fields[email][title]=Phone&fields[email][value]=415-555-0134&fields[f1][type]=textarea&fields[f1][title]=Tell+us\
    &fields[f1][value]=Dripping+tap&fields[f2][title]=Zip&fields[f2][value]=&meta[time][title]=Zeit&meta[time][value]=9%3A01\
    &meta[page_url][title]=Seite&meta[page_url][value]=https%3A%2F%2Fa.example%2Femergency";

#[test]
fn elementor_metadata_is_left_out_in_both_modes() {
    for body in [ELEMENTOR_FLAT, ELEMENTOR_ADVANCED] {
        assert_eq!(summary(body), "Ada|415-555-0134||https://a.example/emergency|(Form) Dripping tap");
        assert_eq!(parse(body).unwrap().urgency, None);
    }
}

#[test]
fn details_are_found_and_other_fields_are_kept() {
    for (body, expected) in [
        (
            "your-name=Ada&your-email=a%40b.example&your-subject=Tap&your-message=It%0D%0Adrips&_wpcf7=5",
            "Ada||a@b.example||(Form) It\ndrips\nSubject: Tap",
        ),
        (
            r#"{"data":{"firstName":"Ada","lastName":"Holt","phoneNumber":4155550134,"rooms":["Bath","Attic"]}}"#,
            "Ada Holt|4155550134|||(Form) Rooms: Bath, Attic",
        ),
        (
            r#"{"fields":[{"label":"Name","value":"Ada"},{"label":"Pets?","value":true}]}"#,
            "Ada||||(Form) Pets?: Yes",
        ),
        ("form[name]=Ren%E9e&form[date]=May+4&g-recaptcha-response=x", "Renée||||(Form) Date: May 4"),
        (
            "item[6]=Ada&item[7]=a@b.example&Gate+password=12",
            "||a@b.example||(Form) 6: Ada\n7: a@b.example\nGate password: 12",
        ),
        ("tel-417=415+555+0134&Emergency?=No", "|415 555 0134|||(Form) No message"),
        ("emergency=1", "||||(Form) Emergency: Yes"),
        ("phone=555-01&email=none", "|555-01|||(Form) Email: none"),
        ("input_1=Ada&input_2=4155550134", "|4155550134|||(Form) Input 1: Ada\nInput 2: 4155550134"),
        ("phone=none&landlord=4155550199", "||||(Form) Phone: none\nLandlord: 4155550199"),
        (
            "phone=4155550100&mobile=4155550134&company_name=Acme",
            "|4155550134|||(Form) Phone: 4155550100\nCompany name: Acme",
        ),
    ] {
        assert_eq!(summary(body), expected);
    }
    assert_eq!(parse("Billing+address=12+Elm&Boiler=on").unwrap().answers, "12 Elm\nBoiler. on\n");
    assert!(parse("name=&form_id=7&sms_consent=1").is_none());
}

#[test]
fn urgency_comes_from_values_and_from_labels_answered_with_yes() {
    for body in [
        "Emergency?=No",
        "emergency=0",
        "Gas+leak?=No",
        "Not+an+emergency=on",
        "type=Non-emergency",
        "type=Not+urgent",
        "utm_term=emergency+plumber",
        "Emergency+contact=Bob",
    ] {
        assert_eq!(parse(body).unwrap().urgency, None, "{body}");
    }
    for body in [
        "Is+this+an+emergency?=Yes",
        "emergency[]=on",
        "Emergency+(heat+not+working)?=Yes",
        r#"{"isUrgent":true}"#,
        "pets=No&message=Burst+pipe",
        "type=Emergency",
    ] {
        assert!(parse(body).unwrap().urgency.is_some(), "{body}");
    }
    assert_eq!(parse("Do+you+smell+gas?=Yes&urgent=1").unwrap().urgency, Some(Urgency::Hazard));
}

#[test]
fn only_a_positive_sms_consent_is_consent() {
    let agrees = |field| parse(&format!("phone=4155550134&{field}")).unwrap().agrees_to_texts;
    assert_eq!(
        [
            "sms_consent=on",
            "sms_consent[]=Text+me+about+this+request.+Texts+come+from+Acme.+Reply+STOP+to+opt+out",
            "SMS+consent=Yes",
            "sms_consent=0&sms_consent=1"
        ]
        .map(agrees),
        [true; 4]
    );
    assert_eq!(
        ["", "sms_consent=", "sms_consent=false", "sms_consent=No", "consent=on", "no_sms_consent=1"]
            .map(agrees),
        [false; 6]
    );
}

#[test]
fn unclear_consent_is_left_for_staff_to_read() {
    for answer in ["Yes, but only by email", "I agree to calls only", "Text me never", "Yes, text me"] {
        let lead = parse(&format!("message=Hi&SMS+consent={answer}")).unwrap();
        assert_eq!((lead.agrees_to_texts, lead.body), (false, format!("(Form) Hi\nSMS consent: {answer}")));
    }
    assert_eq!(summary("message=Hi&sms_consent=No&urgent=off"), "||||(Form) Hi");
}

#[test]
fn long_message_is_shortened_without_losing_later_fields_or_urgency() {
    let lead = parse(&format!("message={}I+smell+gas&address=12+Elm", "word+".repeat(1_000))).unwrap();
    assert!(lead.body.ends_with("... (shortened)\nAddress: 12 Elm"), "{}", lead.body);
    assert_eq!(lead.urgency, Some(Urgency::Hazard));
}

#[test]
fn id_ignores_timestamps_but_not_answers() {
    let id = |body: &str| parse(body).unwrap().id("key", Timestamp::default());
    assert_eq!(id(ELEMENTOR_FLAT), id(&ELEMENTOR_FLAT.replace("01+am", "02+am")));
    assert_ne!(id("name=Ada&Time=9"), id("name=Ada&Time=10"));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn any_submission_is_a_valid_message(pairs in prop::collection::vec((".{0,12}", ".{0,150}"), 0..70)) {
        let lead = Lead::parse(&pairs, &NotificationSettings::default(), Country::US);
        prop_assert!(lead.is_none_or(|lead| MessageBody::parse(&lead.body).is_ok()));
    }
}
