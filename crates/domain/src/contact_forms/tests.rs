mod senders;

use proptest::prelude::*;

use super::*;
use crate::Timestamp;
use crate::conversations::message_input::MessageBody;
use crate::phone::Country;
use crate::settings::NotificationSettings;
use crate::urgency::detect::Urgency;

const KEY: &str = "Zm9ybS1rZXk";

fn read(body: &str) -> Submission {
    Submission::read(&FormBody::parse(body.as_bytes(), None).unwrap(), KEY)
}

fn parse_with(body: &str, roles: &ChosenRoles) -> Lead {
    Lead::new(&read(body), roles, &NotificationSettings::default(), Country::US)
}

fn parse(body: &str) -> Lead {
    parse_with(body, &ChosenRoles::new())
}

fn summary(body: &str) -> String {
    let Lead { name, phone, email, page_url, body, .. } = parse(body);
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
        assert_eq!(parse(body).urgency, None);
    }
}

#[test]
fn list_of_labels_and_answers_is_read_with_any_of_their_usual_keys() {
    for [label, value] in [
        ["field_label", "field_value"],
        ["field", "value"],
        ["fieldLabel", "fieldValue"],
        ["field_name", "field_value"],
        ["label", "field_value"],
    ] {
        for (emergency, is_urgent) in [("Yes", true), ("No", false), ("", false)] {
            let answers =
                [["Name", "Ann"], ["Is this an emergency?", emergency], ["Message", "Dripping tap"]];
            let list = answers
                .map(|[question, answer]| format!(r#"{{"{label}":"{question}","{value}":"{answer}"}}"#));

            for body in [format!("[{}]", list.join(",")), format!(r#"{{"data":[{}]}}"#, list.join(","))] {
                let lead = parse(&body);
                assert_eq!(
                    (lead.name.as_deref(), lead.urgency.is_some()),
                    (Some("Ann"), is_urgent),
                    "{body}"
                );
            }
        }
    }
}

#[test]
fn list_of_values_answers_the_question_in_its_name() {
    let lead = |question: &str, answer: &str| {
        parse(&format!(
            r#"{{"field_data":[{{"name":"full_name","values":["Ann Lee"]}},{{"name":"phone_number","values":["+14155550134"]}},
            {{"name":"{question}","values":[{answer}]}}]}}"#
        ))
    };

    for (question, answer, urgency) in [
        ("Do you smell gas?", r#""Yes""#, Some(Urgency::Hazard)),
        ("do_you_smell_gas?", r#""yes""#, Some(Urgency::Hazard)),
        ("Do you smell gas?", r#""No""#, None),
        ("Do you smell gas?", "", None),
        ("What's wrong?", r#""Slow drain","Burst pipe""#, Some(Urgency::Keyword)),
        ("Is this an emergency?", r#""Next week""#, None),
    ] {
        let lead = lead(question, answer);
        assert_eq!(lead.urgency, urgency, "{question} {answer}");
        assert_eq!((lead.name.as_deref(), lead.phone.as_deref()), (Some("Ann Lee"), Some("+14155550134")));
    }

    for group in ["values", "answers", "response"] {
        let body = format!(r#"{{"data":{{"{group}":{{"name":"Ann","message":"Dripping tap"}}}}}}"#);
        assert_eq!(summary(&body), "Ann||||(Form) Dripping tap");
    }
}

#[test]
fn values_do_not_hide_the_fields_beside_them() {
    for body in [
        r#"{"data":{"name":"Jo Ray","values":["Repair"],"problem":"I smell gas"}}"#,
        r#"{"data":{"name":"Jo Ray","values":[],"problem":"I smell gas"}}"#,
        r#"{"name":"Jo Ray","details":{"values":["Repair"],"problem":"I smell gas"}}"#,
        r#"{"name":"Jo Ray","field_data":[{"name":"Do you smell gas?","values":"Yes"}]}"#,
    ] {
        let lead = parse(body);
        assert_eq!((lead.name.as_deref(), lead.urgency), (Some("Jo Ray"), Some(Urgency::Hazard)), "{body}");
    }
}

#[test]
fn new_area_code_is_a_phone_number_only_in_a_phone_field() {
    let lead =
        parse(r#"{"Account number":"3705551234","Best way to reach you":"312-555-2699","message":"Hi"}"#);
    assert_eq!(lead.phone.as_deref(), Some("312-555-2699"));

    assert_eq!(parse("Invoice=3705551234&message=Hi").phone, None);
    assert_eq!(parse("phone=2745550188&message=Hi").phone.as_deref(), Some("2745550188"));
}

#[test]
fn hazard_is_found_beside_a_field_id_or_in_a_write_in() {
    for answer in [
        r#"{"field":"2","name":"Do you smell gas?","value":"Yes"}"#,
        r#"{"field":"Do you smell gas?","name":"q2","value":"Yes"}"#,
        r#"{"field":"q2","column_name":"Do you smell gas?","string_value":"Yes"}"#,
        r#"{"field_label":"Problem","field_value":"Other","other_text":"I smell gas"}"#,
    ] {
        let lead = parse(&format!(r#"[{{"field":"Name","value":"Ann"}},{answer}]"#));
        assert!(lead.urgency.is_some() && lead.body.contains("smell gas"), "{answer}: {}", lead.body);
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
            "Ada||||(Form) Pets? Yes",
        ),
        ("form[name]=Ren%C3%A9e&form[date]=May+4&g-recaptcha-response=x", "Renée||||(Form) Date: May 4"),
        (
            "item[6]=Ada&item[7]=a@b.example&Gate+password=12",
            "||a@b.example||(Form) Field 6: Ada\nGate password: 12",
        ),
        ("tel-417=415+555+0134&Emergency?=No", "|415 555 0134|||(Form) No message"),
        ("emergency=1", "||||(Form) Emergency: Yes"),
        ("phone=555-01&email=none", "|555-01|||(Form) Email: none"),
        ("input_1=Ada&input_2=4155550134", "|4155550134|||(Form) Input 1: Ada"),
        ("phone=none&landlord=4155550199", "||||(Form) Phone: none\nLandlord: 4155550199"),
        (
            "phone=4155550100&mobile=4155550134&company_name=Acme",
            "|4155550134|||(Form) Phone: 4155550100\nCompany name: Acme",
        ),
    ] {
        assert_eq!(summary(body), expected);
    }
    assert_eq!(parse("Billing+address=12+Elm&Boiler=on").answers, "12 Elm\nBoiler. on\n");
    assert!(read("name=&form_id=7&sms_consent=1").is_empty());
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
        assert_eq!(parse(body).urgency, None, "{body}");
    }
    for body in [
        "Is+this+an+emergency?=Yes",
        "emergency[]=on",
        "Emergency+(heat+not+working)?=Yes",
        r#"{"isUrgent":true}"#,
        "pets=No&message=Burst+pipe",
        "type=Emergency",
    ] {
        assert!(parse(body).urgency.is_some(), "{body}");
    }
    assert_eq!(parse("Do+you+smell+gas?=Yes&urgent=1").urgency, Some(Urgency::MarkedHazard));
}

#[test]
fn keyword_does_not_turn_a_checked_emergency_box_into_a_guess() {
    for body in [
        "emergency=on&message=Burst+pipe",
        "message=Burst+pipe&Is+this+an+emergency?=Yes",
        r#"{"isUrgent":true,"message":"The basement is flooding"}"#,
    ] {
        assert_eq!(parse(body).urgency, Some(Urgency::MarkedWithKeyword), "{body}");
    }
    assert_eq!(parse("emergency=0&message=Burst+pipe").urgency, Some(Urgency::Keyword));
}

#[test]
fn only_a_positive_sms_consent_is_consent() {
    let agrees = |field| parse(&format!("phone=4155550134&{field}")).consent_label.is_some();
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
fn similar_names_and_hidden_fields_are_not_consent() {
    for body in [
        "SMS consent (check to opt out)=on",
        "sms_consent_required=true",
        r#"[{"name":"sms_consent","type":"hidden","value":"1"}]"#,
        r#"{"sms_consent":{"value":"yes","checked":null}}"#,
    ] {
        assert_eq!(parse(body).consent_label, None, "{body}");
    }
}

#[test]
fn unclear_consent_is_left_for_staff_to_read() {
    for answer in ["Yes, but only by email", "I agree to calls only", "Text me never", "Yes, text me"] {
        let lead = parse(&format!("message=Hi&SMS+consent={answer}"));
        assert_eq!(
            (lead.consent_label.is_some(), lead.body),
            (false, format!("(Form) Hi\nSMS consent: {answer}"))
        );
    }
    assert_eq!(summary("message=Hi&sms_consent=No&urgent=off"), "||||(Form) Hi");
}

#[test]
fn long_message_is_shortened_without_losing_later_fields_or_urgency() {
    let lead = parse(&format!("message={}I+smell+gas&address=12+Elm", "word+".repeat(1_000)));
    assert!(lead.body.ends_with("... (shortened)\nAddress: 12 Elm"), "{}", lead.body);
    assert_eq!(lead.urgency, Some(Urgency::Hazard));
}

#[test]
fn id_ignores_timestamps_but_not_answers() {
    let id = |body: &str| parse(body).id(KEY, &[], Timestamp::default());
    assert_eq!(id(ELEMENTOR_FLAT), id(&ELEMENTOR_FLAT.replace("01+am", "02+am")));
    assert_ne!(id("name=Ada&Time=9"), id("name=Ada&Time=10"));
}

#[test]
fn details_are_read_as_senders_write_them() {
    for (body, expected) in [
        ("name=Ida Moss&first_name=Ida&last_name=Moss", "Ida Moss||||(Form) No message"),
        ("Name=Moss&Vorname=Ida", "Ida Moss||||(Form) No message"),
        ("first=Ali&last=Ali", "Ali Ali||||(Form) No message"),
        ("Name (company)=Acme&Your name=Ida&Unit ID=4B", "Ida||||(Form) Name (company): Acme\nUnit ID: 4B"),
        (
            r#"{"agent":{"phone":"4155550100"},"customer":{"phone":"4155550134"}}"#,
            "|4155550134|||(Form) Phone: 4155550100",
        ),
        ("Unit id=AC-20931&apt_id=12", "||||(Form) Unit id: AC-20931\nApt id: 12"),
        (r#"[{"id":"f1","label":"Unit id","value":"AC-20931"}]"#, "||||(Form) Unit id: AC-20931"),
        (r#"{"message":"Tub<br />\r\nSink&lt;br&gt;Under <5 psi"}"#, "||||(Form) Tub\nSink\nUnder <5 psi"),
        (
            r#"{"form_response":{"definition":{"fields":[{"id":"a","title":"{{hidden:n}}, any pets, {{field:b-1}}?"}]},
                "answers":[{"type":"text","text":"Cat","field":{"id":"a"}}]}}"#,
            "||||(Form) any pets? Cat",
        ),
        ("last=Ann&first=Anna", "Anna Ann||||(Form) No message"),
        ("Work phone=4155550100&Home phone=4155550134", "|4155550134|||(Form) Work phone: 4155550100"),
        (
            "Landlord phone=4155550100&What's your phone number?=4155550134",
            "|4155550134|||(Form) Landlord phone: 4155550100",
        ),
        (r#"{"name":"O&#039;Hara","message":"Tub &amp; sink, R&D"}"#, "O'Hara||||(Form) Tub & sink, R&D"),
        (r#"{"message":"\ude00Hi \ud83d\ude00 \\ud83d \ud83d"}"#, r"||||(Form) Hi 😀 \ud83d"),
        (
            r#"{"service":{"name":"Drains"},"lead":{"name":"Ida","value":90,"phone":"4155550134"}}"#,
            "Ida|4155550134|||(Form) Service name: Drains\nValue: 90",
        ),
        (
            "message=Hi&lead_id=4155550134&utm_source=ads&hook=https://a.example/forms/Zm9ybS1rZXk",
            "||||(Form) Hi",
        ),
        ("message=Sent to Zm9ybS1rZXk", "||||(Form) Sent to"),
    ] {
        assert_eq!(summary(body), expected);
    }
}

#[test]
fn the_forms_own_words_and_sales_pitches_are_not_urgent() {
    let bodies = [
        r#"{"interview":[{"question":"Is this an emergency?","answer":"No"}]}"#,
        r#"{"name":"Ida","interview":[{"question":"Burst pipe or flood"}]}"#,
        r#"{"jobs":[{"label":"Burst pipe","checked":false},{"label":"Faucet","checked":true}]}"#,
        r#"{"job":{"label":"Job","value":"Faucet","options":["Gas leak","Faucet"]}}"#,
        "terms[0]=I understand that emergency rates apply",
        "checkbox-7[]=I agree to emergency rates",
        "emergency_rates=on",
        "address=4 Flood St",
        "location=4 Flood St, Reno, NV 89501",
        "notice=I understand that emergency rates apply",
        "If you smell gas, leave and call 911=on",
        "How urgent is it (1-5)?=1",
        r#"payload={"emergency":false}"#,
        r#"[{"label":"Is this an emergency?","value":"No","description":""}]"#,
        "Where?=4 Flood St",
        "company=Emergency Vets&last_name=Flood&email=flood@a.example",
        "Has the house flooded?=Yes",
        "Do you have a carbon monoxide detector?=Yes",
        "subject=URGENT&message=Your website needs urgent SEO work. Reply ASAP",
        "emergency=No&message=I found you under emergency plumbers. This emergency valve needs a label",
        "emergency[]=No, next week is fine",
        "emergency[]=It's not an emergency",
        "How urgent is it?[]=Within a week",
    ];
    let urgent: Vec<_> = bodies.into_iter().filter(|body| parse(body).urgency.is_some()).collect();
    assert_eq!(urgent, [""; 0]);
}

#[test]
fn typed_and_chosen_emergencies_are_urgent() {
    let bodies = [
        "emergency[]=I need help tonight",
        "emergency[]=It can't wait",
        "emergency=No&message=A pipe burst",
        "message=This is an emergency",
        "message=I understand that you're closed, but a pipe burst",
        "Describe the problem and give your address=Burst pipe at 4 Elm St",
        "Reason for contact=Burst pipe",
        "This is an emergency, and I accept the fee=on",
        "priority=Urgent",
        "emergency=I need help tonight",
        "emergency[]=I don't think it can wait",
        "contact_notes=I smell gas",
        "What do you need us to address?=I smell gas",
        "form_id=2&source_url=x&7=Kitchen&message=A pipe burst",
        "form_id=2&date_created=x&6.1=24/7 service&6.3=Burst pipe",
        r#"[{"title":"Mrs","type":"Repair","Message":"A pipe burst"}]"#,
        r#"{"contact":{"name":"Ida","question":"I smell gas","type":"home"}}"#,
        r#"{"answers":[{"question":"Problem","response":"A pipe burst"}]}"#,
        "Burst pipe=on",
        "Do you smell gas?=Yes",
        r#"{"jobs":[{"label":"Burst pipe","checked":true}]}"#,
    ];
    let missed: Vec<_> = bodies.into_iter().filter(|body| parse(body).urgency.is_none()).collect();
    assert_eq!(missed, [""; 0]);
}

#[test]
fn chosen_roles_replace_the_guess_for_one_form() {
    use FieldRole::{Consent, Emergency, Ignore, Name, Other, Phone};
    let body = "form_id=2&1=Ida&phone=4155550100&2=4155550134&3=Tonight&4[]=Text me&5=Private";
    let submission = read(body);
    let chosen = [Name, Other, Phone, Emergency, Consent, Ignore]
        .map(|role| ChosenRole { role, consent_label: (role == Consent).then(|| "Text me.".to_owned()) });
    let roles = submission.fields.iter().map(|field| field.key.clone()).zip(chosen).collect();

    let lead = parse_with(body, &roles);
    assert_eq!(lead.name.as_deref(), Some("Ida"));
    assert_eq!(lead.phone.as_deref(), Some("4155550134"));
    assert_eq!(lead.body, "(Form) Phone: 4155550100\nEmergency: Tonight");
    assert_eq!(lead.urgency, Some(Urgency::MarkedByVisitor));
    assert_eq!(lead.consent_label.as_deref(), Some("Text me."));
    assert_eq!(submission.into_sample(&lead).fields[5].value, "");

    assert_eq!(parse(body).consent_label, None);
    for other in [body.replace("form_id=2", "form_id=3"), body.replace("Text me", "Don't text me")] {
        assert_eq!(parse_with(&other, &roles).consent_label, None, "{other}");
    }
}

#[test]
fn deep_names_and_long_lists_do_not_multiply() {
    let body = format!(r#"{{"{}":[{}1],"message":"A pipe burst"}}"#, "[a]".repeat(200), "1,".repeat(30_000));
    let submission = read(&body);
    assert!(serde_json::to_string(&submission).unwrap().len() < 5_000);
    assert!(parse(&body).body.starts_with("(Form) A pipe burst"));
}

#[test]
fn inline_files_are_taken_out_of_the_answers() {
    let body = br#"{"photos":["data:image/png;base64,AQID"],"message":"data: none"}"#;
    let mut form = FormBody::parse(body, None).unwrap();
    assert_eq!(form.payload.take_inline_files(), [[1, 2, 3]]);
    assert_eq!(Submission::read(&form, KEY).fields.len(), 1);
}

#[test]
fn values_are_read_in_the_declared_charset() {
    for (body, charset, name) in [
        ("name=Ren%C3%A9e", None, "Renée"),
        ("name=Ren%E9e", Some("ISO-8859-1"), "Renée"),
        ("name=O%92Hara&_charset_=windows-1252", None, "O’Hara"),
        ("_charset_=Shift_JIS&name=%93%63%92%86", None, "田中"),
        ("_charset_=windows-1252&name=Ren%C3%A9e", Some("utf-8"), "Renée"),
        ("name=Ren%C3%A9e&_charset_=", Some("unheard-of"), "Renée"),
        ("name=Ren%C3%A9e", Some("UTF-16"), "Renée"),
        ("name=Ren%E9e", None, "Ren\u{fffd}e"),
        (r#"{"name":"Renée"}"#, Some("ISO-8859-1"), "Renée"),
    ] {
        let payload = FormBody::parse(body.as_bytes(), charset).unwrap().payload;
        assert_eq!(payload.text("name"), Some(name), "{body} in {charset:?}");
        assert!(payload.has_only("name"), "{body}");
    }
}

#[test]
fn multipart_names_are_not_decoded_twice() {
    let field =
        FormField { name: b"Pi\xe8ce".to_vec(), value: b"Entr\xe9e".to_vec(), charset: None, is_cut: false };
    assert_eq!(
        FormBody::from_fields(vec![field], Some("windows-1252")).payload.text("Pièce"),
        Some("Entrée")
    );
}

#[test]
fn long_value_is_cut_without_an_encoding_error_or_a_loss_elsewhere() {
    // The limit falls inside a three-byte character.
    let long = "€".repeat(500_000);
    let message = "It leaks. ".repeat(100);
    let photo = format!("data:image/png;base64,{}", "AQID".repeat(300_000));
    for body in [
        format!("notes={long}&message={message}&photo={photo}"),
        format!(r#"{{"notes":"{long}","message":"{message}","photo":"{photo}"}}"#),
    ] {
        let mut form = FormBody::parse(body.as_bytes(), None).unwrap();
        assert!(!form.has_encoding_errors);
        assert_eq!(form.payload.text("notes").map(str::len), Some(249_999));
        assert_eq!(form.payload.text("message"), Some(&*message));
        assert_eq!(form.payload.take_inline_files()[0].len(), 900_000);
    }
}

#[test]
fn json_inside_one_value_is_not_cut_because_of_its_photo() {
    let nested = format!(r#"{{"photo":"data:image/png;base64,{}","name":"Renée"}}"#, "AQID".repeat(400_000));
    for body in [format!("payload={nested}"), serde_json::json!({ "payload": nested }).to_string()] {
        let form = FormBody::parse(body.as_bytes(), None).unwrap();
        assert_eq!(form.payload.text("payload").map(str::len), Some(nested.len()));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn any_submission_is_a_valid_message(pairs in prop::collection::vec((".{0,12}", ".{0,150}"), 0..70)) {
        let form = FormBody { payload: Payload::from_pairs(pairs), has_encoding_errors: false };
        let lead = Lead::new(&Submission::read(&form, KEY), &ChosenRoles::new(), &NotificationSettings::default(), Country::US);
        prop_assert!(MessageBody::parse(&lead.body).is_ok());
    }
}

#[test]
fn form_with_too_many_fields_says_so() {
    let layouts: [fn(usize) -> String; 3] =
        [|n| format!("q{n}=a&"), |n| format!("page{}[q{n}]=a&", n / 100), |_| "rooms[]=a&".to_owned()];

    for layout in layouts {
        for (count, is_noted) in [(490, false), (501, true)] {
            let lead = parse(&(0..count).map(layout).collect::<Vec<_>>().concat());
            assert_eq!(lead.body.ends_with("may be missing)"), is_noted, "{count} of {}", layout(0));
            assert!(MessageBody::parse(&lead.body).is_ok());
        }
    }
}

#[test]
fn object_with_a_name_and_a_value_keeps_its_other_fields() {
    for body in [
        r#"{"data":{"name":"Ann","value":"500","problem":"I smell gas"}}"#,
        r#"{"leads":[{"name":"Ann","value":500,"details":{"problem":"I smell gas"}}]}"#,
        r#"{"fields":[{"label":"Service","value":"Other","comment":"I smell gas"}]}"#,
    ] {
        let lead = parse(body);
        assert!(lead.body.contains("I smell gas"), "{body}: {}", lead.body);
        assert_eq!(lead.urgency, Some(Urgency::Hazard), "{body}");
    }

    let with_secrets =
        r#"{"data":{"name":"Ann","value":"500","password":"hunter2","csrf_token":"x9","type":"text"}}"#;
    assert_eq!(parse(with_secrets).body, "(Form) Ann: 500");
}

#[test]
fn entry_with_no_values_is_an_unanswered_question() {
    let lead = parse(r#"{"field_data":[{"name":"notes"},{"name":"problem","values":["Dripping tap"]}]}"#);
    assert_eq!((lead.name, &*lead.body), (None, "(Form) Dripping tap"));

    let contacts = parse(r#"{"contacts":[{"name":"Ann Lee"}],"message":"Dripping tap"}"#);
    assert_eq!(contacts.name.as_deref(), Some("Ann Lee"));
}
