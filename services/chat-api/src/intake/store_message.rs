//! Stores a customer's messages after the first, whether sent by HTTP, WebSocket, or text.

use actix_web::ResponseError as _;
use actix_web::http::StatusCode;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::emergency::should_raise_urgent;
use deskbell_domain::conversations::files::{Attachment, Attachments};
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::conversations::no_reply_needed::{is_acknowledgment, needs_no_reply};
use deskbell_domain::conversations::{ConversationStatus, MessageUrgency, TextPrivacy};
use deskbell_domain::network_hash::UrgentQuotaUsage;
use deskbell_domain::notice_facts::Callback;
use deskbell_domain::notice_facts::excerpt::Quote;
use deskbell_domain::notices::policy::is_mere_statement;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::urgency::can_wait::says_it_can_wait;
use deskbell_domain::urgency::detect::{Urgency, detect_urgency};
use deskbell_domain::urgency::offer::says_it_cannot_wait;
use deskbell_domain::urgent_keywords::is_hazard;
use deskbell_domain::{ClientMessageId, ConversationId, MessageId, Timestamp};
use deskbell_events::NewEvent;
use deskbell_events::chat::{MessageEvent, urgent_message};
use deskbell_http::{NetworkKey, Problem, RequestTrace};
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::conversation::{Conversation, Message};
use deskbell_store::{AppendMessage, IngestError, IngestedMessage};
use tokio::time::timeout;

use crate::intake::urgent_chat_limits::Source;
use crate::problems::{STORAGE_TIMEOUT, conversation_not_found, ingest_problem, run_query, storage_timeout};
use crate::state::AppState;

#[derive(Clone, Copy)]
pub(crate) struct Sender {
    pub(crate) conversation_id: ConversationId,
    pub(crate) token_hash: TokenHash,
    pub(crate) network: NetworkKey,
    pub(crate) trace: RequestTrace,
    /// Whether the client starts a new chat when this one has expired.
    pub(crate) can_roll_over: bool,
}

pub(crate) struct Draft<'a> {
    pub(crate) client_message_id: ClientMessageId,
    pub(crate) body: &'a str,
    pub(crate) files: Vec<Attachment>,
    pub(crate) urgent: bool,
    pub(crate) not_urgent: bool,
}

/// Rate-limits, validates and stores a message. Idempotent by `client_message_id`.
pub(crate) async fn send(
    state: &AppState,
    sender: Sender,
    draft: Draft<'_>,
) -> Result<StoredMessage, Problem> {
    state.limits.count_message(sender.network, sender.token_hash)?;

    let files = Attachments::parse(draft.files)
        .map_err(|error| Problem::invalid(error.to_string()).with_field("/files", error.to_string()))?;
    let body = MessageBody::parse_with_files(draft.body, &files)
        .map_err(|error| Problem::invalid(error.to_string()).with_field("/body", error.to_string()))?;

    state
        .limits
        .count_stored(sender.network, [body.as_str()].into_iter().chain(files.to_json().as_deref()))?;

    let Sender { conversation_id, token_hash, network, trace, can_roll_over } = sender;
    let Draft { client_message_id, urgent, not_urgent, .. } = draft;
    let calls_off_emergency = not_urgent && !urgent && files.is_empty();
    let raises_again = says_it_cannot_wait(body.as_str())
        && run_query(state.store.recently_lowered_at(conversation_id, state.clock.now())).await?.is_some();
    // A button's words, such as "No danger", may contain an urgent keyword. Only a hazard overrides the button.
    let ignores_keywords =
        calls_off_emergency && !is_hazard(body.as_str()) && is_urgent(state, conversation_id).await?;
    let urgency = if ignores_keywords {
        None
    } else {
        detect_urgency(body.as_str(), urgent || raises_again, &state.settings.current())
    };

    let message = IncomingMessage {
        conversation_id,
        token_hash,
        client_message_id,
        body,
        files,
        urgency,
        calls_off_emergency,
        callback: None,
        channel: MessageChannel::Widget,
        privacy: None,
        is_silent: false,
        is_reaction: false,
        can_roll_over,
    };

    let stored = append(state, Source::Network(network), trace, message).await;
    if stored.as_ref().is_err_and(|problem| problem.status_code().is_server_error()) {
        state.limits.refund_message(network, token_hash);
    }
    stored
}

async fn is_urgent(state: &AppState, id: ConversationId) -> Result<bool, Problem> {
    let chat = run_query(state.store.conversation(id)).await?;
    Ok(chat.is_some_and(|chat| chat.is_urgent(state.clock.now())))
}

pub(crate) struct IncomingMessage {
    pub(crate) conversation_id: ConversationId,
    pub(crate) token_hash: TokenHash,
    pub(crate) client_message_id: ClientMessageId,
    pub(crate) body: MessageBody,
    pub(crate) files: Attachments,
    pub(crate) urgency: Option<Urgency>,
    /// Whether the customer used the button for a false alarm.
    pub(crate) calls_off_emergency: bool,
    /// Set for a missed call.
    pub(crate) callback: Option<Callback>,
    pub(crate) channel: MessageChannel,
    pub(crate) privacy: Option<TextPrivacy>,
    /// The text is never urgent and starts no wait: a phone generated it, or its sender is blocked or a stranger.
    pub(crate) is_silent: bool,
    /// A Like or similar, which counts as an "OK".
    pub(crate) is_reaction: bool,
    /// Whether a request fails with `conversation_expired` instead of joining an expired chat.
    pub(crate) can_roll_over: bool,
}

pub(crate) async fn append(
    state: &AppState,
    source: Source,
    trace: RequestTrace,
    message: IncomingMessage,
) -> Result<StoredMessage, Problem> {
    let clock = &*state.clock;
    let now = state.clock.now();
    let message_id = MessageId::mint(clock);

    let urgency = if message.is_silent { None } else { message.urgency };
    let UrgentOutcome { urgent_event, raises_priority } = match urgency {
        Some(urgency) => build_urgent_event(state, urgency, source, message_id, &message, now).await?,
        None => UrgentOutcome::default(),
    };
    let correction = if urgency.is_none() { correction(state, &message).await? } else { None };

    let text = message.body.as_str();
    let needs_reply = if urgent_event.is_some() {
        true
    } else if message.is_silent || correction.is_some() {
        false
    } else {
        !message.files.is_empty() || !needs_no_reply(text)
    };
    let counts_as_acknowledgment = message.is_reaction
        || correction == Some(MessageUrgency::CanWait)
        || (!message.is_silent && is_acknowledgment(text));

    let command = AppendMessage {
        conversation_id: message.conversation_id,
        message_id,
        client_message_id: message.client_message_id,
        token_hash: message.token_hash,
        now,
        channel: message.channel,
        privacy: message.privacy,
        needs_reply,
        is_acknowledgment: counts_as_acknowledgment,
        body: message.body.into_string(),
        files: message.files,
        urgency: urgency.map(Into::into).or(correction),
        urgent_event: urgent_event.map(|event| event.traced(trace.traceparent())),
        raises_priority,
        can_roll_over: message.can_roll_over,
    };

    let emergency = command.urgent_event.is_some().then_some(message_id);
    let stored = finish_write(state, emergency, write(state, command)).await?;

    // If this fails, the message is sent again, and gets here as a duplicate.
    if stored.message.urgency == Some(MessageUrgency::Withdrawn) {
        run_query(state.store.correct_by_customer(&stored.message, &state.settings.current(), now)).await?;
        hint::publish_activity(&state.bus, stored.message.conversation_id, ConversationActivity::Changed);
    }
    Ok(stored)
}

/// `None` unless the message says that it can wait. After an ordinary reply, "Later" may answer a question.
async fn correction(state: &AppState, message: &IncomingMessage) -> Result<Option<MessageUrgency>, Problem> {
    let is_typed = !message.is_silent && message.files.is_empty() && says_it_can_wait(message.body.as_str());
    if !message.calls_off_emergency && !is_typed {
        return Ok(None);
    }

    let now = state.clock.now();
    let chat = run_query(state.store.conversation(message.conversation_id)).await?;
    let Some(chat) = chat.filter(|chat| chat.is_urgent(now) || chat.open_wait().is_some()) else {
        return Ok(None);
    };

    let may_correct =
        run_query(state.store.may_customer_correct(&chat, message.channel, &state.settings.current(), now))
            .await?;
    Ok(Some(if may_correct { MessageUrgency::Withdrawn } else { MessageUrgency::CanWait }))
}

/// The writer checks only a conversation's first token, which saves most messages a query. Link tokens are
/// looked up after it rejects them.
async fn write(state: &AppState, command: AppendMessage) -> Result<IngestedMessage, IngestError> {
    match state.ingest.append(command.clone()).await {
        Err(IngestError::NotFound) => {
            let first = state
                .store
                .original_token_for(command.conversation_id, command.token_hash, command.now)
                .await?;
            state
                .ingest
                .append(AppendMessage { token_hash: first.ok_or(IngestError::NotFound)?, ..command })
                .await
        }
        outcome => outcome,
    }
}

#[derive(Default)]
struct UrgentOutcome {
    /// `None` if the message isn't urgent, only answers a reply, or is in a blocked chat and reports no hazard.
    urgent_event: Option<NewEvent>,
    /// Whether the message reports a hazard in a chat that's blocked, or was urgent for a lesser reason.
    raises_priority: bool,
}

/// Builds the event for an urgent message. Only this rare path reads the conversation.
async fn build_urgent_event(
    state: &AppState,
    urgency: Urgency,
    source: Source,
    message_id: MessageId,
    message: &IncomingMessage,
    now: Timestamp,
) -> Result<UrgentOutcome, Problem> {
    let conversation = run_query(state.store.conversation(message.conversation_id)).await?;
    let conversation = conversation.ok_or_else(conversation_not_found)?;
    let is_blocked = conversation.is_blocked;
    if is_blocked && !urgency.is_hazard() {
        return Ok(UrgentOutcome::default());
    }

    // An answer such as "24 Elm St, please hurry" belongs to the emergency that's being handled.
    let may_be_answer = urgency == Urgency::Keyword
        && message.channel != MessageChannel::Call
        && is_mere_statement(message.body.as_str());
    if may_be_answer && run_query(state.store.expects_answer(&conversation, now)).await? {
        return Ok(UrgentOutcome::default());
    }

    let is_closed = conversation.status == ConversationStatus::Closed;
    let raises_priority =
        is_blocked || (urgency.is_hazard() && is_lesser_emergency(state, &conversation).await?);

    let count_against_quota = async {
        let notifies_staff = if is_blocked {
            conversation.state().blocked_alert_held_until(now).is_none()
        } else {
            is_closed || raises_priority || should_raise_urgent(conversation.urgent_since, now)
        };
        if !notifies_staff {
            // Staff were just notified about this conversation and won't be again, so don't count it.
            return Ok(UrgentQuotaUsage::ReserveSpent);
        }
        let networks = state.emergency_limiter.shares_for(source, &state.settings.current(), now).await?;
        state.emergency_limiter.count(urgency, message_id, networks, now).await
    };
    let blocked_network = async {
        if urgency.is_hazard() || matches!(source, Source::Phone(_)) {
            return Ok(None);
        }
        run_query(state.store.blocked_network_of(&conversation, now)).await
    };
    let (usage, blocked_network, quotes, owner) = tokio::join!(
        count_against_quota,
        blocked_network,
        urgent_quotes(state, &conversation, message),
        run_query(state.store.owner(&conversation, now)),
    );

    let blocked_network = blocked_network?;
    let event = MessageEvent {
        chat: conversation.details(),
        message_id,
        received_at: now,
        quotes: quotes?,
        callback: message.callback.clone(),
        network: blocked_network,
        is_network_blocked: blocked_network.is_some(),
        is_chat_blocked: is_blocked,
        quota_usage: usage?,
    };

    // A chat that the emergency reopens has no handler.
    let owner = owner?;
    let handler = if is_closed { None } else { owner.handler() };

    let urgent_event = Some(urgent_message(&*state.clock, event, urgency, handler));
    Ok(UrgentOutcome { urgent_event, raises_priority })
}

async fn is_lesser_emergency(state: &AppState, chat: &Conversation) -> Result<bool, Problem> {
    if chat.urgent_since.is_none() {
        return Ok(false);
    }
    Ok(run_query(state.store.topic_message(chat)).await?.is_some_and(|cause| !is_hazard(&cause.body)))
}

/// Also announces the messages before it, which may be the ones that say what's wrong. In a blocked chat, those are
/// the spam.
async fn urgent_quotes(
    state: &AppState,
    chat: &Conversation,
    message: &IncomingMessage,
) -> Result<Vec<Quote>, Problem> {
    // It has no sequence number until it's stored.
    let own = Quote::new(None, &message.files.with_label(message.body.as_str()));
    if chat.is_blocked {
        return Ok(vec![own]);
    }

    let earlier = run_query(state.store.unanswered_messages(chat, state.clock.now())).await?;
    Ok(earlier.iter().map(|message| message.details().quote()).chain([own]).collect())
}

pub(crate) struct StoredMessage {
    pub(crate) message: Message,
    /// 201 if this request stored the message, 200 if an earlier one did.
    pub(crate) status: StatusCode,
}

/// Awaits the writer, with a timeout. Refunds the emergency count unless the message is new.
pub(crate) async fn finish_write(
    state: &AppState,
    emergency: Option<MessageId>,
    outcome: impl Future<Output = Result<IngestedMessage, IngestError>>,
) -> Result<StoredMessage, Problem> {
    let stored = await_and_publish(state, outcome).await;
    let Some(message_id) = emergency else { return stored };

    let is_new = stored.as_ref().is_ok_and(|stored| stored.status == StatusCode::CREATED);
    if !is_new {
        run_query(state.store.cancel_urgent_mark(message_id)).await?;
    }

    if let Ok(StoredMessage { message, .. }) = &stored {
        // Updates the customer's widget to show that staff are being notified.
        hint::publish_activity(&state.bus, message.conversation_id, ConversationActivity::Changed);
    }
    stored
}

async fn await_and_publish(
    state: &AppState,
    outcome: impl Future<Output = Result<IngestedMessage, IngestError>>,
) -> Result<StoredMessage, Problem> {
    let ingested = timeout(STORAGE_TIMEOUT, outcome).await.map_err(|_elapsed| storage_timeout())?;
    let ingested = ingested.map_err(ingest_problem)?;

    let (IngestedMessage::Created(message) | IngestedMessage::Duplicate(message)) = &ingested;
    if message.channel == MessageChannel::Widget {
        state.record_visit(message.conversation_id);
    }

    match ingested {
        IngestedMessage::Created(message) => {
            state.live.rooms.publish(&message);
            hint::publish_activity(
                &state.bus,
                message.conversation_id,
                ConversationActivity::Message { seq: message.seq },
            );
            Ok(StoredMessage { message, status: StatusCode::CREATED })
        }
        IngestedMessage::Duplicate(message) => Ok(StoredMessage { message, status: StatusCode::OK }),
    }
}
