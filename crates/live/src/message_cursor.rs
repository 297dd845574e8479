//! Tracks which messages of a conversation a connection has been sent, so that it gets each once and in order.

use std::time::Duration;

use deskbell_domain::ConversationId;
use deskbell_store::model::conversation::MessagePage;
use deskbell_store::{Store, StoreError, StoreResult};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::timeout;

use crate::connection::{Connection, Disconnect};
use crate::mailbox::QueuedFrame;
use crate::rooms::Subscription;

/// Messages per read when a client catches up.
const PAGE_SIZE: u16 = 50;
/// The client is disconnected if a catch-up read takes longer.
const READ_TIMEOUT: Duration = Duration::from_secs(4);

pub struct MessageCursor {
    subscription: Subscription,
    sent_seq: i64,
    /// Lets this connection read text-only replies, which the room's shared frames leave out.
    pub proven_after: Option<i64>,
}

#[derive(Debug)]
pub enum Interrupted {
    Disconnect(Disconnect),
    Store(StoreError),
}

impl MessageCursor {
    /// `sent_seq` is the last message that the client already has.
    pub fn new(subscription: Subscription, sent_seq: i64) -> Self {
        Self { subscription, sent_seq, proven_after: None }
    }

    pub fn conversation_id(&self) -> ConversationId {
        self.subscription.conversation_id()
    }

    /// Sends a frame from the room, first filling any gap from the database.
    pub async fn deliver<I: AsyncRead + AsyncWrite + Unpin>(
        &mut self,
        queued: QueuedFrame,
        connection: &mut Connection<I>,
        store: &Store,
    ) -> Result<(), Interrupted> {
        let QueuedFrame { seq, frame, .. } = queued;
        let is_message = seq != 0;
        if !is_message {
            connection.send(frame);
            return Ok(());
        }

        // The room's shared frame leaves out text-only replies, so read this connection's own copy.
        if self.proven_after.is_some() {
            return self.send_up_to(seq, connection, store).await;
        }

        if seq <= self.sent_seq {
            return Ok(());
        }
        if seq > self.sent_seq + 1 {
            self.send_up_to(seq - 1, connection, store).await?;
        }

        // Filling the gap may have sent this message too.
        if seq == self.sent_seq + 1 {
            self.sent_seq = seq;
            connection.send(frame);
        }
        Ok(())
    }

    /// Sends the client's missing messages, as fast as it reads them, until it has `seq`. It may get later ones too.
    pub async fn send_up_to<I: AsyncRead + AsyncWrite + Unpin>(
        &mut self,
        seq: i64,
        connection: &mut Connection<I>,
        store: &Store,
    ) -> Result<(), Interrupted> {
        while self.sent_seq < seq {
            let mut page = self.next_page(store).await.map_err(Interrupted::Store)?;

            // The right to read text-only replies can be revoked, and the caller checked it only as of `seq`.
            let reads_text_only_replies = self.proven_after.is_some();
            if reads_text_only_replies {
                page.messages.retain(|message| message.seq <= seq);
            }
            page.messages.iter_mut().for_each(|message| message.reveal(self.proven_after));

            let Some(last) = page.messages.last() else { return Ok(()) };
            self.sent_seq = last.seq;

            for frame in page.messages.iter().filter_map(|message| self.subscription.encode(message)) {
                connection.send(frame);
            }
            connection.flush().await.map_err(Interrupted::Disconnect)?;
        }
        Ok(())
    }

    async fn next_page(&self, store: &Store) -> StoreResult<MessagePage> {
        let page = store.messages(self.conversation_id(), self.sent_seq, PAGE_SIZE);
        let timed_out = |_| StoreError::Unavailable(format!("timed out after {} s", READ_TIMEOUT.as_secs()));
        timeout(READ_TIMEOUT, page).await.map_err(timed_out)?
    }
}
