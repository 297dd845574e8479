//! Test texts cost money, so they are limited per hour.

use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_domain::{EventId, RecipientId};
use deskbell_events::admin::test_notification;
use deskbell_http::{JsonBody, Problem, RequestTrace};
use deskbell_store::model::event::OutboxEvent;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;
use validator::Validate;

use crate::principal::AdminUser;
use crate::state::AppState;

/// The recipient of the test notification.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SendTest {
    /// The ID of the recipient. Omit to send the test to all recipients.
    recipient_id: Option<RecipientId>,
}

/// A queued test notification.
#[derive(Serialize, ToSchema)]
pub(crate) struct TestSent {
    /// The ID of the test. Pass it to `GET /api/v1/notifications/test/{event_id}` to check the status.
    pub(crate) event_id: EventId,
}

/// Send a test notification
#[utoipa::path(post, path = "/api/v1/notifications/test", operation_id = "send_test_notification",
    request_body = SendTest, responses((status = 202, description = "The test is queued.", body = TestSent))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    trace: RequestTrace,
    JsonBody(body): JsonBody<SendTest>,
) -> Result<HttpResponse, Problem> {
    let recipients = state.store.recipients().await?;
    if let Some(id) = body.recipient_id
        && !recipients.iter().any(|recipient| recipient.id == id)
    {
        return Err(Problem::invalid_field("/recipient_id", "must be an existing recipient"));
    }
    state.limits.tests.check(&())?;

    let event = test_notification(&*state.clock, body.recipient_id, admin.id);
    let event = OutboxEvent::from(event.traced(trace.traceparent()));
    let event_id = event.id;
    let detail = json!({ "event_id": event_id, "recipient_id": body.recipient_id });
    let entry = state.audit_entry(&admin.actor(), "notifications.test", format!("event:{event_id}"), detail);
    state.store.write_event(&event, &entry, state.lease_until()).await?;

    state.publish(event);
    Ok(HttpResponse::Accepted().json(TestSent { event_id }))
}
