//! Groups chats by customer, matching on email address, phone number, or verified customer ID.

use std::collections::HashMap;

use crate::sql::{Bool, Nullable};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::visitor_name::sms_sender_name;
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;

use super::{Conn, Db, PipelinedConn, chat_extras};
use crate::model::conversation::{Contact, Conversation};
use crate::model::message::is_by_phone;
use crate::run_query::RunQueryDsl;
use crate::schema::conversations::{self, dsl};
use crate::schema::{conversation_extras, customer_contacts, messages};

/// Whether a chat's current number has texted or called in it, or was texted first by staff.
macro_rules! has_used_number {
    () => {
        diesel::dsl::exists(
            messages::table
                .filter(messages::conversation_id.eq(customer_contacts::conversation_id))
                .filter(messages::seq.gt(customer_contacts::phone_since_seq))
                .filter(is_by_phone().or(messages::seq.eq(1).and(messages::author.eq(Author::Agent)))),
        )
    };
}

/// The latest other conversations with the same address, number or ID.
///
/// Anyone can type someone else's address or number, so those never join different customer IDs. A logged-in customer
/// isn't matched by details that another ID also uses, and a guest who matches several IDs is matched with guests only.
pub(crate) async fn related_conversations(
    conn: &mut Conn,
    contact: &Contact,
    limit: i64,
) -> QueryResult<Vec<Conversation>> {
    let mut email = contact.email.as_deref();
    let mut phone = contact.phone.as_deref();
    let chat = conversation_extras::conversation_id;
    let mut account_chats = Vec::<ConversationId>::new();
    let mut query = conversations::table.select(Conversation::as_select()).into_boxed();

    if let Some(id) = chat_extras::find(conn, contact.conversation_id).await?.customer_id {
        let is_shared = |ids: Vec<String>| ids.iter().any(|other| *other != id);
        if is_shared(customer_ids(conn, email, None).await?) {
            email = None;
        }
        if is_shared(customer_ids(conn, None, phone).await?) {
            phone = None;
        }

        let same = conversation_extras::table.filter(conversation_extras::customer_id.eq(id));
        account_chats = same.select(chat).order(chat.desc()).limit(limit + 1).load(conn).await?;
    } else if customer_ids(conn, email, phone).await?.len() > 1 {
        let logged_in = conversation_extras::table.filter(conversation_extras::customer_id.is_not_null());
        query = query.filter(dsl::id.ne_all(logged_in.select(chat)));
    }

    let mut is_related = has_contact(email, phone);
    // An empty list would keep SQLite from using the indexes.
    if !account_chats.is_empty() {
        is_related = Box::new(is_related.or(dsl::id.eq_any(account_chats)));
    }

    query
        .filter(dsl::id.ne(contact.conversation_id))
        .filter(is_related)
        .order(dsl::last_message_at.desc())
        .limit(limit)
        .load(conn)
        .await
}

/// The name in the latest chat that this E.164 number has used or that staff texted it from, or else a
/// placeholder. A chat where it was only typed doesn't count, since that may have been anyone.
pub(crate) async fn name_for_number(conn: &mut Conn, phone: &str) -> QueryResult<String> {
    let placeholder = sms_sender_name(phone);
    let name = customer_contacts::table
        .inner_join(conversations::table.on(dsl::id.eq(customer_contacts::conversation_id)))
        .filter(customer_contacts::phone.eq(phone).and(has_used_number!()))
        .filter(dsl::is_blocked.eq(false).and(dsl::name.ne(placeholder.clone())))
        .order(dsl::last_message_at.desc())
        .select(dsl::name.assume_not_null());
    Ok(name.first(conn).await.optional()?.unwrap_or(placeholder))
}

/// The E.164 number of each of these chats, if it was used and not only typed.
pub(crate) async fn used_numbers(
    conn: &mut impl PipelinedConn,
    ids: &[ConversationId],
) -> QueryResult<HashMap<ConversationId, String>> {
    let rows: Vec<(ConversationId, String)> = customer_contacts::table
        .filter(customer_contacts::conversation_id.eq_any(ids.to_vec()))
        .filter(customer_contacts::phone.is_not_null().and(has_used_number!()))
        .select((customer_contacts::conversation_id, customer_contacts::phone.assume_not_null()))
        .load(conn)
        .await?;
    Ok(rows.into_iter().collect())
}

/// Repeats the conditions of the two partial indexes.
fn has_contact<'a>(
    email: Option<&'a str>,
    phone: Option<&'a str>,
) -> Box<dyn BoxableExpression<conversations::table, Db, SqlType = Nullable<Bool>> + 'a> {
    let by_email = dsl::known_email.eq(email).and(sql::<Bool>("known_email <> ''"));
    let by_phone = dsl::known_phone.eq(phone).and(sql::<Bool>("known_phone <> ''"));
    Box::new(by_email.or(by_phone))
}

/// Up to two of the customer IDs that have used this address or number.
async fn customer_ids(conn: &mut Conn, email: Option<&str>, phone: Option<&str>) -> QueryResult<Vec<String>> {
    let chats = conversations::table.into_boxed().filter(has_contact(email, phone));
    conversation_extras::table
        .filter(conversation_extras::conversation_id.eq_any(chats.select(dsl::id)))
        .filter(conversation_extras::customer_id.is_not_null())
        .select(conversation_extras::customer_id.assume_not_null())
        .distinct()
        .limit(2)
        .load(conn)
        .await
}

/// Contacts, as typed, that have not been normalized yet.
pub(crate) async fn unindexed_customers(conn: &mut Conn, limit: i64) -> QueryResult<Vec<Contact>> {
    let by_email = dsl::email.is_not_null().and(dsl::known_email.is_null());
    let by_phone = dsl::phone.is_not_null().and(dsl::known_phone.is_null());
    let unknown: Vec<(ConversationId, Option<String>, Option<String>)> = conversations::table
        .filter(by_email.or(by_phone))
        .select((dsl::id, dsl::email, dsl::phone))
        .limit(limit)
        .load(conn)
        .await?;
    let contact = |(id, email, phone): (ConversationId, _, _)| Contact { conversation_id: id, email, phone };
    Ok(unknown.into_iter().map(contact).collect())
}

/// Stores normalized contacts. An unusable value is stored as an empty string.
pub(crate) async fn index_customers(conn: &mut Conn, contacts: &[Contact]) -> QueryResult<()> {
    // In ID order, the lock order for conversations.
    let mut contacts: Vec<_> = contacts.iter().collect();
    contacts.sort_by_key(|contact| contact.conversation_id);
    in_transaction!(conn, async |conn| {
        for Contact { conversation_id, email, phone } in contacts {
            let normalized = (
                dsl::known_email.eq(email.as_deref().unwrap_or_default()),
                dsl::known_phone.eq(phone.as_deref().unwrap_or_default()),
            );
            let row = conversations::table.filter(dsl::id.eq(*conversation_id));
            diesel::update(row).set(normalized).execute(conn).await?;
        }
        Ok(())
    })
    .await
}

/// Numbers without a country code must be normalized again when the business's country changes.
pub(crate) async fn reset_national_numbers(conn: &mut Conn) -> QueryResult<usize> {
    diesel::update(conversations::table.filter(dsl::phone.not_like("%+%")))
        .set(dsl::known_phone.eq(None::<String>))
        .execute(conn)
        .await
}
