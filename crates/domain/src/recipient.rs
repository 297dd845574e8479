//! The people whose phones are texted.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::ids::{RecipientId, UserId};
use crate::notice::{NoticeKind, NoticeType};
use crate::opening_hours::QuietHours;
use crate::phone::PhoneNumber;
use crate::time::Timestamp;

/// What a recipient is to the company; the owner is texted first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum RecipientRole {
    /// Owns the company.
    Owner,
    /// Answers for the owner.
    Manager,
}

crate::stable_names!(RecipientRole { Owner = "owner", Manager = "manager" });

/// Why a number cannot be texted any more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum DisabledReason {
    /// They answered STOP; the carrier blocks every text until they answer START.
    OptedOut,
    /// It is a landline, or no longer in use.
    BadNumber,
}

/// After so many texts in a row that did not arrive, something is wrong: carriers err, and phones are off for a while.
pub const TEXTS_FAIL_AFTER: usize = 3;

impl DisabledReason {
    /// How many texts in a row have to fail for this reason before the number is given up: STOP is STOP.
    pub const fn failures_needed(self) -> usize {
        match self {
            Self::OptedOut => 1,
            Self::BadNumber => TEXTS_FAIL_AFTER,
        }
    }
}

crate::stable_names!(DisabledReason { OptedOut = "opted_out", BadNumber = "bad_number" });

const MAIL_AFTER: Duration = Duration::from_secs(5 * 60);
const URGENT_MAIL_AFTER: Duration = Duration::from_secs(60);

/// When a recipient is told by mail.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum MailWhen {
    /// Texts only.
    #[default]
    Never,
    /// Beside each text.
    AtOnce,
    /// When the text has not arrived after 5 minutes (1 in an emergency), and at once where none can be sent.
    IfTextFails,
}

crate::stable_names!(MailWhen { Never = "never", AtOnce = "at_once", IfTextFails = "if_text_fails" });

/// Someone who may be texted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipient {
    /// The recipient's id.
    pub id: RecipientId,
    /// How the panel calls them.
    pub name: String,
    /// Who they are in the panel, if they use it.
    pub user_id: Option<UserId>,
    /// Where the texts go.
    pub phone: PhoneNumber,
    /// Where mails go: see [`crate::body::mailable`].
    pub email: Option<String>,
    /// When they do.
    pub email_when: MailWhen,
    /// Owner or manager.
    pub role: RecipientRole,
    /// The types of notice they want; `None` is all that are switched on.
    pub types: Option<BTreeSet<NoticeType>>,
    /// When they want to be left alone, in place of the company's quiet hours; urgent notices pass.
    pub quiet_hours: Option<QuietHours>,
    /// Place in the list, from 0.
    pub position: i32,
    /// When the number was shown to be theirs; nobody is texted before, except with a test.
    pub verified_at: Option<Timestamp>,
    /// Why the number cannot be texted any more, if it cannot.
    pub disabled_reason: Option<DisabledReason>,
    /// Whether texts do not arrive: the last [`TEXTS_FAIL_AFTER`] failed, or one is held up for long. It is texted all the
    /// same; the next text that arrives ends this.
    pub texts_fail: bool,
    /// When they were added.
    pub created_at: Timestamp,
}

impl Recipient {
    /// Whether chats are told of at their number.
    pub const fn is_texted(&self) -> bool {
        self.verified_at.is_some() && self.disabled_reason.is_none()
    }

    /// Whether texts did reach them once, or might have, and do not any more.
    pub const fn is_lost(&self) -> bool {
        self.disabled_reason.is_some() || self.texts_fail
    }

    /// Their address, if they want mails.
    pub fn mailed_at(&self) -> Option<&str> {
        self.email.as_deref().filter(|_| self.email_when != MailWhen::Never)
    }

    /// The same person for the rules of who is told by mail: STOP and a bad number end texts only.
    #[must_use]
    pub fn for_mail(&self) -> Self {
        Self { disabled_reason: None, texts_fail: self.is_lost(), ..self.clone() }
    }

    /// How long a mail leaves to the text; none if they get no mail of this kind.
    pub fn mail_delay(&self, kind: NoticeKind, are_texts_sent: bool) -> Option<Duration> {
        self.mailed_at().filter(|_| kind != NoticeKind::AnswerReceipt)?;
        let waits = self.is_mailed_only_without_text(kind) && are_texts_sent && !self.is_lost();
        Some(match (waits, kind.is_urgent()) {
            (false, _) => Duration::ZERO,
            (true, true) => URGENT_MAIL_AFTER,
            (true, false) => MAIL_AFTER,
        })
    }

    /// A test tries both ways.
    pub fn is_mailed_only_without_text(&self, kind: NoticeKind) -> bool {
        self.email_when == MailWhen::IfTextFails && kind != NoticeKind::Test
    }

    /// Whether they want notices of this type.
    pub fn wants(&self, kind: NoticeType) -> bool {
        self.types.as_ref().is_none_or(|types| types.contains(&kind))
    }
}
