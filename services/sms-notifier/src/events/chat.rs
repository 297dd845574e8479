//! Events about a conversation. Here they differ only in the kind of notice.

use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::{NoticeKind, NoticeType};
use deskbell_domain::notices::network::{EmergencyShare, NetworkHash};
use deskbell_domain::notices::recipients::Notice;
use deskbell_events::v1;
use deskbell_events::v1::{ChatEvent, Event, UrgentReason};

use super::{BadField, Notification, kept};

pub(super) fn notification(event: &Event) -> Result<Notification, BadField> {
    let chat = event.chat().ok_or(BadField("kind"))?;
    let conversation_id = chat.conversation_id.parse().map_err(|_| BadField("conversation_id"))?;
    let kind: NoticeType = event.name().as_str().parse().map_err(|_| BadField("name"))?;
    let only = match chat.only_recipient_id.as_str() {
        "" => None,
        id => Some(id.parse().map_err(|_| BadField("only_recipient_id"))?),
    };
    let in_place_of = (kind == NoticeType::UrgentChat).then(|| ordinary_type(chat));
    let customer_name = kept(&chat.customer_name);
    Ok(Notification {
        notice: Notice { kind: NoticeKind::Chat(kind), in_place_of, only },
        conversation_id: Some(conversation_id),
        facts: NoticeFacts {
            is_in_thread: false,
            answer: None,
            business_name: String::new(),
            customer_name: (!customer_name.is_empty()).then_some(customer_name),
            preview: kept(&chat.preview),
            waiting_s: chat.waiting_seconds,
            is_only_marked: chat.urgent_reason() == UrgentReason::Visitor,
            is_in_conversation: only.is_some(),
            network: (chat.network != 0).then(|| NetworkHash::from_number(chat.network)),
            emergency_share: match chat.emergency_share() {
                v1::EmergencyShare::Unspecified => EmergencyShare::Untouched,
                v1::EmergencyShare::Begun => EmergencyShare::Begun,
                v1::EmergencyShare::UsedUp => EmergencyShare::UsedUp,
            },
        },
    })
}

/// What an urgent notice would be if the chat were not urgent.
const fn ordinary_type(chat: &ChatEvent) -> NoticeType {
    match (chat.seq, chat.repeat) {
        (1, 0) => NoticeType::NewChat,
        (_, 0) => NoticeType::CustomerReply,
        _ => NoticeType::UnassignedChat,
    }
}
