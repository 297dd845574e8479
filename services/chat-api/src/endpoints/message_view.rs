use deskbell_domain::conversations::files::{ChatFile, FileUrlSigner};
use deskbell_domain::conversations::{Author, Via};
use deskbell_domain::{ClientMessageId, MessageId, Timestamp};
use deskbell_store::model::conversation::Message;
use serde::Serialize;
use utoipa::ToSchema;
use utoipa::openapi::{Object, ObjectBuilder, Type};

/// A chat message.
#[derive(Serialize, ToSchema)]
#[schema(as = Message)]
pub(crate) struct MessageView {
    /// The message ID.
    id: MessageId,
    /// The message's sequence number in the chat. Starts at 1 and has no gaps.
    #[schema(minimum = 1, example = 1)]
    seq: i64,
    /// Who sent the message.
    #[schema(schema_with = author_schema)]
    author: Author,
    /// The name of the teammate who wrote the reply. If it's omitted, show the business's name.
    #[schema(nullable = false)]
    #[serde(skip_serializing_if = "Option::is_none")]
    author_name: Option<String>,
    /// The message text. Render it as plain text, never as HTML.
    #[schema(example = "My sink is leaking. Can you come today?")]
    body: String,
    /// Attached photos, PDFs, and voice messages. Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    files: Vec<ChatFile>,
    /// When the message was created (RFC 3339, UTC).
    created_at: Timestamp,
    /// The client-generated ID. Present only on the customer's messages.
    #[schema(nullable = false)]
    #[serde(skip_serializing_if = "Option::is_none")]
    client_message_id: Option<ClientMessageId>,
    /// Present on messages the customer sent by text, and on replies that can go only to their phone. For
    /// these messages, `body` is empty unless the chat started by text.
    #[schema(nullable = false)]
    #[serde(skip_serializing_if = "Option::is_none")]
    via: Option<Via>,
    /// Present on auto-replies. An auto-reply doesn't count as a reply, so the customer is still waiting.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    automatic: bool,
    /// Present on an integration's automatic reply. The customer is still waiting for a person.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    from_integration: bool,
}

pub(crate) fn author_schema() -> Object {
    let names = [Author::Visitor, Author::Agent].map(Author::as_str);
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(names)).build()
}

impl MessageView {
    pub(crate) fn new(message: &Message, addresses: &FileUrlSigner) -> Self {
        let files = addresses.views(message.files_for_visitor());
        let body = message.body_for_visitor().to_owned();
        let via = message.via();
        let Message { id, seq, author, created_at, client_message_id, .. } = *message;
        // Client IDs of staff messages aren't exposed to customers.
        let client_message_id = (author == Author::Visitor).then_some(client_message_id);

        Self {
            id,
            seq,
            author,
            author_name: message.author_name.clone(),
            body,
            files,
            created_at,
            client_message_id,
            via,
            automatic: message.auto.is_some(),
            from_integration: message.is_automated,
        }
    }
}
