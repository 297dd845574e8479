//! A number is unverified until an admin sends `"verified": true`. Unverified numbers get only test texts, so
//! the admin can check them.

use std::collections::BTreeSet;

use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_domain::UserId;
use deskbell_domain::business::business_hours::QuietHours;
use deskbell_domain::conversations::message_input::normalize_email;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::team::recipient::{EmailPolicy, Recipient, RecipientRole};
use deskbell_http::{JsonBody, Problem};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::{Validate, ValidationError};

use crate::audit;
use crate::principal::AdminUser;
use crate::problems::{no_such_user, number_taken};
use crate::state::AppState;
use crate::view::recipient::RecipientView;

/// Every notice costs one SMS per recipient.
const RECIPIENTS_MAX: usize = 50;

/// The recipient to add.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AddRecipient {
    #[validate(custom(function = "one_line"))]
    #[schema(example = "Sam")]
    name: String,
    /// The ID of the user to link to this recipient.
    #[serde(default)]
    user_id: Option<UserId>,
    /// The phone number, in any common format. Numbers without a leading `+` use the business's country.
    #[schema(example = "+1 415 555 2671")]
    phone: String,
    /// The address for email notifications. Also set `email_when`, which defaults to `never`. Emails contain the
    /// same chat links as texts.
    email: Option<String>,
    #[serde(default)]
    email_when: EmailPolicy,
    /// Defaults to `manager`.
    #[serde(default = "default_role")]
    role: RecipientRole,
    /// The notification types the recipient receives, among those enabled in the notification settings. If null,
    /// they receive all enabled types.
    #[serde(default)]
    types: Option<BTreeSet<NoticeType>>,
    /// The recipient's quiet hours. If null, the business's quiet hours apply.
    #[serde(default)]
    quiet_hours: Option<QuietHours>,
    /// Set to `true` to attest that this is the recipient's number and that they agreed to be texted. **Until
    /// then, they get only test texts.**
    #[serde(default)]
    #[schema(example = true)]
    verified: bool,
}

const fn default_role() -> RecipientRole {
    RecipientRole::Manager
}

/// Add a recipient
///
/// Send `"verified": true`, or the recipient isn't notified about chats. Deskbell doesn't verify the number itself,
/// and its texts contain links that open chats without a login, so check the number first.
///
/// If you use routing groups, also add the recipient to one with `PUT /api/v1/routing`.
#[utoipa::path(post, path = "/api/v1/notifications/recipients", operation_id = "add_recipient",
    request_body = AddRecipient,
    responses((status = 201, description = "The new recipient.", body = RecipientView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    JsonBody(body): JsonBody<AddRecipient>,
) -> Result<HttpResponse, Problem> {
    if body.verified {
        // Verified recipients get links that open chats without a login.
        admin.require_recent_auth(state.now())?;
    }

    let phone = parse_phone(&state, &body.phone).await?;
    refuse_own_number(&state, &phone).await?;

    let existing = state.store.recipients().await?;
    if existing.len() >= RECIPIENTS_MAX {
        return Err(Problem::conflict(
            "too_many_recipients",
            format!("you can have up to {RECIPIENTS_MAX} recipients"),
        ));
    }

    let last = existing.iter().map(|recipient| recipient.position).max();
    let recipient = Recipient {
        user_id: require_user(&state, body.user_id).await?,
        email: parse_email(body.email.as_deref(), body.email_when)?,
        email_when: body.email_when,
        types: body.types,
        quiet_hours: body.quiet_hours,
        position: last.map_or(0, |last| last.saturating_add(1)),
        verified_at: body.verified.then(|| state.now()),
        ..Recipient::new(&*state.clock, body.name.trim(), phone, body.role)
    };

    let target = format!("recipient:{}", recipient.id);
    let entry =
        state.audit_entry(&admin.actor(), "recipient.create", target, audit::recipient_detail(&recipient));
    if !state.store.add_recipient(&recipient, &entry).await? {
        return Err(number_taken());
    }

    Ok(HttpResponse::Created().json(RecipientView::from(recipient)))
}

pub(super) async fn require_user(state: &AppState, id: Option<UserId>) -> Result<Option<UserId>, Problem> {
    let Some(id) = id else { return Ok(None) };
    let user = state.store.user(id).await?;
    user.map(|user| Some(user.id)).ok_or_else(no_such_user)
}

/// Numbers without a leading `+` use the business's country.
pub(super) async fn parse_phone(state: &AppState, raw: &str) -> Result<PhoneNumber, Problem> {
    let configured = state.store.settings().await?.settings.country;
    let country = configured.unwrap_or(state.site.default_country);
    PhoneNumber::parse(raw, country)
        .map_err(|error| Problem::invalid(error.to_string()).with_field("/phone", error.to_string()))
}

/// No one would read its texts.
pub(super) async fn refuse_own_number(state: &AppState, phone: &PhoneNumber) -> Result<(), Problem> {
    let number = phone.as_e164();
    let is_configured = state.site.own_numbers.iter().any(|own| own == number);

    // As a separate service, admin-api may not have the Twilio settings. The notifier records its number.
    if is_configured || state.store.is_known_sender(number).await? {
        let message =
            "This is your business's Twilio number. Enter the mobile number that should get the texts.";
        return Err(Problem::invalid(message).with_field("/phone", message));
    }
    Ok(())
}

/// A blank address is allowed only if email notifications are set to `Never`.
pub(super) fn parse_email(raw: Option<&str>, when: EmailPolicy) -> Result<Option<String>, Problem> {
    let raw = raw.unwrap_or_default().trim();
    if raw.is_empty() && when == EmailPolicy::Never {
        return Ok(None);
    }
    let address = normalize_email(raw).filter(|_| raw.matches('@').count() == 1);
    address.map(Some).ok_or_else(|| {
        Problem::invalid_field("/email", "must be a single email address, such as sam@example.com")
    })
}

pub(super) fn one_line(name: &str) -> Result<(), ValidationError> {
    let name = name.trim();
    if (1..=60).contains(&name.chars().count()) && !name.chars().any(char::is_control) {
        return Ok(());
    }
    Err(ValidationError::new("name").with_message("must be 1 to 60 characters on one line".into()))
}
