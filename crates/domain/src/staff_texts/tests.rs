mod commands;
mod emergencies;
mod labels;
mod late_replies;
mod names;
mod questions;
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
    is_dedicated: bool,
    our_call: Option<OurCall>,
    /// Whether the last text was forwarded with a receipt.
    got_receipt: bool,
}

impl Phone {
    /// The customers' numbers are 415-555-0100, -0101, and so on. Their chats' digits are 4820, 4821, and so on.
    fn notified_of(names: &[&str]) -> Self {
        let clock = ManualClock::new(Timestamp::from_micros(1_780_000_000_000_000));
        let mut phone = Self {
            clock,
            chats: vec![],
            history: vec![],
            state: ThreadState::Idle,
            held: vec![],
            is_dedicated: false,
            our_call: None,
            got_receipt: false,
        };
        for name in names {
            phone.new_chat(name);
        }
        phone
    }

    fn new_chat(&mut self, name: &str) {
        let number = self.chats.len();
        self.chats.push(NotifiedChat {
            id: ConversationId::from_uuid(uuid::Uuid::from_u128(3_820 + number as u128)),
            name: (!name.is_empty()).then(|| name.to_owned()),
            phone: Some(format!("(415) 555-010{number}")),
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
            is_urgent: false,
            is_closed: false,
            has_expired: false,
            is_claimed_by_sender: false,
            is_claimed_by_teammate: false,
        });
        self.record(Notification, Some(number));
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
                chat.is_newly_urgent = false;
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
            held: &self.held,
            chats: &self.chats,
            history: &self.history,
            is_dedicated: self.is_dedicated,
            our_call: self.our_call,
            sender_name: "Sam",
            signatures: &["Sam".to_owned(), "Bright Homes".to_owned()],
            teammates: &["Leo Brown".to_owned()],
            other_customers: &["Zoe".to_owned()],
            now: self.clock.now(),
            processed_at: self.clock.now(),
        };
        let decision = if text.is_empty() { tick(&thread) } else { route(&thread, text, false) };
        let summary = summarize(&thread, &decision);
        self.apply(decision);
        summary
    }

    fn apply(&mut self, Decision { action, state, held, .. }: Decision<'_>) {
        self.got_receipt = matches!(action, ReplyAction::Forward { needs_receipt: true, .. });
        if held == HeldTexts::Drop {
            self.held.clear();
        }

        let (kind, chat) = match action {
            ReplyAction::Ignore => return,
            ReplyAction::Forward { chat, .. } => (Reply, Some(chat)),
            ReplyAction::Select(chat) => {
                self.held.clear();
                (Reply, Some(chat))
            }
            ReplyAction::Run(_, chat) => (Receipt, Some(chat)),
            ReplyAction::AskForName(_, chats) => (Receipt, chats.first().copied()),
            ReplyAction::Ask { text, .. } => {
                self.held.extend(text.map(str::to_owned));
                (Receipt, state.question().unwrap().options.first().copied())
            }
            ReplyAction::Decline(_) => (Receipt, None),
        };

        // The state is stored between texts.
        self.state = serde_json::from_value(serde_json::to_value(state).unwrap()).unwrap();
        self.record(kind, self.chats.iter().position(|known| Some(known.id) == chat));
    }
}

/// For example, `Ada < At ten`, `ask Ben, Ada`, or `Claim Ada`. Offers show labels, and everything else shows names.
fn summarize(thread: &SmsThread<'_>, decision: &Decision<'_>) -> String {
    let Decision { action, state, held, has_unsent_lines } = decision;
    let name = |id| thread.chat(id).unwrap().name.as_deref().unwrap_or("?");
    let labels =
        |ids| thread.choices(ids).into_iter().map(|choice| choice.label).collect::<Vec<_>>().join(", ");
    let held_texts = thread.held.join(" + ");

    let summary = match action {
        ReplyAction::Forward { chat, text, .. } => format!("{} < {text}", name(*chat)),
        ReplyAction::Select(chat) => {
            format!("{} < {}", name(*chat), without_number(&held_texts, thread.chat(*chat).unwrap()))
        }
        ReplyAction::Run(command, chat) => format!("{command:?} {}", name(*chat)),
        ReplyAction::AskForName(command, chats) => format!("{command:?}? {}", labels(chats)),
        ReplyAction::Ask { .. } => format!("ask {}", labels(&state.question().unwrap().options)),
        ReplyAction::Decline(reason) => format!("{reason:?}"),
        ReplyAction::Ignore => "Ignore".to_owned(),
    };

    let summary = if *has_unsent_lines { format!("{summary}, first line only") } else { summary };
    match held {
        HeldTexts::AskAgain => format!("{summary}, ask again"),
        HeldTexts::Drop if !held_texts.is_empty() => format!("{summary}, drop {held_texts}"),
        _ => summary,
    }
}

#[test]
fn only_responses_and_continuations_are_forwarded() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.expect(&[("At ten", "Ada < At ten"), ("2", "Ada < 2")]);
    phone.wait_minutes(2);
    phone.expect(&[("Running late", "ask Ada"), ("Ada", "Ada < Running late"), ("Sorry", "Ada < Sorry")]);

    phone.record(Notification, Some(0));
    phone.wait_minutes(10);
    phone.expect(&[("1", "Ada < 1"), ("0", "Stray")]);
}

#[test]
fn any_other_topic_interrupts_a_continuation() {
    for (kind, chat, expected) in [
        (Call, Some(1), "Ada < Code 4471"),
        (Receipt, Some(1), "Ada < Code 4471"),
        (Call, None, "ask Ada, Ben"),
        (Other, None, "ask Ada, Ben"),
        (Call, Some(0), "ask Ben, Ada"),
        (Other, Some(0), "ask Ben, Ada"),
        (Reply, Some(0), "ask Ben, Ada"),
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
        (false, 13, "ask Ada, Ben"),
        (false, 15, "Ada < Yes"),
        (true, 118, "ask Ada, Ben"),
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
fn name_means_the_latest_chat_only_if_one_number_has_used_them_all() {
    const NUMBER: Option<&str> = Some("+14155550101");
    const QUESTION: &str = "ask Dana New, Dana Old";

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
    for (number, expected) in [("+14155550101", "Gus New < At ten"), ("+14155550177", "ask Gus New, Gus Old")]
    {
        let mut phone = Phone::notified_of(&["Gus Old", "Gus New"]);
        phone.chats[0].has_expired = true;
        phone.chats[0].phone = Some(number.to_owned());

        phone.expect(&[("Gus: At ten", expected)]);
    }
}

#[test]
fn auto_replies_are_held_and_cannot_loop() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.expect(&[
        ("I’m driving", "ask Ada"),
        ("I’m driving", "Ignore"),
        ("At ten", "Ada < At ten, drop I’m driving"),
    ]);
    phone.wait_minutes(5);
    for _ in 0..5 {
        phone.expect(&[("We're closed", "ask Ada"), ("We're closed", "Ignore")]);
        phone.wait_minutes(15);
        phone.expect(&[("", "Expired, drop We're closed")]);
    }
    phone.expect(&[("We're closed", "TooManyHeld")]);
    assert!(phone.state.is_last_dead_end());
    phone.expect(&[("We're closed", "Ignore"), ("Ada: Hi", "Ada < Hi")]);

    let mut phone = Phone::notified_of(&[]);
    phone.expect(&[("Hello", "NoChat"); 11]);
    phone.expect(&[("Hello", "Ignore")]);

    Phone::notified_of(&["Ada"]).expect(&[("Auto-reply: Away", "ask Ada"), ("Auto-reply: Away", "Ignore")]);
}

#[test]
fn last_weeks_customer_counts_when_named_or_announced_on_another_channel() {
    for (is_announced, text, expected) in [
        (false, "Sorry Greg, I can do 8000", "ask Ivy, Greg"),
        (false, "The price is 80", "Ivy < The price is 80"),
        (true, "At ten", "ask Ivy, Greg"),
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
fn reminder_does_not_make_us_forget_a_caller() {
    let mut phone = Phone::notified_of(&["Ada"]);
    phone.record(Call, None);
    phone.wait_minutes(16);
    phone.record(Notification, Some(0));
    phone.expect(&[("As discussed", "ask Ada"), ("Ada", "Ada < As discussed"), ("Bye", "Ada < Bye")]);
}
