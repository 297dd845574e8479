//! Stands in for chat-api's check of waiting chats.

use std::sync::Mutex;
use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_domain::phone::Country;
use deskbell_events::v1::Envelope;
use deskbell_testkit::wait_until;

use crate::harness::TestApp;

impl TestApp {
    /// Returns the messages that staff would be notified about next.
    pub(crate) async fn due_messages(&self) -> Vec<String> {
        let previews = Mutex::new(Vec::new());
        let check_at = Mutex::new(self.clock.now());
        // Retry, because a poll skips chats that the service has locked.
        wait_until("a wait is due", Duration::from_secs(15), async || {
            let at = *check_at.lock().unwrap();
            let checked = self.store.check_waits(at, at, 10, Country::US, &*self.clock).await.unwrap();
            *check_at.lock().unwrap() = checked.next_at.unwrap_or(at);

            for event in &checked.events {
                self.store.mark_published(&[event.id], at).await.unwrap();
                let event = Envelope::decode(&event.payload).unwrap().event.unwrap();
                previews.lock().unwrap().push(event.chat().unwrap().preview.clone());
            }
            !checked.events.is_empty()
        })
        .await;
        previews.into_inner().unwrap()
    }
}
