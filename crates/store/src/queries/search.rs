//! Which conversations have a text, and where.

use deskbell_domain::ConversationId;
use deskbell_domain::search::{Hit, Search};
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::{Bool, Text};
use diesel_async::RunQueryDsl;

use super::super::{MATCHES_SQL, WORD_INDEX_SQL, containing};
use super::{Conn, Db};
use crate::schema::{conversations, messages, notes};
use crate::types::SqlUuid;

/// All that was written in these is read, so there is a bound on how many.
const LATEST_CHATS: &str = "SELECT id FROM conversations ORDER BY last_message_at DESC, id DESC LIMIT 2000";

/// A telephone number without what people put between its digits.
const BARE_PHONE_LIKE: &str = "replace(replace(replace(replace(replace(replace(conversations.phone, ' ', ''), '-', ''), \
    '(', ''), ')', ''), '.', ''), '/', '') LIKE ";
/// So many digits at its end tell a number, with its country or without.
const TELLING_DIGITS: usize = 9;
/// Fewer may be a house or a year.
const DIGITS_MIN: usize = 4;

/// The pattern of a telephone number, however it is written; one that nothing has for all else.
fn bare_phone(text: &str) -> String {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    if digits.len() < DIGITS_MIN || text.chars().any(char::is_alphabetic) {
        return String::new();
    }
    format!("%{}%", &digits[digits.len().saturating_sub(TELLING_DIGITS)..])
}

type Condition<Table> = Box<dyn BoxableExpression<Table, Db, SqlType = Bool>>;

/// Whether a column contains what is searched for; `within` stands before and behind that.
fn contains<Table>(column: &str, search: &Search, within: (&str, &str)) -> Condition<Table> {
    let before = format!("{}replace({column}, 'ß', 'ss') {MATCHES_SQL} ", within.0);
    Box::new(sql::<Bool>(&before).bind::<Text, _>(containing(&search.spellings())).sql(within.1))
}

const PLAIN: (&str, &str) = ("", "");

#[derive(Clone, Copy)]
pub(super) enum SearchIn {
    Customer,
    Notes,
    LatestMessages,
    /// All messages, by whole words as they are written.
    WordIndex,
}

impl SearchIn {
    pub(super) const ALL: [Self; 4] = [Self::Customer, Self::Notes, Self::LatestMessages, Self::WordIndex];

    /// None where the database cannot search there.
    pub(super) fn condition(self, text: &str) -> Option<Condition<conversations::table>> {
        let search = Search::new(text);
        let of_chat = |rows: &str| {
            contains(
                "body",
                &search,
                (&format!("conversations.id IN (SELECT conversation_id FROM {rows} "), ")"),
            )
        };
        Some(match self {
            Self::Customer => {
                let has = |column| contains::<conversations::table>(column, &search, PLAIN);
                let number = sql::<Bool>(BARE_PHONE_LIKE).bind::<Text, _>(bare_phone(text));
                Box::new(has("name").or(has("email")).or(has("phone")).or(number))
            }
            Self::Notes => of_chat("notes WHERE"),
            Self::LatestMessages => {
                of_chat(&format!("messages WHERE conversation_id IN ({LATEST_CHATS}) AND"))
            }
            Self::WordIndex => {
                let (before, behind) = WORD_INDEX_SQL?;
                Box::new(sql::<Bool>(before).bind::<Text, _>(text.to_owned()).sql(behind))
            }
        })
    }
}

/// The word index also finds words that stand apart: then the longest one is shown.
pub(crate) async fn hit(conn: &mut Conn, id: ConversationId, text: &str) -> QueryResult<Option<Hit>> {
    let whole = Search::new(text);
    let word = whole.longest_word().filter(|_| WORD_INDEX_SQL.is_some());
    for search in std::iter::once(whole).chain(word) {
        let message = messages::table.filter(messages::conversation_id.eq(SqlUuid::from(id))).into_boxed();
        let message =
            message.filter(contains::<messages::table>("body", &search, PLAIN)).order(messages::seq.desc());
        if let Some(body) = message.select(messages::body).first::<String>(conn).await.optional()? {
            return Ok(search.hit(&body, false));
        }
        let note = notes::table.filter(notes::conversation_id.eq(SqlUuid::from(id))).into_boxed();
        let note = note.filter(contains::<notes::table>("body", &search, PLAIN)).order(notes::id.desc());
        if let Some(body) = note.select(notes::body).first::<String>(conn).await.optional()? {
            return Ok(search.hit(&body, true));
        }
    }
    Ok(None)
}
