//! Test data: a tenth of all messages in one conversation, and the rest spread evenly. A third of the chats are
//! waiting and unassigned, a third are assigned and have a reply, and a third are closed.

use anyhow::Result;
use deskbell_domain::team::bearer_token::VisitorToken;

use crate::sql_dialect::with_numbers;
use crate::stack::Deployment;

/// Messages in an ordinary conversation.
const MESSAGES_EACH: u64 = 18;

/// Valid for every conversation inserted here.
pub(super) const VISITOR_TOKEN: &str = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
pub(super) const LONG_CONVERSATION: &str = "01900000-0000-7000-8000-000000000001";

pub(super) fn statements(sql: Deployment, messages: u64) -> Result<[String; 2]> {
    let chats = (messages / MESSAGES_EACH).max(2);
    let long = messages / 10;
    let each = (messages - long) / (chats - 1);

    let token_hash = sql.bytes(VisitorToken::parse(VISITOR_TOKEN)?.hash().as_bytes());
    let id = sql.id("n");
    let began = sql.time(&format!("(n - {chats}) * 10"));

    Ok([
        format!(
            "{} INSERT INTO conversations (id, start_client_message_id, token_hash, status, assignee_id, name, email, \
                 known_email, known_phone, created_at, last_seq, last_message_at, waiting_since, unassigned_repeat) \
             SELECT {id}, {id}, {token_hash}, CASE n % 3 WHEN 0 THEN 'waiting' WHEN 1 THEN 'open' ELSE 'closed' END, \
                 CASE WHEN n % 3 > 0 THEN (SELECT id FROM users) END, 'Visitor ' || n, 'visitor' || n || '@example.com', \
                 'visitor' || n || '@example.com', '', {began}, CASE n WHEN 1 THEN {long} ELSE {each} END, {began}, \
                 CASE n % 3 WHEN 0 THEN {began} END, 0 FROM numbers",
            with_numbers(chats)
        ),
        // Interleaves the conversations' messages, as real traffic does.
        format!(
            "{} INSERT INTO messages (conversation_id, seq, id, author, client_message_id, body, created_at) \
             SELECT {chat_id}, seq, {id}, CASE seq % 2 WHEN 0 THEN 'agent' ELSE 'visitor' END, {id}, \
                 'Message ' || n || ': my kitchen tap is dripping. Could someone come and replace it on Thursday?', {sent} \
             FROM (SELECT n, CASE WHEN n <= {long} THEN 1 ELSE 2 + (n - {long} - 1) % ({chats} - 1) END AS chat, \
                 CASE WHEN n <= {long} THEN n ELSE 1 + (n - {long} - 1) / ({chats} - 1) END AS seq FROM numbers) AS placed",
            with_numbers(long + each * (chats - 1)),
            chat_id = sql.id("chat"),
            sent = sql.time(&format!("n - {messages}")),
        ),
    ])
}
