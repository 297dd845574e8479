//! Adds customers' inbound texts and missed calls to their conversations, starting a new conversation if needed.
//!
//! Idempotent: a text always gets the same message ID and is deleted only after it's stored, so crashes and
//! concurrent processing are safe.

use std::collections::HashSet;
use std::time::Duration;

use deskbell_domain::conversations::markers::{NUMBER_REMOVED_PREFIX, WORDLESS_EMERGENCY, is_wordless_call};
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::conversations::no_reply_needed::needs_no_reply;
use deskbell_domain::conversations::opening::is_nameless;
use deskbell_domain::conversations::recovery::{Staleness, with_delay_note};
use deskbell_domain::notice_facts::Callback;
use deskbell_domain::offline_replies::{TextConsent, says_wrong_number};
use deskbell_domain::phone_auto_replies::{is_approving_reaction, is_automatic, should_ignore};
use deskbell_domain::staff_texts::introduced_name;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::urgency::detect::{EmergencyKey, PhoneMessage, Urgency};
use deskbell_domain::urgent_keywords::is_hazard;
use deskbell_http::{Problem, RequestTrace};
use deskbell_live::hint::{self, ConversationActivity, Work};
use deskbell_store::Visitor;
use deskbell_store::model::conversation::Conversation;
use deskbell_store::model::offline_reply::{InboundText, TextedChat};

use crate::intake::first_message::{FirstMessage, create_conversation};
use crate::intake::store_message::{IncomingMessage, StoredMessage, append};
use crate::intake::urgent_chat_limits::Source;
use crate::problems::{CONVERSATION_EXPIRED, run_query};
use crate::state::AppState;

/// The queue is reread after each batch, so this is the most that a new text waits behind.
const BATCH_SIZE: usize = 10;
const BATCHES_PER_RUN: usize = 10;
/// How much of a backlog is searched for emergencies.
const LOOK_AHEAD: i64 = 200;

/// A failed text blocks only later texts from the same sender.
pub(crate) async fn process_batch(state: &AppState) -> Result<(), Problem> {
    let mut result = Ok(());
    let mut failed_senders = HashSet::new();

    for _ in 0..BATCHES_PER_RUN {
        let mut texts = run_query(state.store.inbound_texts(state.clock.now(), LOOK_AHEAD)).await?;
        texts.retain(|text| !failed_senders.contains(&text.phone));
        let has_backlog = texts.len() > BATCH_SIZE;
        if has_backlog {
            put_urgent_senders_first(state, &mut texts);
        }

        for text in texts.into_iter().take(BATCH_SIZE) {
            if !failed_senders.contains(&text.phone)
                && let Err(problem) = process_text(state, &text).await
            {
                failed_senders.insert(text.phone);
                result = Err(problem);
            }
        }

        if !has_backlog {
            break;
        }
    }

    result
}

fn put_urgent_senders_first(state: &AppState, texts: &mut [InboundText]) {
    let urgent = texts.iter().filter(|text| urgency(state, text, None).is_some());
    let senders: HashSet<String> = urgent.map(|text| text.phone.clone()).collect();
    texts.sort_by_key(|text| !senders.contains(&text.phone));
}

async fn process_text(state: &AppState, text: &InboundText) -> Result<(), Problem> {
    let found = run_query(state.store.find_chat_for_text(text, state.default_country)).await?;
    if text.is_answered_call() {
        if let Some(id) = run_query(state.store.log_answered_call(text, found)).await? {
            hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
        }
        return Ok(());
    }
    if handle_wrong_number(state, text, found).await? {
        return Ok(());
    }

    // A blocked number is heard only about a hazard. That goes into a blocked chat, which limits its alerts.
    let is_blocked = run_query(state.store.is_number_blocked(&text.phone)).await?;
    let is_blocked_hazard = is_blocked && urgency(state, text, None).is_some_and(Urgency::is_hazard);
    let is_muted = is_blocked && !is_blocked_hazard;
    let found = if is_blocked_hazard {
        run_query(state.store.find_blocked_chat_for_text(text)).await?
    } else {
        found
    };

    let now = state.clock.now();
    let restored_at = run_query(state.store.restored_at(now)).await?;
    let is_stale = Staleness::of(text.received_at, restored_at, now).is_some();

    // The name comes first, so that the message's notification has it.
    if let Some(chat) = found
        && let Some(name) = introduced_name(&text.body, &state.settings.current())
    {
        run_query(state.store.name_texter(chat.id, &text.phone, &name)).await?;
    }

    let stored = match found {
        Some(chat) => {
            match add_to_chat(state, text, chat, is_muted, message_body(state, text, is_stale)?).await {
                Err(problem) if problem.code() == CONVERSATION_EXPIRED => {
                    let expired = run_query(state.store.conversation(chat.id)).await?;
                    start_chat(state, text, is_stale, is_blocked, expired).await?
                }
                outcome => outcome?,
            }
        }
        None if is_muted => return run_query(state.store.discard_text(text)).await,
        None => start_chat(state, text, is_stale, is_blocked, None).await?,
    };

    if stored.message.is_urgent() && !text.is_call() {
        run_query(state.store.lift_wrong_number(stored.message.conversation_id, text)).await?;
    }

    run_query(state.store.settle_text(text, &stored.message, state.clock.now())).await?;
    hint::publish_work(&state.bus, Work::AutomaticText);
    if !text.files.is_empty() {
        state.files.publish_update(stored.message.conversation_id, stored.message.seq);
    }
    Ok(())
}

/// Treats a stranger's "Wrong number" like **This isn't my chat**. Returns false for any other text.
async fn handle_wrong_number(
    state: &AppState,
    text: &InboundText,
    chat: Option<TextedChat>,
) -> Result<bool, Problem> {
    let is_only_words = !text.is_call() && text.files.is_empty();
    if !is_only_words || !says_wrong_number(&text.body) || urgency(state, text, chat).is_some() {
        return Ok(false);
    }

    match chat {
        Some(chat) if run_query(state.store.may_be_stranger(chat.id, text)).await? => {
            // The team is told that their reply wasn't delivered, so the text itself notifies no one.
            let is_muted = true;
            let body = MessageBody::parse(&format!("{NUMBER_REMOVED_PREFIX} {}", text.body))
                .map_err(Problem::internal)?;
            add_to_chat(state, text, chat, is_muted, body).await?;

            run_query(state.store.settle_wrong_number(chat.id, text, state.clock.now())).await?;
            hint::publish_activity(&state.bus, chat.id, ConversationActivity::Changed);
        }
        // Saying it again doesn't start a chat.
        None if run_query(state.store.opted_out_at(&text.phone)).await?.is_some() => {
            run_query(state.store.discard_text(text)).await?;
        }
        _ => return Ok(false),
    }
    Ok(true)
}

async fn add_to_chat(
    state: &AppState,
    text: &InboundText,
    chat: TextedChat,
    is_muted: bool,
    body: MessageBody,
) -> Result<StoredMessage, Problem> {
    let settings = state.settings.current();
    let texted_at = chat.texted_at.filter(|at| !at.is_ahead_of(text.received_at));
    let since_last_text = texted_at.map_or(Duration::MAX, |at| text.received_at.since(at));

    let texting = state.texting(&settings);
    let was_textable = text.is_call()
        && texting.textable_number(text.number()).is_ok()
        && run_query(state.store.visitor_reachability(chat.id, text.number(), &texting)).await?.can_text();

    let urgency = urgency(state, text, Some(chat));
    let callback = callback(text, was_textable);

    let is_only_words = text.files.is_empty() && !text.is_call();
    let is_reaction = !is_muted && is_approving_reaction(&text.body, &settings);
    let is_silent = is_muted || (is_only_words && is_automatic(&text.body, &settings, since_last_text));

    let message = IncomingMessage {
        conversation_id: chat.id,
        token_hash: chat.token_hash,
        client_message_id: text.id,
        body,
        files: text.files.clone(),
        urgency,
        calls_off_emergency: false,
        callback,
        channel: text.channel(),
        privacy: Some(chat.privacy),
        is_reaction,
        is_silent,
        can_roll_over: true,
    };
    append(state, source(text), RequestTrace::generate(), message).await
}

/// The customer keeps their name and language from the `expired` chat that the text would have joined.
async fn start_chat(
    state: &AppState,
    text: &InboundText,
    is_stale: bool,
    is_blocked: bool,
    expired: Option<Conversation>,
) -> Result<StoredMessage, Problem> {
    let known_name = match expired.as_ref().and_then(|chat| chat.name.clone()) {
        Some(name) if !is_nameless(Some(&name)) => name,
        _ => run_query(state.store.name_for_number(&text.phone)).await?,
    };
    let introduced = introduced_name(&text.body, &state.settings.current());
    let name = introduced.filter(|_| is_nameless(Some(&known_name))).unwrap_or(known_name);
    let locale = expired.and_then(|chat| chat.locale);

    let consent = consent_without_keypress(state, text).await?;
    let visitor = Visitor {
        name: Some(name),
        phone: text.number().map(str::to_owned),
        locale: locale.or_else(|| state.settings.site().widget.locale.clone()),
        consent,
        is_blocked,
        ..Visitor::default()
    };

    let was_textable = consent == Some(TextConsent::CallAfterText)
        && state.texting(&state.settings.current()).textable_number(text.number()).is_ok();
    let first = FirstMessage {
        client_message_id: text.id,
        body: message_body(state, text, is_stale)?,
        delayed_since: is_stale.then_some(text.received_at),
        files: text.files.clone(),
        visitor,
        urgency: urgency(state, text, None),
        callback: callback(text, was_textable),
        token_hash: TokenHash::NONE,
        channel: text.channel(),
    };
    create_conversation(state, source(text), RequestTrace::generate(), first).await
}

/// `None` unless it's a call in which the caller didn't press 1. No one is asked to in an emergency, so someone who has
/// been texting us then needn't.
async fn consent_without_keypress(
    state: &AppState,
    text: &InboundText,
) -> Result<Option<TextConsent>, Problem> {
    if !text.is_call() || text.consent_at.is_some() {
        return Ok(None);
    }

    let was_not_asked = text.emergency_key == Some(EmergencyKey::Pressed) || is_hazard(&text.body);
    let is_texting_us = was_not_asked
        && run_query(state.store.has_texted_lately(&text.phone, state.default_country, text.received_at))
            .await?
        && run_query(state.store.opted_out_at(&text.phone)).await?.is_none();
    Ok(Some(if is_texting_us { TextConsent::CallAfterText } else { TextConsent::CallDeclined }))
}

/// What the chat shows for a text or call. One that's processed late says when it arrived.
fn message_body(state: &AppState, text: &InboundText, is_stale: bool) -> Result<MessageBody, Problem> {
    let has_only_pressed_key =
        text.emergency_key == Some(EmergencyKey::Pressed) && is_wordless_call(&text.body);
    let words = if has_only_pressed_key { WORDLESS_EMERGENCY } else { &text.body };

    // A note would turn a thanks or a reaction into a request.
    let needs_delay_note = is_stale && !needs_no_reply(words) && !should_ignore(words, "");
    if needs_delay_note {
        let clock = state.settings.current().clock(state.default_country, state.clock.now());
        let noted = with_delay_note(words, text.received_at, &clock);

        // If the note makes it too long, the customer's words matter more.
        if let Ok(body) = MessageBody::parse(&noted) {
            return Ok(body);
        }
    }

    MessageBody::parse_with_files(words, &text.files).map_err(Problem::internal)
}

fn urgency(state: &AppState, text: &InboundText, chat: Option<TextedChat>) -> Option<Urgency> {
    let message = PhoneMessage {
        body: &text.body,
        received_at: text.received_at,
        emergency_key: text.emergency_key,
        follows_offer: chat.is_some_and(|chat| chat.has_urgent_offer),
        was_lowered: chat.is_some_and(|chat| chat.was_lowered),
        replied_at: chat.and_then(|chat| chat.replied_at),
    };
    message.urgency(&state.settings.current(), state.clock.now())
}

fn callback(text: &InboundText, was_textable: bool) -> Option<Callback> {
    let phone = text.number().filter(|_| text.is_call())?.to_owned();
    Some(Callback { phone, can_text: was_textable || text.consent_at.is_some() })
}

/// Hidden numbers count as one phone, so that they can't use up the quota for all phones.
fn source(text: &InboundText) -> Source {
    Source::Phone(text.phone.parse().unwrap_or(u64::MAX))
}
