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

use super::frames::{PresentAgent, ServerFrame};
use super::panels::Panels;
use super::people::People;
use super::presence::Presence;
use crate::view::conversation::ConversationView;

/// How often presence is published, names are reloaded and sessions are checked.
const REFRESH_EVERY: Duration = Duration::from_secs(10);
/// Minimum time between two batches.
const BATCH_GAP: Duration = Duration::from_millis(100);
/// Replaces `BATCH_INTERVAL` after a database error.
const RETRY_GAP: Duration = Duration::from_secs(1);
/// Maximum updates of each kind per batch, so a batch can't overflow a responsive panel's mailbox.
const BATCH_MAX: usize = 100;
/// Maximum queued updates of each kind. The rest are dropped; panels catch up when they reload their lists.
const WAITING_MAX: usize = 2_000;

pub(super) struct PanelNotifier {
    store: Store,
    bus: Bus,
    clock: Arc<dyn Clock>,
    panels: Arc<Panels>,
    people: People,
    default_country: Country,
    hints: broadcast::Receiver<Hint>,
    presence: Presence,
    /// Whether the last presence hint said that this process has no users.
    is_absence_published: bool,
    /// The presence list last sent to the panels.
    shown: Vec<PresentAgent>,
    changed: HashSet<ConversationId>,
    moved: HashSet<NoticeHint>,
    next_batch_at: Instant,
    /// Set when users changed or hints were missed.
    is_refresh_due: bool,
    is_failing: bool,
}

impl PanelNotifier {
    pub(super) fn new(
        store: Store,
        bus: Bus,
        clock: Arc<dyn Clock>,
        panels: Arc<Panels>,
        people: People,
        default_country: Country,
    ) -> Self {
        Self {
            hints: bus.hints(),
            store,
            bus,
            clock,
            panels,
            people,
            default_country,
            presence: Presence::new(rand::random()),
            is_absence_published: true,
            shown: Vec::new(),
            changed: HashSet::new(),
            moved: HashSet::new(),
            next_batch_at: Instant::now(),
            is_refresh_due: false,
            is_failing: false,
        }
    }

    /// On stop, publishes an empty presence list to the other processes.
    pub(super) async fn run(mut self, stop: CancellationToken) {
        // Only cancellation or a closed hint channel ends this.
        let _stopped = stop.run_until_cancelled(self.follow()).await;
        hint::publish_presence(&self.bus, &self.presence.own_hint(Vec::new()));
    }

    async fn follow(&mut self) {
        let mut refreshes = interval(REFRESH_EVERY);
        refreshes.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let panels = Arc::clone(&self.panels);
        loop {
            // Only when the hint queue is empty: a refresh publishes hints itself, and in a full queue each would
            // push out another.
            if self.is_refresh_due && self.hints.is_empty() {
                self.is_refresh_due = false;
                self.refresh().await;
            }
            let has_changes = !self.changed.is_empty() || !self.moved.is_empty();
            tokio::select! {
                hint = self.hints.recv() => match hint {
                    Ok(hint) => self.handle_hint(&hint),
                    Err(RecvError::Lagged(_)) => self.is_refresh_due = true,
                    Err(RecvError::Closed) => return,
                },
                _ = refreshes.tick() => self.refresh().await,
                () = panels.changed() => self.show_presence(true),
                () = sleep_until(self.next_batch_at), if has_changes => self.send_batch().await,
            }
        }
    }

    fn handle_hint(&mut self, hint: &Hint) {
        if let Some(of_chat) = hint::of_conversation(hint) {
            self.handle_conversation_hint(of_chat.conversation_id, of_chat.what);
        } else if let Some(notice) = hint::of_notice(hint) {
            remember(&mut self.moved, notice);
        } else if let Some(said) = hint::of_presence(hint) {
            self.presence.apply(said, Instant::now());
            self.show_presence(false);
        } else if hint::is_people_changed(hint) {
            self.panels.post(&Frame::json(&ServerFrame::People));
            self.is_refresh_due = true;
        } else if hint.is_resync() {
            self.is_refresh_due = true;
        }
    }

    fn handle_conversation_hint(&mut self, conversation_id: ConversationId, what: ConversationActivity) {
        match what {
            ConversationActivity::Message { .. }
            | ConversationActivity::Changed
            | ConversationActivity::VisitorPresence
            | ConversationActivity::Seen { .. } => {
                remember(&mut self.changed, conversation_id);
            }
            ConversationActivity::Noted => {
                self.panels.post(&Frame::json(&ServerFrame::Note { conversation_id }));
            }
            // Followers get these through the room.
            ConversationActivity::Typing { .. } | ConversationActivity::File { .. } => {}
        }
    }

    async fn refresh(&mut self) {
        let refreshed = self.people.refresh().await;
        self.report(&refreshed);
        let checked = self.check_sessions().await;
        self.report(&checked);
        self.show_presence(true);
    }

    /// Closes the panels of sessions that have ended.
    async fn check_sessions(&self) -> StoreResult<()> {
        for session in self.panels.sessions() {
            let known = self.store.session(session, self.clock.now()).await?;
            if known.is_none() {
                self.panels.log_out(session);
            }
        }
        Ok(())
    }

    /// Sends presence to the panels if it changed, and to the other processes if `publish_hint`.
    fn show_presence(&mut self, tell_others: bool) {
        let ours = self.panels.present();
        // A process without panels publishes its empty list only once.
        if tell_others && !(ours.is_empty() && self.is_absence_published) {
            self.is_absence_published = ours.is_empty();
            hint::publish_presence(&self.bus, &self.presence.own_hint(ours.clone()));
        }
        let names = self.people.names();
        let everybody = self.presence.everybody(ours, Instant::now()).into_iter();
        let mut agents: Vec<PresentAgent> = everybody
            .map(|present| PresentAgent {
                id: present.user_id,
                name: names.of(present.user_id).to_owned(),
                away_until: names.away_until(present.user_id).filter(|until| *until > self.clock.now()),
                looking_at: present.looking_at,
            })
            .collect();
        agents.sort_by(|one, next| one.name.cmp(&next.name).then(one.id.cmp(&next.id)));
        if agents != self.shown {
            self.panels.show_presence(&agents);
            self.shown = agents;
        }
    }

    async fn send_batch(&mut self) {
        self.next_batch_at = Instant::now() + BATCH_GAP;
        for notice in take(&mut self.moved) {
            let NoticeHint { conversation_id, event_id } = notice;
            self.panels.post(&Frame::json(&ServerFrame::Delivery { conversation_id, event_id }));
        }
        let changed = take(&mut self.changed);
        if changed.is_empty() || self.panels.is_empty() {
            return;
        }
        let told = self.send_conversations(&changed).await;
        if told.is_err() {
            changed.into_iter().for_each(|id| remember(&mut self.changed, id));
            self.next_batch_at = Instant::now() + RETRY_GAP;
        }
        self.report(&told);
    }

    async fn send_conversations(&self, ids: &[ConversationId]) -> StoreResult<()> {
        let rows = self.store.conversations_of(ids).await?;
        if !rows.iter().all(|conversation| self.people.names().know_assignee_of(conversation)) {
            // The assignee was added since the last refresh.
            self.people.refresh().await?;
        }
        for &conversation_id in ids.iter().filter(|id| !rows.iter().any(|row| row.id == **id)) {
            self.panels.post(&Frame::json(&ServerFrame::Deleted { conversation_id }));
        }
        let names = self.people.names();
        let (now, country) = (self.clock.now(), self.default_country);
        for conversation in &ConversationView::all(&self.store, rows, &names, now, country).await? {
            self.panels.post(&Frame::json(&ServerFrame::Conversation { conversation }));
        }
        Ok(())
    }

    /// Logs only the first of consecutive failures; the read is retried later.
    fn report(&mut self, done: &StoreResult<()>) {
        if let Err(error) = done
            && !self.is_failing
        {
            tracing::warn!(name: "retry", error = %error, "failed to send updates to admin panels; retrying");
        }
        self.is_failing = done.is_err();
    }
}

fn remember<T: Eq + Hash>(waiting: &mut HashSet<T>, news: T) {
    if waiting.len() < WAITING_MAX {
        waiting.insert(news);
    }
}

fn take<T: Copy + Eq + Hash>(waiting: &mut HashSet<T>) -> Vec<T> {
    let batch: Vec<T> = waiting.iter().take(BATCH_MAX).copied().collect();
    for news in &batch {
        waiting.remove(news);
    }
    batch
}
