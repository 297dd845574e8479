//! Deterministic simulation of the real store, relay, consumer, and engine. A seed determines the order of
//! steps and the broker, provider, push service, and network failures.
//!
//! Each run ends with fault-free rounds until everything settles. [`invariants`] then checks that every
//! message is stored, every notice has one final state with a reason, and any duplicate SMS is flagged. To
//! rerun a failing seed:
//! `DESKBELL_SIM_SEED=17 cargo test --test simulation`
#![expect(
    clippy::unwrap_used,
    clippy::disallowed_methods,
    clippy::print_stdout,
    reason = "tests may panic on unexpected failures"
)]

/// Defines ten tests that call `$run` with their shard number. The quick suite runs only `shard_0`.
macro_rules! shards {
    ($run:ident) => {
        shards!($run: shard_0 0 shard_1 1 shard_2 2 shard_3 3 shard_4 4 shard_5 5 shard_6 6 shard_7 7 shard_8 8 shard_9 9);
    };
    ($run:ident: $($name:ident $number:literal)+) => {$(
        #[test]
        fn $name() {
            $run($number);
        }
    )+};
}

mod commands;
mod deleted_customers;
mod fault_counts;
mod flaky_broker;
mod flaky_provider;
mod flaky_push_service;
mod invariants;
mod nameless_customers;
mod promises;
mod reply_routing;
mod routing_preview;
mod staff_texts;
mod world;

use fault_counts::FaultCounts;
use world::World;

/// Seeds in each of the ten parallel shards; `DESKBELL_SIM_SEEDS` overrides it.
const SEEDS_PER_SHARD: u64 = 50;
/// Seeds outside the default range that once found a bug.
const REGRESSION_SEEDS: [u64; 1] = [1577];
/// A simulation waits for its database thread half the time, so two share a shard.
const THREADS_PER_SHARD: usize = 2;
const SEEDS_PER_DATABASE: usize = 100;

fn env_u64(variable: &str) -> Option<u64> {
    std::env::var(variable).ok().map(|value| value.parse().expect("environment variable is a number"))
}

fn run_shard(shard: u64) {
    let count = env_u64("DESKBELL_SIM_SEEDS").unwrap_or(SEEDS_PER_SHARD);
    let first = env_u64("DESKBELL_SIM_FIRST").unwrap_or(0) + shard * count;
    let seeds: Vec<u64> = match env_u64("DESKBELL_SIM_SEED") {
        Some(seed) => vec![seed],
        None => (first..first + count).collect(),
    };
    let fault_counts = run_in_parallel(&seeds);
    println!("{} seeds from {}: {fault_counts:?}", seeds.len(), seeds[0]);
    assert!(
        seeds.len() == 1 || fault_counts.all_faults_happened(),
        "some faults never occurred: {fault_counts:?}"
    );
}

fn run_in_parallel(seeds: &[u64]) -> FaultCounts {
    let mut fault_counts = FaultCounts::default();
    std::thread::scope(|scope| {
        let parts = seeds.chunks(seeds.len().div_ceil(THREADS_PER_SHARD).max(1));
        let running: Vec<_> = parts.map(|part| scope.spawn(|| run_blocking(part))).collect();
        for part in running {
            fault_counts += part.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
        }
    });
    fault_counts
}

fn run_blocking(seeds: &[u64]) -> FaultCounts {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(run(seeds))
}

async fn run(seeds: &[u64]) -> FaultCounts {
    let mut fault_counts = FaultCounts::default();
    for seeds in seeds.chunks(SEEDS_PER_DATABASE) {
        let mut database = world::Database::create().await;
        for seed in seeds {
            let world = World::new(*seed, &mut database).await;
            fault_counts += world.run().await.unwrap_or_else(|violation| panic!("seed {seed}: {violation}"));
        }
    }
    fault_counts
}

shards!(run_shard);

#[test]
fn regression_seeds_pass() {
    run_in_parallel(&REGRESSION_SEEDS);
}
