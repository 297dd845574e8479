//! Tells a recipient what happened to the answer they sent by SMS.

use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::recipients::Notice;
use deskbell_events::v1::AnswerReceipt;

use super::{BadField, Notification, kept};

pub(super) fn notification(receipt: &AnswerReceipt) -> Result<Notification, BadField> {
    let recipient_id = receipt.recipient_id.parse().map_err(|_| BadField("recipient_id"))?;
    let conversation_id = match receipt.conversation_id.as_str() {
        "" => None,
        id => Some(id.parse().map_err(|_| BadField("conversation_id"))?),
    };
    Ok(Notification {
        notice: Notice { kind: NoticeKind::AnswerReceipt, in_place_of: None, only: Some(recipient_id) },
        conversation_id,
        facts: NoticeFacts {
            preview: kept(&receipt.receipt),
            is_in_thread: receipt.in_thread,
            ..NoticeFacts::default()
        },
    })
}
