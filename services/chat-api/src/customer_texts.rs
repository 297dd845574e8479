//! Adds customers' inbound texts to their conversations, starting a new conversation if needed.
//!
//! Idempotent: a text always gets the same message ID and is deleted only after it's stored, so crashes and
//! concurrent processing are safe.

use std::collections::HashSet;
use std::sync::Arc;

use std::time::Duration;

use deskbell_domain::conversations::body::MessageBody;
use deskbell_domain::conversations::sms_answer::is_automatic;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::reaching::name_of_texter;
use deskbell_http::{Problem, RequestTrace};
use deskbell_runtime::CancellationToken;
use deskbell_runtime::polling::poll;
use deskbell_store::Visitor;
use deskbell_store::model::reach::InboundText;

use crate::networks::Source;
use crate::problems::read;
use crate::starting::{FirstMessage, begin};
use crate::state::AppState;
use crate::store_message::{FurtherMessage, append};

const BATCH: i64 = 100;

pub(crate) async fn run(state: Arc<AppState>, stop: CancellationToken) {
    poll("customer texts", &stop, || take_all(&state)).await;
}

/// A failed text blocks only later texts from the same sender.
async fn take_all(state: &AppState) -> Result<(), Problem> {
    let (mut result, mut held_up) = (Ok(()), HashSet::new());
    for text in read(state.store.inbound_texts(BATCH)).await? {
        if !held_up.contains(&text.phone)
            && let Err(problem) = take(state, &text).await
        {
            held_up.insert(text.phone);
            result = Err(problem);
        }
    }
    result
}

async fn take(state: &AppState, text: &InboundText) -> Result<(), Problem> {
    let body = MessageBody::beside(&text.body, &text.files).map_err(Problem::internal)?;
    let files = text.files.clone();
    let source = Source::Phone(text.phone.parse().map_err(Problem::internal)?);
    let (client_message_id, trace) = (text.id, RequestTrace::fresh());
    let is_blocked = read(state.store.is_number_blocked(&text.phone)).await?;
    let stored = if let Some(chat) = read(state.store.chat_of_text(text, state.default_country)).await? {
        let texted_at = chat.texted_at.filter(|at| !at.is_ahead_of(text.received_at));
        let after = texted_at.map_or(Duration::MAX, |at| text.received_at.since(at));
        let message = FurtherMessage {
            conversation_id: chat.id,
            token_hash: chat.token_hash,
            client_message_id,
            body,
            files,
            urgent: false,
            by_text: Some(chat.privacy),
            is_quiet: is_blocked
                || (text.files.is_empty() && is_automatic(&text.body, &state.settings.current(), after)),
        };
        append(state, source, trace, message).await?
    } else if is_blocked {
        return read(state.store.discard_text(text)).await;
    } else {
        let visitor = Visitor {
            name: Some(name_of_texter(&text.phone)),
            phone: Some(text.phone.clone()),
            locale: state.settings.site().widget.locale.clone(),
            ..Visitor::default()
        };
        begin(
            state,
            source,
            trace,
            FirstMessage {
                client_message_id,
                body,
                files,
                visitor,
                urgent: false,
                token_hash: TokenHash::NONE,
            },
        )
        .await?
    };
    read(state.store.settle_text(text, &stored.message, state.clock.now())).await?;
    if !text.files.is_empty() {
        state.files.tell(stored.message.conversation_id, stored.message.seq);
    }
    Ok(())
}
