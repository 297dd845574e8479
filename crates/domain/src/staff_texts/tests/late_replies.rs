use super::*;

#[test]
fn late_response_gets_a_question_if_short_and_otherwise_a_receipt() {
    for (minutes, text, expected, gets_receipt) in [
        (14, "Omw", "Ada < Omw", false),
        (15, "Omw", "ask Ada", false),
        (100, "On my way", "ask Ada", false),
        (100, "I can come today", "Ada < I can come today", true),
    ] {
        let mut phone = Phone::notified_of(&["Ada"]);
        phone.wait_minutes(minutes);
        phone.record(ActivityKind::Reminder, Some(0));
        phone.expect(&[(text, expected)]);
        assert_eq!(phone.got_receipt, gets_receipt, "{text}");
    }
}

#[test]
fn continuation_lasts_90_seconds() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.expect(&[("At ten", "Ada < At ten"), ("Or so", "Ada < Or so")]);
    assert!(!phone.got_receipt);
    phone.wait_minutes(1);
    phone.expect(&[("Bring cash", "Ada < Bring cash")]);
    phone.clock.advance(Duration::from_secs(71));
    phone.expect(&[("Done", "ask Ada")]);
}

/// Ben has been waiting for this long when Ada's emergency is announced.
fn emergency_after(minutes: u64) -> Phone {
    let mut phone = Phone::notified_of(&["Ben"]);
    phone.wait_minutes(minutes);
    phone.new_chat("Ada");
    phone.history[1].is_urgent = true;
    phone.chats[1].is_newly_urgent = true;
    phone
}

#[test]
fn new_emergency_outweighs_an_earlier_customer() {
    let mut phone = emergency_after(50);
    phone.expect(&[("Get out now", "Ada < Get out now")]);
    assert!(phone.got_receipt);
    phone.chats[1].is_newly_urgent = false;
    phone.expect(&[("Call 911", "Ada < Call 911")]);
}

#[test]
fn other_doubts_hold_a_reply_to_an_emergency() {
    emergency_after(10).expect(&[("Get out now", "ask Ada, Ben")]);
    emergency_after(50).expect(&[("Sorry Ben, I'm late", "ask Ada, Ben")]);
    let doubts: [fn(&mut Phone); 3] = [
        |phone| phone.wait_minutes(15),
        |phone| phone.chats[0].is_newly_urgent = true,
        |phone| phone.chats[1].is_claimed_by_teammate = true,
    ];
    for add_doubt in doubts {
        let mut phone = emergency_after(50);
        add_doubt(&mut phone);
        phone.expect(&[("Get out of the house", "ask Ada, Ben")]);
    }
}
