//! What can happen to a chat. Each event carries the facts that its rule needs.

use super::Assignee;
use crate::conversations::channel::MessageChannel;
use crate::conversations::owner::Handling;
use crate::conversations::wait_check::WaitCheck;
use crate::ids::TeammateId;
use crate::time::Timestamp;

/// `seen` is the last message that the teammate has seen. `customer_wrote_at` is the time of the customer's last one.
#[derive(Clone, Copy, Debug)]
pub enum Event {
    /// A customer's message after the first.
    Message(NewMessage),
    /// The chat was just started by a contact form from a blocked sender.
    BlockedForm,
    /// The chat was just started by a safety hazard from a blocked number.
    BlockedHazard,
    /// A teammate picked up the customer's call. Apply it at the time of the call.
    CallAnswered {
        by: TeammateId,
    },

    /// The chat's last message is a new reply. `by` is `None` for an API token.
    Reply {
        by: Option<Claimant>,
    },
    /// Follows a texted reply whose author's phone hadn't shown every message. `request_at` is the time of the first
    /// of those that needs a reply.
    ReplyMissed {
        seen: i64,
        request_at: Option<Timestamp>,
    },
    /// No channel could deliver this reply.
    ReplyFailed {
        seq: i64,
    },
    /// The reply that ended this wait was removed, and the customer still needs one.
    ReplyRemoved {
        waiting_since: Timestamp,
        assignee: Option<TeammateId>,
        /// Whether that reply was what claimed the emergency.
        was_claim: bool,
    },
    /// The first reply was removed, and doesn't count as a response. `next_at` is the time of the next one.
    FirstReplyRemoved {
        next_at: Option<Timestamp>,
    },
    /// The reply that wasn't delivered was removed, so there's nothing left to deliver.
    FailedReplyRemoved,
    /// The customer can now be texted, after a reply was refused because they hadn't agreed to that.
    TextsAllowed,
    /// A teammate called the customer and spoke to them.
    Spoke {
        by: Claimant,
        seen: i64,
    },
    NoReplyNeeded {
        seen: i64,
    },
    /// An emergency's claimant says that it's over. Follows `NoReplyNeeded`.
    Done {
        by: Claimant,
    },

    /// A teammate starts an emergency.
    MarkUrgent {
        customer_wrote_at: Option<Timestamp>,
    },
    /// A teammate or the customer ends one. Refused if they haven't seen the last urgent message.
    NotUrgent {
        seen: i64,
        last_urgent_seq: i64,
        /// The last message that staff were notified about.
        announced_seq: i64,
    },

    /// Refused while a teammate is handling the chat.
    Claim(Claimant),
    /// A claim that's never refused.
    TakeOver(Claimant),
    /// Follows a claim from a phone that hadn't shown the chat's emergency yet.
    ClaimMissed {
        seen: i64,
    },
    /// An emergency's claimant opted out of texts.
    ClaimAbandoned,
    /// Follows an API token's **New text**. The token's creator isn't expecting the response.
    ScriptTexted {
        handling_before: Handling,
    },
    Assign {
        to: Teammate,
        customer_wrote_at: Option<Timestamp>,
    },
    Release {
        customer_wrote_at: Option<Timestamp>,
    },
    /// A teammate can't take an emergency, so everyone else is alerted.
    Pass {
        by: Claimant,
        customer_wrote_at: Option<Timestamp>,
        has_someone_to_alert: bool,
    },
    /// The chat moved to another group.
    Transfer {
        customer_wrote_at: Option<Timestamp>,
    },

    /// Without `seen`, it's never refused.
    Close {
        seen: Option<i64>,
    },
    Reopen,
    /// Closes the chat as spam, until someone reopens, claims, assigns, or replies to it.
    Block,
    /// The chat's number was unblocked. The chat stays closed.
    Unblock,

    /// The settings changed while the first message was held for opening.
    StillHeld,
    /// The notification policy ran.
    Checked(WaitCheck),
}

#[derive(Clone, Copy, Debug)]
pub struct NewMessage {
    pub kind: MessageKind,
    pub channel: MessageChannel,
    pub is_announcement_pending: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// A bare thanks, or an automatic response. No one is notified.
    Silent,
    /// "OK", or a reaction. It's announced, but needs no reply.
    Acknowledgment,
    Request,
    Urgent,
    /// A safety hazard in a lesser emergency, or in a blocked chat.
    NewHazard,
}

#[derive(Clone, Copy, Debug)]
pub struct Teammate {
    /// The same for a user and their linked phone.
    pub id: TeammateId,
    pub acting_as: Assignee,
}

/// A teammate who acts on a chat that may be assigned.
#[derive(Clone, Copy, Debug)]
pub struct Claimant {
    pub person: Teammate,
    pub is_assignee: bool,
    pub is_assignee_disabled: bool,
    /// Whether the chat is open, and its assignee was sent its job details.
    pub is_assignees_job: bool,
    /// Whether an emergency is still looking for someone to take it.
    pub is_escalating: bool,
}
