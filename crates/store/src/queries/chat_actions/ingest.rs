//! Writes a batch of customers' messages in one transaction.

use std::collections::{HashMap, HashSet};

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ClientMessageId, ConversationId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::{blocking, chat_extras};
use super::integrations::contact_forms;
use super::offline_replies::consent;
use super::{
    Conn, STARTS_ARE_ONE_STATEMENT, append_optimistically, insert_starts, lock_conversations, write_appends,
};
use crate::decision_log;
use crate::ingest::{
    Append, Batch, CommittedBatch, ConversationState, IngestError, IngestedMessage, Outcome,
    StartConversation, plan_appends,
};
use crate::model::conversation::Message;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, messages};

/// Writes the batch atomically. Appends to conversations locked by others are skipped and get no outcome; a
/// lone append waits for the lock instead.
pub(crate) async fn commit_batch(conn: &mut Conn, batch: Batch) -> QueryResult<CommittedBatch> {
    let committed = write_batch(conn, batch).await?;
    for (_, outcome) in &committed.outcomes {
        if let Ok(IngestedMessage::Created(message)) = outcome {
            decision_log::message_stored(message);
        }
    }
    Ok(committed)
}

async fn write_batch(conn: &mut Conn, batch: Batch) -> QueryResult<CommittedBatch> {
    let Batch { starts, appends, lease_until } = batch;

    let is_one_statement = appends.is_empty()
        && STARTS_ARE_ONE_STATEMENT
        && !starts.iter().any(|(_, start)| start.has_extra_steps());
    if is_one_statement {
        let mut committed = CommittedBatch::default();
        start(conn, &starts, lease_until, &mut committed).await?;
        return Ok(committed);
    }

    if let ([], [single]) = (&starts[..], &appends[..])
        && let Some(committed) = append_optimistically(conn, single, lease_until).await?
    {
        return Ok(committed);
    }

    in_transaction!(conn, async |conn| {
        let mut committed = CommittedBatch::default();
        if !starts.is_empty() {
            start(conn, &starts, lease_until, &mut committed).await?;
            take_extra_steps(conn, &starts, &mut committed).await?;
        }
        if !appends.is_empty() {
            let is_alone = starts.is_empty() && appends.len() == 1;
            append(conn, appends, is_alone, lease_until, &mut committed).await?;
        }
        Ok(committed)
    })
    .await
}

async fn start(
    conn: &mut Conn,
    starts: &[(usize, StartConversation)],
    lease_until: deskbell_domain::Timestamp,
    committed: &mut CommittedBatch,
) -> QueryResult<()> {
    // If a client id occurs twice in a batch, the second is a repeat of the first.
    let mut first = HashMap::new();
    for (position, (_, start)) in starts.iter().enumerate() {
        first.entry(start.client_message_id).or_insert(position);
    }
    let mut chosen: Vec<&StartConversation> = starts
        .iter()
        .enumerate()
        .filter(|(position, (_, start))| first[&start.client_message_id] == *position)
        .map(|(_, (_, start))| start)
        .collect();
    // A fixed order keeps two writers with the same starts from deadlocking.
    chosen.sort_unstable_by_key(|start| start.client_message_id);
    let (inserted, events) = insert_starts(conn, &chosen, lease_until).await?;

    let mut repeated = Vec::new();
    for (position, (index, start)) in starts.iter().enumerate() {
        let is_created =
            inserted.contains(&start.conversation_id) && first[&start.client_message_id] == position;
        if is_created {
            committed.outcomes.push((*index, Ok(IngestedMessage::Created(start.first_message()))));
        } else {
            repeated.push((*index, start));
        }
    }
    committed.events.extend(events);

    if !repeated.is_empty() {
        resolve_duplicates(conn, &repeated, committed).await?;
    }
    Ok(())
}

/// Includes repeats, which may carry what their first attempt didn't.
async fn take_extra_steps(
    conn: &mut Conn,
    starts: &[(usize, StartConversation)],
    committed: &mut CommittedBatch,
) -> QueryResult<()> {
    for (index, start) in starts.iter().filter(|(_, start)| start.has_extra_steps()) {
        let outcome = committed.outcomes.iter().find(|(other, _)| other == index);
        let Some((_, Ok(IngestedMessage::Created(message) | IngestedMessage::Duplicate(message)))) = outcome
        else {
            continue;
        };

        if let Some(choice) = start.visitor.consent {
            // A form's choice also applies to a number that staff save from its message later.
            let phone = start.visitor.phone.as_deref().or(start.is_form().then_some(""));
            consent::record_first(conn, message.conversation_id, phone, choice, start.now).await?;
        }

        let is_new = message.conversation_id == start.conversation_id;
        if is_new && start.channel != MessageChannel::Widget {
            chat_extras::set_source(conn, start.conversation_id, start.channel.into()).await?;
        }
        if is_new && start.is_form() {
            contact_forms::finish_start(conn, start, &mut committed.events).await?;
        } else if is_new && start.visitor.is_blocked {
            blocking::block_new_chat(conn, start.conversation_id, start.now).await?;
        }

        if let Some(customer) = &start.visitor.verified {
            chat_extras::write_verified_customer(conn, message.conversation_id, customer).await?;
        }
    }

    Ok(())
}

/// A repeat must match in client id, token and text. Anything else is a conflict that reveals nothing.
async fn resolve_duplicates(
    conn: &mut Conn,
    repeated: &[(usize, &StartConversation)],
    committed: &mut CommittedBatch,
) -> QueryResult<()> {
    let ids: Vec<ClientMessageId> = repeated.iter().map(|(_, start)| start.client_message_id).collect();
    let rows: Vec<(ClientMessageId, Vec<u8>, Message)> = conversations::table
        .inner_join(messages::table)
        .filter(conversations::start_client_message_id.eq_any(ids))
        .filter(messages::seq.eq(1))
        .select((conversations::start_client_message_id, conversations::token_hash, Message::as_select()))
        .load(conn)
        .await?;
    let known: HashMap<ClientMessageId, (Vec<u8>, Message)> =
        rows.into_iter().map(|(id, hash, message)| (id, (hash, message))).collect();

    for (index, start) in repeated {
        committed.outcomes.push((*index, duplicate_outcome(start, known.get(&start.client_message_id))));
    }
    Ok(())
}

fn duplicate_outcome(start: &StartConversation, known: Option<&(Vec<u8>, Message)>) -> Outcome {
    let Some((hash, message)) = known else { return Err(IngestError::Conflict) };
    let token_matches = <[u8; 32]>::try_from(hash.as_slice())
        .is_ok_and(|hash| TokenHash::from_bytes(hash).matches(&start.token_hash));
    if token_matches && message.has_content(&start.body, &start.files) {
        Ok(IngestedMessage::Duplicate(message.clone()))
    } else {
        Err(IngestError::Conflict)
    }
}

async fn append(
    conn: &mut Conn,
    mut appends: Vec<Append>,
    wait_for_lock: bool,
    lease_until: deskbell_domain::Timestamp,
    committed: &mut CommittedBatch,
) -> QueryResult<()> {
    let mut ids: Vec<ConversationId> = appends.iter().map(|append| append.command.conversation_id).collect();
    ids.sort_unstable();
    ids.dedup();
    let clients: Vec<ClientMessageId> =
        appends.iter().map(|append| append.command.client_message_id).collect();
    let repeated = messages::table
        .filter(messages::conversation_id.eq_any(ids.clone()))
        .filter(messages::client_message_id.eq_any(clients))
        .select(Message::as_select());

    // Lock first, so that the read sees what a concurrent writer has committed.
    let (locked, existing): (Vec<ConversationState>, Vec<Message>) =
        run_all!(conn, lock_conversations(conn, &ids, wait_for_lock), repeated.load(conn))?;

    let may_have_skipped = !wait_for_lock && locked.len() < ids.len();
    if may_have_skipped {
        let locked: HashSet<ConversationId> = locked.iter().map(|state| state.id).collect();
        ids.retain(|id| !locked.contains(id));
        let skipped = conversations::table.filter(conversations::id.eq_any(ids)).select(conversations::id);
        let skipped: HashSet<ConversationId> = skipped.load(conn).await?.into_iter().collect();
        appends.retain(|append| !skipped.contains(&append.command.conversation_id));
    }

    let plan = plan_appends(appends, locked, existing);
    if !plan.messages.is_empty() {
        write_appends(conn, &plan, lease_until).await?;
    }
    for id in plan.no_longer_urgent {
        chat_extras::mark_was_urgent(conn, id).await?;
    }

    committed.outcomes.extend(plan.outcomes);
    committed.events.extend(plan.events);
    Ok(())
}
