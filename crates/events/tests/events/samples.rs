//! One sample of every event, with every field set.

use deskbell_events::EventName;
use deskbell_events::v1::{
    AnswerReceipt, ChatEvent, ChatTaken, Envelope, Event, LinkRequested, SettingsChanged, TestNotification,
    UrgentReason,
};
use uuid::Uuid;

pub const EVENT_ID: Uuid = Uuid::from_u128(0x0198_f3a0_0001_7000_8000_0000_0000_0001);
pub const OCCURRED_AT_MICROS: i64 = 1_767_225_600_123_456;

const CONVERSATION_ID: &str = "0198f3a0-0002-7000-8000-000000000002";
const MESSAGE_ID: &str = "0198f3a0-0003-7000-8000-000000000003";
const TRACEPARENT: &str = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

pub fn envelope(name: EventName) -> Envelope {
    Envelope::new(EVENT_ID, OCCURRED_AT_MICROS, event(name)).with_traceparent(TRACEPARENT)
}

fn event(name: EventName) -> Event {
    let chat = ChatEvent {
        conversation_id: CONVERSATION_ID.into(),
        message_id: MESSAGE_ID.into(),
        seq: 7,
        customer_name: "Zoë Müller".into(),
        preview: "The boiler is leaking 💧 please call".into(),
        locale: "de-AT".into(),
        page_url: "https://example.test/boilers?from=ad".into(),
        ..ChatEvent::default()
    };
    match name {
        EventName::NewChat => Event::NewChat(chat),
        EventName::UrgentChat => {
            Event::UrgentChat(ChatEvent { urgent_reason: UrgentReason::Word.into(), ..chat })
        }
        EventName::OfflineHours => Event::OfflineHours(chat),
        EventName::CustomerReply => Event::CustomerReply(ChatEvent {
            only_recipient_id: "0198f3a0-0004-7000-8000-000000000004".into(),
            ..chat
        }),
        EventName::UnassignedChat => {
            Event::UnassignedChat(ChatEvent { waiting_seconds: 900, repeat: 2, ..chat })
        }
        EventName::TestNotification => Event::TestNotification(TestNotification {
            recipient_id: "0198f3a0-0004-7000-8000-000000000004".into(),
            requested_by: "0198f3a0-0005-7000-8000-000000000005".into(),
            test_id: "0198f3a0-0006-7000-8000-000000000006".into(),
        }),
        EventName::SettingsChanged => {
            Event::SettingsChanged(SettingsChanged { section: "notifications".into() })
        }
        EventName::LinkRequested => Event::LinkRequested(LinkRequested {
            opening: String::new(),
            conversation_id: CONVERSATION_ID.into(),
            recipient_id: "0198f3a0-0004-7000-8000-000000000004".into(),
            customer_name: "Zoë Müller".into(),
        }),
        EventName::ChatTaken => Event::ChatTaken(ChatTaken {
            opening: String::new(),
            not_urgent: false,
            conversation_id: CONVERSATION_ID.into(),
            recipient_id: "0198f3a0-0004-7000-8000-000000000004".into(),
            customer_name: "Zoë Müller".into(),
            taken_by: "Sam".into(),
            closed: false,
            done: false,
            reply: String::new(),
            reply_not_sent: false,
        }),
        EventName::AnswerReceipt => Event::AnswerReceipt(AnswerReceipt {
            conversation_id: CONVERSATION_ID.into(),
            recipient_id: "0198f3a0-0004-7000-8000-000000000004".into(),
            receipt: "sent to Zoë Müller".into(),
            in_thread: false,
        }),
    }
}
