//! The steps that the Twilio endpoints share.

use actix_web::http::StatusCode;
use deskbell_doctor::{ConnectError, TwilioConnector};
use deskbell_domain::phone::PhoneNumber;
use deskbell_http::Problem;
use deskbell_runtime::connections::{ReplacedWebhooks, TwilioConnection, TwilioLogin};
use secrecy::{ExposeSecret as _, SecretString};
use serde::Deserialize;
use serde_json::{Value, json};
use utoipa::ToSchema;
use validator::Validate;

use crate::connections::Edit;
use crate::state::AppState;

const SID_DIGITS: usize = 32;
const TOKEN_BYTES_MAX: usize = 200;

/// A Twilio account's live credentials.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TwilioCredentials {
    /// `AC` followed by 32 hexadecimal digits.
    account_sid: String,
    /// Omit this to use the token that's saved for the same account.
    #[schema(value_type = Option<String>, format = Password, write_only)]
    auth_token: Option<SecretString>,
}

impl TwilioCredentials {
    pub(super) fn into_connector(self, state: &AppState) -> Result<TwilioConnector, Problem> {
        let account_sid = clean_pasted(&self.account_sid);
        let digits = account_sid.strip_prefix("AC").unwrap_or_default();
        let is_valid_sid = digits.len() == SID_DIGITS && digits.bytes().all(|byte| byte.is_ascii_hexdigit());
        if !is_valid_sid {
            return Err(Problem::invalid_field("/account_sid", "must start with AC and have 34 characters"));
        }

        let saved = state.connections.saved().twilio.filter(|saved| saved.login.account_sid == account_sid);
        let typed = self.auth_token.map(|token| clean_pasted(token.expose_secret()));
        let auth_token = match (typed, saved) {
            (Some(token), _) if (1..=TOKEN_BYTES_MAX).contains(&token.len()) => token.into(),
            (None, Some(saved)) => saved.login.auth_token,
            _ => return Err(Problem::invalid_field("/auth_token", "must be this account's auth token")),
        };

        let settings = &state.connections.settings;
        let login =
            TwilioLogin { api_base_url: settings.sms.twilio.api_base_url.clone(), account_sid, auth_token };
        TwilioConnector::new(login, settings).map_err(Problem::internal)
    }
}

/// Drops the spaces, quotes, and invisible characters that get copied along with a value.
fn clean_pasted(text: &str) -> String {
    text.chars().filter(|c| c.is_ascii_graphic() && !matches!(c, '"' | '\'')).collect()
}

pub(super) fn rejection(error: &ConnectError) -> Problem {
    Problem::new(StatusCode::UNPROCESSABLE_ENTITY, "connection_failed", "Couldn't connect")
        .with_detail(error.to_string())
}

/// Returns a warning on failure, because a revoked token must not keep an admin from moving on.
pub(super) async fn release_dropped_numbers(
    state: &AppState,
    edit: &Edit<'_>,
) -> Result<Option<String>, Problem> {
    let mut warning = None;
    for connection in edit.dropped_numbers() {
        let connector = TwilioConnector::new(connection.login.clone(), &state.connections.settings)
            .map_err(Problem::internal)?;
        if let Err(error) = connector.release(connection).await {
            let number = &connection.phone_number;
            warning = Some(format!(
                "The webhooks for {number} may still point to Deskbell ({error}). Change them in the Twilio Console.{}",
                former_urls(&connection.replaced)
            ));
        }
    }

    Ok(warning)
}

/// This is the last record of them.
fn former_urls(replaced: &ReplacedWebhooks) -> String {
    let webhooks = [
        ("Texts", &replaced.incoming_text),
        ("Calls", &replaced.incoming_call),
        ("Call status changes", &replaced.call_status),
    ];
    webhooks
        .into_iter()
        .filter_map(|(label, old)| {
            old.as_ref().map(|old| format!(" {label} used to go to {} ({}).", old.url, old.method))
        })
        .collect()
}

pub(super) fn audit_detail(connection: &TwilioConnection) -> Value {
    let phone = PhoneNumber::from_e164_stored(&connection.phone_number).ok();
    json!({ "account_sid": connection.login.account_sid, "phone": phone.map(|phone| phone.masked()) })
}
