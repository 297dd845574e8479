//! Every measured figure, with its unit and target.

#[derive(Debug, PartialEq)]
pub struct Figure {
    pub name: &'static str,
    pub unit: &'static str,
    pub bar: Bar,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Bar {
    None,
    /// Relative to the other stack.
    TimesAtLeast(f64),
    /// Relative to the other stack.
    TimesAtMost(f64),
    /// An absolute limit.
    AtMost(f64),
}

const fn figure(name: &'static str, unit: &'static str, bar: Bar) -> Figure {
    Figure { name, unit, bar }
}

pub static INGEST_RATE: Figure = figure("durable messages, an event each", "1/s", Bar::TimesAtLeast(3.0));
pub static INGEST_CPU: Figure = figure("server CPU per message", "µs", Bar::TimesAtMost(0.2));
pub static INGEST_DATABASE_CPU: Figure = figure("PostgreSQL CPU per message", "µs", Bar::None);
pub static INGEST_P50: Figure = figure("acknowledgement under that load, p50", "ms", Bar::None);
pub static INGEST_P99: Figure = figure("acknowledgement under that load, p99", "ms", Bar::None);
pub static INGEST_MEMORY: Figure = figure("server memory right after that load", "MB", Bar::None);
pub static LONE_P50: Figure = figure("acknowledgement at one connection, p50", "ms", Bar::TimesAtMost(0.5));
pub static LONE_P99: Figure = figure("acknowledgement at one connection, p99", "ms", Bar::None);
pub static SMS_P50: Figure = figure("POST to SMS, p50", "ms", Bar::TimesAtMost(0.75));
pub static SMS_P99: Figure = figure("POST to SMS, p99", "ms", Bar::None);
pub static SMS_MISSING: Figure = figure("SMS that did not come", "", Bar::AtMost(0.0));
pub static PHOTO_P50_RATIO: Figure =
    figure("POST to SMS, with a photo a second : without", "×", Bar::AtMost(1.1));
pub static PHOTO_P99_RATIO: Figure = figure("the same, p99", "×", Bar::None);
pub static FLOOD_P99: Figure = figure("POST to SMS in a flood of files, p99", "ms", Bar::AtMost(1_000.0));
pub static FLOOD_RATE: Figure = figure("files answered in that flood", "1/min", Bar::None);
pub static FLOOD_MEMORY: Figure =
    figure("peak memory of chat-api in it, without its decoder", "MB", Bar::AtMost(256.0 - 140.0));
pub static DRAIN_RATE: Figure = figure("SMS drained, 10 in flight", "1/s", Bar::TimesAtLeast(5.0));
pub static IDLE_MEMORY: Figure = figure("idle memory, chat-api + sms-notifier", "MB", Bar::AtMost(35.0));
pub static IDLE_SHARE: Figure = figure("the same, shared pages counted once", "MB", Bar::None);
pub static SOCKET_MEMORY: Figure = figure("memory of an idle WebSocket, of 10,000", "KiB", Bar::None);
pub static SOCKET_MEMORY_RATIO: Figure = figure("the same, Deskbell : actix-ws", "×", Bar::AtMost(0.333));
pub static ECHO_P50: Figure = figure("a text and its echo, p50", "µs", Bar::None);
pub static ECHO_P50_RATIO: Figure = figure("the same, Deskbell : actix-ws", "×", Bar::AtMost(1.1));
pub static ECHO_P99_RATIO: Figure = figure("its p99, Deskbell : actix-ws", "×", Bar::AtMost(1.1));
pub static WINDOW_MEMORY: Figure = figure("memory of an idle window, of 10,000", "KiB", Bar::AtMost(5.0));
pub static WINDOW_RATE: Figure = figure("windows opened, 64 at a time", "1/s", Bar::None);
pub static BROADCAST: Figure =
    figure("message to the last of 1,000 windows, p50", "ms", Bar::TimesAtMost(0.55));
pub static BROADCAST_EVENT: Figure =
    figure("the same, an urgent one with an event", "ms", Bar::TimesAtMost(0.55));
pub static BROADCAST_CPU: Figure = figure("server CPU for one such message", "ms", Bar::None);
pub static ACROSS_P50: Figure = figure("window to window, with an event, p50", "ms", Bar::AtMost(0.6));
pub static ACROSS_P99: Figure = figure("window to window, with an event, p99", "ms", Bar::None);
pub static ACROSS_UNFLUSHED: Figure = figure("the same p50, PostgreSQL not flushing", "ms", Bar::None);
pub static START: Figure = figure("cold start to first answer", "ms", Bar::AtMost(80.0));
pub static HISTORY_FIRST: Figure = figure("history, first page, large : small", "×", Bar::AtMost(1.3));
pub static HISTORY_LAST: Figure = figure("history, last page, large : small", "×", Bar::AtMost(1.3));
pub static INBOX_FIRST: Figure = figure("inbox, first page, large : small", "×", Bar::AtMost(1.3));
pub static INBOX_WAITING: Figure = figure("inbox, waiting chats, large : small", "×", Bar::AtMost(1.3));
pub static INBOX_COUNTS: Figure =
    figure("inbox, counts of chats that are not closed, large : small", "×", Bar::None);
pub static INBOX_DEEP: Figure = figure("inbox, half-way down, large : small", "×", Bar::AtMost(1.3));
pub static HISTORY_MS: Figure = figure("history, last page, large", "ms", Bar::None);
pub static INBOX_MS: Figure = figure("inbox, first page, large", "ms", Bar::None);
pub static WRITES_RATIO: Figure = figure("durable messages, large : small", "×", Bar::None);
pub static MONTH_POSTGRES: Figure = figure("Numbers of 30 days, PostgreSQL", "ms", Bar::AtMost(200.0));
pub static YEAR_POSTGRES: Figure = figure("Numbers of a year, PostgreSQL", "ms", Bar::AtMost(1_500.0));
pub static MONTH_SQLITE: Figure = figure("Numbers of 30 days, SQLite", "ms", Bar::AtMost(200.0));
pub static YEAR_SQLITE: Figure = figure("Numbers of a year, SQLite", "ms", Bar::AtMost(1_500.0));
