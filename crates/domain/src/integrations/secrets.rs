//! A shared secret that can be rotated without downtime.

use std::fmt;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use rand::CryptoRng;
use serde::{Deserialize, Serialize};

use crate::time::Timestamp;

const GRACE_PERIOD: Duration = Duration::from_secs(24 * 3_600);

#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Secrets {
    pub current: Option<String>,
    /// The previous secret and its expiration time.
    old: Option<(String, Timestamp)>,
}

impl Secrets {
    /// The new secret is `prefix` followed by 32 random bytes in Base64.
    #[must_use]
    pub fn rotate(self, prefix: &str, rng: &mut impl CryptoRng, now: Timestamp) -> Self {
        let mut bytes = [0; 32];
        rng.fill_bytes(&mut bytes);
        let old = self.current.map(|old| (old, now.plus(GRACE_PERIOD)));
        Self { current: Some(format!("{prefix}{}", STANDARD.encode(bytes))), old }
    }

    pub fn previous_expires_at(&self, now: Timestamp) -> Option<Timestamp> {
        self.old.as_ref().map(|(_, until)| *until).filter(|until| *until > now)
    }

    pub(super) fn valid(&self, now: Timestamp) -> impl Iterator<Item = &str> {
        let old = self.old.as_ref().filter(|(_, until)| *until > now);
        self.current.iter().chain(old.map(|(old, _)| old)).map(String::as_str)
    }
}

impl fmt::Debug for Secrets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secrets(…)")
    }
}
