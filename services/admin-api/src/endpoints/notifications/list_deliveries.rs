use actix_web::web::{Data, Json};
use deskbell_domain::delivery::{Delivery, DeliveryState};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{ConversationId, DeliveryId, RecipientId, Timestamp};
use deskbell_http::{Problem, QueryParams};
use deskbell_store::model::delivery::DeliveryFilter;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use validator::Validate;

use crate::pagination::{DEFAULT_LIMIT, limit_plus_one, parse_id_cursor, search_text, split_page};
use crate::principal::CurrentUser;
use crate::state::AppState;
use crate::view::customer_names::load_customer_names;
use crate::view::delivery::{DeliveryStep, DeliveryView, DetailLevel, step, with_attempts};

/// Filter and pagination parameters.
#[derive(Deserialize, IntoParams, Validate)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct ListDeliveries {
    /// Only return deliveries for this chat.
    conversation_id: Option<ConversationId>,
    /// Only return deliveries to this recipient.
    recipient_id: Option<RecipientId>,
    /// Only return deliveries of this kind: a notification type or a test.
    kind: Option<NoticeKind>,
    /// Only return deliveries with this status.
    status: Option<DeliveryState>,
    /// Only return deliveries at this step. Can't be combined with `status`.
    step: Option<DeliveryStep>,
    /// Searches customer names, email addresses, and phone numbers, as well as recipient names, for this
    /// text.
    #[validate(length(max = 100))]
    q: Option<String>,
    /// Only return deliveries created at or after this time.
    from: Option<Timestamp>,
    /// Only return deliveries created before this time.
    until: Option<Timestamp>,
    /// The `next_cursor` value from the previous page.
    cursor: Option<String>,
    /// The maximum number of results to return, from 1 to 200. Defaults to 50.
    #[validate(range(min = 1, max = 200))]
    limit: Option<u16>,
}

/// A page of the delivery log.
#[derive(Serialize, ToSchema)]
pub(crate) struct DeliveryPage {
    deliveries: Vec<DeliveryView>,
    /// Pass this as `cursor` to get the next page. Null on the last page.
    next_cursor: Option<String>,
}

/// List deliveries
#[utoipa::path(get, path = "/api/v1/notifications/deliveries", operation_id = "list_deliveries",
    params(ListDeliveries),
    responses((status = 200, description = "A page of deliveries, newest first.", body = DeliveryPage))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    QueryParams(query): QueryParams<ListDeliveries>,
) -> Result<Json<DeliveryPage>, Problem> {
    let limit = query.limit.unwrap_or(DEFAULT_LIMIT);
    let filter = query.filter()?;
    let rows = state.store.deliveries(&filter, i64::from(limit_plus_one(limit))).await?;
    let (rows, next_cursor) = split_page(rows, limit, |last: &Delivery| last.id.to_string());
    let customers =
        load_customer_names(&state.store, rows.iter().filter_map(|row| row.conversation_id)).await?;
    let mut deliveries = with_attempts(&state.store, rows, DetailLevel::for_admin(user.is_admin())).await?;
    for delivery in &mut deliveries {
        delivery.customer = delivery.conversation_id.and_then(|id| customers.get(&id).cloned());
    }
    Ok(Json(DeliveryPage { deliveries, next_cursor }))
}

impl ListDeliveries {
    fn filter(&self) -> Result<DeliveryFilter, Problem> {
        let before: Option<DeliveryId> = parse_id_cursor(self.cursor.as_deref())?;
        let states = match (self.status, self.step) {
            (Some(_), Some(_)) => {
                return Err(Problem::bad_request("invalid_query", "one or more parameters are invalid")
                    .with_field("step", "can't be combined with status"));
            }
            (None, Some(wanted)) => {
                DeliveryState::ALL.into_iter().filter(|state| step(*state) == wanted).collect()
            }
            (status, None) => status.into_iter().collect(),
        };

        Ok(DeliveryFilter {
            conversation_id: self.conversation_id,
            recipient_id: self.recipient_id,
            kind: self.kind,
            states,
            text: search_text(self.q.as_deref())?,
            from: self.from,
            until: self.until,
            before,
        })
    }
}
