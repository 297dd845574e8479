//! Per-network emergency limits, shared by all processes.

use std::time::Duration;

use deskbell_domain::network_hash::{DailySecret, NetworkHash, NetworkQuota, UrgentQuotaUsage};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::urgency::detect::Urgency;
use deskbell_domain::{MessageId, Timestamp};
use deskbell_http::{NetworkKey, Problem};
use deskbell_store::{NewUrgentMark, Store, StoreResult};
use tokio::sync::Mutex;

use crate::problems::run_query;

/// A wide network's emergency allowance, as a multiple of one address's. Any higher, and one network could use
/// up a phone's ten-minute limit.
const MAX_ALLOWANCE_MULTIPLIER: u32 = 3;
/// How many addresses in a wide network can use the whole reserve in a day.
const MAX_RESERVED: u32 = 2;
/// The first seven bits of private IPv6 networks (RFC 4193).
const UNIQUE_LOCAL: u64 = 0xfc >> 1;

#[derive(Clone, Copy)]
pub(crate) enum Source {
    Network(NetworkKey),
    /// The digits of the sender's number.
    Phone(u64),
    /// A hash of the number or email address in a contact form.
    Form(u64),
}

/// Impossible prefix lengths, so a sender never hashes like a network.
const PHONE_BITS: u32 = u32::MAX;
const FORM_BITS: u32 = u32::MAX - 1;

/// Hashes networks with the daily secret and counts their emergencies.
pub(crate) struct EmergencyLimiter {
    store: Store,
    emergencies_per_hour: u32,
    /// The cached secret and its expiry.
    secret: Mutex<Option<(Timestamp, DailySecret)>>,
}

impl EmergencyLimiter {
    pub(crate) fn new(store: Store, emergencies_per_hour: u32) -> Self {
        Self { store, emergencies_per_hour, secret: Mutex::default() }
    }

    /// The networks that contain `source`, narrowest first.
    pub(crate) async fn shares_for(
        &self,
        source: Source,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> Result<Vec<NetworkQuota>, Problem> {
        let secret = run_query(self.secret(settings, now)).await?;
        Ok(match source {
            Source::Network(network) => shares(network, &secret),
            Source::Phone(digits) => sender_shares(digits, PHONE_BITS, &secret),
            Source::Form(sender) => sender_shares(sender, FORM_BITS, &secret),
        })
    }

    /// Today's hash of one address.
    pub(crate) async fn hash(
        &self,
        network: NetworkKey,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> Result<Option<NetworkHash>, Problem> {
        let shares = self.shares_for(Source::Network(network), settings, now).await?;
        Ok(shares.first().map(|narrowest| narrowest.network))
    }

    /// Counts an urgent message and returns how much of its networks' allowance for that priority was already used.
    pub(crate) async fn count(
        &self,
        urgency: Urgency,
        message_id: MessageId,
        mut shares: Vec<NetworkQuota>,
        now: Timestamp,
    ) -> Result<UrgentQuotaUsage, Problem> {
        for share in &mut shares {
            share.network = share.network.key_for(urgency.priority());
        }
        let emergency = NewUrgentMark { message_id, shares, per_hour: self.emergencies_per_hour, now };
        run_query(self.store.record_urgent_mark(&emergency)).await
    }

    /// Returns the daily secret shared by all processes. Concurrent callers share one query.
    async fn secret(&self, settings: &NotificationSettings, now: Timestamp) -> StoreResult<DailySecret> {
        let mut cached = self.secret.lock().await;
        if let Some((_, secret)) = cached.filter(|(ends_at, _)| now < *ends_at) {
            return Ok(secret);
        }
        let ends_at = settings.day_at(now).ends_at;
        let proposed = DailySecret::generate(&mut rand::rng());
        let secret = self.store.daily_secret(ends_at, proposed).await?;
        *cached = Some((ends_at, secret));
        Ok(secret)
    }
}

/// The network's hash for an event; `None` for loopback and private addresses, which are proxies shared by many.
pub(crate) fn event_network_hash(source: Source, shares: &[NetworkQuota]) -> Option<NetworkHash> {
    let is_private = match source {
        Source::Phone(_) | Source::Form(_) => false,
        Source::Network(NetworkKey::V4(address)) => {
            address.is_private() || address.is_loopback() || address.is_link_local()
        }
        Source::Network(NetworkKey::V6(upper)) => upper == 0 || upper >> 57 == UNIQUE_LOCAL,
    };
    shares.first().filter(|_| !is_private).map(|share| share.network)
}

/// Senders can be forged, so all phones together count as one wide network, as do all forms. Its reserve renews
/// hourly, because a storm brings many real customers.
fn sender_shares(sender: u64, bits: u32, secret: &DailySecret) -> Vec<NetworkQuota> {
    [(sender, 1, Duration::MAX), (0, MAX_ALLOWANCE_MULTIPLIER, Duration::from_hours(1))]
        .map(|(sender, multiplier, reserve_period)| NetworkQuota {
            network: secret.hash(sender, bits),
            multiplier,
            reserved: multiplier,
            reserve_period,
        })
        .into()
}

fn shares(network: NetworkKey, secret: &DailySecret) -> Vec<NetworkQuota> {
    let share = |&(bits, multiplier): &(u32, u32)| {
        let multiplier = multiplier.min(MAX_ALLOWANCE_MULTIPLIER);
        let prefix = match network.supernet(bits) {
            NetworkKey::V4(address) => address.to_bits().into(),
            NetworkKey::V6(upper) => upper >> (64 - bits),
        };
        NetworkQuota {
            network: secret.hash(prefix, bits),
            multiplier,
            reserved: multiplier.min(MAX_RESERVED),
            reserve_period: Duration::MAX,
        }
    };
    network.prefixes().iter().map(share).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_in_same_subnet_share_allowance() {
        let secret = DailySecret::generate(&mut rand::rng());
        let [first, neighbor, other] = [[192, 0, 2, 1], [192, 0, 2, 2], [192, 0, 3, 1]]
            .map(|address| shares(NetworkKey::V4(address.into()), &secret));
        assert!(first[0] != neighbor[0] && first[1] == neighbor[1] && first[1] != other[1]);
    }
}
