//! Automatic texts: the receipt for a customer who started a chat by text, and safety advice.

use std::time::Duration;

use deskbell_domain::Clock;
use deskbell_domain::company::opening_hours::is_open;
use deskbell_domain::conversations::urgency::hazard_language;
use deskbell_domain::notices::facts::{AnswerFacts, NoticeFacts};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::wording;
use deskbell_domain::phone::Country;
use deskbell_domain::reaching::TRIED_FOR;
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::company::auto_rules;
use super::conversations::{auto_answers, conversation};
use super::{Conn, reach};
use crate::model::conversation::Conversation;
use crate::model::reach::ReachRow;
use crate::schema::{customer_reach, deliveries};
use crate::sql::SqlJson;

/// No receipt is sent within this time of any other text, so that two auto-responders cannot loop.
const PAUSE: Duration = Duration::from_secs(86_400);

/// Called with the chat locked, after a text has arrived in it.
pub(crate) async fn plan(
    conn: &mut Conn,
    chat: &Conversation,
    row: &ReachRow,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    diesel::update(reach::row(chat.id)).set(customer_reach::has_new_text.eq(false)).execute(conn).await?;
    let now = clock.now();
    let waits = chat.needs_answer_since().is_some()
        && row.look_at.is_none()
        && now.since(chat.last_message_at) < TRIED_FOR;
    let began_by_text = conversation::messages(conn, chat.id, 0, 1)
        .await?
        .messages
        .iter()
        .any(|first| first.by_text.is_some());
    let lately = deliveries::table
        .filter(deliveries::conversation_id.eq(chat.id))
        .filter(deliveries::kind.eq_any(NoticeKind::TO_CUSTOMERS.map(NoticeKind::as_str)))
        .filter(deliveries::created_at.gt(now.minus(PAUSE)));
    let lately: Vec<SqlJson> = lately.select(deliveries::facts).load(conn).await?;
    let (rules, _) = auto_rules::read(conn, default_country).await?;
    let (business, locale) = (&rules.settings.business_name, chat.locale.as_deref().unwrap_or("en"));
    let said = auto_answers::just_said(conn, chat, true, now).await?;
    let language = said.iter().find_map(|text| hazard_language(text, locale)).unwrap_or(locale);
    let advice = rules
        .safety_advice(&said, Some(language), None, now)
        .map(|advice| wording::safety_text(business, language, &advice.text))
        .filter(|_| lately.iter().all(|facts| facts.0["answer"]["is_safety_advice"] != true));
    let is_safety_advice = advice.is_some();
    let is_acknowledged = waits && began_by_text && lately.is_empty() && rules.settings.acknowledge_texts;
    if advice.is_none() && !is_acknowledged {
        return Ok(());
    }

    let setup = reach::setup(conn, default_country).await?;
    if !setup.rules().is_on() {
        return Ok(());
    }
    let to = reach::destination(conn, &setup, row.phone.as_deref(), None).await?;
    let is_closed = !is_open(setup.settings.opening_hours.as_ref(), now);
    let emergency_phone = rules.site.emergency_phone.as_deref().filter(|_| is_closed);
    let facts = NoticeFacts {
        preview: advice.unwrap_or_else(|| wording::receipt(business, locale, emergency_phone)),
        answer: Some(AnswerFacts {
            is_confirmed: true,
            answers_a_text: true,
            is_safety_advice,
            ..AnswerFacts::default()
        }),
        ..NoticeFacts::default()
    };
    reach::deliver(conn, chat, (NoticeKind::CustomerReceipt, facts), to, &setup, clock).await.map(drop)
}
