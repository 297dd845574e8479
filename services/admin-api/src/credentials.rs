//! Validates account details, passwords, and passkeys, without database access.

pub(crate) mod email_and_name;
pub(crate) mod passkeys;
pub(crate) mod passwords;

use deskbell_runtime::Settings;

use self::passkeys::Passkeys;
use self::passwords::Passwords;

/// Cheap to clone.
#[derive(Clone)]
pub(crate) struct Credentials {
    pub(crate) passwords: Passwords,
    pub(crate) passkeys: Passkeys,
}

impl Credentials {
    pub(crate) fn new(settings: &Settings) -> anyhow::Result<Self> {
        Ok(Self { passwords: Passwords::new(), passkeys: Passkeys::new(&settings.public.admin_url)? })
    }
}
