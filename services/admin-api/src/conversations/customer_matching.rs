//! Matches a customer's conversations by email address, phone number, or verified customer ID.

use deskbell_domain::conversations::message_input::find_email_address;
use deskbell_domain::phone::{Country, extract_number};
use deskbell_http::Problem;
use deskbell_store::model::conversation::{Contact, Conversation};
use deskbell_store::{Store, StoreResult};

use crate::credentials::email_and_name::normalize_email;
use crate::state::AppState;

/// The maximum number of one customer's conversations to read or delete at a time.
pub(crate) const CONVERSATIONS_MAX: usize = 200;
/// Customers indexed per transaction.
const INDEX_BATCH_SIZE: i64 = 500;

/// Latest first.
pub(crate) async fn other_conversations(
    state: &AppState,
    conversation: &Conversation,
) -> Result<Vec<Conversation>, Problem> {
    let country = state.country().await?;
    let Conversation { id, email, phone, .. } = conversation.clone();
    let contact = normalize_contact(Contact { conversation_id: id, email, phone }, country);
    let extras = state.store.extras_by_conversation(&[id]).await?;

    let is_anonymous = contact.email.is_none()
        && contact.phone.is_none()
        && extras.values().all(|extra| extra.customer_id.is_none());
    if is_anonymous {
        return Ok(Vec::new());
    }

    let others = async {
        index_customers(&state.store, country).await?;
        state.store.related_conversations(&contact, CONVERSATIONS_MAX as i64).await
    };
    Ok(others.await?)
}

/// Indexes contact details that are not indexed yet: those of new conversations, and all of them after an
/// upgrade from a release without the index.
pub(crate) async fn index_customers(store: &Store, country: Country) -> StoreResult<()> {
    loop {
        let unindexed = store.unindexed_customers(INDEX_BATCH_SIZE).await?;
        if unindexed.is_empty() {
            return Ok(());
        }
        let contacts: Vec<Contact> =
            unindexed.into_iter().map(|contact| normalize_contact(contact, country)).collect();
        store.index_customers(&contacts).await?;
    }
}

/// Normalizes the number to E.164. Impossible numbers are dropped, as many customers type the same fake ones.
fn normalize_contact(Contact { conversation_id, email, phone }: Contact, country: Country) -> Contact {
    let email = email.as_deref().and_then(find_email_address).map(normalize_email);
    let phone = phone.as_deref().and_then(|phone| extract_number(phone, country));
    Contact { conversation_id, email, phone: phone.filter(|number| number.starts_with('+')) }
}
