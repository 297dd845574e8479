use std::str::FromStr;

use actix_web::web::{Data, Json};
use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::enum_names::NameError;
use deskbell_domain::reports::{CELLS_IN_DAY, FunnelStep, HOURS_IN_CELL, PageFilter, ReportFilter};
use deskbell_domain::{Timestamp, UserId};
use deskbell_http::{Problem, QueryParams};
use deskbell_store::model::conversation::{Assignee, ConversationFilter, ConversationOrder};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;
use validator::Validate;

use crate::pagination::{
    DEFAULT_LIMIT, date_range_filter, decode_cursor, encode_cursor, invalid_param, limit_plus_one,
    search_text, split_page,
};
use crate::principal::CurrentUser;
use crate::state::AppState;
use crate::view::conversation::ConversationView;
use crate::view::user::Names;

/// Filter and pagination parameters.
#[derive(Deserialize, IntoParams, Validate)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct ListConversations {
    /// Only return chats with this status.
    status: Option<ConversationStatus>,
    /// If `true`, only return chats that need a reply, including assigned chats. If `false`, only return
    /// chats that don't need a reply and aren't closed.
    needs_answer: Option<bool>,
    /// Only return chats with this assignee: `me`, `none` (unassigned), or a user's or recipient's ID.
    #[param(example = "me")]
    assignee: Option<String>,
    /// If `true`, only return urgent chats that need a reply.
    urgent: Option<bool>,
    /// A comma-separated list of outcomes: `booked`, `lost`, `not_a_lead`, or `none`. With `from` and `to`, it lists
    /// the chats behind a report's `leads`.
    #[param(example = "booked,lost")]
    outcome: Option<String>,
    /// If `true`, only return chats that aren't closed and have no outcome, in which a teammate wrote last, between 2
    /// and 30 days ago.
    gone_quiet: Option<bool>,
    /// Searches customer names, email addresses, phone numbers, messages, notes, and job details for these words, in
    /// any order. Ignores case and accents.
    #[validate(length(max = 100))]
    q: Option<String>,
    /// The first day of a date range, in the business's time zone. Use with `to` to return the chats that
    /// `GET /api/v1/reports` counts for that range. To list the chats behind a single metric, add any of the
    /// parameters from `waited` to `replied_by`.
    #[param(value_type = Option<String>, format = Date)]
    from: Option<Date>,
    /// The last day of the date range, inclusive.
    #[param(value_type = Option<String>, format = Date)]
    to: Option<Date>,
    /// A comma-separated list of response time buckets. See the `WaitBucket` schema for values.
    #[param(example = "minute,five_minutes")]
    waited: Option<String>,
    /// The day of the week the chat started, where 1 is Monday. Use with `hour`.
    #[validate(range(min = 1, max = 7))]
    weekday: Option<u8>,
    /// The first hour of the three-hour window in which the chat started.
    #[validate(range(max = 23))]
    hour: Option<u8>,
    /// Only return chats that reached this step or a later one.
    reached: Option<FunnelStep>,
    /// Only return chats that stopped at this step.
    stopped_at: Option<FunnelStep>,
    /// The URL of the page where the chat started, without the query string or fragment.
    #[validate(length(max = 2_048))]
    page: Option<String>,
    /// Only return chats with this rating: `good`, `bad`, or `good,bad`.
    rating: Option<String>,
    /// If `true`, only return chats that didn't start on one of the report's top pages.
    other_pages: Option<bool>,
    /// Filters by whether the chat waited over 15 minutes for its first reply, or is still without one after 15
    /// minutes.
    slow: Option<bool>,
    /// Filters by whether the chat is urgent now or was earlier.
    was_urgent: Option<bool>,
    /// Only return chats from this source.
    source: Option<ChatSource>,
    /// Only return chats in which this teammate sent the first reply. Use an ID from the report's `teammates`.
    replied_by: Option<Uuid>,
    /// If `true`, speaking to the customer by phone counts as a reply in report metrics.
    count_calls: Option<bool>,
    /// The sort order. `waiting` requires `needs_answer=true`.
    #[param(inline)]
    order: Option<Order>,
    /// The `next_cursor` value from the previous page. Results continue in the same order.
    cursor: Option<String>,
    /// The maximum number of results to return, from 1 to 200. Defaults to 50.
    #[validate(range(min = 1, max = 200))]
    limit: Option<u16>,
}

/// The sort order for chats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ConversationOrder)]
pub(crate) enum Order {
    /// Most recent message first.
    #[default]
    Recent,
    /// Longest wait first.
    Waiting,
}

/// A page of chats.
#[derive(Serialize, ToSchema)]
pub(crate) struct ConversationPage {
    conversations: Vec<ConversationView>,
    /// Pass this as `cursor` to get the next page. Null on the last page.
    next_cursor: Option<String>,
}

/// List chats
#[utoipa::path(get, path = "/api/v1/conversations", operation_id = "list_conversations",
    params(ListConversations),
    responses((status = 200, description = "A page of chats.", body = ConversationPage))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    QueryParams(query): QueryParams<ListConversations>,
) -> Result<Json<ConversationPage>, Problem> {
    let limit = query.limit.unwrap_or(DEFAULT_LIMIT);
    let names = Names::load(&state.store).await?;
    let report_filter = query.report_filter(&state, &names).await?;
    let filter = ConversationFilter { report_filter, ..query.filter(user.id, &names, state.now())? };

    let rows = state.store.conversations(&filter, limit_plus_one(limit)).await?;
    let (rows, next_cursor) = split_page(rows, limit, |last| encode_cursor(filter.order.sort_key(last)));

    let ids: Vec<_> = rows.iter().map(|row| row.id).collect();
    let mut conversations =
        ConversationView::load_all(&state.store, rows, &names, state.now(), state.site.default_country)
            .await?;
    if let Some(text) = &filter.text {
        for (conversation, id) in conversations.iter_mut().zip(ids) {
            conversation.hit = state.store.search_hit(id, text).await?;
        }
    }

    Ok(Json(ConversationPage { conversations, next_cursor }))
}

impl ListConversations {
    fn has_report_filter(&self) -> bool {
        [&self.waited, &self.page, &self.rating].into_iter().any(Option::is_some)
            || self.weekday.or(self.hour).is_some()
            || self.reached.or(self.stopped_at).is_some()
            || self.other_pages.or(self.slow).or(self.was_urgent).is_some()
            || self.source.is_some()
            || self.replied_by.is_some()
    }

    async fn report_filter(&self, state: &AppState, names: &Names) -> Result<Option<ReportFilter>, Problem> {
        let Some(all) = date_range_filter(state, self.from, self.to).await? else {
            return if self.has_report_filter() {
                Err(invalid_param("from", "and to are required with report filters"))
            } else {
                Ok(None)
            };
        };

        let cell = match (self.weekday, self.hour) {
            (Some(weekday), Some(hour)) => Some((weekday - 1) * CELLS_IN_DAY + hour / HOURS_IN_CELL),
            (None, None) => None,
            _ => return Err(invalid_param("weekday", "and hour must be used together")),
        };

        let page = match (&self.page, self.other_pages == Some(true)) {
            (Some(_), true) => return Err(invalid_param("page", "can't be combined with other_pages")),
            (Some(page), _) if page.contains('\0') => {
                return Err(invalid_param("page", "must not contain NUL characters"));
            }
            (Some(page), _) => Some(PageFilter::Exactly(page.clone())),
            (None, is_other) => is_other.then_some(PageFilter::Other),
        };

        let first_step = self.stopped_at.max(self.reached).unwrap_or(FunnelStep::Written);
        let last_step = self.stopped_at.unwrap_or(FunnelStep::Answered);

        Ok(Some(ReportFilter {
            waited: parse_list("waited", self.waited.as_deref())?,
            cell,
            steps: first_step..=last_step,
            page,
            is_slow: self.slow,
            was_urgent: self.was_urgent,
            source: self.source,
            includes_staff_started: self.source == Some(ChatSource::Staff) || self.outcome.is_some(),
            responders: self.replied_by.map_or_default(|id| names.teammate_aliases(id)),
            ratings: parse_list("rating", self.rating.as_deref())?,
            counts_calls: self.count_calls == Some(true),
            ..all
        }))
    }

    fn filter(self, me: UserId, names: &Names, now: Timestamp) -> Result<ConversationFilter, Problem> {
        let order = match self.order.unwrap_or_default() {
            Order::Recent => ConversationOrder::Recent,
            Order::Waiting if self.needs_answer == Some(true) => ConversationOrder::Waiting,
            Order::Waiting => {
                return Err(invalid_param("order", "can only be waiting when needs_answer=true"));
            }
        };

        let assignee = match self.assignee.as_deref() {
            None => None,
            Some("me") => Some(Some(Assignee::User(me))),
            Some("none") => Some(None),
            Some(id) => {
                let invalid =
                    |_| invalid_param("assignee", "must be me, none, or a user's or recipient's ID");
                Some(Some(names.find_assignee(id.parse().map_err(invalid)?)))
            }
        };

        Ok(ConversationFilter {
            status: self.status,
            needs_reply: self.needs_answer,
            assignee,
            urgent: self.urgent.unwrap_or(false),
            outcomes: parse_outcomes(self.outcome.as_deref())?,
            gone_quiet_at: (self.gone_quiet == Some(true)).then_some(now),
            text: search_text(self.q.as_deref())?,
            report_filter: None,
            order,
            after: self.cursor.as_deref().map(decode_cursor).transpose()?,
        })
    }
}

fn parse_outcomes(list: Option<&str>) -> Result<Vec<Option<Outcome>>, Problem> {
    let parse = |name: &str| match name {
        "none" => Ok(None),
        name => name
            .parse()
            .map(Some)
            .map_err(|_| invalid_param("outcome", "must be booked, lost, not_a_lead, or none")),
    };
    list.into_iter().flat_map(|list| list.split(',')).map(parse).collect()
}

fn parse_list<T: FromStr<Err = NameError>>(
    parameter: &'static str,
    list: Option<&str>,
) -> Result<Vec<T>, Problem> {
    let names = list.into_iter().flat_map(|list| list.split(','));
    names
        .map(|name| name.parse().map_err(|error| invalid_param(parameter, &format!("is invalid: {error}"))))
        .collect()
}
