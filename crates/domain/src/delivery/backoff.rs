use std::time::Duration;

/// Exponential backoff: starts at `initial` and doubles up to `max`.
#[derive(Clone, Copy, Debug)]
pub struct Backoff {
    pub initial: Duration,
    pub max: Duration,
}

/// A random fraction supplied by the caller, in 256ths.
#[derive(Clone, Copy, Debug)]
pub struct Jitter(pub u8);

impl Backoff {
    /// The delay after attempt number `attempts` (from 1): between half and all of the step, to spread out retries.
    pub fn delay_after(&self, attempts: u32, jitter: Jitter) -> Duration {
        let doublings = attempts.saturating_sub(1).min(16);
        let step = self.initial.saturating_mul(1 << doublings).min(self.max);
        step / 2 + step / 512 * u32::from(jitter.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delay_grows_to_cap_within_jitter_bounds() {
        let backoff = Backoff { initial: Duration::from_secs(1), max: Duration::from_secs(60) };
        for attempts in 1..100 {
            let least = backoff.delay_after(attempts, Jitter(0));
            let most = backoff.delay_after(attempts, Jitter(255));
            assert!(least >= Duration::from_millis(500) && most <= Duration::from_secs(60));
            assert!(least < most);
        }
        assert_eq!(backoff.delay_after(3, Jitter(0)), Duration::from_secs(2));
        assert_eq!(backoff.delay_after(50, Jitter(0)), Duration::from_secs(30));
    }
}
