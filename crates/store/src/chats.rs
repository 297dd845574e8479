use deskbell_domain::ConversationId;
use deskbell_domain::people::token::TokenHash;

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::conversation::{Conversation, MessagePage, NewReply, Replied};

impl Store {
    pub async fn conversation(&self, id: ConversationId) -> StoreResult<Option<Conversation>> {
        read!(self, |conn, queries| queries::conversations::conversation::find(conn, id))
    }

    pub async fn visitor_may_read(&self, id: ConversationId, token: TokenHash) -> StoreResult<bool> {
        read!(self, |conn, queries| queries::conversations::conversation::token_fits(conn, id, token))
    }

    pub async fn messages(&self, id: ConversationId, after_seq: i64, limit: u16) -> StoreResult<MessagePage> {
        read!(self, |conn, queries| queries::conversations::conversation::messages(
            conn, id, after_seq, limit
        ))
    }

    /// Also opens the conversation and ends the wait.
    pub async fn reply(&self, reply: &NewReply) -> StoreResult<Replied> {
        change!(self, |conn, queries| queries::conversations::conversation::reply(conn, reply))
    }
}
