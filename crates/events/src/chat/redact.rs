//! Takes a removed message out of an event that hasn't been consumed yet.

use deskbell_domain::conversations::removal::Redactor;
use deskbell_domain::{Clock, EventId, Timestamp};

use crate::NewEvent;
use crate::v1::Envelope;

/// Copies an event that quotes a removed message, with a new ID and without the quotes. `None` for any other event.
pub fn redacted(clock: &dyn Clock, payload: &[u8], redactor: &Redactor) -> Option<NewEvent> {
    let envelope = Envelope::decode(payload).ok()?;
    let occurred_at = envelope.occurred_at_micros().map_or_else(|| clock.now(), Timestamp::from_micros);
    let mut event = envelope.event?;

    // The other events keep their IDs, which prevent duplicates. They quote at most a nameless customer's label.
    let chat = event.chat_mut()?;

    let mut quotes = vec![&mut chat.preview, &mut chat.excerpt, &mut chat.urgent_preview, &mut chat.opening];
    quotes.extend(chat.recap.iter_mut().map(|message| &mut message.excerpt));
    quotes.extend(chat.quotes.iter_mut().map(|quote| &mut quote.excerpt));
    if !redactor.redact_all(quotes) {
        return None;
    }

    Some(NewEvent::new(EventId::mint(clock), occurred_at, event).traced(envelope.traceparent))
}
