//! Stores a customer's rating, and queues its webhook.

use deskbell_domain::conversations::rating::{CHANGES_MAX, Rating};
use deskbell_domain::integrations::webhooks::WebhookEvent;
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::{chat_extras, conversation};
use super::{Conn, enqueue};
use crate::model::integration::RatingOutcome;
use crate::run_query::RunQueryDsl;
use crate::schema::conversation_extras as table;

pub(crate) async fn rate_conversation(
    conn: &mut Conn,
    id: ConversationId,
    rating: Rating,
    comment: Option<&str>,
    now: Timestamp,
) -> QueryResult<RatingOutcome> {
    in_transaction!(conn, async |conn| {
        conversation::lock(conn, id).await?;
        let current = chat_extras::find(conn, id).await?;
        let comment = comment.or(current.rating_words.as_deref());

        if !current.is_rating_requested() || !enqueue::has_reply(conn, id).await? {
            return Ok(RatingOutcome::NotRequested);
        }
        let is_unchanged = current.rating == Some(rating) && current.rating_words.as_deref() == comment;
        if is_unchanged {
            return Ok(RatingOutcome::Done);
        }
        if current.rating_changes >= CHANGES_MAX {
            return Ok(RatingOutcome::LimitReached);
        }

        let changes = (
            table::rating.eq(rating),
            table::rating_words.eq(comment),
            table::rated_at.eq(now),
            table::rating_changes.eq(current.rating_changes + 1),
        );
        diesel::update(table::table.find(id)).set(changes).execute(conn).await?;
        enqueue::event(conn, WebhookEvent::Rated, id, now).await.map(|()| RatingOutcome::Done)
    })
    .await
}
