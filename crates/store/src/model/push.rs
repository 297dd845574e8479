use deskbell_domain::team::push_device::Device;
use deskbell_domain::team::recipient::Recipient;

/// The data needed to send a recipient a push notification.
pub struct PushTarget {
    pub recipient: Recipient,
    pub devices: Vec<Device>,
    /// The server's private key.
    pub key: Vec<u8>,
    /// The number of waiting customers, for the app badge; capped at 99.
    pub waiting: usize,
}
