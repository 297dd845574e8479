//! Gives the demo's past chats the texts that reports and cost estimates count.

use deskbell_domain::delivery::{AttemptOutcome, DeliveryState, TWILIO};
use deskbell_domain::{AttemptId, DeliveryId, EventId, ManualClock};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::team::recipients;
use crate::model::export::SampleText;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, deliveries};
use crate::sql::SqlJson;

pub(crate) async fn import_sample_texts(conn: &mut Conn, texts: &[SampleText]) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let people = recipients::recipients(conn).await?;
        for text in texts {
            let clock = ManualClock::new(text.sent_at);
            let event_id = EventId::mint(&clock);
            for person in &people {
                let id = DeliveryId::mint(&clock);
                let delivery = (
                    deliveries::id.eq(id),
                    deliveries::event_id.eq(event_id),
                    deliveries::conversation_id.eq(text.conversation_id),
                    deliveries::recipient_id.eq(person.id),
                    deliveries::recipient_name.eq(&person.name),
                    deliveries::recipient_role.eq(person.role),
                    deliveries::phone.eq(person.phone.as_e164()),
                    deliveries::provider.eq(TWILIO),
                    deliveries::kind.eq(text.kind),
                    deliveries::priority.eq(0),
                    deliveries::facts.eq(SqlJson(serde_json::json!(text.facts))),
                    deliveries::state.eq(DeliveryState::Delivered),
                    deliveries::attempts.eq(1),
                    deliveries::due_at.eq(text.sent_at),
                    deliveries::created_at.eq(text.sent_at),
                    deliveries::updated_at.eq(text.sent_at),
                );
                diesel::insert_into(deliveries::table).values(delivery).execute(conn).await?;

                let attempt = (
                    attempts::id.eq(AttemptId::mint(&clock)),
                    attempts::delivery_id.eq(id),
                    attempts::number.eq(1),
                    attempts::body.eq(&text.body),
                    attempts::reference.eq(""),
                    attempts::segments.eq(text.segments),
                    attempts::started_at.eq(text.sent_at),
                    attempts::ended_at.eq(text.sent_at),
                    attempts::outcome.eq(AttemptOutcome::Accepted),
                    attempts::status.eq(DeliveryState::Delivered),
                );
                diesel::insert_into(attempts::table).values(attempt).execute(conn).await?;
            }
        }
        Ok(())
    })
    .await
}
