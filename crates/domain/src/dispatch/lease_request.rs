//! What a notifier asks for when it leases due notices.

use std::time::Duration;

use crate::delivery::{Channel, Delivery, DeliveryPolicy};
use crate::dispatch::composer::Composer;
use crate::notices::budget::{EMAILS_PER_DAY, SpendRules};
use crate::notices::bundling::FloodRules;
use crate::notices::planner::PlannerOptions;
use crate::phone::Country;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

pub struct LeaseRequest<'a> {
    /// The sender whose budget is charged.
    pub sender: &'a str,
    /// The sender's per-chat numbers. Each represents one chat on a recipient's phone.
    pub chat_numbers: &'a [String],
    /// Only these providers' notices are leased; the rest are left to notifiers with credentials for them.
    pub providers: Vec<&'a str>,
    pub limit: usize,
    pub urgent_only: bool,
    /// Send time per segment. The daily cap comes from the stored settings.
    pub segment_time: Duration,
    /// Rate limit per phone.
    pub flood: FloodRules,
    /// Sets the attempt's lease and the maximum age of notices.
    pub policy: &'a DeliveryPolicy,
    pub now: Timestamp,
    /// Used if the business hasn't set a country.
    pub default_country: Country,
    pub composer: Composer<'a>,
    /// Plans the warnings about the daily cap.
    pub planner: PlannerOptions<'a>,
}

impl LeaseRequest<'_> {
    pub fn is_email(&self) -> bool {
        Channel::of(self.sender) == Channel::Email
    }

    /// Whether the delivery uses the channel being leased: text, email, push, or call.
    pub fn is_same_channel(&self, delivery: &Delivery) -> bool {
        delivery.channel() == Channel::of(self.sender)
    }

    pub(super) fn rules(&self, settings: &NotificationSettings) -> SpendRules {
        // A low cap is meant for texts: emails are free, and calls have their own limits.
        let cap_min = if Channel::of(self.sender) == Channel::Sms { 0 } else { EMAILS_PER_DAY };
        SpendRules {
            segment_time: self.segment_time,
            daily_cap: settings.daily_cap_segments.max(cap_min),
            today: settings.day_at(self.now),
        }
    }
}
