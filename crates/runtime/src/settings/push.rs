use deskbell_domain::conversations::message_input::normalize_email;
use secrecy::SecretString;
use serde::Deserialize;
use url::{Host, Url};

use super::validation::{Section, Validator};
use super::{Reachability, Settings, deserializers};

/// `[push]`: push notifications.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PushSettings {
    enabled: bool,
    contact: Option<String>,
    /// Push services allowed in addition to the browser vendors'.
    #[serde(deserialize_with = "deserializers::parsed_list")]
    pub services: Vec<Url>,
    expo_enabled: bool,
    #[serde(deserialize_with = "deserializers::url")]
    pub expo_url: Url,
    pub expo_access_token: Option<SecretString>,
}

impl PushSettings {
    /// Apple rejects contact addresses on private domains.
    fn mailto(&self) -> Option<String> {
        let address = normalize_email(self.contact.as_deref()?.trim().trim_start_matches("mailto:"))?;
        let host = format!("https://{}", address.rsplit_once('@')?.1).parse().ok()?;
        is_public(&host).then(|| format!("mailto:{address}"))
    }
}

fn is_public(url: &Url) -> bool {
    url.scheme() == "https"
        && matches!(url.host(), Some(Host::Domain(_)))
        && Reachability::from_url(url) == Reachability::Public
}

impl Section for PushSettings {
    fn check(&self, check: &mut Validator<'_>) {
        let is_usable = self.contact.is_none() || self.mailto().is_some();
        check.expect("contact", is_usable, "expected a public email address, such as office@example.com");
        check.base_url("expo_url", &self.expo_url);
        for service in &self.services {
            check.base_url("services", service);
        }
    }
}

impl Settings {
    /// The VAPID contact for push services (RFC 8292), or the reason push is disabled.
    pub fn push_contact(&self) -> Result<String, &'static str> {
        if !self.push.enabled {
            return Err("DESKBELL__PUSH__ENABLED is false.");
        }
        let panel = &self.public.admin_url;
        let contact =
            self.push.mailto().or_else(|| is_public(panel).then(|| panel.origin().ascii_serialization()));
        contact.ok_or(
            "Set PUBLIC_ADMIN_URL to a public HTTPS URL, or set DESKBELL__PUSH__CONTACT to your \
             email address.",
        )
    }

    /// Why the native app gets no push notifications, if it doesn't.
    pub fn native_push_disabled_reason(&self) -> Option<&'static str> {
        let is_off = !self.push.expo_enabled;
        self.push_contact().err().or(is_off.then_some("Set DESKBELL__PUSH__EXPO_ENABLED to true."))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn push_requires_public_contact() {
        let contact = |variables: &[(&str, &str)]| {
            let environment = variables.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
            Settings::from_sources(None, environment).map(|settings| settings.push_contact().ok()).ok()
        };
        let panel = "PUBLIC_ADMIN_URL";
        let contact_variable = "DESKBELL__PUSH__CONTACT";
        let public = (panel, "https://panel.example.com/");
        assert_eq!(contact(&[public]), Some(Some("https://panel.example.com".to_owned())));
        for input in ["sam@example.com", "mailto:sam@example.com", "mailto: Sam@example.com"] {
            assert_eq!(
                contact(&[(contact_variable, input)]),
                Some(Some("mailto:sam@example.com".to_owned()))
            );
        }
        for off in
            [&[][..], &[(panel, "https://desk.local")], &[public, ("DESKBELL__PUSH__ENABLED", "false")]]
        {
            assert_eq!(contact(off), Some(None), "{off:?}");
        }
        assert_eq!(
            [
                contact(&[(contact_variable, "sam@localhost")]),
                contact(&[(contact_variable, "sam@desk.local")])
            ],
            [None, None]
        );
    }
}
