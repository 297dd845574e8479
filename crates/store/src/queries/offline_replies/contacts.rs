//! Updates a customer's name, phone number, and email address during a chat.

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::expiry::THREAD_TIMEOUT;
use deskbell_domain::conversations::message_input::normalize_email;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::offline_replies::consent_rules::ConsentEvent;
use deskbell_domain::phone::{Country, extract_number};
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ConversationId, DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel::sql_types::Bool;

use super::{Conn, audit, consent, customer_links, customer_texts, reachability, suppressions, undelivered};
use crate::model::conversation::Conversation;
use crate::model::message::is_by_phone;
use crate::model::offline_reply::{
    ConsentAnswer, ContactAuthor, ContactChange, ContactChangeOutcome, OfflineReplyRow, OptOutReason,
};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, customer_contacts, messages};

/// Stops a customer from having each reply sent to a different stranger.
const CORRECTIONS_MAX: i32 = 3;

pub(crate) async fn update_contact_as_visitor(
    conn: &mut Conn,
    id: ConversationId,
    change: &ContactChange,
    author: ContactAuthor,
) -> QueryResult<ContactChangeOutcome> {
    in_transaction!(conn, async |conn| {
        let Some((chat, row)) = reachability::lock(conn, id).await? else {
            return Ok(ContactChangeOutcome::NotFound);
        };

        let is_correction = replaces_email(&chat, change) || replaces_phone(&chat, change);
        let corrections = row.corrections + i32::from(is_correction);
        // Replies must keep going to the person who texted, who may not be the one using the widget.
        if corrections > CORRECTIONS_MAX
            || (replaces_phone(&chat, change)
                && first_texted_at(conn, &row, Calls::Included).await?.is_some())
        {
            return Ok(ContactChangeOutcome::LimitReached);
        }

        let is_new_number = chat.phone.is_none() || replaces_phone(&chat, change);
        let is_unasked = change.needs_consent && is_new_number;
        let choice = author.consent.or(is_unasked.then_some(TextConsent::CheckboxDeclined));

        // Consent covers only a number that comes with it, but a refusal also covers the one on file.
        let phone = match &change.phone {
            Some(entered) => entered.as_deref(),
            None if choice.is_some_and(TextConsent::is_declined) => chat.phone.as_deref(),
            None => None,
        };
        if let (Some(phone), Some(choice)) = (phone, choice) {
            let has_texted = first_texted_at(conn, &row, Calls::Excluded).await?.is_some();
            let event = ConsentEvent::NumberEntered { choice, has_texted };
            consent::apply(conn, &row, event, phone, author.now).await?;
        }
        diesel::update(reachability::row(id))
            .set(customer_contacts::corrections.eq(corrections))
            .execute(conn)
            .await?;

        let updated = apply_change(conn, &chat, &row, change, Some(author.token), author.now).await?;
        Ok(ContactChangeOutcome::Done(Box::new(updated)))
    })
    .await
}

pub(crate) async fn update_contact_as_staff(
    conn: &mut Conn,
    id: ConversationId,
    change: &ContactChange,
    answer: Option<&ConsentAnswer>,
    entry: &AuditEntry,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        let Some((chat, row)) = reachability::lock(conn, id).await? else { return Ok(None) };
        audit::write_audit(conn, entry).await?;

        let number = |typed: Option<&str>| extract_number(typed?, change.country);
        let current = number(chat.phone.as_deref());
        let recorded = number(row.consent_record().phone);
        let saved = number(change.phone.as_ref().and_then(Option::as_deref));
        let is_undo = saved.is_some() && saved == recorded;

        // Once a number is replaced, nothing else shows that it texted first.
        if replaces_phone(&chat, change)
            && !is_undo
            && current != recorded
            && let Some(current) = &current
            && let Some(texted_at) = first_texted_at(conn, &row, Calls::Excluded).await?
        {
            consent::record(conn, id, current, TextConsent::TextedFirst, texted_at).await?;
        }

        let changed = apply_change(conn, &chat, &row, change, None, entry.at).await?;

        let is_new_number = saved.is_some() && saved != current && !is_undo;
        if change.needs_consent && is_new_number {
            consent::set_unasked_phone(conn, id, saved.as_deref()).await?;
        }
        if let Some((answer, phone)) = answer.zip(number(changed.phone.as_deref())) {
            record_answer(conn, id, &phone, answer, entry.at).await?;
        }
        Ok(Some(changed))
    })
    .await
}

async fn record_answer(
    conn: &mut Conn,
    id: ConversationId,
    phone: &str,
    answer: &ConsentAnswer,
    now: Timestamp,
) -> QueryResult<()> {
    let Some((_, row)) = reachability::lock(conn, id).await? else { return Ok(()) };
    match answer {
        ConsentAnswer::Agreed(entry) => consent::record_by_staff(conn, &row, phone, entry).await,
        ConsentAnswer::Declined => {
            let has_texted = first_texted_at(conn, &row, Calls::Excluded).await?.is_some();
            let event = ConsentEvent::NumberEntered { choice: TextConsent::CheckboxDeclined, has_texted };
            consent::apply(conn, &row, event, phone, now).await.map(drop)
        }
    }
}

#[derive(PartialEq)]
pub(super) enum Calls {
    Included,
    Excluded,
}

/// When the chat's current number first texted it.
pub(super) async fn first_texted_at(
    conn: &mut Conn,
    row: &OfflineReplyRow,
    calls: Calls,
) -> QueryResult<Option<Timestamp>> {
    let is_text = messages::channel.eq(MessageChannel::Sms);
    messages::table
        .filter(messages::conversation_id.eq(row.conversation_id).and(messages::seq.gt(row.phone_since_seq)))
        .filter(messages::author.eq(Author::Visitor).and(is_by_phone()))
        .filter(is_text.or::<_, Bool>(calls == Calls::Included))
        .select(diesel::dsl::min(messages::created_at))
        .first(conn)
        .await
}

/// A text from before the number's owner left a consent checkbox empty doesn't count.
pub(crate) async fn has_texted_lately(
    conn: &mut Conn,
    phone: &str,
    default_country: Country,
    at: Timestamp,
) -> QueryResult<bool> {
    let earliest = at.minus(THREAD_TIMEOUT);
    let declined_at = last_declined_at(conn, phone, earliest, default_country).await?;
    let since = declined_at.map_or(earliest, |at| at.max(earliest));

    let texts = customer_contacts::table
        .inner_join(messages::table.on(messages::conversation_id.eq(customer_contacts::conversation_id)))
        .filter(customer_contacts::phone.eq(phone).and(messages::seq.gt(customer_contacts::phone_since_seq)))
        .filter(messages::author.eq(Author::Visitor).and(messages::channel.eq(MessageChannel::Sms)))
        .filter(messages::created_at.gt(since));
    diesel::select(diesel::dsl::exists(texts)).get_result(conn).await
}

/// When a consent checkbox was last left empty, in the number's own chats or one where it was entered `since` then.
async fn last_declined_at(
    conn: &mut Conn,
    phone: &str,
    since: Timestamp,
    default_country: Country,
) -> QueryResult<Option<Timestamp>> {
    let entered = customer_texts::chats_with_entered_number(conn, phone, since, default_country).await?;
    let entered: Vec<_> = entered.iter().map(|chat| chat.id).collect();
    let declined = customer_contacts::table
        .filter(customer_contacts::consent_sentence.eq(TextConsent::CheckboxDeclined))
        .select(diesel::dsl::max(customer_contacts::consent_at));

    // Joined by OR, these conditions make SQLite scan the table whenever `entered` is empty.
    let where_entered: Option<Timestamp> =
        declined.filter(customer_contacts::conversation_id.eq_any(entered)).first(conn).await?;
    let in_own_chats = declined.filter(customer_contacts::phone.eq(phone)).first(conn).await?;
    Ok(where_entered.max(in_own_chats))
}

/// Reformatting the same number doesn't count as replacing it.
fn replaces_phone(chat: &Conversation, change: &ContactChange) -> bool {
    let number = |typed: &Option<String>| extract_number(typed.as_deref()?, change.country);
    chat.phone.is_some()
        && change.phone.as_ref().is_some_and(|phone| phone.is_none() || number(phone) != number(&chat.phone))
}

fn replaces_email(chat: &Conversation, change: &ContactChange) -> bool {
    let address = |typed: &Option<String>| {
        typed.as_deref().map(|typed| normalize_email(typed).unwrap_or_else(|| typed.to_owned()))
    };
    chat.email.is_some() && change.email.as_ref().is_some_and(|email| address(email) != address(&chat.email))
}

/// The chat must be locked. A replaced number or address can no longer open the chat or text into it.
pub(crate) async fn apply_change(
    conn: &mut Conn,
    chat: &Conversation,
    row: &OfflineReplyRow,
    change: &ContactChange,
    kept_key: Option<TokenHash>,
    now: Timestamp,
) -> QueryResult<Conversation> {
    let replaces_number = replaces_phone(chat, change);
    let replaces_address = replaces_email(chat, change);
    let is_first_number = chat.phone.is_none() && matches!(change.phone, Some(Some(_)));
    let is_first_address = chat.email.is_none() && matches!(change.email, Some(Some(_)));

    let is_unseen = row.delivery_id.is_some()
        && row.planned_seq == chat.last_seq
        && chat.seen_by_visitor < row.planned_seq
        && chat.status != ConversationStatus::Closed;
    let sent_to = customer_links::last_sent_to(conn, chat.id).await?;
    let was_misdelivered = |bound: &Option<String>| {
        let may_have_gone_there = bound.is_some() && (sent_to.is_none() || sent_to == *bound);
        chat.has_undelivered_reply() || (is_unseen && may_have_gone_there)
    };
    if (replaces_number || is_first_number) && was_misdelivered(&row.phone) {
        undelivered::mark(conn, chat, row.planned_seq, DeliveryReason::WrongNumber, now).await?;
    } else if (replaces_address || is_first_address) && was_misdelivered(&row.email) {
        undelivered::mark(conn, chat, row.planned_seq, DeliveryReason::WrongAddress, now).await?;
    }

    if replaces_address {
        customer_links::revoke(conn, chat.id, row.phone.as_deref(), kept_key).await?;
        diesel::update(reachability::row(chat.id))
            .set(customer_contacts::email.eq(None::<&str>))
            .execute(conn)
            .await?;
    }

    if replaces_number {
        customer_links::revoke(conn, chat.id, row.email.as_deref(), kept_key).await?;
        let unbound = (
            customer_contacts::phone.eq(None::<&str>),
            customer_contacts::phone_since_seq.eq(chat.last_seq),
            customer_contacts::confirmed_at.eq(None::<Timestamp>),
            customer_contacts::delivery_id.eq(None::<DeliveryId>),
            customer_contacts::unasked_phone.eq(None::<&str>),
        );
        diesel::update(reachability::row(chat.id)).set(unbound).execute(conn).await?;
    }

    let ContactChange { name, phone, email, .. } = change.clone();
    diesel::update(conversations::table.find(chat.id))
        .set((
            name.map(|name| conversations::name.eq(name)),
            phone.map(|phone| conversations::phone.eq(phone)),
            email.map(|email| conversations::email.eq(email)),
            conversations::known_phone.eq(None::<&str>),
            conversations::known_email.eq(None::<&str>),
        ))
        .returning(Conversation::as_returning())
        .get_result(conn)
        .await
}

pub(crate) async fn decline_customer_link(
    conn: &mut Conn,
    link: TokenHash,
    opt_out: OptOutReason,
    now: Timestamp,
) -> QueryResult<Option<ConversationId>> {
    in_transaction!(conn, async |conn| {
        let Some((chat, row, phone)) = customer_links::lock_by_link(conn, link, now).await? else {
            return Ok(None);
        };

        suppressions::set(conn, &phone, Some(opt_out), now, now).await?;
        if opt_out == OptOutReason::WrongNumber {
            remove_wrong_address(conn, &chat, &row, &phone, now).await?;
        }
        Ok(Some(chat.id))
    })
    .await
}

/// Removes a number or email address whose owner says that the chat isn't theirs. The chat must be locked.
pub(super) async fn remove_wrong_address(
    conn: &mut Conn,
    chat: &Conversation,
    row: &OfflineReplyRow,
    address: &str,
    now: Timestamp,
) -> QueryResult<()> {
    let (removal, reason) = if row.email.as_deref() == Some(address) {
        (ContactChange { email: Some(None), ..ContactChange::default() }, DeliveryReason::WrongAddress)
    } else {
        (ContactChange { phone: Some(None), ..ContactChange::default() }, DeliveryReason::WrongNumber)
    };
    apply_change(conn, chat, row, &removal, None, now).await?;

    // The wrong person may have read the reply, so mark it unseen.
    let unseen = conversations::seen_by_visitor.eq(chat.seen_by_visitor.min(row.planned_seq - 1));
    diesel::update(conversations::table.find(chat.id)).set(unseen).execute(conn).await?;
    undelivered::mark(conn, chat, row.planned_seq, reason, now).await
}
