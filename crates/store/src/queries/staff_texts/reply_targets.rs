//! Describes chats to the reply router.

use std::collections::HashMap;

use deskbell_domain::conversations::opening::{OPENING_MESSAGES, is_nameless, without_markers};
use deskbell_domain::conversations::owner::{OWNERSHIP, Owner};
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::notice_facts::excerpt::EXCERPT_CHARS;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::staff_texts::{NotifiedChat, WaitKind, possible_names};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::settings;
use super::conversations::{customer_matching, handling, list};
use super::team::recipients;
use super::wait_reminders::LoadedWait;
use super::{Conn, PipelinedConn};
use crate::model::conversation::Conversation;
use crate::model::message::is_written_by_person;
use crate::run_query::RunQueryDsl;
use crate::schema::{messages, users};

/// Only this many of the latest chats are looked at closely, which bounds the work after a flood.
const DETAILED_MAX: usize = 30;

/// `notified` has the time of the phone's latest notification about each chat.
pub(super) async fn describe(
    conn: &mut Conn,
    phone: RecipientId,
    notified: &HashMap<ConversationId, Timestamp>,
    is_dedicated: bool,
    now: Timestamp,
) -> QueryResult<Vec<NotifiedChat>> {
    let ids: Vec<_> = notified.keys().copied().collect();
    let (replied, written, mut used_numbers, people, stored, mut rows) = run_all!(
        conn,
        last_written(conn, &ids, Author::Agent),
        last_written(conn, &ids, Author::Visitor),
        customer_matching::used_numbers(conn, &ids),
        recipients::recipients(conn),
        settings::settings(conn),
        list::conversations_by_ids(conn, &ids),
    )?;
    let settings = stored.settings;

    rows.sort_by_key(|chat| std::cmp::Reverse((notified[&chat.id], chat.id)));
    let mut introductions = introductions(conn, &rows).await?;
    let our_names = our_names(conn, &people, &settings).await?;

    let mut chats = Vec::new();
    for chat in rows {
        let notified_at = notified[&chat.id];
        let is_detailed =
            chats.len() < DETAILED_MAX && now.since(chat.last_message_at.max(notified_at)) < OWNERSHIP;
        let is_escalating = is_detailed && handling::is_escalating(conn, &chat, now).await?;
        let needs_claim = is_escalating
            && !LoadedWait::load(conn, &chat, &settings, now).await?.wait.is_winding_down(&settings, now);

        let owner = if is_detailed { handling::owner(conn, &chat, now).await? } else { Owner::None };
        let handler = if needs_claim { None } else { owner.handler() };
        // A user without a linked recipient may own this very phone.
        let handler = handler.and_then(|id| people.iter().find(|person| person.is_teammate(id)));

        let wait = match chat.needs_reply_since() {
            None => WaitKind::None,
            Some(_) if chat.is_urgent(now) => WaitKind::Emergency,
            Some(_) if chat.open_wait().is_none() => WaitKind::CallBack,
            Some(_) if is_detailed => ordinary_wait(conn, &chat, &settings, now).await?,
            Some(_) => WaitKind::Team,
        };

        let replied_at = replied.get(&chat.id).copied();
        let has_written_since_reply = written.get(&chat.id).copied() > replied_at;
        let became_urgent_since_reply = chat.urgent_since > replied_at;
        let is_newly_urgent = needs_claim || (wait == WaitKind::Emergency && became_urgent_since_reply);
        // A customer's own thread outlives their chat.
        let is_closed =
            if is_dedicated { chat.is_blocked } else { chat.status == ConversationStatus::Closed };

        let introduction = introductions.remove(&chat.id);
        chats.push(NotifiedChat {
            id: chat.id,
            notified_at,
            replied_at,
            is_unanswered: chat.open_wait().is_some() || has_written_since_reply,
            wait,
            possible_names: possible_names(introduction.as_deref().unwrap_or_default(), &our_names),
            introduction,
            is_unannounced: false,
            was_shown: true,
            is_newly_urgent,
            is_urgent: chat.state().is_open_emergency(now),
            is_closed,
            has_expired: chat.has_expired(now),
            is_claimed_by_sender: handler.is_some_and(|handler| handler.id == phone),
            is_claimed_by_teammate: handler.is_some_and(|handler| handler.id != phone),
            name: chat.name,
            phone: chat.phone,
            used_number: used_numbers.remove(&chat.id),
        });
    }
    Ok(chats)
}

async fn ordinary_wait(
    conn: &mut Conn,
    chat: &Conversation,
    settings: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<WaitKind> {
    let wait = LoadedWait::load(conn, chat, settings, now).await?.wait;
    Ok(if !wait.has_words() {
        WaitKind::CallBack
    } else if wait.is_team_wait() {
        WaitKind::Team
    } else {
        WaitKind::Handler
    })
}

/// What customers may call the business and its team.
async fn our_names(
    conn: &mut Conn,
    people: &[Recipient],
    settings: &NotificationSettings,
) -> QueryResult<Vec<String>> {
    let mut names: Vec<String> = users::table.select(users::name).load(conn).await?;
    names.extend(people.iter().map(|person| person.name.clone()));
    names.push(settings.business_name.clone());
    Ok(names)
}

/// The first words of each nameless customer whose chat isn't closed.
async fn introductions(
    conn: &mut Conn,
    chats: &[Conversation],
) -> QueryResult<HashMap<ConversationId, String>> {
    let nameless = chats
        .iter()
        .filter(|chat| chat.status != ConversationStatus::Closed && is_nameless(chat.name.as_deref()));
    let rows: Vec<(ConversationId, String)> = messages::table
        .filter(
            messages::conversation_id
                .eq_any(nameless.take(DETAILED_MAX).map(|chat| chat.id).collect::<Vec<_>>()),
        )
        .filter(messages::seq.le(OPENING_MESSAGES).and(messages::author.eq(Author::Visitor)))
        .select((messages::conversation_id, messages::body))
        .load(conn)
        .await?;

    let mut words: HashMap<_, String> = HashMap::new();
    for (id, body) in rows {
        words.entry(id).or_default().extend(without_markers(&body).chars().take(EXCERPT_CHARS).chain(['\n']));
    }
    Ok(words)
}

async fn last_written(
    conn: &mut impl PipelinedConn,
    chats: &[ConversationId],
    author: Author,
) -> QueryResult<HashMap<ConversationId, Timestamp>> {
    let rows: Vec<(ConversationId, Option<Timestamp>)> = messages::table
        .filter(messages::conversation_id.eq_any(chats.to_vec()))
        .filter(messages::author.eq(author).and(is_written_by_person()))
        .group_by(messages::conversation_id)
        .select((messages::conversation_id, diesel::dsl::max(messages::created_at)))
        .load(conn)
        .await?;
    Ok(rows.into_iter().filter_map(|(id, at)| Some((id, at?))).collect())
}
