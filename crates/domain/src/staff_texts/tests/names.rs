use super::*;

#[test]
fn names_and_numbers_never_fall_through() {
    for (text, expected) in [
        ("Greg: 8000", "ask Greg"),
        ("greg：8000", "ask Greg"),
        ("Hi Greg, it's 8000", "ask Greg, Ivy, 0102"),
        ("+1 415 555 0100:80", "ask Greg"),
        ("415-555-0100 it's 8000", "ask Greg, Ivy, 0102"),
        ("That was for Greg", "ask Ivy, Greg, 0102"),
        ("to Ivan:3:30", "Иван < 3:30"),
        ("0102: Yes", "Phone 0102 < Yes"),
        ("Phone 0102: Yes", "Phone 0102 < Yes"),
        ("4155550103: Yes", "Ivy < Yes"),
        ("Phone: Yes", "ask Ivy, 0102, Иван"),
        ("Ivy Smith: Yes", "ask Ivy, 0102, Иван"),
        ("Ivey: Yes", "ask Ivy, 0102, Иван"),
        ("Price: 80", "ask Ivy, 0102, Иван"),
        ("212-555-0199: Yes", "ask Ivy, 0102, Иван"),
        ("212-555-0199 Yes", "ask Ivy, 0102, Иван"),
        ("Zoe, at ten", "ask Ivy, 0102, Иван"),
        ("Leo can you take this?", "ask Ivy, 0102, Иван"),
        ("Leo will come", "ask Ivy, 0102, Иван"),
        ("At 3:30", "Ivy < At 3:30"),
        ("https://pay.example", "Ivy < https://pay.example"),
        ("Hi Ivy :)", "Ivy < Hi Ivy :)"),
        ("(Contact)\u{a0}Greg: 555", "Ivy < (Contact)\u{a0}Greg: 555"),
    ] {
        let mut phone = Phone::notified_of(&["Greg Price", "Иван", "Phone 0102"]);
        phone.chats[0].is_closed = true;
        phone.wait_minutes(120);
        phone.new_chat("Ivy");
        phone.expect(&[(text, expected)]);
    }
}

#[test]
fn comma_addresses_a_past_customer_unless_the_word_may_be_a_reply() {
    let mut phone = Phone::notified_of(&["June", "Ada"]);
    phone.chats[0].wait = WaitKind::None;
    phone.expect(&[("June, probably", "ask June, Ada"), ("Ada", "Ada < June, probably")]);

    let mut phone = Phone::notified_of(&["June"]);
    phone.record(Reply, Some(0));
    phone.wait_minutes(2);
    phone.expect(&[("June, it's 80", "June < June, it's 80")]);
}

#[test]
fn unmatched_prefix_is_sent_whole() {
    Phone::notified_of(&["Ada"]).expect(&[("Price: 80", "ask Ada"), ("ada", "Ada < Price: 80")]);
}

#[test]
fn guessed_name_only_suggests_a_customer() {
    let mut phone = Phone::notified_of(&["Priya", "Phone 0101"]);
    phone.chats[1].introduction = Some("This is Hank, Priya's tenant".to_owned());
    phone.expect(&[("Priya: Hi", "ask 0100, 0101"), ("0100", "Priya < Hi")]);
    phone.expect(&[("Hank: Hi", "ask 0101, 0100"), ("0101", "Phone 0101 < Hank: Hi")]);
}

#[test]
fn chat_that_the_phone_was_never_told_about_needs_confirming() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.history.clear();
    phone.chats[0].is_unannounced = true;
    phone.expect(&[
        ("Ada 1", "NoChat"),
        ("Ada: Hi", "ask Ada"),
        ("Ada", "Ada < Hi"),
        ("Ada: At ten", "Ada < At ten"),
    ]);
}

#[test]
fn teammates_name_matters_only_as_the_first_word() {
    Phone::notified_of(&["Ada"])
        .expect(&[("I'll send Leo", "Ada < I'll send Leo"), ("Leo is late", "ask Ada")]);
}

#[test]
fn greeting_may_come_before_the_name() {
    for (text, expected) in [
        ("Xena, total: $160", "Xena < Xena, total: $160"),
        ("Hi Xena total: $160", "Xena < Hi Xena total: $160"),
        ("Hello Xena! At 3?", "Xena < Hello Xena! At 3?"),
        ("hey Bill, I'm late", "Bill < hey Bill, I'm late"),
        ("Hi Bill we can come at 3", "ask Bill, 0102, Xena"),
        ("Hi Bill Ruiz we can come", "ask Bill, 0102, Xena"),
        ("Hey bill is attached", "ask Bill, 0102, Xena"),
        ("Hi Sam here", "ask 0102, Bill, Xena"),
        ("Dov, total: $160", "ask 0102, Bill, Xena"),
    ] {
        let mut phone = Phone::notified_of(&["Xena", "Bill", "Sam"]);
        phone.wait_minutes(180);
        phone.expect(&[(text, expected)]);
    }
}

/// A nameless customer wrote this three hours before Wendy's chat.
fn introduced_with(introduction: &str) -> Phone {
    let mut phone = Phone::notified_of(&["Phone 0100"]);
    phone.chats[0].introduction = Some(introduction.to_owned());
    phone.chats[0].possible_names = possible_names(introduction, &[]);
    phone.wait_minutes(180);
    phone.new_chat("Wendy");
    phone
}

#[test]
fn first_word_offers_the_nameless_customer_who_wrote_it() {
    introduced_with("Hi, Carla at Lakeside").expect(&[("Carla the code fails", "ask 0100, Wendy")]);
    introduced_with("carla here, the fan won't stay on")
        .expect(&[("Carla the code fails", "ask Wendy, 0100")]);
}

#[test]
fn ordinary_first_word_is_not_guessed_to_be_a_name() {
    for (introduction, text) in [
        ("Water heater\nQ5: Yes", "Yes we do, for about $900"),
        ("Any pets? Only a cat, No dogs", "No problem, we can come today"),
        ("Do come soon, Thanks", "Thanks for writing, we can come"),
        ("carla here, the fan won't stay on", "The code is wrong"),
        ("carla here, the fan won't stay on", "Stay inside"),
    ] {
        introduced_with(introduction).expect(&[(text, &format!("Wendy < {text}"))]);
    }
}

#[test]
fn digits_still_reach_a_customer_who_has_a_name() {
    Phone::notified_of(&["Hank", "Ada"]).expect(&[("0100: Late", "Hank < Late")]);
}

#[test]
fn name_that_may_be_a_nameless_customers_gets_a_question() {
    for text in ["carla the code fails", "Carla, the code fails", "Hi Carla the code fails"] {
        introduced_with("Carla here").expect(&[(text, "ask Wendy, 0100")]);
    }
}

#[test]
fn greeting_may_be_for_a_nameless_customer_if_the_namesake_has_had_a_reply() {
    for text in ["Hi maria its 1400", "Hi Maria its 1400"] {
        let mut phone = Phone::notified_of(&["Maria Lopez"]);
        phone.record(Reply, Some(0));
        phone.wait_minutes(180);
        phone.new_chat("Phone 0101");
        phone.expect(&[(text, "ask Maria, 0101")]);
    }
}

#[test]
fn name_that_a_nameless_customer_also_gave_is_no_ones_label() {
    for name in ["Mike Sullivan", "Mike"] {
        let mut phone = introduced_with("Drywall moved up. Thanks, Mike");
        phone.new_chat(name);

        phone.expect(&[
            ("Mike which wall?", "ask 0102, 0100, Wendy"),
            ("Mike", "ask 0102, 0100"),
            ("0102", &format!("{name} < Mike which wall?")),
        ]);
    }
}

#[test]
fn command_with_a_name_that_a_nameless_customer_also_gave_asks_which_chat() {
    for (text, expected) in [("Hank 1", "Claim?"), ("Hank 0", "NoReplyNeeded?"), ("Hank spam", "Block?")] {
        let mut phone = introduced_with("This is Hank");
        phone.new_chat("Hank Boyd");
        phone.expect(&[(text, &format!("{expected} 0102, 0100"))]);
    }
}

#[test]
fn negation_is_not_a_name() {
    for (name, text, is_held) in [
        ("Don", "I don't have that part", false),
        ("Don", "DON’T touch it", false),
        ("Ji Won", "It won`t take long", false),
        ("Haven", "Havenʼt left yet", false),
        ("Don", "I'm at Don's", true),
        ("Don", "Ask Don T first", true),
    ] {
        let mut phone = Phone::notified_of(&[name]);
        phone.wait_minutes(180);
        phone.new_chat("Ada");

        let decision = phone.send(text);
        assert_eq!(decision.starts_with("ask"), is_held, "{text}: {decision}");
    }
}

#[test]
fn question_that_version_1_5_stored_can_still_be_answered() {
    let mut phone = introduced_with("This is Hank");
    let chat = phone.chats[0].id;
    let now = phone.clock.now();
    phone.held = vec!["Hank running late".to_owned()];
    phone.state = serde_json::from_value(serde_json::json!({
        "state": "choosing", "options": [chat], "name_offer": { "chat": chat, "name": "Hank" },
        "gives_way": false, "written_at": now, "asked_at": now, "prompts": 1,
    }))
    .unwrap();

    phone.expect(&[("Hank", "ask 0100"), ("0100", "Phone 0100 < Hank running late")]);
}

/// Mike had his reply three hours ago, and the sender has just replied to this customer.
fn after_replying_to(name: &str) -> Phone {
    let mut phone = Phone::notified_of(&["Mike"]);
    phone.record(Reply, Some(0));
    phone.wait_minutes(180);
    phone.new_chat(name);
    phone.record(Reply, Some(1));
    phone.wait_minutes(6);
    phone
}

#[test]
fn name_that_is_not_waiting_needs_a_colon_while_another_customer_is_recent() {
    after_replying_to("Ada").expect(&[("Hi Mike it's 8400", "ask Mike, Ada")]);
    after_replying_to("Ada").expect(&[("Mike: It's 8400", "Mike < It's 8400")]);
}

#[test]
fn adding_the_colon_replaces_the_held_text() {
    after_replying_to("Ada").expect(&[
        ("Mike on my way", "ask Mike, Ada"),
        ("Mike: On my way", "Mike < On my way, drop Mike on my way"),
    ]);
}

#[test]
fn nameless_customer_who_just_got_a_reply_may_have_any_name_that_is_not_waiting() {
    after_replying_to("Phone 0101").expect(&[("Mike: It's 8400", "ask Mike, 0101")]);
    after_replying_to("Phone 0101").expect(&[("0100: It's 8400", "Mike < It's 8400")]);

    let mut phone = after_replying_to("Phone 0101");
    phone.record(Notification, Some(0));
    phone.expect(&[("Mike: It's 8400", "Mike < It's 8400")]);

    let mut phone = after_replying_to("Phone 0101");
    phone.wait_minutes(10);
    phone.expect(&[("Mike: It's 8400", "Mike < It's 8400")]);
}

#[test]
fn first_word_does_not_address_a_customer_who_left_or_waited_for_days() {
    for (wait, is_unanswered, hours) in [
        (WaitKind::CallBack, false, 48),
        (WaitKind::CallBack, true, 3),
        (WaitKind::Emergency, false, 3),
        (WaitKind::Team, true, 48),
    ] {
        let mut phone = Phone::notified_of(&["First Methodist"]);
        phone.chats[0].wait = wait;
        phone.chats[0].is_unanswered = is_unanswered;
        phone.wait_minutes(hours * 60);
        phone.new_chat("Ada");

        phone.expect(&[("First thing tomorrow", "ask First, Ada")]);
    }
}
