use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::delivery::{CALL, Delivery, NewDelivery};
use deskbell_domain::notice_facts::{Content, NoticeFacts};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{EventId, RecipientId};
use deskbell_http::Problem;
use deskbell_live::hint::{self, Work};
use serde_json::json;

use crate::audit;
use crate::endpoints::notifications::send_test::TestSent;
use crate::principal::AdminUser;
use crate::state::AppState;

/// Place a test call
///
/// Calls the recipient. Counts toward the hourly test limit.
#[utoipa::path(post, path = "/api/v1/notifications/recipients/{id}/call", operation_id = "place_test_call",
    params(("id" = Uuid, Path)),
    responses((status = 202, description = "The call is queued.", body = TestSent))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    id: Path<RecipientId>,
) -> Result<HttpResponse, Problem> {
    let store = &state.store;
    let clock = &*state.clock;
    let now = state.now();

    let recipient = store.recipients().await?.into_iter().find(|person| person.id == *id);
    let recipient = recipient.ok_or_else(|| Problem::not_found("recipient not found"))?;
    if store.call_capability().await?.is_none() {
        return Err(Problem::conflict(
            "no_caller",
            "Calls aren't set up. Connect a voice-capable number in Settings > Twilio and email.",
        ));
    }
    state.limits.tests.check(&())?;

    let event_id = EventId::mint(clock);
    let business_name = store.settings().await?.settings.business_name;
    let test = NewDelivery::new(
        CALL,
        NoticeKind::Test,
        NoticeFacts { business_name, ..NoticeFacts::new(Content::Test { is_urgent: false }, "") },
        clock,
    );
    let call = NewDelivery { event_id, recipient: Some((&recipient).into()), ..test };

    let detail = json!({ "event_id": event_id, "recipient_id": recipient.id });
    let entry =
        audit::entry(clock, &admin.actor(), "notifications.test_call", format!("event:{event_id}"), detail);
    store.write_audit(&entry).await?;
    store.plan_test_delivery(&Delivery::planned(call, now)).await?;

    hint::publish_work(&state.bus, Work::Delivery);
    Ok(HttpResponse::Accepted().json(TestSent { event_id }))
}
