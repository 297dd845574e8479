use std::time::Duration;

use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;

use super::validation::{Section, Validator};

const PASSWORD_LENGTH_MIN: usize = 8;

/// `[admin]`: the first account, sessions and links.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AdminSettings {
    /// The first admin's email address, used when the database has no users yet.
    pub email: Option<String>,
    /// The first admin's password. If unset, the log shows a link for creating the first admin.
    pub password: Option<SecretString>,
    /// A session's idle timeout.
    pub session_ttl_s: u64,
    /// A session's absolute lifetime.
    pub session_lifetime_s: u64,
    /// 0 means no limit.
    pub logins_per_ip_per_minute: u32,
    /// How long the link in an SMS is valid.
    pub link_ttl_s: u64,
    /// Shared by all users.
    pub test_notifications_per_hour: u32,
}

impl AdminSettings {
    pub fn session_ttl(&self) -> Duration {
        Duration::from_secs(self.session_ttl_s)
    }

    pub fn session_lifetime(&self) -> Duration {
        Duration::from_secs(self.session_lifetime_s)
    }

    pub fn link_ttl(&self) -> Duration {
        Duration::from_secs(self.link_ttl_s)
    }
}

impl Section for AdminSettings {
    fn check(&self, check: &mut Validator<'_>) {
        if let Some(email) = &self.email {
            let is_valid =
                email.split_once('@').is_some_and(|(name, host)| !name.is_empty() && !host.is_empty());
            check.expect("email", is_valid, format!("expected an email address, not {email:?}"));
        }
        if let Some(password) = &self.password {
            let is_valid = password.expose_secret().chars().count() >= PASSWORD_LENGTH_MIN;
            check.expect("password", is_valid, format!("expected at least {PASSWORD_LENGTH_MIN} characters"));
        }
        check.positive("session_ttl_s", self.session_ttl_s);
        check.positive("session_lifetime_s", self.session_lifetime_s);
        check.positive("link_ttl_s", self.link_ttl_s);
    }
}
