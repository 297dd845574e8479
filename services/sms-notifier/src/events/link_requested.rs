//! Another link to a chat, for the one recipient who asked for it.

use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::recipients::Notice;
use deskbell_events::v1::LinkRequested;

use super::{BadField, Notification, kept};

pub(super) fn notification(request: &LinkRequested) -> Result<Notification, BadField> {
    let conversation_id = request.conversation_id.parse().map_err(|_| BadField("conversation_id"))?;
    let recipient_id = request.recipient_id.parse().map_err(|_| BadField("recipient_id"))?;
    let customer_name = kept(&request.customer_name);
    Ok(Notification {
        notice: Notice { kind: NoticeKind::NewLink, in_place_of: None, only: Some(recipient_id) },
        conversation_id: Some(conversation_id),
        facts: NoticeFacts {
            customer_name: (!customer_name.is_empty()).then_some(customer_name),
            ..NoticeFacts::default()
        },
    })
}
