//! A third-party publisher that uses only an AMQP client and the `.proto` files, none of Deskbell's code.

use lapin::options::{BasicPublishOptions, ConfirmSelectOptions};
use lapin::{BasicProperties, Connection, ConnectionProperties};
use prost::Message as _;

/// The needed subset of `deskbell.events.v1.Envelope`.
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct Envelope {
    #[prost(string, tag = "1")]
    pub(crate) event_id: String,
    #[prost(message, optional, tag = "16")]
    pub(crate) new_chat: Option<ChatEvent>,
    /// An event type that no release defines.
    #[prost(message, optional, tag = "1000")]
    pub(crate) unknown_event: Option<ChatEvent>,
}

/// `deskbell.events.v1.ChatEvent`
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct ChatEvent {
    #[prost(string, tag = "1")]
    pub(crate) conversation_id: String,
    #[prost(string, tag = "2")]
    pub(crate) message_id: String,
    #[prost(uint64, tag = "3")]
    pub(crate) seq: u64,
    #[prost(string, tag = "4")]
    pub(crate) customer_name: String,
    #[prost(string, tag = "5")]
    pub(crate) preview: String,
}

impl Envelope {
    pub(crate) fn new_chat(customer_name: &str, preview: &str) -> Self {
        let id = || uuid::Uuid::new_v4().to_string();
        let new_chat = ChatEvent {
            conversation_id: id(),
            message_id: id(),
            seq: 1,
            customer_name: customer_name.to_owned(),
            preview: preview.to_owned(),
        };
        Self { event_id: id(), new_chat: Some(new_chat), unknown_event: None }
    }

    pub(crate) fn bytes(&self) -> Vec<u8> {
        self.encode_to_vec()
    }
}

/// Publishes with the routing key `new_chat` and waits for the broker's confirmation.
pub(crate) async fn publish(amqp_url: &str, exchange: &str, bytes: &[u8]) {
    let connection = Connection::connect(amqp_url, ConnectionProperties::default()).await;
    let connection = connection.expect("broker is reachable");
    let channel = connection.create_channel().await.expect("channel opens");
    channel.confirm_select(ConfirmSelectOptions::default()).await.expect("confirms are enabled");
    let options = BasicPublishOptions { mandatory: true, ..BasicPublishOptions::default() };
    let properties = BasicProperties::default().with_delivery_mode(2);
    let confirm = channel
        .basic_publish(exchange.into(), "new_chat".into(), options, bytes, properties)
        .await
        .expect("publish succeeds");
    let confirmation = confirm.await.expect("the broker confirms");
    assert!(
        confirmation.is_ack() && confirmation.take_message().is_none(),
        "no queue is bound to {exchange}"
    );
}
