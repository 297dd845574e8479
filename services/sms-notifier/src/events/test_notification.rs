//! An admin's test notice, to one recipient or all, regardless of the kinds they subscribe to.

use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::recipients::Notice;
use deskbell_events::v1::TestNotification;

use super::{BadField, Notification};

pub(super) fn notification(test: &TestNotification) -> Result<Notification, BadField> {
    let only = match test.recipient_id.as_str() {
        "" => None,
        id => Some(id.parse().map_err(|_| BadField("recipient_id"))?),
    };
    Ok(Notification {
        notice: Notice { kind: NoticeKind::Test, in_place_of: None, only },
        conversation_id: None,
        facts: NoticeFacts {
            preview: "It works. Customers' chats will reach you like this.".to_owned(),
            ..NoticeFacts::default()
        },
    })
}
