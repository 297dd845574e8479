//! Who the sender may have in mind, judging only by what their phone showed.

use super::{CONTINUATION, CROSSING, DAY, RECENT, STILL_WAITING};
use crate::ids::ConversationId;
use crate::staff_texts::ActivityKind::{Call, Job, Notification, Receipt, Reminder, Reply, Restore};
use crate::staff_texts::{Activity, NotifiedChat, Question, SmsThread, WaitKind};
use crate::time::Timestamp;

pub(super) struct Situation<'a> {
    pub(super) thread: &'a SmsThread<'a>,
    /// The unexpired question.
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
    announcement: Option<&'a Activity>,
    /// `None` is a topic with no chat, such as a shift change.
    recent_topics: Vec<Option<ConversationId>>,
    waiting_customers: Vec<ConversationId>,
}

impl<'a> Situation<'a> {
    pub(super) fn of(thread: &'a SmsThread<'a>) -> Self {
        let announcement = thread.latest(|activity| activity.kind == Notification);
        let announced = announcement.and_then(|announcement| announced_chat(thread, announcement));
        let continued = continued_chat(thread);
        let dedicated = if thread.is_dedicated { thread.chats.first() } else { None };
        let expected = dedicated.or(continued).or(announced).filter(|chat| !chat.is_closed);

        let latest_news = thread.latest(Activity::is_news);
        // News from the last few seconds arrived while the sender was typing, so they haven't read it.
        let read_news = thread.latest(|activity| {
            activity.is_news() && (CROSSING..STILL_WAITING).contains(&thread.age(activity))
        });

        Self {
            thread,
            question: open_question(thread),
            latest_news,
            read_news: read_news.or(latest_news),
            continued,
            announced,
            expected,
            announcement,
            recent_topics: recent_topics(thread, continued.is_some()),
            waiting_customers: waiting_customers(thread),
        }
    }

    /// Whether we're asking about a message for a customer. An auto-reply, a mistyped command, or a text that declined
    /// our call just gives way to the sender's next text.
    pub(super) fn holds_own_words(&self) -> bool {
        let Some(question) = self.question else { return false };

        // Once someone else has written, the next text may be for them, and a late answer mustn't send that instead.
        let is_new_subject = |activity: &Activity| {
            activity.kind == Notification
                && activity.until > question.written_at
                && activity.chat != question.options.first().copied()
        };
        let gives_way = question.gives_way && !self.thread.history.iter().any(is_new_subject);
        !gives_way && !self.thread.holds_only_auto_replies()
    }

    /// Whether our last response is newer than every customer's message, so that "Yes" is probably meant for us.
    pub(super) fn follows_our_response(&self) -> bool {
        let last = self.thread.latest(|activity| match activity.kind {
            Receipt => true,
            Reminder => false,
            _ => activity.is_notification() && activity.chat.is_some(),
        });
        last.is_some_and(|activity| activity.kind == Receipt)
    }

    /// Whether the sender is responding to news about an emergency.
    pub(super) fn follows_alert(&self) -> bool {
        let news = self.read_news.into_iter().chain(self.latest_news);
        news.filter_map(|news| self.thread.chat_of(news)).any(NotifiedChat::is_emergency)
    }

    /// Whether the sender may be answering a text about a job. Technicians read those between visits, so it lasts until
    /// they write to anyone or claim a chat, an emergency is announced, or a customer writes after `STILL_WAITING`.
    pub(super) fn follows_job_text(&self) -> bool {
        let thread = self.thread;
        let Some(job) = thread.latest(|activity| activity.kind == Job) else { return false };

        let is_later = |activity: &Activity| activity.until > job.until;
        let has_replied = thread.latest(|activity| activity.kind == Reply).is_some_and(is_later);
        let has_claimed = thread.state.last_chat().is_some_and(|(_, at)| at > job.until);
        let later_announcement = self.announcement.filter(|announcement| is_later(announcement));
        let is_old_news =
            later_announcement.is_some_and(|later| later.is_urgent || thread.age(job) >= STILL_WAITING);
        !has_replied && !has_claimed && !is_old_news
    }

    /// Whether a text that starts with this customer's name, and no colon, may only mention them.
    pub(super) fn may_be_for_someone_besides(&self, chat: &NotifiedChat) -> bool {
        let thread = self.thread;
        if thread.is_dedicated {
            return false;
        }

        if !thread.was_seen_within(chat, DAY) {
            return true;
        }

        // "Main shutoff is by the meter" is for the flood, even if Main Street Cafe is waiting too.
        if chat.expects_reply() {
            return self.announced.is_some_and(|other| other != chat && other.is_newly_urgent);
        }

        let has_asked = |other: &NotifiedChat| {
            other != chat && other.wait >= WaitKind::Team && thread.was_seen_within(other, DAY)
        };
        self.has_customer_besides(chat) || thread.chats.iter().any(has_asked)
    }

    /// The people who could also have this customer's name, because we don't know theirs: a recent caller, whoever a
    /// restore lost, or someone that the sender has just replied to. `None` has no chat.
    pub(super) fn strangers(&self, named: &NotifiedChat) -> Vec<Option<&'a NotifiedChat>> {
        let thread = self.thread;
        let stranger_in = |activity: &Activity| {
            let chat = thread.chat_of(activity);
            let is_stranger = match activity.kind {
                Restore => true,
                Call => chat.is_none_or(NotifiedChat::is_nameless),
                Reply => chat.is_some_and(NotifiedChat::is_nameless) && !named.expects_reply(),
                _ => false,
            };
            (is_stranger && chat != Some(named)).then_some(chat)
        };

        thread
            .history
            .iter()
            .filter(|activity| thread.age(activity) < RECENT)
            .filter_map(stranger_in)
            .collect()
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

    /// Whether the customer's message was announced too recently for the sender to have read it.
    pub(super) fn has_just_written(&self, chat: &NotifiedChat) -> bool {
        let announcement =
            self.thread.latest(|activity| activity.kind == Notification && activity.is_about(chat));
        announcement.is_some_and(|announcement| self.thread.age(announcement) < CROSSING)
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
    (!question.has_expired(as_of) && !thread.held.is_empty()).then_some(question)
}

fn continued_chat<'a>(thread: &'a SmsThread<'_>) -> Option<&'a NotifiedChat> {
    let (chat, at) = thread.state.last_chat()?;
    if continues(thread, at) { thread.chat(chat) } else { None }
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
