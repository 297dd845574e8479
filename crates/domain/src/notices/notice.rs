//! A notice before its recipients are chosen.

use crate::conversations::owner::Owner;
use crate::conversations::wait_check::Occasion;
use crate::ids::{GroupId, RecipientId, TeammateId};
use crate::notice_facts::{ClaimStatus, Content, NoticeFacts};
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::team::recipient::Recipient;

#[derive(Clone, Copy, Debug)]
pub struct Notice {
    pub kind: NoticeKind,
    /// For an urgent notice: the type it would otherwise have. Recipients with urgent notices off get that.
    pub fallback_type: Option<NoticeType>,
    /// The one recipient to text; `None` means all.
    pub only: Option<RecipientId>,
    /// The chat's routing group.
    pub group: Option<GroupId>,
    pub owner: Owner,
    /// Whether routing applies only if the handler can't be reached.
    pub is_for_handler: bool,
    /// `None` for the message that began the chat or its emergency.
    pub occasion: Option<Occasion>,
    /// Set for a pass, its first repeat, and the customer's messages after it. Everyone but this teammate is notified.
    pub passed_by: Option<TeammateId>,
    /// Time since the wait began or the chat became urgent; 0 except for reminders.
    pub waited_s: u64,
}

impl Notice {
    pub const fn new(kind: NoticeKind) -> Self {
        Self {
            kind,
            fallback_type: None,
            only: None,
            group: None,
            owner: Owner::None,
            is_for_handler: false,
            occasion: None,
            passed_by: None,
            waited_s: 0,
        }
    }

    pub(crate) fn is_handled_by(&self, person: &Recipient) -> bool {
        self.owner.handler().is_some_and(|id| person.is_teammate(id))
    }

    pub(crate) fn was_passed_by(&self, person: &Recipient) -> bool {
        self.passed_by.is_some_and(|id| person.is_teammate(id))
    }
}

impl NoticeFacts {
    /// Says who claimed the chat, and keeps what made it urgent, unless the recipient is the one talking to the customer.
    pub fn adapt_to(&mut self, to: &Recipient, notice: &Notice, recipients: &[Recipient]) {
        let Content::Chat(chat) = &mut self.content else { return };
        let is_claimant = notice.owner.is_claimed() && notice.is_handled_by(to);
        let is_only_recipient = notice.only == Some(to.id);

        // A teammate who stands in for an unreachable phone keeps their quiet hours.
        if !is_only_recipient {
            chat.is_talking_to_customer = false;
        }

        let emergency = &mut chat.emergency;
        emergency.can_pass = notice.kind.is_urgent()
            && recipients.iter().any(|other| other.id != to.id && other.is_textable());
        if notice.passed_by.is_some() {
            let passer = recipients.iter().find(|person| notice.was_passed_by(person));
            emergency.claim =
                ClaimStatus::Passed(passer.map_or("a teammate", |person| &person.name).to_owned());
        }

        let may_escalate = matches!(
            notice.occasion,
            Some(
                Occasion::ClaimCheck | Occasion::MarkedUrgent | Occasion::Escalation | Occasion::HourlyRepeat
            )
        );
        if is_claimant && may_escalate {
            emergency.claim = ClaimStatus::NeedsConfirmation;
        } else if is_claimant && notice.kind.is_urgent() {
            emergency.claim = ClaimStatus::Theirs;
        }

        let knows_the_chat = is_claimant || is_only_recipient;
        if knows_the_chat {
            emergency.cause = None;
            return;
        }

        let is_about_emergency = notice.kind.is_urgent() || emergency.cause.is_some();
        if notice.owner.is_claimed() && is_about_emergency {
            let claimant = recipients.iter().find(|person| notice.is_handled_by(person));
            let name = claimant.map_or("a teammate", |person| &person.name);
            emergency.claim = ClaimStatus::Teammate(name.to_owned());
        }
    }
}
