//! Benchmark metrics, with their units and targets.

#[derive(Debug, PartialEq)]
pub struct Figure {
    pub name: &'static str,
    pub unit: &'static str,
    pub bar: Bar,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Bar {
    None,
    /// Relative to the baseline.
    TimesAtLeast(f64),
    /// Relative to the baseline.
    TimesAtMost(f64),
    /// An absolute limit.
    AtMost(f64),
}

const fn figure(name: &'static str, unit: &'static str, bar: Bar) -> Figure {
    Figure { name, unit, bar }
}

pub static INGEST_RATE: Figure = figure("messages stored, each with an event", "1/s", Bar::TimesAtLeast(3.0));
pub static INGEST_CPU: Figure = figure("server CPU per message", "µs", Bar::TimesAtMost(0.2));
pub static INGEST_DATABASE_CPU: Figure = figure("PostgreSQL CPU per message", "µs", Bar::None);
pub static INGEST_P50: Figure = figure("acknowledgment under load, p50", "ms", Bar::None);
pub static INGEST_P99: Figure = figure("acknowledgment under load, p99", "ms", Bar::None);
pub static INGEST_MEMORY: Figure = figure("server memory after load", "MB", Bar::None);
pub static LONE_P50: Figure = figure("acknowledgment on one connection, p50", "ms", Bar::TimesAtMost(0.5));
pub static LONE_P99: Figure = figure("acknowledgment on one connection, p99", "ms", Bar::None);
pub static SMS_P50: Figure = figure("POST to SMS, p50", "ms", Bar::TimesAtMost(0.75));
pub static SMS_P99: Figure = figure("POST to SMS, p99", "ms", Bar::None);
pub static SMS_MISSING: Figure = figure("missing texts", "", Bar::AtMost(0.0));
pub static PHOTO_P50_RATIO: Figure = figure("POST to SMS, one photo/s vs. none, p50", "×", Bar::AtMost(1.1));
pub static PHOTO_P99_RATIO: Figure = figure("POST to SMS, one photo/s vs. none, p99", "×", Bar::None);
pub static FLOOD_P99: Figure = figure("POST to SMS under upload load, p99", "ms", Bar::AtMost(1_000.0));
pub static FLOOD_RATE: Figure = figure("uploads handled under load", "1/min", Bar::None);
pub static FLOOD_MEMORY: Figure =
    figure("peak chat-api memory under upload load, excluding decoder", "MB", Bar::AtMost(256.0 - 140.0));
pub static DRAIN_RATE: Figure = figure("SMS backlog throughput, 10 in flight", "1/s", Bar::TimesAtLeast(5.0));
pub static IDLE_MEMORY: Figure = figure("idle memory, chat-api + sms-notifier", "MB", Bar::AtMost(35.0));
pub static IDLE_SHARE: Figure = figure("idle memory, shared pages counted once", "MB", Bar::None);
pub static SOCKET_MEMORY: Figure = figure("memory per idle WebSocket, 10,000 open", "KiB", Bar::None);
pub static SOCKET_MEMORY_RATIO: Figure = figure("WebSocket memory vs. actix-ws", "×", Bar::AtMost(0.333));
pub static ECHO_P50: Figure = figure("WebSocket echo, p50", "µs", Bar::None);
pub static ECHO_P50_RATIO: Figure = figure("WebSocket echo vs. actix-ws, p50", "×", Bar::AtMost(1.1));
pub static ECHO_P99_RATIO: Figure = figure("WebSocket echo vs. actix-ws, p99", "×", Bar::AtMost(1.1));
pub static WINDOW_MEMORY: Figure = figure("memory per idle widget, 10,000 open", "KiB", Bar::AtMost(5.0));
pub static WINDOW_RATE: Figure = figure("widget connections opened, 64 at a time", "1/s", Bar::None);
pub static BROADCAST: Figure = figure("broadcast to 1,000 widgets, p50", "ms", Bar::TimesAtMost(0.55));
pub static BROADCAST_EVENT: Figure =
    figure("urgent broadcast to 1,000 widgets, p50", "ms", Bar::TimesAtMost(0.55));
pub static BROADCAST_CPU: Figure = figure("server CPU per broadcast", "ms", Bar::None);
pub static ACROSS_P50: Figure = figure("urgent message between widgets, p50", "ms", Bar::AtMost(0.6));
pub static ACROSS_P99: Figure = figure("urgent message between widgets, p99", "ms", Bar::None);
pub static ACROSS_UNFLUSHED: Figure =
    figure("urgent message between widgets, fsync off, p50", "ms", Bar::None);
pub static START: Figure = figure("cold start to first response", "ms", Bar::AtMost(80.0));
pub static HISTORY_FIRST: Figure = figure("history, first page, large vs. small", "×", Bar::AtMost(1.3));
pub static HISTORY_LAST: Figure = figure("history, last page, large vs. small", "×", Bar::AtMost(1.3));
pub static INBOX_FIRST: Figure = figure("inbox, first page, large vs. small", "×", Bar::AtMost(1.3));
pub static INBOX_WAITING: Figure = figure("inbox, waiting chats, large vs. small", "×", Bar::AtMost(1.3));
pub static INBOX_COUNTS: Figure = figure("inbox, active chat counts, large vs. small", "×", Bar::None);
pub static INBOX_DEEP: Figure = figure("inbox, middle page, large vs. small", "×", Bar::AtMost(1.3));
pub static HISTORY_MS: Figure = figure("history, last page, large database", "ms", Bar::None);
pub static INBOX_MS: Figure = figure("inbox, first page, large database", "ms", Bar::None);
pub static WRITES_RATIO: Figure = figure("messages stored, large vs. small", "×", Bar::None);
pub static MONTH_POSTGRES: Figure = figure("30-day report, PostgreSQL", "ms", Bar::AtMost(200.0));
pub static YEAR_POSTGRES: Figure = figure("one-year report, PostgreSQL", "ms", Bar::AtMost(1_500.0));
pub static MONTH_SQLITE: Figure = figure("30-day report, SQLite", "ms", Bar::AtMost(200.0));
pub static YEAR_SQLITE: Figure = figure("one-year report, SQLite", "ms", Bar::AtMost(1_500.0));
