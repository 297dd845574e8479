//! Benchmark metrics, with their units and targets.

#[derive(Debug, PartialEq)]
pub struct Metric {
    pub name: &'static str,
    pub unit: &'static str,
    pub target: Target,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Target {
    None,
    /// Relative to the baseline.
    RatioAtLeast(f64),
    /// Relative to the baseline.
    RatioAtMost(f64),
    /// An absolute limit.
    AtMost(f64),
}

const fn metric(name: &'static str, unit: &'static str, target: Target) -> Metric {
    Metric { name, unit, target }
}

pub static INGEST_RATE: Metric =
    metric("messages stored, each with an event", "1/s", Target::RatioAtLeast(3.0));
pub static INGEST_CPU: Metric = metric("server CPU per message", "µs", Target::RatioAtMost(0.2));
pub static INGEST_DATABASE_CPU: Metric = metric("PostgreSQL CPU per message", "µs", Target::None);
pub static INGEST_P50: Metric = metric("acknowledgment under load, p50", "ms", Target::None);
pub static INGEST_P99: Metric = metric("acknowledgment under load, p99", "ms", Target::None);
pub static INGEST_MEMORY: Metric = metric("server memory after load", "MB", Target::None);
pub static ACK_P50: Metric = metric("acknowledgment on one connection, p50", "ms", Target::RatioAtMost(0.5));
pub static ACK_P99: Metric = metric("acknowledgment on one connection, p99", "ms", Target::None);
pub static SMS_P50: Metric = metric("POST to SMS, p50", "ms", Target::RatioAtMost(0.75));
pub static SMS_P99: Metric = metric("POST to SMS, p99", "ms", Target::None);
pub static SMS_MISSING: Metric = metric("missing texts", "", Target::AtMost(0.0));
pub static PHOTO_P50_RATIO: Metric =
    metric("POST to SMS, one photo/s vs. none, p50", "×", Target::AtMost(1.1));
pub static PHOTO_P99_RATIO: Metric = metric("POST to SMS, one photo/s vs. none, p99", "×", Target::None);
pub static FLOOD_P99: Metric = metric("POST to SMS under upload load, p99", "ms", Target::AtMost(1_000.0));
pub static FLOOD_RATE: Metric = metric("uploads handled under load", "1/min", Target::None);
pub static FLOOD_MEMORY: Metric =
    metric("peak chat-api memory under upload load, excluding decoder", "MB", Target::AtMost(256.0 - 140.0));
pub static DRAIN_RATE: Metric =
    metric("SMS backlog throughput, 10 in flight", "1/s", Target::RatioAtLeast(5.0));
pub static IDLE_MEMORY: Metric = metric("idle memory, chat-api + sms-notifier", "MB", Target::AtMost(35.0));
pub static IDLE_PSS: Metric = metric("idle memory, shared pages counted once", "MB", Target::None);
pub static SOCKET_MEMORY: Metric = metric("memory per idle WebSocket, 10,000 open", "KiB", Target::None);
pub static SOCKET_MEMORY_RATIO: Metric = metric("WebSocket memory vs. actix-ws", "×", Target::AtMost(0.333));
pub static ECHO_P50: Metric = metric("WebSocket echo, p50", "µs", Target::None);
pub static ECHO_P50_RATIO: Metric = metric("WebSocket echo vs. actix-ws, p50", "×", Target::AtMost(1.1));
pub static ECHO_P99_RATIO: Metric = metric("WebSocket echo vs. actix-ws, p99", "×", Target::AtMost(1.1));
pub static WIDGET_MEMORY: Metric = metric("memory per idle widget, 10,000 open", "KiB", Target::AtMost(5.0));
pub static WIDGET_CONNECT_RATE: Metric =
    metric("widget connections opened, 64 at a time", "1/s", Target::None);
pub static BROADCAST: Metric = metric("broadcast to 1,000 widgets, p50", "ms", Target::RatioAtMost(0.55));
pub static BROADCAST_EVENT: Metric =
    metric("urgent broadcast to 1,000 widgets, p50", "ms", Target::RatioAtMost(0.55));
pub static BROADCAST_CPU: Metric = metric("server CPU per broadcast", "ms", Target::None);
pub static MESSAGE_LATENCY_P50: Metric =
    metric("urgent message between widgets, p50", "ms", Target::AtMost(0.6));
pub static MESSAGE_LATENCY_P99: Metric = metric("urgent message between widgets, p99", "ms", Target::None);
pub static MESSAGE_LATENCY_NO_FSYNC: Metric =
    metric("urgent message between widgets, fsync off, p50", "ms", Target::None);
pub static COLD_START: Metric = metric("cold start to first response", "ms", Target::AtMost(80.0));
pub static HISTORY_FIRST: Metric = metric("history, first page, large vs. small", "×", Target::AtMost(1.3));
pub static HISTORY_LAST: Metric = metric("history, last page, large vs. small", "×", Target::AtMost(1.3));
pub static INBOX_FIRST: Metric = metric("inbox, first page, large vs. small", "×", Target::AtMost(1.3));
pub static INBOX_WAITING: Metric = metric("inbox, waiting chats, large vs. small", "×", Target::AtMost(1.3));
pub static INBOX_COUNTS: Metric = metric("inbox, active chat counts, large vs. small", "×", Target::None);
pub static INBOX_DEEP: Metric = metric("inbox, middle page, large vs. small", "×", Target::AtMost(1.3));
pub static HISTORY_MS: Metric = metric("history, last page, large database", "ms", Target::None);
pub static INBOX_MS: Metric = metric("inbox, first page, large database", "ms", Target::None);
pub static WRITES_RATIO: Metric = metric("messages stored, large vs. small", "×", Target::None);
pub static MONTH_POSTGRES: Metric = metric("30-day report, PostgreSQL", "ms", Target::AtMost(250.0));
pub static YEAR_POSTGRES: Metric = metric("one-year report, PostgreSQL", "ms", Target::AtMost(1_500.0));
pub static MONTH_SQLITE: Metric = metric("30-day report, SQLite", "ms", Target::AtMost(200.0));
pub static YEAR_SQLITE: Metric = metric("one-year report, SQLite", "ms", Target::AtMost(1_500.0));
