//! Words that an emergency shares with an ordinary request.

use crate::urgent_keywords::{UrgentKeywords, is_hazard};

#[derive(Debug, PartialEq, Eq)]
enum Verdict {
    Routine,
    Urgent,
    Hazard,
}

#[track_caller]
fn assert_all(expected: &Verdict, texts: &[&str]) {
    let verdict = |text| match (UrgentKeywords::default().matches(text), is_hazard(text)) {
        (_, true) => Verdict::Hazard,
        (Some(_), false) => Verdict::Urgent,
        (None, false) => Verdict::Routine,
    };

    let wrong: Vec<_> = texts.iter().filter(|text| verdict(text) != *expected).collect();
    assert!(wrong.is_empty(), "not {expected:?}: {wrong:#?}");
}

#[test]
fn buzzing_and_flickering_are_not_smoke() {
    assert_all(
        &Verdict::Routine,
        &[
            "The bathroom fan is buzzing a bit",
            "Kitchen lights flicker",
            "My dryer buzzes",
            "The hot water heater is buzzing a bit",
            "The fridge is buzzing",
        ],
    );
    assert_all(
        &Verdict::Urgent,
        &[
            "The breaker panel is buzzing",
            "Buzzing from an outlet",
            "The wall buzzes when I turn on the lights",
            "The ceiling light is buzzing and there's water in it",
            "The lights are out and the wall is buzzing",
            "Something by the furnace is buzzing",
            "The dryer is buzzing and smells hot",
            "I checked the panel. It's buzzing",
        ],
    );
    assert_all(&Verdict::Hazard, &["The fan is buzzing and smoking", "The furnace CO alarm is buzzing"]);
}

#[test]
fn cracked_is_a_hazard_only_for_a_gas_line() {
    assert_all(
        &Verdict::Routine,
        &[
            "I'd like a quote on a gas water heater and to replace a cracked toilet",
            "I need a gas water heater. Also the toilet is cracked",
            "A cracked sink and a new gas line",
            "Run a gas line to the grill and fix a cracked sink",
        ],
    );
    assert_all(
        &Verdict::Hazard,
        &[
            "Cracked gas pipe",
            "The gas line is old. It cracked when I moved the stove",
            "The gas main cracked",
            "The gas line under the sink is cracked",
            "My gas line to the dryer cracked",
            "We cracked an underground gas line",
            "The hose on the propane heater is cracked",
            "The gas valve is cracked",
            "The propane hose cracked",
            "The gas line behind the stove is cracked",
        ],
    );
}

#[test]
fn no_hot_water_is_not_no_water() {
    assert_all(&Verdict::Routine, &["No hot water", "There's no water pressure in the shower"]);
    assert_all(
        &Verdict::Urgent,
        &[
            "No running water",
            "No water pressure at all",
            "No water pressure in the whole house",
            "We have no hot water or cold water",
            "No hot or cold water",
            "No hot water or heat",
            "no hot water leaking from the tank",
        ],
    );
    assert_eq!(super::words(&["no hot water"]).matches("We have no hot water"), Some("no hot water"));
}

#[test]
fn only_the_customer_can_be_in_no_rush() {
    assert_all(
        &Verdict::Urgent,
        &[
            "The bathroom is flooding and my landlord is in no rush",
            "Water leak, and the super's in no hurry",
            "Burst pipe and the landlords are in no rush to fix it",
        ],
    );
    assert_all(
        &Verdict::Routine,
        &[
            "Small water leak, I'm in no rush",
            "Water leak, we are in no rush",
            "Water leak. We're really in no hurry",
        ],
    );
}

#[test]
fn water_or_sewage_in_a_basement_is_urgent() {
    assert_all(
        &Verdict::Urgent,
        &[
            "2ft water in basement",
            "There's standing water in our basement",
            "My basement is full of water",
            "Sewer backup",
            "The main sewer line is backed up",
        ],
    );
    assert_all(
        &Verdict::Routine,
        &[
            "I shut off the water in the basement",
            "The dishwasher has standing water",
            "No hot water in the basement",
            "Replace the water heater in the basement",
            "We had water in the basement last year",
            "How do I prevent sewer backups?",
            "What would prevent a sewer backup?",
            "Quote on a sewer backup valve",
        ],
    );
}
