//! Emails admins about urgent chats while texts are failing, once for each wait.

use deskbell_doctor::Cause;
use deskbell_domain::self_check::EmailedChat;
use deskbell_store::model::conversation::{Conversation, ConversationFilter};

use super::bounded;
use super::contacts::Contacts;
use crate::state::AppState;

const CHATS_MAX: u16 = 100;
const QUOTE_CHARS_MAX: usize = 500;
const SUBJECT: &str = "URGENT chat: a customer is waiting";

pub(super) async fn email(
    app: &AppState,
    contacts: &Contacts,
    outage: Option<Cause>,
    emailed: &mut Vec<EmailedChat>,
) -> anyhow::Result<()> {
    if !app.outbound.has_email() || !contacts.settings.enabled || !may_texts_fail(app, outage).await? {
        return Ok(());
    }
    let filter = ConversationFilter { urgent: true, ..ConversationFilter::default() };
    let mut chats = bounded(app.store.conversations(&filter, CHATS_MAX)).await?;
    chats.retain(|chat| chat.is_urgent(app.now()) && chat.open_wait().is_some());
    let key = |chat: &Conversation| EmailedChat { id: chat.id, waiting_since: chat.waiting_since };
    let mut paragraphs = Vec::new();
    for chat in &chats {
        if !emailed.contains(&key(chat)) {
            paragraphs.push(describe(app, chat).await);
        }
    }
    if paragraphs.is_empty() {
        return Ok(());
    }
    paragraphs.push(format!(
        "You're getting this email because texts may not be going out: {}/health",
        app.site.url
    ));
    if contacts.email(app, SUBJECT, &paragraphs.join("\n\n")).await {
        *emailed = chats.iter().map(key).collect();
    }
    Ok(())
}

/// An emergency can't wait the five minutes that make an unreachable Twilio an outage.
async fn may_texts_fail(app: &AppState, outage: Option<Cause>) -> anyhow::Result<bool> {
    Ok(match outage {
        None | Some(Cause::Email) => bounded(app.store.notice_health(app.now())).await?.cannot_connect,
        Some(_) => true,
    })
}

/// Omits the message if a damaged database can't provide it.
async fn describe(app: &AppState, chat: &Conversation) -> String {
    let mut lines = vec![format!("From: {}", chat.name.as_deref().unwrap_or("a customer"))];
    lines.extend(chat.phone.as_ref().map(|phone| format!("Phone: {phone}")));
    if let Ok(Some(message)) = bounded(app.store.topic_message(chat)).await {
        let quote: String = message.body.chars().take(QUOTE_CHARS_MAX).collect();
        lines.extend(quote.lines().map(|line| format!("> {line}")));
    }
    lines.push(format!("Reply: {}/inbox/{}", app.site.url, chat.id));
    lines.join("\n")
}
