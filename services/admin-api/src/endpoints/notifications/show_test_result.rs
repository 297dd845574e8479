use actix_web::web::{Data, Json, Path};
use deskbell_domain::EventId;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_events::EventName;
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::state::AppState;
use crate::view::delivery::{DeliveryView, DetailLevel, with_attempts};

const DELIVERIES_MAX: i64 = 200;

/// The status of a test notification.
#[derive(Serialize, ToSchema)]
pub(crate) struct TestStatus {
    event_id: EventId,
    /// Whether the test is complete. Without delivery receipts, texts stay `sent` and this stays `false`.
    done: bool,
    /// One text per recipient, plus any emails. Empty until the notifier processes the test.
    deliveries: Vec<DeliveryView>,
}

/// Get test notification status
#[utoipa::path(get, path = "/api/v1/notifications/test/{event_id}", operation_id = "show_test", tag = "notifications",
    params(("event_id" = Uuid, Path)),
    responses((status = 200, description = "The status of the test.", body = TestStatus))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    event_id: Path<EventId>,
) -> Result<Json<TestStatus>, Problem> {
    let mut planned = state.store.event_deliveries(*event_id, DELIVERIES_MAX).await?;
    planned.retain(|delivery| delivery.kind == NoticeKind::Test);
    if planned.is_empty() {
        let name = state.store.event_name(*event_id).await?;
        if name.as_deref() != Some(EventName::TestNotification.as_str()) {
            return Err(Problem::not_found("test notification not found"));
        }
    }
    let deliveries = with_attempts(&state.store, planned, DetailLevel::Full).await?;
    let done = !deliveries.is_empty() && deliveries.iter().all(DeliveryView::is_done);
    Ok(Json(TestStatus { event_id: *event_id, done, deliveries }))
}
