use std::collections::BTreeSet;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::time_off::TimeOff;
use crate::business::business_hours::QuietHours;
use crate::ids::{RecipientId, TeammateId, UserId};
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::phone::PhoneNumber;
use crate::time::{Clock, Timestamp};

/// A recipient's role in the business. It doesn't decide who is texted about a new chat: routing does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum RecipientRole {
    /// Also gets alerts about Deskbell's own problems, and is the first escalation step for an urgent chat.
    Owner,
    /// Any other teammate.
    Manager,
}

crate::stable_names!(RecipientRole { Owner = "owner", Manager = "manager" });

/// Why a number can no longer be texted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum DisabledReason {
    /// The recipient opted out by texting STOP. The carrier blocks all texts until they text START.
    OptedOut,
    /// The number is a landline or is out of service.
    BadNumber,
}

/// Consecutive failed texts that indicate a real problem, rather than a carrier glitch or a phone being off.
pub const TEXTS_FAIL_AFTER: usize = 3;

impl DisabledReason {
    /// Consecutive failures for this reason before the number is disabled.
    pub const fn failures_needed(self) -> usize {
        match self {
            Self::OptedOut => 1,
            Self::BadNumber => TEXTS_FAIL_AFTER,
        }
    }
}

crate::stable_names!(DisabledReason { OptedOut = "opted_out", BadNumber = "bad_number" });

pub const EMAIL_AFTER: Duration = Duration::from_secs(5 * 60);
const URGENT_EMAIL_AFTER: Duration = Duration::from_secs(60);

/// When a recipient is notified by email.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum EmailPolicy {
    /// Never send email.
    #[default]
    Never,
    /// Send an email with every text.
    AtOnce,
    /// Send an email if the text isn't delivered within 5 minutes (1 minute for urgent chats), or immediately
    /// if a text can't be sent.
    IfTextFails,
}

crate::stable_names!(EmailPolicy { Never = "never", AtOnce = "at_once", IfTextFails = "if_text_fails" });

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipient {
    pub id: RecipientId,
    pub name: String,
    /// The linked admin panel account, if any.
    pub user_id: Option<UserId>,
    pub phone: PhoneNumber,
    /// The normalized email address.
    pub email: Option<String>,
    pub email_when: EmailPolicy,
    pub role: RecipientRole,
    /// The notice types the recipient wants; `None` means all enabled types.
    pub types: Option<BTreeSet<NoticeType>>,
    /// Overrides the business's quiet hours; urgent notices ignore both.
    pub quiet_hours: Option<QuietHours>,
    /// Zero-based position in the list.
    pub position: i32,
    /// Until the number is verified, it only gets tests.
    pub verified_at: Option<Timestamp>,
    pub disabled_reason: Option<DisabledReason>,
    /// Set when the last [`TEXTS_FAIL_AFTER`] texts failed or one has a long delay. The recipient is still
    /// texted; the next delivered text clears the flag.
    pub texts_fail: bool,
    /// Whether the linked user has push notifications enabled on any device.
    pub has_device: bool,
    /// The delay between a push notification and its text; 0 sends both together.
    pub text_after_s: i32,
    /// May include past entries.
    pub time_off: Vec<TimeOff>,
    pub created_at: Timestamp,
}

impl Recipient {
    /// An unverified recipient with default preferences.
    pub fn new(clock: &dyn Clock, name: impl Into<String>, phone: PhoneNumber, role: RecipientRole) -> Self {
        Self {
            id: RecipientId::mint(clock),
            name: name.into(),
            user_id: None,
            phone,
            email: None,
            email_when: EmailPolicy::Never,
            role,
            types: None,
            quiet_hours: None,
            position: 0,
            verified_at: None,
            disabled_reason: None,
            texts_fail: false,
            has_device: false,
            text_after_s: 0,
            time_off: Vec::new(),
            created_at: clock.now(),
        }
    }

    /// What was known about the old number doesn't apply to a new one.
    pub fn change_phone(&mut self, phone: &PhoneNumber) {
        if *phone != self.phone {
            self.phone = phone.clone();
            self.verified_at = None;
            self.disabled_reason = None;
            self.texts_fail = false;
        }
    }

    pub fn is_teammate(&self, id: TeammateId) -> bool {
        id.as_uuid() == self.id.as_uuid() || Some(id.as_uuid()) == self.user_id.map(UserId::as_uuid)
    }

    /// Whether they may get anything but a test, on any channel. Disabling a teammate unconfirms their number.
    pub const fn may_be_notified(&self) -> bool {
        self.verified_at.is_some()
    }

    pub const fn is_textable(&self) -> bool {
        self.may_be_notified() && self.disabled_reason.is_none()
    }

    pub const fn is_sms_unreachable(&self) -> bool {
        self.disabled_reason.is_some() || self.texts_fail
    }

    /// The email address, if email notifications are enabled.
    pub fn notification_email(&self) -> Option<&str> {
        self.email.as_deref().filter(|_| self.email_when != EmailPolicy::Never)
    }

    pub fn time_off_at(&self, now: Timestamp) -> impl Iterator<Item = &TimeOff> {
        self.time_off.iter().filter(move |entry| (entry.from..entry.until).contains(&now))
    }

    pub fn away_until(&self, now: Timestamp) -> Option<Timestamp> {
        self.time_off_at(now).map(|entry| entry.until).max()
    }

    pub fn is_away(&self, now: Timestamp) -> bool {
        self.away_until(now).is_some()
    }

    /// This person, or their substitute if they're away. The most recently entered time off wins.
    pub fn or_substitute<'a>(&'a self, recipients: &'a [Self], now: Timestamp) -> Option<&'a Self> {
        let substitute_for = |away: &&'a Self| {
            let named = away.time_off_at(now).filter(|entry| entry.substitute.is_some());
            let id = named.max_by_key(|entry| entry.id)?.substitute?;
            recipients.iter().find(|other| other.id == id)
        };

        // Bound the chain, since substitutes can form a cycle.
        let mut chain = std::iter::successors(Some(self), substitute_for).take(recipients.len());
        chain.find(|person| !person.is_away(now))
    }

    /// A copy for planning emails and pushes, since STOP and a bad number only block texts.
    #[must_use]
    pub fn for_non_sms(&self) -> Self {
        Self { disabled_reason: None, texts_fail: self.is_sms_unreachable(), ..self.clone() }
    }

    /// How long an email waits for the text to arrive; `None` if this kind isn't emailed.
    pub fn email_delay(&self, kind: NoticeKind, are_texts_sent: bool) -> Option<Duration> {
        if self.notification_email().is_none() || kind == NoticeKind::ReplyReceipt {
            return None;
        }

        let waits = self.uses_email_as_fallback(kind) && are_texts_sent && !self.is_sms_unreachable();
        Some(match (waits, kind.is_urgent()) {
            (false, _) => Duration::ZERO,
            (true, true) => URGENT_EMAIL_AFTER,
            (true, false) => EMAIL_AFTER,
        })
    }

    /// False for a test, which tries both channels.
    pub fn uses_email_as_fallback(&self, kind: NoticeKind) -> bool {
        self.email_when == EmailPolicy::IfTextFails && kind != NoticeKind::Test
    }

    pub fn wants(&self, kind: NoticeType) -> bool {
        self.types.as_ref().is_none_or(|types| types.contains(&kind))
    }
}
