//! The delivery status of replies that the customer hasn't seen in the chat.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::Via;
use deskbell_domain::delivery::{DeliveryReason, DeliveryState};
use deskbell_domain::notices::templates::REPLY_CHARS_MAX;
use deskbell_domain::offline_replies::{GRACE_MAX, explain_undelivered};
use deskbell_store::model::offline_reply::{OfflineReplyProgress, OfflineReplyStatus};
use serde::Serialize;
use utoipa::ToSchema;

/// The availability and delivery status of offline replies for a chat.
#[derive(Clone, Copy, Debug, Serialize, ToSchema)]
pub(crate) struct CustomerReachability {
    /// Whether unread replies are texted to the customer.
    pub(crate) can_text: bool,
    /// The channel used for the latest replies or, if none were sent, the channel an unread reply would use.
    pub(crate) by: Option<Via>,
    /// The delivery status of the latest replies. Set until the customer sees them in the chat.
    pub(crate) state: Option<OfflineReplyState>,
    /// When `state` last changed. If `state` is `night`, this is when the text will be sent.
    pub(crate) at: Option<Timestamp>,
    /// A human-readable explanation of why the customer wasn't or can't be reached.
    pub(crate) why: Option<&'static str>,
    /// Present if the latest reply was too long for its text, which links to the rest.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) shortened: bool,
    #[schema(required = false)]
    pub(crate) next: NextReply,
}

/// What happens to the next reply if the customer doesn't see it on the website. Accounts for opt-outs, landlines
/// and limits.
#[derive(Clone, Copy, Debug, Serialize, ToSchema)]
pub(crate) struct NextReply {
    /// The channel the reply would use. Null if it can't be sent.
    pub(crate) by: Option<Via>,
    /// Why the reply can't be sent.
    reason: Option<DeliveryReason>,
    /// A human-readable version of `reason`.
    pub(crate) why: Option<&'static str>,
    /// Whether the reply is excluded from the widget and emails because a text was received from the
    /// customer's number.
    pub(crate) text_only: bool,
    /// The maximum length of a texted reply, in characters. Longer replies are shortened.
    max_chars: usize,
}

/// The delivery status of an offline reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema, strum::EnumMessage, strum::VariantArray)]
#[serde(rename_all = "snake_case")]
pub(crate) enum OfflineReplyState {
    /// A text or email will be sent unless the customer reads the reply first.
    Follows,
    /// Held until morning.
    Night,
    /// Being sent.
    Sending,
    /// Accepted by the provider.
    Sent,
    /// Confirmed as delivered.
    Delivered,
    /// Only logged, because texting isn't set up.
    Simulated,
    /// Not delivered. Someone needs to call the customer.
    NotReached,
}

impl CustomerReachability {
    pub(crate) fn new(
        OfflineReplyStatus { channel, next, is_text_only, was_shortened, progress }: OfflineReplyStatus,
        now: Timestamp,
    ) -> Self {
        // The view describes the latest reply, and `next` says how another one would be sent.
        let latest_channel =
            if let Some(OfflineReplyProgress::Sent(via, ..)) = progress { Some(via) } else { channel.ok() };
        let reason = next.err();
        let next = NextReply {
            by: next.ok(),
            reason,
            why: reason.map(explain_undelivered),
            text_only: is_text_only,
            max_chars: REPLY_CHARS_MAX,
        };

        let shortened = was_shortened && matches!(progress, Some(OfflineReplyProgress::Sent(..)));
        let view = Self {
            can_text: channel == Ok(Via::Text),
            by: latest_channel,
            state: None,
            at: None,
            why: channel.err().map(explain_undelivered),
            shortened,
            next,
        };

        let (state, at) = match progress {
            None => return view,
            Some(OfflineReplyProgress::Undelivered(reason)) => {
                return Self {
                    state: Some(OfflineReplyState::NotReached),
                    why: Some(explain_undelivered(reason)),
                    ..view
                };
            }
            Some(OfflineReplyProgress::Waiting(_)) if channel.is_err() => return view,
            // Only the overnight pause holds a reply for longer than its grace period.
            Some(OfflineReplyProgress::Waiting(until)) if until.since(now) > GRACE_MAX => {
                (OfflineReplyState::Night, Some(until))
            }
            Some(OfflineReplyProgress::Waiting(_)) => (OfflineReplyState::Follows, None),
            Some(OfflineReplyProgress::Sent(_, state, since)) => match state {
                DeliveryState::Accepted | DeliveryState::Sent => (OfflineReplyState::Sent, Some(since)),
                DeliveryState::Delivered => (OfflineReplyState::Delivered, Some(since)),
                DeliveryState::Simulated => (OfflineReplyState::Simulated, Some(since)),
                _ if state.is_unsettled() => (OfflineReplyState::Sending, None),
                _ => return view,
            },
        };

        Self { state: Some(state), at, ..view }
    }
}

impl NextReply {
    pub(crate) const fn allows_manual_text(self) -> bool {
        !matches!(
            self.reason,
            Some(
                DeliveryReason::Silenced
                    | DeliveryReason::NoConsent
                    | DeliveryReason::TermsMissing
                    | DeliveryReason::NotTextable
                    | DeliveryReason::BadNumber
            )
        )
    }

    pub(crate) const fn is_opted_out(self) -> bool {
        matches!(self.reason, Some(DeliveryReason::Silenced))
    }
}
