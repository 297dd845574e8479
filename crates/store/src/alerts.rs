//! Push notifications: devices, the VAPID key, and the fallback texts that follow a push.

use deskbell_domain::delivery::Delivery;
use deskbell_domain::people::device::{Device, DeviceFate};
use deskbell_domain::{ConversationId, DeliveryId, DeviceId, RecipientId, Timestamp, UserId};

use crate::backend::methods;
use crate::model::admin::AuditEntry;
use crate::model::alert::Alerted;
use crate::model::conversation::Assignee;

methods! {
    in alerts:

    /// Does nothing if a key is already stored.
    pub change offer_push_key(private: &[u8], public: &[u8], now: Timestamp) -> () = devices::offer_key;
    pub read public_push_key() -> Option<Vec<u8>> = devices::public_key;

    /// Oldest first.
    pub read devices_of(user: UserId) -> Vec<Device> = devices::of_user;
    /// Replaces any other device with the same session or endpoint. `None` if the user has too many.
    pub change save_device(user: UserId, device: &Device, entry: &AuditEntry) -> Option<Device> = devices::save;
    pub change remove_device(id: DeviceId, entry: &AuditEntry) -> () = devices::remove;
    pub change note_device(id: DeviceId, fate: DeviceFate, now: Timestamp) -> () = devices::note;
    /// Includes each device's recipient id and name.
    pub read failing_devices() -> Vec<(Device, RecipientId, String)> = devices::failing;
    pub change forget_failing_devices(before: Timestamp) -> usize = devices::forget_failing;
    /// `None` if the recipient is gone or has no user, or there is no key.
    pub read alerted(recipient: RecipientId) -> Option<Alerted> = devices::alerted;

    /// Plans a test push or test call, neither of which has an event.
    pub change plan_test(alert: &Delivery) -> () = pushes::plan;
    /// Ignores a device or delivery that doesn't belong to the user.
    pub change note_shown(user: UserId, device: DeviceId, alert: DeliveryId, now: Timestamp) -> () = pushes::note_shown;
    /// Cancels this person's pending fallback texts, unless the chat has a message after `seq`.
    pub change note_looked(chat: ConversationId, by: Assignee, seq: i64, now: Timestamp) -> () = pushes::note_looked;
    /// Cancels everyone's pending fallback texts for the chat.
    pub change note_taken(chat: ConversationId, by: Assignee, now: Timestamp) -> () = pushes::note_taken;
}
