//! Merges the presence reports of all processes. Reports expire, so that the users of a crashed process do not
//! stay online.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use deskbell_domain::{ConversationId, UserId};
use deskbell_live::hint::{PRESENT_MAX, PresenceHint, PresentUser};
use tokio::time::Instant;

const REPORT_TTL: Duration = Duration::from_secs(45);
const PEERS_MAX: usize = 64;

pub(super) struct Presence {
    /// Identifies this process.
    instance: u64,
    peers: HashMap<u64, (Instant, Vec<PresentUser>)>,
}

impl Presence {
    pub(super) fn new(instance: u64) -> Self {
        Self { instance, peers: HashMap::new() }
    }

    pub(super) fn own_hint(&self, mut present: Vec<PresentUser>) -> PresenceHint {
        present.truncate(PRESENT_MAX);
        PresenceHint { instance: self.instance, present }
    }

    pub(super) fn apply(&mut self, report: PresenceHint, now: Instant) {
        let is_known = self.peers.contains_key(&report.instance);
        if report.instance == self.instance || (!is_known && self.peers.len() == PEERS_MAX) {
            return;
        }
        if report.present.is_empty() {
            self.peers.remove(&report.instance);
        } else {
            self.peers.insert(report.instance, (now, report.present));
        }
    }

    /// Returns one entry per user across all processes. `local` lists this process's users.
    pub(super) fn merged(&mut self, local: Vec<PresentUser>, now: Instant) -> Vec<PresentUser> {
        self.peers.retain(|_, (received_at, _)| now.duration_since(*received_at) < REPORT_TTL);
        let mut merged: BTreeMap<UserId, Option<ConversationId>> = BTreeMap::new();
        let remote = self.peers.values().flat_map(|(_, present)| present.iter().copied());
        for PresentUser { user_id, looking_at } in remote.chain(local) {
            let entry = merged.entry(user_id).or_default();
            *entry = looking_at.or(*entry);
        }
        merged.into_iter().map(|(user_id, looking_at)| PresentUser { user_id, looking_at }).collect()
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    fn present(user: u128, looking_at: Option<u128>) -> PresentUser {
        let looking_at = looking_at.map(|id| ConversationId::from_uuid(Uuid::from_u128(id)));
        PresentUser { user_id: UserId::from_uuid(Uuid::from_u128(user)), looking_at }
    }

    fn report(instance: u64, present: Vec<PresentUser>) -> PresenceHint {
        PresenceHint { instance, present }
    }

    #[test]
    fn users_are_deduplicated_across_processes() {
        let mut presence = Presence::new(1);
        let now = Instant::now();
        presence.apply(report(2, vec![present(1, Some(7)), present(2, None)]), now);
        presence.apply(report(1, vec![present(9, None)]), now);
        let local = vec![present(1, None), present(3, Some(8))];
        let merged = vec![present(1, Some(7)), present(2, None), present(3, Some(8))];
        assert_eq!(presence.merged(local.clone(), now), merged);
        presence.apply(report(2, vec![]), now);
        assert_eq!(presence.merged(local.clone(), now), local);
    }

    #[test]
    fn silent_process_expires() {
        let mut presence = Presence::new(1);
        let now = Instant::now();
        presence.apply(report(2, vec![present(1, None)]), now);
        let later = now + REPORT_TTL;
        assert_eq!(presence.merged(vec![], later - Duration::from_millis(1)), [present(1, None)]);
        assert_eq!(presence.merged(vec![], later), []);
    }

    #[test]
    fn peer_count_is_capped() {
        let mut presence = Presence::new(0);
        let now = Instant::now();
        for instance in 1..1_000 {
            presence.apply(report(instance, vec![present(instance.into(), None)]), now);
        }
        assert_eq!(presence.merged(vec![], now).len(), PEERS_MAX);
    }
}
