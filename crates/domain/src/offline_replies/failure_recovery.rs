//! Decides what happens after a reply fails to reach its customer.

use super::TEXT_VALIDITY;
use crate::conversations::no_reply_needed::needs_no_reply;
use crate::delivery::{Delivery, DeliveryReason};
use crate::notice_facts::ReplyFacts;
use crate::notices::templates::fits_in_text;
use crate::time::Timestamp;

/// A chat's state when one of its replies turns out to be undelivered.
#[derive(Clone, Copy, Debug)]
pub struct ChatAfterFailure {
    pub is_closed: bool,
    pub has_contact_details: bool,
    pub last_seq: i64,
    pub seen_by_visitor: i64,
}

impl ChatAfterFailure {
    /// Whether the customer still needs the failed reply. If so, a closed chat reopens.
    pub fn still_needs(self, failed: &Delivery) -> bool {
        let is_worth_reopening = self.has_contact_details && !needs_no_reply(&failed.facts.preview);
        // The person using the widget may not be the one who texted.
        let needs_text_reply = self.last_seq == failed.reply_seq()
            && failed.facts.reply().is_some_and(|reply| reply.is_reply_to_text);
        let is_unseen = self.seen_by_visitor < failed.reply_seq() || needs_text_reply;
        is_unseen && !failed.has_only_removed_replies() && (!self.is_closed || is_worth_reopening)
    }
}

/// For a delivery without a number, planning already ruled out email.
pub fn may_fall_back_to_email(failed: &Delivery) -> bool {
    !failed.is_email() && !failed.phone.is_empty() && !failed.facts.is_text_only()
}

/// Whether an earlier reply is sent again with the next one. `phone_since_seq` is the message at which the
/// customer's current number was entered.
pub fn should_resend(
    earlier: &Delivery,
    next: &ReplyFacts,
    seen: i64,
    phone_since_seq: i64,
    now: Timestamp,
) -> bool {
    let is_for_same_phone = next.is_text_only
        && earlier.reply_seq() > phone_since_seq
        && earlier.reason != Some(DeliveryReason::WrongNumber);

    earlier.is_definitely_undelivered()
        && !earlier.has_only_removed_replies()
        // Until the failure is acknowledged, it may still fall back to email.
        && earlier.acknowledged_at.is_some()
        && earlier.reason != Some(DeliveryReason::TooOld)
        && earlier.reply_seq() > seen
        && now.since(earlier.created_at) < TEXT_VALIDITY
        && (!earlier.facts.is_text_only() || is_for_same_phone)
}

/// Consecutive replies that go out together.
#[derive(Debug)]
pub struct PackedReplies {
    pub first_seq: Option<i64>,
    pub last_seq: i64,
    pub body: String,
}

impl PackedReplies {
    pub fn from_delivery(text: Delivery) -> Self {
        let first_seq = text.facts.reply().and_then(|reply| reply.first_seq);
        Self { first_seq, last_seq: text.reply_seq(), body: text.facts.preview }
    }
}

/// Packs whole replies into one email or as few texts as possible. An undelivered reply goes first if it fits,
/// because "Did you get that?" is useless alone.
pub fn pack_replies(
    replies: impl IntoIterator<Item = (i64, String)>,
    mut undelivered: Option<PackedReplies>,
    is_text: bool,
) -> Vec<PackedReplies> {
    let mut parts: Vec<PackedReplies> = Vec::new();
    for (seq, body) in replies {
        undelivered.take_if(|undelivered| undelivered.body == body);
        match parts.last_mut() {
            Some(part) if !is_text || fits_in_text(&format!("{}\n{body}", part.body)) => {
                part.last_seq = seq;
                part.body.extend(["\n", &body]);
            }
            _ => parts.push(PackedReplies { first_seq: Some(seq), last_seq: seq, body }),
        }
    }

    if let Some((undelivered, first)) = undelivered.zip(parts.first_mut()) {
        let both = format!("{}\n{}", undelivered.body, first.body);
        if fits_in_text(&both) {
            first.first_seq = undelivered.first_seq;
            first.body = both;
        }
    }
    parts
}
