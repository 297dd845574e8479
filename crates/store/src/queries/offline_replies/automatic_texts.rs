//! Automatic texts: the receipt for a customer who started a chat by text or asked for texts during a call,
//! and safety advice.

use std::time::Duration;

use deskbell_domain::Clock;
use deskbell_domain::business::business_hours::is_open;
use deskbell_domain::conversations::urgency::hazard_language;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::template_facts::{NoticeFacts, ReplyFacts};
use deskbell_domain::notices::templates;
use deskbell_domain::offline_replies::{SEND_DEADLINE, TextConsent};
use deskbell_domain::phone::Country;
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::business::auto_reply_rules;
use super::conversations::{auto_replies, conversation};
use super::notices::enqueue::planning_context;
use super::{Conn, reachability};
use crate::model::conversation::Conversation;
use crate::model::offline_reply::OfflineReplyRow;
use crate::schema::{customer_reach, deliveries};
use crate::sql::SqlJson;

/// No receipt is sent within this time of any other text, so that two auto-responders cannot loop.
const COOLDOWN: Duration = Duration::from_secs(86_400);

/// Called with the chat locked, after a text has arrived in it.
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
    let is_waiting = chat.needs_reply_since().is_some()
        && row.look_at.is_none()
        && now.since(chat.last_message_at) < SEND_DEADLINE;
    let started_by_text = conversation::messages(conn, chat.id, 0, 1)
        .await?
        .messages
        .iter()
        .any(|first| first.by_text.is_some());
    let recent = deliveries::table
        .filter(deliveries::conversation_id.eq(chat.id))
        .filter(deliveries::kind.eq_any(NoticeKind::TO_CUSTOMERS.map(NoticeKind::as_str)))
        .filter(deliveries::created_at.gt(now.minus(COOLDOWN)));
    let recent: Vec<SqlJson> = recent.select(deliveries::facts).load(conn).await?;
    let (rules, _) = auto_reply_rules::auto_reply_rules(conn, default_country).await?;
    let (business, locale) = (&rules.settings.business_name, chat.locale.as_deref().unwrap_or("en"));
    let visitor_texts = auto_replies::recent_visitor_messages(conn, chat, true, now).await?;
    let language = visitor_texts.iter().find_map(|text| hazard_language(text, locale)).unwrap_or(locale);
    let advice = rules
        .safety_advice(&visitor_texts, Some(language), None, now)
        .map(|advice| templates::safety_text(business, language, &advice.text))
        .filter(|_| recent.iter().all(|facts| facts.0["answer"]["is_safety_advice"] != true));
    let is_safety_advice = advice.is_some();
    let expects_text = started_by_text || row.consent() == Some(TextConsent::CallKey);
    let should_acknowledge =
        is_waiting && expects_text && recent.is_empty() && rules.settings.acknowledge_texts;
    if advice.is_none() && !should_acknowledge {
        return Ok(());
    }

    let setup = planning_context(conn, default_country).await?;
    if !setup.rules().texts_enabled() {
        return Ok(());
    }
    let to = reachability::destination(conn, &setup, row.phone.as_deref(), None, row.consent()).await?;
    let is_closed = !is_open(setup.settings.opening_hours.as_ref(), now);
    let emergency_phone = rules.site.emergency_phone.as_deref().filter(|_| is_closed);
    let facts = NoticeFacts {
        preview: advice.unwrap_or_else(|| templates::receipt(business, locale, emergency_phone)),
        answer: Some(ReplyFacts {
            is_confirmed: row.confirmed_at.is_some(),
            answers_a_text: true,
            is_safety_advice,
            ..ReplyFacts::default()
        }),
        ..NoticeFacts::default()
    };
    reachability::enqueue_delivery(conn, chat, (NoticeKind::CustomerReceipt, facts), to, &setup, clock)
        .await
        .map(drop)
}
