//! Envelopes from newer versions, and from third parties that omit optional fields.

use deskbell_events::v1::{ChatEvent, EmergencyShare, Envelope, Event, UrgentReason};
use deskbell_events::{DecodeError, EventName};
use prost::Message;
use uuid::Uuid;

use crate::samples;

/// A future envelope, with an extra field and an unknown event.
#[derive(Clone, PartialEq, Message)]
struct FutureEnvelope {
    #[prost(string, tag = "1")]
    event_id: String,
    #[prost(string, tag = "15")]
    added_to_the_envelope: String,
    #[prost(bytes = "vec", optional, tag = "16")]
    new_chat: Option<Vec<u8>>,
    #[prost(message, optional, tag = "999")]
    later_event: Option<FutureEvent>,
}

#[derive(Clone, PartialEq, Message)]
struct FutureEvent {
    #[prost(uint64, tag = "1")]
    number: u64,
}

fn future_envelope() -> FutureEnvelope {
    FutureEnvelope {
        event_id: samples::EVENT_ID.to_string(),
        added_to_the_envelope: "later".into(),
        ..FutureEnvelope::default()
    }
}

#[test]
fn unknown_fields_are_skipped() {
    let mut new_chat = ChatEvent { preview: "hello".into(), seq: 1, ..ChatEvent::default() }.encode_to_vec();
    new_chat.extend(
        FutureEnvelope { later_event: Some(FutureEvent { number: 5 }), ..FutureEnvelope::default() }
            .encode_to_vec(),
    );
    let bytes = FutureEnvelope { new_chat: Some(new_chat), ..future_envelope() }.encode_to_vec();

    let envelope = Envelope::decode(&bytes).unwrap();

    assert_eq!(envelope.id(), Some(samples::EVENT_ID));
    assert_eq!(envelope.name(), Some(EventName::NewChat));
    assert_eq!(envelope.event.unwrap().chat().unwrap().preview, "hello");
}

#[test]
fn added_chat_fields_have_stable_tags_and_are_optional() {
    let added =
        ChatEvent { network: 1, emergency_share: EmergencyShare::UsedUp.into(), ..ChatEvent::default() };
    assert_eq!(added.encode_to_vec(), [(12 << 3) | 1, 1, 0, 0, 0, 0, 0, 0, 0, 13 << 3, 2]);
    let decoded = ChatEvent::decode(&[][..]).unwrap();
    assert_eq!((decoded.network, decoded.emergency_share()), (0, EmergencyShare::Unspecified));
}

#[test]
fn unknown_event_error_includes_id() {
    let bytes =
        FutureEnvelope { later_event: Some(FutureEvent { number: 5 }), ..future_envelope() }.encode_to_vec();
    assert_eq!(Envelope::decode(&bytes), Err(DecodeError::UnknownEvent { event_id: samples::EVENT_ID }));
}

#[test]
fn unknown_enum_value_is_preserved() {
    let event = Event::UrgentChat(ChatEvent { urgent_reason: 77, ..ChatEvent::default() });
    let bytes = Envelope::new(Uuid::nil(), 0, event).encode_to_bytes();

    let Some(Event::UrgentChat(decoded)) = Envelope::decode(&bytes).unwrap().event else {
        panic!("expected an urgent chat event")
    };

    assert_eq!(decoded.urgent_reason, 77);
    assert_eq!(decoded.urgent_reason(), UrgentReason::Unspecified);
}

#[test]
fn unknown_json_fields_are_skipped() {
    let json = format!(
        r#"{{"eventId":"{}","addedLater":[1],"settingsChanged":{{"section":"x","addedLater":true}}}}"#,
        samples::EVENT_ID
    );
    let envelope: Envelope = serde_json::from_str(&json).unwrap();
    assert_eq!(envelope.name(), Some(EventName::SettingsChanged));
}

#[test]
fn timestamp_and_traceparent_are_optional() {
    let event =
        Envelope { occurred_at: None, traceparent: String::new(), ..samples::envelope(EventName::NewChat) };
    let decoded = Envelope::decode(&event.encode_to_bytes()).unwrap();
    assert_eq!(decoded.occurred_at_micros(), None);
}

#[test]
fn event_id_must_be_hyphenated_uuid() {
    for event_id in
        ["", "7", "not-a-uuid", "0198f3a000017000800000000000000g", "0198f3a0000170008000000000000001"]
    {
        let envelope = Envelope { event_id: event_id.into(), ..samples::envelope(EventName::NewChat) };
        let decoded = Envelope::decode(&envelope.encode_to_bytes());
        assert_eq!(decoded, Err(DecodeError::InvalidEventId), "{event_id}");
    }
}
