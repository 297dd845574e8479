//! Checks that replies are delivered, kept private, or reported as failed. A seed mixes customers, staff, push
//! notifications, texts, calls, shift changes, opt-outs and time. [`intent`] checks who each reply reaches.

mod customers;
mod intent;
mod owner;
pub mod recording_providers;
mod reference_model;
pub mod system_under_test;

use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};

use reference_model::Model;
use system_under_test::System;

/// The quick suite runs shard 0 only.
const QUICK_SEEDS: u64 = 10;
const SEEDS_PER_SHARD: u64 = 80;
const SEEDS_PER_DATABASE: usize = 20;
const STEPS: usize = 12;

/// In rotation order. Sam has the app and gets a text five minutes after an unopened push notification.
pub const STAFF: [(&str, &str); 3] =
    [("Sam", "+447400120000"), ("Mia", "+447400120001"), ("Leo", "+447400120002")];
/// Ada and Bob have mobile numbers, Cyd has a landline, and Dee has none.
pub const CUSTOMERS: [(&str, Option<&str>); 4] = [
    ("Ada", Some("+447400123450")),
    ("Bob", Some("+447400123451")),
    ("Cyd", Some("+442079460018")),
    ("Dee", None),
];
const MOBILES: usize = 2;
const EMERGENCY: &str = "A pipe has burst";

/// Numbers are indexes into [`STAFF`] and [`CUSTOMERS`].
#[derive(Clone, Copy, Debug)]
enum Action {
    Write {
        customer: usize,
        is_urgent: bool,
    },
    CustomerText(usize),
    OptOut(usize),
    OptIn(usize),
    PanelReply(usize),
    TextFirst {
        staff: usize,
        customer: usize,
    },
    Reply {
        staff: usize,
        is_long: bool,
    },
    NamedReply {
        staff: usize,
        customer: usize,
    },
    /// Picks from the last question, if that offered this customer.
    Choose {
        staff: usize,
        customer: usize,
    },
    React(usize),
    PressOne(usize),
    /// The next teammate covers this one's shift.
    Cover(usize),
    Wait(u64),
}

fn random_action(rng: &mut StdRng, model: &Model) -> Action {
    let customer = rng.random_range(0..CUSTOMERS.len());
    let mobile = rng.random_range(0..MOBILES);
    let staff = model.notified_staff().choose(rng).copied().unwrap_or_default();
    if let Some(customer) = model.offered_to(staff).choose(rng).filter(|_| rng.random()) {
        return Action::Choose { staff, customer: *customer };
    }
    match rng
        .random_range(0..if (0..CUSTOMERS.len()).any(|customer| model.has_chat(customer)) { 24 } else { 7 })
    {
        0 if !model.has_chat(mobile) => Action::TextFirst { staff, customer: mobile },
        0..5 => Action::Write { customer, is_urgent: rng.random_ratio(1, 4) },
        5..8 => Action::CustomerText(mobile),
        8 => Action::OptOut(mobile),
        9 => Action::OptIn(mobile),
        10 => Action::PanelReply(customer),
        11..17 => Action::Reply { staff, is_long: rng.random_ratio(1, 4) },
        17 if model.has_chat(customer) => Action::NamedReply { staff, customer },
        18 => Action::React(staff),
        19 => Action::PressOne(staff),
        20 => Action::Cover(staff),
        _ => Action::Wait(*[200, 400, 1_000, 8_000, 86_400].choose(rng).unwrap()),
    }
}

fn seeds_for(shard: u64) -> Vec<u64> {
    let count = if shard == 0 { QUICK_SEEDS } else { SEEDS_PER_SHARD };
    let seeds = (0..count).map(|offset| shard * SEEDS_PER_SHARD + offset);
    crate::env_u64("DESKBELL_SIM_SEED").map_or_else(|| seeds.collect(), |seed| vec![seed])
}

#[tokio::main(flavor = "current_thread")]
async fn run_shard(shard: u64) {
    let seeds = seeds_for(shard);
    let mut forwarded = 0;
    for seeds in seeds.chunks(SEEDS_PER_DATABASE) {
        let mut system = System::new().await;
        for seed in seeds {
            let mut rng = StdRng::seed_from_u64(*seed);
            let mut model = Model::new(&format!("seed {seed}"));
            system.reset(rng.random()).await;
            for _ in 0..STEPS {
                model.step(&mut system, random_action(&mut rng, &model)).await;
            }
            forwarded += model.finish(&mut system).await;
        }
    }
    assert!(forwarded >= seeds.len() / 2, "only {forwarded} replies were forwarded");
}

shards!(run_shard);

/// Returns how many staff texts were forwarded.
async fn run_script(has_rotation: bool, actions: &[Action]) -> usize {
    let mut system = System::new().await;
    let mut model = Model::new("script");
    system.reset(has_rotation).await;
    for action in actions {
        model.step(&mut system, *action).await;
    }
    model.finish(&mut system).await
}

const ADA_WRITES: Action = Action::Write { customer: 0, is_urgent: false };
const SAM_REPLIES: Action = Action::Reply { staff: 0, is_long: false };

#[tokio::test]
async fn push_about_another_customer_makes_reply_ambiguous() {
    let bob_writes = Action::Write { customer: 1, is_urgent: false };
    let for_bob = Action::Choose { staff: 0, customer: 1 };
    let script = [ADA_WRITES, Action::Wait(400), SAM_REPLIES, bob_writes, SAM_REPLIES, for_bob];
    assert_eq!(run_script(false, &script).await, 2);
}

#[tokio::test]
async fn replies_to_shift_change_are_not_forwarded() {
    let script = [ADA_WRITES, Action::Wait(400), SAM_REPLIES, Action::Cover(0), SAM_REPLIES, SAM_REPLIES];
    assert_eq!(run_script(true, &script).await, 1);
}

#[tokio::test]
async fn text_joins_website_chat_and_reply_stays_out_of_widget() {
    let script =
        [ADA_WRITES, Action::CustomerText(0), ADA_WRITES, Action::Reply { staff: 1, is_long: false }];
    assert_eq!(run_script(false, &script).await, 1);
}

#[tokio::test]
async fn reply_to_opted_out_customer_fails_immediately() {
    let script = [ADA_WRITES, Action::OptOut(0), Action::Reply { staff: 1, is_long: false }];
    assert_eq!(run_script(false, &script).await, 1);
}

#[tokio::test]
async fn escalation_quotes_urgent_message() {
    let emergency = Action::Write { customer: 0, is_urgent: true };
    assert_eq!(run_script(true, &[emergency, SAM_REPLIES, ADA_WRITES, Action::Wait(1_000)]).await, 1);
}
