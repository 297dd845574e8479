//! The panels connected to this process.

use std::collections::{BTreeMap, HashSet};
use std::sync::{Arc, Mutex, MutexGuard};

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ConversationId, UserId};
use deskbell_live::hint::PresentUser;
use deskbell_live::{CloseCode, Frame, Mailbox, QueuedFrame};
use tokio::sync::Notify;

use super::frames::{PresentAgent, ServerFrame};
use crate::principal::CurrentUser;

#[derive(Default)]
pub(crate) struct Panels {
    inner: Mutex<Inner>,
    changed: Notify,
}

#[derive(Default)]
struct Inner {
    next_key: u64,
    /// In the order in which they were opened.
    open: BTreeMap<u64, Panel>,
    /// The last presence frame sent.
    presence: Option<Frame>,
    /// Users in that frame who are not away.
    available: Vec<UserId>,
}

struct Panel {
    mailbox: Arc<Mailbox>,
    user_id: UserId,
    session: TokenHash,
    looking_at: Option<ConversationId>,
}

/// Unregisters the panel when dropped.
pub(crate) struct PanelGuard {
    panels: Arc<Panels>,
    key: u64,
}

impl Panels {
    pub(crate) fn open(self: &Arc<Self>, mailbox: &Arc<Mailbox>, user: &CurrentUser) -> PanelGuard {
        let mut inner = self.lock();
        let key = inner.next_key;
        inner.next_key += 1;
        let mailbox = Arc::clone(mailbox);
        if let Some(frame) = &inner.presence {
            mailbox.post(QueuedFrame::without_room(frame.clone()));
        }
        let panel = Panel { mailbox, user_id: user.id, session: user.session, looking_at: None };
        inner.open.insert(key, panel);
        drop(inner);
        self.changed.notify_one();
        PanelGuard { panels: Arc::clone(self), key }
    }

    /// Waits until a panel opens, closes or switches conversation.
    pub(crate) async fn changed(&self) {
        self.changed.notified().await;
    }

    pub(crate) fn broadcast(&self, frame: &Frame) {
        self.lock().broadcast(frame);
    }

    /// Sends presence to all panels, and keeps it for panels that open later.
    pub(crate) fn broadcast_presence(&self, agents: &[PresentAgent]) {
        let frame = Frame::json(&ServerFrame::Presence { agents });
        let mut inner = self.lock();
        inner.available =
            agents.iter().filter(|agent| agent.away_until.is_none()).map(|agent| agent.id).collect();
        inner.broadcast(&frame);
        inner.presence = Some(frame);
    }

    pub(crate) fn available(&self) -> Vec<UserId> {
        self.lock().available.clone()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.lock().open.is_empty()
    }

    /// Returns one entry per user. If several of their panels are viewing a conversation, the newest panel
    /// wins.
    pub(crate) fn present(&self) -> Vec<PresentUser> {
        let inner = self.lock();
        let mut present: BTreeMap<UserId, Option<ConversationId>> = BTreeMap::new();
        for panel in inner.open.values() {
            let looking_at = present.entry(panel.user_id).or_default();
            *looking_at = panel.looking_at.or(*looking_at);
        }
        present.into_iter().map(|(user_id, looking_at)| PresentUser { user_id, looking_at }).collect()
    }

    pub(crate) fn sessions(&self) -> HashSet<TokenHash> {
        self.lock().open.values().map(|panel| panel.session).collect()
    }

    /// Closes the panels of an ended session.
    pub(crate) fn log_out(&self, session: TokenHash) {
        for panel in self.lock().open.values().filter(|panel| panel.session == session) {
            panel.mailbox.close(CloseCode::UNAUTHORIZED);
        }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("the panels lock is not poisoned")
    }
}

impl Inner {
    fn broadcast(&self, frame: &Frame) {
        for panel in self.open.values() {
            panel.mailbox.post(QueuedFrame::without_room(frame.clone()));
        }
    }
}

impl PanelGuard {
    pub(crate) fn set_viewing(&self, conversation_id: Option<ConversationId>) {
        let mut inner = self.panels.lock();
        let Some(panel) = inner.open.get_mut(&self.key) else { return };
        if panel.looking_at != conversation_id {
            panel.looking_at = conversation_id;
            drop(inner);
            self.panels.changed.notify_one();
        }
    }
}

impl Drop for PanelGuard {
    fn drop(&mut self) {
        self.panels.lock().open.remove(&self.key);
        self.panels.changed.notify_one();
    }
}
