//! Starts a conversation with a first message, from the widget, a form, a text, or a call.

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::network_hash::UrgentQuotaUsage;
use deskbell_domain::notice_facts::Callback;
use deskbell_domain::notice_facts::excerpt::Quote;
use deskbell_domain::notices::first_message::notice_for_first_message;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::urgency::detect::Urgency;
use deskbell_domain::{ClientMessageId, ConversationId, MessageId, Timestamp};
use deskbell_events::chat::{MessageEvent, first_message};
use deskbell_http::{Problem, RequestTrace};
use deskbell_store::{StartConversation, Visitor};

use crate::intake::store_message::{StoredMessage, finish_write};
use crate::intake::urgent_chat_limits::{self, Source};
use crate::problems::run_query;
use crate::state::AppState;

pub(crate) struct FirstMessage {
    pub(crate) client_message_id: ClientMessageId,
    pub(crate) body: MessageBody,
    pub(crate) files: Attachments,
    pub(crate) visitor: Visitor,
    pub(crate) urgency: Option<Urgency>,
    /// Set for a missed call, and for a form whose sender can't be texted.
    pub(crate) callback: Option<Callback>,
    pub(crate) token_hash: TokenHash,
    pub(crate) channel: MessageChannel,
    /// When a recovered text or call arrived. Late notifications are combined into a summary.
    pub(crate) delayed_since: Option<Timestamp>,
}

pub(crate) async fn create_conversation(
    state: &AppState,
    source: Source,
    trace: RequestTrace,
    first: FirstMessage,
) -> Result<StoredMessage, Problem> {
    let command = build_command(state, source, trace, first).await?;
    let emergency = command.urgency.map(|_| command.message_id);
    finish_write(state, emergency, state.ingest.start(command)).await
}

async fn build_command(
    state: &AppState,
    source: Source,
    trace: RequestTrace,
    first: FirstMessage,
) -> Result<StartConversation, Problem> {
    let FirstMessage {
        client_message_id,
        body,
        files,
        visitor,
        urgency,
        callback,
        token_hash,
        channel,
        delayed_since,
    } = first;

    let settings = state.settings.current();
    let group_id = match source {
        Source::Form(_) => visitor.group_id,
        _ => settings.routing.group_for(visitor.page_url.as_deref(), body.as_str()).map(|group| group.id),
    };
    let visitor = Visitor { group_id, ..visitor };

    let clock = &*state.clock;
    let now = state.clock.now();
    let conversation_id = ConversationId::mint(clock);
    let message_id = MessageId::mint(clock);

    let is_network_blocked = match visitor.network {
        Some(network) if !urgency.is_some_and(Urgency::is_hazard) => {
            run_query(state.store.is_network_blocked(network, now)).await?
        }
        _ => false,
    };

    let shares = state.emergency_limiter.shares_for(source, &settings, now).await?;
    let network = urgent_chat_limits::event_network_hash(source, &shares);
    let quota_usage = match urgency {
        Some(urgency) => state.emergency_limiter.count(urgency, message_id, shares, now).await?,
        None => UrgentQuotaUsage::Available,
    };

    let notice = notice_for_first_message(urgency, &settings, now);
    let message = MessageEvent {
        chat: visitor.chat_details(conversation_id),
        message_id,
        received_at: delayed_since.unwrap_or(now),
        quotes: vec![Quote::new(Some(1), &files.with_label(body.as_str()))],
        callback,
        network,
        is_network_blocked,
        is_chat_blocked: visitor.is_blocked,
        quota_usage,
    };
    let event = first_message(clock, message, notice).traced(trace.traceparent());

    Ok(StartConversation {
        conversation_id,
        message_id,
        client_message_id,
        token_hash,
        channel,
        body: body.into_string(),
        files,
        visitor,
        now,
        repeat_at: settings.new_chat_reminder_at(notice.urgency.is_some(), now),
        urgency: urgency.map(Into::into),
        event: event.into(),
    })
}
