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
    AtLeast(f64),
    AtMost(f64),
}

const fn metric(name: &'static str, unit: &'static str, target: Target) -> Metric {
    Metric { name, unit, target }
}

/// The same metric for each of [`Deployment::ALL`](crate::stack::Deployment::ALL).
macro_rules! per_database {
    ($name:literal, $unit:literal, $target:expr) => {
        [
            metric(concat!($name, ", PostgreSQL"), $unit, $target),
            metric(concat!($name, ", SQLite"), $unit, $target),
        ]
    };
}

#[derive(Debug)]
pub struct PageLoad {
    pub time: Metric,
    pub round_trips: Metric,
}

macro_rules! page_load {
    ($name:literal, $target_ms:literal) => {
        PageLoad {
            time: metric($name, "ms", Target::AtMost($target_ms)),
            round_trips: metric($name, "round trips", Target::None),
        }
    };
}

#[derive(Debug)]
pub struct TextLatency {
    pub p50: Metric,
    pub p99: Metric,
    /// The p50 relative to [`WEB_CHAT_P50`].
    pub ratio: Metric,
}

macro_rules! text_latency {
    ($name:literal) => {
        TextLatency {
            p50: metric(concat!($name, ", p50"), "ms", Target::None),
            p99: metric(concat!($name, ", p99"), "ms", Target::None),
            ratio: metric(concat!($name, " vs. POST to SMS, p50"), "×", Target::AtMost(3.0)),
        }
    };
}

pub static WIDGET_LOAD: PageLoad = page_load!("Chat button to a usable field", 600.0);
pub static SMS_LINK_LOAD: PageLoad = page_load!("SMS link to the customer's message", 400.0);
pub static PANEL_FIRST_LOAD: PageLoad = page_load!("Admin panel to the chat list, first visit", 1_500.0);
pub static PANEL_NEXT_LOAD: PageLoad = page_load!("Admin panel to the chat list, next visit", 300.0);

pub static INGEST_RATE: Metric = metric("New chats stored, 64 connections", "1/s", Target::RatioAtLeast(4.0));
pub static INGEST_CPU: Metric = metric("Server CPU per new chat", "µs", Target::None);
pub static INGEST_DATABASE_CPU: Metric = metric("PostgreSQL CPU per new chat", "µs", Target::None);
pub static INGEST_P99: Metric = metric("Acknowledgment under load, p99", "ms", Target::None);
pub static INGEST_MEMORY: Metric = metric("Server memory after load", "MB", Target::None);
pub static ACK_P50: Metric = metric("Acknowledgment on one connection, p50", "ms", Target::None);
pub static ACK_P99: Metric = metric("Acknowledgment on one connection, p99", "ms", Target::None);
pub static SMS_P50: Metric = metric("POST to SMS, p50", "ms", Target::RatioAtMost(0.9));
pub static SMS_P99: Metric = metric("POST to SMS, p99", "ms", Target::None);
pub static SMS_MISSING: Metric = metric("Missing texts", "", Target::AtMost(0.0));
pub static DRAIN_RATE: Metric = metric("SMS backlog throughput", "1/s", Target::RatioAtLeast(4.0));
pub static MESSAGE_LATENCY: Metric =
    metric("Message between two widgets, p50", "ms", Target::RatioAtMost(1.0));
pub static URGENT_MESSAGE_LATENCY: Metric =
    metric("First urgent message between two widgets, p50", "ms", Target::RatioAtMost(1.3));
pub static BROADCAST: Metric = metric("Broadcast to 1,000 widgets, p50", "ms", Target::None);
pub static IDLE_MEMORY: Metric =
    metric("Idle memory, chat-api and sms-notifier", "MB", Target::RatioAtMost(0.25));
pub static IDLE_PSS: Metric = metric("Idle memory, shared pages counted once", "MB", Target::None);
pub static WIDGET_MEMORY: Metric = metric("Memory per idle widget, 10,000 open", "KiB", Target::AtMost(5.0));
pub static WIDGET_CONNECT_RATE: Metric =
    metric("Widget connections opened, 64 at a time", "1/s", Target::None);
pub static COLD_START: Metric = metric("Cold start to first response", "ms", Target::AtMost(80.0));

pub static WEB_CHAT_P50: Metric = metric("POST to SMS, one at a time, p50", "ms", Target::None);
pub static WEB_CHAT_P99: Metric = metric("POST to SMS, one at a time, p99", "ms", Target::None);
pub static STAFF_TEXT_TO_WIDGET: TextLatency = text_latency!("Staff text to the widget");
pub static CUSTOMER_TEXT_TO_SMS: TextLatency = text_latency!("Customer's first text to SMS");
pub static STAFF_TEXT_TO_QUESTION: TextLatency = text_latency!("Staff text to its question");
pub static IDLE_STATEMENTS: Metric = metric("Idle PostgreSQL statements", "1/min", Target::AtMost(2_500.0));

pub static SOCKET_MEMORY: Metric = metric("Memory per idle WebSocket, 10,000 open", "KiB", Target::None);
pub static SOCKET_MEMORY_RATIO: Metric = metric("WebSocket memory vs. actix-ws", "×", Target::AtMost(0.333));
pub static ECHO_P50: Metric = metric("WebSocket echo, p50", "µs", Target::None);
pub static ECHO_P50_RATIO: Metric = metric("WebSocket echo vs. actix-ws, p50", "×", Target::AtMost(1.1));
pub static ECHO_P99_RATIO: Metric = metric("WebSocket echo vs. actix-ws, p99", "×", Target::None);

pub static PHOTO_P50_RATIO: Metric =
    metric("POST to SMS, one photo/s vs. none, p50", "×", Target::AtMost(1.1));
pub static PHOTO_P99_RATIO: Metric = metric("POST to SMS, one photo/s vs. none, p99", "×", Target::None);
pub static FLOOD_P99: Metric = metric("POST to SMS under upload load, p99", "ms", Target::AtMost(1_000.0));
pub static FLOOD_RATE: Metric = metric("Uploads handled under load", "1/min", Target::None);
pub static FLOOD_MEMORY: Metric =
    metric("Peak chat-api memory under upload load", "MB", Target::AtMost(256.0 - 140.0));

pub static SQLITE_IDLE_MEMORY: Metric = metric("One process: idle memory", "MB", Target::None);
pub static SQLITE_IDLE_CPU: Metric = metric("One process: idle CPU", "% of a core", Target::AtMost(0.3));
pub static SQLITE_SMS: Metric = metric("One process: POST to SMS, p50", "ms", Target::None);
pub static SQLITE_INGEST: Metric =
    metric("One process: new chats stored, 16 connections", "1/s", Target::None);
pub static SQLITE_INGEST_TEXTS: Metric = metric("One process: texts sent meanwhile", "1/s", Target::None);
pub static SQLITE_INGEST_CPU: Metric = metric("One process: CPU per chat", "µs", Target::None);
pub static FLOOD_START: Metric = metric("Flood: new chats stored in the first period", "1/s", Target::None);
pub static FLOOD_END: Metric = metric("Flood: new chats stored in the sixth period", "1/s", Target::None);

pub static ONE_NOTIFIER: Metric = metric("Backlog at 200 ms per text, 1 notifier", "1/s", Target::None);
pub static TWO_NOTIFIERS: Metric = metric("Backlog at 200 ms per text, 2 notifiers", "1/s", Target::None);
pub static FOUR_NOTIFIERS: Metric = metric("Backlog at 200 ms per text, 4 notifiers", "1/s", Target::None);
pub static NOTIFIER_SPEEDUP: Metric = metric("4 notifiers vs. 1", "×", Target::AtLeast(3.0));
pub static DUPLICATES: Metric = metric("Duplicate texts", "", Target::AtMost(0.0));

pub static HISTORY_GROWTH: [Metric; 2] =
    per_database!("Chat history, large vs. small", "×", Target::AtMost(1.3));
pub static INBOX_GROWTH: [Metric; 2] =
    per_database!("Inbox lists, large vs. small", "×", Target::AtMost(1.3));
pub static COUNT_GROWTH: [Metric; 2] =
    per_database!("Waiting count, large vs. small", "×", Target::AtMost(1.3));
pub static SEARCH: [Metric; 2] = per_database!("Slowest search, large database", "ms", Target::AtMost(150.0));
pub static MONTH_REPORT: [Metric; 2] = per_database!("30-day report", "ms", Target::AtMost(250.0));
pub static YEAR_REPORT: [Metric; 2] = per_database!("One-year report", "ms", Target::AtMost(1_500.0));
pub static FULL_IDLE_CPU: [Metric; 2] =
    per_database!("Idle CPU with a year of chats", "% of a core", Target::None);

pub static SOAK_MEMORY: [Metric; 2] = per_database!("Soak test: memory growth", "×", Target::AtMost(1.1));
pub static SOAK_CONNECTIONS: [Metric; 2] =
    per_database!("Soak test: connection growth", "×", Target::AtMost(1.1));
pub static SOAK_CPU: [Metric; 2] = per_database!("Soak test: CPU growth", "×", Target::AtMost(1.3));
pub static SOAK_WAL: [Metric; 2] = per_database!("Soak test: WAL growth", "×", Target::None);
