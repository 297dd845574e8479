use std::io::Write as _;
use std::path::PathBuf;

use anyhow::{Result, ensure};
use clap::{Parser, ValueEnum as _};

use crate::connection_holder;
use crate::results_table::Report;
use crate::scenario::{Bench, Scenario};
use crate::servers::{NO_CHECKPOINTS, Servers};
use crate::stack::{BaselineStack, Deskbell, Stack};

/// Benchmarks Deskbell against temporary PostgreSQL and RabbitMQ servers on loopback ports.
#[derive(Debug, Clone, Parser)]
pub struct Options {
    /// Scenarios to run, separated by commas. Defaults to all.
    #[arg(long, value_enum, value_delimiter = ',')]
    pub only: Vec<Scenario>,
    /// Runs per scenario for each stack. The stacks alternate.
    #[arg(long, default_value_t = 3)]
    pub runs: usize,
    /// Duration of each timed run, excluding warm-up.
    #[arg(long, default_value_t = 5)]
    pub seconds: u64,
    /// Number of connections writing concurrently.
    #[arg(long, default_value_t = 64)]
    pub connections: usize,
    /// Messages per second when measuring POST-to-SMS latency.
    #[arg(long, default_value_t = 50)]
    pub rate: u64,
    /// Number of messages per row when measuring incoming texts.
    #[arg(long, default_value_t = 100)]
    pub texts: usize,
    /// Number of texts queued when the notifier starts.
    #[arg(long, default_value_t = 10_000)]
    pub drain: u64,
    /// Number of messages in the small and large databases.
    #[arg(long, value_delimiter = ',', default_values_t = [1_800, 1_000_000])]
    pub sizes: Vec<u64>,
    /// Number of idle widget connections. Each needs a file descriptor at both ends (`ulimit -n`).
    #[arg(long, default_value_t = 10_000)]
    pub windows: u64,
    /// Number of widgets that receive each broadcast.
    #[arg(long, default_value_t = 1_000)]
    pub audience: usize,
    /// Duration of the soak test.
    #[arg(long, default_value_t = 30)]
    pub soak_minutes: u32,
    /// Skips the Node.js baseline.
    #[arg(long)]
    pub no_baseline: bool,
    /// Compares with another build of Deskbell instead of the Node.js baseline. Names the directory of its binaries.
    #[arg(long, value_name = "DIRECTORY")]
    pub against: Option<PathBuf>,
    /// Directory containing the baseline, with its dependencies installed.
    #[arg(long, default_value = "bench/baseline")]
    pub baseline: PathBuf,
    /// Runs as the child process that holds idle connections.
    #[arg(long, hide = true)]
    pub hold_windows: bool,
}

pub async fn run(options: Options) -> Result<()> {
    if options.hold_windows {
        return connection_holder::run_child().await;
    }
    let mut stacks = vec![Stack::Deskbell(Deskbell::locate())];
    if let Some(folder) = &options.against {
        stacks.push(Stack::Deskbell(Deskbell::other_build(folder)?));
    } else if !options.no_baseline {
        stacks.push(Stack::Baseline(BaselineStack::new(options.baseline.clone())));
    }
    let scenarios = if options.only.is_empty() { Scenario::value_variants() } else { &options.only }.to_vec();

    eprintln!("starting PostgreSQL and RabbitMQ");
    let bench = Bench { servers: Servers::start(NO_CHECKPOINTS)?, options };
    let mut report = Report::new(bench.options.against.is_none());
    let mut failed = Vec::new();
    for scenario in scenarios {
        // A full run takes over an hour, so one failure mustn't cost the other scenarios' results.
        if let Err(error) = measure(scenario, &bench, &stacks, &mut report).await {
            eprintln!("{scenario:?} failed: {error:#}");
            failed.push(scenario);
        }
    }

    write!(std::io::stdout(), "{report}")?;
    ensure!(failed.is_empty(), "these scenarios failed: {failed:?}");
    Ok(())
}

async fn measure(scenario: Scenario, bench: &Bench, stacks: &[Stack], report: &mut Report) -> Result<()> {
    for round in 1..=scenario.runs(bench) {
        for stack in stacks.iter().filter(|stack| scenario.applies_to(stack)) {
            let samples = scenario.run(bench, stack).await?;
            eprintln!("{scenario:?} {round} {}: {}", stack.name(), report.add(stack, &samples));
        }
    }
    Ok(())
}
