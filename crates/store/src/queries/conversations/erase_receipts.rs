//! Removes deleted customers from the questions and receipts that respond to staff texts.

use std::cmp::Reverse;
use std::collections::HashSet;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::opening::{
    OPENING_CHARS, nameless_label, quote_opening, without_markers,
};
use deskbell_domain::delivery::{Delivery, DeliveryState};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::text::labels::{escape_name, escape_quotes, label, quote_briefly, quote_excerpt};
use deskbell_domain::{ConversationId, EventId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use serde_json::json;

use super::{Conn, events, files};
use crate::model::delivery::delivery_columns;
use crate::model::delivery_claim::NOTIFIER;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, conversations, deliveries, messages, outbox};
use crate::sql::{SqlJson, substr};

/// Enough of a message to cover the excerpt in a choice prompt.
const LABEL_SOURCE_CHARS: i32 = 100;
/// Excerpt length in legacy choice prompts, which have no names.
const LEGACY_EXCERPT_CHARS: usize = 14;
const PLACEHOLDER: &str = "(deleted)";

/// Returns these customers' labels (name or excerpt) in the prompts that ask staff who a reply is for.
pub(super) async fn labels(conn: &mut Conn, keys: Vec<ConversationId>) -> QueryResult<Vec<String>> {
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
            [false, true].map(|needs_excerpt| label(name.as_deref(), Some(text), needs_excerpt));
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
        // They may have been named since.
        .chain(quote_opening(text, OPENING_CHARS))
        .chain(name.as_deref().map(escape_name))
        .chain(name)
    });
    let mut labels: Vec<_> = labels.collect::<HashSet<_>>().into_iter().collect();
    // A short label may be the start of a longer one.
    labels.sort_by_key(|label| Reverse(label.len()));
    Ok(labels)
}

/// The broker's copy of an event can't be edited, so it's dropped. A held text is still reported when it expires.
pub(super) async fn erase_events(conn: &mut Conn, labels: &[String], now: Timestamp) -> QueryResult<()> {
    let receipts = outbox::table.filter(outbox::name.eq(NoticeKind::ReplyReceipt));
    let receipts: Vec<(EventId, Vec<u8>)> = receipts.select((outbox::id, outbox::payload)).load(conn).await?;
    let erased = receipts.iter().filter(|(_, payload)| mentions(&String::from_utf8_lossy(payload), labels));
    let erased: Vec<EventId> = erased.map(|(id, _)| *id).collect();
    diesel::delete(outbox::table.filter(outbox::id.eq_any(erased.clone()))).execute(conn).await?;
    events::insert_consumed(conn, NOTIFIER, &erased, now).await.map(drop)
}

/// Unsent questions are only edited, because replies to other customers may depend on them.
pub(super) async fn erase_deliveries(
    conn: &mut Conn,
    chats: &[ConversationId],
    labels: &[String],
) -> QueryResult<()> {
    let receipts: Vec<Delivery> = deliveries::table
        .filter(deliveries::kind.eq(NoticeKind::ReplyReceipt))
        .select(delivery_columns())
        .load(conn)
        .await?;
    for Delivery { id, conversation_id, state, mut facts, .. } in receipts {
        let other_chat = conversation_id.filter(|chat| !chats.contains(chat));
        if other_chat == conversation_id && !mentions(&facts.preview, labels) {
            continue;
        }
        if !DeliveryState::UNSETTLED.contains(&state) {
            diesel::delete(deliveries::table.find(id)).execute(conn).await?;
            continue;
        }
        facts.preview = redact(&facts.preview, labels);
        let edit = (deliveries::conversation_id.eq(other_chat), deliveries::facts.eq(SqlJson(json!(facts))));
        diesel::update(deliveries::table.find(id)).set(edit).execute(conn).await?;
        diesel::update(attempts::table.filter(attempts::delivery_id.eq(id)))
            .set(attempts::body.eq(""))
            .execute(conn)
            .await?;
    }
    Ok(())
}

fn mentions(receipt: &str, labels: &[String]) -> bool {
    labels.iter().any(|label| lists_choice(receipt, label) || quotes_name(receipt, label))
}

/// Replaces whole words only, so that deleting Ann leaves Anna.
fn redact(receipt: &str, labels: &[String]) -> String {
    let first_names =
        labels.iter().filter(|label| !label.starts_with('"')).filter_map(|label| label.split(' ').next());
    let quoted_names = first_names.filter(|name| quotes_name(receipt, name));
    let mut receipt = receipt.to_owned();
    for label in labels
        .iter()
        .map(String::as_str)
        .chain(quoted_names)
        .filter(|label| label.contains(char::is_alphabetic))
    {
        let lowercase = receipt.to_ascii_lowercase();
        for (start, _) in lowercase.rmatch_indices(&label.to_ascii_lowercase()) {
            let end = start + label.len();
            if !lowercase[..start].ends_with(char::is_alphanumeric)
                && !lowercase[end..].starts_with(char::is_alphanumeric)
            {
                receipt.replace_range(start..end, PLACEHOLDER);
            }
        }
    }
    without_attached_quotes(&receipt)
}

/// Removes the quote after a redacted label. It can be any part of a message, so no label matches it.
fn without_attached_quotes(receipt: &str) -> String {
    if let Some((name @ (PLACEHOLDER | "the customer"), rest)) = receipt.split_once(" wrote \"")
        && let Some((_, question)) = rest.rsplit_once('"')
    {
        return format!("{name}{question}");
    }
    let opener = format!("{PLACEHOLDER} (\"");
    let mut receipt = receipt.to_owned();
    while let Some((before, rest)) = receipt.split_once(&opener) {
        let after = rest.split_once("\")").map_or("", |(_, after)| after);
        receipt = format!("{before}{PLACEHOLDER}{after}");
    }
    receipt
}

/// Whether a receipt quotes a staff text that contains the customer's first name.
fn quotes_name(receipt: &str, label: &str) -> bool {
    let Some(name) = label.split(' ').next().filter(|name| !name.is_empty()).map(str::to_lowercase) else {
        return false;
    };
    let mut quoted =
        receipt.split('"').skip(1).step_by(2).flat_map(|quote| quote.split([' ', ':', ',', '.', '!', '?']));
    quoted.any(|word| word.to_lowercase() == name)
}

/// Whether a prompt lists this customer among its numbered choices: `1 Ada, 2 Ben`.
fn lists_choice(question: &str, label: &str) -> bool {
    question.match_indices(label).any(|(at, _)| {
        let before = &question[..at];
        let after = &question[at + label.len()..];
        let is_numbered =
            before.strip_suffix(' ').is_some_and(|before| before.ends_with(|c: char| c.is_ascii_digit()));
        // The label must be followed by the next choice, a remark, another sentence or a time.
        is_numbered
            && (after.is_empty()
                || after.starts_with([',', '.', '?'])
                || after.starts_with(" (")
                || after.strip_prefix(' ').is_some_and(starts_with_time))
    })
}

/// Matches `2:02 PM`, `27 Dec, 14:02`, and `Dec 27, 2:02 PM`.
fn starts_with_time(text: &str) -> bool {
    let mut months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(' ');
    let day = months.find_map(|month| text.strip_prefix(month)?.strip_prefix(' '));
    day.unwrap_or(text).starts_with(|c: char| c.is_ascii_digit())
}
