use actix_web::web::{Data, Json, Path};
use deskbell_domain::delivery::{Delivery, DeliveryReason};
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::notices::recipients::why_never_texted_first;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{EventId, RecipientId};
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
    /// The tested recipients who aren't texted when a chat starts, even if the test reached them.
    warnings: Vec<RecipientWarning>,
}

/// Why a recipient isn't texted when a chat starts, with the current settings.
#[derive(Serialize, ToSchema)]
struct RecipientWarning {
    recipient_id: RecipientId,
    reason: DeliveryReason,
    /// The problem and how to fix it.
    message: String,
}

impl RecipientWarning {
    fn new(recipient: &Recipient, kind: NoticeType, reason: DeliveryReason) -> Self {
        let advice = match reason {
            DeliveryReason::Unverified => {
                r#"Their number isn't verified. If it's theirs and they agreed to texts, update the recipient with "verified": true."#.to_owned()
            }
            DeliveryReason::SwitchedOff => {
                r#"Notifications are turned off. Update the notification settings with "enabled": true."#.to_owned()
            }
            DeliveryReason::TypeOff => {
                format!("Add {} to the types of both the notification settings and the recipient.", kind.as_str())
            }
            DeliveryReason::DailyCap => {
                "The daily limit is 0. Raise daily_cap_segments in the notification settings.".to_owned()
            }
            DeliveryReason::RoutedToOthers => {
                "They aren't in a routing group, so they're texted only when a chat escalates. Add them to a group in the routing settings.".to_owned()
            }
            _ => format!("{} {}", reason.title(), reason.remedy()),
        };

        let chats = if kind == NoticeType::OfflineHours { "after-hours chats" } else { "new chats" };
        let message = format!("{} won't be texted about {chats}. {advice}", recipient.name);
        Self { recipient_id: recipient.id, reason, message }
    }
}

/// Get a test's result
///
/// Repeat this request until `done` is true. Then check `warnings`, because a test also reaches people who aren't
/// notified about chats.
#[utoipa::path(get, path = "/api/v1/notifications/test/{event_id}", operation_id = "get_test_notification",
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

    let warnings = warnings(&state, &planned).await?;
    let deliveries = with_attempts(&state.store, planned, DetailLevel::Full).await?;
    let done = !deliveries.is_empty() && deliveries.iter().all(DeliveryView::is_done);
    Ok(Json(TestStatus { event_id: *event_id, done, deliveries, warnings }))
}

/// A test skips the checks that a chat's notification must pass.
async fn warnings(state: &AppState, tested: &[Delivery]) -> Result<Vec<RecipientWarning>, Problem> {
    let settings = state.store.settings().await?.settings;
    let mut recipients = state.store.recipients().await?;
    recipients.retain(|recipient| tested.iter().any(|delivery| delivery.recipient_id == Some(recipient.id)));

    // An urgent chat falls back to one of these types, so its own type can't silence it.
    let mut kinds = vec![NoticeType::NewChat];
    if settings.opening_hours.is_some() {
        kinds.push(NoticeType::OfflineHours);
    }

    let warning = |recipient| {
        kinds.iter().find_map(|&kind| {
            let reason = why_never_texted_first(kind, recipient, &settings, state.now())?;
            Some(RecipientWarning::new(recipient, kind, reason))
        })
    };
    Ok(recipients.iter().filter_map(warning).collect())
}
