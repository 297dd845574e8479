//! What the store reads before [`decide`](super::decide), and what it writes afterward.

use std::collections::HashSet;

use super::{Bundle, RecentTexts, RecheckContext};
use crate::delivery::{Delivery, NewAttempt, NewDelivery};
use crate::ids::DeliveryId;
use crate::notices::budget::SenderBudget;
use crate::offline_replies::CustomerChecks;
use crate::settings::NotificationSettings;
use crate::team::recipient::Recipient;
use crate::time::Timestamp;

/// The settings and recipients as read in one transaction.
#[derive(Debug, Default)]
pub struct BusinessSnapshot {
    pub settings: NotificationSettings,
    pub recipients: Vec<Recipient>,
}

/// The due notices, and everything that decides their fate.
pub struct DueBatch<'a> {
    pub to_staff: Vec<Delivery>,
    pub chats: RecheckContext,
    pub recent_texts: RecentTexts,
    /// `None` if no text to a customer is due.
    pub to_customers: Option<DueCustomerTexts<'a>>,
    /// Texts from earlier batches that are being sent or are about to be retried.
    pub unfinished: Vec<Delivery>,
    /// The notices that were just planned, and aren't stored yet.
    pub unsaved: HashSet<DeliveryId>,
}

pub struct DueCustomerTexts<'a> {
    pub texts: Vec<Delivery>,
    pub checks: CustomerChecks<'a>,
}

/// The outcome for a due notice that isn't sent now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnsentOutcome {
    /// Waits for a bundle, the end of quiet hours or tomorrow's cap.
    HeldBack,
    /// No longer needed.
    Canceled,
    /// Expired, or over the cap and useless by tomorrow.
    Dropped,
    /// Stays due for a later batch.
    StillDue,
}

/// A stored notice that is in neither `granted` nor `unsent` is unchanged, and stays due.
pub struct Decisions {
    pub granted: Vec<(Bundle, NewAttempt)>,
    pub unsent: Vec<(Delivery, UnsentOutcome)>,
    pub budget: SenderBudget,
    pub cap_warnings: Vec<NewDelivery>,
    /// When to lease again, if a due notice was left waiting.
    pub resume_at: Option<Timestamp>,
    pub(super) unsaved: HashSet<DeliveryId>,
}

impl Decisions {
    /// The notices that were just planned, in their resulting state.
    pub fn to_insert(&self) -> impl Iterator<Item = &Delivery> {
        self.decided().filter(|delivery| self.unsaved.contains(&delivery.id))
    }

    pub fn to_update(&self) -> impl Iterator<Item = &Delivery> {
        self.decided().filter(|delivery| !self.unsaved.contains(&delivery.id))
    }

    pub fn count(&self, outcome: UnsentOutcome) -> usize {
        self.unsent.iter().filter(|(_, actual)| *actual == outcome).count()
    }

    fn decided(&self) -> impl Iterator<Item = &Delivery> {
        let sending = self.granted.iter().flat_map(|(text, _)| text.deliveries());
        sending.chain(self.unsent.iter().map(|(delivery, _)| delivery))
    }
}
