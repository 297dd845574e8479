//! Whether the single process slows down as a flood goes on. With the default text limits, nearly every notice is held
//! for a later summary, so the backlog grows with each chat.

use std::time::Duration;

use anyhow::Result;

use super::one_process_ingest::CONNECTIONS;
use super::{Bench, Sample};
use crate::load_generator::{StopAfter, closed_loop};
use crate::metrics;
use crate::stack::{Deployment, Installation, Stack};

/// Each lasts `--seconds`.
const PERIODS: usize = 6;

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let mut installation = Installation::create(&bench.servers, stack, Deployment::Sqlite).await?;
    installation.limits_texts = true;
    let running = installation.start().await?;

    let mut rates = [0.0; PERIODS];
    for rate in &mut rates {
        let period = StopAfter::Elapsed(Duration::from_secs(bench.options.seconds));
        let request = stack.request(running.chat);
        let load = closed_loop(running.chat, CONNECTIONS, request, Duration::ZERO, period, || {}).await?;
        *rate = load.per_second();
    }

    let [first, .., last] = rates;
    Ok(vec![(&metrics::FLOOD_START, first), (&metrics::FLOOD_END, last)])
}
