//! Identifies customers' networks by a hash whose secret changes daily. Once the secret is deleted, the address
//! cannot be recovered.

use std::time::Duration;

use rand::CryptoRng;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::priority::Priority;
use crate::time::Timestamp;

/// The window of the per-network limit on emergencies.
const HOUR: Duration = Duration::from_secs(3_600);

/// Identifies a network for one day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct NetworkHash(i64);

impl NetworkHash {
    pub const fn from_number(number: i64) -> Self {
        Self(number)
    }

    /// The key under which this network's uses of the reserve are counted. Counting them separately keeps a flood
    /// from one address from costing its neighbors their reserve.
    #[must_use]
    pub const fn reserve_key(self) -> Self {
        Self(!self.0)
    }

    /// The key under which this network's chats of one priority are counted.
    #[must_use]
    pub const fn key_for(self, priority: Priority) -> Self {
        Self(self.0 ^ matches!(priority, Priority::Hazard) as i64)
    }

    pub const fn as_number(self) -> i64 {
        self.0
    }
}

#[derive(Clone, Copy)]
pub struct DailySecret([u8; 32]);

impl DailySecret {
    pub fn generate(rng: &mut impl CryptoRng) -> Self {
        let mut bytes = [0; 32];
        rng.fill_bytes(&mut bytes);
        Self(bytes)
    }

    /// `None` unless there are 32 bytes.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(Self)
    }

    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Hashes a network prefix: its leading bits, `first`, and their number, `bits`.
    pub fn hash(&self, first: u64, bits: u32) -> NetworkHash {
        let digest = Sha256::new()
            .chain_update(self.0)
            .chain_update(bits.to_be_bytes())
            .chain_update(first.to_be_bytes())
            .finalize();
        let (first_eight, _) = digest.split_first_chunk().expect("SHA-256 has 32 bytes");
        NetworkHash(i64::from_be_bytes(*first_eight))
    }
}

/// How many emergencies a network may raise, as a multiple of the limit for a single address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NetworkQuota {
    pub network: NetworkHash,
    pub multiplier: u32,
    /// How many of the network's urgent chats per `reserve_period` can use the full reserve.
    pub reserved: u32,
    /// Counts start over each day regardless.
    pub reserve_period: Duration,
}

/// How much of their urgent chat quota the customer's networks have used. The quota has two parts: an hourly limit, and
/// a few chats that can use the reserve, which is the part of the call limits that's kept for a network's first urgent
/// chats. Those chats also go first in a flood.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UrgentQuotaUsage {
    /// Neither part is used up, or usage is unknown.
    #[default]
    #[serde(rename = "untouched")]
    Available,
    /// One of the networks can't use the full reserve again, but none has reached its hourly limit.
    #[serde(rename = "begun")]
    ReserveSpent,
    /// One of the networks has reached its hourly limit.
    UsedUp,
}

impl UrgentQuotaUsage {
    pub const fn is_available(&self) -> bool {
        matches!(self, Self::Available)
    }

    /// `raised` has an entry for each of the day's emergencies, keyed by network, and another, keyed by `reserve_key`,
    /// for each that could use the reserve. `per_hour` is the hourly limit for one address, and 0 means unlimited.
    pub fn from_history(
        raised: &[(NetworkHash, Timestamp)],
        quotas: &[NetworkQuota],
        per_hour: u32,
        now: Timestamp,
    ) -> Self {
        let has_reached = |key: NetworkHash, limit: u32, within: Duration| {
            let own = raised.iter().filter(|(network, at)| *network == key && now.since(*at) < within);
            own.count() >= usize::try_from(limit).unwrap_or(usize::MAX)
        };

        let is_at_hourly_limit = |quota: &NetworkQuota| {
            has_reached(quota.network, per_hour.saturating_mul(quota.multiplier), HOUR)
        };
        let has_spent_reserve = |quota: &NetworkQuota| {
            has_reached(quota.network.reserve_key(), quota.reserved, quota.reserve_period)
        };

        if per_hour > 0 && quotas.iter().any(is_at_hourly_limit) {
            Self::UsedUp
        } else if quotas.iter().any(has_spent_reserve) {
            Self::ReserveSpent
        } else {
            Self::Available
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::from_micros(1_780_000_000_000_000);

    /// Quota usage for a narrow and a wide network, each given as (urgent chats in the last hour, earlier
    /// ones).
    fn share(narrow: (usize, usize), wide: (usize, usize)) -> UrgentQuotaUsage {
        let networks = [(1, 1), (2, 4)].map(|(number, multiplier)| NetworkQuota {
            network: NetworkHash::from_number(number),
            multiplier,
            reserved: 1,
            reserve_period: Duration::MAX,
        });
        let earlier = NOW.minus(HOUR);
        let raised = [(networks[0], narrow), (networks[1], wide)].map(|(share, (recent, before))| {
            [vec![(share.network, NOW); recent], vec![(share.network, earlier); before]].concat()
        });
        let first =
            Vec::from_iter((narrow != (0, 0)).then_some((networks[0].network.reserve_key(), earlier)));
        UrgentQuotaUsage::from_history(&[raised.concat(), first].concat(), &networks, 5, NOW)
    }

    #[test]
    fn hourly_quota_scales_with_network_size() {
        assert_eq!(share((0, 0), (3, 0)), UrgentQuotaUsage::Available);
        assert_eq!(share((0, 1), (0, 0)), UrgentQuotaUsage::ReserveSpent);
        assert_eq!(share((4, 9), (4, 0)), UrgentQuotaUsage::ReserveSpent);
        assert_eq!(share((5, 0), (5, 0)), UrgentQuotaUsage::UsedUp);
        assert_eq!(
            [19, 20].map(|wide| share((0, 0), (wide, 0))),
            [UrgentQuotaUsage::Available, UrgentQuotaUsage::UsedUp]
        );
    }

    #[test]
    fn hash_differs_by_network_and_day() {
        let [today, tomorrow] = [1, 2].map(|byte| DailySecret::from_bytes(&[byte; 32]).unwrap());
        let hashes = [today.hash(7, 64), today.hash(8, 64), today.hash(7, 48), tomorrow.hash(7, 64)];
        assert!(hashes.iter().enumerate().all(|(index, hash)| !hashes[..index].contains(hash)));
        assert_eq!(today.hash(7, 64), hashes[0]);
    }
}
