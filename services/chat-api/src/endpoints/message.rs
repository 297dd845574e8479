use deskbell_domain::conversations::files::{FileAddresses, FileView};
use deskbell_domain::conversations::{Author, Via};
use deskbell_domain::{ClientMessageId, MessageId, Timestamp};
use deskbell_store::model::conversation::Message;
use serde::Serialize;
use utoipa::ToSchema;
use utoipa::openapi::{Object, ObjectBuilder, Type};

/// A message of a conversation.
#[derive(Serialize, ToSchema)]
#[schema(as = Message)]
pub(crate) struct MessageView {
    /// Identifies the message.
    id: MessageId,
    /// Its number in the conversation, from 1, without gaps.
    #[schema(minimum = 1, example = 1)]
    seq: i64,
    /// Who wrote it.
    #[schema(schema_with = author_schema)]
    author: Author,
    /// The text. Only ever text: show it as such.
    #[schema(example = "My sink is leaking, can you come today?")]
    body: String,
    /// Its photos, PDFs and voice messages; absent if it has none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    files: Vec<FileView>,
    /// When it was stored (RFC 3339, UTC).
    created_at: Timestamp,
    /// The id that the visitor's client chose; only of the visitor's messages.
    #[schema(nullable = false)]
    #[serde(skip_serializing_if = "Option::is_none")]
    client_message_id: Option<ClientMessageId>,
    /// Set for a customer's text, and for a reply that only their phone may get. `body` is then empty, unless the
    /// chat began by text.
    #[schema(nullable = false)]
    #[serde(skip_serializing_if = "Option::is_none")]
    via: Option<Via>,
    /// Present if a machine said it for the company. It is no answer: the customer still waits.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    automatic: bool,
}

pub(crate) fn author_schema() -> Object {
    let names = [Author::Visitor, Author::Agent].map(Author::as_str);
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(names)).build()
}

impl MessageView {
    pub(crate) fn new(message: &Message, addresses: &FileAddresses) -> Self {
        let files = addresses.views(message.files_for_visitor());
        let (body, via) = (message.body_for_visitor().to_owned(), message.via());
        let Message { id, seq, author, created_at, client_message_id, .. } = *message;
        // The panel's client id is not exposed to customers.
        let client_message_id = (author == Author::Visitor).then_some(client_message_id);
        Self {
            id,
            seq,
            author,
            body,
            files,
            created_at,
            client_message_id,
            via,
            automatic: message.auto.is_some(),
        }
    }
}
