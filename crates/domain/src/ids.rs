//! Typed UUIDv7 IDs (RFC 9562), which sort by creation time and can't be mixed up.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::time::{Clock, Timestamp};

#[derive(Debug, thiserror::Error)]
#[error("expected a UUID such as 0190b2f4-6a5e-7c3d-8e9f-0a1b2c3d4e5f")]
pub struct IdError;

/// `Name = Schema` gives the ID another name in OpenAPI.
macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident $(= $schema:ident)?)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(transparent)]
        #[cfg_attr(feature = "openapi", derive(utoipa::ToSchema) $(, schema(as = $schema))?)]
        #[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
        #[cfg_attr(feature = "diesel", diesel(sql_type = crate::sql_types::Id))]
        pub struct $name(pub(crate) Uuid);

        impl $name {
            pub fn mint(clock: &dyn Clock) -> Self {
                Self(uuid::Builder::from_unix_timestamp_millis(clock.now().as_unix_millis(), &rand::random()).into_uuid())
            }

            /// The lowest ID that can be minted at `instant`: a lower bound for finding newer IDs.
            pub fn lowest_at(instant: Timestamp) -> Self {
                Self(uuid::Builder::from_unix_timestamp_millis(instant.as_unix_millis(), &[0; 10]).into_uuid())
            }

            pub const fn from_uuid(uuid: Uuid) -> Self {
                Self(uuid)
            }

            /// The creation time, to the millisecond; `None` if the UUID version has no timestamp.
            pub fn minted_at(self) -> Option<Timestamp> {
                let (seconds, nanos) = self.0.get_timestamp()?.to_unix();
                let micros = i64::try_from(seconds).ok()?.checked_mul(1_000_000)?;
                micros.checked_add(i64::from(nanos / 1_000)).map(Timestamp::from_micros)
            }

            pub const fn as_uuid(self) -> Uuid {
                self.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }

        impl FromStr for $name {
            type Err = IdError;

            fn from_str(text: &str) -> Result<Self, Self::Err> {
                text.parse().map(Self).map_err(|_| IdError)
            }
        }
    )*};
}

ids! {
    /// The ID of a chat between a customer and the business.
    ConversationId
    /// A recipient's ID, or the ID of a user who has no phone.
    TeammateId
    /// The ID of a chat message.
    MessageId
    /// A client-generated ID that prevents a duplicate message when a request is retried.
    ClientMessageId
    /// The ID of a photo, PDF, or voice message.
    FileId
    /// The ID of an event that can trigger notifications.
    EventId
    /// The ID of a notification recipient.
    RecipientId
    /// The ID of a delivery: one notification to one recipient.
    DeliveryId
    /// The ID of a delivery attempt: one request to the provider.
    AttemptId
    /// The ID of an agent or admin.
    UserId
    /// The ID of a failed event: a broker message that couldn't be processed.
    DeadLetterId
    /// The ID of an audit log entry.
    AuditId
    /// The ID of an internal note on a chat.
    NoteId
    /// A client-generated ID that prevents a duplicate note when a request is retried.
    ClientNoteId
    /// The ID of a quick reply.
    QuickReplyId
    /// The ID of an invitation or password reset link.
    InvitationId
    /// The ID of a passkey.
    PasskeyId
    /// The ID of a passkey challenge.
    ChallengeId
    /// The ID of a browser or installed app that receives push notifications.
    DeviceId
    /// The ID of a recipient's time off entry.
    TimeOffId
    /// The ID of a routing group.
    GroupId
    /// The ID of a webhook endpoint.
    WebhookId
    /// The ID of a webhook or transcript delivery. It stays the same across retries.
    OutboundJobId = WebhookDeliveryId
    /// The ID of an admin API token.
    ApiTokenId
}

impl From<RecipientId> for TeammateId {
    fn from(id: RecipientId) -> Self {
        Self(id.0)
    }
}

impl From<UserId> for TeammateId {
    fn from(id: UserId) -> Self {
        Self(id.0)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::time::ManualClock;

    #[test]
    fn ids_are_v7_and_sort_by_time() {
        let clock = ManualClock::new(Timestamp::from_micros(1_780_000_000_999_000));
        let first = EventId::mint(&clock);
        clock.advance(Duration::from_millis(1));
        let second = EventId::mint(&clock);
        assert_eq!(first.as_uuid().get_version_num(), 7);
        assert!(first < second);
        assert_eq!(second.minted_at(), Some(clock.now()));
        assert_eq!(EventId::from_uuid(Uuid::from_u128(7)).minted_at(), None);
        let lower_bound = EventId::lowest_at(clock.now());
        assert!(first < lower_bound && lower_bound < second);
        assert_eq!(first.to_string().parse::<EventId>().unwrap(), first);
        assert!("not-an-id".parse::<EventId>().is_err());
    }
}
