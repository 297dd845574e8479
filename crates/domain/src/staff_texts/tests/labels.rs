//! What the sender can type to mean one customer.

use super::*;

#[test]
fn label_is_the_first_of_name_full_name_and_digits_that_is_unique() {
    for (names, expected) in [
        (&["Maria Ruiz", "Ada"][..], "Ada, Maria"),
        (&["Maria Ruiz", "Maria Lee", "Lee Park"], "Lee, Maria Lee, Maria Ruiz"),
        (&["Maria", "Maria Lee"], "Maria Lee, 0100"),
        (&["Dr. Ivy Chen", "Phone 0101", ""], "4822, 0101, Ivy"),
        (&["Stop", "Pass", "No"], "0102, 0101, 0100"),
        (&["Leo", "Sam", "Leo Park"], "Leo Park, 0101, 0100"),
        (&["0101", "Ada", "Al? Yes"], "0102, Ada, 0100"),
    ] {
        let mut phone = Phone::notified_of(names);
        phone.expect(&[("At ten", &format!("ask {expected}"))]);

        for (label, name) in expected.split(", ").zip(names.iter().rev()) {
            let name = if name.is_empty() { "?" } else { name };
            Phone::notified_of(names)
                .expect(&[("At ten", &format!("ask {expected}")), (label, &format!("{name} < At ten"))]);
        }
    }
}

#[test]
fn visitors_with_the_same_digits_get_longer_ones() {
    let mut phone = Phone::notified_of(&["", ""]);
    phone.chats[1].id = ConversationId::from_uuid(uuid::Uuid::from_u128(3_820 + 9_000));
    phone.history[1].chat = Some(phone.chats[1].id);

    phone.expect(&[("4820 at ten", "ask 112820, 103820"), ("103820", "? < at ten")]);
}

#[test]
fn label_needs_no_punctuation_for_a_waiting_customer() {
    for (text, expected) in [
        ("maria yes 9am works", "Maria Ruiz < maria yes 9am works"),
        ("Maria, yes", "Maria Ruiz < Maria, yes"),
        ("Maria Ruiz at 1", "Maria Ruiz < Maria Ruiz at 1"),
        ("Hi maria its about 1400", "Maria Ruiz < Hi maria its about 1400"),
        ("Hey Ben this is Sam", "Ben < Hey Ben this is Sam"),
        ("Maria the total is: $80", "Maria Ruiz < Maria the total is: $80"),
        ("4821 on my way", "? < on my way"),
        ("Visitor 4821 - on my way", "? < on my way"),
        ("4821, on my way", "? < on my way"),
        ("0100 on my way", "Maria Ruiz < on my way"),
        ("4820 on my way", "Maria Ruiz < on my way"),
        ("$4821 plus tax", "ask Ben, 4821, Maria"),
        ("Maria's part is in", "ask Maria, Ben, 4821"),
        ("Mariana called me", "ask Ben, 4821, Maria"),
    ] {
        Phone::notified_of(&["Maria Ruiz", "", "Ben"]).expect(&[(text, expected)]);
    }
}

/// The sender replied to this customer `hours` ago.
fn replied_to(name: &str, hours: u64) -> Phone {
    let mut phone = Phone::notified_of(&[name]);
    phone.record(Reply, Some(0));
    phone.wait_minutes(hours * 60);
    phone
}

#[test]
fn label_needs_no_punctuation_for_a_day_after_texting_the_customer() {
    replied_to("Dana", 23).expect(&[("Dana running late", "Dana < Dana running late")]);
    replied_to("Dana", 24).expect(&[("Dana running late", "ask Dana")]);
    replied_to("Dana", 24).expect(&[("Dana: Running late", "Dana < Running late")]);
}

#[test]
fn first_word_may_not_be_a_name_while_someone_else_needs_a_reply() {
    for (name, text) in [
        ("First Baptist Church", "First thing tomorrow"),
        ("Dana", "Dana gave me the key"),
        ("June", "June 1"),
        ("Phone 0100", "0100 installed"),
    ] {
        for hours_since_ben_asked in [0, 5] {
            let mut phone = replied_to(name, 1);
            phone.new_chat("Ben");
            phone.wait_minutes(hours_since_ben_asked * 60);

            let first_word = text.split(' ').next().unwrap();
            phone.expect(&[(text, &format!("ask {first_word}, Ben")), ("Ben", &format!("Ben < {text}"))]);
        }
    }
}

#[test]
fn first_word_may_not_be_a_name_right_after_texting_someone_else() {
    let mut phone = replied_to("First Baptist Church", 4);
    phone.new_chat("Ben");

    phone.expect(&[("Ben: Not today", "Ben < Not today"), ("First thing tomorrow", "ask First, Ben")]);
}

#[test]
fn chat_that_was_ignored_for_a_day_raises_no_doubt() {
    let mut phone = Phone::notified_of(&["Rex", "Dana"]);
    phone.wait_minutes(24 * 60);
    phone.record(Reply, Some(1));

    phone.expect(&[("Dana running late", "Dana < Dana running late"), ("Dana 1", "Claim Dana")]);
}

#[test]
fn waiting_customers_name_draws_a_question_only_after_anothers_new_emergency() {
    for (is_emergency, expected) in [(false, "Main Cafe < Main valve off"), (true, "ask Main, Eve")] {
        let mut phone = Phone::notified_of(&["Main Cafe", "Eve"]);
        phone.chats[1].is_newly_urgent = is_emergency;
        phone.expect(&[("Main valve off", expected)]);
    }
}

#[test]
fn doubtful_address_joins_the_held_texts_unless_it_resends_one() {
    let mut phone = Phone::notified_of(&["Mabel", "Bob", "Eve"]);
    phone.chats[2].is_newly_urgent = true;

    phone.expect(&[
        ("At ten", "ask Eve, Bob, Mabel"),
        ("Mabel at ten", "Mabel < Mabel at ten, drop At ten"),
        ("Shut the valve", "ask Mabel, Eve, Bob"),
        ("Bob at noon", "ask Mabel, Eve, Bob"),
        ("Bob or at two", "ask Mabel, Eve, Bob"),
        ("Eve", "ask Eve, Mabel, Bob"),
    ]);
    assert_eq!(phone.held.len(), 3);
}

#[test]
fn customer_never_gets_their_own_number_as_an_address() {
    for (text, expected) in [
        ("0100 running late", "running late"),
        ("415-555-0100, running late", "running late"),
        ("(415) 555-0100 running late", "running late"),
        ("$0100 installed", "$0100 installed"),
    ] {
        let mut phone = replied_to("Phone 0100", 1);
        phone.expect(&[("415 555 0100 at ten", "Phone 0100 < at ten")]);
        phone.new_chat("Ben");

        assert!(phone.send(text).starts_with("ask"), "{text}");
        phone.expect(&[("0100", &format!("Phone 0100 < {expected}"))]);
    }
}

#[test]
fn name_that_may_only_be_the_subject_gets_a_receipt() {
    let mut phone = Phone::notified_of(&["Dana", "Ben"]);

    phone.expect(&[("Dana gave me the key", "Dana < Dana gave me the key")]);
    assert!(phone.got_receipt);
}

#[test]
fn ordinary_word_needs_punctuation_and_draws_a_question_without_it() {
    for name in ["Will", "Bill", "Hope", "Al"] {
        let waiting_since_yesterday = || {
            let mut phone = Phone::notified_of(&[name]);
            phone.wait_minutes(20 * 60);
            phone.new_chat("Ada");
            phone
        };

        assert!(waiting_since_yesterday().send(&format!("{name} at ten")).starts_with("ask"), "{name}");
        let punctuated = format!("{name}, at ten");
        waiting_since_yesterday().expect(&[(&punctuated, &format!("{name} < {punctuated}"))]);
    }

    Phone::notified_of(&["Will"]).expect(&[("Will do that today", "Will < Will do that today")]);
}

#[test]
fn customer_cannot_take_texts_by_choosing_a_name() {
    for (name, text) in [
        ("Yes", "Yes we do"),
        ("Ok", "Ok, code 4471"),
        ("Sam", "Sam here, code 4471"),
        ("Leo", "Leo will come"),
    ] {
        let decision = Phone::notified_of(&[name, "Ada"]).send(text);
        assert!(decision.starts_with("ask"), "{text}: {decision}");
    }
}

#[test]
fn namesakes_get_a_question() {
    let mut phone = Phone::notified_of(&["Maria Ruiz", "Maria Lee", "Ada", "Ben"]);
    phone.expect(&[
        ("At ten", "ask Ben, Ada, Maria Lee"),
        ("Maria", "ask Maria Lee, Maria Ruiz"),
        ("Maria Ruiz", "Maria Ruiz < At ten"),
        ("Maria Lee at noon", "Maria Lee < Maria Lee at noon"),
        ("Maria at one", "ask Maria Lee, Maria Ruiz, Ben"),
        ("Lee", "Maria Lee < Maria at one"),
    ]);
}

#[test]
fn only_a_nameless_call_makes_a_name_uncertain() {
    let mut phone = Phone::notified_of(&["Priya", "Phone 0101"]);
    phone.expect(&[("Priya: At ten", "Priya < At ten")]);

    phone.record(Call, Some(1));
    phone.expect(&[("Priya: As discussed", "ask Priya, 0101")]);
}
