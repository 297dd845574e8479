//! MMS attachments. They're fetched and attached separately, so a download never delays the message text.

use std::time::Duration;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::{ConversationId, FileId, ManualClock, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, attach_all, new_row};
use crate::model::conversation::Message;
use crate::model::file::{FileMetadata, MmsFile};
use crate::model::staff_text::InboundSms;
use crate::run_query::RunQueryDsl;
use crate::schema::{customer_contacts, files, messages};

/// How long files are kept before they're attached to a chat.
const UNATTACHED_TTL: Duration = Duration::from_secs(48 * 3_600);

/// For MMS, the attachment ID is also the storage key.
pub(crate) fn attachments_for(sms: &InboundSms<'_>) -> Attachments {
    Attachments::for_mms(sms.media, &ManualClock::new(sms.received_at))
}

pub(crate) async fn insert_pending(
    conn: &mut Conn,
    sms: &InboundSms<'_>,
    attachments: &Attachments,
) -> QueryResult<()> {
    for (position, file) in (0..).zip(attachments.iter()) {
        let row = (
            new_row(file.id, position, file.kind),
            files::keep_until.eq(sms.processed_at.plus(UNATTACHED_TTL)),
            files::sms_sid.eq(sms.sid),
            files::fetch_at.eq(sms.received_at),
        );
        diesel::insert_into(files::table).values(row).execute(conn).await?;
    }
    Ok(())
}

pub(crate) fn keys(attachments: &Attachments) -> Vec<FileId> {
    attachments.iter().map(|file| file.id).collect()
}

/// Attaches the files to the message created from their MMS.
pub(crate) async fn attach(conn: &mut Conn, message: &Message, now: Timestamp) -> QueryResult<()> {
    if !message.files.is_empty() {
        attach_all(conn, keys(&message.files), message.conversation_id, message.seq, now).await?;
    }
    Ok(())
}

pub(crate) async fn mms_due(conn: &mut Conn, now: Timestamp, limit: i64) -> QueryResult<Vec<String>> {
    let due = files::table.filter(files::fetch_at.le(now)).order(files::fetch_at).limit(limit);
    let mut sids: Vec<String> = due.select(files::sms_sid.assume_not_null()).load(conn).await?;
    sids.dedup();
    Ok(sids)
}

pub(crate) async fn lease_mms(
    conn: &mut Conn,
    sid: &str,
    now: Timestamp,
    until: Timestamp,
) -> QueryResult<Vec<MmsFile>> {
    let mut leased: Vec<MmsFile> =
        diesel::update(files::table.filter(files::fetch_at.le(now)).filter(files::sms_sid.eq(sid)))
            .set(files::fetch_at.eq(until))
            .returning((files::key, files::position, files::media_type.is_not_null()))
            .get_results(conn)
            .await?;
    leased.sort_by_key(|file| file.position);
    Ok(leased)
}

pub(crate) async fn schedule_mms_fetch(conn: &mut Conn, sid: &str, at: Timestamp) -> QueryResult<usize> {
    let rows = files::table.filter(files::fetch_at.is_not_null()).filter(files::sms_sid.eq(sid));
    diesel::update(rows).set(files::fetch_at.eq(at)).execute(conn).await
}

pub(crate) async fn finish_mms(conn: &mut Conn, sid: &str, now: Timestamp) -> QueryResult<usize> {
    let rows = || files::table.filter(files::fetch_at.is_not_null()).filter(files::sms_sid.eq(sid));
    let done = files::fetch_at.eq(None::<Timestamp>);
    let missing = diesel::update(rows().filter(files::media_type.is_null()));
    missing.set((done, files::refused_at.eq(now))).execute(conn).await?;
    diesel::update(rows()).set((done, files::sms_sid.eq(None::<String>))).execute(conn).await
}

pub(crate) async fn next_missed_mms(conn: &mut Conn) -> QueryResult<Option<(FileId, ConversationId, i64)>> {
    files::table
        .filter(files::sms_sid.is_not_null().and(files::fetch_at.is_null()))
        .filter(files::conversation_id.is_not_null())
        .order(files::key)
        .select((files::key, files::conversation_id.assume_not_null(), files::seq.assume_not_null()))
        .first(conn)
        .await
        .optional()
}

pub(crate) async fn settle_missed_mms(conn: &mut Conn, id: ConversationId, seq: i64) -> QueryResult<usize> {
    // Has the automatic texts planned again, which tells a customer about their file.
    let is_from_customer = messages::table.find((id, seq)).filter(messages::author.eq(Author::Visitor));
    diesel::update(customer_contacts::table.find(id).filter(diesel::dsl::exists(is_from_customer)))
        .set(customer_contacts::has_new_text.eq(true))
        .execute(conn)
        .await?;
    let message_files = files::table.filter(files::conversation_id.eq(id).and(files::seq.eq(seq)));
    diesel::update(message_files.filter(files::fetch_at.is_null()))
        .set(files::sms_sid.eq(None::<String>))
        .execute(conn)
        .await
}

pub(crate) async fn record_mms_fetched(
    conn: &mut Conn,
    key: FileId,
    facts: &FileMetadata,
) -> QueryResult<Option<(Option<ConversationId>, Option<i64>)>> {
    let update = diesel::update(files::table.find(key)).set(facts);
    update.returning((files::conversation_id, files::seq)).get_result(conn).await.optional()
}
