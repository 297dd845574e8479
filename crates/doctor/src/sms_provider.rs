//! Selects the checks for the configured SMS provider.

use deskbell_runtime::settings::WarningTopic;
use deskbell_runtime::settings::sms_provider::SmsProviderSettings;
use deskbell_store::Store;

use crate::calls::{self, CALLS};
use crate::{Check, Doctor, twilio_account};

impl Doctor {
    /// Checks that texts can be sent and that delivery reports come back.
    pub async fn check_sms(&self) -> Vec<Check> {
        match &self.sms {
            Err(error) => vec![Check::failed("SMS", error)],
            Ok(SmsProviderSettings::DryRun { .. }) if !self.has_sms_settings => vec![
                Check::warning(
                    "Twilio account",
                    "can't be checked here because only sms-notifier has the credentials",
                )
                .with_remedy("Run `deskbell doctor` with the sms-notifier settings."),
            ],
            Ok(SmsProviderSettings::DryRun { reason }) if self.needs_broker => vec![
                Check::warning(
                    "SMS",
                    format!("with these settings, texts are logged but not sent because {reason}"),
                )
                .with_remedy("Texts are sent by sms-notifier, so run `deskbell doctor` with its settings."),
            ],
            Ok(SmsProviderSettings::DryRun { reason }) => {
                vec![Check::warning("SMS", format!("texts are logged but not sent because {reason}"))]
            }
            Ok(SmsProviderSettings::Twilio(account)) => {
                let mut checks = twilio_account::checks(account, self.public.notifier_url.as_ref()).await;
                checks.extend(self.warnings_for(WarningTopic::Sender, twilio_account::SENDER));
                checks
            }
        }
    }

    /// `None` if calls are off or this process has no Twilio credentials.
    pub async fn check_calls(&self, store: &Store) -> Option<Check> {
        store.settings().await.ok()?.settings.routing.urgent.call_after_min?;
        match self.sms.as_ref().ok()? {
            SmsProviderSettings::DryRun { .. } if !self.has_sms_settings => None,
            SmsProviderSettings::DryRun { reason } => {
                Some(Check::warning(CALLS, format!("calls can't be placed because {reason}")).with_remedy(
                    "Calls require a Twilio account with texting turned on. Set one up, or \
                     turn off calls in Mobile Notifications > Routing.",
                ))
            }
            SmsProviderSettings::Twilio(account) => {
                Some(calls::check_twilio(account, self.public.notifier_url.is_some()).await)
            }
        }
    }
}
