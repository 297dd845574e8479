use super::*;

const DECLINE: &str = "Can I call you later?";

impl Phone {
    fn new_emergency(&mut self, name: &str) {
        self.new_chat(name);
        self.mark_as_alert();

        let chat = self.chats.last_mut().unwrap();
        chat.wait = WaitKind::Emergency;
        chat.is_newly_urgent = true;
    }

    fn repeat_alert(&mut self, chat: usize) {
        self.record(ActivityKind::Reminder, Some(chat));
        self.mark_as_alert();
    }

    fn mark_as_alert(&mut self) {
        let alert = self.history.last_mut().unwrap();
        alert.is_urgent = true;
        alert.is_single_text = true;
    }

    fn decline_call(&mut self, chat: usize, expected: &str) {
        self.repeat_alert(chat);
        self.our_call = Some(OurCall { chat: Some(self.chats[chat].id) });
        self.expect(&[(DECLINE, expected)]);
        self.our_call = None;
    }
}

fn woken_by(name: &str) -> Phone {
    let mut phone = Phone::notified_of(&[]);
    phone.new_emergency(name);
    phone
}

#[test]
fn only_a_claim_goes_through_during_our_call() {
    for step in [(DECLINE, "ask 2 Ada"), ("Ada: On my way", "ask 2 Ada"), ("1", "claim Ada")] {
        let mut phone = woken_by("Ada");
        phone.our_call = Some(OurCall { chat: Some(phone.chats[0].id) });
        phone.expect(&[step]);
    }
}

#[test]
fn after_claiming_only_its_digit_sends_the_text_that_declined_our_call() {
    for (text, expected) in [
        ("2", "Ada < "),
        ("2 yes", "Ada < "),
        ("OK", "Ada < OK, drop "),
        ("2 hours", "Ada < 2 hours, drop "),
        ("Ada: Coming", "Ada < Coming, drop "),
        ("0", "not urgent Ada?, drop "),
    ] {
        let mut phone = woken_by("Ada");
        phone.decline_call(0, "ask 2 Ada");
        phone.expect(&[("1", "claim Ada"), (text, &format!("{expected}{DECLINE}"))]);
    }
}

#[test]
fn one_still_claims_after_a_second_declined_call() {
    let mut phone = woken_by("Ada");
    phone.decline_call(0, "ask 2 Ada");
    phone.decline_call(0, &format!("ask 4 Ada, drop {DECLINE}"));
    phone.expect(&[("1", "claim Ada")]);
}

/// The sender was being asked who gets "At ten" when Cyd's alert came.
fn interrupted() -> Phone {
    let mut phone = Phone::notified_of(&["Ada", "Ben"]);
    phone.expect(&[("At ten", "ask 1 Ben 2 Ada")]);
    phone.new_emergency("Cyd");
    phone
}

#[test]
fn late_answer_to_a_replaced_question_neither_lowers_nor_claims() {
    let again = "not urgent Cyd?";
    for steps in [
        &[("2", again), ("2", again), ("4", "lower Cyd")][..],
        &[("1", again), ("1", "claim Cyd")],
        &[("3", "claim Cyd")],
        &[("Claim it", "claim Cyd")],
        &[("Coming", "ask 5 Cyd 6 Ben 7 Ada")],
    ] {
        let mut phone = interrupted();
        phone.expect(&[("0", "not urgent Cyd?, drop At ten")]);
        phone.expect(steps);
    }
}

#[test]
fn one_after_a_newer_alert_claims_whatever_the_numbers() {
    let mut phone = interrupted();
    phone.expect(&[("0", "not urgent Cyd?, drop At ten")]);
    phone.repeat_alert(2);
    phone.expect(&[("1", "claim Cyd")]);
}

#[test]
fn zero_only_discards_if_it_says_so_or_the_question_came_last() {
    let discarded = "Decline(Discarded), drop At ten";
    interrupted().expect(&[("0 discard", discarded)]);
    interrupted().expect(&[("1", "ask 1 Ben 2 Ada"), ("0", discarded)]);
}

#[test]
fn digit_of_an_answered_question_is_not_forwarded_for_15_minutes() {
    let mut phone = Phone::notified_of(&["Ada", "Ben"]);
    phone.expect(&[("At ten", "ask 1 Ben 2 Ada"), ("2", "Ada < At ten")]);
    phone.expect(&[("2", "ask 3 Ada 4 Ben"); 2]);

    for (minutes, expected) in [(13, "ask 3 Ada"), (15, "Ada < 2")] {
        let mut phone = woken_by("Ada");
        phone.expect(&[("0", "not urgent Ada?"), ("2", "lower Ada"), ("1", "claim Ada")]);
        phone.wait_minutes(minutes);
        phone.record(Notification, Some(0));
        phone.expect(&[("2", expected)]);
    }
}

#[test]
fn only_the_first_repeat_announces_an_emergency() {
    for (has_shown_alert, expected) in [(false, "Ada < Get out"), (true, "ask 1 Ada")] {
        let mut phone = woken_by("Ada");
        phone.history.truncate(usize::from(has_shown_alert));
        phone.wait_minutes(30);
        phone.repeat_alert(0);
        phone.expect(&[("Get out", expected)]);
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
            ("2", "ask 3 Ada"),
        ]);
    }
    woken_by("Ada").expect(&[ask, ("1", "claim Ada")]);
    woken_by("Ada").expect(&[ask, ("On my way", "Ada < On my way")]);
    woken_by("Ada").expect(&[ask, ("2 it's spam", "ask 3 Ada")]);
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
fn late_two_is_not_forwarded_to_a_newer_customer() {
    let mut phone = woken_by("Ada");
    phone.expect(&[("0", "not urgent Ada?")]);
    phone.wait_minutes(180);
    phone.new_chat("Ben");
    phone.expect(&[("2", "ask 3 Ben"); 2]);
}

#[test]
fn habit_does_not_lower_one_of_two_alerts_that_came_together() {
    let mut phone = woken_by("Ada");
    phone.new_emergency("Ben");
    phone.history[0].until = phone.history[1].until.minus(Duration::from_secs(1));
    phone.expect(&[("0", "not urgent Ben?"), ("2", "not urgent Ben?"), ("4", "lower Ben")]);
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

#[test]
fn command_after_a_name_is_not_forwarded_to_an_emergency() {
    for step in
        [("Ada: 0 spam", "not urgent Ada?"), ("Ada: not urgent", "not urgent Ada?"), ("Ada: 1", "claim Ada")]
    {
        woken_by("Ada").expect(&[step]);
    }
}

#[test]
fn one_neither_sends_nor_discards_a_text_for_someone_else_during_our_call() {
    let mut phone = woken_by("Ada");
    phone.new_emergency("Ben");
    phone.our_call = Some(OurCall { chat: Some(phone.chats[0].id) });
    phone.expect(&[("Ben: Get out", "ask 2 Ben"), ("1", "ask 2 Ben"), ("2", "Ben < Get out")]);
}

#[test]
fn text_that_declined_our_call_does_not_take_later_replies() {
    for (minutes, text, expected) in [(0, "2", "ask 3 Ada"), (2, "Yes", "Ada < Yes")] {
        let mut phone = woken_by("Ada");
        phone.decline_call(0, "ask 2 Ada");
        phone.expect(&[("1", "claim Ada")]);
        phone.wait_minutes(13);
        phone.record(Notification, Some(0));

        phone.wait_minutes(minutes);
        phone.expect(&[(text, &format!("{expected}, drop {DECLINE}"))]);
    }
}

#[test]
fn one_does_not_dismiss_a_chat_after_an_alert_that_crossed_the_zero() {
    let mut phone = Phone::notified_of(&["Ben"]);
    phone.new_emergency("Ada");
    phone.history[1].until = phone.clock.now();
    phone.expect(&[("0", "ask 1 Ben"), ("1", "ask 1 Ben"), ("1", "dismiss Ben")]);
}

#[test]
fn repeat_does_not_outweigh_a_waiting_customer() {
    let mut phone = Phone::notified_of(&["Ben"]);
    phone.wait_minutes(30);
    phone.new_emergency("Ada");
    phone.history[1].kind = ActivityKind::Reminder;
    phone.expect(&[("Friday is fine", "ask 1 Ada 2 Ben")]);
}

#[test]
fn name_means_the_emergency_among_a_customers_chats() {
    for step in [("Dana: 1", "claim Dana Old"), ("Dana: 0", "not urgent Dana Old?")] {
        let mut phone = woken_by("Dana Old");
        phone.new_chat("Dana New");
        for chat in &mut phone.chats {
            chat.used_number = Some("+14155550101".to_owned());
        }
        phone.expect(&[step]);
    }
}

#[test]
fn claiming_again_does_not_revive_the_text_that_declined_our_call() {
    let mut phone = woken_by("Ada");
    phone.decline_call(0, "ask 2 Ada");
    phone.expect(&[("1", "claim Ada")]);
    phone.record(Notification, Some(0));
    phone.chats[0].wait = WaitKind::Emergency;

    phone.expect(&[("1", &format!("claim Ada, drop {DECLINE}")), ("2", "ask 3 Ada")]);
}

#[test]
fn one_does_not_claim_a_false_alarm_after_a_newer_emergency() {
    let mut phone = woken_by("Spam");
    phone.expect(&[("0", "not urgent Spam?")]);
    phone.new_emergency("Gas");

    phone.expect(&[("2", "not urgent Spam?"), ("1", "ask 3 Gas 4 Spam")]);
}

#[test]
fn repeating_zero_and_two_does_not_lower_the_next_emergency() {
    let mut phone = woken_by("Spam");
    phone.new_emergency("Gas");
    phone.history[1].until = phone.clock.now();

    phone.expect(&[("0", "not urgent Spam?"), ("2", "lower Spam")]);
    phone.expect(&[("0", "not urgent Gas?"), ("2", "not urgent Gas?"), ("4", "lower Gas")]);
}

#[test]
fn one_claims_the_emergency_even_if_another_chat_came_during_our_call() {
    let mut phone = woken_by("Ada");
    phone.new_chat("Ben");
    phone.our_call = Some(OurCall { chat: Some(phone.chats[0].id) });

    phone.expect(&[(DECLINE, "ask 2 Ada 3 Ben"), ("1", "claim Ada")]);
}

#[test]
fn one_does_not_send_the_text_that_declined_a_call_about_a_former_emergency() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.our_call = Some(OurCall { chat: Some(phone.chats[0].id) });

    phone.expect(&[(DECLINE, "ask 2 Ada"), ("1", "ask 2 Ada")]);
}
