use deskbell_domain::people::device::Device;
use deskbell_domain::people::recipient::Recipient;

/// What is needed to alert a recipient.
pub struct Alerted {
    pub recipient: Recipient,
    pub devices: Vec<Device>,
    /// The server's private key.
    pub key: Vec<u8>,
    /// How many customers wait, for the app's badge; 99 at most.
    pub waiting: usize,
}
