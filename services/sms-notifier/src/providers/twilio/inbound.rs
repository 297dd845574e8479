//! Inbound SMS, from webhooks and from Twilio's message list.

use std::collections::HashSet;
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::Timestamp;
use deskbell_domain::conversations::files::FILES_PER_MESSAGE;
use deskbell_domain::offline_replies::SenderKind;
use deskbell_store::model::inbound_sms::SmsKeyword;
use deskbell_twilio::callback::{InboundMessage, OptOutType, opt_out_keyword};
use deskbell_twilio::{Client, ListFilter, Message, MessageStatus, ReadError, Sender};

use super::Twilio;
use crate::providers::{ListError, MmsMedia, ReceivedSms, SmsProvider as _};

/// 10 pages of 1,000. For a Messaging Service the list includes outbound messages.
pub(super) const PAGES_MAX: usize = 10;
const PAGE_SIZE: u16 = 1_000;
/// Added to Twilio's timestamps, which are truncated to the second, so a reply never predates its notice.
pub(super) const TRUNCATION_OFFSET: Duration = Duration::from_millis(900);

/// Webhooks carry no timestamp.
pub(crate) fn sms_from_webhook(message: InboundMessage, received_at: Timestamp) -> ReceivedSms {
    ReceivedSms {
        keyword: message.opt_out_keyword().map(|word| to_keyword(word, &message.body)),
        sid: message.message_sid,
        from: message.from,
        to: message.to,
        body: message.body,
        media: message.media.into_iter().map(|(_, media_type)| Some(media_type)).collect(),
        received_at,
    }
}

/// Twilio treats "Yes" as START, but from a recipient who hasn't opted out it's a reply to a customer.
fn to_keyword(word: OptOutType, body: &str) -> SmsKeyword {
    match word {
        OptOutType::Stop => SmsKeyword::Stop,
        OptOutType::Start if body.trim().eq_ignore_ascii_case("yes") => SmsKeyword::Yes,
        OptOutType::Start => SmsKeyword::Start,
        OptOutType::Help => SmsKeyword::Help,
    }
}

impl Twilio {
    /// Includes the former numbers. Returns the oldest first.
    pub(super) async fn list_received_on_all_numbers(
        &self,
        since: Timestamp,
    ) -> Result<Vec<ReceivedSms>, ListError> {
        let mut received = self.list_received(since).await?;

        for (number, connected_at) in &self.former {
            let since = connected_at.map_or(since, |connected_at| connected_at.max(since));
            match number.list_received(since).await {
                Ok(texts) => received.extend(texts),
                Err(ListError::Unavailable) => return Err(ListError::Unavailable),
                // Its account may have been closed, which says nothing about the one in use.
                Err(ListError::Unauthorized | ListError::Forbidden) => {}
            }
        }

        received.sort_by_key(|sms| sms.received_at);
        Ok(received)
    }

    /// Lists SMS sent to our numbers or to those of our Messaging Service.
    async fn list_received(&self, since: Timestamp) -> Result<Vec<ReceivedSms>, ListError> {
        if self.kind() == SenderKind::OneWay {
            return Ok(Vec::new());
        }

        let to = self.sole_number();
        let day = jiff::Timestamp::from_microsecond(since.as_micros()).map_err(|_| ListError::Unavailable)?;
        let filter =
            ListFilter { to, since_day_of: Some(day), page_size: Some(PAGE_SIZE), ..ListFilter::default() };

        match self.client.list_messages(&filter, PAGES_MAX).await {
            Ok(messages) => Ok(filter_received(&self.sender, &self.chat_numbers, messages, since)),
            Err(error) => {
                tracing::warn!(
                    error = %error,
                    "failed to list inbound texts from Twilio; will check again later"
                );
                Err(match error {
                    _ if error.is_forbidden() => self.explain_denial().await,
                    ReadError::Api { status: 401, .. } => ListError::Unauthorized,
                    _ => ListError::Unavailable,
                })
            }
        }
    }

    /// Tells a restricted API key from a suspended account.
    async fn explain_denial(&self) -> ListError {
        let Some(client) = &self.account_client else { return ListError::Unauthorized };
        match client.fetch_account().await {
            Ok(account) if account.status.as_deref() == Some("active") => ListError::Forbidden,
            Ok(_) | Err(ReadError::Api { status: 401 | 403, .. }) => ListError::Unauthorized,
            Err(_) => ListError::Unavailable,
        }
    }
}

/// Returns the messages sent to our numbers from `since` on, oldest first.
pub(super) fn filter_received(
    sender: &Sender,
    chat_numbers: &[String],
    messages: Vec<Message>,
    since: Timestamp,
) -> Vec<ReceivedSms> {
    let numbers = sender_numbers(sender, &messages);
    let mut received: Vec<ReceivedSms> = messages
        .into_iter()
        .filter(|message| {
            message.to.as_ref().is_some_and(|to| numbers.contains(to) || chat_numbers.contains(to))
        })
        .filter_map(sms_from_list)
        .filter(|sms| sms.received_at >= since)
        .collect();

    // Within one second, the list is newest first.
    received.reverse();
    received.sort_by_key(|sms| sms.received_at);
    for (index, sms) in (0..).zip(&mut received) {
        sms.received_at = sms.received_at.plus(Duration::from_micros(index));
    }
    received
}

/// Our numbers. A Messaging Service's are inferred from its messages, since the account may have others.
fn sender_numbers(sender: &Sender, messages: &[Message]) -> HashSet<String> {
    let service = match sender {
        Sender::From(number) => return HashSet::from([number.clone()]),
        Sender::MessagingService(sid) => Some(sid),
    };
    let own = messages.iter().filter(|message| message.messaging_service_sid.as_ref() == service);
    own.filter_map(|message| if is_inbound(message) { message.to.clone() } else { message.from.clone() })
        .collect()
}

fn is_inbound(message: &Message) -> bool {
    message.direction.as_deref() == Some("inbound")
}

fn sms_from_list(message: Message) -> Option<ReceivedSms> {
    if !is_inbound(&message) || message.status == MessageStatus::Receiving {
        return None;
    }
    let body = message.body.unwrap_or_default();
    Some(ReceivedSms {
        sid: message.sid,
        from: message.from?,
        to: message.to?,
        keyword: opt_out_keyword(&body).map(|word| to_keyword(word, &body)),
        body,
        media: vec![None; FILES_PER_MESSAGE.min(message.num_media.unwrap_or(0) as usize)],
        received_at: Timestamp::from_micros(message.date_created?.as_microsecond()).plus(TRUNCATION_OFFSET),
    })
}

#[async_trait]
impl MmsMedia for Client {
    async fn list(&self, sid: &str) -> anyhow::Result<Vec<(String, String)>> {
        Ok(self.list_media(sid).await?.into_iter().map(|media| (media.sid, media.content_type)).collect())
    }

    async fn fetch(&self, sid: &str, media_id: &str) -> anyhow::Result<Vec<u8>> {
        Ok(self.fetch_media(sid, media_id).await?)
    }

    async fn delete(&self, sid: &str, media_id: &str) -> anyhow::Result<()> {
        Ok(self.delete_media(sid, media_id).await?)
    }
}
