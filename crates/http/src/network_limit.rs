//! Rate limits by the client's network and its enclosing prefixes: a whole IPv6 /48 gets 16 times the quota of one
//! address, not 65,536 times.

use crate::{NetworkKey, Problem, RateLimiter};

/// The widest prefix's quota multiplier in [`NetworkKey::prefixes`].
const TIMES_MAX: u32 = 16;

/// The multiplier for daily quotas, which protect resources that don't replenish.
const DAILY_TIMES_MAX: u32 = 4;

pub struct NetworkLimiter {
    limiter: RateLimiter<(u32, NetworkKey)>,
    times_max: u32,
}

impl NetworkLimiter {
    /// Allows `times` uses per minute per address; 0 means no limit.
    pub fn per_minute(times: u32) -> Self {
        Self { limiter: RateLimiter::per_minute(times.saturating_mul(TIMES_MAX)), times_max: TIMES_MAX }
    }

    /// Allows `times` uses per hour per address; 0 means no limit.
    pub fn per_hour(times: u32) -> Self {
        Self { limiter: RateLimiter::per_hour(times.saturating_mul(TIMES_MAX)), times_max: TIMES_MAX }
    }

    /// Allows `times` uses per day per address; 0 means no limit.
    pub fn per_day(times: u32) -> Self {
        Self {
            limiter: RateLimiter::per_day(times.saturating_mul(DAILY_TIMES_MAX)),
            times_max: DAILY_TIMES_MAX,
        }
    }

    /// Counts one use. Fails with a 429 and `Retry-After` if this or an enclosing network has used up its quota.
    pub fn check(&self, network: NetworkKey) -> Result<(), Problem> {
        self.check_many(network, 1)
    }

    pub fn check_many(&self, network: NetworkKey, uses: u32) -> Result<(), Problem> {
        // All prefixes have the same quota; a narrow one pays more per use. Check the widest first, or its many
        // subnets would exhaust the cells shared with other clients.
        let widths = network.widths();
        for (place, (bits, times)) in widths.iter().enumerate().rev() {
            let counted = uses.saturating_mul(self.times_max.div_ceil(*times));
            if let Err(refusal) = self.limiter.check_many(&(*bits, network.within(*bits)), counted) {
                self.take_back(network, &widths[place + 1..], uses);
                return Err(refusal);
            }
        }
        Ok(())
    }

    pub fn give_back(&self, network: NetworkKey) {
        self.give_back_many(network, 1);
    }

    pub fn give_back_many(&self, network: NetworkKey, uses: u32) {
        self.take_back(network, network.widths(), uses);
    }

    fn take_back(&self, network: NetworkKey, widths: &[(u32, u32)], uses: u32) {
        for (bits, times) in widths {
            self.limiter.give_back(
                &(*bits, network.within(*bits)),
                uses.saturating_mul(self.times_max.div_ceil(*times)),
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn let_through(limiter: &NetworkLimiter, networks: impl Iterator<Item = NetworkKey>) -> usize {
        networks.filter(|network| limiter.check(*network).is_ok()).count()
    }

    #[test]
    fn a_wider_network_has_a_larger_share_and_no_more() {
        let limiter = NetworkLimiter::per_hour(10);
        let one = |_| NetworkKey::V6(0x2001_0db8_0001_0000);
        assert_eq!(let_through(&limiter, (0..100).map(one)), 10, "a /64");
        let limiter = NetworkLimiter::per_hour(10);
        assert_eq!(
            let_through(&limiter, (0..256).map(|low| NetworkKey::V6(0x2001_0db8_0001_0000 + low))),
            40,
            "a /56"
        );
        let limiter = NetworkLimiter::per_hour(10);
        let all = (0..65_536).map(|low| NetworkKey::V6(0x2001_0db8_0001_0000 + low));
        // Allow for hash collisions.
        let taken = let_through(&limiter, all);
        assert!((120..=160).contains(&taken), "a /48: {taken}");
        assert_eq!(
            let_through(&limiter, std::iter::once(NetworkKey::V6(0x2001_0db8_0002_0000))),
            1,
            "another"
        );
    }

    #[test]
    fn a_flood_from_one_wide_network_uses_up_nobody_else_s_share() {
        let limiter = NetworkLimiter::per_hour(1);
        for low in 0..65_536 {
            let _refused = limiter.check(NetworkKey::V6(0x2001_0db8_0001_0000 + low));
        }
        let others = (0..100_u64).map(|number| NetworkKey::V6((0x2a00_0000 + number) << 32));
        let taken = let_through(&limiter, others);
        assert!(taken > 90, "{taken} of 100");
    }

    #[test]
    fn what_came_to_nothing_is_not_counted() {
        let limiter = NetworkLimiter::per_hour(10);
        let network = NetworkKey::V6(0x2001_0db8_0001_0000);
        for _ in 0..100 {
            limiter.check(network).unwrap();
            limiter.give_back(network);
        }
        assert_eq!(let_through(&limiter, std::iter::repeat_n(network, 100)), 10);
        limiter.give_back(network);
        assert_eq!(let_through(&limiter, std::iter::repeat_n(network, 100)), 1);
    }

    #[test]
    fn an_ipv4_address_is_counted_for_itself_and_with_its_neighbours() {
        for (neighbours, taken) in [(1, 10), (2, 20), (256, 160)] {
            let limiter = NetworkLimiter::per_hour(10);
            let all = (0..5_120_u32).map(|host| NetworkKey::V4((0xc000_0200 + host % neighbours).into()));
            assert_eq!(let_through(&limiter, all), taken, "{neighbours} addresses");
        }
    }
}
