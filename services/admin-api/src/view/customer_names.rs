//! Customer display names for the delivery and audit logs.

use std::collections::HashMap;

use deskbell_domain::ConversationId;
use deskbell_http::Problem;
use deskbell_store::Store;

/// Falls back from the name to the email address, the phone number, then an empty string. Omits deleted
/// conversations.
pub(crate) async fn load_customer_names(
    store: &Store,
    ids: impl Iterator<Item = ConversationId>,
) -> Result<HashMap<ConversationId, String>, Problem> {
    let chats = store.conversations_by_ids(&ids.collect::<Vec<_>>()).await?;
    Ok(chats
        .into_iter()
        .map(|chat| (chat.id, chat.name.or(chat.email).or(chat.phone).unwrap_or_default()))
        .collect())
}
