//! Channels, and the provider names that deliveries are stored with.

/// The provider name for notices that are logged instead of sent.
pub const DRY_RUN: &str = "dry_run";
/// Also stored for texts planned outside the notifier, which any real SMS provider may send.
pub const TWILIO: &str = "twilio";
/// The provider and sender name for emails.
pub const EMAIL: &str = "mail";
/// The provider and sender name for push notifications.
pub const PUSH: &str = "push";
/// The provider and sender name for phone calls.
pub const CALL: &str = "call";
/// Each of these is counted and compared separately from texts.
pub const NON_SMS_PROVIDERS: [&str; 3] = [EMAIL, PUSH, CALL];

/// How a notice reaches a person. SMS can have several providers; the other channels have one each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Channel {
    Sms,
    Email,
    Push,
    Voice,
}

impl Channel {
    /// Takes a stored provider or sender name.
    pub fn of(name: &str) -> Self {
        match name {
            EMAIL => Self::Email,
            PUSH => Self::Push,
            CALL => Self::Voice,
            _ => Self::Sms,
        }
    }

    /// Whether the provider can be asked what happened to a message.
    pub const fn has_status_lookup(self) -> bool {
        matches!(self, Self::Sms | Self::Voice)
    }
}

crate::stable_names!(Channel { Sms = "sms", Email = "email", Push = "push", Voice = "voice" });
