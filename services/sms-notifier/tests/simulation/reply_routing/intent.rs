//! Every staff text reaches the person it was meant for, once, or its sender is told that it wasn't sent. An
//! answer or a command reaches no customer, and silences only the emergency that it was meant for. All of that holds
//! when he's in a hurry, and reads none of our questions.
//!
//! The oracle knows only the [`Owner`]'s intent. The one thing he never does is change the subject without a
//! sign: a plain text for someone new while a customer awaits his response, or right after another text. It
//! looks exactly like that response or a continuation, so he starts such a text with a name.

use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_domain::conversations::Author;
use deskbell_domain::delivery::{CALL, TWILIO};
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};

use self::Step::*;
use super::owner::{Owner, Person, tags, typed_number};
use super::recording_providers::Received;
use super::system_under_test::System;
use super::{CUSTOMERS, EMERGENCY, MOBILES, SEEDS_PER_DATABASE, STAFF, seeds_for};

const STEPS: usize = 24;
const TYPING_S: u64 = 20;
const RINGING_S: u64 = 30;
/// How long a notification or call stays on his mind.
const MEMORY_S: u64 = 600;
/// How long he may add to a text: for as long as it can be held, and then be continued.
const CONTINUES_S: u64 = 900 + CONTINUATION_S;
const CONTINUATION_S: u64 = 90;
/// He types a name with no colon only for a customer who was on his phone this recently.
const FAMILIAR_S: u64 = 86_400;
const NEW_TEXT: &str = "On my way";
const STRANGER: (&str, Option<&str>) = ("Dov", Some("+447400999999"));

#[derive(Clone, Copy, Debug)]
enum Step {
    CustomerWrites(usize),
    Emergency(usize),
    TeammateReplies(usize),
    /// He uses New text in the admin panel.
    TextFirst(usize),
    Close(usize),
    /// He answers a call and talks for this many seconds.
    Call(Person, u64),
    ShiftChange,
    Wait(u64),
    /// The next text to his phone is this many seconds late, and others overtake it.
    Delay(u64),
    Plain(Person),
    ByName(Person),
    ByNumber(Person),
    /// He starts with the name, and no punctuation.
    ByLabel(usize),
    Answer,
    /// He texts this without reading, as if it answered any question.
    FromHabit(&'static str),
    /// He sends a name without checking whether we asked.
    GuessAnswer,
    /// He answers the question and writes another text, which arrives first.
    AnswerInterruptedBy(Person),
    Claim,
    /// He texts 0 about the alert that he's reading.
    FalseAlarm,
    /// The same, but this customer's alert goes out while he types.
    FalseAlarmCrossedBy(usize),
    /// His phone declines our call with a text that's meant for no one, and he then texts 1.
    DeclineAndClaim,
    /// Unsure that it went through, he sends his last answer again.
    RepeatAnswer,
}

struct Day<'a> {
    system: &'a mut System,
    /// Which of [`STAFF`] plays the owner.
    staff: usize,
    owner: Owner,
    in_transit: Vec<(u64, Received)>,
    delay_s: u64,
    now_s: u64,
    wrote_at_s: u64,
    /// When he last wrote a message, as opposed to an answer or a claim.
    composed_at_s: u64,
    /// The tags that reached a chat.
    delivered: Vec<usize>,
    is_anyone_unanswered: bool,
    called_at_s: Option<u64>,
    /// His last text, if it was an answer.
    last_answer: Option<String>,
    /// How many false alarms he marked not urgent.
    lowered: usize,
    log: Vec<String>,
}

impl<'a> Day<'a> {
    async fn start(system: &'a mut System, staff: usize, has_rotation: bool, name: String) -> Self {
        system.reset(has_rotation).await;
        Self {
            system,
            staff,
            owner: Owner::default(),
            in_transit: Vec::new(),
            delay_s: 0,
            now_s: 0,
            wrote_at_s: 0,
            composed_at_s: 0,
            delivered: Vec::new(),
            is_anyone_unanswered: false,
            called_at_s: None,
            last_answer: None,
            lowered: 0,
            log: vec![name],
        }
    }

    fn random_step(&self, rng: &mut StdRng) -> Step {
        let customer = rng.random_range(0..CUSTOMERS.len());
        let anyone = rng.random_ratio(3, 4).then_some(customer);
        let is_fresh = |(who, at_s): &&(Person, u64)| {
            self.now_s - at_s < MEMORY_S && (who.is_some() || self.in_transit.is_empty())
        };
        let prompted = self.owner.on_his_mind.last().filter(is_fresh).map(|(who, _)| *who);
        let idle_s = self.now_s - self.wrote_at_s;
        let may_continue = idle_s < CONTINUATION_S && self.now_s - self.composed_at_s < CONTINUES_S;
        match (rng.random_range(0..28), prompted, self.owner.texts.last()) {
            (0..12, ..) if self.owner.has_question() && rng.random() => self.random_answer(rng),
            (0..5, Some(who), _) => Plain(who),
            (5, Some(who), _) if self.owner.has_question() && !self.is_settled() => AnswerInterruptedBy(who),
            (6, _, Some(last)) if idle_s < 60 && last.intended_for.is_some() && self.owner.has_question() => {
                Plain(last.intended_for)
            }
            (7..9, _, Some(last)) if may_continue && self.is_settled() && !last.is_reported => {
                Plain(last.intended_for)
            }
            (9..11, ..) if !self.is_anyone_unanswered && idle_s > CONTINUATION_S && self.is_settled() => {
                Plain(anyone)
            }
            (11, ..) if self.is_familiar(customer) && rng.random() => ByLabel(customer),
            (11, ..) => ByName(anyone),
            (12, ..) => ByNumber(anyone),
            (13..15, ..) if self.owner.sees_urgent_alert() => Claim,
            (15, ..) => Emergency(customer),
            (16, ..) => TeammateReplies(customer),
            (17, ..) => Close(customer),
            (18, ..) => Call(anyone, *[30, 1_200].choose(rng).unwrap()),
            (19, ..) => ShiftChange,
            (20, ..) => Delay(rng.random_range(10..120)),
            (21..25, ..) => Wait(*[200, 400, 1_000, 1_000, 8_000, 260_000].choose(rng).unwrap()),
            (25..27, ..) => TextFirst(customer % MOBILES),
            _ => CustomerWrites(customer),
        }
    }

    fn is_familiar(&self, customer: usize) -> bool {
        self.owner.last_shown_at[customer].is_some_and(|at_s| self.now_s - at_s < FAMILIAR_S)
    }

    /// After a customer's message, "Yes" would be for them.
    fn random_answer(&self, rng: &mut StdRng) -> Step {
        let is_our_turn = self.owner.sees_our_response() && self.in_transit.is_empty();
        if is_our_turn && rng.random_ratio(1, 3) {
            FromHabit(["1", "2", "Yes"].choose(rng).unwrap())
        } else {
            Answer
        }
    }

    /// A busy hour, in which he never reads a question.
    fn random_hurried_step(&self, rng: &mut StdRng) -> Step {
        let customer = rng.random_range(0..CUSTOMERS.len());
        let has_just_written = self.now_s - self.composed_at_s < CONTINUATION_S;

        match (rng.random_range(0..8), self.random_step(rng)) {
            (0..2, _) if self.is_familiar(customer) => ByLabel(customer),
            (2, _) | (_, Answer) if has_just_written => GuessAnswer,
            (3, _) | (_, Answer | AnswerInterruptedBy(_) | Wait(1_001..)) => CustomerWrites(customer),
            // With many texts held, a quote has no room for a phone number and a tag.
            (_, ByNumber(who)) => ByName(who),
            (_, step) => step,
        }
    }

    /// A night of overlapping emergencies, in which most of his texts are commands.
    fn random_urgent_step(&self, rng: &mut StdRng) -> Step {
        let customer = rng.random_range(0..CUSTOMERS.len());
        let is_ringing = self.called_at_s.is_some_and(|at_s| self.now_s - at_s < RINGING_S);
        // We can't know that he's reading an older alert while a newer one is in transit.
        let is_reading_alert = self.owner.alerted_customer().is_some() && self.in_transit.is_empty();

        match rng.random_range(0..12) {
            0..6 if is_ringing => DeclineAndClaim,
            0..3 if is_reading_alert => FalseAlarm,
            3 if is_reading_alert => FalseAlarmCrossedBy(customer),
            0..7 if self.owner.has_question() => self.random_answer(rng),
            0..4 if self.last_answer.is_some() && self.now_s - self.wrote_at_s < MEMORY_S => RepeatAnswer,
            0 | 7 => Emergency(customer),
            8 => Wait(160),
            _ => self.random_step(rng),
        }
    }

    async fn step(&mut self, step: Step) {
        self.log.push(format!("{}s {step:?}", self.now_s));
        let details = |who: Person| who.map_or(STRANGER, |who| CUSTOMERS[who]);
        let mut typed = Vec::new();
        match step {
            CustomerWrites(who) => self.system.write(who, "My sink leaks").await,
            Emergency(who) => self.system.write(who, EMERGENCY).await,
            TeammateReplies(who) => self.system.reply_in_panel(who, "One moment").await,
            TextFirst(who) => {
                let is_sent = self.system.text_first(self.staff, who, NEW_TEXT).await;
                self.owner.on_his_mind.extend(is_sent.then_some((Some(who), self.now_s)));
            }
            Close(who) => self.system.close(who).await,
            Call(who, seconds) => {
                let call = self.system.answer_call(self.staff, details(who).1).await;
                self.wait(seconds).await;
                self.system.hang_up(&call).await;
                self.owner.on_his_mind.push((who, self.now_s));
            }
            ShiftChange => self.system.cover(0).await,
            Wait(seconds) => self.wait(seconds).await,
            Delay(seconds) => self.delay_s = seconds,
            Plain(who) => typed.push(self.owner.write(who, "")),
            ByName(who) => typed.push(self.owner.write(who, &format!("{}: ", details(who).0))),
            ByNumber(who) => {
                typed.push(self.owner.write(who, &format!("{}: ", typed_number(details(who).1))));
            }
            ByLabel(who) => typed.push(self.owner.write(Some(who), &format!("{} ", CUSTOMERS[who].0))),
            Answer => typed.extend(self.owner.answer()),
            FromHabit(text) => typed.push(text.to_owned()),
            GuessAnswer => typed.extend(self.owner.guess_answer()),
            AnswerInterruptedBy(who) => {
                // Nothing can tell that a text overtook "Ada all".
                typed.extend(self.owner.answer().filter(|answer| !answer.ends_with(" all")));
                typed.insert(0, self.owner.write(who, ""));
            }
            Claim => typed.push("1".to_owned()),
            FalseAlarm => typed.extend(self.owner.report_false_alarm()),
            FalseAlarmCrossedBy(who) => {
                typed.extend(self.owner.report_false_alarm());
                self.system.write(who, EMERGENCY).await;
                self.wait(1).await;
            }
            DeclineAndClaim => typed.extend([self.owner.write(None, ""), "1".to_owned()]),
            RepeatAnswer => typed.extend(self.last_answer.take()),
        }

        for text in typed {
            self.log.push(format!("    > {text}"));
            let urgent_before = self.urgent_customers().await;
            self.system.text(STAFF[self.staff].1, &text).await;
            self.check_urgency(&urgent_before).await;

            self.last_answer = (matches!(step, Answer) && text != "No").then(|| text.clone());
            self.wrote_at_s = self.now_s;
            if tags(&text).next().is_some() {
                self.composed_at_s = self.now_s;
            }
            self.wait(1).await;
        }
        self.check_chats().await;
        self.wait(1).await;
        self.system.clock.advance(Duration::from_secs(TYPING_S));
        self.now_s += TYPING_S;
    }

    async fn wait(&mut self, seconds: u64) {
        let end_s = self.now_s + seconds;
        while self.now_s < end_s {
            let next_s = self.in_transit.iter().map(|(at_s, _)| *at_s).fold(end_s, u64::min).max(self.now_s);
            let sent = self.system.run_after(next_s - self.now_s).await;
            self.now_s = next_s;
            for message in sent.into_iter().filter(|message| message.to == STAFF[self.staff].1) {
                let delay_s = if message.channel == TWILIO { std::mem::take(&mut self.delay_s) } else { 0 };
                self.in_transit.push((next_s + delay_s, message));
            }
            for (_, message) in self.in_transit.extract_if(.., |(at_s, _)| *at_s <= next_s) {
                self.log.push(format!("    {next_s}s {}: {}", message.channel, message.text));
                self.system.confirm_delivery(&message).await;
                if message.channel == CALL {
                    self.called_at_s = Some(next_s);
                }
                self.owner.read(&message.text, next_s);
            }
        }
    }

    async fn urgent_customers(&self) -> Vec<usize> {
        let mut urgent = Vec::new();
        for &(customer, id) in &self.system.chats {
            let chat = self.system.store.conversation(id).await.unwrap().unwrap();
            urgent.extend(chat.is_urgent(self.system.clock.now()).then_some(customer));
        }
        urgent
    }

    /// The oracle for emergencies.
    async fn check_urgency(&mut self, urgent_before: &[usize]) {
        let urgent = self.urgent_customers().await;

        for customer in urgent_before.iter().filter(|customer| !urgent.contains(customer)) {
            let name = CUSTOMERS[*customer].0;
            assert!(
                self.owner.false_alarms.contains(customer),
                "{name} was silenced\n{}",
                self.log.join("\n")
            );
            self.lowered += 1;
        }
    }

    /// The oracle for texts.
    async fn check_chats(&mut self) {
        self.delivered = Vec::new();
        self.is_anyone_unanswered = false;
        for &(customer, id) in &self.system.chats {
            let chat = self.system.store.conversation(id).await;
            let messages = self.system.messages(id).await;
            self.is_anyone_unanswered |= chat.unwrap().unwrap().needs_reply_since().is_some();
            let replies = messages.iter().filter(|message| message.author == Author::Agent);
            let has_stray_answer =
                replies.clone().any(|reply| reply.recipient_id.is_some() && is_answer(&reply.body));
            assert!(!has_stray_answer, "{} got an answer\n{}", CUSTOMERS[customer].0, self.log.join("\n"));

            for tag in replies.flat_map(|reply| tags(&reply.body)) {
                let text = &self.owner.texts[tag];
                let is_right = text.intended_for == Some(customer) && !text.is_reported;
                let name = CUSTOMERS[customer].0;
                let log = &self.log;
                assert!(is_right && !self.delivered.contains(&tag), "{name} got #{tag}#\n{}", log.join("\n"));
                self.delivered.push(tag);
            }
        }
    }

    fn is_settled(&self) -> bool {
        self.owner
            .texts
            .iter()
            .enumerate()
            .all(|(tag, text)| text.is_reported || self.delivered.contains(&tag))
    }

    /// Returns how many texts were delivered, and how many questions that took.
    async fn finish(mut self) -> (usize, usize) {
        for seconds in [900, 120] {
            self.wait(seconds).await;
        }
        self.check_chats().await;
        assert!(self.is_settled(), "a text disappeared silently\n{}", self.log.join("\n"));
        (self.delivered.len(), self.owner.questions_seen)
    }
}

#[derive(Clone, Copy)]
enum Mix {
    Ordinary,
    Hurried,
    Urgent,
}

/// His messages all have a tag, except for New text. A `1` may answer the customer's "How many?"
fn is_answer(text: &str) -> bool {
    tags(text).next().is_none() && ![NEW_TEXT, "1"].contains(&text)
}

/// Returns how many texts were delivered, and how many false alarms were marked not urgent.
#[tokio::main(flavor = "current_thread")]
async fn run_seeds(seeds: &[u64], mix: Mix) -> (usize, usize) {
    let mut delivered = 0;
    let mut lowered = 0;

    for seeds in seeds.chunks(SEEDS_PER_DATABASE) {
        let mut system = System::new().await;
        for seed in seeds {
            let mut rng = StdRng::seed_from_u64(*seed);
            let staff = rng.random_range(0..2);
            let has_rotation = rng.random_ratio(1, 4);
            let mut day = Day::start(&mut system, staff, has_rotation, format!("seed {seed}")).await;

            for _ in 0..STEPS {
                let step = match mix {
                    Mix::Ordinary => day.random_step(&mut rng),
                    Mix::Hurried => day.random_hurried_step(&mut rng),
                    Mix::Urgent => day.random_urgent_step(&mut rng),
                };
                day.step(step).await;
            }
            lowered += day.lowered;
            delivered += day.finish().await.0;
        }
    }
    (delivered, lowered)
}

fn run_shard(shard: u64) {
    let seeds = seeds_for(shard);
    let (delivered, _) = run_seeds(&seeds, Mix::Ordinary);
    assert!(delivered >= seeds.len() / 2, "only {delivered} texts were delivered");
}

shards!(run_shard);

mod hurried {
    fn run_shard(shard: u64) {
        let seeds = super::seeds_for(shard);
        let (delivered, _) = super::run_seeds(&seeds, super::Mix::Hurried);
        assert!(delivered >= seeds.len(), "only {delivered} texts were delivered");
    }

    shards!(run_shard);
}

mod urgent {
    fn run_shard(shard: u64) {
        let seeds = super::seeds_for(shard);
        let (_, lowered) = super::run_seeds(&seeds, super::Mix::Urgent);
        assert!(lowered >= seeds.len() / 4, "only {lowered} false alarms were marked not urgent");
    }

    shards!(run_shard);
}

async fn run_script(parts: &[&[Step]]) -> (usize, usize) {
    let mut system = System::new().await;
    let mut day = Day::start(&mut system, 1, false, "script".to_owned()).await;
    for step in parts.concat() {
        day.step(step).await;
    }
    day.finish().await
}

const ADA: Person = Some(0);
const BOB: Person = Some(1);
const REPLY_TO_ADA: &[Step] = &[CustomerWrites(0), Plain(ADA)];
const BOTH_WRITE: &[Step] = &[CustomerWrites(0), CustomerWrites(1)];

#[tokio::test]
async fn back_and_forth_needs_no_question() {
    assert_eq!(
        run_script(&[REPLY_TO_ADA, REPLY_TO_ADA, &[Plain(ADA), Wait(1_000)], REPLY_TO_ADA]).await,
        (4, 0)
    );
}

#[tokio::test]
async fn text_for_closed_chat_does_not_reach_current_customer() {
    for text in [ByName(BOB), ByNumber(BOB)] {
        let closed_days_ago = [CustomerWrites(1), Close(1), Wait(3 * 86_400)];
        assert_eq!(run_script(&[&closed_days_ago, REPLY_TO_ADA, &[text, Answer]]).await, (2, 1));
    }
}

#[tokio::test]
async fn three_customers_get_their_texts_despite_an_ignored_question() {
    let steps = [CustomerWrites(2), Plain(Some(2)), FromHabit("1"), ByLabel(0), ByLabel(1), Answer];
    assert_eq!(run_script(&[BOTH_WRITE, &steps]).await.0, 3);
}

#[tokio::test]
async fn text_for_caller_does_not_reach_earlier_customer() {
    for seconds in [30, 1_200] {
        assert_eq!(run_script(&[REPLY_TO_ADA, &[Call(None, seconds), Plain(None), Answer]]).await.0, 1);
    }
}

#[tokio::test]
async fn name_does_not_send_texts_for_two_customers() {
    let steps = [Plain(ADA), CustomerWrites(2), Plain(Some(2)), GuessAnswer, ByLabel(2)];
    assert_eq!(run_script(&[BOTH_WRITE, &steps]).await.0, 1);
}

#[tokio::test]
async fn answer_does_not_send_text_that_overtook_it() {
    assert_eq!(run_script(&[BOTH_WRITE, &[Plain(ADA), AnswerInterruptedBy(BOB)]]).await.0, 0);
}

#[tokio::test]
async fn customer_who_was_texted_first_is_reached_by_name_or_by_response() {
    assert_eq!(
        run_script(&[&[TextFirst(1), ByName(BOB), Wait(1_000), CustomerWrites(1), Plain(BOB)]]).await,
        (2, 0)
    );
}

#[tokio::test]
async fn follow_up_to_new_text_does_not_reach_waiting_customer() {
    assert_eq!(run_script(&[&[CustomerWrites(0), TextFirst(1), Plain(BOB), Answer]]).await, (1, 1));
}
