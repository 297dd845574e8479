use actix_web::web::{Data, Json};
use deskbell_doctor::Takeover;
use deskbell_http::{JsonBody, Problem};
use deskbell_runtime::connections::TwilioConnection;
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use super::change::{self, ConnectionChange, Description};
use super::twilio_account::{TwilioCredentials, audit_detail, rejection};
use crate::connections::Provider;
use crate::principal::AdminUser;
use crate::state::AppState;

/// Each one is polled for missed texts.
const FORMER_NUMBERS_MAX: usize = 10;

/// The Twilio account and number to use.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConnectTwilio {
    credentials: TwilioCredentials,
    /// One of the account's numbers, in E.164 format.
    #[validate(length(min = 1, max = 20))]
    phone_number: String,
    /// Must be true if another system receives the number's texts.
    #[serde(default)]
    take_over_texts: bool,
    /// Whether Deskbell answers calls that another system answers now.
    #[serde(default)]
    take_over_calls: bool,
}

/// Connect Twilio
///
/// Once the change is in effect, finish with `POST /api/v1/connections/twilio/webhooks`. The number that you used
/// before keeps receiving texts and calls until you release it.
#[utoipa::path(put, path = "/api/v1/connections/twilio", operation_id = "connect_twilio",
    request_body = ConnectTwilio,
    responses((status = 200, description = "The change was saved.", body = ConnectionChange))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    JsonBody(body): JsonBody<ConnectTwilio>,
) -> Result<Json<ConnectionChange>, Problem> {
    let mut edit = change::begin(&state, &admin, Provider::Twilio)?;
    let same_number = edit.draft.numbers().find(|saved| saved.phone_number == body.phone_number);
    let is_another = |saved: &&TwilioConnection| saved.phone_number != body.phone_number;
    // The older of these is the last one known to work. The newer one was never fully set up.
    let previous = edit.draft.previous_twilio.iter().chain(&edit.draft.twilio).find(is_another).cloned();
    let former: Vec<_> = edit.draft.former_twilio.iter().filter(is_another).cloned().collect();
    if previous.is_some() && former.len() >= FORMER_NUMBERS_MAX {
        return Err(Problem::conflict("too_many_numbers", "Release one of your former numbers first."));
    }

    if same_number.is_none() {
        refuse_recipients_number(&state, &body.phone_number).await?;
    }

    let takeover = Takeover { texts: body.take_over_texts, calls: body.take_over_calls };
    let connector = body.credentials.into_connector(&state)?;
    let prepared = connector.prepare(&body.phone_number, takeover, same_number, state.now()).await;
    let connection = prepared.map_err(|error| rejection(&error))?;
    let description = Description {
        action: "twilio.connect",
        detail: audit_detail(&connection),
        summary: "changed Deskbell's Twilio settings",
    };

    let login = connection.login.clone();
    edit.draft.former_twilio = former;
    edit.draft.previous_twilio = previous;
    edit.draft.twilio = Some(connection);
    // A replaced token may have leaked, so it mustn't stay valid for another of the account's numbers.
    for number in edit.draft.numbers_mut().filter(|number| number.login.account_sid == login.account_sid) {
        number.login = login.clone();
    }
    edit.preview().sms_provider().map_err(|error| Problem::conflict("set_on_server", error.to_string()))?;

    change::save(&state, &admin, edit, description).await.map(Json)
}

/// Setup asks for the owner's phone before it knows the Twilio number, so this is the first chance to compare them.
async fn refuse_recipients_number(state: &AppState, number: &str) -> Result<(), Problem> {
    let recipients = state.store.recipients().await?;
    let Some(recipient) = recipients.iter().find(|recipient| recipient.phone.as_e164() == number) else {
        return Ok(());
    };

    let message = format!(
        "This is also saved as {}'s mobile number, and it can't text itself. Change their number to the phone that \
         should get the texts, and then connect again.",
        recipient.name
    );
    Err(Problem::invalid(message.clone()).with_field("/phone_number", message))
}
