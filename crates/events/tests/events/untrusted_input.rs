//! Bytes from the broker are untrusted: decoding never panics and enforces the size limit.

use deskbell_events::v1::Envelope;
use deskbell_events::{DecodeError, EventName, MAX_ENVELOPE_BYTES};
use proptest::prelude::*;

use crate::samples;

#[test]
fn oversized_envelope_is_rejected() {
    let bytes = vec![0_u8; MAX_ENVELOPE_BYTES + 1];
    assert_eq!(Envelope::decode(&bytes), Err(DecodeError::TooLarge { bytes: MAX_ENVELOPE_BYTES + 1 }));
}

#[test]
fn envelope_at_size_limit_decodes() {
    let mut envelope = samples::envelope(EventName::SettingsChanged);
    let shortfall = MAX_ENVELOPE_BYTES - envelope.encode_to_bytes().len();
    envelope.traceparent.push_str(&"x".repeat(shortfall - 2));
    let bytes = envelope.encode_to_bytes();
    assert_eq!(bytes.len(), MAX_ENVELOPE_BYTES);
    assert_eq!(Envelope::decode(&bytes), Ok(envelope));
}

#[test]
fn empty_input_is_rejected() {
    assert_eq!(Envelope::decode(b""), Err(DecodeError::InvalidEventId));
}

#[test]
fn out_of_range_timestamp_is_none() {
    let mut envelope = samples::envelope(EventName::NewChat);
    envelope.occurred_at = Some(pbjson_types::Timestamp { seconds: i64::MAX, nanos: -1 });
    assert_eq!(envelope.occurred_at_micros(), None);
}

proptest! {
    #[test]
    fn random_bytes_never_panic(bytes in prop::collection::vec(any::<u8>(), 0..512)) {
        let _ = Envelope::decode(&bytes);
    }

    #[test]
    fn corrupted_envelope_never_panics(
        name in prop::sample::select(EventName::ALL.to_vec()),
        cut in any::<prop::sample::Index>(),
        at in any::<prop::sample::Index>(),
        value in any::<u8>(),
    ) {
        let mut bytes = samples::envelope(name).encode_to_bytes().to_vec();
        let position = at.index(bytes.len());
        bytes[position] = value;
        bytes.truncate(cut.index(bytes.len()) + 1);
        if let Ok(envelope) = Envelope::decode(&bytes) {
            prop_assert!(envelope.id().is_some() && envelope.name().is_some());
            let _ = envelope.occurred_at_micros();
        }
    }

    #[test]
    fn any_timestamp_round_trips(micros in any::<i64>()) {
        let event = samples::envelope(EventName::NewChat).event.unwrap();
        let envelope = Envelope::new(samples::EVENT_ID, micros, event);
        let read = Envelope::decode(&envelope.encode_to_bytes()).unwrap();
        prop_assert_eq!(read.occurred_at_micros(), Some(micros));
    }

    #[test]
    fn random_names_never_panic(name in ".*") {
        if let Ok(known) = name.parse::<EventName>() {
            prop_assert_eq!(known.as_str(), name);
        }
    }
}
