//! Turns hints into conversation, notice, and presence updates for every open panel. Also checks that the
//! panels' sessions are still valid.

use std::collections::HashSet;
use std::hash::Hash;
use std::sync::Arc;
use std::time::Duration;

use deskbell_bus::{Bus, Hint};
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId};
use deskbell_live::Frame;
use deskbell_live::hint::{self, ConversationActivity, NoticeHint};
use deskbell_runtime::CancellationToken;
use deskbell_store::{Store, StoreResult};
use tokio::sync::broadcast;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep_until};

use super::connected_panels::Panels;
use super::frames::{PresentAgent, ServerFrame};
use super::name_cache::NameCache;
use super::presence::Presence;
use crate::view::conversation::ConversationView;

/// How often presence is published, names are reloaded and sessions are checked.
const REFRESH_INTERVAL: Duration = Duration::from_secs(10);
/// Minimum time between two batches.
const BATCH_INTERVAL: Duration = Duration::from_millis(100);
/// Replaces `BATCH_INTERVAL` after a database error.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// Maximum updates of each kind per batch, so a batch can't overflow a responsive panel's mailbox.
const BATCH_MAX: usize = 100;
/// Maximum queued updates of each kind. The rest are dropped; panels catch up when they reload their lists.
const PENDING_MAX: usize = 2_000;

pub(super) struct Broadcaster {
    store: Store,
    bus: Bus,
    clock: Arc<dyn Clock>,
    panels: Arc<Panels>,
    name_cache: NameCache,
    default_country: Country,
    hints: broadcast::Receiver<Hint>,
    presence: Presence,
    /// Whether the last presence hint said that this process has no users.
    published_empty_presence: bool,
    /// The presence list last sent to the panels.
    last_presence: Vec<PresentAgent>,
    changed: HashSet<ConversationId>,
    changed_notices: HashSet<NoticeHint>,
    next_batch_at: Instant,
    /// Set when users changed or hints were missed.
    is_refresh_due: bool,
    is_failing: bool,
}

impl Broadcaster {
    pub(super) fn new(
        store: Store,
        bus: Bus,
        clock: Arc<dyn Clock>,
        panels: Arc<Panels>,
        name_cache: NameCache,
        default_country: Country,
    ) -> Self {
        Self {
            hints: bus.hints(),
            store,
            bus,
            clock,
            panels,
            name_cache,
            default_country,
            presence: Presence::new(rand::random()),
            published_empty_presence: true,
            last_presence: Vec::new(),
            changed: HashSet::new(),
            changed_notices: HashSet::new(),
            next_batch_at: Instant::now(),
            is_refresh_due: false,
            is_failing: false,
        }
    }

    /// On stop, publishes an empty presence list to the other processes.
    pub(super) async fn run(mut self, stop: CancellationToken) {
        // Only cancellation or a closed hint channel ends this.
        let _stopped = stop.run_until_cancelled(self.process_hints()).await;
        hint::publish_presence(&self.bus, &self.presence.own_hint(Vec::new()));
    }

    async fn process_hints(&mut self) {
        let mut refreshes = interval(REFRESH_INTERVAL);
        refreshes.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let panels = Arc::clone(&self.panels);

        loop {
            // Only when the hint queue is empty: a refresh publishes hints itself, and in a full queue each would
            // push out another.
            if self.is_refresh_due && self.hints.is_empty() {
                self.is_refresh_due = false;
                self.refresh().await;
            }

            let has_changes = !self.changed.is_empty() || !self.changed_notices.is_empty();
            tokio::select! {
                hint = self.hints.recv() => match hint {
                    Ok(hint) => self.handle_hint(&hint),
                    Err(RecvError::Lagged(_)) => self.is_refresh_due = true,
                    Err(RecvError::Closed) => return,
                },
                _ = refreshes.tick() => self.refresh().await,
                () = panels.changed() => self.broadcast_presence(true),
                () = sleep_until(self.next_batch_at), if has_changes => self.send_batch().await,
            }
        }
    }

    fn handle_hint(&mut self, hint: &Hint) {
        if let Some(chat_hint) = hint::parse_conversation(hint) {
            self.handle_conversation_hint(chat_hint.conversation_id, chat_hint.what);
        } else if let Some(notice) = hint::parse_notice(hint) {
            enqueue(&mut self.changed_notices, notice);
        } else if let Some(report) = hint::parse_presence(hint) {
            self.presence.apply(report, Instant::now());
            self.broadcast_presence(false);
        } else if hint::is_team_changed(hint) {
            self.panels.broadcast(&Frame::json(&ServerFrame::People));
            self.is_refresh_due = true;
        } else if hint.is_resync() {
            self.is_refresh_due = true;
        }
    }

    fn handle_conversation_hint(&mut self, conversation_id: ConversationId, activity: ConversationActivity) {
        match activity {
            ConversationActivity::Message { .. }
            | ConversationActivity::Changed
            | ConversationActivity::VisitorPresence
            | ConversationActivity::Seen { .. } => {
                enqueue(&mut self.changed, conversation_id);
            }
            ConversationActivity::Noted => {
                self.panels.broadcast(&Frame::json(&ServerFrame::Note { conversation_id }));
            }
            // Followers get these through the room.
            ConversationActivity::Typing { .. }
            | ConversationActivity::File { .. }
            | ConversationActivity::Removed { .. } => {}
        }
    }

    async fn refresh(&mut self) {
        let refreshed = self.name_cache.refresh().await;
        self.log_failure(&refreshed);
        let checked = self.check_sessions().await;
        self.log_failure(&checked);
        self.broadcast_presence(true);
    }

    /// Closes the panels of sessions that have ended.
    async fn check_sessions(&self) -> StoreResult<()> {
        for session in self.panels.sessions() {
            let stored = self.store.session(session, self.clock.now()).await?;
            if stored.is_none() {
                self.panels.log_out(session);
            }
        }
        Ok(())
    }

    /// Sends presence to the panels if it changed, and to the other processes if `publish_hint`.
    fn broadcast_presence(&mut self, publish_hint: bool) {
        let local = self.panels.present();
        // A process without panels publishes its empty list only once.
        let is_still_empty = local.is_empty() && self.published_empty_presence;
        if publish_hint && !is_still_empty {
            self.published_empty_presence = local.is_empty();
            hint::publish_presence(&self.bus, &self.presence.own_hint(local.clone()));
        }

        let names = self.name_cache.names();
        let merged = self.presence.merged(local, Instant::now()).into_iter();
        let mut agents: Vec<PresentAgent> = merged
            .map(|present| PresentAgent {
                id: present.user_id,
                name: names.user_name(present.user_id).to_owned(),
                away_until: names.away_until(present.user_id).filter(|until| *until > self.clock.now()),
                looking_at: present.looking_at,
            })
            .collect();
        agents.sort_by(|one, next| one.name.cmp(&next.name).then(one.id.cmp(&next.id)));

        if agents != self.last_presence {
            self.panels.broadcast_presence(&agents);
            self.last_presence = agents;
        }
    }

    async fn send_batch(&mut self) {
        self.next_batch_at = Instant::now() + BATCH_INTERVAL;
        for notice in take_batch(&mut self.changed_notices) {
            let NoticeHint { conversation_id, event_id } = notice;
            self.panels.broadcast(&Frame::json(&ServerFrame::Delivery { conversation_id, event_id }));
        }
        let changed = take_batch(&mut self.changed);
        if changed.is_empty() || self.panels.is_empty() {
            return;
        }
        let result = self.send_conversations(&changed).await;
        if result.is_err() {
            changed.into_iter().for_each(|id| enqueue(&mut self.changed, id));
            self.next_batch_at = Instant::now() + RETRY_DELAY;
        }
        self.log_failure(&result);
    }

    async fn send_conversations(&self, ids: &[ConversationId]) -> StoreResult<()> {
        let rows = self.store.conversations_by_ids(ids).await?;
        if !rows.iter().all(|conversation| self.name_cache.names().has_assignee_of(conversation)) {
            // The assignee was added since the last refresh.
            self.name_cache.refresh().await?;
        }
        for &conversation_id in ids.iter().filter(|id| !rows.iter().any(|row| row.id == **id)) {
            self.panels.broadcast(&Frame::json(&ServerFrame::Deleted { conversation_id }));
        }
        let names = self.name_cache.names();
        let now = self.clock.now();
        let country = self.default_country;
        for conversation in &ConversationView::load_all(&self.store, rows, &names, now, country).await? {
            self.panels.broadcast(&Frame::json(&ServerFrame::Conversation { conversation }));
        }
        Ok(())
    }

    /// Logs only the first of consecutive failures; the read is retried later.
    fn log_failure(&mut self, result: &StoreResult<()>) {
        if let Err(error) = result
            && !self.is_failing
        {
            tracing::warn!(name: "retry", error = %error, "failed to send updates to admin panels; retrying");
        }
        self.is_failing = result.is_err();
    }
}

fn enqueue<T: Eq + Hash>(pending: &mut HashSet<T>, update: T) {
    if pending.len() < PENDING_MAX {
        pending.insert(update);
    }
}

fn take_batch<T: Copy + Eq + Hash>(pending: &mut HashSet<T>) -> Vec<T> {
    let batch: Vec<T> = pending.iter().take(BATCH_MAX).copied().collect();
    for update in &batch {
        pending.remove(update);
    }
    batch
}
