//! Who is responsible for a chat. The inbox shows an assignee indefinitely, but responsibility lapses.

use std::time::Duration;

use super::ConversationStatus;
use super::passers::Passers;
use crate::conversations::emergency::stays_urgent;
use crate::ids::TeammateId;
use crate::time::Timestamp;

/// How long a reply, claim, or assignment keeps someone responsible.
pub const OWNERSHIP: Duration = Duration::from_hours(12);
/// How long a phone counts as active in a chat after replying.
pub const ACTIVE_CHAT_WINDOW: Duration = Duration::from_mins(30);
/// An emergency's claimant who hasn't reached the customer by then may have fallen asleep.
pub(crate) const CLAIM_CHECK: Duration = Duration::from_mins(30);
/// For this long after a teammate acts on a passed emergency, the passer's replies are probably about the handoff.
const HANDOFF: Duration = Duration::from_hours(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    None,
    /// They had the chat before the customer reopened it, or more than 12 hours ago.
    Previous(TeammateId),
    /// They have the chat, but haven't accepted what it needs now.
    Assigned(TeammateId),
    /// They took responsibility by claiming the chat or reaching the customer.
    Claimed(TeammateId),
}

impl Owner {
    /// Who is notified first.
    pub const fn handler(self) -> Option<TeammateId> {
        match self {
            Self::Assigned(id) | Self::Claimed(id) => Some(id),
            Self::None | Self::Previous(_) => None,
        }
    }

    pub const fn is_claimed(self) -> bool {
        matches!(self, Self::Claimed(_))
    }
}

/// What the team last did about a chat.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Handling {
    /// Whoever last replied, claimed, or was assigned.
    pub handler_id: Option<TeammateId>,
    pub handled_at: Timestamp,
    /// The last message that the handler took responsibility for. `None` if they haven't.
    pub claimed_seq: Option<i64>,
    /// The reply that made the claim, unless someone has also claimed the chat on purpose.
    pub claiming_reply_seq: Option<i64>,
    /// Whether the claimant has reached the customer, or confirmed the claim when asked.
    pub is_confirmed: bool,
    /// Whether the claimant has said that the emergency is over, and no one has had to respond to the customer since.
    pub is_done: bool,
    /// When a stopped escalation last started over.
    pub restarted_at: Option<Timestamp>,
    /// When the last reminder, digest, or escalation step went out.
    pub repeated_at: Option<Timestamp>,
    /// When a teammate marked the chat urgent, until someone reaches the customer.
    pub marked_urgent_at: Option<Timestamp>,
    /// When a teammate or the customer last said that it isn't urgent.
    pub marked_not_urgent_at: Option<Timestamp>,
    /// When an emergency was last passed to the team.
    pub passed_at: Option<Timestamp>,
    /// Who has passed it, until the emergency is over. That outlasts a teammate's claim.
    pub passers: Passers,
    /// When the settings last changed while the first message was held for opening. The new settings can't tell that
    /// it was.
    pub held_at: Option<Timestamp>,
}

impl Handling {
    pub fn owner(&self, status: ConversationStatus, at: Timestamp) -> Owner {
        let Some(id) = self.handler_id else { return Owner::None };
        if status == ConversationStatus::Waiting || at.since(self.handled_at) >= OWNERSHIP {
            Owner::Previous(id)
        } else if self.claimed_seq.is_some() {
            Owner::Claimed(id)
        } else {
            Owner::Assigned(id)
        }
    }

    /// Whether a teammate has ever claimed, assigned, passed, or replied to the chat, or has marked it urgent.
    pub fn has_begun(&self) -> bool {
        self.handled_at != Timestamp::default() || self.marked_urgent_at.is_some()
    }

    /// Whether the emergency was passed, and no one has had it since.
    pub fn is_with_team(&self, status: ConversationStatus, at: Timestamp) -> bool {
        self.passers.latest().is_some() && self.owner(status, at).handler().is_none()
    }

    /// Claiming again after the check on a claim confirms it.
    #[must_use]
    pub fn claimed(self, by: TeammateId, seq: i64, now: Timestamp) -> Self {
        let is_claimant = self.handler_id == Some(by) && self.claimed_seq.is_some();
        // The check comes up to a minute early, for bundling.
        let earliest_check_at = self.handled_at.plus(CLAIM_CHECK).minus(Duration::from_mins(1));
        let was_asked = self.repeated_at.is_some_and(|at| at > earliest_check_at);
        Self { is_confirmed: is_claimant && (self.is_confirmed || was_asked), ..self.reached(by, seq, now) }
    }

    /// Someone replied to the customer or spoke to them, having seen message `seq`.
    #[must_use]
    pub const fn reached(self, by: TeammateId, seq: i64, now: Timestamp) -> Self {
        Self {
            handler_id: Some(by),
            handled_at: now,
            claimed_seq: Some(seq),
            is_confirmed: true,
            is_done: false,
            ..self
        }
    }

    /// The chat goes to someone who hasn't accepted it, or to no one. A running escalation keeps its pace.
    #[must_use]
    pub const fn handed_off(self, to: Option<TeammateId>, was_waiting: bool, now: Timestamp) -> Self {
        let is_running = was_waiting && self.claimed_seq.is_none();
        let restarted_at = if is_running { self.restarted_at } else { Some(now) };
        Self { handler_id: to, handled_at: now, restarted_at, ..self.unclaimed() }
    }

    #[must_use]
    pub fn unpassed(self) -> Self {
        Self { passers: Passers::default(), ..self }
    }

    /// Whether a reply from this teammate leaves the emergency as it is. "Someone else will call you" mustn't stop the
    /// search for that someone, or take the chat from them.
    pub fn stands_aside(&self, teammate: TeammateId, now: Timestamp) -> bool {
        let has_just_taken_over = |handler| handler != teammate && now.since(self.handled_at) < HANDOFF;
        self.passers.may_include(teammate) && self.handler_id.is_none_or(has_just_taken_over)
    }

    #[must_use]
    pub const fn unclaimed(self) -> Self {
        Self { claimed_seq: None, claiming_reply_seq: None, is_confirmed: false, is_done: false, ..self }
    }

    /// Discards what a clock that ran ahead recorded, and a pass that's older than any emergency.
    #[must_use]
    pub fn as_of(self, now: Timestamp) -> Self {
        let is_pass_current = self.passed_at.is_some_and(|at| stays_urgent(at, now));
        Self {
            handled_at: self.handled_at.min(now),
            restarted_at: self.restarted_at.map(|at| at.min(now)),
            marked_urgent_at: self.marked_urgent_at.map(|at| at.min(now)),
            passed_at: self.passed_at.map(|at| at.min(now)),
            held_at: self.held_at.map(|at| at.min(now)),
            repeated_at: self.repeated_at.filter(|at| !at.is_ahead_of(now)),
            ..if is_pass_current { self } else { self.unpassed() }
        }
    }
}
