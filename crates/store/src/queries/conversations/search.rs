use deskbell_domain::ConversationId;
use deskbell_domain::conversations::search::{SearchMatch, SearchQuery};
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::{Bool, Text};
use diesel_async::RunQueryDsl;

use super::{Conn, Db, MATCHES_SQL, WORD_INDEX_SQL, contains_pattern};
use crate::schema::{conversations, deliveries, messages, notes};

/// Every message of these chats is scanned, hence the limit.
const LATEST_CHATS: &str = "SELECT id FROM conversations ORDER BY last_message_at DESC, id DESC LIMIT 2000";

/// The phone number without separators.
const BARE_PHONE_LIKE: &str = "replace(replace(replace(replace(replace(replace(conversations.phone, ' ', ''), '-', ''), \
    '(', ''), ')', ''), '.', ''), '/', '') LIKE ";
/// This many trailing digits identify a number, with or without its country code.
const SIGNIFICANT_DIGITS: usize = 9;
/// Fewer digits may be a house number or a year.
const DIGITS_MIN: usize = 4;

/// A LIKE pattern for a phone number in any format. Matches no number if `text` is not one.
fn phone_pattern(text: &str) -> String {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    if digits.len() < DIGITS_MIN || text.chars().any(char::is_alphabetic) {
        return String::new();
    }
    format!("%{}%", &digits[digits.len().saturating_sub(SIGNIFICANT_DIGITS)..])
}

type Condition<Table> = Box<dyn BoxableExpression<Table, Db, SqlType = Bool>>;

/// Whether a column contains the search text. `within` is the SQL before and after the condition.
fn contains<Table>(column: &str, search: &SearchQuery, within: (&str, &str)) -> Condition<Table> {
    let before = format!("{}replace({column}, 'ß', 'ss') {MATCHES_SQL} ", within.0);
    Box::new(sql::<Bool>(&before).bind::<Text, _>(contains_pattern(&search.variants())).sql(within.1))
}

const PLAIN: (&str, &str) = ("", "");

#[derive(Clone, Copy)]
pub(crate) enum SearchScope {
    Customer,
    Notes,
    LatestMessages,
    /// All messages, matching exact words only.
    WordIndex,
}

impl SearchScope {
    pub(crate) const ALL: [Self; 4] = [Self::Customer, Self::Notes, Self::LatestMessages, Self::WordIndex];

    /// `None` if the database does not support this search.
    pub(crate) fn condition(self, text: &str) -> Option<Condition<conversations::table>> {
        let search = SearchQuery::new(text);
        let body_matches = |rows: &str| {
            contains(
                "body",
                &search,
                (&format!("conversations.id IN (SELECT conversation_id FROM {rows} "), ")"),
            )
        };
        Some(match self {
            Self::Customer => {
                let has = |column| contains::<conversations::table>(column, &search, PLAIN);
                let number = sql::<Bool>(BARE_PHONE_LIKE).bind::<Text, _>(phone_pattern(text));
                Box::new(has("name").or(has("email")).or(has("phone")).or(number))
            }
            Self::Notes => body_matches("notes WHERE"),
            Self::LatestMessages => body_matches(&format!(
                "messages WHERE conversation_id IN ({LATEST_CHATS}) AND auto IS NULL AND"
            )),
            Self::WordIndex => {
                let (before, after) = WORD_INDEX_SQL?;
                Box::new(sql::<Bool>(before).bind::<Text, _>(text.to_owned()).sql(after))
            }
        })
    }
}

/// Matches deliveries by recipient name or customer details.
pub(crate) fn delivery_condition(text: &str) -> Condition<deliveries::table> {
    const CHAT_SUBQUERY: &str = "deliveries.conversation_id IN (SELECT id FROM conversations WHERE ";
    let search = SearchQuery::new(text);
    let has = |column| contains::<deliveries::table>(column, &search, (CHAT_SUBQUERY, ")"));
    let number = sql::<Bool>(&format!("{CHAT_SUBQUERY}{BARE_PHONE_LIKE}"))
        .bind::<Text, _>(phone_pattern(text))
        .sql(")");
    let recipient = contains::<deliveries::table>("recipient_name", &search, PLAIN);
    Box::new(recipient.or(has("name")).or(has("email")).or(number))
}

/// Finds the text in a chat's messages or notes. The word index also matches scattered words; then the longest
/// one is shown.
pub(crate) async fn search_hit(
    conn: &mut Conn,
    id: ConversationId,
    text: &str,
) -> QueryResult<Option<SearchMatch>> {
    let phrase = SearchQuery::new(text);
    let word = phrase.longest_word().filter(|_| WORD_INDEX_SQL.is_some());
    for search in std::iter::once(phrase).chain(word) {
        let message = messages::table
            .filter(messages::conversation_id.eq(id))
            .filter(messages::auto.is_null())
            .into_boxed();
        let message =
            message.filter(contains::<messages::table>("body", &search, PLAIN)).order(messages::seq.desc());
        if let Some(body) = message.select(messages::body).first::<String>(conn).await.optional()? {
            return Ok(search.find_match(&body, false));
        }
        let note = notes::table.filter(notes::conversation_id.eq(id)).into_boxed();
        let note = note.filter(contains::<notes::table>("body", &search, PLAIN)).order(notes::id.desc());
        if let Some(body) = note.select(notes::body).first::<String>(conn).await.optional()? {
            return Ok(search.find_match(&body, true));
        }
    }
    Ok(None)
}
