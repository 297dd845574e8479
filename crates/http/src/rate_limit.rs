//! Rate limits for any hashable key, in constant memory.
//!
//! Keys map to a fixed number of cells by a randomly seeded hash, so an attacker cannot target another key's cell.
//! The chance of a collision is one in [`CELLS`] per other active key.

use std::hash::{BuildHasher, Hash, RandomState};
use std::marker::PhantomData;
use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

use governor::clock::{Clock, DefaultClock};
use governor::middleware::NoOpMiddleware;
use governor::nanos::Nanos;
use governor::state::{InMemoryState, NotKeyed, StateStore};
use governor::{Quota, RateLimiter as Governor};

use crate::Problem;

/// Cells per limiter, 8 bytes each.
const CELLS: usize = 32_768;

/// Allows each key N uses per period, with a burst of N. An N of 0 means no limit.
pub struct RateLimiter<K, C: Clock = DefaultClock> {
    inner: Option<Inner<C>>,
    key: PhantomData<fn(&K)>,
}

struct Inner<C: Clock> {
    times: NonZeroU32,
    governor: Governor<usize, RateCells, C, NoOpMiddleware<C::Instant>>,
    cells: RateCells,
    /// The time it takes to replenish one use.
    interval: Duration,
    hasher: RandomState,
    clock: C,
}

impl<K: Hash> RateLimiter<K> {
    pub fn per_minute(times: u32) -> Self {
        Self::with_clock(times, Quota::per_minute, DefaultClock::default())
    }

    pub fn per_hour(times: u32) -> Self {
        Self::with_clock(times, Quota::per_hour, DefaultClock::default())
    }

    pub fn per_day(times: u32) -> Self {
        let quota = |times: NonZeroU32| {
            let interval = Duration::from_hours(24) / times.get();
            Quota::with_period(interval).expect("a day has more than 2^32 nanoseconds").allow_burst(times)
        };
        Self::with_clock(times, quota, DefaultClock::default())
    }
}

impl<K: Hash, C: Clock + Clone> RateLimiter<K, C> {
    pub fn with_clock(times: u32, period: fn(NonZeroU32) -> Quota, clock: C) -> Self {
        let inner = NonZeroU32::new(times).map(|times| {
            let quota = period(times);
            let cells = RateCells::new();
            let governor = Governor::new(quota, cells.clone(), clock.clone());
            let interval = quota.replenish_interval();
            Inner { times, governor, cells, interval, hasher: RandomState::new(), clock }
        });
        Self { inner, key: PhantomData }
    }

    /// Counts one use. Fails with a 429 and `Retry-After`, without counting, if the key has used up its quota.
    pub fn check(&self, key: &K) -> Result<(), Problem> {
        self.check_many(key, 1)
    }

    /// Counts all uses or none. A count above the quota is capped at the quota.
    pub fn check_many(&self, key: &K, uses: u32) -> Result<(), Problem> {
        let Some(inner) = &self.inner else { return Ok(()) };
        let Some(uses) = NonZeroU32::new(uses) else { return Ok(()) };
        let cell = inner.cell(key);
        let counted = inner.governor.check_key_n(&cell, uses.min(inner.times));
        counted
            .expect("the cost does not exceed the quota")
            .map_err(|rejection| Problem::too_many_requests(rejection.wait_time_from(inner.clock.now())))
    }

    pub fn refund(&self, key: &K, uses: u32) {
        let Some(inner) = &self.inner else { return };
        let counted = Nanos::from(inner.interval * uses.min(inner.times.get())).as_u64();
        let earlier = |at: Option<Nanos>| Nanos::new(at.map_or(0, Nanos::as_u64).saturating_sub(counted));
        let result: Result<(), !> =
            inner.cells.measure_and_replace(&inner.cell(key), |at| Ok(((), earlier(at))));
        result.expect("the closure is infallible");
    }
}

impl<C: Clock> Inner<C> {
    fn cell(&self, key: &impl Hash) -> usize {
        usize::try_from(self.hasher.hash_one(key) % CELLS as u64).unwrap_or_default()
    }
}

#[derive(Clone)]
struct RateCells(Arc<[InMemoryState]>);

impl RateCells {
    fn new() -> Self {
        Self(std::iter::repeat_with(InMemoryState::default).take(CELLS).collect())
    }
}

impl StateStore for RateCells {
    type Key = usize;

    fn measure_and_replace<T, F, E>(&self, cell: &usize, measure: F) -> Result<T, E>
    where
        F: Fn(Option<Nanos>) -> Result<(T, Nanos), E>,
    {
        self.0[*cell].measure_and_replace(&NotKeyed::NonKey, measure)
    }
}
