use super::ActivityKind::Reminder;
use super::*;

#[test]
fn reminder_never_makes_a_customer_the_target() {
    for (wait, minutes, expected) in [
        (WaitKind::Handler, 10, "Ada < I can come today"),
        (WaitKind::Handler, 15, "ask 1 Ada"),
        (WaitKind::Team, 100, "Ada < I can come today"),
        (WaitKind::Team, 120, "ask 1 Ada"),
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
    for (wait, expected) in [(WaitKind::Handler, "Ada < At ten"), (WaitKind::Team, "ask 1 Ada 2 Ben")] {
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
fn reminder_keeps_the_numbers_and_the_held_text() {
    let question = "ask 1 Ben 2 Ada";
    for steps in [&[("1", "Ben < At ten")][..], &[("Yes", question), ("Yes", "Ben < At ten")]] {
        let mut phone = Phone::notified_of(&["Ada", "Ben"]);
        phone.expect(&[("At ten", question)]);
        phone.record(Reminder, Some(0));
        phone.expect(steps);
    }
}

#[test]
fn text_after_a_reminder_replaces_the_held_one() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.wait_minutes(15);
    phone.expect(&[("At ten", "ask 1 Ada")]);

    phone.record(Reminder, Some(0));
    phone.expect(&[("The code is 4471", "ask 2 Ada, drop At ten"), ("2", "Ada < The code is 4471")]);
}

#[test]
fn question_that_was_stored_with_postponed_texts_sends_none() {
    for (text, reason) in [("", "Expired"), ("1", "TooLate")] {
        let mut phone = Phone::notified_of(&["Ada", "Ben"]);
        phone.expect(&[("At ten", "ask 1 Ben 2 Ada"), ("Code 4471", "ask 1 Ben 2 Ada")]);

        let mut stored = serde_json::to_value(&phone.state).unwrap();
        stored["postponed"] = 1.into();
        phone.state = serde_json::from_value(stored).unwrap();
        phone.expect(&[(text, &format!("Decline({reason}), drop At ten + Code 4471"))]);
    }
}

#[test]
fn zero_dismisses_the_last_chat_but_never_an_emergency() {
    let mut phone = Phone::notified_of(&["Ada", "Robo"]);
    phone.expect(&[("0", "ask 1 Robo"), ("1", "dismiss Robo")]);
    phone.expect(&[("Ada: 0", "ask 1 Ada"), ("1", "dismiss Ada")]);
    phone.chats[0].wait = WaitKind::Emergency;
    phone.record(Reminder, Some(0));
    phone.expect(&[("0", "not urgent Ada?")]);
}

#[test]
fn one_claims_the_only_emergency_without_a_question() {
    for (emergencies, expected) in [(1, "claim Ben"), (2, "ask 1 Ben 2 Ada")] {
        let mut phone = Phone::notified_of(&["Ada", "Ben"]);
        for chat in phone.chats.iter_mut().rev().take(emergencies) {
            chat.wait = WaitKind::Emergency;
            chat.is_newly_urgent = true;
        }
        phone.expect(&[("1", expected)]);
    }
}
