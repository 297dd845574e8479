//! The chats a recipient was notified about, which are the possible targets of their SMS replies.

use crate::model::delivery::FACTS_COLUMNS;
use crate::sql::unindexed;
use std::collections::HashMap;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::opening::is_nameless;
use deskbell_domain::conversations::visitor_name::sms_sender_name;
use deskbell_domain::delivery::DeliveryState;
use deskbell_domain::dispatch::FilteredChat;
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::staff_texts::outcome::TextedCustomer;
use deskbell_domain::staff_texts::{Activity, NotifiedChat, may_address};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::conversation;
use super::notices::linked_chats::{self, Notified, TEXTS_MAX, UNDELIVERED_STATES};
use super::notices::{chat_numbers, filtered_texts};
use super::reply_targets::describe;
use super::team::recipients;
use super::{Conn, files, other_chats};
use crate::model::conversation::Conversation;
use crate::model::settings_and_audit::conversation_target;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, audit, deliveries, links, messages};

/// A name or number ends within this many characters.
const ADDRESS_CHARS_MAX: usize = 80;

/// Returns the chat assigned to `chat_number`, or else the chats that the recipient was sent a link to or that
/// are in their `history`, as of `at`. Revoking a chat's links ends this access.
pub(crate) async fn for_recipient(
    conn: &mut Conn,
    person: &Recipient,
    chat_number: Option<&str>,
    history: &[Activity],
    at: Timestamp,
) -> QueryResult<Vec<NotifiedChat>> {
    let mut only_texted = Vec::new();
    let notified = match chat_number {
        Some(number) => notified_in_thread(conn, person.id, number, at).await?,
        None => {
            let mut notified = from_history(conn, person.id, history).await?;
            let linked = linked_chats::from_links(conn, person.id, at).await?;

            let was_shown =
                |id| history.iter().any(|activity| activity.chat == Some(id) && activity.is_notification());
            only_texted
                .extend(notified.keys().copied().filter(|id| !linked.contains_key(id) && !was_shown(*id)));

            for (id, at) in linked {
                // A later call or push notification has no link.
                let other = if was_shown(id) { notified.get(&id).copied() } else { None };
                notified.insert(id, other.unwrap_or(at).max(at));
            }
            notified
        }
    };

    let mut chats = describe(conn, person.id, &notified, chat_number.is_some(), at).await?;
    for chat in &mut chats {
        chat.was_shown = !only_texted.contains(&chat.id);
        // Texting a customer earns no link, except for someone who can open the admin panel anyway.
        chat.is_unannounced = !chat.was_shown && person.user_id.is_none();
    }
    Ok(chats)
}

/// The other open chats that `text` names, or that a question has `offered`.
pub(super) async fn unannounced(
    conn: &mut Conn,
    phone: RecipientId,
    known: &[NotifiedChat],
    text: &str,
    offered: &[ConversationId],
    now: Timestamp,
) -> QueryResult<Vec<NotifiedChat>> {
    let others = other_chats::open(conn, known).await?;
    let start: String = text.chars().take(ADDRESS_CHARS_MAX).collect();
    let named = others.iter().filter(|chat| {
        offered.contains(&chat.id) || may_address(&start, chat.name.as_deref(), chat.phone.as_deref())
    });
    let named: Notified = named.map(|chat| (chat.id, Timestamp::default())).collect();
    if named.is_empty() {
        return Ok(Vec::new());
    }

    let named = without_revoked(conn, phone, named).await?;
    let is_dedicated = false;
    let chats = describe(conn, phone, &named, is_dedicated, now).await?.into_iter();
    Ok(chats
        .map(|chat| NotifiedChat {
            is_unannounced: true,
            was_shown: false,
            introduction: None,
            possible_names: Vec::new(),
            ..chat
        })
        .collect())
}

async fn from_history(conn: &mut Conn, phone: RecipientId, history: &[Activity]) -> QueryResult<Notified> {
    let mut history = history.to_vec();
    // Only a notification shows the customer's messages, so the latest one wins.
    history.sort_by_key(|activity| (activity.is_notification(), activity.at));
    let notified = history.iter().filter_map(|activity| Some((activity.chat?, activity.at))).collect();
    without_revoked(conn, phone, notified).await
}

async fn without_revoked(
    conn: &mut Conn,
    phone: RecipientId,
    mut notified: Notified,
) -> QueryResult<Notified> {
    let chats: Vec<_> = notified.keys().copied().collect();
    let revoked = links::table
        .filter(links::conversation_id.eq_any(&chats).and(links::recipient_id.eq(phone)))
        .filter(links::revoked_at.is_not_null())
        .select(links::conversation_id);
    // A chat that was only in a summary has no link of its own to mark as revoked.
    let target = |id: &ConversationId| conversation_target(*id);
    let revocations = audit::table
        .filter(audit::target.eq_any(chats.iter().map(target).collect::<Vec<_>>()))
        .filter(audit::action.eq("conversation.revoke_links"))
        .select((audit::target, audit::at));
    let (revoked, revocations) =
        run_all!(conn, revoked.load::<ConversationId>(conn), revocations.load::<(String, Timestamp)>(conn))?;

    notified.retain(|id, notified_at| {
        !revoked.contains(id)
            && !revocations.iter().any(|(chat, at)| *chat == target(id) && at >= notified_at)
    });
    Ok(notified)
}

pub(crate) async fn customer(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    phone: RecipientId,
) -> QueryResult<Option<TextedCustomer>> {
    let Some(conversation) = conversation::conversation(conn, id).await? else { return Ok(None) };
    customer_of(conn, known, &conversation, phone).await.map(Some)
}

pub(super) async fn customer_of(
    conn: &mut Conn,
    known: &[NotifiedChat],
    conversation: &Conversation,
    phone: RecipientId,
) -> QueryResult<TextedCustomer> {
    let id = conversation.id;
    let introduction = conversation::introduction(conn, conversation).await?;

    let is_unannounced = known.iter().any(|chat| chat.id == id && chat.is_unannounced);
    if is_unannounced {
        let people = recipients::recipients(conn).await?;
        let can_read_all_chats = people.iter().any(|person| person.id == phone && person.user_id.is_some());
        return Ok(TextedCustomer {
            id,
            name: conversation.name.clone(),
            chat: conversation.state(),

            introduction: if can_read_all_chats { introduction } else { Vec::new() },
            last_message: None,
            needs_excerpt: false,
            may_open: false,
            may_be_spam: false,
        });
    }

    let notified_at =
        known.iter().find(|chat| chat.id == id).map_or(conversation.last_message_at, |chat| chat.notified_at);
    let last: Option<(files::MessageContent, Timestamp)> = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::author.eq(Author::Visitor))
        .order((messages::created_at.gt(notified_at), messages::seq.desc()))
        .select(((messages::body, messages::files), messages::created_at))
        .first(conn)
        .await
        .optional()?;
    let last_message = last.map(|(content, at)| (super::files::body_or_file_label(content), at));

    let needs_excerpt = match &conversation.name {
        Some(name) if !is_nameless(Some(name)) => {
            known.iter().any(|chat| chat.id != id && chat.has_same_label(name))
                || !was_sent_name(conn, phone, id, name).await?
        }
        // Their digits link them to their notifications.
        _ => false,
    };

    let may_be_spam = known.iter().any(|chat| chat.id == id && chat.may_be_spam());
    let mut customer = TextedCustomer {
        id,
        name: conversation.name.clone(),
        chat: conversation.state(),

        needs_excerpt,
        introduction,
        last_message,
        may_open: true,
        may_be_spam,
    };
    if let Some(filtered) = filtered_texts::filtered_chat(conn, id, notified_at).await? {
        omit_filtered_words(&mut customer, conversation.phone.as_deref(), &filtered);
    }
    Ok(customer)
}

/// The carrier would filter a question that quotes them too, and the sender wouldn't know that their reply is held.
fn omit_filtered_words(customer: &mut TextedCustomer, phone: Option<&str>, filtered: &FilteredChat) {
    customer.introduction.retain(|message| !filtered.quoted(message));
    customer.last_message.take_if(|(message, _)| filtered.quoted(message));

    // The repeats showed a number in place of those words.
    if let (None, Some(phone)) = (&customer.name, phone) {
        let digits: String = phone.chars().filter(char::is_ascii_digit).collect();
        customer.name = Some(sms_sender_name(&digits));
    }
}

/// Most customers give their name only after their first message.
async fn was_sent_name(
    conn: &mut Conn,
    phone: RecipientId,
    id: ConversationId,
    name: &str,
) -> QueryResult<bool> {
    let notified: Vec<NoticeFacts> = deliveries::table
        .filter(deliveries::conversation_id.eq(id))
        .filter(unindexed(deliveries::recipient_id.eq(phone)))
        .filter(
            deliveries::state.ne_all(UNDELIVERED_STATES).and(deliveries::state.ne(DeliveryState::Suppressed)),
        )
        .order(deliveries::created_at.desc())
        .limit(TEXTS_MAX)
        .select(FACTS_COLUMNS)
        .load(conn)
        .await?;

    Ok(notified.iter().any(|facts| facts.customer_name() == Some(name)))
}

/// Empty until the number has sent a text about its chat: the phone may still show the previous customer.
async fn notified_in_thread(
    conn: &mut Conn,
    phone: RecipientId,
    number: &str,
    at: Timestamp,
) -> QueryResult<Notified> {
    let Some(chat) = chat_numbers::find_chat(conn, phone, number).await? else { return Ok(HashMap::new()) };

    let texts: Vec<Timestamp> = attempts::table
        .inner_join(deliveries::table)
        .filter(deliveries::conversation_id.eq(chat).and(unindexed(deliveries::recipient_id.eq(phone))))
        .filter(attempts::chat_number.eq(number).and(attempts::started_at.le(at)))
        .filter(attempts::number.eq(deliveries::attempts).and(deliveries::state.ne_all(UNDELIVERED_STATES)))
        .filter(
            deliveries::state
                .ne(DeliveryState::Suppressed)
                .and(deliveries::kind.ne(NoticeKind::ReplyReceipt)),
        )
        .order(attempts::started_at.desc())
        .limit(1)
        .select(attempts::started_at)
        .load(conn)
        .await?;
    Ok(texts.into_iter().map(|at| (chat, at)).collect())
}

/// Returns the customer the recipient was most recently notified about.
pub(crate) async fn latest(
    conn: &mut Conn,
    known: &[NotifiedChat],
    phone: RecipientId,
) -> QueryResult<Option<TextedCustomer>> {
    let Some(latest) = known.iter().max_by_key(|chat| chat.notified_at) else { return Ok(None) };
    customer(conn, known, latest.id, phone).await
}
