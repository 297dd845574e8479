//! Search conditions and snippets.

use deskbell_domain::conversations::search::{DIGITS_MIN, SIGNIFICANT_DIGITS, SearchQuery, SearchedText};
use deskbell_domain::{ConversationId, MessageId, NoteId};
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::{Bool, Text};

use super::search_index::NOTES_MAX;
use super::{
    ASCII_COLLATION_SQL, Conn, Db, FIND_SQL, MATCHES_SQL, WORD_INDEX_SQL, contains_pattern, word_query,
};
use crate::run_query::RunQueryDsl;
use crate::schema::{conversation_extras, conversations, deliveries, messages, notes};
use crate::sql::Id;

/// The whole text of these chats is scanned, hence the limit. Only the scan finds the middle of a word, or Chinese
/// and Japanese text, which has no spaces.
const IS_RECENT: &str = "conversations.last_message_at >= (SELECT min(last_message_at) \
    FROM (SELECT last_message_at FROM conversations ORDER BY 1 DESC LIMIT 2000) AS latest) AND";
/// With more matches than this, it's faster to check the latest chats until a page is full.
const RARE_MATCHES_MAX: usize = 1_000;
/// How many of a chat's latest messages can supply its snippet.
const SNIPPET_MESSAGES_MAX: i64 = 1_000;

/// The phone number without separators.
const BARE_PHONE_LIKE: &str = "replace(replace(replace(replace(replace(replace(conversations.phone, ' ', ''), '-', ''), \
    '(', ''), ')', ''), '.', ''), '/', '') LIKE ";

/// A LIKE pattern for a phone number in any format. Matches no number if `text` is not one.
fn phone_pattern(text: &str) -> String {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    if digits.len() < DIGITS_MIN || text.chars().any(char::is_alphabetic) {
        return String::new();
    }
    format!("%{}%", &digits[digits.len().saturating_sub(SIGNIFICANT_DIGITS)..])
}

type Condition<Table> = Box<dyn BoxableExpression<Table, Db, SqlType = Bool>>;

/// Whether a column contains the search text.
fn contains<Table>(column: &str, search: &SearchQuery, within: Enclosure) -> Condition<Table> {
    let Enclosure { before, after } = within;
    // The pattern is several times slower, and ASCII text doesn't need it.
    let if_ascii = format!(
        "{before}CASE WHEN length({column}) = octet_length({column}) \
         THEN {FIND_SQL}(lower({column} COLLATE {ASCII_COLLATION_SQL}), "
    );
    Box::new(
        sql::<Bool>(&if_ascii)
            .bind::<Text, _>(search.normalized())
            .sql(&format!(") > 0 ELSE replace({column}, 'ß', 'ss') {MATCHES_SQL} "))
            .bind::<Text, _>(contains_pattern(&search.variants()))
            .sql(&format!(" END{after}")),
    )
}

/// The SQL around a condition.
#[derive(Clone, Copy)]
struct Enclosure {
    before: &'static str,
    after: &'static str,
}

const PLAIN: Enclosure = Enclosure { before: "", after: "" };

/// One way for a chat to match a search. Each needs its own query plan.
pub(crate) enum SearchScope {
    /// Part of any customer's name or email address.
    Column(&'static str, SearchQuery),
    /// Part of any note.
    Notes(SearchQuery),
    /// Part of the normalized text of a recent chat.
    Substring(String),
    /// The chats that have all the words.
    RareWords(Vec<ConversationId>),
    /// A word query that many chats match.
    CommonWords(String),
}

impl SearchScope {
    /// Fastest first: once a page is full, the scans only need to check newer chats.
    pub(crate) async fn all(conn: &mut Conn, text: &str) -> QueryResult<Vec<Self>> {
        let search = SearchQuery::new(text);
        let words = word_query(search.terms());
        let column = if text.contains('@') { "email" } else { "name" };

        let mut scopes = Vec::new();
        if !words.is_empty() {
            let (before, after) = WORD_INDEX_SQL;
            let ids: Vec<ConversationId> =
                sql::<Id>(&format!("SELECT conversation_id FROM search_documents WHERE {before}"))
                    .bind::<Text, _>(words.clone())
                    .sql(&format!("{after} LIMIT {RARE_MATCHES_MAX}"))
                    .load(conn)
                    .await?;
            scopes.push(if ids.len() < RARE_MATCHES_MAX {
                Self::RareWords(ids)
            } else {
                Self::CommonWords(words)
            });
        }

        scopes.extend([
            Self::Substring(search.normalized()),
            Self::Notes(search.clone()),
            Self::Column(column, search),
        ]);
        Ok(scopes)
    }

    pub(crate) fn condition(&self) -> Condition<conversations::table> {
        const DOCUMENTS: &str = "SELECT 1 FROM search_documents WHERE conversation_id = conversations.id";
        // Either planner could turn `EXISTS` into a scan of all documents.
        let has_document = |limit: &str, (before, after): (&str, &str), text: &String| {
            let condition =
                sql::<Bool>(&format!("{limit} ({DOCUMENTS} AND ({before}")).bind::<Text, _>(text.clone());
            Box::new(condition.sql(&format!("{after}) IS TRUE LIMIT 1) IS NOT NULL")))
        };

        match self {
            Self::Column(column, search) => contains(column, search, PLAIN),
            Self::Notes(search) => contains(
                "body",
                search,
                Enclosure {
                    before: "conversations.id IN (SELECT conversation_id FROM notes WHERE ",
                    after: ")",
                },
            ),
            Self::Substring(text) => {
                has_document(IS_RECENT, (&format!("{FIND_SQL}(content, "), ") > 0"), text)
            }
            Self::RareWords(ids) => Box::new(conversations::id.eq_any(ids.clone())),
            Self::CommonWords(words) => has_document("", WORD_INDEX_SQL, words),
        }
    }
}

/// Matches deliveries by recipient name or customer details.
pub(crate) fn delivery_condition(text: &str) -> Condition<deliveries::table> {
    const CHAT_SUBQUERY: &str = "deliveries.conversation_id IN (SELECT id FROM conversations WHERE ";
    let search = SearchQuery::new(text);
    let has = |column| {
        contains::<deliveries::table>(column, &search, Enclosure { before: CHAT_SUBQUERY, after: ")" })
    };
    let number = sql::<Bool>(&format!("{CHAT_SUBQUERY}{BARE_PHONE_LIKE}"))
        .bind::<Text, _>(phone_pattern(text))
        .sql(")");
    let recipient = contains::<deliveries::table>("recipient_name", &search, PLAIN);
    Box::new(recipient.or(has("name")).or(has("email")).or(number))
}

/// A chat's latest messages, and its job details followed by its latest notes.
pub(crate) async fn snippet_sources(
    conn: &mut Conn,
    id: ConversationId,
) -> QueryResult<(Vec<SearchedText>, Vec<SearchedText>)> {
    let messages = messages::table
        .filter(messages::conversation_id.eq(id).and(messages::auto.is_null()))
        .order(messages::seq.desc())
        .limit(SNIPPET_MESSAGES_MAX)
        .select((messages::id, messages::body));
    let notes = notes::table
        .filter(notes::conversation_id.eq(id))
        .order(notes::id.desc())
        .limit(NOTES_MAX)
        .select((notes::id, notes::body));
    let details = conversation_extras::table.find(id).select(conversation_extras::job_details);
    let (messages, notes, details) = run_all!(
        conn,
        messages.load::<(MessageId, String)>(conn),
        notes.load::<(NoteId, String)>(conn),
        details.load::<Option<String>>(conn)
    )?;

    let messages = messages.into_iter().map(|(id, body)| SearchedText { id: id.as_uuid(), body });
    let notes = notes.into_iter().map(|(id, body)| SearchedText { id: id.as_uuid(), body });
    let details = details.into_iter().flatten().map(|body| SearchedText { id: id.as_uuid(), body });
    Ok((messages.collect(), details.chain(notes).collect()))
}
