//! A flat summary of a chat, used for CSV rows, the JSON export, and the `data` of every webhook.

use deskbell_domain::business::local_time::BusinessClock;
use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::integrations::transcript::{Transcript, TranscriptEntry};
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::reports::FunnelStep;
use deskbell_domain::{ConversationId, Timestamp};
use deskbell_store::model::conversation::Message;
use deskbell_store::model::export::FullConversation;
use deskbell_store::{Store, StoreResult};
use serde::Serialize;
use utoipa::ToSchema;
use uuid::Uuid;

use super::user::Names;
use crate::site_config::SiteConfig;

/// The number of messages to load for a summary.
pub(crate) const MESSAGES_MAX: i64 = 500;
/// A spreadsheet cell holds at most 32,767 characters.
const TRANSCRIPT_MAX: usize = 30_000;

/// A flat summary of a chat. Every field is always present, and unknown values are null.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct ConversationSummary {
    chat_id: ConversationId,
    /// The URL of the chat in the admin panel.
    pub(crate) chat_url: String,
    status: ConversationStatus,
    pub(crate) started_at: Timestamp,
    /// When the chat started, in the business's time zone.
    #[schema(example = "2026-12-22 14:01:00")]
    started_local: String,
    pub(crate) closed_at: Option<Timestamp>,
    closed_local: Option<String>,
    pub(crate) customer_name: Option<String>,
    customer_email: Option<String>,
    /// The customer's phone number in E.164 format, or as entered if it can't be parsed.
    customer_phone: Option<String>,
    /// The customer's ID on your website, if their identity was verified.
    customer_id: Option<String>,
    pub(crate) is_urgent: bool,
    /// Whether the chat is urgent now or was earlier. Reports use this field.
    was_urgent: bool,
    source: ChatSource,
    is_blocked: bool,
    page_url: Option<String>,
    /// The customer's language, as a BCP 47 tag.
    language: Option<String>,
    pub(crate) first_message: String,
    messages: i64,
    /// The time to the first human reply, in seconds, rounded up.
    answered_after_s: Option<u64>,
    answered_by: Option<String>,
    step: FunnelStep,
    /// The number of SMS segments sent for this chat.
    texts: i64,
    pub(crate) rating: Option<Rating>,
    pub(crate) rating_words: Option<String>,
    pub(crate) outcome: Option<Outcome>,
    /// Where, when, and how to get in.
    job_details: Option<String>,
    /// The transcript, excluding notes, up to 500 messages and 30,000 characters. Ends with `[…]` if
    /// truncated.
    transcript: String,
}

/// Builds conversation summaries and transcripts.
pub(crate) struct ConversationFormatter {
    pub(crate) names: Names,
    pub(crate) clock: BusinessClock,
    pub(crate) business_name: String,
    panel_url: String,
}

impl ConversationFormatter {
    pub(crate) async fn load(store: &Store, site: &SiteConfig, now: Timestamp) -> StoreResult<Self> {
        let settings = store.settings().await?.settings;
        Ok(Self {
            names: Names::load(store).await?,
            clock: settings.clock(site.default_country, now),
            business_name: settings.business_name,
            panel_url: site.url.clone(),
        })
    }

    /// `None` for the customer.
    pub(crate) fn author(&self, message: &Message) -> Option<String> {
        let person = || self.names.author(message.author_id, message.recipient_id);
        match (message.author, message.auto) {
            (Author::Visitor, _) => None,
            (_, Some(_)) => Some(format!("{} (auto-reply)", self.business_name)),
            _ => Some(person().unwrap_or_else(|| self.business_name.clone())),
        }
    }

    pub(crate) fn transcript(&self, chat: &FullConversation, chars_max: usize) -> String {
        let to_entry = |message: &Message| TranscriptEntry {
            author: self.author(message),
            is_reply: message.is_reply(),
            at: message.created_at,
            content: message.body_with_file_labels(),
        };
        let entries: Vec<TranscriptEntry> = chat.messages.iter().map(to_entry).collect();
        let customer = format!("{} (customer)", chat.conversation.display_name());
        Transcript { entries: &entries, is_truncated: is_truncated(chat), clock: &self.clock }
            .to_text(&customer, chars_max)
    }

    pub(crate) fn summary(&self, record: &FullConversation) -> ConversationSummary {
        let chat = record.conversation.clone();
        let extras = record.extras.clone();
        let is_counted = |reply: &Message| chat.first_reply_at.is_some_and(|first| reply.created_at >= first);
        let mut replies = record.messages.iter().filter(|message| message.counts_as_reply());
        let reply = replies.find(|reply| !reply.is_removed() || is_counted(reply));
        let number = |raw: String| {
            PhoneNumber::parse(&raw, self.clock.country()).map_or(raw, |number| number.as_e164().to_owned())
        };

        let is_staff_started = record.source() == ChatSource::Staff;
        let waited =
            if is_staff_started { None } else { chat.first_reply_at.map(|at| at.since(chat.created_at)) };

        ConversationSummary {
            chat_id: chat.id,
            chat_url: format!("{}/inbox/{}", self.panel_url, chat.id),
            status: chat.status,
            started_at: chat.created_at,
            started_local: self.clock.format_for_csv(chat.created_at),
            closed_at: chat.closed_at,
            closed_local: chat.closed_at.map(|at| self.clock.format_for_csv(at)),
            customer_name: chat.name,
            customer_email: chat.email,
            customer_phone: chat.phone.map(number),
            customer_id: extras.customer_id,
            is_urgent: chat.urgent_since.is_some(),
            was_urgent: record.was_urgent(),
            source: record.source(),
            is_blocked: chat.is_blocked,
            page_url: chat.page_url,
            language: chat.locale,
            first_message: record.messages.first().map_or_default(Message::body_with_file_labels),
            messages: chat.last_seq,
            answered_after_s: waited.map(|waited| waited.as_secs() + u64::from(waited.subsec_nanos() > 0)),
            answered_by: reply.and_then(|reply| self.author(reply)),
            step: record.step,
            texts: record.segments,
            rating: extras.rating,
            rating_words: extras.rating_words,
            outcome: record.job.outcome,
            job_details: record.job.details.clone(),
            transcript: self.transcript(record, TRANSCRIPT_MAX),
        }
    }

    /// Sample data for a test webhook. No field is null, so the receiving app can discover them all.
    pub(crate) fn sample(&self, now: Timestamp) -> ConversationSummary {
        let text = |text: &str| Some(text.to_owned());
        ConversationSummary {
            chat_id: ConversationId::from_uuid(Uuid::nil()),
            chat_url: format!("{}/inbox", self.panel_url),
            status: ConversationStatus::Closed,
            started_at: now,
            started_local: self.clock.format_for_csv(now),
            closed_at: Some(now),
            closed_local: Some(self.clock.format_for_csv(now)),
            customer_name: text("Ada Example"),
            customer_email: text("ada@example.com"),
            customer_phone: text("+14155550123"),
            customer_id: text("example"),
            is_urgent: false,
            was_urgent: false,
            source: ChatSource::Website,
            is_blocked: false,
            page_url: text("https://www.example.com/boilers"),
            language: text("en"),
            first_message: "This is a test.".to_owned(),
            messages: 1,
            answered_after_s: Some(40),
            answered_by: text("Sam"),
            step: FunnelStep::Answered,
            texts: 1,
            rating: Some(Rating::Good),
            rating_words: text("Thank you."),
            outcome: Some(Outcome::Booked),
            job_details: text("418 Elm St, Oak Park. Thursday at 2."),
            transcript: format!(
                "{} Ada Example (customer): This is a test.",
                self.clock.format_with_date(now)
            ),
        }
    }
}

pub(crate) fn is_truncated(chat: &FullConversation) -> bool {
    chat.messages.last().is_some_and(|last| last.seq < chat.conversation.last_seq)
}
