//! A flat summary of a chat, used for CSV rows, the JSON export, and the `data` of every webhook.

use deskbell_domain::company::clock::CompanyClock;
use deskbell_domain::connections::transcript::{Said, Transcript};
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::numbers::Step;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::{ConversationId, Timestamp};
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::export::WholeChat;
use serde::Serialize;
use utoipa::ToSchema;
use uuid::Uuid;

use super::user::Names;
use crate::state::AppState;

/// The number of messages to load for a summary.
pub(crate) const MESSAGES_MAX: i64 = 500;
/// A spreadsheet cell holds at most 32,767 characters.
const TRANSCRIPT_MAX: usize = 30_000;

/// A flat summary of a chat. Every field is always present, and unknown values are null.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct ChatLine {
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
    is_blocked: bool,
    page_url: Option<String>,
    /// The customer's language, as a BCP 47 tag.
    language: Option<String>,
    pub(crate) first_message: String,
    messages: i64,
    /// The time to the first human reply, in seconds, rounded up.
    answered_after_s: Option<u64>,
    answered_by: Option<String>,
    step: Step,
    /// The number of SMS segments sent for this chat.
    texts: i64,
    pub(crate) rating: Option<Rating>,
    pub(crate) rating_words: Option<String>,
    /// The transcript, excluding notes, up to 500 messages and 30,000 characters. Ends with `[…]` if
    /// truncated.
    transcript: String,
}

/// Builds conversation summaries and transcripts.
pub(crate) struct Wording {
    pub(crate) names: Names,
    pub(crate) clock: CompanyClock,
    pub(crate) business_name: String,
    panel_url: String,
}

impl Wording {
    pub(crate) async fn read(state: &AppState) -> StoreResult<Self> {
        let settings = state.store.settings().await?.settings;
        Ok(Self {
            names: Names::look_up(&state.store).await?,
            clock: settings.clock(state.site.default_country, state.now()),
            business_name: settings.business_name,
            panel_url: state.site.url.clone(),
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

    pub(crate) fn transcript(&self, chat: &WholeChat, chars_max: usize) -> String {
        let said = |message: &Message| Said {
            by: self.author(message),
            at: message.created_at,
            words: message.marked(),
        };
        let said: Vec<Said> = chat.messages.iter().map(said).collect();
        let customer = chat
            .conversation
            .name
            .as_ref()
            .map_or("Customer".to_owned(), |name| format!("{name} (customer)"));
        Transcript { said: &said, is_cut: is_cut(chat), clock: &self.clock }.lines(&customer, chars_max)
    }

    pub(crate) fn line(&self, whole: &WholeChat) -> ChatLine {
        let (chat, extras) = (whole.conversation.clone(), whole.extras.clone());
        let answer =
            whole.messages.iter().find(|message| message.author == Author::Agent && message.auto.is_none());
        let number = |typed: String| {
            PhoneNumber::parse(&typed, self.clock.country())
                .map_or(typed, |number| number.as_e164().to_owned())
        };
        let waited = chat.first_reply_at.map(|at| at.since(chat.created_at));
        ChatLine {
            chat_id: chat.id,
            chat_url: format!("{}/inbox/{}", self.panel_url, chat.id),
            status: chat.status,
            started_at: chat.created_at,
            started_local: self.clock.for_tables(chat.created_at),
            closed_at: chat.closed_at,
            closed_local: chat.closed_at.map(|at| self.clock.for_tables(at)),
            customer_name: chat.name,
            customer_email: chat.email,
            customer_phone: chat.phone.map(number),
            customer_id: extras.customer_id,
            is_urgent: chat.urgent_since.is_some(),
            is_blocked: chat.is_blocked,
            page_url: chat.page_url,
            language: chat.locale,
            first_message: whole.messages.first().map(Message::marked).unwrap_or_default(),
            messages: chat.last_seq,
            answered_after_s: waited.map(|waited| waited.as_secs() + u64::from(waited.subsec_nanos() > 0)),
            answered_by: answer.and_then(|answer| self.author(answer)),
            step: whole.step,
            texts: whole.segments,
            rating: extras.rating,
            rating_words: extras.rating_words,
            transcript: self.transcript(whole, TRANSCRIPT_MAX),
        }
    }

    /// Sample data for a test webhook. No field is null, so the receiving app can discover them all.
    pub(crate) fn sample(&self, now: Timestamp) -> ChatLine {
        let text = |text: &str| Some(text.to_owned());
        ChatLine {
            chat_id: ConversationId::from_uuid(Uuid::nil()),
            chat_url: format!("{}/inbox", self.panel_url),
            status: ConversationStatus::Closed,
            started_at: now,
            started_local: self.clock.for_tables(now),
            closed_at: Some(now),
            closed_local: Some(self.clock.for_tables(now)),
            customer_name: text("Ada Example"),
            customer_email: text("ada@example.com"),
            customer_phone: text("+14155550123"),
            customer_id: text("example"),
            is_urgent: false,
            is_blocked: false,
            page_url: text("https://www.example.com/boilers"),
            language: text("en"),
            first_message: "This is a test.".to_owned(),
            messages: 1,
            answered_after_s: Some(40),
            answered_by: text("Sam"),
            step: Step::Answered,
            texts: 1,
            rating: Some(Rating::Good),
            rating_words: text("Thank you."),
            transcript: format!("{} Ada Example (customer): This is a test.", self.clock.dated(now)),
        }
    }
}

pub(crate) fn is_cut(chat: &WholeChat) -> bool {
    chat.messages.last().is_some_and(|last| last.seq < chat.conversation.last_seq)
}
