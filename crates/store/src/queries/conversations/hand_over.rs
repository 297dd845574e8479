//! Assigns a conversation to a teammate and queues their notification in one transaction.

use deskbell_domain::delivery::{Delivery, NewDelivery};
use deskbell_domain::notices::hand_over::Occasion;
use deskbell_domain::notices::ways::by_all_ways;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, DeliveryId, EventId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::reaching::reach;
use super::{Conn, audit, change, conversation, events};
use crate::model::admin::AuditEntry;
use crate::model::conversation::{Assignee, Changed, Conversation, ConversationChange, HandOver};
use crate::schema::conversations;

pub(crate) async fn hand_over(
    conn: &mut Conn,
    id: ConversationId,
    given: HandOver<'_>,
    entry: &AuditEntry,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        if change::is_with(conn, id, given.to).await? {
            return conversation::find(conn, id).await;
        }
        let changed = change::change(conn, id, ConversationChange::Assign(given.to), entry.at).await?;
        let Changed::Done(chat) = changed else { return Ok(None) };
        let event_id = EventId::mint(clock);
        diesel::update(conversations::table.find(id))
            .set((conversations::hand_over_id.eq(event_id), conversations::handed_over_by.eq(given.by.0)))
            .execute(conn)
            .await?;
        audit::write_audit(conn, entry).await?;
        let occasion = Occasion::HandOver { giver: given.by.1 };
        let told = Told { to: given.to, is_at_desk: given.is_at_desk, occasion, event_id };
        tell(conn, &chat, told, clock, default_country).await?;
        conversation::find(conn, id).await
    })
    .await
}

#[derive(Clone, Copy)]
pub(super) struct Told<'a> {
    pub(super) to: Assignee,
    pub(super) is_at_desk: bool,
    pub(super) occasion: Occasion<'a>,
    /// The notices are only sent if the assignment or follow-up still has this ID when they're due.
    pub(super) event_id: EventId,
}

/// Plans the notices for one person.
pub(super) async fn tell(
    conn: &mut Conn,
    chat: &Conversation,
    Told { to, is_at_desk, occasion, event_id }: Told<'_>,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    let setup = reach::setup(conn, default_country).await?;
    let is_meant = |person: &&Recipient| match to {
        Assignee::User(user) => person.user_id == Some(user),
        Assignee::Recipient(id) => person.id == id,
    };
    let Some(person) = setup.recipients.iter().find(is_meant) else { return Ok(()) };
    let first = conversation::topic(conn, chat).await?;
    let first_words = &first.map(|first| first.marked()).unwrap_or_default();
    let now = clock.now();
    let notice = |person: &Recipient| {
        let due_at = occasion.due_at(person, is_at_desk, &setup.settings, now);
        NewDelivery {
            id: DeliveryId::mint(clock),
            event_id,
            conversation_id: Some(chat.id),
            recipient: Some(person.into()),
            provider: setup.provider(),
            kind: occasion.kind(),
            facts: occasion.facts(chat.name.as_deref(), first_words, &setup.settings),
            suppressed: due_at.err(),
            due_at: due_at.unwrap_or(now),
            text_after_s: 0,
        }
    };
    let texts = |people: &[Recipient]| people.iter().map(notice).collect();
    let notices = by_all_ways(std::slice::from_ref(person), setup.mail.is_some(), &texts);
    let notices: Vec<_> = notices.into_iter().map(|notice| Delivery::planned(notice, now)).collect();
    events::insert_deliveries(conn, &notices).await
}
