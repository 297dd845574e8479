use bytes::Bytes;
use uuid::Uuid;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Event {
    /// Stable across republishing; the AMQP `message_id`.
    pub id: Uuid,
    /// The AMQP routing key and `type`.
    pub name: String,
    /// The encoded envelope.
    pub body: Bytes,
}
