//! Stores customers' messages with their events in one transaction and acknowledges them after COMMIT.
//!
//! Concurrent requests share transactions. The writer waits for one command, takes whatever else has queued up, and
//! commits all of it at once: throughput grows with load, and a lone message is not delayed.

mod command;
mod plan;
mod writer;

pub use command::{AppendMessage, IngestError, IngestedMessage, StartConversation, Visitor};
pub use writer::{IngestLimits, IngestWriter};

pub(crate) use command::Outcome;
pub(crate) use plan::{Append, AppendPlan, ConversationState, plan_appends};
pub(crate) use writer::{Batch, CommittedBatch};
