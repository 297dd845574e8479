//! What staff phones have already shown of a chat.

use deskbell_domain::ConversationId;
use deskbell_domain::delivery::Delivery;
use deskbell_domain::delivery::DeliveryState::{Accepted, Delivered, Sent, Simulated};
use deskbell_domain::dispatch::{ShownMessage, may_recap};
use deskbell_domain::notice_facts::excerpt::QuoteExtent;
use diesel::QueryResult;
use diesel::prelude::*;
use diesel::result::Error::DeserializationError;

use super::Conn;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries};
use crate::sql::{SqlJson, unindexed};

/// Missing an older text does little harm: its message is quoted a second time.
const TEXTS_MAX: i64 = 500;

/// Loads the earlier texts about these chats, so that the `due` ones can leave out messages that a phone has shown.
pub(super) async fn recapped_by(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<ShownMessage>> {
    let recaps: Vec<_> = due.iter().filter(|notice| may_recap(notice)).collect();
    if recaps.is_empty() {
        return Ok(Vec::new());
    }

    let chats: Vec<_> = recaps.iter().filter_map(|notice| notice.conversation_id).collect();
    let providers: Vec<_> = recaps.iter().map(|notice| notice.provider.clone()).collect();
    let texts: Vec<(Option<ConversationId>, String, SqlJson)> = deliveries::table
        .inner_join(attempts::table)
        .filter(deliveries::conversation_id.eq_any(chats).and(deliveries::provider.eq_any(providers)))
        .filter(unindexed(deliveries::state.eq_any([Accepted, Sent, Delivered, Simulated])))
        .filter(attempts::number.eq(deliveries::attempts))
        .order(deliveries::updated_at.desc())
        .limit(TEXTS_MAX)
        .select((deliveries::conversation_id, deliveries::phone, attempts::shown_quotes))
        .load(conn)
        .await?;

    let mut shown = Vec::new();
    for (chat, phone, SqlJson(json)) in texts {
        let Some(chat) = chat else { continue };
        let extents: Vec<QuoteExtent> =
            serde_json::from_value(json).map_err(|error| DeserializationError(error.into()))?;
        shown.extend(extents.into_iter().map(|extent| ShownMessage { chat, phone: phone.clone(), extent }));
    }
    Ok(shown)
}
