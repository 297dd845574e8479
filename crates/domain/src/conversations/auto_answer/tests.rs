use serde_json::json;

use super::AutoKind::{Closed, Late, Urgent};
use super::*;

const CALL: &str = "If it can't wait, call 020 7946 0000.";

/// Open 8:00 to 18:00, Monday to Friday, except Thursday the 5th.
fn rules() -> AutoRules {
    let day = json!([{ "from": "08:00", "to": "18:00" }]);
    let weekly = json!({ "monday": day, "tuesday": day, "wednesday": day, "thursday": day, "friday": day });
    let hours = json!({ "time_zone": "Europe/London", "weekly": weekly, "holidays": ["2026-02-05"] });
    AutoRules {
        answers: AutoAnswers::default(),
        settings: NotificationSettings {
            opening_hours: Some(serde_json::from_value(hours).unwrap()),
            ..NotificationSettings::default()
        },
        site: SiteSettings { emergency_phone: Some("020 7946 0000".to_owned()), ..SiteSettings::default() },
        default_country: "GB".parse().unwrap(),
    }
}

/// On Tuesday, February 3.
fn at(time: &str) -> Timestamp {
    format!("2026-02-03T{time}Z").parse().unwrap()
}

fn first(time: &str, is_urgent: bool, is_alerted: bool) -> FirstMessage<'static> {
    FirstMessage { at: at(time), is_urgent, is_alerted, locale: None }
}

fn texts(rules: &AutoRules, first: FirstMessage<'_>) -> Vec<String> {
    rules.rehearse(first).into_iter().map(|answer| answer.text).collect()
}

#[test]
fn who_is_never_answered_reads_each_at_its_time() {
    for (first, expected) in [
        (first("21:00:00", false, false), vec![(Closed, "21:00:02")]),
        (first("07:55:00", false, false), vec![(Closed, "07:55:02")]),
        (first("07:59:59", false, false), vec![]),
        (first("10:00:00", false, false), vec![(Late, "10:10:00")]),
        (first("17:55:00", false, false), vec![]),
        (first("03:00:00", true, true), vec![(Urgent, "03:00:02")]),
        (first("03:00:00", true, false), vec![(Urgent, "03:01:00")]),
        (first("10:00:00", true, true), vec![(Urgent, "10:00:02"), (Late, "10:05:00")]),
    ] {
        let read: Vec<_> = rules().rehearse(first).iter().map(|answer| (answer.kind, answer.at)).collect();
        let expected: Vec<_> = expected.into_iter().map(|(kind, time)| (kind, at(time))).collect();
        assert_eq!(read, expected, "{first:?}");
    }
}

#[test]
fn what_came_before_can_silence_it() {
    let wait = || AutoFacts { since: at("21:00:00"), ..AutoFacts::default() };
    let after = |said: &[(AutoKind, &str)]| AutoFacts {
        said: said.iter().map(|(kind, time)| (*kind, at(time))).collect(),
        ..wait()
    };
    for (facts, now, expected) in [
        (wait(), "21:00:01", None),
        (wait(), "21:02:02", Some(Closed)),
        (wait(), "21:02:03", None),
        (AutoFacts { answered_at: Some(at("20:31:00")), ..wait() }, "21:00:02", None),
        (AutoFacts { answered_at: Some(at("20:29:00")), ..wait() }, "21:00:02", Some(Closed)),
        (AutoFacts { urgent_since: Some(at("20:50:00")), ..wait() }, "21:00:02", Some(Closed)),
        (AutoFacts { since: at("10:00:00"), ..wait() }, "10:10:00", None),
        (after(&[(Closed, "21:00:02")]), "21:00:03", None),
        (after(&[(Closed, "09:30:00")]), "21:00:02", None),
        (after(&[(Closed, "07:00:00"), (Late, "10:00:00")]), "21:00:02", Some(Closed)),
        (after(&[(Closed, "07:00:00"), (Late, "10:00:00"), (Urgent, "11:00:00")]), "21:00:02", None),
    ] {
        let said = rules().next(&facts, at(now)).say;
        assert_eq!(said.map(|answer| answer.kind), expected, "{facts:?} at {now}");
    }
}

#[test]
fn what_is_switched_off_is_not_said() {
    let mut rules = rules();
    rules.answers.urgent.on = false;
    assert_eq!(rules.rehearse(first("03:00:00", true, true))[0].kind, Closed);
    rules.answers = AutoAnswers::all(false);
    for time in ["03:00:00", "10:00:00"] {
        assert!(rules.rehearse(first(time, true, true)).is_empty());
    }
}

#[test]
fn a_sentence_that_is_untrue_or_has_an_unknown_blank_is_left_out() {
    let mut rules = rules();
    let texted = "We're notifying our team now.";
    assert_eq!(texts(&rules, first("03:00:00", true, true)), [format!("{texted} {CALL}")]);
    assert_eq!(texts(&rules, first("03:00:00", true, false)), [CALL]);
    rules.site.emergency_phone = None;
    assert_eq!(texts(&rules, first("03:00:00", true, true)), [texted]);
    assert!(texts(&rules, first("03:00:00", true, false)).is_empty());
    let own = "We are woken! Call {phone}\nThe valve is 1.5 m from the sink.";
    rules.answers.urgent.texts.insert("en".to_owned(), own.to_owned());
    assert_eq!(texts(&rules, first("03:00:00", true, false)), ["The valve is 1.5 m from the sink."]);
    rules.answers.urgent.texts.insert("en".to_owned(), "Call {phone}.".to_owned());
    assert_eq!(texts(&rules, first("03:00:00", true, true)), [texted]);
}

#[test]
fn the_opening_is_named_in_the_customers_language() {
    let mut rules = rules();
    rules.site.widget.locale = Some("de".to_owned());
    for (now, locale, expected) in [
        ("03T06:00", "en-GB", "reopen today at 08:00."),
        ("03T21:00", "en", "reopen tomorrow at 08:00."),
        ("04T21:00", "en", "reopen on Friday at 08:00."),
        ("06T21:00", "es-MX", "el lunes a las 08:00."),
        ("03T21:00", "fr", "demain à 8 h 00."),
        ("03T21:00", "pt-BR", "amanhã às 08:00."),
        ("03T21:00", "ar", "غدًا الساعة 08:00."),
        ("03T21:00", "pl", "morgen um 8:00 Uhr."),
    ] {
        let text = rules.preview(Closed, locale, format!("2026-02-{now}:00Z").parse().unwrap());
        assert!(text.contains(expected), "{text}");
    }
    rules.default_country = Country::US;
    assert!(rules.preview(Closed, "en", at("21:00:00")).contains("tomorrow at 8:00 AM."));
    let hours = serde_json::json!({ "time_zone": "UTC", "weekly": { "tuesday": [{ "from": "08:00", "to": "17:00" }] } });
    rules.settings.opening_hours = serde_json::from_value(hours).unwrap();
    assert!(rules.preview(Closed, "es", at("21:00:00")).contains("el 10 de febrero a las 08:00."));
}

#[test]
fn a_wrong_text_is_named_with_its_place() {
    let refused = |language: &str, text: &str| {
        let mut answers = AutoAnswers::default();
        answers.late.texts.insert(language.to_owned(), text.to_owned());
        answers.validate().err().map(|error| error.field)
    };
    for language in language_tags() {
        assert_eq!(refused(language, &Late.standard_text(language)), None);
    }
    for text in [" ", "a\0", "Hello {name}", "Back {opens}", &"x".repeat(501)] {
        assert_eq!(refused("es", text).as_deref(), Some("late/texts/es"), "{text}");
    }
    assert_eq!(refused("pl", "Hej").as_deref(), Some("late/texts"));
}

#[test]
fn gas_carbon_monoxide_and_fire_get_safety_advice_in_each_language() {
    let advice = |message: &str, locale, advised_at| {
        rules().safety_advice(&[message.to_owned()], Some(locale), advised_at, at("10:00:00"))
    };
    for (locale, messages) in [
        ("en", ["I smell gas", "Our CO alarm is going off", "The dryer is on fire"]),
        ("es", ["Huele a gas", "Suena la alarma de monóxido", "Hay un incendio"]),
        ("fr", ["Ça sent le gaz", "Le détecteur de monoxyde sonne", "La cuisine est en feu"]),
        ("de", ["Es riecht nach Gas", "Der Kohlenmonoxidmelder piept", "Es brennt"]),
        ("pt", ["Cheiro de gás", "O alarme de monóxido disparou", "Está pegando fogo"]),
        ("ar", ["رائحة غاز", "إنذار أول أكسيد الكربون", "حريق في المطبخ"]),
    ] {
        for message in messages {
            let expected = AutoKind::Safety.standard_text(locale).replace("{emergency}", "999");
            assert_eq!(advice(message, locale, None).map(|advice| advice.text), Some(expected), "{message}");
        }
    }
    assert_eq!(advice("I smell gas", "en", Some(at("09:00:00"))), None);
    for message in ["A pipe has burst", "Do you install gas fireplaces?"] {
        assert_eq!(advice(message, "en", None), None, "{message}");
    }
}

#[test]
fn only_a_customer_without_contact_details_is_asked_for_a_number() {
    for has_contact in [true, false] {
        let text =
            rules().text(Late, &AutoFacts { has_contact, ..AutoFacts::default() }, at("10:00:00")).unwrap();
        assert_eq!(text.contains("Leave your number"), !has_contact);
    }
}
