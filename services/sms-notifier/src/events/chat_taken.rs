//! Tells an alerted recipient that somebody else has taken or closed the urgent conversation.

use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::recipients::Notice;
use deskbell_events::v1::ChatTaken;

use super::{BadField, Notification, kept};

pub(super) fn notification(taken: &ChatTaken) -> Result<Notification, BadField> {
    let conversation_id = taken.conversation_id.parse().map_err(|_| BadField("conversation_id"))?;
    let recipient_id = taken.recipient_id.parse().map_err(|_| BadField("recipient_id"))?;
    let customer_name = kept(&taken.customer_name);
    Ok(Notification {
        notice: Notice { kind: NoticeKind::ChatTaken, in_place_of: None, only: Some(recipient_id) },
        conversation_id: Some(conversation_id),
        facts: NoticeFacts {
            customer_name: (!customer_name.is_empty()).then_some(customer_name),
            preview: format!(
                "{} {}",
                kept(&taken.taken_by),
                if taken.closed { "closed it" } else { "has it" }
            ),
            ..NoticeFacts::default()
        },
    })
}
