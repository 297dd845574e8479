//! Plans the deliveries for offline replies.

use super::{Destination, OfflineReplyPolicy, UndeliveredReply};
use crate::conversations::Via;
use crate::delivery::{Delivery, DeliveryReason, EMAIL, NewDelivery};
use crate::ids::{ConversationId, EventId};
use crate::notice_facts::NoticeFacts;
use crate::notice_kinds::NoticeKind;
use crate::notices::channel_plan::plan_all_channels;
use crate::notices::planner::{ChatNotice, Planner};

/// The `recipient_role` of a delivery to a customer.
const CUSTOMER_ROLE: &str = "customer";

impl Planner<'_> {
    /// Notifies staff that a reply didn't reach the customer.
    pub fn undelivered_reply(
        &self,
        chat: ConversationId,
        reply: &UndeliveredReply<'_>,
        policy: OfflineReplyPolicy<'_>,
    ) -> Vec<NewDelivery> {
        let event_id = EventId::mint(self.clock);
        plan_all_channels(self.recipients, self.has_email, &|recipients| {
            let (facts, targets) = reply.notices(&OfflineReplyPolicy { recipients, ..policy }, self.now);
            let notice = ChatNotice { event_id, chat, kind: NoticeKind::ReplyUndelivered, facts: &facts };
            let text = |(to, due_at)| self.text_to(to, notice, Ok(due_at));
            targets.into_iter().map(text).collect()
        })
    }

    /// Without a destination, the delivery is suppressed, so it's logged and followed up like a failed text.
    pub fn for_customer(
        &self,
        chat: ConversationId,
        name: Option<&str>,
        kind: NoticeKind,
        facts: NoticeFacts,
        to: Result<Destination, DeliveryReason>,
    ) -> Delivery {
        let is_email = to.as_ref().is_ok_and(|to| to.via == Via::Mail);
        let planned = NewDelivery {
            conversation_id: Some(chat),
            provider: if is_email { EMAIL } else { self.sms_provider },
            suppressed: to.as_ref().err().copied(),
            ..self.text(kind, facts)
        };

        Delivery {
            recipient_name: name.unwrap_or("Customer").to_owned(),
            recipient_role: CUSTOMER_ROLE.to_owned(),
            phone: to.map_or_default(|to| to.address),
            ..Delivery::planned(planned, self.now)
        }
    }
}
