use std::time::Duration;

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Author;
use deskbell_live::hint::ConversationActivity;
use deskbell_live::{CloseCode, Disconnect, Interrupted, MessageCursor, QueuedFrame, hint};
use deskbell_store::model::conversation::Assignee;
use tokio::time::Instant;

use super::Session;
use crate::conversations::cancel_fallback_texts::on_view;
use crate::live::frame_encoder::seen_frame;

const FOLLOWED_MAX: usize = 20;
/// Minimum time between typing hints, per conversation.
const TYPING_INTERVAL: Duration = Duration::from_secs(3);

pub(super) struct FollowedConversation {
    cursor: MessageCursor,
    typed_at: Option<Instant>,
}

impl Session {
    /// Frames still queued when the panel unfollowed are dropped.
    pub(super) async fn deliver_from(
        &mut self,
        id: ConversationId,
        update: QueuedFrame,
    ) -> Result<(), Disconnect> {
        let Some(followed) = self.followed.get_mut(&id) else { return Ok(()) };
        let store = &self.context.state.store;
        let sent = followed.cursor.deliver(update, &mut self.connection, store).await;
        self.check_sent(id, sent)
    }

    /// Also sends the messages after `after_seq`.
    pub(super) async fn follow(&mut self, id: ConversationId, after_seq: i64) -> Result<(), Disconnect> {
        if after_seq < 0 {
            self.send_error("invalid_frame", "after_seq must be 0 or greater", Some(id));
            return Ok(());
        }

        // Following again restarts from `after_seq`.
        self.followed.remove(&id);
        if self.followed.len() == FOLLOWED_MAX {
            self.send_error("too_many_followed", "a connection can follow up to 20 chats", Some(id));
            return Ok(());
        }

        // Subscribe before reading, so that anything committed after the read reaches the mailbox.
        let live = &self.context.state.live;
        let subscription = live.rooms.subscribe(id, self.connection.guard().mailbox());
        let view = match self.context.state.store.live_views(&[id]).await {
            Ok(mut views) => views.pop(),
            Err(error) => {
                self.send_problem(&error.into(), id);
                return Err(Disconnect::Close(CloseCode::TRY_LATER));
            }
        };
        let Some(view) = view else {
            self.send_error("conversation_not_found", "chat not found", Some(id));
            return Ok(());
        };
        let (view, _state) = subscription.settle(view);

        // A panel ahead of the database means that a backup was restored: resend everything.
        let sent_seq = if after_seq <= view.last_seq { after_seq } else { 0 };
        let mut cursor = MessageCursor::new(subscription, sent_seq);
        let store = &self.context.state.store;
        let sent = cursor.send_up_to(view.last_seq, &mut self.connection, store).await;
        self.followed.insert(id, FollowedConversation { cursor, typed_at: None });
        self.check_sent(id, sent)?;

        self.connection.send(seen_frame(id, Author::Visitor, view.seen_by_visitor));
        self.connection.send(seen_frame(id, Author::Agent, view.seen_by_agent));
        Ok(())
    }

    fn check_sent(&mut self, id: ConversationId, sent: Result<(), Interrupted>) -> Result<(), Disconnect> {
        match sent {
            Ok(()) => Ok(()),
            Err(Interrupted::Disconnect(end)) => Err(end),
            Err(Interrupted::Store(error)) => {
                self.send_problem(&error.into(), id);
                Err(Disconnect::Close(CloseCode::TRY_LATER))
            }
        }
    }

    pub(super) fn forward_typing(&mut self, id: ConversationId) {
        let Some(followed) = self.followed.get_mut(&id) else { return self.reject_unfollowed(id) };
        let now = Instant::now();
        if followed.typed_at.is_none_or(|before| now - before >= TYPING_INTERVAL) {
            followed.typed_at = Some(now);
            let typing =
                ConversationActivity::Typing { author: Author::Agent, agent: Some(self.context.user.id) };
            hint::publish_activity(&self.context.state.bus, id, typing);
        }
    }

    pub(super) async fn record_seen(&mut self, id: ConversationId, seq: i64) {
        if !self.followed.contains_key(&id) {
            return self.reject_unfollowed(id);
        }

        let state = &self.context.state;
        on_view(state, id, Assignee::User(self.context.user.id), seq).await;
        if !state.live.rooms.is_new_read_receipt(id, Author::Agent, seq) {
            return;
        }

        match state.store.mark_seen(id, Author::Agent, seq).await {
            // This process receives the hint too, and forwards it to its other panels.
            Ok(_) => hint::publish_activity(
                &state.bus,
                id,
                ConversationActivity::Seen { author: Author::Agent, seq },
            ),
            Err(error) => self.send_problem(&error.into(), id),
        }
    }

    fn reject_unfollowed(&mut self, id: ConversationId) {
        self.send_error("not_followed", "follow the chat first", Some(id));
    }
}
