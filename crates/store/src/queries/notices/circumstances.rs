//! What has changed since a notice was planned, read in the transaction that claims it.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use deskbell_domain::delivery::{Delivery, DeliveryReason};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::recipients::{ChatSince, look_again};
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ConversationId, DeliveryId, EventId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::planning::Company;
use super::{Conn, mail};
use crate::model::claim::ClaimRequest;
use crate::model::delivery::delivery_columns;
use crate::schema::{conversations, deliveries};

/// Notices about events more recent than this are not checked again.
const FRESH: Duration = Duration::from_secs(5);
/// States of a notice that has reached or is expected to reach its recipient.
const UNDER_WAY: [&str; 7] = ["ready", "sending", "ambiguous", "accepted", "sent", "delivered", "simulated"];

/// Chat state is not read if all notices are fresh.
#[derive(Default)]
pub(crate) struct ConversationsNow {
    pub(crate) settings: NotificationSettings,
    pub(crate) people: Vec<Recipient>,
    settled: HashSet<ConversationId>,
    told_by_text: Vec<DeliveryId>,
    /// Answers that did not reach their customers and are still unhandled.
    unreached: Vec<(ConversationId, i64)>,
    /// Hand-overs that nobody has taken up.
    hand_overs: Vec<EventId>,
    /// The latest notice per chat and recipient. Urgent ones are kept apart, since only they ring at night.
    latest: HashMap<(ConversationId, RecipientId, bool), (Timestamp, DeliveryId)>,
}

impl ConversationsNow {
    pub(crate) async fn read(
        conn: &mut Conn,
        company: Company,
        due: &[Delivery],
        planned: &[Delivery],
        request: &ClaimRequest<'_>,
    ) -> QueryResult<Self> {
        let now = request.now;
        let Company { settings, people } = company;
        if due.iter().all(|delivery| is_fresh(delivery, now)) {
            return Ok(Self { settings, people, ..Self::default() });
        }
        let chats = due.iter().filter(|delivery| !is_fresh(delivery, now));
        let chats: HashSet<ConversationId> = chats.filter_map(|delivery| delivery.conversation_id).collect();
        let chats: Vec<ConversationId> = chats.into_iter().collect();
        Ok(Self {
            settings,
            people,
            settled: settled(conn, &chats).await?,
            unreached: unreached(conn, due).await?,
            hand_overs: hand_overs(conn, due).await?,
            latest: latest(conn, &chats, planned, request).await?,
            told_by_text: mail::told_by_text(conn, due).await?,
        })
    }

    /// Updates the notice to its recipient's current number or address. Returns when it may be sent.
    pub(crate) fn look_again(
        &self,
        delivery: &mut Delivery,
        now: Timestamp,
    ) -> Result<Timestamp, DeliveryReason> {
        let (false, Some(recipient)) = (is_fresh(delivery, now), delivery.recipient_id) else {
            return Ok(now);
        };
        let chat = delivery.conversation_id.map_or_else(
            || self.of_colleague(delivery),
            |chat| {
                let is_latest = |urgent| {
                    let latest = self.latest.get(&(chat, recipient, urgent));
                    latest.is_none_or(|latest| *latest <= place(delivery))
                };
                ChatSince {
                    is_settled: match delivery.kind {
                        NoticeKind::CustomerUnreached => {
                            !self.unreached.contains(&(chat, delivery.answer_seq()))
                        }
                        NoticeKind::HandedOver => !self.hand_overs.contains(&delivery.event_id),
                        _ => self.settled.contains(&chat),
                    },
                    is_overtaken: !is_latest(true) || (!delivery.kind.is_urgent() && !is_latest(false)),
                }
            },
        );
        let person = self.people.iter().find(|person| person.id == recipient);
        let for_mail = person.filter(|_| delivery.is_mail()).map(Recipient::for_mail);
        let notice = (delivery.kind, &delivery.facts);
        let (to, not_before) = look_again(notice, &self.settings, for_mail.as_ref().or(person), chat, now)?;
        if self.told_by_text.contains(&delivery.id) && to.is_mailed_only_without_text(delivery.kind) {
            return Err(DeliveryReason::TextArrived);
        }
        let address = if delivery.is_mail() {
            to.mailed_at().ok_or(DeliveryReason::MailOff)?
        } else {
            to.phone.as_e164()
        };
        address.clone_into(&mut delivery.phone);
        Ok(not_before)
    }

    /// A notice about an unreachable recipient is obsolete once they are reachable again.
    fn of_colleague(&self, delivery: &Delivery) -> ChatSince {
        let is_meant = |person: &&Recipient| Some(&person.name) == delivery.facts.customer_name.as_ref();
        let meant: Vec<_> = self.people.iter().filter(is_meant).collect();
        let is_reached = !meant.is_empty() && !meant.iter().any(|person| person.is_lost());
        ChatSince {
            is_overtaken: delivery.kind == NoticeKind::RecipientUnreachable && is_reached,
            ..ChatSince::default()
        }
    }
}

/// Sort key among a chat's notices. The id is not enough: it may have belonged to another chat's notice.
fn place(delivery: &Delivery) -> (Timestamp, DeliveryId) {
    (delivery.created_at, delivery.id)
}

/// Whether it was planned just now, to be sent at once.
fn is_fresh(delivery: &Delivery, now: Timestamp) -> bool {
    let happened_at = delivery.event_id.minted_at();
    delivery.due_at <= delivery.created_at
        && happened_at.is_some_and(|at| now.since(at.min(delivery.created_at)) < FRESH)
}

/// Chats whose wait is over. A chat missing from this database belongs to another system and counts as waiting.
pub(crate) async fn settled(
    conn: &mut Conn,
    chats: &[ConversationId],
) -> QueryResult<HashSet<ConversationId>> {
    let is_over = conversations::waiting_since.is_null().or(conversations::status.eq("closed"));
    let ids: Vec<ConversationId> = conversations::table
        .filter(conversations::id.eq_any(chats.to_vec()))
        .filter(is_over)
        .select(conversations::id)
        .load(conn)
        .await?;
    Ok(ids.into_iter().collect())
}

fn chats_of(kind: NoticeKind, due: &[Delivery]) -> Vec<ConversationId> {
    let of_kind = due.iter().filter(|delivery| delivery.kind == kind);
    of_kind.filter_map(|delivery| delivery.conversation_id).collect()
}

async fn hand_overs(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<EventId>> {
    let chats = chats_of(NoticeKind::HandedOver, due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }
    conversations::table
        .filter(conversations::id.eq_any(chats).and(conversations::hand_over_id.is_not_null()))
        .select(conversations::hand_over_id.assume_not_null())
        .load(conn)
        .await
}

async fn unreached(conn: &mut Conn, due: &[Delivery]) -> QueryResult<Vec<(ConversationId, i64)>> {
    let chats = chats_of(NoticeKind::CustomerUnreached, due);
    if chats.is_empty() {
        return Ok(Vec::new());
    }
    conversations::table
        .filter(conversations::id.eq_any(chats))
        .filter(conversations::unreached_seq.gt(conversations::seen_by_visitor))
        .select((conversations::id, conversations::unreached_seq))
        .load(conn)
        .await
}

/// Covers both stored and newly planned notices.
async fn latest(
    conn: &mut Conn,
    chats: &[ConversationId],
    planned: &[Delivery],
    request: &ClaimRequest<'_>,
) -> QueryResult<HashMap<(ConversationId, RecipientId, bool), (Timestamp, DeliveryId)>> {
    let now = request.now;
    // A sent notice is not waiting for its turn, even if a status lookup is still scheduled.
    let does_not_wait =
        deliveries::state.ne("ready").or(deliveries::next_at.is_null()).or(deliveries::next_at.le(now));
    let rows: Vec<Delivery> = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats.to_vec()))
        .filter(deliveries::state.eq_any(UNDER_WAY))
        .filter(deliveries::kind.eq_any(NoticeKind::ALL.map(NoticeKind::as_str)))
        .filter(does_not_wait)
        .select(delivery_columns())
        .load(conn)
        .await?;
    let planned = planned.iter().filter(|planned| planned.next_at.is_some_and(|at| at <= now));
    let mut latest = HashMap::new();
    for row in rows.iter().chain(planned).filter(|row| row.is_mail() == request.is_mail()) {
        let (NoticeKind::Chat(_), Some(chat), Some(recipient)) =
            (row.kind, row.conversation_id, row.recipient_id)
        else {
            continue;
        };
        let known = latest.entry((chat, recipient, row.kind.is_urgent())).or_insert(place(row));
        *known = place(row).max(*known);
    }
    Ok(latest)
}
