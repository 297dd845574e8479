//! Push notifications: devices, the VAPID key, and the fallback texts that follow a push.

use deskbell_domain::delivery::Delivery;
use deskbell_domain::team::push_device::{Device, DevicePushResult};
use deskbell_domain::{ConversationId, DeliveryId, DeviceId, RecipientId, Timestamp, UserId};

use crate::backend::methods;
use crate::model::conversation::Assignee;
use crate::model::push::PushTarget;
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in push:

    /// Does nothing if a key is already stored.
    pub change init_push_key(private: &[u8], public: &[u8], now: Timestamp) -> () => devices;
    pub read public_push_key() -> Option<Vec<u8>> => devices;

    /// Oldest first.
    pub read user_devices(user: UserId) -> Vec<Device> => devices;
    /// Replaces any other device with the same session or endpoint. `None` if the user has too many.
    pub change save_device(user: UserId, device: &Device, entry: &AuditEntry) -> Option<Device> => devices;
    pub change remove_device(id: DeviceId, entry: &AuditEntry) -> () => devices;
    /// A change of state also drops the pending ticket, whose receipt would be out of date.
    pub change record_device_outcome(id: DeviceId, outcome: DevicePushResult, now: Timestamp) -> () => devices;
    /// Includes each device's recipient id and name.
    pub read failing_devices() -> Vec<(Device, RecipientId, String)> => devices;
    pub change purge_failing_devices(before: Timestamp) -> usize => devices;
    /// `None` if the recipient is gone or has no user, or there is no key.
    pub read push_target(recipient: RecipientId, now: Timestamp) -> Option<PushTarget> => devices;

    /// Does nothing if the device already has a ticket, so that a busy device's receipt still comes due.
    pub change save_push_ticket(device: DeviceId, ticket: &str, now: Timestamp) -> () => tickets;
    /// Oldest first.
    pub read push_tickets(before: Timestamp) -> Vec<(DeviceId, String)> => tickets;
    pub change clear_push_ticket(device: DeviceId, ticket: &str) -> () => tickets;

    /// Plans a test push or test call, neither of which has an event.
    pub change plan_test_delivery(delivery: &Delivery) -> () => push_deliveries;
    /// Ignores a device or delivery that doesn't belong to the user.
    pub change record_push_shown(user: UserId, device: DeviceId, delivery: DeliveryId, now: Timestamp) -> () => push_deliveries;
    /// Cancels this person's pending fallback texts, unless the chat has a message after `seq`.
    pub change record_chat_viewed(chat: ConversationId, by: Assignee, seq: i64, now: Timestamp) -> () => push_deliveries;
    /// Cancels everyone's pending fallback texts for the chat.
    pub change record_chat_claimed(chat: ConversationId, by: Assignee, now: Timestamp) -> () => push_deliveries;
}
