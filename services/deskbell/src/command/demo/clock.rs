//! A clock that starts in the past and only moves forward, up to the present.

use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use deskbell_domain::{Clock, SystemClock, Timestamp};

#[derive(Debug)]
pub(super) struct StoryClock {
    system: SystemClock,
    behind_us: AtomicI64,
}

impl StoryClock {
    pub(super) fn beginning_before(before: Duration, system: SystemClock) -> Self {
        Self { system, behind_us: AtomicI64::new(micros(before)) }
    }

    /// Advances to `lag` before the present, unless the clock is already later.
    pub(super) fn move_to(&self, before: Duration) {
        self.behind_us.fetch_min(micros(before), Ordering::Relaxed);
    }
}

impl Clock for StoryClock {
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
    fn it_catches_up_and_never_runs_back() {
        let hour = Duration::from_secs(3_600);
        let clock = StoryClock::beginning_before(hour, SystemClock);
        let began = clock.now();
        assert!(SystemClock.now().since(began) >= hour);
        clock.move_to(hour / 2);
        let later = clock.now();
        assert!(later.since(began) >= hour / 2);
        clock.move_to(hour);
        assert!(clock.now() >= later);
        clock.move_to(Duration::ZERO);
        assert!(SystemClock.now().since(clock.now()) < Duration::from_secs(1));
    }
}
