//! Hands a conversation to a colleague, in one transaction with their notice.

use deskbell_domain::delivery::{Delivery, NewDelivery};
use deskbell_domain::notices::hand_over;
use deskbell_domain::notices::kind::NoticeKind;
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
use crate::model::reach::TextingSetup;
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
        let setup = reach::setup(conn, default_country).await?;
        tell(conn, &chat, given, event_id, &setup, clock).await?;
        conversation::find(conn, id).await
    })
    .await
}

/// Plans text and mail. They are dropped when they are due unless the chat still has this `hand_over_id`.
async fn tell(
    conn: &mut Conn,
    chat: &Conversation,
    given: HandOver<'_>,
    event_id: EventId,
    setup: &TextingSetup,
    clock: &dyn Clock,
) -> QueryResult<()> {
    let is_meant = |person: &&Recipient| match given.to {
        Assignee::User(user) => person.user_id == Some(user),
        Assignee::Recipient(id) => person.id == id,
    };
    let Some(person) = setup.recipients.iter().find(is_meant) else { return Ok(()) };
    let first = conversation::messages(conn, chat.id, 0, 1).await?.messages.pop();
    let first_words = first.as_ref().map_or("", |first| &first.body);
    let now = clock.now();
    let notice = |person: &Recipient| {
        let due_at = hand_over::due_at(person, given.is_at_desk, &setup.settings, now);
        NewDelivery {
            id: DeliveryId::mint(clock),
            event_id,
            conversation_id: Some(chat.id),
            recipient: Some(person.into()),
            provider: setup.provider(),
            kind: NoticeKind::HandedOver,
            facts: hand_over::facts(given.by.1, chat.name.as_deref(), first_words, &setup.settings),
            suppressed: due_at.err(),
            due_at: due_at.unwrap_or(now),
        }
    };
    let for_mail = setup.mail.is_some().then(|| person.for_mail());
    let mail = for_mail.and_then(|person| notice(&person).into_mail(&person));
    let notices = std::iter::once(notice(person)).chain(mail);
    let notices: Vec<_> = notices.map(|notice| Delivery::planned(notice, now)).collect();
    events::insert_deliveries(conn, &notices).await
}
