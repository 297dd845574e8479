use super::ActivityKind::Reminder;
use super::*;

#[test]
fn reminder_never_makes_a_customer_the_target() {
    for (wait, minutes, expected) in [
        (WaitKind::Handler, 10, "Ada < I can come today"),
        (WaitKind::Handler, 15, "ask Ada"),
        (WaitKind::Team, 100, "Ada < I can come today"),
        (WaitKind::Team, 120, "ask Ada"),
    ] {
        let mut phone = Phone::notified_of(&["Ada"]);
        phone.chats[0].wait = wait;
        phone.wait_minutes(minutes);
        phone.record(Reminder, Some(0));
        phone.expect(&[("I can come today", expected)]);
    }
}

#[test]
fn reminder_restarts_the_two_hours_only_for_a_team_wait() {
    for (wait, expected) in [(WaitKind::Handler, "Ada < At ten"), (WaitKind::Team, "ask Ada, Ben")] {
        let mut phone = Phone::notified_of(&["Ben"]);
        phone.chats[0].wait = wait;
        phone.wait_minutes(120);
        phone.record(Reminder, Some(0));
        phone.wait_minutes(15);
        phone.new_chat("Ada");
        phone.expect(&[("At ten", expected)]);
    }
}

#[test]
fn no_reply_needed_takes_a_name() {
    Phone::notified_of(&["Ada", "Robo"]).expect(&[
        ("0", "NoReplyNeeded? Robo"),
        ("Robo 0", "NoReplyNeeded Robo"),
        ("Ada: 0", "NoReplyNeeded? Ada"),
        ("ada 0.", "NoReplyNeeded Ada"),
    ]);
}

#[test]
fn claiming_one_of_several_chats_takes_its_name() {
    Phone::notified_of(&["Ada", "Ben"]).expect(&[
        ("1", "Claim? Ben, Ada"),
        ("1", "Claim? Ben, Ada"),
        ("Ada 1", "Claim Ada"),
        ("1 Ben", "Claim Ben"),
        ("Ben: 1", "Ben < 1"),
    ]);
}
