//! The notices that go into one text. Emergencies are only bundled with other emergencies.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

use super::recap::{ShownMessage, omit_shown_messages};
use super::{FilteredChat, LeaseRequest};
use crate::conversations::visitor_name::visitor_name;
use crate::delivery::Delivery;
use crate::ids::ConversationId;
use crate::notice_kinds::Reserve;
use crate::notices::bundling::{BundleSummary, should_bundle};
use crate::phone::Country;
use crate::settings::NotificationSettings;

/// One text, sent as `delivery`, that also covers `others`.
#[derive(Debug)]
pub struct Bundle {
    pub delivery: Delivery,
    pub others: Vec<Delivery>,
}

impl Bundle {
    /// One text for these notices; `None` if there are none.
    pub(super) fn of(notices: Vec<Delivery>) -> Option<Self> {
        let mut notices = notices.into_iter();
        let mut text = Self { delivery: notices.next()?, others: Vec::new() };
        notices.for_each(|notice| text.push(notice));
        Some(text)
    }

    /// Adds a delivery to a matching bundle, or starts a new text.
    pub(super) fn add(texts: &mut Vec<Self>, delivery: Delivery) {
        let is_compatible = |text: &&mut Self| {
            text.delivery.recipient_id == delivery.recipient_id
                && text.delivery.kind.is_urgent() == delivery.kind.is_urgent()
                && can_be_bundled(&text.delivery)
        };
        let existing = if can_be_bundled(&delivery) { texts.iter_mut().find(is_compatible) } else { None };

        match existing {
            Some(text) => text.push(delivery),
            None => texts.push(Self { delivery, others: Vec::new() }),
        }
    }

    fn push(&mut self, mut delivery: Delivery) {
        // Send as the delivery with the most attempts, to preserve the attempt count.
        if delivery.attempts > self.delivery.attempts {
            std::mem::swap(&mut delivery, &mut self.delivery);
        }
        self.others.push(delivery);
    }

    /// A text about one chat quotes the messages of all its notices, except those that its phone has `shown`.
    pub(super) fn merge_quotes(&mut self, shown: &[ShownMessage]) {
        let has_several_chats =
            self.others.iter().any(|other| other.conversation_id != self.delivery.conversation_id);
        if has_several_chats {
            return;
        }

        for notice in std::iter::once(&mut self.delivery).chain(&mut self.others) {
            omit_shown_messages(notice, shown);
        }
        if self.others.is_empty() {
            return;
        }

        let mut notices: Vec<_> = self.deliveries().collect();
        notices.sort_by_key(|notice| notice.created_at);
        let mut quotes: Vec<_> = notices.iter().flat_map(|notice| notice.facts.quotes()).collect();

        // An emergency's cause is shortened, so the longest quote of each message is kept.
        quotes.sort_by_key(|quote| (quote.seq, quote.seq.map(|_| Reverse(quote.words.len()))));
        quotes.dedup_by(|one, other| one == other || (one.seq.is_some() && one.seq == other.seq));
        self.delivery.facts.replace_quotes(quotes);
    }

    pub(super) fn redact_filtered(
        &mut self,
        filtered: &HashMap<ConversationId, FilteredChat>,
        country: Country,
    ) {
        for notice in std::iter::once(&mut self.delivery).chain(&mut self.others) {
            if let Some(chat) = notice.conversation_id.and_then(|id| filtered.get(&id)) {
                chat.redact(notice, country);
            }
        }
    }

    /// Staff reply by name, so every customer needs one.
    pub(super) fn name_visitors(&mut self) {
        for notice in std::iter::once(&mut self.delivery).chain(&mut self.others) {
            if let (Some(chat), Some(customer)) = (notice.conversation_id, notice.facts.customer_mut()) {
                customer.name.get_or_insert_with(|| visitor_name(chat));
            }
        }
    }

    /// `None` unless the text covers several customers.
    pub(super) fn summary(
        &self,
        settings: &NotificationSettings,
        request: &LeaseRequest<'_>,
    ) -> Option<BundleSummary> {
        // A resent bundle may hold both a notice and its reminder; count each chat once.
        let mut chats = HashSet::new();
        let mut is_first = |id| chats.insert(id);
        let one_per_chat =
            self.deliveries().filter(|delivery| delivery.conversation_id.is_none_or(&mut is_first));
        let notices: Vec<_> = one_per_chat.map(|delivery| (&delivery.facts, delivery.created_at)).collect();

        let clock = settings.clock(request.default_country, request.now);
        (notices.len() > 1).then(|| BundleSummary::from_notices(&notices, &clock))
    }

    /// How much of the emergency reserve the bundle may use.
    pub(super) fn reserve(&self) -> Reserve {
        let reserves = self.deliveries().map(|delivery| delivery.kind.reserve(&delivery.facts));
        reserves.fold(Reserve::None, Ord::max)
    }

    pub fn deliveries(&self) -> impl Iterator<Item = &Delivery> {
        std::iter::once(&self.delivery).chain(&self.others)
    }

    pub(super) fn into_deliveries(self) -> impl Iterator<Item = Delivery> {
        std::iter::once(self.delivery).chain(self.others)
    }
}

/// Whether a notice was delayed, however briefly, and can therefore be bundled.
pub fn can_be_bundled(delivery: &Delivery) -> bool {
    !delivery.is_call()
        && should_bundle(delivery.kind, delivery.due_without_push().since(delivery.created_at))
}
