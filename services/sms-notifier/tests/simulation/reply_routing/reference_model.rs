//! Reference model for three rules: (1) a reply reaches only the chosen customer; (2) each customer has one
//! thread, which notifies staff and keeps texts out of the widget; (3) no reply fails silently.

use std::collections::BTreeSet;

use deskbell_domain::AttemptId;
use deskbell_domain::conversations::Author;
use deskbell_domain::delivery::{CALL, TWILIO};

use super::recording_providers::Received;
use super::system_under_test::System;
use super::{Action, CUSTOMERS, EMERGENCY, MOBILES, STAFF};

const RECEIPT: &str = "Your reply: ";
const NOT_DELIVERED: &str = "not delivered";
/// Between actions: long enough for a reply to be texted.
const PAUSE_S: u64 = 35;
const URGENT_FOR_S: u64 = 12 * 3_600;

#[derive(Default)]
struct Teammate {
    last_text: String,
    notified_about: BTreeSet<usize>,
    call: Option<AttemptId>,
}

#[derive(Default)]
struct Customer {
    /// `None` until the chat starts.
    has_widget: Option<bool>,
    urgent_until_s: u64,
    is_opted_out: bool,
    has_unanswered_text: bool,
    /// Whether staff have yet to be notified after the last message.
    needs_notice: bool,
    /// Messages that the widget must never show.
    private: Vec<String>,
    replies: Vec<String>,
    /// Replies by text that have neither arrived nor been reported as undelivered.
    pending_replies: Vec<String>,
}

#[derive(Default)]
pub struct Model {
    staff: [Teammate; STAFF.len()],
    customers: [Customer; CUSTOMERS.len()],
    now_s: u64,
    forwarded: usize,
    log: Vec<String>,
}

impl Model {
    pub fn new(name: &str) -> Self {
        Self { log: vec![name.to_owned()], ..Self::default() }
    }

    pub fn has_chat(&self, customer: usize) -> bool {
        self.customers[customer].has_widget.is_some()
    }

    pub fn notified_staff(&self) -> Vec<usize> {
        (0..STAFF.len()).filter(|staff| !self.staff[*staff].notified_about.is_empty()).collect()
    }

    /// The customers in the last text, if it asked who gets a text.
    pub fn offered_to(&self, staff: usize) -> Vec<usize> {
        let Some((_, question)) = self.staff[staff].last_text.split_once("who gets ") else {
            return Vec::new();
        };
        let (_, choices) = question.split_once("? Text ").expect("a question lists its answers");
        (0..CUSTOMERS.len()).filter(|customer| choices.contains(CUSTOMERS[*customer].0)).collect()
    }

    #[track_caller]
    fn require(&self, holds: bool, rule: &str) {
        assert!(holds, "{rule}\n{}", self.log.join("\n"));
    }

    pub async fn step(&mut self, system: &mut System, action: Action) {
        self.wait(system, PAUSE_S).await;
        system.clock.advance(std::time::Duration::from_secs(10));
        let words = format!("#{}#", self.log.len());
        self.log.push(format!("{}s {action:?} {words}", self.now_s));
        self.act(system, action, words).await;
        let replied_to = self.read_chats(system, action).await;
        let received = self.wait(system, 1).await;
        if let Action::Reply { staff, .. } | Action::NamedReply { staff, .. } | Action::Choose { staff, .. } =
            action
        {
            let texts = received.iter().filter(|text| text.channel == TWILIO && text.to == STAFF[staff].1);
            let texts: String = texts.map(|text| &*text.text).collect();
            match replied_to {
                Some(customer) => self.check_receipt(customer, &texts),
                None => {
                    let has_receipt =
                        texts.contains(RECEIPT) || self.staff[staff].last_text.contains(RECEIPT);
                    self.require(
                        has_receipt || matches!(action, Action::Choose { .. }),
                        "a reply was dropped silently",
                    );
                }
            }
        }
    }

    async fn act(&mut self, system: &mut System, action: Action, words: String) {
        match action {
            Action::Write { customer, is_urgent } if self.customers[customer].has_widget != Some(false) => {
                let state = &mut self.customers[customer];
                let is_urgent = state.has_widget.replace(true).is_none() && is_urgent;
                state.needs_notice = true;
                if is_urgent {
                    state.urgent_until_s = self.now_s + URGENT_FOR_S;
                }
                system.write(customer, if is_urgent { EMERGENCY } else { &words }).await;
            }
            Action::Write { customer, .. } | Action::CustomerText(customer) => {
                let state = &mut self.customers[customer];
                state.has_widget.get_or_insert(false);
                state.needs_notice = true;
                state.has_unanswered_text = true;
                system.customer_text(customer, &words).await;
                state.private.push(words);
            }
            Action::OptOut(customer) | Action::OptIn(customer) => {
                let is_opted_out = matches!(action, Action::OptOut(_));
                self.customers[customer].is_opted_out = is_opted_out;
                system
                    .text(CUSTOMERS[customer].1.unwrap(), if is_opted_out { "STOP" } else { "START" })
                    .await;
            }
            Action::PanelReply(customer) => system.reply_in_panel(customer, &words).await,
            Action::TextFirst { staff, customer } => {
                if system.text_first(staff, customer, &words).await {
                    self.customers[customer].has_widget = Some(false);
                    self.staff[staff].notified_about.insert(customer);
                }
            }
            Action::Reply { staff, is_long } => {
                let padding = if is_long { "🔧".repeat(310) } else { String::new() };
                system.text(STAFF[staff].1, &format!("ok{padding}{words}")).await;
            }
            Action::NamedReply { staff, customer } => {
                system.text(STAFF[staff].1, &format!("{}: ok{words}", CUSTOMERS[customer].0)).await;
            }
            Action::Choose { staff, customer } => {
                if self.offered_to(staff).contains(&customer) {
                    system.text(STAFF[staff].1, &format!("{} all", CUSTOMERS[customer].0)).await;
                }
            }
            Action::React(staff) => {
                let quote = &self.staff[staff].last_text;
                let reaction = format!("\u{200a}\u{200b}👍\u{200b} to “\u{200a}{quote}\u{200a}”\u{200a}");
                system.text(STAFF[staff].1, &reaction).await;
            }
            Action::PressOne(staff) => {
                if let Some(call) = self.staff[staff].call.take() {
                    system.press_one(call).await;
                }
            }
            Action::Cover(staff) => system.cover(staff).await,
            Action::Wait(seconds) => drop(self.wait(system, seconds).await),
        }
    }

    /// Checks where new replies went and what widgets show. Returns the customer who got a reply.
    async fn read_chats(&mut self, system: &System, action: Action) -> Option<usize> {
        let mut replied_to = None;
        for &(customer, id) in &system.chats {
            self.require(system.chat_of(customer) == Some(id), "rule 2: a customer has two threads");
            let messages = system.messages(id).await;
            let replies = messages.iter().filter(|message| message.author == Author::Agent);
            for reply in replies.skip(self.customers[customer].replies.len()) {
                self.check_reply(action, customer, &reply.body);
                replied_to = Some(customer);
            }
            let Customer { private, has_widget, .. } = &self.customers[customer];
            let is_exposed =
                messages.iter().any(|message| private.iter().any(|text| text == message.body_for_visitor()));
            self.require(
                !is_exposed || *has_widget != Some(true),
                "rule 2: the widget shows a text or its reply",
            );
        }
        replied_to
    }

    fn check_reply(&mut self, action: Action, to: usize, body: &str) {
        let is_intended = match action {
            Action::Reply { staff, .. } => self.staff[staff].notified_about.contains(&to),
            Action::NamedReply { customer, .. }
            | Action::Choose { customer, .. }
            | Action::TextFirst { customer, .. }
            | Action::PanelReply(customer) => customer == to,
            _ => false,
        };
        self.require(is_intended, &format!("rule 1: {} got {body}", CUSTOMERS[to].0));
        let customer = &mut self.customers[to];
        customer.replies.push(body.to_owned());
        if std::mem::take(&mut customer.has_unanswered_text) {
            customer.private.push(body.to_owned());
        }
        if matches!(action, Action::PanelReply(_)) {
            customer.needs_notice = false;
        } else {
            customer.pending_replies.push(body.to_owned());
            self.forwarded += 1;
        }
    }

    fn check_receipt(&self, customer: usize, texts: &str) {
        let expected: &[&str] = match CUSTOMERS[customer].1 {
            None => &[NOT_DELIVERED, "no number"],
            Some(_) if customer >= MOBILES => &[NOT_DELIVERED, "not a mobile number", "Call 020"],
            Some(_) if self.customers[customer].is_opted_out => &[NOT_DELIVERED, "opted out", "Call 07400"],
            Some(_) => &[],
        };
        self.require(
            expected.iter().all(|words| texts.contains(words)),
            "rule 3: a known failure wasn't reported",
        );
        let says = |words| texts.contains(&format!("{words} to {}", CUSTOMERS[customer].0));
        self.require(!(says("sent") && says(NOT_DELIVERED)), "rule 3: a failed reply was reported as sent");
    }

    async fn wait(&mut self, system: &mut System, seconds: u64) -> Vec<Received> {
        self.now_s += seconds;
        let received = system.run_after(seconds).await;
        for message in &received {
            let Received { channel, to, text, .. } = message;
            self.log.push(format!("    {channel} to {to}: {}", text.replace('🔧', "")));
            match STAFF.iter().position(|(_, phone)| phone == to) {
                Some(staff) => self.notify(staff, message),
                None => {
                    self.deliver(CUSTOMERS.iter().position(|(_, phone)| *phone == Some(to)).unwrap(), text);
                }
            }
        }
        received
    }

    fn notify(&mut self, staff: usize, Received { channel, text, attempt, .. }: &Received) {
        let named: Vec<_> =
            (0..CUSTOMERS.len()).filter(|customer| text.contains(CUSTOMERS[*customer].0)).collect();
        let subject = named.first().copied().filter(|_| named.len() == 1 && !text.contains("chats waiting"));
        let teammate = &mut self.staff[staff];
        if *channel == TWILIO {
            teammate.last_text.clone_from(text);
        } else if *channel == CALL {
            teammate.call = *attempt;
        }
        for index in named {
            // A question repeats a name that the sender typed, even if they may not read that chat.
            let is_question = text.contains("who gets ");
            let is_first = !is_question && self.staff[staff].notified_about.insert(index);
            let customer = &mut self.customers[index];
            if text.contains(NOT_DELIVERED) {
                customer.pending_replies.clear();
            } else if !text.contains(RECEIPT) {
                customer.needs_notice = false;
            }
            let needs_cause = is_first && subject.is_some() && self.now_s < customer.urgent_until_s;
            self.require(!needs_cause || text.contains(EMERGENCY), "rule 2: the emergency isn't quoted");
        }
    }

    fn deliver(&mut self, to: usize, text: &str) {
        self.require(!self.customers[to].is_opted_out, "an opted-out customer was texted");
        let others = self.customers.iter().enumerate().filter(|(index, _)| *index != to);
        let mut their_replies = others.flat_map(|(_, other)| &other.replies);
        let is_misrouted = their_replies.any(|reply| text.contains(reply));
        self.require(!is_misrouted, "rule 1: a reply was texted to another customer");
        self.customers[to].pending_replies.retain(|reply| !text.contains(reply));
    }

    /// Lets the next reminders go out. Returns how many staff texts were forwarded.
    pub async fn finish(mut self, system: &mut System) -> usize {
        for seconds in [PAUSE_S, 3_600, 400] {
            if self
                .customers
                .iter()
                .any(|customer| customer.needs_notice || !customer.pending_replies.is_empty())
            {
                self.wait(system, seconds).await;
            }
        }
        for (customer, (name, _)) in self.customers.iter().zip(CUSTOMERS) {
            self.require(!customer.needs_notice, &format!("rule 2: {name}'s last message notified no one"));
            self.require(
                customer.pending_replies.is_empty(),
                &format!("rule 3: a reply to {name} was lost or cut silently"),
            );
        }
        self.forwarded
    }
}
