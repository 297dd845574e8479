//! Selects the checks for the configured SMS provider.

use deskbell_runtime::settings::WarningTopic;
use deskbell_runtime::settings::sms_provider::{DryRunReason, SmsProviderSettings};
use deskbell_store::Store;

use crate::twilio::TwilioReport;
use crate::{Check, Doctor, Status, Subject, calls, twilio};

const ACCOUNT_LINES: [&str; 3] = [
    "TWILIO_ACCOUNT_SID=your-account-sid",
    "TWILIO_AUTH_TOKEN=your-auth-token",
    "TWILIO_PHONE_NUMBER=your-twilio-number",
];

impl Doctor {
    /// Checks that texts can be sent and that delivery reports come back.
    pub async fn check_sms(&self) -> Vec<Check> {
        if let Some(check) = self.check_texting_disabled() {
            return vec![check];
        }
        match &self.sms {
            Err(error) => vec![Check::failed(Subject::Sms, error)],
            Ok(SmsProviderSettings::DryRun { .. }) if !self.has_sms_settings => self.checks_from_notifier(),
            Ok(SmsProviderSettings::DryRun { reason }) if self.needs_broker => vec![
                Check::warning(
                    Subject::Sms,
                    format!("with these settings, no texts are sent because {reason}"),
                )
                .with_remedy("Only sms-notifier sends texts and places calls. If these are its settings, add your Twilio account to them."),
            ],
            Ok(SmsProviderSettings::DryRun { reason }) => {
                let check = Check::warning(Subject::Sms, format!("texts aren't sent because {reason}"));
                vec![check.with_remedy(self.how_to_connect_twilio())]
            }
            Ok(SmsProviderSettings::Twilio(account)) => {
                let credentials = twilio::check_credentials(account).await;
                let has_failed = credentials.status == Status::Failed;
                let is_refused = has_failed
                    && credentials
                        == twilio::account_refused(Subject::TwilioAccount, account.connection.is_some());

                let mut checks = vec![credentials];
                if !has_failed {
                    checks.extend(self.check_numbers().await);
                } else if is_refused {
                    self.twilio_report.send_modify(|report| report.is_refused = true);
                }

                checks.extend(twilio::settings_checks(account, self.public.notifier_url.as_ref()));
                checks.extend(self.warnings_for(WarningTopic::Sender, Subject::TwilioSender));
                checks
            }
        }
    }

    /// `None` unless the server's settings turn texting off, which no account in the admin panel can override.
    pub(crate) fn check_texting_disabled(&self) -> Option<Check> {
        let Ok(SmsProviderSettings::DryRun { reason: reason @ DryRunReason::Disabled }) = self.sms else {
            return None;
        };
        let check = Check::warning(Subject::Sms, format!("texts aren't sent because {reason}"));
        Some(
            check.with_server_remedy(
                "To send texts, set ENABLE_SMS_NOTIFICATIONS=true, and restart Deskbell (with Compose, run `deploy/up.sh`).",
            ),
        )
    }

    /// The part of [`Self::check_sms`] that covers numbers, webhooks, and registration. A process without the Twilio
    /// credentials gets sms-notifier's latest results, if there are any.
    pub async fn check_numbers(&self) -> Vec<Check> {
        if let Ok(SmsProviderSettings::Twilio(account)) = &self.sms {
            let latest = twilio::read_report(account, self.public.notifier_url.as_ref()).await;
            self.twilio_report.send_modify(|report| report.update(latest));
        }
        self.last_number_checks()
    }

    /// For a service that relies on sms-notifier to check the account.
    fn checks_from_notifier(&self) -> Vec<Check> {
        let report = self.last_twilio_report();
        if report.checks.is_empty() {
            let check = Check::warning(Subject::TwilioAccount, "sms-notifier hasn't checked an account yet");
            return vec![check.with_server_remedy("Run `deskbell doctor` in sms-notifier to see why.")];
        }

        let source = Check::ok(Subject::TwilioAccount, "sms-notifier checks your account every 10 minutes");
        (!report.is_refused).then_some(source).into_iter().chain(report.checks).collect()
    }

    pub(crate) fn last_twilio_report(&self) -> TwilioReport {
        self.twilio_report.borrow().clone()
    }

    /// The latest result of [`Self::check_numbers`], without contacting Twilio.
    pub fn last_number_checks(&self) -> Vec<Check> {
        self.last_twilio_report().checks
    }

    /// Warns about a simulator on a real server, where it's easy to forget.
    pub fn check_simulator(&self) -> Option<Check> {
        let Ok(SmsProviderSettings::Twilio(account)) = &self.sms else { return None };
        twilio::check_simulator(&account.api_base_url).filter(|_| self.public.chat_url.scheme() == "https")
    }

    /// The lines that the settings file lacks for two-way texts and calls. Values to replace are examples.
    pub fn missing_sms_settings(&self) -> Vec<String> {
        let account: &[&str] = match &self.sms {
            Ok(SmsProviderSettings::DryRun { reason: DryRunReason::Disabled }) => {
                &["ENABLE_SMS_NOTIFICATIONS=true"]
            }
            Ok(SmsProviderSettings::DryRun { reason: DryRunReason::NoAccount }) => &ACCOUNT_LINES,
            Ok(SmsProviderSettings::Twilio(_)) | Err(_) => &[],
        };

        // The documented proxies serve the notifier's routes on the chat's host.
        let chat = &self.public.chat_url;
        let host = if chat.scheme() == "https" {
            &chat.origin().ascii_serialization()
        } else {
            "https://chat.example.com"
        };
        let url = self.public.notifier_url.is_none().then(|| format!("PUBLIC_NOTIFIER_URL={host}"));

        account.iter().map(ToString::to_string).chain(url).collect()
    }

    pub(crate) const fn how_to_connect_twilio(&self) -> &'static str {
        if self.can_save_accounts {
            "Connect your account in Settings > Twilio and email."
        } else {
            "Set TWILIO_ACCOUNT_SID, TWILIO_AUTH_TOKEN, and TWILIO_PHONE_NUMBER, and restart Deskbell."
        }
    }

    /// Returns one result for each attempted change, or why none can be made.
    pub async fn fix_webhooks(&self) -> Result<Vec<Check>, String> {
        match &self.sms {
            Ok(SmsProviderSettings::Twilio(account)) => {
                let url = self.public.notifier_url.as_ref();
                let mut changes = twilio::fix_webhooks(account, url).await?;

                // A former number's account may be closed, which mustn't hold up the number in use.
                for former in &account.former {
                    let results = twilio::fix_webhooks(former, url).await?;
                    changes.extend(results.into_iter().map(|change| match change.status {
                        Status::Failed => Check { status: Status::Warning, ..change },
                        Status::Ok | Status::Warning => change,
                    }));
                }
                Ok(changes)
            }
            Ok(SmsProviderSettings::DryRun { reason }) => Err(reason.to_string()),
            Err(error) => Err(error.clone()),
        }
    }

    /// `None` if calls are off or this process has no Twilio credentials.
    pub async fn check_calls(&self, store: &Store) -> Option<Check> {
        store.settings().await.ok()?.settings.routing.urgent.call_after_min?;
        match self.sms.as_ref().ok()? {
            // With separate services, only sms-notifier has the credentials.
            SmsProviderSettings::DryRun { .. } if self.needs_broker => None,
            SmsProviderSettings::DryRun { reason } => Some(
                Check::warning(Subject::Calls, format!("calls can't be placed because {reason}"))
                    .with_remedy(
                        "Calls require a Twilio account with texting turned on. Set one up, or \
                     turn off calls in Mobile Notifications > Routing.",
                    ),
            ),
            SmsProviderSettings::Twilio(account) => {
                Some(calls::check_twilio(account, self.public.notifier_url.is_some()).await)
            }
        }
    }
}
