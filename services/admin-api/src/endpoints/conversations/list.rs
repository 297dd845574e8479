use std::str::FromStr;

use actix_web::web::{Data, Json};
use deskbell_domain::UserId;
use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::names::NameError;
use deskbell_domain::numbers::{CELLS_IN_DAY, Counted, HOURS_IN_CELL, Step};
use deskbell_http::{Problem, QueryParams};
use deskbell_store::model::conversation::{ConversationFilter, ConversationOrder};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use validator::Validate;

use crate::access::CurrentUser;
use crate::paging::{
    DEFAULT_LIMIT, bad, counted_between, limit_plus_one, place_cursor, read_place, search_text, split_page,
};
use crate::problems::store_problem;
use crate::state::AppState;
use crate::view::conversation::ConversationView;
use crate::view::user::Names;

/// Which conversations.
#[derive(Deserialize, IntoParams, Validate)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct ListConversations {
    /// Only those that stand there.
    status: Option<ConversationStatus>,
    /// `true`: only those whose customer waits for an answer, also while somebody has the conversation. `false`: only the
    /// others that are not closed.
    needs_answer: Option<bool>,
    /// Only those of one user: `me`, `none` (nobody's) or a user's id.
    #[param(example = "me")]
    assignee: Option<String>,
    /// `true`: only urgent ones.
    urgent: Option<bool>,
    /// Only those whose customer's name, mail address or phone contains this, or a message or a note. Capitals and
    /// accents do not matter.
    #[validate(length(max = 100))]
    q: Option<String>,
    /// With `to`: only those that `GET /api/v1/numbers` counts for these days of the company. The parameters from here
    /// to `rating` narrow that down to the chats behind one number.
    #[param(value_type = Option<String>, format = Date)]
    from: Option<Date>,
    /// The last of those days.
    #[param(value_type = Option<String>, format = Date)]
    to: Option<Date>,
    /// Classes of the type `Waited`, with commas between.
    #[param(example = "minute,five_minutes")]
    waited: Option<String>,
    /// With `hour`: the day on which they began; 1 is Monday.
    #[validate(range(min = 1, max = 7))]
    weekday: Option<u8>,
    /// The first of the three hours in which they began.
    #[validate(range(max = 23))]
    hour: Option<u8>,
    /// Those that came this far or further.
    reached: Option<Step>,
    /// Those that came this far and no further.
    stopped_at: Option<Step>,
    /// The page on which they began, without `?` and `#`.
    #[validate(length(max = 2_048))]
    page: Option<String>,
    /// `good`, `bad` or `good,bad`.
    rating: Option<String>,
    /// `waiting` goes with `needs_answer=true` only.
    #[param(inline)]
    order: Option<Order>,
    /// `next_cursor` of the page before; leads on in the same order.
    cursor: Option<String>,
    /// 1 to 200; 50 if absent.
    #[validate(range(min = 1, max = 200))]
    limit: Option<u16>,
}

/// In which order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ConversationOrder)]
pub(crate) enum Order {
    /// The one with the latest message first.
    #[default]
    Recent,
    /// The one that has been waiting for longest first.
    Waiting,
}

/// A page of the inbox.
#[derive(Serialize, ToSchema)]
pub(crate) struct ConversationPage {
    conversations: Vec<ConversationView>,
    /// Leads to the next page; null on the last.
    next_cursor: Option<String>,
}

/// List conversations
#[utoipa::path(get, path = "/api/v1/conversations", operation_id = "list_conversations", tag = "conversations",
    params(ListConversations),
    responses((status = 200, description = "A page.", body = ConversationPage))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    QueryParams(query): QueryParams<ListConversations>,
) -> Result<Json<ConversationPage>, Problem> {
    let limit = query.limit.unwrap_or(DEFAULT_LIMIT);
    let filter = ConversationFilter { counted: query.counted(&state).await?, ..query.filter(user.id)? };
    let rows = state.store.conversations(&filter, limit_plus_one(limit)).await.map_err(store_problem)?;
    let (rows, next_cursor) = split_page(rows, limit, |last| place_cursor(filter.order.place(last)));
    let names = Names::read(&state.store).await?;
    let ids: Vec<_> = rows.iter().map(|row| row.id).collect();
    let mut conversations =
        ConversationView::all(&state.store, rows, &names, state.now(), state.site.default_country)
            .await
            .map_err(store_problem)?;
    if let Some(text) = &filter.text {
        for (conversation, id) in conversations.iter_mut().zip(ids) {
            conversation.hit = state.store.search_hit(id, text).await.map_err(store_problem)?;
        }
    }
    Ok(Json(ConversationPage { conversations, next_cursor }))
}

impl ListConversations {
    async fn counted(&self, state: &AppState) -> Result<Option<Counted>, Problem> {
        let Some(all) = counted_between(state, self.from, self.to).await? else {
            let texts = [&self.waited, &self.page, &self.rating].into_iter().any(Option::is_some);
            let is_narrowed =
                texts || self.weekday.or(self.hour).is_some() || self.reached.or(self.stopped_at).is_some();
            return if is_narrowed {
                Err(bad("from", "and to are required with report filters"))
            } else {
                Ok(None)
            };
        };
        let cell = match (self.weekday, self.hour) {
            (Some(weekday), Some(hour)) => Some((weekday - 1) * CELLS_IN_DAY + hour / HOURS_IN_CELL),
            (None, None) => None,
            _ => return Err(bad("weekday", "and hour must be used together")),
        };
        if self.page.as_ref().is_some_and(|page| page.contains('\0')) {
            return Err(bad("page", "must not contain NUL characters"));
        }
        Ok(Some(Counted {
            waited: names("waited", self.waited.as_deref())?,
            cell,
            steps: self.stopped_at.max(self.reached).unwrap_or(Step::Written)
                ..=self.stopped_at.unwrap_or(Step::Answered),
            page: self.page.clone(),
            ratings: names("rating", self.rating.as_deref())?,
            ..all
        }))
    }

    fn filter(self, me: UserId) -> Result<ConversationFilter, Problem> {
        let order = match self.order.unwrap_or_default() {
            Order::Recent => ConversationOrder::Recent,
            Order::Waiting if self.needs_answer == Some(true) => ConversationOrder::Waiting,
            Order::Waiting => return Err(bad("order", "can only be waiting when needs_answer=true")),
        };
        let assignee = match self.assignee.as_deref() {
            None => None,
            Some("me") => Some(Some(me)),
            Some("none") => Some(None),
            Some(id) => {
                Some(Some(id.parse().map_err(|_| bad("assignee", "must be me, none, or a user ID"))?))
            }
        };
        Ok(ConversationFilter {
            status: self.status,
            needs_answer: self.needs_answer,
            assignee,
            urgent: self.urgent.unwrap_or(false),
            text: search_text(self.q.as_deref())?,
            counted: None,
            order,
            after: self.cursor.as_deref().map(read_place).transpose()?,
        })
    }
}

fn names<T: FromStr<Err = NameError>>(
    parameter: &'static str,
    listed: Option<&str>,
) -> Result<Vec<T>, Problem> {
    let names = listed.into_iter().flat_map(|listed| listed.split(','));
    names.map(|name| name.parse().map_err(|error| bad(parameter, &format!("is invalid: {error}")))).collect()
}
