//! Creates the first admin and names the business. Needs the setup code, and works only while there is no user.

use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::UserId;
use deskbell_domain::business::time_zone::NamedTimeZone;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::SetupCode;
use deskbell_domain::team::user::UserRole;
use deskbell_events::admin::settings_changed;
use deskbell_http::{ClientIp, JsonBody, Problem, RequestTrace};
use deskbell_live::hint;
use deskbell_store::SettingsChange;
use deskbell_store::model::account::{Setup, SetupOutcome};
use deskbell_store::model::user::User;
use serde::Deserialize;
use serde_json::json;
use utoipa::ToSchema;
use validator::Validate;

use crate::audit::Actor;
use crate::credentials::email_and_name::{EmailAddress, PersonName};
use crate::credentials::passwords::NewPassword;
use crate::login::sessions;
use crate::login::sessions::LoginMethod;
use crate::state::AppState;
use crate::{audit, bootstrap};

/// Details of the business and its first user.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct FinishSetup {
    /// The code that follows `/setup#` in the setup link, which is printed in the server log.
    #[validate(length(max = 100))]
    code: String,
    #[schema(example = "Acme Plumbing")]
    business_name: String,
    /// The business's IANA time zone.
    #[schema(value_type = Option<String>, example = "America/New_York")]
    time_zone: Option<NamedTimeZone>,
    /// The two-letter ISO 3166 country for phone numbers entered without a country code.
    #[schema(value_type = Option<String>, example = "US")]
    country: Option<Country>,
    #[schema(value_type = String)]
    name: PersonName,
    #[schema(value_type = String, example = "owner@example.com")]
    email: EmailAddress,
    /// The new password. Must be at least 8 characters and at most 256 bytes. Common passwords are rejected.
    #[schema(value_type = String, format = Password)]
    password: NewPassword,
}

/// Complete setup
///
/// Creates the first user and logs them in.
#[utoipa::path(post, path = "/api/v1/setup", operation_id = "finish_setup",
    request_body = FinishSetup,
    responses((status = 204, description = "The user was created. The response sets the session cookie."))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    request: HttpRequest,
    trace: RequestTrace,
    JsonBody(body): JsonBody<FinishSetup>,
) -> Result<HttpResponse, Problem> {
    state.limits.logins_by_network.check(client.network())?;
    if state.store.count_users().await? > 0 {
        return Err(already_set_up());
    }
    let code = SetupCode::parse(body.code.trim()).map_err(|_| wrong_code())?;
    if !state.store.is_valid_setup_code(code.hash(), state.now()).await? {
        return Err(wrong_code());
    }

    let before = state.store.settings().await?;
    let settings = NotificationSettings {
        business_name: body.business_name.trim().to_owned(),
        time_zone: body.time_zone.or(before.settings.time_zone.clone()),
        country: body.country.or(before.settings.country),
        ..before.settings.clone()
    };
    settings
        .validate()
        .map_err(|error| Problem::invalid_field("/business_name", format!("must have {}", error.expected)))?;

    let user = first_user(&state, body.email, body.name, body.password).await?;

    let actor = Actor::user(user.id, &user.email);
    let entry =
        state.audit_entry(&actor, "user.create", audit::user_target(user.id), audit::user_detail(&user));
    let renamed =
        json!({ "business_name": { "from": before.settings.business_name, "to": settings.business_name } });
    let settings_entry = state.audit_entry(&actor, "settings.update", "settings:notifications", renamed);
    let event = settings_changed(&*state.clock).traced(trace.traceparent()).into();
    let change = SettingsChange {
        settings: &settings,
        version: before.version,
        entry: &settings_entry,
        event: &event,
        now: state.now(),
        lease_until: state.lease_until(),
    };

    let setup = Setup { code: code.hash(), user: &user, entry: &entry, settings: change };
    match state.store.set_up(&setup).await? {
        SetupOutcome::Done => {}
        SetupOutcome::Rejected => return Err(wrong_code()),
        SetupOutcome::SettingsChanged => {
            return Err(Problem::conflict(
                "settings_changed",
                "Someone else is completing setup. Try again.",
            ));
        }
    }

    state.publish(event);
    hint::publish_settings_changed(&state.bus);
    tracing::info!("created the first user");

    bootstrap::link_owner_phone(&state.store, &*state.clock, user.id).await?;
    bootstrap::name_owner_phone(&state.store, &*state.clock, &user).await?;
    sessions::begin(&state, &request, client, &user, LoginMethod::Link).await
}

async fn first_user(
    state: &AppState,
    email: EmailAddress,
    name: PersonName,
    password: NewPassword,
) -> Result<User, Problem> {
    Ok(User {
        id: UserId::mint(&*state.clock),
        email: email.into_string(),
        name: name.into_string(),
        role: UserRole::Admin,
        password_hash: state.credentials.passwords.hash(password, "/password").await?,
        created_at: state.now(),
        disabled_at: None,
    })
}

fn wrong_code() -> Problem {
    Problem::new(StatusCode::FORBIDDEN, "wrong_setup_code", "Incorrect setup code").with_detail(
        "This code is incorrect or more than 7 days old. For a new one, run `deskbell setup` again, or restart \
         Deskbell and check the server log.",
    )
}

fn already_set_up() -> Problem {
    Problem::conflict("setup_done", "Setup is already complete. Log in instead.")
}
