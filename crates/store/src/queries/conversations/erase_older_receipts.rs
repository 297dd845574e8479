//! Finds deleted customers in the questions and receipts of version 1.3 and earlier, which have no record of the chats
//! that they mention. It can only compare words, so it may erase a namesake's receipt too.

use std::cmp::Reverse;
use std::collections::HashSet;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::opening::{
    OPENING_CHARS, nameless_label, quote_opening, without_markers,
};
use deskbell_domain::delivery::{Delivery, DeliveryState};
use deskbell_domain::staff_texts::outcome::ERASED;
use deskbell_domain::text::labels::{escape_name, escape_quotes, label, quote_briefly, quote_excerpt};
use deskbell_domain::{ConversationId, EventId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::{exists, min};
use diesel::prelude::*;
use uuid::Uuid;

use super::erase_staff_texts::reword;
use super::{Conn, events, files};
use crate::model::delivery::delivery_columns;
use crate::model::delivery_lease::NOTIFIER;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, deliveries, messages, outbox, receipt_chats};
use crate::sql::substr;

/// A migration lists each older receipt in `receipt_chats` under this ID.
const UNKNOWN_CHAT: ConversationId = ConversationId::from_uuid(Uuid::max());
/// Enough of a message to cover the excerpt in a choice prompt.
const LABEL_SOURCE_CHARS: i32 = 100;
/// Excerpt length in legacy choice prompts, which have no names.
const LEGACY_EXCERPT_CHARS: usize = 14;

/// The receipts that mention some customers.
#[derive(Default)]
pub(crate) struct OlderReceipts {
    events: Vec<EventId>,
    deliveries: Vec<Delivery>,
    labels: Labels,
}

/// The names and excerpts by which a prompt may have listed those customers.
#[derive(Default)]
struct Labels {
    all: HashSet<String>,
    /// In lowercase.
    first_words: HashSet<String>,
}

impl OlderReceipts {
    /// Reads the chats' messages, so it must run before they're deleted.
    pub(crate) async fn find(conn: &mut Conn, chats: &[ConversationId]) -> QueryResult<Self> {
        let first_chat_at: Option<Timestamp> = conversations::table
            .filter(conversations::id.eq_any(chats.to_vec()))
            .select(min(conversations::created_at))
            .first(conn)
            .await?;
        let Some(first_chat_at) = first_chat_at else { return Ok(Self::default()) };

        let older = || {
            let unknown = receipt_chats::conversation_id.eq(UNKNOWN_CHAT);
            receipt_chats::table.filter(unknown).select(receipt_chats::event_id)
        };
        if !diesel::select(exists(older())).get_result::<bool>(conn).await? {
            return Ok(Self::default());
        }

        let mut events: Vec<(EventId, Vec<u8>)> = outbox::table
            .filter(outbox::id.eq_any(older()))
            .select((outbox::id, outbox::payload))
            .load(conn)
            .await?;
        let mut deliveries: Vec<Delivery> = deliveries::table
            .filter(deliveries::event_id.eq_any(older()))
            .filter(deliveries::created_at.ge(first_chat_at))
            .select(delivery_columns())
            .load(conn)
            .await?;
        if events.is_empty() && deliveries.is_empty() {
            return Ok(Self::default());
        }

        let labels = labels(conn, chats.to_vec()).await?;
        events.retain(|(_, payload)| labels.appear_in(&String::from_utf8_lossy(payload)));
        deliveries.retain(|receipt| {
            let is_own = receipt.conversation_id.is_some_and(|chat| chats.contains(&chat));
            is_own || labels.appear_in(&receipt.facts.preview)
        });
        Ok(Self { events: events.into_iter().map(|(id, _)| id).collect(), deliveries, labels })
    }

    pub(super) async fn erase(
        self,
        conn: &mut Conn,
        deleted: &[ConversationId],
        now: Timestamp,
    ) -> QueryResult<()> {
        diesel::delete(outbox::table.filter(outbox::id.eq_any(self.events.clone()))).execute(conn).await?;
        events::insert_consumed(conn, NOTIFIER, &self.events, now).await?;

        for receipt in self.deliveries {
            // An unsent question is only edited, because a reply to another customer may depend on it.
            if DeliveryState::UNSETTLED.contains(&receipt.state) {
                let words = redact(&receipt.facts.preview, &self.labels);
                reword(conn, receipt, words, deleted).await?;
            } else {
                diesel::delete(deliveries::table.find(receipt.id)).execute(conn).await?;
            }
        }
        Ok(())
    }
}

impl Labels {
    /// Looks up each part of the receipt, because a long chat has thousands of labels.
    fn appear_in(&self, receipt: &str) -> bool {
        possible_choices(receipt).any(|choice| self.all.contains(choice))
            || quoted_words(receipt).any(|word| self.first_words.contains(&word))
    }
}

/// Every name and excerpt that an older receipt could have used for these chats' customers.
async fn labels(conn: &mut Conn, keys: Vec<ConversationId>) -> QueryResult<Labels> {
    let content: Vec<(Option<String>, files::MessageContent)> = messages::table
        .inner_join(conversations::table)
        .filter(messages::conversation_id.eq_any(keys))
        .filter(messages::author.eq(Author::Visitor))
        .select((conversations::name, (substr(messages::body, 1, LABEL_SOURCE_CHARS), messages::files)))
        .load(conn)
        .await?;

    let labels = content.into_iter().flat_map(|(name, content)| {
        let text = &files::body_or_file_label(content);
        let legacy_excerpt = text.chars().take(LEGACY_EXCERPT_CHARS).collect::<String>();
        let [unique, shared] =
            [false, true].map(|is_ambiguous| label(name.as_deref(), Some(text), is_ambiguous));

        [
            quote_briefly(text),
            quote_briefly(without_markers(text)),
            quote_briefly(&escape_quotes(without_markers(text))),
            escape_name(&unique),
            unique,
            shared,
            format!("\"{legacy_excerpt}\""),
            quote_excerpt(text),
        ]
        .into_iter()
        .chain(nameless_label(name.as_deref(), text, OPENING_CHARS))
        // A customer who has a name now may have had none when the receipt was written.
        .chain(quote_opening(text, OPENING_CHARS))
        .chain(name.as_deref().map(escape_name))
        .chain(name)
    });

    let all: HashSet<String> = labels.collect();
    let first_words = all.iter().filter_map(|label| label.split(' ').next()).map(str::to_lowercase).collect();
    Ok(Labels { all, first_words })
}

/// Replaces whole words only, so that deleting Ann leaves Anna.
fn redact(receipt: &str, labels: &Labels) -> String {
    // A short label may be the start of a longer one.
    let mut labels: Vec<&str> = labels.all.iter().map(String::as_str).collect();
    labels.sort_by_key(|label| Reverse(label.len()));

    let first_names =
        labels.iter().filter(|label| !label.starts_with('"')).filter_map(|label| label.split(' ').next());
    let quoted_names =
        first_names.filter(|name| quoted_words(receipt).any(|word| word == name.to_lowercase()));
    let mut receipt = receipt.to_owned();
    for label in
        labels.iter().copied().chain(quoted_names).filter(|label| label.contains(char::is_alphabetic))
    {
        let lowercase = receipt.to_ascii_lowercase();
        for (start, _) in lowercase.rmatch_indices(&label.to_ascii_lowercase()) {
            let end = start + label.len();
            if !lowercase[..start].ends_with(char::is_alphanumeric)
                && !lowercase[end..].starts_with(char::is_alphanumeric)
            {
                receipt.replace_range(start..end, ERASED);
            }
        }
    }
    without_attached_quotes(&receipt)
}

/// Removes the quote after a redacted label. It can be any part of a message, so no label matches it.
fn without_attached_quotes(receipt: &str) -> String {
    if let Some((name @ (ERASED | "the customer"), rest)) = receipt.split_once(" wrote \"")
        && let Some((_, question)) = rest.rsplit_once('"')
    {
        return format!("{name}{question}");
    }
    let opener = format!("{ERASED} (\"");
    let mut receipt = receipt.to_owned();
    while let Some((before, rest)) = receipt.split_once(&opener) {
        let after = rest.split_once("\")").map_or("", |(_, after)| after);
        receipt = format!("{before}{ERASED}{after}");
    }
    receipt
}

/// The words of the staff texts that a receipt quotes, in lowercase.
fn quoted_words(receipt: &str) -> impl Iterator<Item = String> {
    let quotes = receipt.split('"').skip(1).step_by(2);
    let words = quotes.flat_map(|quote| quote.split([' ', ':', ',', '.', '!', '?']));
    words.filter(|word| !word.is_empty()).map(str::to_lowercase)
}

/// Every stretch of a prompt that may be the label of a numbered choice, as in `1 Ada, 2 Ben`.
fn possible_choices(prompt: &str) -> impl Iterator<Item = &str> {
    let follows_number = |(at, _): &(usize, &str)| prompt[..*at].ends_with(|c: char| c.is_ascii_digit());
    let choices = prompt.match_indices(' ').filter(follows_number).map(|(at, _)| &prompt[at + 1..]);

    choices.flat_map(|choice| {
        let ends = choice.char_indices().map(|(end, _)| end).chain([choice.len()]);
        ends.filter(|end| may_follow_label(&choice[*end..])).map(|end| &choice[..end])
    })
}

/// A label is followed by the next choice, a remark, another sentence, or a time.
fn may_follow_label(text: &str) -> bool {
    text.is_empty()
        || text.starts_with([',', '.', '?'])
        || text.starts_with(" (")
        || text.strip_prefix(' ').is_some_and(starts_with_time)
}

/// Matches `2:02 PM`, `27 Dec, 14:02`, and `Dec 27, 2:02 PM`.
fn starts_with_time(text: &str) -> bool {
    let mut months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(' ');
    let day = months.find_map(|month| text.strip_prefix(month)?.strip_prefix(' '));
    day.unwrap_or(text).starts_with(|c: char| c.is_ascii_digit())
}
