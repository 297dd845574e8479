//! Process setup shared by all Deskbell binaries: settings, logs, metrics, TLS and graceful shutdown.

pub mod connections;
pub mod disk_space;
pub mod exit;
pub mod metrics;
pub mod networks;
mod periodic;
mod process;
pub mod settings;
pub mod shutdown;
pub mod startup_retry;
mod tasks;
pub mod telemetry;
mod wakeup;

pub use periodic::{Job, Schedule, poll_delay};
pub use process::{main, reject_arguments};
pub use settings::{Settings, SettingsError};
pub use tasks::Tasks;
pub use tokio_util::sync::CancellationToken;
pub use wakeup::{Wakeup, WakeupSender};
