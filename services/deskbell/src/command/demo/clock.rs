//! A clock that starts in the past and only moves forward, up to the present.

use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use deskbell_domain::{Clock, SystemClock, Timestamp};

#[derive(Debug)]
pub(super) struct DemoClock {
    system: SystemClock,
    behind_us: AtomicI64,
}

impl DemoClock {
    pub(super) fn starting_behind(lag: Duration, system: SystemClock) -> Self {
        Self { system, behind_us: AtomicI64::new(micros(lag)) }
    }

    /// Advances to `lag` before the present, unless the clock is already later.
    pub(super) fn catch_up_to(&self, lag: Duration) {
        self.behind_us.fetch_min(micros(lag), Ordering::Relaxed);
    }
}

impl Clock for DemoClock {
    fn now(&self) -> Timestamp {
        Timestamp::from_micros(self.system.now().as_micros() - self.behind_us.load(Ordering::Relaxed))
    }
}

fn micros(span: Duration) -> i64 {
    i64::try_from(span.as_micros()).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clock_catches_up_and_never_goes_backward() {
        let hour = Duration::from_secs(3_600);
        let clock = DemoClock::starting_behind(hour, SystemClock);
        let start = clock.now();
        assert!(SystemClock.now().since(start) >= hour);
        clock.catch_up_to(hour / 2);
        let later = clock.now();
        assert!(later.since(start) >= hour / 2);
        clock.catch_up_to(hour);
        assert!(clock.now() >= later);
        clock.catch_up_to(Duration::ZERO);
        assert!(SystemClock.now().since(clock.now()) < Duration::from_secs(1));
    }
}
