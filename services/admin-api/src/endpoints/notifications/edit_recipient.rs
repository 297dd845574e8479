//! Changing the number re-enables the recipient, revokes the links sent to the old number, and leaves the new
//! one unverified until the admin confirms it (`"verified": true`).

use std::collections::BTreeSet;

use actix_web::web::{Data, Json, Path};
use deskbell_domain::business::business_hours::QuietHours;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::team::recipient::{EmailPolicy, Recipient, RecipientRole};
use deskbell_domain::{RecipientId, Timestamp, UserId};
use deskbell_http::{JsonBody, Problem};
use deskbell_store::RecipientEditOutcome;
use serde::{Deserialize, Deserializer};
use utoipa::ToSchema;
use validator::{Validate, ValidationError};

use super::add_recipient::{one_line, parse_email, parse_phone, refuse_own_number, require_user};
use crate::audit;
use crate::principal::AdminUser;
use crate::problems::{no_such_recipient, number_taken};
use crate::state::AppState;
use crate::view::recipient::RecipientView;

/// The fields to update. Omitted fields are unchanged, and so are null ones, unless the field says what null does.
#[derive(Clone, Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct EditRecipient {
    #[validate(custom(function = "one_line"))]
    name: Option<String>,
    /// The ID of the user to link to this recipient, or null to unlink them.
    #[serde(default, deserialize_with = "given")]
    user_id: Option<Option<UserId>>,
    /// A new phone number. It's unverified unless you also send `"verified": true`.
    phone: Option<String>,
    /// The address for email notifications, or null to remove it. Changing or removing the address revokes the
    /// links sent to this recipient. No email is sent while `email_when` is `never`.
    #[serde(default, deserialize_with = "given")]
    email: Option<Option<String>>,
    email_when: Option<EmailPolicy>,
    role: Option<RecipientRole>,
    /// The notification types the recipient receives, among those enabled in the notification settings. If null,
    /// they receive all enabled types.
    #[serde(default, deserialize_with = "given")]
    types: Option<Option<BTreeSet<NoticeType>>>,
    /// The recipient's quiet hours. If null, the business's quiet hours apply.
    #[serde(default, deserialize_with = "given")]
    quiet_hours: Option<Option<QuietHours>>,
    #[validate(range(min = 0, max = 1_000))]
    position: Option<i32>,
    /// Set to `true` to attest that this is the recipient's number and that they agreed to be texted. Until
    /// then, they get only test texts.
    verified: Option<bool>,
    /// Set to null to re-enable the recipient. No other value is accepted.
    #[serde(default, deserialize_with = "given")]
    #[validate(custom(function = "only_cleared"))]
    #[schema(value_type = Option<String>)]
    disabled_reason: Option<Option<String>>,
}

/// Update a recipient
#[utoipa::path(patch, path = "/api/v1/notifications/recipients/{id}", operation_id = "update_recipient",
    params(("id" = Uuid, Path)), request_body = EditRecipient,
    responses((status = 200, description = "The updated recipient.", body = RecipientView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    id: Path<RecipientId>,
    JsonBody(mut body): JsonBody<EditRecipient>,
) -> Result<Json<RecipientView>, Problem> {
    let phone = match &body.phone {
        Some(raw) => Some(parse_phone(&state, raw).await?),
        None => None,
    };
    require_user(&state, body.user_id.flatten()).await?;

    let now = state.now();
    let recipients = state.store.recipients().await?;
    let existing = recipients.iter().find(|recipient| recipient.id == *id).ok_or_else(no_such_recipient)?;
    body.check_email(existing)?;

    if let Some(user_id) = body.user_id.unwrap_or(existing.user_id)
        && body.verified == Some(true)
        && state.store.user(user_id).await?.is_some_and(|user| user.disabled_at.is_some())
    {
        let detail = "This number belongs to a disabled teammate. Remove it, or enable them in \
                      Settings > Team.";
        return Err(Problem::conflict("user_disabled", detail));
    }

    let new_number = phone.as_ref().filter(|phone| **phone != existing.phone);
    if let Some(phone) = new_number {
        refuse_own_number(&state, phone).await?;
    }

    let has_new_address =
        body.email.as_ref().is_some_and(|email| email.is_some() && *email != existing.email);
    let is_newly_verified = body.verified == Some(true) && existing.verified_at.is_none();
    // Recipients get links that open chats without a login.
    if new_number.is_some() || has_new_address || is_newly_verified {
        admin.require_recent_auth(now)?;
    }

    let edit = |recipient: &mut Recipient| {
        let before = audit::recipient_detail(recipient);
        body.apply(recipient, phone.as_ref(), now);
        let detail = audit::diff(&before, &audit::recipient_detail(recipient));
        let target = format!("recipient:{}", recipient.id);
        state.audit_entry(&admin.actor(), "recipient.update", target, detail)
    };
    match state.store.edit_recipient(*id, &edit, now).await? {
        RecipientEditOutcome::Done(recipient) => Ok(Json(RecipientView::from(*recipient))),
        RecipientEditOutcome::NumberTaken => Err(number_taken()),
        RecipientEditOutcome::NotFound => Err(no_such_recipient()),
    }
}

impl EditRecipient {
    /// Also normalizes the address to its stored form.
    fn check_email(&mut self, existing: &Recipient) -> Result<(), Problem> {
        let address = parse_email(
            self.email.as_ref().unwrap_or(&existing.email).as_deref(),
            self.email_when.unwrap_or_default(),
        )?;
        if address.is_none() {
            self.email_when = Some(EmailPolicy::Never);
        }
        self.email = self.email.is_some().then_some(address);
        Ok(())
    }

    fn apply(&self, recipient: &mut Recipient, phone: Option<&PhoneNumber>, now: Timestamp) {
        if let Some(name) = &self.name {
            recipient.name = name.trim().to_owned();
        }
        recipient.user_id = self.user_id.unwrap_or(recipient.user_id);

        if let Some(phone) = phone {
            recipient.change_phone(phone);
        }

        if let Some(email) = &self.email {
            recipient.email.clone_from(email);
        }
        recipient.email_when = self.email_when.unwrap_or(recipient.email_when);

        recipient.role = self.role.unwrap_or(recipient.role);
        recipient.position = self.position.unwrap_or(recipient.position);
        if let Some(types) = &self.types {
            recipient.types.clone_from(types);
        }
        if let Some(quiet_hours) = &self.quiet_hours {
            recipient.quiet_hours.clone_from(quiet_hours);
        }

        match self.verified {
            Some(true) => recipient.verified_at = recipient.verified_at.or(Some(now)),
            Some(false) => recipient.verified_at = None,
            None => {}
        }
        if self.disabled_reason.is_some() {
            recipient.disabled_reason = None;
            recipient.texts_fail = false;
        }
    }
}

/// Distinguishes `null` from an absent field.
pub(crate) fn given<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<Option<T>>, D::Error> {
    Option::<T>::deserialize(deserializer).map(Some)
}

/// The validator skips null, so any value that gets here is invalid.
fn only_cleared(_reason: &str) -> Result<(), ValidationError> {
    Err(ValidationError::new("disabled_reason").with_message("can only be set to null".into()))
}
