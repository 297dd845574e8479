//! Checks these promises over sequences of customer, staff, and timer events:
//!
//! 1. Every customer message, except a bare thanks, is read or announced to someone.
//! 2. An emergency escalates until a person takes responsibility, and anyone that it wakes can claim it.
//! 3. A reply that didn't arrive ends no wait.
//! 4. Yesterday's owner hasn't claimed today's request.
//! 5. After a person says it isn't urgent, it wakes no one until a new urgent message or mark.
//! 6. In an emergency, a customer who keeps asking reaches a second person.
//! 7. A customer whose chat was marked not urgent is told how to make it urgent again, and can.
//! 8. If every text about a waiting chat fails, another channel is tried ([`filtered_texts`]).
//!
//! `DESKBELL_PROMISE_SEEDS=1000 cargo test --test simulation promises` runs 1,000 sequences in each of ten shards.

mod business;
mod examples;
mod filtered_texts;
mod oracle;
mod timers;

use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};

use crate::reply_routing::STAFF;
use business::Business;

const SEEDS_PER_SHARD: u64 = 200;
const SEEDS_PER_DATABASE: usize = 50;

#[derive(Clone, Copy, Debug)]
struct Scenario {
    channel: Channel,
    /// When the customer first writes. The business is open from 8 to 18, and quiet from 21 to 7.
    hour: u64,
    has_rotation: bool,
    /// No reply reaches a landline.
    has_landline: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Channel {
    Widget,
    Sms,
    Call,
    Form,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Words {
    Emergency,
    Question,
    Statement,
    /// A statement that could be mistaken for calling off the visit.
    Directions,
    /// Urgent only after someone said that the chat isn't.
    CannotWait,
    /// Agrees to a time, and not to an emergency offer.
    Yes,
    Okay,
    Thanks,
}

impl Words {
    /// `tag` tells messages apart, where that doesn't change their meaning.
    fn text(self, tag: usize) -> String {
        match self {
            Self::Emergency => format!("Burst pipe #{tag}#"),
            Self::Question => format!("Anyone coming? #{tag}#"),
            Self::Statement => format!("Please book it for us #{tag}#"),
            Self::Directions => format!("Don't come in front #{tag}#"),
            Self::CannotWait => format!("Actually it can't wait #{tag}#"),
            Self::Yes => format!("Yes, 8 works #{tag}#"),
            Self::Okay => "OK".to_owned(),
            Self::Thanks => "Thank you".to_owned(),
        }
    }
}

/// Numbers are indexes into [`STAFF`]. The admin panel is Sam's.
#[derive(Clone, Copy, Debug)]
enum Action {
    Write(Words),
    Read,
    ReplyInPanel,
    ReplyByText(usize),
    ClaimInPanel,
    /// Only someone who was just woken does this.
    ClaimByText(usize),
    Assign(usize),
    Release,
    Transfer,
    Speak(usize),
    NoReplyNeeded,
    AutomaticReply,
    MarkUrgent,
    NotUrgentInPanel,
    /// Only someone who was just woken does this.
    NotUrgentByText(usize),
    /// The customer does this only if it's offered.
    ItCanWait,
    Close,
    SaveSettings,
    WaitMinutes(u64),
}

fn random_action(rng: &mut StdRng) -> Action {
    use Words::{Directions, Emergency, Okay, Question, Statement, Thanks};
    let staff = rng.random_range(0..STAFF.len());
    match rng.random_range(0..42) {
        0..10 => {
            Action::Write(*[Emergency, Question, Statement, Directions, Okay, Thanks].choose(rng).unwrap())
        }
        10 => Action::Read,
        11..13 => Action::ReplyInPanel,
        13..15 => Action::ReplyByText(staff),
        15 => Action::ClaimInPanel,
        16..19 => Action::ClaimByText(staff),
        19 => Action::Assign(staff),
        20 => Action::Release,
        21 => Action::Transfer,
        22 => Action::Speak(staff),
        23 => Action::NoReplyNeeded,
        24 => Action::Close,
        25 => Action::SaveSettings,
        26 => Action::AutomaticReply,
        27..29 => Action::MarkUrgent,
        29 => Action::NotUrgentInPanel,
        30..32 => Action::NotUrgentByText(staff),
        32 => Action::ItCanWait,
        33 => Action::Write(Words::CannotWait),
        34 => Action::Write(Words::Yes),
        _ => Action::WaitMinutes(*[1, 4, 8, 20, 41, 100, 780].choose(rng).unwrap()),
    }
}

/// Chance alone rarely gets as far as a sleeping handler or a false alarm.
fn random_opening(rng: &mut StdRng) -> Vec<Action> {
    use Action::{ItCanWait, NotUrgentInPanel, ReplyInPanel, WaitMinutes, Write};
    use Words::{Emergency, Statement};

    match rng.random_range(0..10) {
        0 => vec![Write(Emergency), ReplyInPanel, WaitMinutes(20), Write(Statement), WaitMinutes(4)],
        1 => vec![Write(Emergency), NotUrgentInPanel],
        2 => vec![Write(Emergency), ItCanWait],
        3..7 => vec![Write(Emergency)],
        _ => vec![Write(Statement)],
    }
}

fn seeds_of(shard: u64, default_count: u64) -> Vec<u64> {
    let count = crate::env_u64("DESKBELL_PROMISE_SEEDS").unwrap_or(default_count);
    let first = crate::env_u64("DESKBELL_SIM_FIRST").unwrap_or(0) + shard * count;
    match crate::env_u64("DESKBELL_SIM_SEED") {
        Some(seed) => vec![seed],
        None => (first..first + count).collect(),
    }
}

#[tokio::main(flavor = "current_thread")]
async fn run_shard(shard: u64) {
    for seeds in seeds_of(shard, SEEDS_PER_SHARD).chunks(SEEDS_PER_DATABASE) {
        let mut business = Business::open().await;
        for seed in seeds {
            let rng = &mut StdRng::seed_from_u64(*seed);
            let channel = *[Channel::Widget, Channel::Sms, Channel::Call, Channel::Form].choose(rng).unwrap();
            let scenario = Scenario {
                channel,
                hour: *[2, 6, 10, 17, 20].choose(rng).unwrap(),
                has_rotation: rng.random_ratio(3, 4),
                has_landline: channel != Channel::Sms && rng.random_ratio(1, 3),
            };
            let mut actions = random_opening(rng);
            actions.extend((0..rng.random_range(3..9)).map(|_| random_action(rng)));
            business.play(&format!("seed {seed}"), scenario, &actions).await;
        }
    }
}

shards!(run_shard);
