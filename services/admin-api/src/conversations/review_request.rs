//! The draft behind **Ask for a review**, in the admin panel and on link pages.

use deskbell_domain::integrations::review_request::review_request;
use deskbell_store::model::conversation::Conversation;
use deskbell_store::{Store, StoreResult};

/// In the customer's language, or else the widget's. `None` if no review link is set.
pub(crate) async fn draft(store: &Store, chat: &Conversation) -> StoreResult<Option<String>> {
    let (settings, _) = store.post_chat_settings().await?;
    let Some(review_url) = settings.review_url else { return Ok(None) };

    let widget_locale = store.widget_settings().await?.settings.widget.locale;
    let locale = chat.locale.as_deref().or(widget_locale.as_deref()).unwrap_or_default();
    Ok(Some(review_request(&review_url, locale)))
}
