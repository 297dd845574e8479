use super::*;
use crate::notices::recipients::tests::NOW;
use crate::phone::Country;

const PHONE: &str = "(415) 555-0100";
const EMERGENCY: NewEmergency = NewEmergency { since: NOW, correction: Some(CorrectionOffer::IfItCanWait) };

fn rules(emergency_phone: Option<&str>) -> AutoReplyRules {
    let mut rules = AutoReplyRules {
        replies: Default::default(),
        settings: Default::default(),
        site: Default::default(),
        default_country: Country::US,
    };
    rules.settings.acknowledge_texts = true;
    rules.site.emergency_phone = emergency_phone.map(str::to_owned);
    rules
}

fn first_text(rules: &AutoReplyRules) -> Situation<'_> {
    Situation {
        rules,
        locale: "en",
        earlier: Vec::new(),
        is_waiting: true,
        expects_text: true,
        messages: Vec::new(),
        has_new_hazard: false,
        lowered_at: None,
        opt_out: None,
        file_refused_at: None,
        emergency: None,
        due_offer: None,
        can_notify_staff: true,
        now: NOW,
    }
}

fn purposes(situation: &Situation<'_>) -> Vec<TextPurpose> {
    situation.choose_texts().into_iter().map(|text| text.purpose).collect()
}

#[test]
fn each_cause_gets_one_text_and_only_once() {
    let rules = rules(Some(PHONE));
    let base = || first_text(&rules);
    let gas = vec!["I smell gas".to_owned()];
    let opt_out = Some(OptOut { at: NOW, words: "Please stop texting me" });

    for (mut situation, purpose) in [
        (base(), TextPurpose::Receipt),
        (Situation { emergency: Some(EMERGENCY), ..base() }, TextPurpose::UrgentReceipt),
        (
            Situation { emergency: Some(EMERGENCY), messages: gas, ..base() },
            TextPurpose::SafetyAdvice { is_also_urgent_receipt: true },
        ),
        (Situation { file_refused_at: Some(NOW), ..base() }, TextPurpose::FileRefusal),
        (Situation { opt_out, ..base() }, TextPurpose::OptOutConfirmation { opted_out_at: NOW }),
    ] {
        assert_eq!(purposes(&situation), [purpose]);

        situation.earlier.push(EarlierText { at: NOW, purpose: Some(purpose) });
        assert_eq!(purposes(&situation), [], "after {purpose:?}");
    }
}

#[test]
fn second_emergency_gets_its_own_receipt() {
    let rules = rules(None);
    let receipt =
        EarlierText { at: NOW.minus(Duration::from_hours(1)), purpose: Some(TextPurpose::UrgentReceipt) };
    let situation = Situation { emergency: Some(EMERGENCY), earlier: vec![receipt], ..first_text(&rules) };

    assert_eq!(purposes(&situation), [TextPurpose::UrgentReceipt]);
}

#[test]
fn hazard_is_never_told_that_it_can_wait_even_with_advice_turned_off() {
    for gives_advice in [true, false] {
        let mut rules = rules(None);
        rules.replies.safety.on = gives_advice;
        let messages = vec!["I smell gas".to_owned()];
        let correction = Some(CorrectionOffer::after(messages.iter().map(String::as_str)));
        let emergency = Some(NewEmergency { correction, ..EMERGENCY });

        let text = Situation { emergency, messages, ..first_text(&rules) }.choose_texts().remove(0).body;
        assert_eq!(text.contains("get everyone outside"), gives_advice, "{text}");
        assert!(text.contains("there's no danger, reply LATER") && !text.contains("can wait"), "{text}");
    }
}

#[test]
fn offer_names_only_a_way_that_reaches_someone() {
    let offer = |can_notify_staff, phone| {
        let rules = rules(phone);
        let due_offer = Some(TextOffer::WhileWaiting);
        let situation = Situation { can_notify_staff, due_offer, expects_text: false, ..first_text(&rules) };
        situation.choose_texts().pop().map(|text| text.body)
    };

    let by_keyword = offer(true, Some(PHONE)).unwrap();
    assert!(by_keyword.contains("URGENT") && !by_keyword.contains(PHONE), "{by_keyword}");

    let by_phone = offer(false, Some(PHONE)).unwrap();
    assert!(by_phone.contains(PHONE) && !by_phone.contains("URGENT"), "{by_phone}");

    assert_eq!(offer(false, None), None);
}
