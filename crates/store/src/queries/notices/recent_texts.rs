//! Recent notices per phone, used to bundle a flood of chats into a few texts.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::time::Duration;

use deskbell_domain::delivery::{AttemptOutcome, Delivery};
use deskbell_domain::notices::bundling::{FloodLane, FloodMark, FloodRules, WINDOW};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ConversationId, DeliveryId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::texts::{Bundle, shares};
use super::{Conn, PipelinedConn};
use crate::model::claim::ClaimRequest;
use crate::model::delivery::delivery_columns;
use crate::schema::{attempts, deliveries};

/// Recent notices read per phone: enough to detect a flood.
const LOOK_BACK_MAX: usize = 100;

/// Nothing is read if none of the due notices can be held back.
pub(crate) struct RecentTexts {
    rules: FloodRules,
    /// Recent notices, whether sent or held back.
    came: HashMap<Place, BTreeMap<DeliveryId, FloodMark>>,
    /// When a phone last got a held-back text, keyed by urgency.
    shared_at: HashMap<(RecipientId, bool), Timestamp>,
    /// When a recipient was last notified of a chat, keyed by urgency. Read only if a reminder is due.
    told: Told,
}

/// The unit of rate limiting: one lane on one phone.
type Place = (RecipientId, FloodLane);

/// States in which the last text is assumed not to have arrived.
const DID_NOT_ARRIVE: [&str; 4] = ["ready", "failed", "undelivered", "unknown"];

type Told = HashMap<(RecipientId, ConversationId, bool), Timestamp>;

impl RecentTexts {
    pub(crate) async fn read(
        conn: &mut Conn,
        due: &[Delivery],
        request: &ClaimRequest<'_>,
    ) -> QueryResult<Self> {
        let ClaimRequest { flood: rules, providers, now, .. } = *request;
        let mut recent =
            Self { rules, came: HashMap::new(), shared_at: HashMap::new(), told: HashMap::new() };
        let bounded = due.iter().filter(|delivery| FloodLane::of(delivery.kind).is_some());
        let mut people: Vec<RecipientId> = bounded.filter_map(|delivery| delivery.recipient_id).collect();
        people.sort_unstable();
        people.dedup();
        if rules.texts_max == 0 || people.is_empty() {
            return Ok(recent);
        }
        let (came, texts) =
            run_all!(conn, came(conn, &people, providers, now), texts(conn, &people, providers, now))?;
        for delivery in &came {
            recent.count(delivery);
        }
        let mut told_at = HashMap::new();
        for (delivery, at) in texts.iter().filter(|(delivery, _)| FloodLane::of(delivery.kind).is_some()) {
            let is_urgent = delivery.kind.is_urgent();
            if let Some(recipient) = delivery.recipient_id.filter(|_| shares(delivery)) {
                recent.shared_at.insert((recipient, is_urgent), *at);
            }
            if !DID_NOT_ARRIVE.contains(&delivery.state.as_str()) {
                told_at.insert(delivery.id, (is_urgent, *at));
            }
        }
        if due.iter().any(|delivery| delivery.facts.is_overdue()) {
            recent.told = told(conn, &told_at).await?;
        }
        Ok(recent)
    }

    /// Until when a reminder waits because its recipient was just notified of the chat, for example in a bundle.
    pub(crate) fn reminder_waits_until(
        &self,
        delivery: &Delivery,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> Option<Timestamp> {
        let facts = &delivery.facts;
        let may_wait = delivery.attempts == 0 && facts.is_overdue();
        let (recipient, chat) = (delivery.recipient_id?, delivery.conversation_id.filter(|_| may_wait)?);
        // Texts before this time were about an earlier wait.
        let waits_since = delivery.created_at.minus(Duration::from_secs(facts.waiting_s));
        let is_urgent = delivery.kind.is_urgent();
        let told_at =
            *self.told.get(&(recipient, chat, is_urgent)).filter(|told_at| **told_at >= waits_since)?;
        settings.reminder_waits_until(told_at, is_urgent, now)
    }

    /// Until when a text is held back for bundling; `None` unless all its notices have to wait. Also counts the
    /// text for later calls.
    pub(crate) fn held_until(&mut self, text: &Bundle, now: Timestamp) -> Option<Timestamp> {
        let own: HashSet<DeliveryId> = text.deliveries().map(|delivery| delivery.id).collect();
        let waits = text.deliveries().map(|delivery| self.waits_until(delivery, &own, now));
        let until = waits.min().flatten();
        text.deliveries().for_each(|delivery| self.count(delivery));
        until
    }

    /// Like `held_until`, for one notice. Retries never wait.
    fn waits_until(
        &self,
        delivery: &Delivery,
        own: &HashSet<DeliveryId>,
        now: Timestamp,
    ) -> Option<Timestamp> {
        let mark = FloodMark::of(delivery.kind, &delivery.facts).filter(|_| delivery.attempts == 0)?;
        let recipient = delivery.recipient_id?;
        let came = self.came.get(&(recipient, mark.lane())).into_iter().flatten();
        let earlier = came.filter(|(id, _)| !own.contains(*id)).map(|(_, mark)| mark);
        let shared_at = self.shared_at.get(&(recipient, delivery.kind.is_urgent())).copied();
        self.rules.held_until(&mark, earlier, (shared_at, shares(delivery)), now)
    }

    fn count(&mut self, delivery: &Delivery) {
        let mark = FloodMark::of(delivery.kind, &delivery.facts);
        if let (Some(recipient), Some(mark)) = (delivery.recipient_id, mark) {
            self.came.entry((recipient, mark.lane())).or_default().insert(delivery.id, mark);
        }
    }
}

/// The latest rate-limited notices to these recipients, except those still awaiting their first claim.
async fn came(
    conn: &mut impl PipelinedConn,
    people: &[RecipientId],
    providers: &[&str],
    now: Timestamp,
) -> QueryResult<Vec<Delivery>> {
    let in_floods = NoticeKind::ALL.into_iter().filter(|kind| FloodLane::of(*kind).is_some());
    let most = i64::try_from(people.len() * LOOK_BACK_MAX).unwrap_or(i64::MAX);
    deliveries::table
        .filter(deliveries::recipient_id.eq_any(people.to_vec()))
        .filter(deliveries::provider.eq_any(providers))
        .filter(deliveries::id.gt(DeliveryId::lowest_at(now.minus(WINDOW))))
        .filter(deliveries::kind.eq_any(in_floods.map(NoticeKind::as_str)))
        .filter(deliveries::state.ne("ready").or(deliveries::reason.is_not_null()))
        .order(deliveries::id.desc())
        .limit(most)
        .select(delivery_columns())
        .load(conn)
        .await
}

/// The latest texts to these recipients with their start times, oldest first.
async fn texts(
    conn: &mut impl PipelinedConn,
    people: &[RecipientId],
    providers: &[&str],
    now: Timestamp,
) -> QueryResult<Vec<(Delivery, Timestamp)>> {
    let unsent =
        AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free()).map(AttemptOutcome::as_str);
    attempts::table
        .inner_join(deliveries::table)
        .filter(attempts::started_at.gt(now.minus(WINDOW)))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(unsent)))
        .filter(deliveries::recipient_id.eq_any(people.to_vec()))
        .filter(deliveries::provider.eq_any(providers))
        .filter(deliveries::kind.eq_any(NoticeKind::ALL.map(NoticeKind::as_str)))
        .order(attempts::started_at)
        .select((delivery_columns(), attempts::started_at))
        .load(conn)
        .await
}

/// Delivery id, `told_with`, recipient and conversation.
type ToldRow = (DeliveryId, Option<DeliveryId>, Option<RecipientId>, Option<ConversationId>);

/// When these texts notified each recipient of each chat, bundled notices included.
async fn told(conn: &mut Conn, texts: &HashMap<DeliveryId, (bool, Timestamp)>) -> QueryResult<Told> {
    let ids: Vec<DeliveryId> = texts.keys().copied().collect();
    let rows: Vec<ToldRow> = deliveries::table
        .filter(deliveries::id.eq_any(ids.clone()).or(deliveries::told_with.eq_any(ids)))
        .select((
            deliveries::id,
            deliveries::told_with,
            deliveries::recipient_id,
            deliveries::conversation_id,
        ))
        .load(conn)
        .await?;
    let mut told = HashMap::new();
    for (id, told_with, recipient, chat) in rows {
        let at = texts.get(&told_with.unwrap_or(id));
        if let (Some((is_urgent, at)), Some(recipient), Some(chat)) = (at, recipient, chat) {
            let latest = told.entry((recipient, chat, *is_urgent)).or_insert(*at);
            *latest = (*latest).max(*at);
        }
    }
    Ok(told)
}
