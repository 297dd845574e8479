use std::time::Duration;

#[derive(Debug, Default)]
pub struct Latencies {
    micros: Vec<u32>,
}

impl Latencies {
    pub fn record(&mut self, latency: Duration) {
        self.micros.push(u32::try_from(latency.as_micros()).unwrap_or(u32::MAX));
    }

    pub fn count(&self) -> usize {
        self.micros.len()
    }

    /// NaN if empty.
    pub fn quantile_ms(&self, fraction: f64) -> f64 {
        let mut sorted = self.micros.clone();
        sorted.sort_unstable();
        quantile(&sorted, fraction).map_or(f64::NAN, |micros| f64::from(micros) / 1000.0)
    }
}

/// The upper middle value for an even count; NaN if empty.
pub fn median(values: &[f64]) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_unstable_by(f64::total_cmp);
    quantile(&sorted, 0.5).unwrap_or(f64::NAN)
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_precision_loss,
    clippy::cast_sign_loss,
    reason = "a percentile index is a small positive number"
)]
fn quantile<T: Copy>(sorted: &[T], fraction: f64) -> Option<T> {
    let index = (sorted.len() as f64 * fraction) as usize;
    sorted.get(index.min(sorted.len().saturating_sub(1))).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantiles_ignore_insertion_order() {
        let mut latencies = Latencies::default();
        (1..=100).rev().map(Duration::from_millis).for_each(|latency| latencies.record(latency));
        assert_eq!((latencies.quantile_ms(0.5), latencies.quantile_ms(0.99)), (51.0, 100.0));
        assert_eq!(median(&[3.0, 1.0, 2.0]), 2.0);
        assert!(median(&[]).is_nan());
    }
}
