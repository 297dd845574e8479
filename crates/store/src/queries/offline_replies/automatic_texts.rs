//! Automatic texts: the receipt for a customer who started a chat by text or asked for texts during a call,
//! safety advice, the offer to make a chat urgent, the notice that a file was refused, and the confirmation of an opt-out.

use std::time::Duration;

use deskbell_domain::business::business_hours::is_open;
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::UploadState;
use deskbell_domain::conversations::recovery::Staleness;
use deskbell_domain::conversations::urgency::{hazard_language, is_hazard};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::template_facts::{NoticeFacts, ReplyFacts};
use deskbell_domain::notices::templates;
use deskbell_domain::offline_replies::{
    OPTED_OUT_PREFIX, SEND_DEADLINE, TextConsent, UNSUPPORTED_ATTACHMENT, is_opt_out_request,
};
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use serde_json::json;

use super::business::auto_reply_rules;
use super::conversations::{auto_replies, conversation, urgent_offer};
use super::notices::enqueue::planning_context;
use super::notices::{last_restore, staff_reachability};
use super::{Conn, reachability};
use crate::model::conversation::{Conversation, Message};
use crate::model::offline_reply::OfflineReplyRow;
use crate::run_query::RunQueryDsl;
use crate::schema::{customer_reach, deliveries};
use crate::sql::SqlJson;

/// No receipt is sent within this time of any other text, so that two auto-responders cannot loop.
const COOLDOWN: Duration = Duration::from_secs(86_400);
/// Per chat, within the cooldown.
const REFUSALS_MAX: usize = 3;
/// How many of the latest messages to check for refused files.
const MESSAGES_CHECKED: u16 = 20;

/// Has admin-api run [`plan`] for the chat, once it has a number.
pub(crate) async fn request(conn: &mut Conn, id: ConversationId) -> QueryResult<()> {
    diesel::update(reachability::row(id).filter(customer_reach::phone.is_not_null()))
        .set(customer_reach::has_new_text.eq(true))
        .execute(conn)
        .await
        .map(drop)
}

/// Called with the chat locked.
pub(crate) async fn plan(
    conn: &mut Conn,
    chat: &Conversation,
    row: &OfflineReplyRow,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    diesel::update(reachability::row(chat.id))
        .set(customer_reach::has_new_text.eq(false))
        .execute(conn)
        .await?;
    let now = clock.now();
    let latest = latest_texts(conn, chat).await?;
    let restored_at = last_restore::restored_at(conn, now).await?;
    let is_stale = |text: &Message| Staleness::of(text.received_at(), restored_at, text.created_at).is_some();
    if latest.last().is_some_and(is_stale) {
        return Ok(());
    }
    let is_waiting = chat.needs_reply_since().is_some()
        && row.check_at.is_none()
        && now.since(chat.last_message_at) < SEND_DEADLINE;
    let started_by_text = conversation::messages(conn, chat.id, 0, 1)
        .await?
        .messages
        .iter()
        .any(|first| first.channel().is_phone());
    let recent = deliveries::table
        .filter(deliveries::conversation_id.eq(chat.id))
        .filter(deliveries::kind.eq_any(NoticeKind::TO_CUSTOMERS))
        .filter(deliveries::created_at.gt(now.minus(COOLDOWN)));
    let recent: Vec<(Timestamp, SqlJson)> =
        recent.select((deliveries::created_at, deliveries::facts)).load(conn).await?;
    let sent_with = |flag: &str| -> Vec<Timestamp> {
        recent.iter().filter(|(_, facts)| facts.0["answer"][flag] == true).map(|(at, _)| *at).collect()
    };
    let (rules, _) = auto_reply_rules::auto_reply_rules(conn, default_country).await?;
    let business = &rules.settings.business_name;
    let locale = chat.locale.as_deref().unwrap_or("en");
    let visitor_texts = auto_replies::recent_visitor_messages(conn, chat, true, now).await?;
    let is_advised = !sent_with("is_safety_advice").is_empty();
    let hazard = visitor_texts.iter().find(|text| !is_advised && is_hazard(text));
    let language = hazard.and_then(|text| hazard_language(text, locale)).unwrap_or(locale);
    let advice = hazard
        .and_then(|text| rules.safety_advice(std::slice::from_ref(text), Some(language), None, now))
        .map(|advice| templates::safety_text(business, language, &advice.text));
    let is_closed = !is_open(rules.settings.opening_hours.as_ref(), now);
    let is_offer_due = is_waiting && urgent_offer::is_text_due(conn, chat, &rules.settings, now).await?;
    let offers_urgent = is_offer_due && staff_reachability::can_notify(conn).await?;
    let emergency_phone =
        rules.site.emergency_phone.as_deref().filter(|_| is_closed || (is_offer_due && !offers_urgent));
    let is_urgent_offer = offers_urgent || (is_offer_due && emergency_phone.is_some());
    let mut texts = Vec::new();
    if let Some(at) = unconfirmed_opt_out(latest.iter().filter(|text| !is_stale(text)), &recent, now) {
        let facts = ReplyFacts { opted_out_at: Some(at), ..ReplyFacts::default() };
        texts.push((templates::opt_out_confirmation(business, locale), facts));
    }
    texts.extend(advice.map(|text| (text, ReplyFacts { is_safety_advice: true, ..ReplyFacts::default() })));
    if !chat.is_blocked && has_unreported_refusal(&latest, &sent_with("is_file_refusal"), now) {
        let facts = ReplyFacts { is_file_refusal: true, ..ReplyFacts::default() };
        texts.push((templates::file_refusal(business, locale, emergency_phone), facts));
    }
    let expects_text = started_by_text || row.consent() == Some(TextConsent::CallKey);
    let facts = ReplyFacts { is_urgent_offer, ..ReplyFacts::default() };
    if texts.is_empty() && is_waiting && expects_text && recent.is_empty() && rules.settings.acknowledge_texts
    {
        texts.push((templates::receipt(business, locale, emergency_phone, offers_urgent), facts));
    } else if is_urgent_offer {
        texts.push((templates::urgent_offer(business, locale, emergency_phone, offers_urgent), facts));
    }
    if texts.is_empty() { Ok(()) } else { enqueue(conn, chat, row, texts, clock, default_country).await }
}

/// When the customer opted out in their own words. Twilio confirms its keywords itself.
fn unconfirmed_opt_out<'a>(
    texts: impl Iterator<Item = &'a Message>,
    sent: &[(Timestamp, SqlJson)],
    now: Timestamp,
) -> Option<Timestamp> {
    let (text, words) =
        texts.filter_map(|text| Some((text, text.body.strip_prefix(OPTED_OUT_PREFIX)?))).last()?;
    let at = text.received_at();
    let is_confirmed = sent.iter().any(|(_, facts)| facts.0["answer"]["opted_out_at"] == json!(at));
    (!is_confirmed && now.since(at) < COOLDOWN && is_opt_out_request(words)).then_some(at)
}

/// The customer's latest texts and calls, oldest first.
async fn latest_texts(conn: &mut Conn, chat: &Conversation) -> QueryResult<Vec<Message>> {
    let after_seq = (chat.last_seq - i64::from(MESSAGES_CHECKED)).max(0);
    let mut latest = conversation::messages(conn, chat.id, after_seq, MESSAGES_CHECKED).await?.messages;
    latest.retain(|message| message.author == Author::Visitor && message.channel().is_phone());
    Ok(latest)
}

/// Whether the customer recently texted a file that was refused, and hasn't been told since.
fn has_unreported_refusal(texts: &[Message], reported_at: &[Timestamp], now: Timestamp) -> bool {
    let since = reported_at.iter().copied().fold(now.minus(SEND_DEADLINE), Ord::max);
    reported_at.len() < REFUSALS_MAX
        && texts.iter().filter(|text| text.created_at > since).any(|text| {
            text.body.ends_with(UNSUPPORTED_ATTACHMENT)
                || text.files.iter().any(|file| file.content == UploadState::Rejected)
        })
}

async fn enqueue(
    conn: &mut Conn,
    chat: &Conversation,
    row: &OfflineReplyRow,
    texts: Vec<(String, ReplyFacts)>,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    let setup = planning_context(conn, default_country).await?;
    if !setup.rules().texts_enabled() {
        return Ok(());
    }
    for (preview, reply) in texts {
        let to = match reply.opted_out_at {
            // Whether it may still be sent is checked when it's claimed.
            Some(_) => setup.rules().destination(row.phone.as_deref(), None, &[]),
            None => {
                reachability::destination(conn, &setup, row.phone.as_deref(), None, row.consent()).await?
            }
        };
        let reply = ReplyFacts { is_confirmed: row.confirmed_at.is_some(), answers_a_text: true, ..reply };
        let facts = NoticeFacts { preview, answer: Some(reply), ..NoticeFacts::default() };
        reachability::enqueue_delivery(conn, chat, NoticeKind::CustomerReceipt, facts, to, &setup, clock)
            .await?;
    }
    Ok(())
}
