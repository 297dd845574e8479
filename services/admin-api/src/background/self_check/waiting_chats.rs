//! Emails admins about waiting chats once for each wait, if all texts are failing or that chat's did.
//!
//! The lease's holder may have been killed, so any other process emails an emergency that's still unsent a run later.

use std::time::Duration;

use deskbell_doctor::Cause;
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Author;
use deskbell_domain::self_check::EmailedChat;
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::{Conversation, Message};

use super::bounded;
use super::contacts::Contacts;
use crate::state::AppState;

/// Further chats go in the next email.
const CHATS_MAX: usize = 100;
const QUOTE_CHARS_MAX: usize = 500;
const RECENT_MESSAGES: u16 = 20;
/// After an email, routine chats are collected for this many runs.
const BATCH_RUNS: u32 = 10;
/// A notification this late may not be coming, whatever the reason.
const LATE_AFTER: Duration = Duration::from_secs(45);

#[derive(Default)]
pub(super) struct WaitingChats {
    /// Also kept here, because the database may be rejecting writes.
    emailed: Vec<EmailedChat>,
    runs_until_batch: u32,
    /// The urgent chats that the previous run left to the lease's holder.
    left_to_holder: Vec<ConversationId>,
}

impl WaitingChats {
    pub(super) async fn email(
        &mut self,
        app: &AppState,
        contacts: &Contacts,
        outage: Option<Cause>,
        is_standby: bool,
    ) -> anyhow::Result<()> {
        self.runs_until_batch = self.runs_until_batch.saturating_sub(1);
        if !app.outbound.has_email() || !contacts.settings.enabled {
            return Ok(());
        }

        let now = app.now();
        let failed = bounded(app.store.chats_with_only_failed_texts(now)).await?;
        let mut waiting = Vec::new();
        if may_texts_fail(app, outage).await? {
            waiting = bounded(app.store.chats_to_email(now)).await?;
        }
        let has_failed = |chat: &Conversation| failed.iter().any(|other| other.id == chat.id);
        waiting.retain(|chat| !has_failed(chat));
        waiting.extend(failed.iter().cloned());
        waiting.sort_by_key(|chat| !chat.is_urgent(now));
        if waiting.is_empty() {
            return Ok(());
        }

        let key = |chat: &Conversation| EmailedChat {
            id: chat.id,
            waiting_since: chat.waiting_since,
            is_urgent: chat.is_urgent(now),
        };
        let mut emailed = bounded(app.store.emailed_chats()).await?;
        emailed.extend(&self.emailed);
        // A chat that turns urgent is emailed again.
        let earlier_email = |chat: &Conversation| {
            let covering = [EmailedChat { is_urgent: true, ..key(chat) }, key(chat)];
            covering.into_iter().find(|key| emailed.contains(key))
        };
        let mut new: Vec<_> =
            waiting.iter().filter(|chat| earlier_email(chat).is_none()).take(CHATS_MAX).collect();
        if is_standby {
            new.retain(|chat| chat.is_urgent(now));
            let left_earlier =
                std::mem::replace(&mut self.left_to_holder, new.iter().map(|chat| chat.id).collect());
            new.retain(|chat| left_earlier.contains(&chat.id));
        }

        // A routine text that's merely late isn't worth an email.
        let are_texts_down =
            !matches!(outage, None | Some(Cause::OtherService | Cause::Email | Cause::IncomingTexts));
        let is_batch_due =
            self.runs_until_batch == 0 && (are_texts_down || new.iter().any(|chat| has_failed(chat)));
        let subject = match new.len() {
            _ if new.iter().any(|chat| chat.is_urgent(now)) => {
                "URGENT chat: a customer is waiting".to_owned()
            }
            1 if is_batch_due => "A customer is waiting".to_owned(),
            count @ 2.. if is_batch_due => format!("{count} customers are waiting"),
            _ => return Ok(()),
        };
        if !contacts.email(app, &subject, &body(app, &new).await).await {
            return Ok(());
        }
        self.runs_until_batch = BATCH_RUNS;
        self.emailed = waiting.iter().filter_map(earlier_email).chain(new.into_iter().map(key)).collect();
        bounded(app.store.save_emailed_chats(self.emailed.clone(), now)).await
    }
}

async fn body(app: &AppState, chats: &[&Conversation]) -> String {
    let mut paragraphs = Vec::new();
    for chat in chats {
        paragraphs.push(describe(app, chat).await);
    }
    paragraphs.push(format!(
        "You're getting this email because texts may not be going out: {}/health",
        app.site.url
    ));
    paragraphs.join("\n\n")
}

/// An emergency can't wait the five minutes that make an unreachable Twilio an outage.
async fn may_texts_fail(app: &AppState, outage: Option<Cause>) -> anyhow::Result<bool> {
    let now = app.now();
    Ok(outage.is_some()
        || bounded(app.store.notice_health(now)).await?.cannot_connect
        || bounded(app.store.has_overdue_notice(now.minus(LATE_AFTER))).await?)
}

/// Omits the message if a damaged database can't provide it.
async fn describe(app: &AppState, chat: &Conversation) -> String {
    let label = if chat.is_urgent(app.now()) { "URGENT, from" } else { "From" };
    let mut lines = vec![format!("{label}: {}", chat.display_name())];
    lines.extend(chat.phone.as_ref().map(|phone| format!("Phone: {phone}")));
    if let Ok(Some(message)) = bounded(reason_for_wait(app, chat)).await {
        let quote: String = message.body.chars().take(QUOTE_CHARS_MAX).collect();
        lines.extend(quote.lines().map(|line| format!("> {line}")));
    }
    lines.push(format!("Reply: {}/inbox/{}", app.site.url, chat.id));
    lines.join("\n")
}

async fn reason_for_wait(app: &AppState, chat: &Conversation) -> StoreResult<Option<Message>> {
    if chat.is_urgent(app.now()) {
        return app.store.topic_message(chat).await;
    }
    let after_seq = (chat.last_seq - i64::from(RECENT_MESSAGES)).max(0);
    let recent = app.store.messages(chat.id, after_seq, RECENT_MESSAGES).await?.messages;
    Ok(recent
        .into_iter()
        .find(|message| message.author == Author::Visitor && Some(message.created_at) >= chat.waiting_since))
}
