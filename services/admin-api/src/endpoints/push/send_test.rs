use std::time::Duration;

use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_domain::delivery::{Delivery, NewDelivery, PUSH};
use deskbell_domain::notice_facts::{Content, NoticeFacts};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{EventId, Timestamp};
use deskbell_http::{JsonBody, Problem};
use deskbell_live::hint::{self, Work};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use super::own_recipient;
use crate::principal::CurrentUser;
use crate::state::AppState;

/// Options for a test push notification.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TestPush {
    /// How long to wait before sending, in seconds, so you have time to lock your phone.
    #[validate(range(max = 30))]
    #[schema(maximum = 30)]
    in_s: u32,
    /// Whether the native app treats the test as an urgent chat.
    #[serde(default)]
    urgent: bool,
}

/// A scheduled test push notification.
#[derive(Serialize, ToSchema)]
pub(crate) struct ScheduledTestPush {
    event_id: EventId,
    /// When the test is due. A device has received it if its `shown_at` is at or after this time.
    due_at: Timestamp,
}

/// Send a test push notification
///
/// Sends a push notification to your own devices. No text is sent.
#[utoipa::path(post, path = "/api/v1/me/push/test", operation_id = "send_test_push",
    request_body = TestPush,
    responses((status = 202, description = "The test is queued.", body = ScheduledTestPush))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    JsonBody(body): JsonBody<TestPush>,
) -> Result<HttpResponse, Problem> {
    let recipient = own_recipient(&state, &user).await?;
    if !recipient.has_device {
        return Err(Problem::conflict("no_device", "turn on push notifications first"));
    }
    state.limits.test_pushes.check(&user.id)?;

    let clock = &*state.clock;
    let now = state.now();
    let event_id = EventId::mint(clock);
    let due_at = now.plus(Duration::from_secs(body.in_s.into()));
    let chats = if body.urgent { "urgent" } else { "new" };
    let preview = format!("This is how you'll be notified of {chats} chats.");
    let facts = NoticeFacts::new(Content::Test { is_urgent: body.urgent }, preview);
    let test = NewDelivery::new(PUSH, NoticeKind::Test, facts, clock);
    let delivery = NewDelivery { event_id, due_at, recipient: Some((&recipient).into()), ..test };

    state.store.plan_test_delivery(&Delivery::planned(delivery, now)).await?;
    hint::publish_work(&state.bus, Work::Delivery);
    Ok(HttpResponse::Accepted().json(ScheduledTestPush { event_id, due_at }))
}
