mod emergencies;
mod late_replies;
mod names;
mod reminders;
mod text_forms;

use std::time::Duration;

use super::ActivityKind::{Call, Notification, Other, Receipt, Reply};
use super::*;
use crate::time::{Clock as _, ManualClock};

/// A staff phone on a manual clock. Each step takes 20 seconds.
struct Phone {
    clock: ManualClock,
    chats: Vec<NotifiedChat>,
    history: Vec<Activity>,
    state: ThreadState,
    held: Vec<String>,
    closed_question: Option<ClosedQuestion>,
    our_call: Option<OurCall>,
    /// Whether the last text was forwarded with a receipt.
    got_receipt: bool,
}

impl Phone {
    /// The customers' numbers are 415-555-0100, -0101, and so on.
    fn notified_of(names: &[&str]) -> Self {
        let clock = ManualClock::new(Timestamp::from_micros(1_780_000_000_000_000));
        let mut phone = Self {
            clock,
            chats: vec![],
            history: vec![],
            state: ThreadState::Idle,
            held: vec![],
            closed_question: None,
            our_call: None,
            got_receipt: false,
        };
        for name in names {
            phone.new_chat(name);
        }
        phone
    }

    fn new_chat(&mut self, name: &str) {
        self.chats.push(NotifiedChat {
            id: ConversationId::mint(&self.clock),
            name: (!name.is_empty()).then(|| name.to_owned()),
            phone: Some(format!("(415) 555-010{}", self.chats.len())),
            used_number: None,
            notified_at: self.clock.now(),
            replied_at: None,
            is_unanswered: true,
            wait: WaitKind::Team,
            introduction: None,
            possible_names: Vec::new(),
            was_shown: true,
            is_unannounced: false,
            is_newly_urgent: false,
            is_unclaimed_emergency: false,
            is_closed: false,
            has_expired: false,
            is_claimed_by_sender: false,
            is_claimed_by_teammate: false,
        });
        self.record(Notification, Some(self.chats.len() - 1));
    }

    fn record(&mut self, kind: ActivityKind, chat: Option<usize>) {
        let at = self.clock.now();
        let mut chat = chat.map(|index| &mut self.chats[index]);
        match (kind, &mut chat) {
            (Notification, Some(chat)) => {
                chat.notified_at = at;
                chat.is_unanswered = true;
                chat.wait = WaitKind::Team;
            }
            (Reply, Some(chat)) => {
                chat.replied_at = Some(at);
                chat.is_claimed_by_sender = true;
                chat.is_unanswered = false;
                chat.wait = WaitKind::None;
            }
            _ => {}
        }
        self.history.push(Activity::new(kind, chat.map(|chat| chat.id), at));
        self.clock.advance(Duration::from_secs(20));
    }

    fn wait_minutes(&self, minutes: u64) {
        self.clock.advance(Duration::from_secs(minutes * 60));
    }

    /// Sends each text and compares the result. An empty text is a tick.
    #[track_caller]
    fn expect(&mut self, steps: &[(&str, &str)]) {
        for (text, expected) in steps {
            assert_eq!(self.send(text), *expected, "after {text:?}");
        }
    }

    fn send(&mut self, text: &str) -> String {
        let thread = SmsThread {
            state: &self.state,
            held: &self.held.iter().map(String::as_str).collect::<Vec<_>>(),
            chats: &self.chats,
            history: &self.history,
            is_dedicated: false,
            closed_question: self.closed_question,
            our_call: self.our_call,
            sender_name: "Sam",
            teammates: &["Leo Brown".to_owned()],
            other_customers: &["Zoe".to_owned()],
            now: self.clock.now(),
            processed_at: self.clock.now(),
        };
        let decision = if text.is_empty() { tick(&thread) } else { route(&thread, text, false) };
        self.apply(decision)
    }

    fn apply(&mut self, Decision { action, state, drops_held }: Decision<'_>) -> String {
        self.got_receipt = matches!(action, ReplyAction::Forward { needs_receipt: true, .. });
        let dropped = if drops_held { std::mem::take(&mut self.held) } else { vec![] };
        let index = |id| self.chats.iter().position(|chat| chat.id == id);
        let name = |id| self.chats[index(id).unwrap()].name.as_deref().unwrap_or("?");
        let (result, kind, chat) = match (action, &state) {
            (ReplyAction::Forward { chat, text, .. }, _) => {
                (format!("{} < {text}", name(chat)), Reply, index(chat))
            }
            (ReplyAction::Select(chat), _) => (
                format!("{} < {}", name(chat), std::mem::take(&mut self.held).join(" + ")),
                Reply,
                index(chat),
            ),
            (ReplyAction::SelectAndName(chat), _) => {
                let offer = self.state.question().unwrap().name_offer.as_ref().unwrap();
                (format!("{} is {}", name(chat), offer.name), Reply, index(chat))
            }
            (ReplyAction::Claim(chat), _) => (format!("claim {}", name(chat)), Receipt, index(chat)),
            (ReplyAction::Ask { text, .. }, ThreadState::Asking(question)) => {
                self.held.extend(text.map(str::to_owned));
                let options = (1..)
                    .zip(&question.options)
                    .filter_map(|(number, id)| Some(format!(" {number} {}", name((*id)?))));
                (format!("ask{}", options.collect::<String>()), Receipt, question.option(1).and_then(index))
            }
            (ReplyAction::Dismiss(chat), _) => (format!("dismiss {}", name(chat)), Receipt, None),
            (ReplyAction::AskUrgency(ClaimOffer { chat, .. }), _) => {
                (format!("not urgent {}?", name(chat)), Receipt, index(chat))
            }
            (ReplyAction::MarkNotUrgent(chat), _) => (format!("lower {}", name(chat)), Receipt, index(chat)),
            (ReplyAction::Ignore, _) => return "Ignore".to_owned(),
            (other, _) => (format!("{other:?}"), Receipt, None),
        };
        self.closed_question = self.state.closed_by(&state, self.clock.now()).or(self.closed_question);
        // The state is stored between texts.
        self.state = serde_json::from_value(serde_json::to_value(state).unwrap()).unwrap();
        self.record(kind, chat);
        if dropped.is_empty() { result } else { format!("{result}, drop {}", dropped.join(" + ")) }
    }
}

#[test]
fn only_responses_and_continuations_are_forwarded() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.expect(&[("1", "claim Ada"), ("At ten", "Ada < At ten"), ("2", "Ada < 2")]);
    phone.wait_minutes(2);
    phone.expect(&[("Running late", "ask 1 Ada"), ("1", "Ada < Running late"), ("Sorry", "Ada < Sorry")]);
    phone.record(Notification, Some(0));
    phone.wait_minutes(10);
    // That may still be the answer to the question.
    phone.expect(&[("1", "ask 2 Ada"), ("2", "Ada < 1"), ("0", "Decline(Discarded)")]);
}

#[test]
fn any_other_topic_interrupts_a_continuation() {
    for (kind, chat, expected) in [
        (Call, Some(1), "Ada < Code 4471"),
        (Receipt, Some(1), "Ada < Code 4471"),
        (Call, None, "ask"),
        (Other, None, "ask"),
        (Call, Some(0), "ask 1 Ben 2 Ada"),
        (Other, Some(0), "ask 1 Ben 2 Ada"),
        (Reply, Some(0), "ask 1 Ben 2 Ada"),
    ] {
        let mut phone = Phone::notified_of(&["Ben"]);
        phone.wait_minutes(120);
        phone.new_chat("Ada");
        phone.expect(&[("At ten", "Ada < At ten")]);
        phone.record(kind, chat);
        phone.expect(&[("Code 4471", expected)]);
    }
}

#[test]
fn another_customer_counts_for_15_minutes_or_two_hours_while_waiting() {
    for (is_waiting, minutes, expected) in [
        (false, 13, "ask 1 Ada 2 Ben"),
        (false, 15, "Ada < Yes"),
        (true, 118, "ask 1 Ada 2 Ben"),
        (true, 120, "Ada < Yes"),
    ] {
        let mut phone = Phone::notified_of(&["Ben", "Ada"]);
        phone.chats[0].wait = if is_waiting { WaitKind::Team } else { WaitKind::None };
        phone.wait_minutes(minutes);
        phone.record(Notification, Some(1));
        phone.expect(&[("Yes", expected)]);
    }
}

#[test]
fn unmatched_prefix_requires_name_and_is_sent_whole() {
    Phone::notified_of(&["Ada"]).expect(&[
        ("Price: 80", "ask"),
        ("1", "ask"),
        ("Yes", "ask"),
        ("Dov", "ask"),
        ("Bring cash", "ask"),
        ("ada", "Ada < Price: 80 + Bring cash"),
    ]);
    Phone::notified_of(&[""]).expect(&[("Price: 80", "ask 2 ?"), ("1", "ask 2 ?"), ("2", "? < Price: 80")]);
}

#[test]
fn namesakes_get_a_question() {
    let mut phone = Phone::notified_of(&["Maria Ruiz", "Maria Lee", "Ada", "Ben"]);
    phone.expect(&[
        ("At ten", "ask 1 Ben 2 Ada 3 Maria Lee"),
        ("Maria", "ask 3 Maria Lee 4 Maria Ruiz"),
        ("4", "Maria Ruiz < At ten"),
    ]);
    phone.chats[0].is_closed = true;
    phone.expect(&[("Maria: Yes", "ask 1 Maria Lee 2 Maria Ruiz"), ("Lee", "Maria Lee < Yes")]);
}

#[test]
fn name_means_the_latest_chat_only_if_one_number_has_used_them_all() {
    const NUMBER: Option<&str> = Some("+14155550101");
    const QUESTION: &str = "ask 1 Dana New 2 Dana Old";

    for (old, new, expected) in [
        (NUMBER, NUMBER, "Dana New < At ten"),
        (NUMBER, Some("+14155550102"), QUESTION),
        (NUMBER, None, QUESTION),
        (None, None, QUESTION),
    ] {
        for is_old_closed in [false, true] {
            let mut phone = Phone::notified_of(&["Dana Old", "Dana New"]);
            phone.chats[0].is_closed = is_old_closed;
            for (chat, used_number) in phone.chats.iter_mut().zip([old, new]) {
                chat.phone = NUMBER.map(str::to_owned);
                chat.used_number = used_number.map(str::to_owned);
            }

            phone.expect(&[("Dana: At ten", expected)]);
        }
    }
}

#[test]
fn expired_chat_does_not_compete_with_a_new_one_that_has_its_number() {
    for (number, expected) in
        [("+14155550101", "Gus New < At ten"), ("+14155550177", "ask 1 Gus New 2 Gus Old")]
    {
        let mut phone = Phone::notified_of(&["Gus Old", "Gus New"]);
        phone.chats[0].has_expired = true;
        phone.chats[0].phone = Some(number.to_owned());

        phone.expect(&[("Gus: At ten", expected)]);
    }
}

#[test]
fn answers_are_understood_as_people_type_them() {
    for (answers, expected) in [
        (&["1", "1.", "1 yes", "Yes!", "y", "１", "1️⃣", "ben"][..], "Ben < At ten"),
        (&["2", "(2)", "٢", "2 Ada", "2 - at ten", "to Ada", "Ada:", "415 555 0100"], "Ada < At ten"),
        (&["0", "0 discard", "No", "never mind"], "Decline(Discarded), drop At ten"),
        (&["3", "2 hours", "2 Ben", "1 2", "10:30", "Ad"], "ask 1 Ben 2 Ada"),
        (&["At ten."], "Ignore"),
    ] {
        for answer in answers {
            Phone::notified_of(&["Ada", "Ben"]).expect(&[("At ten", "ask 1 Ben 2 Ada"), (answer, expected)]);
        }
    }
}

#[test]
fn numbers_never_change_their_meaning() {
    let mut phone = Phone::notified_of(&["Ada", "Ben"]);
    phone.expect(&[("At ten", "ask 1 Ben 2 Ada"), ("Or so", "ask 1 Ben 2 Ada"), ("Ben: Hi", "Ben < Hi")]);
    phone.new_chat("Cyd");
    phone.expect(&[
        ("3", "ask 1 Ben 2 Ada"),
        ("2", "Ada < At ten + Or so"),
        ("Code 4471", "ask 1 Ada 2 Cyd 3 Ben"),
    ]);
    phone.record(Notification, Some(1));
    phone.expect(&[
        ("Yes", "ask 4 Ben 5 Cyd 6 Ada, drop Code 4471"),
        ("1", "ask 4 Ben 5 Cyd 6 Ada"),
        ("4", "Ben < Yes"),
    ]);
}

#[test]
fn question_is_repeated_once_after_urgent_alert() {
    let mut phone = Phone::notified_of(&["Ada", "Ben"]);
    phone.expect(&[("At ten", "ask 1 Ben 2 Ada")]);
    phone.new_chat("Cyd");
    phone.history.last_mut().unwrap().is_urgent = true;
    phone.chats[2].is_newly_urgent = true;
    phone.expect(&[
        ("1", "ask 1 Ben 2 Ada"),
        ("1", "Ben < At ten"),
        ("1", "ask 1 Cyd 2 Ben 3 Ada"),
        ("1", "claim Cyd"),
    ]);
}

#[test]
fn question_that_was_never_sent_selects_nothing() {
    let mut phone = Phone::notified_of(&["Ada", "Ben"]);
    phone.expect(&[("At ten", "ask 1 Ben 2 Ada")]);
    phone.history.pop();
    phone.expect(&[("2", "ask 1 Ben 2 Ada"), ("2", "Ada < At ten")]);
}

#[test]
fn held_texts_expire_and_late_answers_send_nothing() {
    for first in [("", "Decline(Expired), drop At ten"), ("1", "Decline(TooLate), drop At ten")] {
        let mut phone = Phone::notified_of(&["Ada", "Ben"]);
        phone.expect(&[("At ten", "ask 1 Ben 2 Ada"), ("", "Ignore")]);
        phone.wait_minutes(15);
        phone.expect(&[first]);
        phone.wait_minutes(180);
        phone.expect(&["1", "2", "Yes", "Ben"].map(|answer| (answer, "Decline(TooLate)")));
        phone.new_chat("Cyd");
        phone.expect(&[("2", "Decline(TooLate)"), ("1", "claim Cyd")]);
    }
}

#[test]
fn auto_replies_are_held_and_cannot_loop() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.expect(&[
        ("I’m driving", "ask 1 Ada"),
        ("I’m driving", "Ignore"),
        ("At ten", "Ada < At ten, drop I’m driving"),
    ]);
    phone.wait_minutes(5);
    for _ in 0..5 {
        phone.expect(&[("We're closed", "ask 1 Ada"), ("We're closed", "Ignore")]);
        phone.wait_minutes(15);
        phone.expect(&[("", "Decline(Expired), drop We're closed")]);
    }
    phone.expect(&[("We're closed", "Decline(TooManyHeld)")]);
    assert!(phone.state.is_last_dead_end());
    phone.expect(&[("We're closed", "Ignore"), ("Ada: Hi", "Ada < Hi")]);
    let mut phone = Phone::notified_of(&[]);
    phone.expect(&[("Hello", "Decline(NoChat)"); 11]);
    phone.expect(&[("Hello", "Ignore")]);
    Phone::notified_of(&["Ada"]).expect(&[("Auto-reply: Away", "ask"), ("Auto-reply: Away", "Ignore")]);
}

#[test]
fn addressing_a_new_customer_does_not_send_them_held_texts() {
    for (text, expected) in [("Hi Cyd", "ask 3 Cyd 4 Ben 5 Ada, drop Code 4471"), ("Cyd?", "ask 3 Cyd")] {
        let mut phone = Phone::notified_of(&["Ada", "Ben"]);
        phone.expect(&[("Code 4471", "ask 1 Ben 2 Ada")]);
        phone.new_chat("Cyd");
        phone.expect(&[(text, expected)]);
    }
}

#[test]
fn last_weeks_customer_counts_when_named_or_announced_on_another_channel() {
    for (is_announced, text, expected) in [
        (false, "Sorry Greg, I can do 8000", "ask 1 Ivy 2 Greg Price"),
        (false, "The price is 80", "Ivy < The price is 80"),
        (true, "At ten", "ask 1 Ivy 2 Greg Price"),
    ] {
        let mut phone = Phone::notified_of(&["Greg Price"]);
        phone.wait_minutes(7 * 24 * 60);
        phone.history.clear();
        if is_announced {
            phone.record(Other, Some(0));
        }
        phone.wait_minutes(30);
        phone.new_chat("Ivy");
        phone.expect(&[(text, expected)]);
    }
}

#[test]
fn late_1_is_not_forwarded_to_a_customer_who_wrote_since() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.expect(&[("At ten", "Ada < At ten")]);
    phone.wait_minutes(5);
    phone.expect(&[("Late", "ask 1 Ada")]);
    phone.wait_minutes(15);
    phone.expect(&[("", "Decline(Expired), drop Late")]);
    phone.record(Notification, Some(0));
    phone.expect(&[("1", "Decline(TooLate)")]);
}

#[test]
fn text_held_before_the_upgrade_is_dropped_if_no_chat_is_left() {
    Phone { held: vec!["At ten".to_owned()], ..Phone::notified_of(&[]) }
        .expect(&[("", "Decline(NoChat), drop At ten")]);
}

#[test]
fn digit_is_confirmed_if_anything_came_after_the_question() {
    for kind in [Reply, Notification, Call] {
        let mut phone = Phone::notified_of(&["Ada", "Ben"]);
        phone.expect(&[("It's $900", "ask 1 Ben 2 Ada")]);
        phone.record(kind, Some(0));
        phone.expect(&[("2", "ask 1 Ben 2 Ada"), ("2", "Ada < It's $900")]);
    }
}

#[test]
fn reminder_does_not_make_us_forget_a_caller() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.record(Call, None);
    phone.wait_minutes(16);
    phone.record(Notification, Some(0));
    phone.expect(&[("As discussed", "ask 1 Ada"), ("1", "Ada < As discussed"), ("Bye", "Ada < Bye")]);
}

#[test]
fn repeated_answer_is_not_forwarded() {
    for answer in ["1 yes", "Yes", "1 Ada"] {
        let mut phone = Phone::notified_of(&["Ada"]);
        phone.wait_minutes(15);
        phone.expect(&[("Omw", "ask 1 Ada"), (answer, "Ada < Omw"), (answer, "ask 2 Ada")]);
    }
}
