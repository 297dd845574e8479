//! Latency from a customer's POST to the SMS request, against a Twilio stub that responds immediately.

use std::cell::RefCell;
use std::collections::HashMap;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use anyhow::Result;
use tokio::time::timeout;

use super::{Bench, Sample};
use crate::latency_stats::Latencies;
use crate::load_generator::{RequestFactory, open_loop};
use crate::metrics;
use crate::stack::{Service, Stack};
use crate::twilio_stub::SmsSink;

const WARMUP_MESSAGES: u64 = 60;
const WARMUP_RATE: u64 = 20;
/// How long to wait for an SMS after the last message.
const GRACE_PERIOD: Duration = Duration::from_secs(20);

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    let mut sink = SmsSink::listen().await?;
    let server = stack.chat(&sandbox).start().await?;
    let notifier = stack.notifier(&sandbox, sink.address).start().await?;

    let count = bench.options.rate * bench.options.seconds;
    let latencies = measure_after_warmup(bench, &mut sink, server.address, stack).await?;
    warn_if_missing(&latencies, count, &notifier);
    notifier.stop();
    server.stop();
    let missing = count - u64::try_from(latencies.count())?;
    Ok(vec![
        (&metrics::SMS_P50, latencies.quantile_ms(0.50)),
        (&metrics::SMS_P99, latencies.quantile_ms(0.99)),
        (&metrics::SMS_MISSING, f64::from(u32::try_from(missing)?)),
    ])
}

pub(super) async fn measure_after_warmup(
    bench: &Bench,
    sink: &mut SmsSink,
    server: SocketAddr,
    stack: &Stack,
) -> Result<Latencies> {
    let request = stack.request(server);
    let rate = bench.options.rate;
    measure(sink, server, &request, 0..WARMUP_MESSAGES, WARMUP_RATE).await?;
    measure(sink, server, &request, WARMUP_MESSAGES..WARMUP_MESSAGES + rate * bench.options.seconds, rate)
        .await
}

pub(super) async fn measure(
    sink: &mut SmsSink,
    server: SocketAddr,
    request: &RequestFactory,
    numbers: std::ops::Range<u64>,
    rate: u64,
) -> Result<Latencies> {
    let count = usize::try_from(numbers.end - numbers.start)?;
    let due: RefCell<HashMap<u64, Instant>> = RefCell::default();
    let mut latencies = Latencies::default();

    let send = open_loop(server, request.clone(), numbers, rate, |number, at| {
        due.borrow_mut().insert(number, at);
    });
    let collect = async {
        while latencies.count() < count {
            let Some(arrival) = sink.arrivals.recv().await else { break };
            let due = arrival.number().and_then(|number| due.borrow_mut().remove(&number));
            if let Some(due) = due {
                latencies.record(arrival.at.saturating_duration_since(due));
            }
        }
    };

    let limit = Duration::from_secs(count as u64 / rate) + GRACE_PERIOD;
    let (sent, _late) = tokio::join!(send, timeout(limit, collect));
    sent?;
    Ok(latencies)
}

fn warn_if_missing(latencies: &Latencies, count: u64, notifier: &Service) {
    if (latencies.count() as u64) < count {
        eprintln!("{} of {count} texts arrived; notifier log:\n{}", latencies.count(), notifier.log());
    }
}
