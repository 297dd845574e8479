//! Tracks recent texts to each phone to decide whether a notice is sent now or bundled.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::time::Duration;

use super::{Bundle, can_be_bundled};
use crate::delivery::{Delivery, DeliveryState};
use crate::ids::{ConversationId, DeliveryId, RecipientId};
use crate::notice_kinds::FloodLane;
use crate::notices::bundling::{FloodFingerprint, FloodRules, LOOK_BACK_MAX};
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

#[derive(Debug)]
pub struct RecentTexts {
    rules: FloodRules,
    /// Recent notices, whether sent or held back.
    notices: HashMap<(RecipientId, FloodLane), BTreeMap<DeliveryId, FloodFingerprint>>,
    /// When a phone last got a text that flood control held back, keyed by urgency.
    last_bundle_at: HashMap<(RecipientId, bool), Timestamp>,
    /// The texts that are assumed to have arrived: whether each was urgent, and when it was sent.
    arrived: HashMap<DeliveryId, (bool, Timestamp)>,
    /// When a recipient was last notified of a conversation, keyed by urgency.
    notified_at: HashMap<(RecipientId, ConversationId, bool), Timestamp>,
}

impl RecentTexts {
    /// `notices` are the recent notices, `texts` the recent attempts with their start times, oldest first.
    pub fn new(rules: FloodRules, notices: &[Delivery], texts: &[(Delivery, Timestamp)]) -> Self {
        use DeliveryState::{Failed, Ready, Undelivered, Unknown};
        let mut recent = Self {
            rules,
            notices: HashMap::new(),
            last_bundle_at: HashMap::new(),
            arrived: HashMap::new(),
            notified_at: HashMap::new(),
        };
        for delivery in notices {
            recent.track(delivery);
        }

        let phones: HashSet<_> = notices.iter().map(|notice| notice.recipient_id).collect();
        let is_look_back_full = notices.len() >= phones.len().max(1) * LOOK_BACK_MAX;
        for (text, at) in texts.iter().filter(|(text, _)| text.kind.rules().lane.is_some()) {
            let is_urgent = text.kind.is_urgent();

            // Backlogs and quiet hours also bundle texts. Flood control made this bundle only if the phone was over
            // its limit, or if the notices fill the whole look-back, which takes a flood.
            let is_flood_bundle =
                can_be_bundled(text) && (is_look_back_full || recent.was_over_limit(text, *at));
            if is_flood_bundle && let Some(recipient) = text.recipient_id {
                recent.last_bundle_at.insert((recipient, is_urgent), *at);
            }

            if !matches!(text.state, Ready | Failed | Undelivered | Unknown) {
                recent.arrived.insert(text.id, (is_urgent, *at));
            }
        }

        recent
    }

    /// The texts whose notices should be passed to [`Self::record_notified`]. Only needed for reminders.
    pub fn arrived(&self) -> Vec<DeliveryId> {
        self.arrived.keys().copied().collect()
    }

    /// Records that `text` notified a recipient of a conversation, alone or in a bundle.
    pub fn record_notified(&mut self, text: DeliveryId, recipient: RecipientId, chat: ConversationId) {
        if let Some(&(is_urgent, at)) = self.arrived.get(&text) {
            let latest = self.notified_at.entry((recipient, chat, is_urgent)).or_insert(at);
            *latest = at.max(*latest);
        }
    }

    /// When a reminder can be sent, if its recipient was just notified of the chat (for example, in a
    /// bundle).
    pub(super) fn reminder_waits_until(
        &self,
        delivery: &Delivery,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> Option<Timestamp> {
        let facts = &delivery.facts;
        let may_wait = delivery.attempts == 0 && facts.is_overdue();
        if !may_wait {
            return None;
        }
        let recipient = delivery.recipient_id?;
        let chat = delivery.conversation_id?;

        // Texts before this time were about an earlier wait.
        let waits_since = delivery.created_at.minus(Duration::from_secs(facts.waiting_s));
        let is_urgent = delivery.kind.is_urgent();
        let last_notified_at = *self.notified_at.get(&(recipient, chat, is_urgent))?;
        if last_notified_at < waits_since {
            return None;
        }

        settings.reminder_waits_until(last_notified_at, is_urgent, now)
    }

    /// The recipients who have a bundle among the `due` notices that flood control would let through now.
    pub fn may_get_bundle(&self, due: &[Delivery], now: Timestamp) -> Vec<RecipientId> {
        let bundleable = || due.iter().filter(|delivery| can_be_bundled(delivery));
        let own: HashSet<DeliveryId> = bundleable().map(|delivery| delivery.id).collect();

        let sendable = bundleable().filter(|delivery| self.waits_until(delivery, &own, now).is_none());
        let people: HashSet<RecipientId> = sendable.filter_map(|delivery| delivery.recipient_id).collect();
        Vec::from_iter(people)
    }

    /// When a held-back text can be sent; `None` unless all its notices must wait. Also counts the text
    /// toward the flood limit.
    pub(super) fn held_until(&mut self, text: &Bundle, now: Timestamp) -> Option<Timestamp> {
        let own: HashSet<DeliveryId> = text.deliveries().map(|delivery| delivery.id).collect();
        let waits = text.deliveries().map(|delivery| self.waits_until(delivery, &own, now));
        let until = waits.min().flatten();
        text.deliveries().for_each(|delivery| self.track(delivery));
        until
    }

    /// Like `held_until`, for one notice. Retries never wait.
    fn waits_until(
        &self,
        delivery: &Delivery,
        own: &HashSet<DeliveryId>,
        now: Timestamp,
    ) -> Option<Timestamp> {
        if delivery.attempts != 0 {
            return None;
        }
        let fingerprint = FloodFingerprint::for_notice(delivery.kind, &delivery.facts)?;
        let recipient = delivery.recipient_id?;

        let notices = self.notices.get(&(recipient, fingerprint.lane())).into_iter().flatten();
        let earlier = notices.filter(|(id, _)| !own.contains(*id)).map(|(_, fingerprint)| fingerprint);
        let last_bundle_at = self.last_bundle_at.get(&(recipient, delivery.kind.is_urgent())).copied();
        self.rules.held_until(&fingerprint, earlier, last_bundle_at, can_be_bundled(delivery), now)
    }

    fn was_over_limit(&self, text: &Delivery, sent_at: Timestamp) -> bool {
        let Some(recipient) = text.recipient_id else { return false };
        let Some(fingerprint) = FloodFingerprint::for_notice(text.kind, &text.facts) else { return false };

        let notices = self.notices.get(&(recipient, fingerprint.lane())).into_iter().flatten();
        let earlier = notices.filter(|(id, _)| **id != text.id && **id < DeliveryId::lowest_at(sent_at));
        self.rules.exceeds_limit(&fingerprint, earlier.map(|(_, fingerprint)| fingerprint))
    }

    fn track(&mut self, delivery: &Delivery) {
        let fingerprint = FloodFingerprint::for_notice(delivery.kind, &delivery.facts);
        if let (Some(recipient), Some(fingerprint)) = (delivery.recipient_id, fingerprint) {
            self.notices.entry((recipient, fingerprint.lane())).or_default().insert(delivery.id, fingerprint);
        }
    }
}
