//! Records how far the customer and staff have read.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Author;
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, auto_replies};
use crate::run_query::RunQueryDsl;
use crate::schema::conversations;

pub(crate) async fn mark_seen(
    conn: &mut Conn,
    id: ConversationId,
    by: Author,
    seq: i64,
) -> QueryResult<bool> {
    let row = conversations::table.filter(conversations::id.eq(id)).filter(conversations::last_seq.ge(seq));
    let changed = match by {
        Author::Visitor => {
            diesel::update(row.filter(conversations::seen_by_visitor.lt(seq)))
                .set(conversations::seen_by_visitor.eq(seq))
                .execute(conn)
                .await?
        }
        Author::Agent => {
            let seq = auto_replies::skip_auto_replies(conn, id, seq).await?;
            diesel::update(row.filter(conversations::seen_by_agent.lt(seq)))
                .set(conversations::seen_by_agent.eq(seq))
                .execute(conn)
                .await?
        }
    };
    Ok(changed > 0)
}
