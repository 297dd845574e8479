use std::collections::BTreeSet;

use deskbell_domain::business::business_hours::QuietHours;
use deskbell_domain::conversations::message_input::mask_email;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::team::recipient::{DisabledReason, EmailPolicy, Recipient, RecipientRole};
use deskbell_domain::{RecipientId, Timestamp, UserId};
use serde::Serialize;
use utoipa::ToSchema;

/// A person who receives text notifications.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Recipient)]
pub(crate) struct RecipientView {
    pub(crate) id: RecipientId,
    name: String,
    /// The ID of the linked user. Null if the recipient isn't linked to a user.
    user_id: Option<UserId>,
    /// The phone number, in E.164 format. Masked for agents.
    #[schema(example = "+14155552671")]
    phone: String,
    /// The address for email notifications. Masked for agents.
    email: Option<String>,
    email_when: EmailPolicy,
    role: RecipientRole,
    /// The notification types the recipient receives, among those enabled in the notification settings. If null,
    /// they receive all enabled types.
    types: Option<BTreeSet<NoticeType>>,
    /// The recipient's quiet hours. If null, the business's quiet hours apply.
    quiet_hours: Option<QuietHours>,
    /// The recipient's position in the list.
    position: i32,
    /// Whether the phone number is confirmed. Until it is, the recipient receives only test texts.
    verified: bool,
    verified_at: Option<Timestamp>,
    /// Why texts to this recipient are disabled. Null if they're enabled.
    disabled_reason: Option<DisabledReason>,
    /// Whether texts to this recipient are failing: three have failed, or one is delayed. Texts are still
    /// sent, and a successful delivery clears this flag.
    texts_fail: bool,
    /// Whether the linked user has push notifications enabled on any device.
    has_device: bool,
    /// Whether the push service is rejecting notifications to any of the user's devices. Set only in
    /// responses to GET.
    pub(crate) alerts_fail: bool,
    /// How long to delay a non-urgent text so the recipient can open the push notification first, in seconds.
    text_after_s: i32,
    /// When the recipient returns, if they're currently away. Set only in responses to GET.
    pub(crate) away_until: Option<Timestamp>,
    /// When the recipient's quiet hours end, if they're currently in effect. Set only in responses to GET.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(crate) quiet_until: Option<Timestamp>,
    created_at: Timestamp,
}

impl RecipientView {
    pub(crate) fn masked(recipient: Recipient) -> Self {
        let phone = recipient.phone.masked();
        let email = recipient.email.as_deref().map(mask_email);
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
            quiet_until: None,
            created_at: recipient.created_at,
        }
    }
}
