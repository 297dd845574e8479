//! Only words that are attached to a phrase can cancel it.

use proptest::prelude::*;
use proptest::sample::select;

use crate::urgent_keywords::{UrgentKeywords, hazard_language, is_hazard, reports_another_hazard};

const HAZARDS: &[&str] = &[
    "The carbon monoxide detector is going off",
    "Carbon monoxide alarm",
    "I think there's carbon monoxide",
    "CO detector keeps beeping",
    "The smoke detectors are going off",
    "I smell gas",
    "I smell gas at the furnace you replaced last week",
    "Gas leak",
    "We have a gas leak",
    "You haven't fixed the gas leak and it's worse",
    "The gas is leaking",
    "The gas line broke",
    "The kitchen is filled with gas",
    "Fire",
    "There's a fire in the garage",
    "There's a fire up in the attic",
    "The dryer is on fire",
    "Gas fire in the kitchen",
    "I smell smoke",
    "Flames behind the stove",
    "Smoke filled the kitchen",
    "There is smoke in the nursery",
    "We have headaches when the furnace runs",
    "The gas leak detector is going off",
    "A carbon monoxide alarm woke us up",
    "The smoke alarm in my son's room is going off",
    "We've got a gas fire in the kitchen",
    "Had to evacuate due to fire",
    "Huele a gas",
    "Hay un incendio",
];

const OTHER_EMERGENCIES: &[&str] = &[
    "basement flooding",
    "Flooding in the basement",
    "Burst pipe",
    "The pipe broke",
    "Water is pouring through the ceiling",
    "Sewage in the tub",
    "We are without power",
    "The power is out",
    "We don't have heat",
    "we dont have any water",
    "No heat",
    "We haven't had heat all day",
    "No tenemos agua",
    "I'm locked out",
    "This is an emergency",
    "A tree fell on the house",
    "AC is out and my mother is 90",
];

/// Many start or end with a word that would cancel a phrase if it belonged to it.
const ORDINARY_CLAUSES: &[&str] = &[
    "The furnace is 20 years old",
    "what do you charge",
    "how much would it cost",
    "I'd like a quote",
    "it's covered by the warranty",
    "you were here last week",
    "we moved in last year",
    "last year you replaced the valve",
    "last winter Mike checked it",
    "two years ago we remodeled",
    "it was serviced six months ago",
    "we have an appointment next week",
    "I need a copy of last year's invoice",
    "no rush on my invoice",
    "we are at 12 Smoke Tree Lane",
    "I don't know who to talk to",
    "thanks for fixing the sink",
    "thank you for fixing it",
    "I thought it was fixed",
    "we always use your service",
    "I need a new smoke detector",
    "I don't know if you're open or not",
    "I tried to reset it but I can't",
    "the reset button did nothing",
    "I'm in a meeting",
    "work number is 555 0100",
    "my son is doing a school project",
    "we have a fire pit",
    "estoy en el trabajo con mi jefe",
];

const SEPARATORS: &[&str] = &[" ", ", ", ". ", "\n", " and ", " - "];

fn is_urgent(text: &str) -> bool {
    UrgentKeywords::default().matches(text).is_some()
}

fn keeps_priority(emergency: &str, text: &str) -> bool {
    is_urgent(text) && (!HAZARDS.contains(&emergency) || is_hazard(text))
}

#[test]
fn emergency_survives_every_clause_without_punctuation() {
    let mut lost = Vec::new();
    for emergency in HAZARDS.iter().chain(OTHER_EMERGENCIES) {
        for clause in ORDINARY_CLAUSES {
            let texts = [format!("{clause} {emergency}"), format!("{emergency} {clause}")];
            lost.extend(texts.into_iter().filter(|text| !keeps_priority(emergency, text)));
        }
    }

    assert!(lost.is_empty(), "{} lost:\n{}", lost.len(), lost.join("\n"));
}

#[test]
fn ordinary_clauses_are_not_urgent_by_themselves() {
    for clause in ORDINARY_CLAUSES {
        assert!(!is_urgent(clause), "{clause}");
    }
}

proptest! {
    #[test]
    fn emergency_keeps_its_priority_and_advice_between_other_clauses(
        emergency in select([HAZARDS, OTHER_EMERGENCIES].concat()),
        before in prop::collection::vec((select(ORDINARY_CLAUSES), select(SEPARATORS)), 0..3),
        after in prop::collection::vec((select(SEPARATORS), select(ORDINARY_CLAUSES)), 0..3),
    ) {
        let join = |parts: Vec<(&str, &str)>| parts.into_iter().flat_map(<[&str; 2]>::from).collect::<String>();
        let text = format!("{}{emergency}{}", join(before), join(after));

        prop_assert!(keeps_priority(emergency, &text), "{text}");
        if HAZARDS.contains(&emergency) {
            prop_assert!(hazard_language(&text, "en").is_some(), "{text}");
        }
    }
}

#[test]
fn attached_words_cancel_a_phrase() {
    let texts = [
        "I dont smell gas",
        "No smoke or fire",
        "I don't see any smoke",
        "It's not on fire",
        "I'd like a gas leak inspection",
        "Do you install carbon monoxide detectors?",
        "Can you service our gas fire?",
        "The boiler is slow to fire up",
        "I don't have power tools",
        "Thanks again for fixing the gas leak",
        "Thank you so much for repairing our burst pipe",
        "We had a gas leak last year",
        "We had a propane leak six months ago and want it checked",
        "Last winter we had a burst pipe",
        "Please send the invoice for last year's flood",
        "The basement flooded last week",
        "Small water leak, not urgent, no rush",
    ];

    assert_eq!(Vec::from_iter(texts.into_iter().filter(|text| is_urgent(text))), [""; 0]);
}

#[test]
fn recent_hazard_or_continuing_problem_is_not_canceled() {
    for text in [
        "We had a gas leak last week",
        "I smelled gas two months ago",
        "I smell gas, no rush",
        "We had a gas leak last year. It's happening again",
        "Thanks for fixing the gas leak, but I still smell it",
        "No heat since last week",
        "I said no rush, but it's flooding now",
        "No, hurry, it's flooding",
        "We bought the AC last year. It died and we have a newborn",
    ] {
        assert!(is_urgent(text), "{text}");
    }
}

#[test]
fn saved_list_gets_the_rewordings_of_its_own_phrases() {
    let saved = super::words(&["house fire", "teapot"]);

    assert_eq!(saved.matches("Fire!"), Some("house fire"));
    assert_eq!(saved.matches("We are without power"), None);
}

#[test]
fn each_kind_of_alarm_is_another_hazard() {
    let smoke = ["My smoke alarm is going off".to_owned()];
    let carbon_monoxide = ["The carbon monoxide alarm is going off".to_owned()];
    let smoke_again = ["The smoke alarm goes off again".to_owned()];

    assert!(reports_another_hazard(&carbon_monoxide, &smoke));
    assert!(!reports_another_hazard(&smoke_again, &smoke));
}
