mod ack_latency;
mod broadcast;
mod cold_start;
mod idle_memory;
mod idle_widgets;
mod ingest;
mod message_latency;
mod pagination;
mod queue_drain;
mod reports;
mod sms_latency;
mod uploads;
mod websockets;

use anyhow::Result;
use clap::ValueEnum;

use crate::metrics::Metric;
use crate::runner::Options;
use crate::servers::Servers;
use crate::stack::Stack;

pub type Sample = (&'static Metric, f64);

#[derive(Debug)]
pub struct Bench {
    pub servers: Servers,
    pub options: Options,
}

/// A benchmark workload.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Scenario {
    /// Maximum message throughput.
    Ingest,
    /// Acknowledgment latency on one connection.
    Acknowledge,
    /// Latency from the customer's POST to the SMS.
    Sms,
    /// POST-to-SMS latency under light and heavy upload load.
    Photos,
    /// Throughput when sending a backlog of texts.
    Drain,
    /// Idle memory use.
    Idle,
    /// WebSocket memory and echo latency, compared with actix-ws.
    Sockets,
    /// Memory use and connection rate with many idle widgets.
    Windows,
    /// Latency of one message to many widgets.
    Broadcast,
    /// Latency from one widget to another.
    Across,
    /// Time from cold start to first response.
    Start,
    /// Pagination latency in a small and a large database.
    Pages,
    /// Report latency with a year of chats.
    Numbers,
}

impl Scenario {
    /// In report order.
    pub const ALL: [Self; 13] = [
        Self::Ingest,
        Self::Acknowledge,
        Self::Sms,
        Self::Photos,
        Self::Drain,
        Self::Idle,
        Self::Sockets,
        Self::Windows,
        Self::Broadcast,
        Self::Across,
        Self::Start,
        Self::Pages,
        Self::Numbers,
    ];

    /// Runs per stack.
    pub const fn runs(self, bench: &Bench) -> usize {
        match self {
            // These fill their databases once, and repeat their reads themselves.
            Self::Pages | Self::Numbers => 1,
            _ => bench.options.runs,
        }
    }

    pub const fn applies_to(self, stack: &Stack) -> bool {
        stack.is_deskbell() || !matches!(self, Self::Photos | Self::Sockets | Self::Pages | Self::Numbers)
    }

    pub async fn run(self, bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
        match self {
            Self::Ingest => ingest::run(bench, stack).await,
            Self::Acknowledge => ack_latency::run(bench, stack).await,
            Self::Sms => sms_latency::run(bench, stack).await,
            Self::Photos => uploads::run(bench, stack).await,
            Self::Drain => queue_drain::run(bench, stack).await,
            Self::Idle => idle_memory::run(bench, stack).await,
            Self::Sockets => websockets::run(bench).await,
            Self::Windows => idle_widgets::run(bench, stack).await,
            Self::Broadcast => broadcast::run(bench, stack).await,
            Self::Across => message_latency::run(bench, stack).await,
            Self::Start => cold_start::run(bench, stack).await,
            Self::Pages => pagination::run(bench, stack).await,
            Self::Numbers => reports::run(bench, stack).await,
        }
    }
}
