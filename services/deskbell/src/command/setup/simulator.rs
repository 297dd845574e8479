//! Starts and ends a trial with the Twilio simulator.

use deskbell_runtime::Settings;
use secrecy::ExposeSecret as _;

use super::settings_file::SettingsFile;
use super::system;
use crate::command::healthcheck::connect_address;
use crate::command::print_line;

const UNIT: &str = "twilio-sim";
const URL: &str = "http://127.0.0.1:8090/";
const ACCOUNT_SID: &str = "AC00000000000000000000000000000000";
const AUTH_TOKEN: &str = "trial";

pub(super) async fn start(file: &mut SettingsFile, settings: &Settings) -> anyhow::Result<()> {
    file.set("TWILIO_API_BASE_URL", URL);
    if system::is_active(UNIT).await {
        return Ok(());
    }
    let program = std::env::current_exe()?.with_file_name("twilio-sim");
    let notifier = connect_address(settings.sms_notifier.bind);
    let arguments = [
        "--collect",
        "--property=DynamicUser=yes",
        &format!("--unit={UNIT}"),
        &format!("--setenv=TWILIO_SIM_AUTH_TOKEN={AUTH_TOKEN}"),
        &format!("--setenv=TWILIO_SIM_CALLBACK_TARGET=http://{notifier}"),
        &program.to_string_lossy(),
    ];
    system::run("systemd-run", &arguments).await
}

pub(super) async fn stop(file: &mut SettingsFile, settings: &Settings) -> anyhow::Result<()> {
    let twilio = &settings.sms.twilio;
    if twilio.api_base_url.as_str() != URL {
        return Ok(());
    }

    file.set("TWILIO_API_BASE_URL", "");
    // A trial that was set up manually has its account in the file.
    let is_trial_token = twilio.auth_token.as_ref().is_some_and(|token| token.expose_secret() == AUTH_TOKEN);
    if is_trial_token && settings.twilio_connection().is_none() {
        for name in ["TWILIO_ACCOUNT_SID", "TWILIO_AUTH_TOKEN", "TWILIO_PHONE_NUMBER"] {
            file.set(name, "");
        }
    }

    if system::is_active(UNIT).await {
        system::run("systemctl", &["stop", UNIT]).await?;
    }
    print_line(
        "The simulator is off. To send real texts, connect your account in Settings > Twilio and email.",
    )
}

pub(super) fn instructions() -> String {
    format!(
        "
The simulator runs until this server restarts. When you're asked to connect Twilio, enter:

  Account SID: {ACCOUNT_SID}
  Auth token:  {AUTH_TOKEN}

To see the simulated phones, run `ssh -L 8090:127.0.0.1:8090 YOUR_SERVER` on your computer, and open {URL}"
    )
}
