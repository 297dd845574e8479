//! Finds the chats that a staff text could be meant for.

use std::cmp::Reverse;

use super::{FALLBACK_WINDOW, HOLD_WINDOW, RECENT_WINDOW, ReplyRouter};
use crate::conversations::sms_replies::{NotifiedChat, Thread, name_matching};
use crate::ids::ConversationId;

impl ReplyRouter<'_> {
    /// An inactive chat is a candidate only if it's the most recent.
    pub(super) fn candidates(&self) -> Vec<&NotifiedChat> {
        let mut candidates = self.candidates_in(&[Thread::Shared, Thread::Dedicated, Thread::Both]);
        for chat in self.candidates_in(&[Thread::Shared]) {
            if !candidates.contains(&chat) {
                candidates.push(chat);
            }
        }
        candidates
    }

    /// The sender's chats that appear in the reply context.
    pub(super) fn topics(&self) -> impl Iterator<Item = ConversationId> {
        self.context
            .into_iter()
            .flat_map(|context| &context.chats)
            .copied()
            .filter(|id| self.chat(*id).is_some())
    }

    pub(super) fn has_other_topic(&self) -> bool {
        self.context.is_some_and(|context| context.has_other_topic)
    }

    pub(super) fn in_thread(&self) -> impl Iterator<Item = &NotifiedChat> {
        self.chats.iter().filter(|chat| chat.thread != Thread::Elsewhere)
    }

    pub(super) fn candidates_in(&self, threads: &[Thread]) -> Vec<&NotifiedChat> {
        let mut latest = self.latest_first();
        latest.retain(|chat| threads.contains(&chat.thread));
        let only = |is_candidate: &dyn Fn(&NotifiedChat) -> bool| -> Vec<&NotifiedChat> {
            let indexed = latest.iter().enumerate();
            let candidates =
                indexed.filter(|(index, chat)| is_candidate(chat) && (*index == 0 || !chat.is_inactive));
            candidates.map(|(_, chat)| *chat).collect()
        };
        let recent =
            only(&|chat| self.is_waiting(chat) || self.now.since(chat.last_activity_at()) < RECENT_WINDOW);
        if recent.is_empty() {
            only(&|chat| {
                chat.thread == Thread::Dedicated || self.now.since(chat.last_activity_at()) < FALLBACK_WINDOW
            })
        } else {
            recent
        }
    }

    pub(super) fn latest_first(&self) -> Vec<&NotifiedChat> {
        let mut latest: Vec<&NotifiedChat> = self.chats.iter().collect();
        latest.sort_by_key(|chat| Reverse((chat.last_activity_at(), chat.id)));
        latest
    }

    /// The chat in a back-and-forth: this phone replied to it last, its customer wrote back, and no one else
    /// is waiting.
    pub(super) fn active_chat(&self) -> Option<&NotifiedChat> {
        let latest = self
            .in_thread()
            .max_by_key(|chat| chat.notified_at)
            .filter(|chat| chat.thread != Thread::Both)?;
        let is_reply = latest.replied_at.is_some_and(|at| at < latest.notified_at);
        let others = || self.in_thread().filter(|chat| chat.id != latest.id);
        let got_last_reply = others().all(|chat| chat.replied_at < latest.replied_at);
        (is_reply && got_last_reply && !others().any(|chat| self.is_waiting(chat))).then_some(latest)
    }

    /// Chats whose customer the text addresses, or mentions after a recent notice.
    pub(super) fn named_in(&self, text: &str) -> Vec<ConversationId> {
        let is_named = |chat: &&NotifiedChat| {
            let is_recent = self.now.since(chat.notified_at) < HOLD_WINDOW;
            chat.name.as_deref().is_some_and(|name| {
                (is_recent && name_matching::mentions(text, name))
                    || name_matching::may_be_addressed(text, name)
            })
        };
        self.chats.iter().filter(is_named).map(|chat| chat.id).collect()
    }
}
