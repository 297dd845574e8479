use super::*;

#[test]
fn names_and_numbers_never_fall_through() {
    for (text, expected) in [
        ("Greg: 8000", "ask 1 Greg Price"),
        ("greg：8000", "ask 1 Greg Price"),
        ("Hi Greg, it's 8000", "ask 1 Greg Price 2 Ivy"),
        ("+1 415 555 0100:80", "ask 1 Greg Price"),
        ("415-555-0100 it's 8000", "ask 1 Greg Price 2 Ivy"),
        ("That was for Greg", "ask 1 Ivy 2 Greg Price"),
        ("to Ivan:3:30", "Иван < 3:30"),
        ("0102: Yes", "Phone 0102 < Yes"),
        ("Phone 0102: Yes", "Phone 0102 < Yes"),
        ("4155550103: Yes", "Ivy < Yes"),
        ("Phone: Yes", "ask"),
        ("Ivy Smith: Yes", "ask"),
        ("Ivey: Yes", "ask"),
        ("Price: 80", "ask"),
        ("212-555-0199: Yes", "ask"),
        ("212-555-0199 Yes", "ask"),
        ("Zoe, at ten", "ask"),
        ("Leo can you take this?", "ask"),
        ("Leo will come", "ask 1 Ivy"),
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
fn comma_addresses_a_customer_unless_the_word_may_mean_something_else() {
    let mut phone = Phone::notified_of(&["June", "Leo", "Ok", "Ada"]);
    phone.expect(&[("June, probably", "ask 1 June 2 Ada 3 Ok"), ("2", "Ada < June, probably")]);
    phone.expect(&[("June, I mean", "ask 1 June 2 Ada 3 Ok"), ("2", "Ada < June, I mean")]);
    phone.wait_minutes(2);
    phone.expect(&[("June, it's 80", "June < June, it's 80"), ("Leo, call me", "ask 1 Leo 2 June 3 Ok")]);
    phone.expect(&[
        ("0", "Decline(Discarded), drop Leo, call me"),
        ("Ok, code 4471", "ask 1 Ok 2 June 3 Leo"),
    ]);
}

#[test]
fn guessed_name_only_suggests_a_customer() {
    let mut phone = Phone::notified_of(&["Priya", "Phone 0101"]);
    phone.expect(&[("Priya: At ten", "ask 1 Priya 2 Phone 0101"), ("OK", "Priya < At ten")]);
    phone.wait_minutes(15);
    phone.expect(&[("Priya: Or so", "Priya < Or so")]);
    phone.chats[1].introduction = Some("This is Hank, Priya's tenant".to_owned());
    phone.expect(&[("Priya: Hi", "ask 1 Priya 2 Phone 0101"), ("👍", "Priya < Hi")]);
    phone.expect(&[("Hank: Hi", "ask 1 Phone 0101"), ("sure", "Phone 0101 < Hank: Hi")]);
}

#[test]
fn chat_that_the_phone_was_never_told_about_needs_confirming() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.history.clear();
    phone.chats[0].is_unannounced = true;
    phone.expect(&[("Ada: Hi", "ask 1 Ada"), ("send", "Ada < Hi"), ("Ada: At ten", "Ada < At ten")]);
}

#[test]
fn name_typed_as_an_answer_never_reaches_the_customer() {
    for name in [
        "Hank",
        "hank",
        "Hank Boyd",
        "Phone 0199",
        "212-555-0199",
        "Zoe",
        "Hank:",
        "0124",
        "Its for Ada",
        "Ada, please",
    ] {
        let question = "ask 1 Ben 2 Ada";
        Phone::notified_of(&["Ada", "Ben"]).expect(&[
            ("At ten", question),
            (name, question),
            ("1", "Ben < At ten"),
        ]);
    }
}

#[test]
fn teammates_name_matters_only_as_the_first_word() {
    Phone::notified_of(&["Ada"])
        .expect(&[("I'll send Leo", "Ada < I'll send Leo"), ("Leo is late", "ask 1 Ada")]);
}

#[test]
fn salutation_addresses_a_customer() {
    for (text, expected) in [
        ("Xena, total: $160", "Xena < Xena, total: $160"),
        ("Hi Xena total: $160", "Xena < Hi Xena total: $160"),
        ("Hi Bill we can come at 3", "Bill < Hi Bill we can come at 3"),
        ("hey Bill I'm late, sorry", "Bill < hey Bill I'm late, sorry"),
        ("Hello Bill! At 3?", "Bill < Hello Bill! At 3?"),
        ("Hi Bill Ruiz we can come", "ask 1 Bill 2 Sam"),
        ("Hey bill is attached", "ask 1 Bill 2 Sam"),
        ("Hi Sam here", "ask 1 Sam"),
        ("Dov, total: $160", "ask"),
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
    introduced_with("Hi, Carla at Lakeside").expect(&[("Carla the code fails", "ask 1 Phone 0100 2 Wendy")]);
    for step in [
        ("Carla the code fails", "ask 1 Wendy 2 Phone 0100"),
        ("The code is wrong", "ask 1 Wendy"),
        ("Stay inside", "ask 1 Wendy"),
    ] {
        let mut phone = introduced_with("carla here, the fan won't stay on");
        phone.wait_minutes(180);
        phone.expect(&[step]);
    }
}

#[test]
fn confirming_a_name_that_the_customer_gave_saves_it() {
    for (text, answer, expected) in [
        ("hank: Late", "1", "Phone 0100 is Hank"),
        ("Hank Boyd: Late", "yes", "Phone 0100 is Hank Boyd"),
        ("Hank: $80", "2 send without saving", "Phone 0100 < Hank: $80"),
        ("Hank: $80", "Send without saving", "Phone 0100 < Hank: $80"),
        ("Hank: $80", "0100", "Phone 0100 < Hank: $80"),
        ("Moen: $80", "1", "Phone 0100 < Moen: $80"),
        ("Hank: Late", "Wendy", "Wendy < Hank: Late"),
        ("Hank total: $80", "1", "Phone 0100 < Hank total: $80"),
        ("Price: $80", "1", "Phone 0100 < Price: $80"),
        ("Friday: At ten", "1", "Phone 0100 < Friday: At ten"),
    ] {
        introduced_with("This is Hank Boyd. Price for a Moen on Friday?")
            .expect(&[(text, "ask 1 Phone 0100"), (answer, expected)]);
    }
}

#[test]
fn digits_still_reach_a_customer_who_has_a_name() {
    Phone::notified_of(&["Hank", "Ada"]).expect(&[("0100: Late", "Hank < Late")]);
}

#[test]
fn name_that_may_be_a_nameless_customers_gets_a_question() {
    for text in ["carla the code fails", "Carla, the code fails", "Hi Carla the code fails"] {
        introduced_with("Carla here").expect(&[(text, "ask 1 Wendy 2 Phone 0100")]);
    }
    let mut phone = introduced_with("Toilet runs");
    phone.expect(&[("It's $80", "Wendy < It's $80")]);
    phone.wait_minutes(30);
    phone.record(Reply, Some(0));
    phone.wait_minutes(4);
    phone.expect(&[("Hi Wendy good talking", "ask 1 Wendy 2 Phone 0100")]);
}

#[test]
fn negation_is_not_a_name() {
    for (name, text, is_held) in [
        ("Don", "I don't have that part", false),
        ("Don", "DON’T touch it", false),
        ("Ji Won", "It won`t take long", false),
        ("Haven", "Havenʼt left yet", false),
        ("Don", "I'm at Don's", true),
        ("Don", "Don T is next", true),
    ] {
        let mut phone = Phone::notified_of(&[name]);
        phone.wait_minutes(180);
        phone.new_chat("Ada");

        let decision = phone.send(text);
        assert_eq!(decision.starts_with("ask"), is_held, "{text}: {decision}");
    }
}

#[test]
fn only_a_self_introduction_gives_a_name_to_save() {
    for (introduction, is_saved) in [
        ("Hi, it’s Omar. My sink drips", true),
        ("hey Sam its Omar my sink drips", true),
        ("Hi Omar here", true),
        ("My name is Omar Diaz", true),
        ("My landlord Omar said to text you", false),
        ("This is Ada, Omar sent me", false),
        ("This is Omar Diaz's tenant", false),
        ("I have Omar here with me", false),
    ] {
        let expected = if is_saved { "Phone 0100 is Omar" } else { "Phone 0100 < Omar: Late" };
        introduced_with(introduction).expect(&[("Omar: Late", "ask 1 Phone 0100"), ("1", expected)]);
    }
}
