//! Settings that are valid but probably a mistake.

use std::fmt;

use super::Settings;
use super::layers::Misspelling;
use super::sms_provider::{SmsProviderSettings, SmsSender};
use super::url_reachability::Reachability;

/// Displays as two sentences for the log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingsWarning {
    pub topic: WarningTopic,
    /// The problem, without a trailing period.
    pub finding: String,
    pub remedy: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WarningTopic {
    /// A misspelled variable or an unreadable file.
    Ignored,
    /// The links in texts.
    Links,
    /// The proxy in front of this process.
    Proxies,
    /// The SMS sender.
    Sender,
}

impl fmt::Display for SettingsWarning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}. {}", self.finding, self.remedy)
    }
}

impl Settings {
    /// Called by the services; CLI commands show only the warnings relevant to them.
    pub fn log_warnings(&self) {
        for warning in self.warnings() {
            tracing::warn!("{warning}");
        }
    }

    /// Most serious first.
    pub fn warnings(&self) -> Vec<SettingsWarning> {
        let provider = self.sms_provider().ok();
        let links =
            provider.as_ref().filter(|sms| sms.reaches_real_phones()).and_then(|_| self.link_warning());
        let sender = provider.as_ref().and_then(sender_warning);
        let names = self.misspelled.iter().map(misspelling_warning);
        let unreadable = self.connections.error.clone().map(|finding| SettingsWarning {
            topic: WarningTopic::Ignored,
            finding,
            remedy: "Reconnect your accounts in Settings > Twilio and email.".to_owned(),
        });
        unreadable.into_iter().chain(links).chain(self.proxy_warning()).chain(sender).chain(names).collect()
    }

    fn link_warning(&self) -> Option<SettingsWarning> {
        let url = &self.public.admin_url;
        let scope = match Reachability::from_url(url) {
            Reachability::Loopback => "on this computer",
            Reachability::Private => "on your local network",
            Reachability::Public => return None,
        };
        Some(SettingsWarning {
            topic: WarningTopic::Links,
            finding: format!("links in texts only open {scope} because they point to {url}"),
            remedy: "Set PUBLIC_ADMIN_URL to the admin panel's public URL, such as https://desk.example.com."
                .to_owned(),
        })
    }

    /// Deskbell never terminates TLS itself, so https implies a proxy.
    fn proxy_warning(&self) -> Option<SettingsWarning> {
        let is_proxied =
            [&self.public.chat_url, &self.public.admin_url].iter().any(|url| url.scheme() == "https");
        (is_proxied && self.http.trusted_proxies.is_empty()).then(|| SettingsWarning {
            topic: WarningTopic::Proxies,
            finding: "HTTPS traffic comes through a proxy that isn't trusted, so all customers share \
                 one rate limit"
                .to_owned(),
            remedy: "Set DESKBELL__HTTP__TRUSTED_PROXIES to your proxy's IP address (127.0.0.1 if it runs \
                 on this server), and configure the proxy to send X-Forwarded-For."
                .to_owned(),
        })
    }
}

fn sender_warning(provider: &SmsProviderSettings) -> Option<SettingsWarning> {
    let SmsProviderSettings::Twilio(account) = provider else { return None };
    let SmsSender::SenderId(name) = &account.sender else { return None };
    Some(SettingsWarning {
        topic: WarningTopic::Sender,
        finding: format!(
            "texts are sent from the sender ID {name:?}, so no one can reply and US phones won't receive them"
        ),
        remedy: "To get replies or text US phones, set TWILIO_PHONE_NUMBER to one of your Twilio numbers."
            .to_owned(),
    })
}

fn misspelling_warning(Misspelling { name, source, suggestion }: &Misspelling) -> SettingsWarning {
    SettingsWarning {
        topic: WarningTopic::Ignored,
        finding: format!("ignoring unknown setting {name} ({source})"),
        remedy: format!("Did you mean {suggestion}?"),
    }
}
