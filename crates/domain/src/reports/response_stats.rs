use serde::Serialize;

use super::ReportChat;
use crate::time::Timestamp;

/// First response times for a group of chats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ResponseStats {
    pub chats: usize,
    /// The number of chats with a reply.
    pub replied: usize,
    /// The number of chats that waited over 15 minutes, including those that still need a reply.
    pub slow: usize,
    /// The median time to the first reply, in seconds. Null if no chat has a reply.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub median_s: Option<u32>,
    /// The 90th percentile of the same times.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub p90_s: Option<u32>,
}

impl ResponseStats {
    pub fn of<'a>(chats: impl IntoIterator<Item = &'a ReportChat>, now: Timestamp) -> Self {
        let mut stats = Self::default();
        let mut waits = Vec::new();
        for chat in chats {
            stats.chats += 1;
            stats.slow += usize::from(chat.is_slow(now));
            waits.extend(chat.wait_s);
        }
        waits.sort_unstable();
        Self {
            replied: waits.len(),
            median_s: percentile(&waits, 50),
            p90_s: percentile(&waits, 90),
            ..stats
        }
    }
}

/// Interpolates like a spreadsheet's `PERCENTILE`, so that an export gives the same figure.
fn percentile(sorted: &[u32], percent: usize) -> Option<u32> {
    let rank = sorted.len().checked_sub(1)? * percent;
    let below = sorted[rank / 100];
    let above = sorted[rank.div_ceil(100)];
    Some(below + ((u64::from(above - below) * (rank % 100) as u64 + 50) / 100) as u32)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentile_interpolates_between_ranks() {
        for (waits, expected) in [
            (&[][..], [None, None]),
            (&[7], [Some(7), Some(7)]),
            (&[10, 21], [Some(16), Some(20)]),
            (&[10, 20, 30, 40, 1_000], [Some(30), Some(616)]),
            (&[0, u32::MAX], [Some(2_147_483_648), Some(3_865_470_566)]),
        ] {
            assert_eq!([50, 90].map(|percent| percentile(waits, percent)), expected, "{waits:?}");
        }
    }
}
