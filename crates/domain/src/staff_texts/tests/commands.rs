//! The forms in which people type a command.

use super::*;

#[test]
fn done_is_a_command_only_right_after_a_name() {
    for (text, expected) in [
        ("Ken done", "Done Ken"),
        ("ken Done!", "Done Ken"),
        ("Ken, done", "ask Ken"),
        ("Ken, done\nSam", "ask Ken"),
        ("ken - Done!", "ask Ken"),
        ("Ken. Done", "ask Ken"),
        ("Hi Ken, done", "ask Ken"),
        ("0100 done", "Done Ken"),
        ("Ken: done", "Ken < done"),
        ("Ken done?", "Ken < Ken done?"),
        ("Ken done by five", "Ken < Ken done by five"),
        ("Done", "Ken < Done"),
    ] {
        for wait in [WaitKind::Team, WaitKind::Emergency] {
            let mut phone = Phone::notified_of(&["Ken"]);
            phone.chats[0].wait = wait;
            phone.expect(&[(text, expected)]);
        }
    }
}

/// The phone has just shown Dana's emergency.
fn alerted() -> Phone {
    let mut phone = Phone::notified_of(&["Dana"]);
    let dana = &mut phone.chats[0];
    dana.wait = WaitKind::Emergency;
    dana.is_urgent = true;
    dana.is_newly_urgent = true;
    phone
}

#[test]
fn command_above_a_signature_is_not_sent() {
    for (line, expected) in [
        ("1", "Claim Dana"),
        ("Dana 1 ", "Claim Dana"),
        ("Not urgent", "NotUrgent? Dana"),
        ("spam", "Block? Dana"),
        ("Dana done", "Done Dana"),
        ("PASS", "Pass Dana"),
    ] {
        for signature in ["\nSam, Bright Homes", "\r\n\r\n-Sam\r\nBright Homes"] {
            alerted().expect(&[(&format!("{line}{signature}"), &format!("{expected}, first line only"))]);
        }
    }

    alerted().expect(&[("It's not urgent\nSam, Bright Homes", "ask Dana")]);
}

#[test]
fn signed_claim_claims() {
    for text in ["1 - Sam", "1-sam", "Dana 1 ~Sam", "1 Dana - Sam, Bright Homes", "“Dana 1” - Sam"] {
        alerted().expect(&[(text, "Claim Dana")]);
    }
}

#[test]
fn signed_answer_is_an_answer() {
    for (text, expected) in [
        ("Ben - Sam", "Ben < At ten - Sam"),
        ("ben ~ Sam, Bright Homes", "Ben < At ten - Sam"),
        ("No - Sam", "Discarded, drop At ten - Sam"),
        ("Bne - Sam", "ask Ben, Ada"),
        ("Ben: Sam", "Ben < Sam, ask again"),
    ] {
        let mut phone = Phone::notified_of(&["Ada", "Ben"]);
        phone.expect(&[("At ten - Sam", "ask Ben, Ada"), (text, expected)]);
        assert!(phone.held.len() <= 1, "{text} isn't held for a customer");
    }
}

#[test]
fn signed_answer_needs_no_dash_if_the_held_text_had_none() {
    Phone::notified_of(&["Ada", "Ben"])
        .expect(&[("At ten. Sam", "ask Ben, Ada"), ("Ben. Sam", "Ben < At ten. Sam")]);
}

#[test]
fn message_that_ends_in_the_senders_name_is_no_answer() {
    for text in ["Ben, Sam", "Ben, it's Sam", "Ben, it's me - Sam"] {
        let mut phone = Phone::notified_of(&["Ada", "Ben"]);
        phone.expect(&[("The total is 500", "ask Ben, Ada"), (text, &format!("Ben < {text}, ask again"))]);
    }
}

#[test]
fn answer_gets_the_question_again_if_its_signature_may_be_a_customer() {
    let mut phone = Phone::notified_of(&["Sam Ortiz", "Ben"]);
    phone.expect(&[("At ten", "ask Ben, Sam Ortiz")]);

    assert!(phone.send("Ben - Sam").starts_with("ask "));
    assert_eq!(phone.held, ["At ten"]);
}

#[test]
fn other_command_with_a_signature_on_its_line_gets_a_question() {
    for text in [
        "Not urgent -Sam",
        "It's not urgent. Sam",
        "One, Sam",
        "Dana is not urgent -Sam",
        "0100 done - Sam, Bright Homes",
        "spam Bright Homes",
    ] {
        alerted().expect(&[(text, "ask Dana"), ("1", &format!("Claim Dana, drop {text}"))]);
    }

    for text in ["1 hour away", "1 hour away - Sam", "On my way - Sam", "1 Homes"] {
        alerted().expect(&[(text, &format!("Dana < {text}"))]);
    }
    alerted().expect(&[("PASS - Sam", "Pass Dana")]);
}

#[test]
fn signature_does_not_name_a_customer() {
    let mut phone = Phone::notified_of(&["Sam"]);
    phone.wait_minutes(180);
    phone.new_chat("Dana");

    phone.expect(&[("1 - Sam", "ask Dana, 0100")]);
}

#[test]
fn command_before_a_name_that_may_be_a_signature_is_never_sent() {
    for text in ["1 Bright", "spam Bright", "PASS Bright"] {
        let mut phone = Phone::notified_of(&["Bright"]);
        phone.record(Reply, Some(0));
        phone.record(Notification, Some(0));

        phone.expect(&[(text, "ask Bright")]);
    }
}

#[test]
fn signed_claim_means_what_an_unsigned_one_does() {
    let outcome = |text| {
        let mut phone = alerted();
        phone.new_chat("Ben");
        phone.send(text)
    };

    assert_eq!(outcome("1 - Sam"), outcome("1"));
}

#[test]
fn command_asks_which_namesake_even_if_only_one_is_waiting() {
    for (text, is_old_closed, expected) in [
        ("Ken done", false, "Done? Ken New, Ken Old"),
        ("Ken 0", false, "NoReplyNeeded? Ken New, Ken Old"),
        ("Ken done", true, "Done? Ken New"),
    ] {
        let mut phone = Phone::notified_of(&["Ken Old"]);
        phone.record(Reply, Some(0));
        phone.chats[0].is_closed = is_old_closed;
        phone.new_chat("Ken New");

        phone.expect(&[(text, expected), ("Ken New done", "Done Ken New")]);
    }
}

#[test]
fn answer_above_a_signature_is_not_sent() {
    for (text, expected) in [
        ("Ben\nSam, Bright Homes", "Ben < At ten, first line only"),
        ("No\nSam, Bright Homes", "Discarded, first line only, drop At ten"),
        ("Ben\nI'm running late", "Ben < Ben\nI'm running late, ask again"),
        ("Ben,\nSam here", "Ben < Ben,\nSam here, ask again"),
        ("No\nWe don't do gas", "ask Ben, Ada"),
    ] {
        Phone::notified_of(&["Ada", "Ben"]).expect(&[("At ten", "ask Ben, Ada"), (text, expected)]);
    }

    Phone::notified_of(&["Ada", "Ben"])
        .expect(&[("At ten\nAcme", "ask Ben, Ada"), ("Ada\nAcme", "Ada < At ten\nAcme, first line only")]);
}

#[test]
fn done_that_crosses_a_new_message_leaves_the_emergency() {
    let mut phone = alerted();
    phone.history.push(Activity::new(Notification, Some(phone.chats[0].id), phone.clock.now()));

    phone.expect(&[("Dana done", "NeedsReply"), ("Dana done", "Done Dana")]);
}

#[test]
fn done_after_a_word_that_a_nameless_customer_wrote_asks_for_their_digits() {
    let mut phone = Phone::notified_of(&["Phone 0100"]);
    phone.chats[0].introduction = Some("this is hank my toilet runs".to_owned());

    phone.expect(&[("Hank done", "Done? 0100")]);
}

#[test]
fn plain_done_that_is_held_gives_way_to_the_command() {
    Phone::notified_of(&["Ada", "Ben"])
        .expect(&[("done", "ask Ben, Ada"), ("Ada done", "Done Ada, drop done")]);
}

#[test]
fn claim_of_an_answered_emergency_is_not_taken_for_a_date() {
    let mut phone = alerted();
    phone.record(Reply, Some(0));
    phone.new_chat("Ben");

    phone.expect(&[("Dana 1", "Claim Dana")]);
}

#[test]
fn message_that_only_starts_like_a_command_is_sent_whole() {
    alerted().expect(&[("1 hour away\nSam", "Dana < 1 hour away\nSam")]);
    alerted().expect(&[("Dana\nOn my way", "Dana < Dana\nOn my way")]);

    let mut phone = Phone::notified_of(&["Ada"]);
    phone.record(Reply, Some(0));
    phone.record(Notification, Some(0));
    phone.expect(&[("1\nSam, Bright Homes", "Ada < 1\nSam, Bright Homes")]);
}

#[test]
fn quotes_around_a_command_are_ignored() {
    for text in ["\"Dana 1\"", "“Dana 1”", "“Dana 1”.", "‘Dana 1’", "«Dana 1»", "Dana “1”", "“1”"]
    {
        alerted().expect(&[(text, "Claim Dana")]);
    }
}

#[test]
fn dictated_digit_gets_a_question_only_after_an_alert() {
    for text in ["One", "zero.", "Dana one", "One\nSam, Bright Homes"] {
        alerted().expect(&[(text, "ask Dana"), ("1", &format!("Claim Dana, drop {text}"))]);
        Phone::notified_of(&["Dana"]).expect(&[(text, &format!("Dana < {text}"))]);
    }

    alerted().expect(&[("One hour", "Dana < One hour")]);
}

#[test]
fn question_mark_asks_for_the_commands_and_leaves_a_question_open() {
    Phone::notified_of(&["Ada", "Ben"]).expect(&[
        ("At ten", "ask Ben, Ada"),
        ("?", "AskedForHelp"),
        ("??", "AskedForHelp"),
        ("Ben", "Ben < At ten"),
        ("Ben: ?", "Ben < ?"),
    ]);
}

#[test]
fn label_in_a_notification_works_in_a_command() {
    for (name, expected) in [
        ("Hank Boyd", "Hank"),
        ("Dr. Ivy Chen", "Ivy"),
        ("Иван", "Ivan"),
        ("Hi-Tech Dental", "Hi-Tech"),
        ("Phone 0100", "0100"),
        ("Hidden number", "4820"),
        ("Yes", "4820"),
        ("🔧", "4820"),
    ] {
        let mut phone = Phone::notified_of(&[name]);
        let label = notification_label(Some(name), phone.chats[0].id);

        assert_eq!(label, expected);
        phone.expect(&[(&format!("{label} done"), &format!("Done {name}"))]);
    }
}
