//! A conversation's messages, notes, changes and deliveries, in time order.

use actix_web::web::{Data, Json, Path};
use deskbell_domain::{ConversationId, Timestamp};
use deskbell_http::Problem;
use deskbell_store::model::chat_call::ChatCall;
use deskbell_store::model::conversation::Conversation;
use deskbell_store::model::integration::OutboundJobFilter;
use deskbell_store::model::settings_and_audit::AuditEntry;
use serde::Serialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::audit;
use crate::conversations::job::EDIT_DETAILS;
use crate::conversations::valid_number;
use crate::principal::CurrentUser;
use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::conversation::MessageView;
use crate::view::delivery::{DeliveryView, DetailLevel, with_attempts};
use crate::view::note::NoteView;
use crate::view::user::Names;
use crate::view::webhook::WebhookDelivery;

const ENTRIES_PER_KIND_MAX: u16 = 500;

/// A chat's activity history.
#[derive(Serialize, ToSchema)]
pub(crate) struct Timeline {
    entries: Vec<TimelineEntry>,
    /// Transcripts emailed in the last 30 days, newest first.
    transcripts: Vec<WebhookDelivery>,
    /// Whether the timeline omits older messages and notes, or newer notifications and changes.
    truncated: bool,
}

/// An event in a chat's timeline.
#[derive(Serialize, ToSchema)]
pub(crate) struct TimelineEntry {
    at: Timestamp,
    #[serde(flatten)]
    what: TimelineEvent,
}

#[derive(Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
enum TimelineEvent {
    /// A message was sent.
    Message { message: MessageView },
    /// An agent added an internal note.
    Note { note: NoteView },
    /// A notification was created.
    Notice { delivery: Box<DeliveryView> },
    /// Someone performed an action on the chat. Calls are `call.spoke`, `call.no_answer`, and `call.answered`.
    Change {
        /// The user's email address, or the recipient who opened a chat link. For a call, the teammate's name.
        actor: String,
        #[schema(example = "conversation.claim")]
        action: String,
        #[schema(value_type = Object)]
        detail: Value,
    },
}

/// Get a chat's timeline
#[utoipa::path(get, path = "/api/v1/conversations/{id}/timeline", operation_id = "get_timeline",
    params(("id" = Uuid, Path)),
    responses((status = 200, description = "The timeline, oldest entry first.", body = Timeline))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
) -> Result<Json<Timeline>, Problem> {
    let store = &state.store;
    let conversation = store.conversation(*id).await?.ok_or_else(no_such_conversation)?;
    let names = Names::load(store).await?;

    let earlier = (conversation.last_seq - i64::from(ENTRIES_PER_KIND_MAX)).max(0);
    let page = store.messages(*id, earlier, ENTRIES_PER_KIND_MAX).await?;
    let planned = store.conversation_deliveries(*id, ENTRIES_PER_KIND_MAX.into()).await?;
    let mut changes =
        store.audit_for_target(&audit::conversation_target(*id), ENTRIES_PER_KIND_MAX.into()).await?;
    let notes = store.notes(*id, ENTRIES_PER_KIND_MAX.into()).await?;

    let is_full = |count| count == usize::from(ENTRIES_PER_KIND_MAX);
    let truncated = earlier > 0
        || page.has_more
        || is_full(planned.len())
        || is_full(changes.len())
        || is_full(notes.len());

    // Only the current job details are stored, and the latest edit wrote them.
    if !is_full(changes.len())
        && let Some(edit) = changes.iter_mut().rfind(|change| change.action == EDIT_DETAILS)
    {
        edit.detail = json!({ "job_details": store.job(*id).await?.details });
    }

    let mut deliveries = with_attempts(store, planned, DetailLevel::for_admin(user.is_admin())).await?;
    deliveries.sort_by(|one, next| one.sort_key().cmp(&next.sort_key()));

    let mut entries: Vec<TimelineEntry> = page
        .messages
        .iter()
        .map(|message| TimelineEntry {
            at: message.created_at,
            what: TimelineEvent::Message {
                message: MessageView::new(message, &names, &state.files.addresses),
            },
        })
        .collect();
    entries.extend(notes.into_iter().map(|note| TimelineEntry {
        at: note.created_at,
        what: TimelineEvent::Note { note: NoteView::new(note, &names) },
    }));
    entries.extend(deliveries.into_iter().map(TimelineEntry::from));
    entries.extend(opt_out(&state, &conversation, &changes).await?);
    entries.extend(changes.into_iter().map(TimelineEntry::from));
    entries.extend(store.chat_calls(&[*id]).await?.into_values().flatten().map(TimelineEntry::from));
    entries.sort_by_key(|entry| entry.at);

    let emailed =
        OutboundJobFilter { webhook: Some(None), conversation: Some(*id), ..OutboundJobFilter::default() };
    let emailed = store.outbound_jobs(&emailed, ENTRIES_PER_KIND_MAX.into()).await?;
    let transcripts =
        emailed.into_iter().map(|one| WebhookDelivery::new(one, conversation.name.clone())).collect();

    Ok(Json(Timeline { entries, transcripts, truncated }))
}

/// The customer's current opt-out, unless a teammate recorded it in this chat.
async fn opt_out(
    state: &AppState,
    chat: &Conversation,
    changes: &[AuditEntry],
) -> Result<Option<TimelineEntry>, Problem> {
    let Ok(number) = valid_number(state, chat).await else { return Ok(None) };
    if !state.store.is_suppressed(number.as_e164(), Some(chat.id)).await? {
        return Ok(None);
    }

    let at = state.store.opted_out_at(number.as_e164()).await?;
    let what = TimelineEvent::Change {
        actor: "The customer".to_owned(),
        action: "customer.opt_out".to_owned(),
        detail: json!({}),
    };
    Ok(at
        .filter(|at| changes.iter().all(|change| change.at != *at))
        .map(|at| TimelineEntry { at: at.max(chat.created_at), what }))
}

impl From<DeliveryView> for TimelineEntry {
    fn from(delivery: DeliveryView) -> Self {
        Self { at: delivery.created_at(), what: TimelineEvent::Notice { delivery: Box::new(delivery) } }
    }
}

impl From<ChatCall> for TimelineEntry {
    fn from(call: ChatCall) -> Self {
        let action = format!("call.{}", call.outcome);
        Self {
            at: call.called_at,
            what: TimelineEvent::Change { actor: call.teammate_name, action, detail: json!({}) },
        }
    }
}

impl From<AuditEntry> for TimelineEntry {
    fn from(entry: AuditEntry) -> Self {
        let what = TimelineEvent::Change { actor: entry.actor, action: entry.action, detail: entry.detail };
        Self { at: entry.at, what }
    }
}
