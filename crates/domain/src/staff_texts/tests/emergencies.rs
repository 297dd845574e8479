use super::*;

fn woken_by(name: &str) -> Phone {
    let mut phone = Phone::notified_of(&[name]);
    phone.chats[0].wait = WaitKind::Emergency;
    phone.chats[0].is_newly_urgent = true;
    phone
}

#[test]
fn only_a_claim_goes_through_during_our_call() {
    for step in [("Can I call you later?", "ask 1 Ada"), ("Ada: On my way", "ask 1 Ada"), ("1", "claim Ada")]
    {
        Phone { is_being_called: true, ..woken_by("Ada") }.expect(&[step]);
    }
}

#[test]
fn only_two_marks_an_emergency_not_urgent() {
    let ask = ("0", "not urgent Ada?");
    for stray in ["0", "OK", "yes", "no", "3", "Not urgent", "2 no"] {
        woken_by("Ada").expect(&[
            ask,
            (stray, "not urgent Ada?"),
            ("2 yes", "lower Ada"),
            ("2", "lower Ada"),
        ]);
    }
    woken_by("Ada").expect(&[ask, ("1", "claim Ada")]);
    woken_by("Ada").expect(&[ask, ("On my way", "Ada < On my way")]);
    woken_by("Ada").expect(&[ask, ("2 it's spam", "ask 1 Ada")]);
}

#[test]
fn late_or_crossed_two_gets_the_question_again() {
    let mut phone = woken_by("Ada");
    phone.expect(&[("0", "not urgent Ada?")]);
    phone.wait_minutes(20);
    phone.expect(&[("2", "not urgent Ada?")]);
    phone.new_chat("Ben");
    phone.expect(&[("2", "not urgent Ada?")]);
    phone.record(ActivityKind::Reminder, Some(0));
    phone.expect(&[("2", "lower Ada")]);
}

#[test]
fn command_with_words_is_not_forwarded() {
    for step in [("0 spam", "not urgent Ada?"), ("Not urgent", "not urgent Ada?"), ("1 claim", "claim Ada")] {
        woken_by("Ada").expect(&[step]);
    }
    Phone::notified_of(&["Ada"]).expect(&[("Not urgent", "Ada < Not urgent")]);
}

#[test]
fn name_picks_an_earlier_emergency() {
    let mut phone = woken_by("Ada");
    phone.new_chat("Ben");
    phone.expect(&[("Ada: 0", "not urgent Ada?"), ("2", "lower Ada")]);
}

#[test]
fn handlers_one_is_not_forwarded_while_an_emergency_waits() {
    let mut phone = woken_by("Ada");
    let chat = &mut phone.chats[0];
    chat.is_newly_urgent = false;
    chat.is_claimed_by_sender = true;
    chat.replied_at = Some(chat.notified_at);
    phone.expect(&[("1", "claim Ada")]);
}
