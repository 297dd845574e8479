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
    /// The time within which at least 90% of those replies were sent.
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
        Self { replied: waits.len(), median_s: median(&waits), p90_s: nine_in_ten(&waits), ..stats }
    }
}

fn median(sorted: &[u32]) -> Option<u32> {
    let below = sorted[sorted.len().checked_sub(1)? / 2];
    let above = sorted[sorted.len() / 2];
    Some(below + (above - below).div_ceil(2))
}

/// Always a real wait. With an interpolated one, fewer than nine in ten replies could be that fast.
fn nine_in_ten(sorted: &[u32]) -> Option<u32> {
    let rank = (sorted.len() * 9).div_ceil(10);
    Some(sorted[rank.checked_sub(1)?])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn median_is_a_midpoint_and_nine_in_ten_is_a_real_wait() {
        for (waits, expected) in [
            (&[][..], [None, None]),
            (&[7], [Some(7), Some(7)]),
            (&[10, 21], [Some(16), Some(21)]),
            (&[10, 20, 30, 40, 1_000], [Some(30), Some(1_000)]),
            (&[0, u32::MAX], [Some(2_147_483_648), Some(u32::MAX)]),
            (&[1, 2, 3, 4, 5, 6, 7, 8, 9, 1_000], [Some(6), Some(9)]),
        ] {
            assert_eq!([median(waits), nine_in_ten(waits)], expected, "{waits:?}");
        }
    }
}
