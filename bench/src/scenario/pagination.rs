//! Reads the same pages from a small and a large database: reads must not slow down as chats accumulate.

mod reader;
mod seed;

use anyhow::{Context as _, Result};

use super::{Bench, Sample};
use crate::latency_stats::median;
use crate::metrics;
use crate::stack::{Deployment, Installation, Stack};
use reader::{Page, PageReader};

/// Each round reads a page [`READS`] times from each database in turn.
const ROUNDS: usize = 9;
const READS: usize = 30;

const HISTORY: &[Page] = &[Page::FirstMessages, Page::LastMessages];
/// The lists that Live Chat loads for its views.
const INBOX: &[Page] = &[
    Page::Inbox("needs_answer=true&order=waiting&urgent=true"),
    Page::Inbox("needs_answer=true&order=waiting"),
    Page::Inbox("needs_answer=false"),
    Page::Inbox("needs_answer=true&order=waiting&assignee=me"),
    Page::Inbox("needs_answer=false&assignee=me"),
    Page::Inbox("needs_answer=true&order=waiting&assignee=none"),
    Page::Inbox("needs_answer=true&order=waiting&assignee=none&urgent=true"),
    Page::Inbox("needs_answer=false&assignee=none"),
    Page::Inbox("status=closed"),
    Page::MiddleOfInbox,
];
/// Words in one old chat, in many, in every chat, and in none; then a name, part of one, and a phone number.
const SEARCHES: [&str; 8] = [
    "q=kitchen+100005",
    "q=thursday+1234",
    "q=dripping+kitchen",
    "q=tap",
    "q=furnace",
    "q=77+visitor",
    "q=olt",
    "q=212-555-0151",
];

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let sizes = &bench.options.sizes;
    let (small, large) = sizes.first().zip(sizes.last()).context("--sizes takes two numbers")?;

    let mut samples = Vec::new();
    for (index, deployment) in Deployment::ALL.into_iter().enumerate() {
        let small = seeded(bench, stack, deployment, *small).await?;
        let large = seeded(bench, stack, deployment, *large).await?;
        let mut readers = [PageReader::start(&small).await?, PageReader::start(&large).await?];

        for (metrics, pages) in [
            (&metrics::HISTORY_GROWTH, HISTORY),
            (&metrics::INBOX_GROWTH, INBOX),
            (&metrics::COUNT_GROWTH, &[Page::WaitingCount]),
        ] {
            samples.push((&metrics[index], worst_slowdown(&mut readers, pages).await?));
        }

        let mut slowest = 0.0_f64;
        for search in SEARCHES {
            let time = readers[1].median_ms(Page::Inbox(search), ROUNDS).await?;
            eprintln!("{search}: {time:.1} ms");
            slowest = slowest.max(time);
        }
        samples.push((&metrics::SEARCH[index], slowest));
    }
    Ok(samples)
}

async fn seeded(bench: &Bench, stack: &Stack, deployment: Deployment, messages: u64) -> Result<Installation> {
    eprintln!("filling a {deployment:?} database with {messages} messages");
    let installation = Installation::create(&bench.servers, stack, deployment).await?;
    // Creates the account that chats are assigned to.
    installation.start().await?.stop();
    installation.seed(&seed::statements(deployment, messages)?).await?;
    Ok(installation)
}

/// The highest ratio of a page's time in the large database to its time in the small one.
async fn worst_slowdown([small, large]: &mut [PageReader; 2], pages: &[Page]) -> Result<f64> {
    let mut worst = 0.0_f64;
    for page in pages {
        let mut times = Vec::new();
        let mut ratios = Vec::new();
        for _ in 0..ROUNDS {
            let small = small.median_ms(*page, READS).await?;
            let large = large.median_ms(*page, READS).await?;
            times.push(large);
            ratios.push(large / small);
        }
        eprintln!("{page:?}: {:.2} ms, {:.2} times the small database's", median(&times), median(&ratios));
        worst = worst.max(median(&ratios));
    }
    Ok(worst)
}
