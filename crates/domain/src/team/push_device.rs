//! A browser or installed app that receives push notifications. It's tied to one session and ends with it.

use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::ids::DeviceId;
use crate::time::Timestamp;

pub const DEVICES_PER_USER_MAX: usize = 10;
/// A device is removed after its pushes have been rejected for this long.
pub const FAILING_MAX: Duration = Duration::from_secs(7 * 86_400);

const PHONES: [&str; 3] = ["iPhone", "iPad", "Android"];
const COMPUTERS: [&str; 3] = ["Mac", "Windows", "Linux"];

/// The operating system that the native app runs on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum Platform {
    /// An iPhone.
    Ios,
    /// An Android phone.
    Android,
}

crate::stable_names!(Platform { Ios = "ios", Android = "android" });

impl Platform {
    pub const fn device_name(self) -> &'static str {
        match self {
            Self::Ios => "iPhone app",
            Self::Android => "Android app",
        }
    }
}

/// Field order must match the store's column order.
#[derive(Clone, PartialEq, Eq)]
#[cfg_attr(feature = "diesel", derive(diesel::Queryable))]
pub struct Device {
    pub id: DeviceId,
    /// The hash of the session token.
    pub session: Vec<u8>,
    /// The subscription URL at the browser's push service, or the native app's Expo push token.
    pub endpoint: String,
    /// The public key, used with the `auth` secret for encryption (RFC 8291). Empty for the native app.
    pub p256dh: Vec<u8>,
    pub auth: Vec<u8>,
    pub name: String,
    pub created_at: Timestamp,
    /// When the device last displayed a notification.
    pub shown_at: Option<Timestamp>,
    /// When the push service began rejecting every notification.
    pub failing_since: Option<Timestamp>,
    /// Set for the native app.
    pub platform: Option<Platform>,
    /// Whether the native app's notifications, which aren't encrypted end to end, include names and messages.
    pub shows_previews: bool,
}

impl Device {
    pub fn name_from(user_agent: &str) -> &'static str {
        PHONES.into_iter().chain(COMPUTERS).find(|name| user_agent.contains(name)).unwrap_or("Browser")
    }

    /// Whether this is a phone or tablet rather than a computer.
    pub fn is_phone(&self) -> bool {
        self.platform.is_some() || PHONES.contains(&&*self.name)
    }
}

/// Omits the endpoint and keys.
impl fmt::Debug for Device {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Device").field("id", &self.id).field("name", &self.name).finish_non_exhaustive()
    }
}

/// The result of a push to one device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DevicePushResult {
    Accepted,
    Rejected,
    /// The app was deleted or its permission was revoked.
    Gone,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mobile_user_agents_are_not_mistaken_for_desktops() {
        for (user_agent, name) in [
            ("Mozilla/5.0 (iPhone; CPU iPhone OS 18_4 like Mac OS X)", "iPhone"),
            ("Mozilla/5.0 (Linux; Android 10; K)", "Android"),
            ("Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)", "Mac"),
            ("curl/8", "Browser"),
        ] {
            assert_eq!(Device::name_from(user_agent), name);
        }
    }
}
