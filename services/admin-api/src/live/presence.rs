//! Merges the presence reports of all processes. Reports expire, so that the users of a crashed process do not
//! stay online.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use deskbell_domain::{ConversationId, UserId};
use deskbell_live::hint::{PRESENT_MAX, PresenceHint, Present};
use tokio::time::Instant;

const BELIEVED_FOR: Duration = Duration::from_secs(45);
const OTHERS_MAX: usize = 64;

pub(super) struct Presence {
    /// Identifies this process.
    instance: u64,
    others: HashMap<u64, (Instant, Vec<Present>)>,
}

impl Presence {
    pub(super) fn new(instance: u64) -> Self {
        Self { instance, others: HashMap::new() }
    }

    pub(super) fn own_hint(&self, mut present: Vec<Present>) -> PresenceHint {
        present.truncate(PRESENT_MAX);
        PresenceHint { instance: self.instance, present }
    }

    pub(super) fn apply(&mut self, said: PresenceHint, now: Instant) {
        let is_known = self.others.contains_key(&said.instance);
        if said.instance == self.instance || (!is_known && self.others.len() == OTHERS_MAX) {
            return;
        }
        if said.present.is_empty() {
            self.others.remove(&said.instance);
        } else {
            self.others.insert(said.instance, (now, said.present));
        }
    }

    /// Returns one entry per user across all processes. `local` lists this process's users.
    pub(super) fn everybody(&mut self, ours: Vec<Present>, now: Instant) -> Vec<Present> {
        self.others.retain(|_, (heard_at, _)| now.duration_since(*heard_at) < BELIEVED_FOR);
        let mut everybody: BTreeMap<UserId, Option<ConversationId>> = BTreeMap::new();
        let theirs = self.others.values().flat_map(|(_, present)| present.iter().copied());
        for Present { user_id, looking_at } in theirs.chain(ours) {
            let known = everybody.entry(user_id).or_default();
            *known = looking_at.or(*known);
        }
        everybody.into_iter().map(|(user_id, looking_at)| Present { user_id, looking_at }).collect()
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    fn present(user: u128, looking_at: Option<u128>) -> Present {
        let looking_at = looking_at.map(|id| ConversationId::from_uuid(Uuid::from_u128(id)));
        Present { user_id: UserId::from_uuid(Uuid::from_u128(user)), looking_at }
    }

    fn said(instance: u64, present: Vec<Present>) -> PresenceHint {
        PresenceHint { instance, present }
    }

    #[test]
    fn everybody_stands_there_once_wherever_their_panels_are() {
        let (mut presence, now) = (Presence::new(1), Instant::now());
        presence.apply(said(2, vec![present(1, Some(7)), present(2, None)]), now);
        presence.apply(said(1, vec![present(9, None)]), now);
        let ours = vec![present(1, None), present(3, Some(8))];
        let everybody = vec![present(1, Some(7)), present(2, None), present(3, Some(8))];
        assert_eq!(presence.everybody(ours.clone(), now), everybody);
        presence.apply(said(2, vec![]), now);
        assert_eq!(presence.everybody(ours.clone(), now), ours);
    }

    #[test]
    fn a_process_that_says_nothing_more_is_forgotten() {
        let (mut presence, now) = (Presence::new(1), Instant::now());
        presence.apply(said(2, vec![present(1, None)]), now);
        let later = now + BELIEVED_FOR;
        assert_eq!(presence.everybody(vec![], later - Duration::from_millis(1)), [present(1, None)]);
        assert_eq!(presence.everybody(vec![], later), []);
    }

    #[test]
    fn there_are_only_so_many_processes() {
        let (mut presence, now) = (Presence::new(0), Instant::now());
        for instance in 1..1_000 {
            presence.apply(said(instance, vec![present(instance.into(), None)]), now);
        }
        assert_eq!(presence.everybody(vec![], now).len(), OTHERS_MAX);
    }
}
