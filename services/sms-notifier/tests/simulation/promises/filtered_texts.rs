//! The carrier filters every text that quotes one message. Admins must be emailed, and the repeats must arrive.

use std::time::Duration;

use deskbell_domain::Clock as _;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};

use super::{Business, Channel, SEEDS_PER_DATABASE, Scenario, seeds_of};
use crate::reply_routing::STAFF;
use crate::reply_routing::recording_providers::{Received, SPAM_WORD};

const SEEDS_PER_SHARD: u64 = 20;

async fn staff_texts_within(business: &mut Business, minutes: u64) -> Vec<Received> {
    let mut texts = business.collect_texts(Duration::from_mins(minutes)).await;
    texts.retain(|text| STAFF.iter().any(|(_, phone)| *phone == text.to));
    texts
}

async fn is_left_to_email(Business { system, .. }: &Business) -> bool {
    !system.store.chats_with_only_failed_texts(system.clock.now()).await.unwrap().is_empty()
}

async fn play(business: &mut Business, seed: u64) {
    let rng = &mut StdRng::seed_from_u64(seed);
    let is_urgent = rng.random_ratio(3, 4);
    let scenario = Scenario {
        channel: *[Channel::Widget, Channel::Sms, Channel::Form].choose(rng).unwrap(),
        hour: if is_urgent { rng.random_range(0..24) } else { rng.random_range(8..17) },
        has_rotation: rng.random(),
        has_landline: false,
    };
    let name = format!("seed {seed}");
    business.begin(&name, scenario).await;

    // A text about an earlier message says nothing about this one.
    if rng.random() {
        business.send(scenario, "Are you open?").await;
        staff_texts_within(business, rng.random_range(1..3)).await;
    }
    let problem = if is_urgent { "Burst pipe" } else { "Slow drain" };
    business.send(scenario, &format!("{problem}, can I pay in {SPAM_WORD}?")).await;
    let mut arrived = staff_texts_within(business, 1).await;
    assert_eq!(is_left_to_email(business).await, arrived.is_empty(), "{name}: {arrived:#?}");

    if rng.random() {
        business.send(scenario, "12 Elm Street").await;
        arrived.extend(staff_texts_within(business, 2).await);
        assert!(arrived.iter().any(|text| text.text.contains("12 Elm Street")), "{name}: {arrived:#?}");
    }

    arrived.extend(staff_texts_within(business, 15).await);
    for (_, phone) in STAFF {
        let repeat = arrived.iter().find(|text| text.to == phone && text.text.contains("waiting"));
        assert!(repeat.is_some_and(|repeat| !repeat.text.contains(problem)), "{name}: {arrived:#?}");
    }
    assert!(!is_left_to_email(business).await, "{name}");

    business.end().await;
}

#[tokio::main(flavor = "current_thread")]
async fn run_shard(shard: u64) {
    for seeds in seeds_of(shard, SEEDS_PER_SHARD).chunks(SEEDS_PER_DATABASE) {
        let mut business = Business::open().await;
        for seed in seeds {
            play(&mut business, *seed).await;
        }
    }
}

shards!(run_shard);
