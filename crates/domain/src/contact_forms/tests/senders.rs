//! The same request in each sender's layout. The fixtures are our own, and are full of alarming words that the customer
//! didn't say.

use super::{parse, read, summary};

const MESSAGE: &str = "The boiler rattles at night";

#[track_caller]
fn assert_reads(payload: &str, other_fields: &str) {
    assert_eq!(summary(payload), format!("Ida Moss|4155550134|||(Form) {MESSAGE}{other_fields}"));
    assert_eq!(parse(payload).urgency, None);
    assert_eq!(parse(payload).consent_label, None);

    let emergency = payload.replace(MESSAGE, "A pipe burst in the attic");
    assert!(parse(&emergency).urgency.is_some());
    assert_ne!(read(payload).retry_id, read(&emergency).retry_id);
}

#[test]
fn gravity_forms() {
    assert_reads(
        include_str!("fixtures/gravity_forms.json"),
        "\nEmergency rates apply: Yes\nAddress: 4 Flood St, Reno, 89501\nField 7.2: Heating",
    );
}

#[test]
fn jotform() {
    assert_reads(
        include_str!("fixtures/jotform.json"),
        "\nRooms, if known: Attic, Bath\nPhoto: https://a.example/flood.jpg",
    );
}

#[test]
fn typeform() {
    assert_reads(include_str!("fixtures/typeform.json"), "\nJob: Heating");
}

#[test]
fn tally() {
    assert_reads(include_str!("fixtures/tally.json"), "\nJob: Heating");
}

#[test]
fn webflow_v1() {
    assert_reads(include_str!("fixtures/webflow_v1.json"), "");
}

#[test]
fn webflow_v2() {
    assert_reads(include_str!("fixtures/webflow_v2.json"), "");
}

#[test]
fn wix() {
    assert_reads(include_str!("fixtures/wix.json"), "");
}

#[test]
fn netlify() {
    assert_reads(include_str!("fixtures/netlify.json"), "\nPhoto: https://a.example/a.jpg");
}

#[test]
fn google_ads() {
    assert_reads(include_str!("fixtures/google_ads.json"), "\nStreet address: 4 Flood St");
}

#[test]
fn angi_leads() {
    assert_reads(
        include_str!("fixtures/angi_leads.json"),
        "\nTask name: Boiler - Repair\nAddress: 4 Flood St\nFuel? Oil",
    );
}

#[test]
fn angi_ads() {
    assert_reads(include_str!("fixtures/angi_ads.json"), "\nPostal address: 4 Flood St, Reno");
}

#[test]
fn thumbtack() {
    assert_reads(include_str!("fixtures/thumbtack.json"), "\nCategory name: Boiler Repair");
}
