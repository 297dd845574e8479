//! Rate limits by the client's network and its enclosing prefixes: a whole IPv6 /48 gets 16 times the quota of one
//! address, not 65,536 times.

use crate::{NetworkKey, Problem, RateLimiter};

/// The widest prefix's quota multiplier in [`NetworkKey::prefixes`].
const MULTIPLIER_MAX: u32 = 16;

/// The multiplier for daily quotas, which protect resources that don't replenish.
const DAILY_MULTIPLIER_MAX: u32 = 4;

pub struct NetworkLimiter {
    limiter: RateLimiter<(u32, NetworkKey)>,
    multiplier_max: u32,
}

impl NetworkLimiter {
    /// Allows `times` uses per minute per address; 0 means no limit.
    pub fn per_minute(times: u32) -> Self {
        Self {
            limiter: RateLimiter::per_minute(times.saturating_mul(MULTIPLIER_MAX)),
            multiplier_max: MULTIPLIER_MAX,
        }
    }

    /// Allows `times` uses per hour per address; 0 means no limit.
    pub fn per_hour(times: u32) -> Self {
        Self {
            limiter: RateLimiter::per_hour(times.saturating_mul(MULTIPLIER_MAX)),
            multiplier_max: MULTIPLIER_MAX,
        }
    }

    /// Allows `times` uses per day per address; 0 means no limit.
    pub fn per_day(times: u32) -> Self {
        Self {
            limiter: RateLimiter::per_day(times.saturating_mul(DAILY_MULTIPLIER_MAX)),
            multiplier_max: DAILY_MULTIPLIER_MAX,
        }
    }

    /// Counts one use. Fails with a 429 and `Retry-After` if this or an enclosing network has used up its quota.
    pub fn check(&self, network: NetworkKey) -> Result<(), Problem> {
        self.check_many(network, 1)
    }

    pub fn check_many(&self, network: NetworkKey, uses: u32) -> Result<(), Problem> {
        // All prefixes have the same quota; a narrow one pays more per use. Check the widest first, or its many
        // subnets would exhaust the hash buckets shared with other clients.
        let prefixes = network.prefixes();
        for (index, (bits, multiplier)) in prefixes.iter().enumerate().rev() {
            let cost = self.cost(uses, *multiplier);
            if let Err(rejection) = self.limiter.check_many(&(*bits, network.supernet(*bits)), cost) {
                self.refund_prefixes(network, &prefixes[index + 1..], uses);
                return Err(rejection);
            }
        }
        Ok(())
    }

    pub fn refund(&self, network: NetworkKey) {
        self.refund_many(network, 1);
    }

    pub fn refund_many(&self, network: NetworkKey, uses: u32) {
        self.refund_prefixes(network, network.prefixes(), uses);
    }

    fn refund_prefixes(&self, network: NetworkKey, prefixes: &[(u32, u32)], uses: u32) {
        for (bits, multiplier) in prefixes {
            self.limiter.refund(&(*bits, network.supernet(*bits)), self.cost(uses, *multiplier));
        }
    }

    const fn cost(&self, uses: u32, multiplier: u32) -> u32 {
        uses.saturating_mul(self.multiplier_max.div_ceil(multiplier))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn count_allowed(limiter: &NetworkLimiter, networks: impl Iterator<Item = NetworkKey>) -> usize {
        networks.filter(|network| limiter.check(*network).is_ok()).count()
    }

    #[test]
    fn wider_prefix_gets_larger_but_capped_quota() {
        let limiter = NetworkLimiter::per_hour(10);
        let one = |_| NetworkKey::V6(0x2001_0db8_0001_0000);
        assert_eq!(count_allowed(&limiter, (0..100).map(one)), 10, "a /64");
        let limiter = NetworkLimiter::per_hour(10);
        assert_eq!(
            count_allowed(&limiter, (0..256).map(|low| NetworkKey::V6(0x2001_0db8_0001_0000 + low))),
            40,
            "a /56"
        );
        let limiter = NetworkLimiter::per_hour(10);
        let all = (0..65_536).map(|low| NetworkKey::V6(0x2001_0db8_0001_0000 + low));
        // Allow for hash collisions.
        let allowed = count_allowed(&limiter, all);
        assert!((120..=160).contains(&allowed), "a /48: {allowed}");
        assert_eq!(
            count_allowed(&limiter, std::iter::once(NetworkKey::V6(0x2001_0db8_0002_0000))),
            1,
            "another"
        );
    }

    #[test]
    fn flood_from_one_prefix_does_not_limit_others() {
        let limiter = NetworkLimiter::per_hour(1);
        for low in 0..65_536 {
            let _rejected = limiter.check(NetworkKey::V6(0x2001_0db8_0001_0000 + low));
        }
        let others = (0..100_u64).map(|number| NetworkKey::V6((0x2a00_0000 + number) << 32));
        let allowed = count_allowed(&limiter, others);
        assert!(allowed > 90, "{allowed} of 100");
    }

    #[test]
    fn refunded_uses_are_not_counted() {
        let limiter = NetworkLimiter::per_hour(10);
        let network = NetworkKey::V6(0x2001_0db8_0001_0000);
        for _ in 0..100 {
            limiter.check(network).unwrap();
            limiter.refund(network);
        }
        assert_eq!(count_allowed(&limiter, std::iter::repeat_n(network, 100)), 10);
        limiter.refund(network);
        assert_eq!(count_allowed(&limiter, std::iter::repeat_n(network, 100)), 1);
    }

    #[test]
    fn ipv4_is_limited_per_address_and_per_subnet() {
        for (neighbors, allowed) in [(1, 10), (2, 20), (256, 160)] {
            let limiter = NetworkLimiter::per_hour(10);
            let all = (0..5_120_u32).map(|host| NetworkKey::V4((0xc000_0200 + host % neighbors).into()));
            assert_eq!(count_allowed(&limiter, all), allowed, "{neighbors} addresses");
        }
    }
}
