//! Who the sender may have in mind, judging only by what their phone showed.

use super::{CONTINUATION, CROSSING, RECENT, STILL_WAITING};
use crate::ids::ConversationId;
use crate::staff_texts::ActivityKind::{Call, Notification, Other, Receipt, Reminder, Reply, Restore};
use crate::staff_texts::{Activity, ClosedQuestion, NotifiedChat, OurCall, Question, SmsThread, WaitKind};
use crate::time::Timestamp;

pub(super) struct Situation<'a> {
    pub(super) thread: &'a SmsThread<'a>,
    /// The unexpired question, of any kind.
    pub(super) last_question: Option<&'a Question>,
    /// The same question, if it's waiting for the sender to choose a chat.
    pub(super) question: Option<&'a Question>,
    pub(super) latest_news: Option<&'a Activity>,
    /// What a command responds to: the latest news that the sender has had time to read, if that's within
    /// `STILL_WAITING`. Otherwise, it's `latest_news`.
    pub(super) read_news: Option<&'a Activity>,
    /// The chat that the sender has just texted or claimed.
    pub(super) continued: Option<&'a NotifiedChat>,
    /// The chat of the last announced message, while a reply to it is likely.
    pub(super) announced: Option<&'a NotifiedChat>,
    /// The chat that a plain text would continue or reply to.
    pub(super) expected: Option<&'a NotifiedChat>,
    /// Nameless people who just called or began waiting, and so could have any name. `None` has no chat.
    pub(super) strangers: Vec<Option<&'a NotifiedChat>>,
    announcement: Option<&'a Activity>,
    /// `None` is a topic with no chat, such as a shift change.
    recent_topics: Vec<Option<ConversationId>>,
    waiting_customers: Vec<ConversationId>,
}

impl<'a> Situation<'a> {
    pub(super) fn of(thread: &'a SmsThread<'a>) -> Self {
        let announcement = thread.latest(|activity| is_announcement(thread, activity));
        let announced = announcement.and_then(|announcement| announced_chat(thread, announcement));
        let continued = continued_chat(thread);
        let dedicated = if thread.is_dedicated { thread.chats.first() } else { None };
        let expected = dedicated.or(continued).or(announced).filter(|chat| !chat.is_closed);

        let last_question = open_question(thread);
        let latest_news = thread.latest(Activity::is_news);
        // News from the last few seconds arrived while the sender was typing, so they haven't read it.
        let read_news = thread.latest(|activity| {
            activity.is_news() && (CROSSING..STILL_WAITING).contains(&thread.age(activity))
        });

        Self {
            thread,
            last_question,
            question: last_question.filter(|question| question.needs_choice()),
            latest_news,
            read_news: read_news.or(latest_news),
            continued,
            announced,
            expected,
            strangers: strangers(thread),
            announcement,
            recent_topics: recent_topics(thread, continued.is_some()),
            waiting_customers: waiting_customers(thread),
        }
    }

    /// The highest number of the unexpired question, or 0.
    pub(super) fn open_numbers(&self) -> usize {
        self.last_question.map_or(0, |question| question.options.len())
    }

    /// Also counts a question that ended recently, or that the sender never answered.
    pub(super) fn recent_numbers(&self) -> usize {
        let unanswered = self.thread.state.question().map_or(0, |question| question.options.len());
        self.recently_closed_question().map_or(0, |closed| closed.used_numbers).max(unanswered)
    }

    pub(super) fn recently_closed_question(&self) -> Option<ClosedQuestion> {
        self.thread.closed_question.filter(|closed| self.thread.now.since(closed.at) < RECENT)
    }

    /// A call that the sender has just declined and claimed can't be declined again.
    pub(super) fn declinable_call(&self) -> Option<OurCall> {
        let has_claimed = self.last_question.is_some_and(Question::is_reported);
        let claimed = if has_claimed { self.continued } else { None };
        self.thread.our_call.filter(|call| claimed.is_none_or(|chat| call.chat != Some(chat.id)))
    }

    pub(super) fn is_topic(&self, chat: &NotifiedChat) -> bool {
        self.thread.is_dedicated
            || self.recent_topics.contains(&Some(chat.id))
            || self.waiting_customers.contains(&chat.id)
    }

    pub(super) fn has_recent_topic_besides(&self, chat: &NotifiedChat) -> bool {
        self.recent_topics.iter().any(|topic| *topic != Some(chat.id))
    }

    pub(super) fn has_waiting_customer_besides(&self, chat: &NotifiedChat) -> bool {
        self.waiting_customers.iter().any(|other| *other != chat.id)
    }

    /// Whether another chat is recent or waiting. Topics with no chat don't count.
    pub(super) fn has_customer_besides(&self, chat: &NotifiedChat) -> bool {
        self.recent_topics.iter().flatten().chain(&self.waiting_customers).any(|other| *other != chat.id)
    }

    /// Whether the phone first showed this chat too recently for the sender to have read it.
    pub(super) fn has_just_appeared(&self, chat: &NotifiedChat) -> bool {
        let SmsThread { history, now, .. } = self.thread;
        let mut own = history.iter().filter(|activity| activity.is_about(chat));
        let was_known = own.any(|activity| activity.kind == Reply || now.since(activity.at) >= CROSSING);

        now.since(chat.notified_at) < CROSSING && !was_known && self.continued.is_none()
    }

    /// Whether this is the only new emergency, was just announced, and is all that the phone has shown lately.
    pub(super) fn is_current_emergency(&self, chat: &NotifiedChat) -> bool {
        let thread = self.thread;
        let recent = || thread.history.iter().filter(|activity| thread.age(activity) <= RECENT);

        let is_new = chat.is_newly_urgent || self.continued.is_some();
        let was_announced = recent().any(|activity| activity.kind == Notification && activity.is_urgent);
        let is_alone =
            !thread.has_emergency_besides(chat) && recent().all(|activity| activity.is_about(chat));
        is_new && was_announced && is_alone
    }

    pub(super) fn was_just_announced(&self, chat: &NotifiedChat) -> bool {
        let is_recent = self.announcement.is_some_and(|announcement| self.thread.age(announcement) <= RECENT);
        self.announced == Some(chat) && is_recent
    }

    pub(super) fn is_late_for(&self, chat: &NotifiedChat) -> bool {
        !self.thread.is_dedicated && self.continued.is_none() && !self.was_just_announced(chat)
    }
}

/// Whether the text continues one that arrived `at` this time.
pub(super) fn continues(thread: &SmsThread<'_>, at: Timestamp) -> bool {
    (at..=at.plus(CONTINUATION)).contains(&thread.now)
}

fn open_question<'a>(thread: &SmsThread<'a>) -> Option<&'a Question> {
    let question = thread.state.question()?;

    // After an outage, a text may have arrived before we asked about the one ahead of it.
    let as_of = thread.now.max(question.asked_at).min(thread.processed_at);
    (!question.has_expired(as_of)).then_some(question)
}

fn continued_chat<'a>(thread: &'a SmsThread<'_>) -> Option<&'a NotifiedChat> {
    let (chat, at) = thread.state.last_chat()?;
    if continues(thread, at) { thread.chat(chat) } else { None }
}

/// Someone further along the escalation first hears of an emergency from its repeat.
fn is_announcement(thread: &SmsThread<'_>, activity: &Activity) -> bool {
    let is_alert = |activity: &Activity| activity.is_urgent && activity.is_single_text;
    if activity.kind != Reminder || !is_alert(activity) {
        return activity.kind == Notification;
    }
    let Some(chat) = thread.chat_of(activity) else { return false };

    let mut earlier = thread.history.iter().filter(|other| other.at < activity.at && other.is_about(chat));
    let is_first_alert = !earlier.any(is_alert);
    is_first_alert && chat.is_newly_urgent && !thread.has_emergency_besides(chat)
}

fn announced_chat<'a>(thread: &'a SmsThread<'_>, announcement: &Activity) -> Option<&'a NotifiedChat> {
    let chat = thread.chat_of(announcement)?;

    let is_unanswered = chat.is_unanswered && chat.replied_at.is_none_or(|at| at <= announcement.at);
    let is_senders = !chat.is_claimed_by_teammate || thread.last_replied_chat() == Some(chat.id);
    let lasts_for = if chat.wait >= WaitKind::Team { STILL_WAITING } else { RECENT };
    (is_unanswered && is_senders && thread.age(announcement) <= lasts_for).then_some(chat)
}

/// Everything since the last notification, and every recent customer or caller.
fn recent_topics(thread: &SmsThread<'_>, is_continuation: bool) -> Vec<Option<ConversationId>> {
    if thread.is_dedicated {
        return Vec::new();
    }

    let notification = thread.latest(|activity| matches!(activity.kind, Notification | Reminder));
    let notified_at = notification.map_or(thread.now.minus(RECENT), |notification| notification.at);
    let last_reply = thread.latest(|activity| activity.kind == Reply);

    let is_topic = |activity: &&Activity| {
        let is_since_notification = activity.until >= notified_at;
        let is_recent = is_since_notification || thread.age(activity) < RECENT;
        let has_replied_since = last_reply.is_some_and(|reply| reply.at >= activity.until);
        let may_owe_follow_up = !has_replied_since && thread.age(activity) < STILL_WAITING;

        match (activity.kind, activity.chat) {
            (Call | Restore, _) => is_recent || may_owe_follow_up,
            (_, Some(_)) => is_recent,
            (Receipt, None) => is_since_notification && !is_continuation,
            (_, None) => is_since_notification,
        }
    };
    thread.history.iter().filter(is_topic).map(|activity| activity.chat).collect()
}

fn waiting_customers(thread: &SmsThread<'_>) -> Vec<ConversationId> {
    if thread.is_dedicated {
        return Vec::new();
    }

    let was_shown_lately = |chat: &&NotifiedChat| {
        let reminders_count = chat.wait >= WaitKind::Team;
        let mut shown =
            thread.history.iter().filter(|activity| activity.is_news() && activity.is_about(chat));
        shown.any(|news| (news.kind != Reminder || reminders_count) && thread.age(news) < STILL_WAITING)
    };
    thread
        .chats
        .iter()
        .filter(|chat| chat.is_waiting())
        .filter(was_shown_lately)
        .map(|chat| chat.id)
        .collect()
}

fn strangers<'a>(thread: &'a SmsThread<'_>) -> Vec<Option<&'a NotifiedChat>> {
    let stranger_in = |activity: &Activity| {
        let chat = thread.chat_of(activity);
        let is_stranger = match activity.kind {
            Restore => true,
            Call => chat.is_none_or(NotifiedChat::is_nameless),
            Notification | Other => {
                chat.is_some_and(|chat| chat.is_nameless() && chat.wait != WaitKind::None)
            }
            Reminder | Receipt | Reply => false,
        };
        is_stranger.then_some(chat)
    };
    thread.history.iter().filter(|activity| thread.age(activity) < RECENT).filter_map(stranger_in).collect()
}
