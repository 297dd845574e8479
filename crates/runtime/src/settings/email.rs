use deskbell_mail::{Account, Mailbox, Server};
use secrecy::ExposeSecret as _;
use serde::de::Error;
use serde::{Deserialize, Deserializer};

use super::OutgoingSettings;
use super::validation::{Section, Validator};
use crate::connections::EmailConnection;
use crate::networks;

/// `[mail]`: email is disabled unless `url` is set.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EmailSettings {
    #[serde(default, deserialize_with = "server")]
    url: Option<Server>,
    // Other programs use these variable names too, so they are validated only if `url` is set.
    from: Option<String>,
    reply_to: Option<String>,
}

impl EmailSettings {
    pub(super) fn apply(&mut self, saved: Option<&EmailConnection>, outgoing: &OutgoingSettings) {
        self.from = saved.map(|saved| saved.from.clone());
        self.url = saved.map(|saved| {
            let may_be_private = outgoing.private_hosts.iter().any(|host| host.to_string() == saved.host);
            let is_allowed =
                if may_be_private { |ip| !networks::is_blocked(ip) } else { networks::is_public };
            Server::restricted(saved.host.trim_matches(['[', ']']).to_owned(), saved.port, is_allowed)
                .with_login(&saved.username, saved.password.expose_secret())
        });
    }

    /// `None` if email is not configured.
    pub fn account(&self) -> Option<Account> {
        let reply_to = self.reply_to.as_deref().and_then(mailbox);
        Some(Account { server: self.url.clone()?, from: mailbox(self.from.as_deref()?)?, reply_to })
    }
}

impl Section for EmailSettings {
    fn check(&self, check: &mut Validator<'_>) {
        const EXPECTED: &str = "expected an email address such as office@example.com when MAIL_URL is set";
        if self.url.is_some() {
            check.expect("from", self.account().is_some(), EXPECTED);
            check.expect(
                "reply_to",
                self.reply_to.as_deref().is_none_or(|text| mailbox(text).is_some()),
                EXPECTED,
            );
        }
    }
}

/// Accepts `office@example.com` or `Miller & Sons, Inc. <office@example.com>`, without the standard's quotes.
fn mailbox(text: &str) -> Option<Mailbox> {
    let (name, address) = text.rsplit_once('<').unwrap_or(("", text));
    let name =
        Some(name.trim().trim_matches('"').replace(char::is_control, " ")).filter(|name| !name.is_empty());
    Some(Mailbox::new(
        name,
        deskbell_domain::conversations::message_input::normalize_email(address)?.parse().ok()?,
    ))
}

fn server<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Server>, D::Error> {
    String::deserialize(deserializer)?.parse().map(Some).map_err(D::Error::custom)
}
