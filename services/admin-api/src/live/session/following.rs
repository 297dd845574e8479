use std::time::Duration;

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Author;
use deskbell_live::hint::ConversationActivity;
use deskbell_live::{CloseCode, End, Interrupted, Mail, Transcript, hint};
use deskbell_store::model::conversation::Assignee;
use tokio::time::Instant;

use super::{Session, store_problem};
use crate::conversations::take_back_texts::after_look;
use crate::live::encoder::seen_frame;

const FOLLOWED_MAX: usize = 20;
/// Minimum time between typing hints, per conversation.
const TYPING_GAP: Duration = Duration::from_secs(3);

pub(super) struct Followed {
    transcript: Transcript,
    typed_at: Option<Instant>,
}

impl Session {
    /// Frames still queued when the panel unfollowed are dropped.
    pub(super) async fn deliver_from(&mut self, id: ConversationId, mail: Mail) -> Result<(), End> {
        let Some(followed) = self.followed.get_mut(&id) else { return Ok(()) };
        let store = &self.visit.state.store;
        let sent = followed.transcript.deliver(mail, &mut self.connection, store).await;
        self.sent(id, sent)
    }

    /// Also sends the messages after `after_seq`.
    pub(super) async fn follow(&mut self, id: ConversationId, after_seq: i64) -> Result<(), End> {
        if after_seq < 0 {
            self.refuse("invalid_frame", "after_seq must be 0 or greater", Some(id));
            return Ok(());
        }
        // Following again restarts from `after_seq`.
        self.followed.remove(&id);
        if self.followed.len() == FOLLOWED_MAX {
            self.refuse("too_many_followed", "a connection can follow up to 20 chats", Some(id));
            return Ok(());
        }
        // Subscribe before reading, so that anything committed after the read reaches the mailbox.
        let live = &self.visit.state.live;
        let subscription = live.rooms.subscribe(id, self.connection.guard().mailbox());
        let view = match self.visit.state.store.live_views(&[id]).await {
            Ok(mut views) => views.pop(),
            Err(error) => {
                self.report(&store_problem(error), id);
                return Err(End::Close(CloseCode::TRY_LATER));
            }
        };
        let Some(view) = view else {
            self.refuse("conversation_not_found", "chat not found", Some(id));
            return Ok(());
        };
        let (view, _state) = subscription.settle(view);
        // A panel ahead of the database means that a backup was restored: resend everything.
        let sent_seq = if after_seq <= view.last_seq { after_seq } else { 0 };
        let mut transcript = Transcript::new(subscription, sent_seq);
        let store = &self.visit.state.store;
        let sent = transcript.send_up_to(view.last_seq, &mut self.connection, store).await;
        self.followed.insert(id, Followed { transcript, typed_at: None });
        self.sent(id, sent)?;
        self.connection.send(seen_frame(id, Author::Visitor, view.seen_by_visitor));
        self.connection.send(seen_frame(id, Author::Agent, view.seen_by_agent));
        Ok(())
    }

    fn sent(&mut self, id: ConversationId, sent: Result<(), Interrupted>) -> Result<(), End> {
        match sent {
            Ok(()) => Ok(()),
            Err(Interrupted::End(end)) => Err(end),
            Err(Interrupted::Store(error)) => {
                self.report(&store_problem(error), id);
                Err(End::Close(CloseCode::TRY_LATER))
            }
        }
    }

    pub(super) fn pass_on_typing(&mut self, id: ConversationId) {
        let Some(followed) = self.followed.get_mut(&id) else { return self.refuse_unfollowed(id) };
        let now = Instant::now();
        if followed.typed_at.is_none_or(|before| now - before >= TYPING_GAP) {
            followed.typed_at = Some(now);
            let typing =
                ConversationActivity::Typing { author: Author::Agent, agent: Some(self.visit.user.id) };
            hint::publish_activity(&self.visit.state.bus, id, typing);
        }
    }

    pub(super) async fn note_seen(&mut self, id: ConversationId, seq: i64) {
        if !self.followed.contains_key(&id) {
            return self.refuse_unfollowed(id);
        }
        let state = &self.visit.state;
        after_look(state, id, Assignee::User(self.visit.user.id), seq).await;
        if !state.live.rooms.is_new_seen(id, Author::Agent, seq) {
            return;
        }
        match state.store.mark_seen(id, Author::Agent, seq).await {
            // This process receives the hint too, and forwards it to its other panels.
            Ok(_) => hint::publish_activity(
                &state.bus,
                id,
                ConversationActivity::Seen { author: Author::Agent, seq },
            ),
            Err(error) => self.report(&store_problem(error), id),
        }
    }

    fn refuse_unfollowed(&mut self, id: ConversationId) {
        self.refuse("not_followed", "follow the chat first", Some(id));
    }
}
