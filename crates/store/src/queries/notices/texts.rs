//! Bundles the notices held back for a recipient into one text. Emergencies are bundled separately.

use std::collections::HashSet;

use deskbell_domain::company::clock::CompanyClock;
use deskbell_domain::delivery::{Delivery, DeliveryReason, DeliveryState};
use deskbell_domain::notices::budget::Reserve;
use deskbell_domain::notices::bundling::{Summary, is_shared};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{DeliveryId, RecipientId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::Conn;
use super::due::lock_deliveries;
use crate::model::claim::ClaimRequest;
use crate::schema::deliveries;

/// Maximum notices added to the claimed ones.
const COMPANIONS_MAX: i64 = 1_000;

/// Reasons for which a notice waits to be bundled.
pub(crate) const HELD_BACK: [&str; 2] =
    [DeliveryReason::ManyChats.as_str(), DeliveryReason::DailyCap.as_str()];

/// A due text: `delivery` carries it, and `others` are bundled into it.
pub(crate) struct Bundle {
    pub(crate) delivery: Delivery,
    pub(crate) others: Vec<Delivery>,
}

impl Bundle {
    /// Adds a delivery to a matching bundle, or starts a new text.
    pub(crate) fn add(texts: &mut Vec<Self>, mut delivery: Delivery) {
        let is_same = |text: &&mut Self| {
            text.delivery.recipient_id == delivery.recipient_id
                && text.delivery.kind.is_urgent() == delivery.kind.is_urgent()
                && shares(&text.delivery)
        };
        let shared = if shares(&delivery) { texts.iter_mut().find(is_same) } else { None };
        match shared {
            Some(text) => {
                // The delivery with the most attempts carries the bundle, which keeps the count.
                if delivery.attempts > text.delivery.attempts {
                    std::mem::swap(&mut delivery, &mut text.delivery);
                }
                text.others.push(delivery);
            }
            None => texts.push(Self { delivery, others: Vec::new() }),
        }
    }

    /// `None` unless the text covers several customers.
    pub(crate) fn summary(
        &self,
        settings: &NotificationSettings,
        request: &ClaimRequest<'_>,
    ) -> Option<Summary> {
        // A resent bundle may hold both a notice and its reminder; count each chat once.
        let mut chats = HashSet::new();
        let mut is_first = |id| chats.insert(id);
        let one_a_chat =
            self.deliveries().filter(|delivery| delivery.conversation_id.is_none_or(&mut is_first));
        let told: Vec<_> = one_a_chat.map(|delivery| (&delivery.facts, delivery.created_at)).collect();
        let clock = CompanyClock::new(settings, request.default_country, request.now);
        (told.len() > 1).then(|| Summary::of(&told, &clock))
    }

    /// How much of the emergency reserve it may use.
    pub(crate) fn reserve(&self) -> Reserve {
        let reserves = self.deliveries().map(|delivery| delivery.kind.reserve(&delivery.facts));
        reserves.max().unwrap_or(Reserve::Nothing)
    }

    pub(crate) fn deliveries(&self) -> impl Iterator<Item = &Delivery> {
        std::iter::once(&self.delivery).chain(&self.others)
    }

    pub(crate) fn into_deliveries(self) -> impl Iterator<Item = Delivery> {
        std::iter::once(self.delivery).chain(self.others)
    }
}

/// Whether a notice was delayed, however briefly, and can therefore be bundled.
pub(crate) fn shares(delivery: &Delivery) -> bool {
    is_shared(delivery.kind, delivery.due_at.since(delivery.created_at))
}

/// Adds the notices to bundle with the candidates: others held back for the same recipients, and those of a
/// bundle that is being resent.
pub(crate) async fn add_companions(
    conn: &mut Conn,
    candidates: &mut Vec<Delivery>,
    request: &ClaimRequest<'_>,
) -> QueryResult<()> {
    let sharing: Vec<&Delivery> = candidates.iter().filter(|delivery| shares(delivery)).collect();
    if sharing.is_empty() {
        return Ok(());
    }
    let known: Vec<DeliveryId> = candidates.iter().map(|delivery| delivery.id).collect();
    let people: Vec<RecipientId> = sharing.iter().filter_map(|delivery| delivery.recipient_id).collect();
    let is_due = deliveries::next_at.le(request.now).or(deliveries::reason.eq_any(HELD_BACK));
    let due: Vec<DeliveryId> = deliveries::table
        .filter(deliveries::state.eq("ready").and(is_due))
        .filter(deliveries::recipient_id.eq_any(people))
        .filter(deliveries::id.ne_all(known.clone()))
        .filter(deliveries::provider.eq_any(request.providers))
        .filter(deliveries::kind.eq_any(NoticeKind::ALL.map(NoticeKind::as_str)))
        .limit(COMPANIONS_MAX)
        .select(deliveries::id)
        .load(conn)
        .await?;
    let carriers: Vec<DeliveryId> = known.into_iter().chain(due.iter().copied()).collect();
    let told: Vec<DeliveryId> = deliveries::table
        .filter(deliveries::told_with.eq_any(carriers))
        .select(deliveries::id)
        .load(conn)
        .await?;
    let companions = lock_deliveries(conn, due.into_iter().chain(told).collect()).await?;
    candidates.extend(companions.into_iter().filter(shares).map(|companion| match companion.state {
        DeliveryState::Ready => companion,
        _ => Delivery { state: DeliveryState::Ready, reason: None, told_with: None, ..companion },
    }));
    Ok(())
}
