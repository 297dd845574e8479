mod acknowledge;
mod across;
mod broadcast;
mod drain;
mod idle;
mod ingest;
mod numbers;
mod pages;
mod photos;
mod sms;
mod sockets;
mod start;
mod windows;

use anyhow::Result;
use clap::ValueEnum;

use crate::figures::Figure;
use crate::runner::Options;
use crate::servers::Servers;
use crate::stack::Stack;

pub type Sample = (&'static Figure, f64);

#[derive(Debug)]
pub struct Bench {
    pub servers: Servers,
    pub options: Options,
}

/// A way to put a stack to work.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Scenario {
    /// Messages as fast as they are stored.
    Ingest,
    /// One message after the other.
    Acknowledge,
    /// From the customer's POST to the SMS.
    Sms,
    /// The same beside a photo a second, and beside a flood of them.
    Photos,
    /// A queue full of events.
    Drain,
    /// Memory with nothing to do.
    Idle,
    /// A WebSocket without a chat, beside one of a library.
    Sockets,
    /// Many idle chat windows.
    Windows,
    /// One message, many windows.
    Broadcast,
    /// From one chat window to another.
    Across,
    /// From nothing to the first answer.
    Start,
    /// Pages of a small and of a large database.
    Pages,
    /// The page Numbers, with a year of chats.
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
    pub const fn turns(self, bench: &Bench) -> usize {
        match self {
            // These fill their databases once, and repeat their reads themselves.
            Self::Pages | Self::Numbers => 1,
            _ => bench.options.runs,
        }
    }

    pub const fn applies_to(self, stack: &Stack) -> bool {
        stack.is_ours() || !matches!(self, Self::Photos | Self::Sockets | Self::Pages | Self::Numbers)
    }

    pub async fn run(self, bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
        match self {
            Self::Ingest => ingest::run(bench, stack).await,
            Self::Acknowledge => acknowledge::run(bench, stack).await,
            Self::Sms => sms::run(bench, stack).await,
            Self::Photos => photos::run(bench, stack).await,
            Self::Drain => drain::run(bench, stack).await,
            Self::Idle => idle::run(bench, stack).await,
            Self::Sockets => sockets::run(bench).await,
            Self::Windows => windows::run(bench, stack).await,
            Self::Broadcast => broadcast::run(bench, stack).await,
            Self::Across => across::run(bench, stack).await,
            Self::Start => start::run(bench, stack).await,
            Self::Pages => pages::run(bench, stack).await,
            Self::Numbers => numbers::run(bench, stack).await,
        }
    }
}
