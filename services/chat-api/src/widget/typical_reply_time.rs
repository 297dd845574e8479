//! The typical time to first reply, as shown to customers.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_store::model::widget_state::FirstReply;
use deskbell_store::{Store, StoreResult};
use tokio::sync::Mutex;

const LOOKBACK: Duration = Duration::from_secs(30 * 86_400);
const MAX_SAMPLES: u16 = 50;
const MIN_SAMPLES: usize = 3;
const CACHE_TTL: Duration = Duration::from_secs(30);

/// Caches the median for `CACHE_TTL`.
#[derive(Debug, Default)]
pub(crate) struct ReplyTimeCache(Mutex<Option<(Timestamp, Option<Duration>)>>);

impl ReplyTimeCache {
    /// Returns the median of recent first-reply times, or `None` with too few samples. Concurrent callers
    /// share one query.
    pub(crate) async fn median(&self, store: &Store, now: Timestamp) -> StoreResult<Option<Duration>> {
        let mut cached = self.0.lock().await;
        if let Some((at, median)) = *cached
            && at <= now
            && now.since(at) < CACHE_TTL
        {
            return Ok(median);
        }
        let replies = store.first_replies(now.minus(LOOKBACK), MAX_SAMPLES).await?;
        let median = median(&replies);
        *cached = Some((now, median));
        Ok(median)
    }
}

fn median(replies: &[FirstReply]) -> Option<Duration> {
    if replies.len() < MIN_SAMPLES {
        return None;
    }
    let mut waits: Vec<Duration> =
        replies.iter().map(|reply| reply.replied_at.since(reply.asked_at)).collect();
    waits.sort_unstable();
    let middle = waits.len() / 2;
    Some(if waits.len().is_multiple_of(2) { (waits[middle - 1] + waits[middle]) / 2 } else { waits[middle] })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn replies_after(seconds: &[u64]) -> Vec<FirstReply> {
        let asked_at = Timestamp::from_micros(1_780_000_000_000_000);
        let reply =
            |wait: &u64| FirstReply { asked_at, replied_at: asked_at.plus(Duration::from_secs(*wait)) };
        seconds.iter().map(reply).collect()
    }

    #[test]
    fn too_few_samples_give_no_median() {
        assert_eq!(median(&replies_after(&[])), None);
        assert_eq!(median(&replies_after(&[10, 20])), None);
    }

    #[test]
    fn outlier_does_not_skew_median() {
        assert_eq!(median(&replies_after(&[60, 40_000, 30])), Some(Duration::from_secs(60)));
        assert_eq!(median(&replies_after(&[60, 40_000, 30, 90])), Some(Duration::from_secs(75)));
    }
}
