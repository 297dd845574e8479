use std::collections::BTreeSet;

use deskbell_domain::company::opening_hours::QuietHours;
use deskbell_domain::conversations::body::masked_address;
use deskbell_domain::notices::kind::NoticeType;
use deskbell_domain::people::recipient::{DisabledReason, MailWhen, Recipient, RecipientRole};
use deskbell_domain::{RecipientId, Timestamp, UserId};
use serde::Serialize;
use utoipa::ToSchema;

/// Someone whose phone is texted.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Recipient)]
pub(crate) struct RecipientView {
    id: RecipientId,
    name: String,
    /// Who they are in the panel; null if they do not use it, or nobody has said so.
    user_id: Option<UserId>,
    /// E.164 for an admin, masked for an agent.
    #[schema(example = "+14155552671")]
    phone: String,
    /// Masked for an agent.
    email: Option<String>,
    email_when: MailWhen,
    role: RecipientRole,
    /// The types they want; null is all that are switched on.
    types: Option<BTreeSet<NoticeType>>,
    /// When they want to be left alone; null is whenever the company does.
    quiet_hours: Option<QuietHours>,
    /// Place in the list.
    position: i32,
    /// Whether the number was shown to be theirs. Nobody is texted before, except with a test.
    verified: bool,
    verified_at: Option<Timestamp>,
    /// Why they are not texted any more, if they are not.
    disabled_reason: Option<DisabledReason>,
    /// Whether texts to them do not arrive: three failed, or one is held up. They are texted all the same; one that arrives ends this.
    texts_fail: bool,
    /// Whether their user has alerts switched on somewhere.
    has_device: bool,
    /// In the list: whether the push service refuses the alerts to one of those devices.
    pub(crate) alerts_fail: bool,
    /// How long an ordinary text waits for them to look at its alert.
    text_after_s: i32,
    /// Until when they are away, if they are now: see `GET /api/v1/duty`.
    pub(crate) away_until: Option<Timestamp>,
    created_at: Timestamp,
}

impl RecipientView {
    pub(crate) fn masked(recipient: Recipient) -> Self {
        let phone = recipient.phone.masked();
        let email = recipient.email.as_deref().map(masked_address);
        Self { phone, email, ..Self::from(recipient) }
    }
}

impl From<Recipient> for RecipientView {
    fn from(recipient: Recipient) -> Self {
        Self {
            id: recipient.id,
            name: recipient.name,
            user_id: recipient.user_id,
            phone: recipient.phone.as_e164().to_owned(),
            email: recipient.email,
            email_when: recipient.email_when,
            role: recipient.role,
            types: recipient.types,
            quiet_hours: recipient.quiet_hours,
            position: recipient.position,
            verified: recipient.verified_at.is_some(),
            verified_at: recipient.verified_at,
            disabled_reason: recipient.disabled_reason,
            texts_fail: recipient.texts_fail,
            has_device: recipient.has_device,
            alerts_fail: false,
            text_after_s: recipient.text_after_s,
            away_until: None,
            created_at: recipient.created_at,
        }
    }
}
