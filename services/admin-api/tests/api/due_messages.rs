//! Stands in for chat-api's check of waiting chats.

use std::sync::Mutex;
use std::time::Duration;

use deskbell_domain::phone::Country;
use deskbell_domain::{Clock as _, EventId};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::wait::DueNotice;
use deskbell_testkit::wait_until;

use crate::harness::TestApp;

impl TestApp {
    /// Returns the messages that staff would be notified about next.
    pub(crate) async fn due_messages(&self) -> Vec<String> {
        let bodies = Mutex::new(Vec::new());
        let record = |due: &DueNotice<'_>| {
            bodies.lock().unwrap().extend(due.quoted.iter().map(|message| message.body.clone()));
            OutboxEvent {
                id: EventId::mint(&*self.clock),
                name: "unassigned_chat".to_owned(),
                payload: Vec::new(),
            }
        };
        let check_at = Mutex::new(self.clock.now());
        // Retry, because a poll skips chats that the service has locked.
        wait_until("a wait is due", Duration::from_secs(15), async || {
            let at = *check_at.lock().unwrap();
            let checked = self.store.check_waits(at, at, 10, Country::US, &record).await.unwrap();
            *check_at.lock().unwrap() = checked.next_at.unwrap_or(at);
            let ids: Vec<_> = checked.events.iter().map(|event| event.id).collect();
            self.store.mark_published(&ids, at).await.unwrap();
            !ids.is_empty()
        })
        .await;
        bodies.into_inner().unwrap()
    }
}
