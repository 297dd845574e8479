use serde_json::json;

use super::AutoReplyKind::{Closed, Late, Urgent};
use super::*;

const CALL: &str = "If it can't wait, call 020 7946 0000.";

/// Open 8:00 to 18:00, Monday to Friday, except Thursday the 5th.
fn rules() -> AutoReplyRules {
    let day = json!([{ "from": "08:00", "to": "18:00" }]);
    let weekly = json!({ "monday": day, "tuesday": day, "wednesday": day, "thursday": day, "friday": day });
    let hours = json!({ "time_zone": "Europe/London", "weekly": weekly, "holidays": ["2026-02-05"] });
    AutoReplyRules {
        replies: AutoReplySettings::default(),
        settings: NotificationSettings {
            opening_hours: Some(serde_json::from_value(hours).unwrap()),
            ..NotificationSettings::default()
        },
        site: WidgetSettings {
            emergency_phone: Some("020 7946 0000".to_owned()),
            ..WidgetSettings::default()
        },
        default_country: "GB".parse().unwrap(),
    }
}

/// On Tuesday, February 3.
fn at(time: &str) -> Timestamp {
    format!("2026-02-03T{time}Z").parse().unwrap()
}

fn first(time: &str, is_urgent: bool, is_team_notified: bool) -> FirstMessage<'static> {
    FirstMessage { at: at(time), is_urgent, is_team_notified, locale: None }
}

fn texts(rules: &AutoReplyRules, first: FirstMessage<'_>) -> Vec<String> {
    rules.simulate(first).into_iter().map(|reply| reply.text).collect()
}

#[test]
fn unanswered_chat_gets_auto_replies_on_schedule() {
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
        let actual: Vec<_> = rules().simulate(first).iter().map(|reply| (reply.kind, reply.at)).collect();
        let expected: Vec<_> = expected.into_iter().map(|(kind, time)| (kind, at(time))).collect();
        assert_eq!(actual, expected, "{first:?}");
    }
}

#[test]
fn chat_history_can_suppress_auto_reply() {
    let wait = || AutoReplyContext { since: at("21:00:00"), ..AutoReplyContext::default() };
    let after = |sent: &[(AutoReplyKind, &str)]| AutoReplyContext {
        sent: sent.iter().map(|(kind, time)| (*kind, at(time))).collect(),
        ..wait()
    };
    for (context, now, expected) in [
        (wait(), "21:00:01", None),
        (wait(), "21:02:02", Some(Closed)),
        (wait(), "21:02:03", None),
        (AutoReplyContext { replied_at: Some(at("20:31:00")), ..wait() }, "21:00:02", None),
        (AutoReplyContext { replied_at: Some(at("20:29:00")), ..wait() }, "21:00:02", Some(Closed)),
        (AutoReplyContext { urgent_since: Some(at("20:50:00")), ..wait() }, "21:00:02", Some(Closed)),
        (AutoReplyContext { since: at("10:00:00"), ..wait() }, "10:10:00", None),
        (after(&[(Closed, "21:00:02")]), "21:00:03", None),
        (after(&[(Closed, "09:30:00")]), "21:00:02", None),
        (after(&[(Closed, "07:00:00"), (Late, "10:00:00")]), "21:00:02", Some(Closed)),
        (after(&[(Closed, "07:00:00"), (Late, "10:00:00"), (Urgent, "11:00:00")]), "21:00:02", None),
    ] {
        let sent = rules().evaluate(&context, at(now)).reply;
        assert_eq!(sent.map(|reply| reply.kind), expected, "{context:?} at {now}");
    }
}

#[test]
fn disabled_auto_replies_are_not_sent() {
    let mut rules = rules();
    rules.replies.urgent.on = false;
    assert_eq!(rules.simulate(first("03:00:00", true, true))[0].kind, Closed);
    rules.replies = AutoReplySettings::all(false);
    for time in ["03:00:00", "10:00:00"] {
        assert!(rules.simulate(first(time, true, true)).is_empty());
    }
}

#[test]
fn inaccurate_or_unfillable_sentences_are_dropped() {
    let mut rules = rules();
    let notified = "We're notifying our team now.";
    assert_eq!(texts(&rules, first("03:00:00", true, true)), [format!("{notified} {CALL}")]);
    assert_eq!(texts(&rules, first("03:00:00", true, false)), [CALL]);
    rules.site.emergency_phone = None;
    assert_eq!(texts(&rules, first("03:00:00", true, true)), [notified]);
    assert!(texts(&rules, first("03:00:00", true, false)).is_empty());
    let custom = "We are woken! Call {phone}\nThe valve is 1.5 m from the sink.";
    rules.replies.urgent.texts.insert("en".to_owned(), custom.to_owned());
    assert_eq!(texts(&rules, first("03:00:00", true, false)), ["The valve is 1.5 m from the sink."]);
    rules.replies.urgent.texts.insert("en".to_owned(), "Call {phone}.".to_owned());
    assert_eq!(texts(&rules, first("03:00:00", true, true)), [notified]);
}

#[test]
fn opening_time_is_localized() {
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
fn validation_error_includes_kind_and_language() {
    let invalid_field = |language: &str, text: &str| {
        let mut settings = AutoReplySettings::default();
        settings.late.texts.insert(language.to_owned(), text.to_owned());
        settings.validate().err().map(|error| error.field)
    };
    for language in language_tags() {
        assert_eq!(invalid_field(language, &Late.default_template(language)), None);
    }
    for text in [" ", "a\0", "Hello {name}", "Back {opens}", &"x".repeat(501)] {
        assert_eq!(invalid_field("es", text).as_deref(), Some("late/texts/es"), "{text}");
    }
    assert_eq!(invalid_field("pl", "Hej").as_deref(), Some("late/texts"));
}

#[test]
fn hazards_trigger_safety_advice_in_every_language() {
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
            let expected = AutoReplyKind::Safety.default_template(locale).replace("{emergency}", "999");
            assert_eq!(advice(message, locale, None).map(|advice| advice.text), Some(expected), "{message}");
        }
    }
    assert_eq!(advice("I smell gas", "en", Some(at("09:00:00"))), None);
    for message in ["A pipe has burst", "Do you install gas fireplaces?"] {
        assert_eq!(advice(message, "en", None), None, "{message}");
    }
}

#[test]
fn late_reply_asks_for_number_only_without_contact_details() {
    for has_contact in [true, false] {
        let text = rules()
            .render(Late, &AutoReplyContext { has_contact, ..AutoReplyContext::default() }, at("10:00:00"))
            .unwrap();
        assert_eq!(text.contains("Leave your number"), !has_contact);
    }
}
