//! The delivery status of answers that the customer has not seen in the chat.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::Via;
use deskbell_domain::delivery::{DeliveryReason, DeliveryState};
use deskbell_domain::notices::wording::REPLY_CHARS_MAX;
use deskbell_domain::reaching::{GRACE_MAX, why_not};
use deskbell_store::model::reach::{Reach, ReachProgress};
use serde::Serialize;
use utoipa::ToSchema;

/// Whether and how far answers follow the customer.
#[derive(Clone, Copy, Debug, Serialize, ToSchema)]
#[schema(as = Reach)]
pub(crate) struct ReachView {
    /// Whether an answer that they do not see is texted to them.
    pub(crate) can_text: bool,
    /// The way that the latest answers took, or else that an unseen one would take.
    pub(crate) by: Option<Via>,
    /// Of the latest answers, while the customer has not seen them in the chat.
    pub(crate) state: Option<ReachState>,
    /// Since when it is so; with `night`, when the text goes.
    pub(crate) at: Option<Timestamp>,
    /// Why they were not reached, or cannot be, in a sentence.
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
    /// Null if it can't be sent.
    pub(crate) by: Option<Via>,
    /// Why it can't be sent.
    reason: Option<DeliveryReason>,
    /// The reason as a sentence.
    pub(crate) why: Option<&'static str>,
    /// Whether the widget and emails leave it out, because the customer's number has texted.
    pub(crate) text_only: bool,
    /// A longer reply is shortened in a text.
    max_chars: usize,
}

/// `follows`: a text or mail does, unless they read it first; `night`: it waits for the morning; `not_reached`: somebody has to call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ReachState {
    Follows,
    Night,
    Sending,
    Sent,
    Delivered,
    Simulated,
    NotReached,
}

impl ReachView {
    pub(crate) fn new(
        Reach { way, next, is_text_only, was_shortened, progress }: Reach,
        now: Timestamp,
    ) -> Self {
        let by = if let Some(ReachProgress::Sent(via, ..)) = progress { Some(via) } else { way.ok() };
        let reason = next.err();
        let next = NextReply {
            by: next.ok(),
            reason,
            why: reason.map(why_not),
            text_only: is_text_only,
            max_chars: REPLY_CHARS_MAX,
        };
        let shortened = was_shortened && matches!(progress, Some(ReachProgress::Sent(..)));
        let view = Self {
            can_text: way == Ok(Via::Text),
            by,
            state: None,
            at: None,
            why: way.err().map(why_not),
            shortened,
            next,
        };
        let (state, at) = match progress {
            None => return view,
            Some(ReachProgress::Unreached(reason)) => {
                return Self { state: Some(ReachState::NotReached), why: Some(why_not(reason)), ..view };
            }
            Some(ReachProgress::Waiting(_)) if way.is_err() => return view,
            Some(ReachProgress::Waiting(until)) if until.since(now) > GRACE_MAX => {
                (ReachState::Night, Some(until))
            }
            Some(ReachProgress::Waiting(_)) => (ReachState::Follows, None),
            Some(ReachProgress::Sent(_, state, since)) => match state {
                DeliveryState::Accepted | DeliveryState::Sent => (ReachState::Sent, Some(since)),
                DeliveryState::Delivered => (ReachState::Delivered, Some(since)),
                DeliveryState::Simulated => (ReachState::Simulated, Some(since)),
                _ if state.is_unsettled() => (ReachState::Sending, None),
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
            Some(DeliveryReason::Silenced | DeliveryReason::NotTextable | DeliveryReason::BadNumber)
        )
    }
}
