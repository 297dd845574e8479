mod ack_latency;
mod broadcast;
mod cold_start;
mod idle_memory;
mod idle_statements;
mod idle_widgets;
mod incoming_texts;
mod ingest;
mod message_latency;
mod one_process;
mod one_process_flood;
mod one_process_ingest;
mod page_loads;
mod pagination;
mod queue_drain;
mod reports;
mod sms_latency;
mod soak;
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

/// The benchmark workloads, in report order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Scenario {
    /// Page loads in Chromium on a slow network.
    Browser,
    /// Maximum message throughput.
    Ingest,
    /// Acknowledgment latency on one connection.
    Acknowledge,
    /// Latency from the customer's POST to the SMS.
    Sms,
    /// Latency of texts from staff and customers.
    Texts,
    /// Throughput when sending a backlog of texts.
    Drain,
    /// Latency from one widget to another.
    Across,
    /// Latency of one message to many widgets.
    Broadcast,
    /// Idle memory use.
    Idle,
    /// Database statements in an idle minute.
    Polling,
    /// Memory use and connection rate with many idle widgets.
    Windows,
    /// Time from cold start to first response.
    Start,
    /// WebSocket memory and echo latency, compared with actix-ws.
    Sockets,
    /// POST-to-SMS latency under light and heavy upload load.
    Photos,
    /// Idle cost and SMS latency of one process on SQLite.
    Sqlite,
    /// Maximum throughput of one process on SQLite, texts included.
    SqliteIngest,
    /// Throughput of one process on SQLite as a flood fills the backlog, with the default text limits.
    SqliteFlood,
    /// Backlog throughput with one, two, and four notifiers.
    Notifiers,
    /// Page latency in a small and a large database.
    Pages,
    /// Report latency and idle CPU use with a year of chats.
    Reports,
    /// Memory, connections, and WAL size during a long mixed load.
    Soak,
}

impl Scenario {
    /// Runs per stack.
    pub const fn runs(self, bench: &Bench) -> usize {
        match self {
            // These take minutes, and either repeat their measurements themselves or hardly vary.
            Self::Polling | Self::Notifiers | Self::Pages | Self::Reports | Self::Soak => 1,
            _ => bench.options.runs,
        }
    }

    pub const fn applies_to(self, stack: &Stack) -> bool {
        use Scenario::{
            Browser, Notifiers, Pages, Photos, Polling, Reports, Soak, Sockets, Sqlite, SqliteFlood,
            SqliteIngest, Texts,
        };
        match self {
            // This one runs its own echo server.
            Sockets => !stack.is_baseline(),
            Browser | Texts | Polling | Photos | Sqlite | SqliteIngest | SqliteFlood | Notifiers | Pages
            | Reports | Soak => stack.is_deskbell(),
            _ => true,
        }
    }

    pub async fn run(self, bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
        match self {
            Self::Browser => page_loads::run(bench, stack).await,
            Self::Ingest => ingest::run(bench, stack).await,
            Self::Acknowledge => ack_latency::run(bench, stack).await,
            Self::Sms => sms_latency::run(bench, stack).await,
            Self::Texts => incoming_texts::run(bench, stack).await,
            Self::Drain => queue_drain::run(bench, stack).await,
            Self::Across => message_latency::run(bench, stack).await,
            Self::Broadcast => broadcast::run(bench, stack).await,
            Self::Idle => idle_memory::run(bench, stack).await,
            Self::Polling => idle_statements::run(stack).await,
            Self::Windows => idle_widgets::run(bench, stack).await,
            Self::Start => cold_start::run(bench, stack).await,
            Self::Sockets => websockets::run(bench).await,
            Self::Photos => uploads::run(bench, stack).await,
            Self::Sqlite => one_process::run(bench, stack).await,
            Self::SqliteIngest => one_process_ingest::run(bench, stack).await,
            Self::SqliteFlood => one_process_flood::run(bench, stack).await,
            Self::Notifiers => queue_drain::run_scaled_out(bench, stack).await,
            Self::Pages => pagination::run(bench, stack).await,
            Self::Reports => reports::run(bench, stack).await,
            Self::Soak => soak::run(bench, stack).await,
        }
    }
}
