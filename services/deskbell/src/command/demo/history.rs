//! Two months of closed chats for the Reports page. Replies get faster over time, and are slower at night.

use std::time::Duration;

use anyhow::Context as _;
use deskbell_domain::conversations::channel::{ChatSource, MessageChannel};
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::conversations::markers::MISSED_CALL_PREFIX;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::conversations::{Author, ConversationStatus, TextPrivacy};
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::reports::{FunnelStep, Interval, Period};
use deskbell_domain::{ClientMessageId, ConversationId, ManualClock, MessageId, Timestamp, UserId};
use deskbell_store::Store;
use deskbell_store::model::conversation::{Conversation, Message};
use deskbell_store::model::export::{FullConversation, SampleText};
use deskbell_store::model::integration::ConversationExtras;
use deskbell_store::model::job::Job;
use jiff::civil::Weekday;
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};

use super::sample_business::{
    AGENT, FIRST_NAMES, LAST_NAMES, OWNER, ROUTINE_TOPICS, Topic, URGENT_TOPICS, WEBSITE,
};

/// Covers last month and this one on any date.
const DAYS: u16 = 62;
/// When chats start. Repeated hours are busier.
const HOURS: [u64; 22] = [2, 6, 7, 7, 8, 8, 8, 9, 9, 10, 10, 11, 12, 13, 14, 15, 16, 17, 17, 18, 19, 22];
/// With three recipients, a chat costs about as much as a real one with its reminders and later messages.
const SEGMENTS_PER_TEXT: i32 = 2;
const CLOSED_AFTER: Duration = Duration::from_secs(20 * 60);

pub(super) async fn insert(store: &Store, end: Timestamp) -> anyhow::Result<()> {
    let team = store.teammates(10).await?;
    let id_of = |name| team.iter().find(|user| user.name == name).map(|user| user.id).context("no demo team");
    let mut history =
        History { random: StdRng::seed_from_u64(7), owner: id_of(OWNER)?, agent: id_of(AGENT.0)? };

    let zone = store.settings().await?.settings.local_time_zone();
    let days =
        Period::last_days(DAYS, zone, end).context("system time is out of range")?.split(Interval::Day);

    for (day, days_ago) in days.iter().zip((0..DAYS).rev()) {
        let is_weekend = matches!(day.from.weekday(), Weekday::Saturday | Weekday::Sunday);
        let count = history.random.random_range(if is_weekend { 1..5 } else { 4..11 });
        let chats = (0..count).map(|_| history.chat(day, days_ago));
        let chats: Vec<_> = chats.filter(|chat| chat.conversation.closed_at < Some(end)).collect();

        store.import_chats(&chats, end).await?;
        store.import_sample_texts(&chats.iter().map(notification).collect::<Vec<_>>()).await?;
    }
    Ok(())
}

fn notification(FullConversation { conversation, messages, .. }: &FullConversation) -> SampleText {
    let is_urgent = conversation.urgent_since.is_some();
    let headline = if is_urgent { "URGENT chat" } else { "New chat" };
    let preview = messages[0].body.clone();
    SampleText {
        conversation_id: conversation.id,
        kind: if is_urgent { NoticeType::UrgentChat } else { NoticeType::NewChat },
        body: format!("{headline} from {}: {preview}", conversation.name.as_deref().unwrap_or_default()),
        facts: NoticeFacts::first_message(conversation.name.as_deref(), &preview),
        segments: SEGMENTS_PER_TEXT,
        sent_at: conversation.created_at,
    }
}

struct History {
    random: StdRng,
    owner: UserId,
    agent: UserId,
}

impl History {
    fn chat(&mut self, day: &Period, days_ago: u16) -> FullConversation {
        let hour = self.pick(&HOURS);
        let since_midnight = Duration::from_secs(hour * 3_600 + self.random.random_range(0..3_600));
        let started = Timestamp::from_micros(day.seconds.0 * 1_000_000).plus(since_midnight);

        let is_urgent = self.random.random_bool(0.13);
        let is_night = !(7..18).contains(&hour);
        let topic = self.pick(if is_urgent { &URGENT_TOPICS } else { &ROUTINE_TOPICS });
        let source = match self.random.random_range(0..10) {
            0 => ChatSource::Call,
            1 | 2 => ChatSource::Text,
            _ => ChatSource::Website,
        };

        let is_owner = self.random.random_bool(if is_urgent || is_night { 0.8 } else { 0.25 });
        let typical_s = if is_urgent {
            50.0
        } else if is_night {
            900.0
        } else {
            130.0
        };
        let wait_s =
            typical_s * (1.0 + f64::from(days_ago) / 35.0) * self.random.random_range(-1.3..1.3_f64).exp();
        let is_answered = is_urgent || self.random.random_bool(0.95);
        let teammate = if is_owner { self.owner } else { self.agent };
        let reply = is_answered.then(|| (teammate, started.plus(Duration::from_secs(wait_s as u64))));

        let mut chat = closed_chat(topic, source, started, reply);
        chat.conversation.name = Some(format!("{} {}", self.pick(&FIRST_NAMES), self.pick(&LAST_NAMES)));
        chat.conversation.urgent_since = is_urgent.then_some(started);
        if reply.is_some() && source == ChatSource::Website && self.random.random_bool(0.3) {
            chat.extras.rating = Some(if wait_s > 1_800.0 { Rating::Bad } else { Rating::Good });
            chat.extras.rated_at = chat.conversation.closed_at;
        }

        // Slow replies lose jobs.
        let booking_chance = if is_answered && wait_s < 900.0 { 0.75 } else { 0.2 };
        let outcome = if self.random.random_bool(booking_chance) { Outcome::Booked } else { Outcome::Lost };
        chat.job.outcome = self.random.random_bool(0.85).then_some(outcome);
        chat
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.random.random_range(0..choices.len())]
    }
}

fn closed_chat(
    Topic { page, question, answer }: Topic,
    source: ChatSource,
    started: Timestamp,
    reply: Option<(UserId, Timestamp)>,
) -> FullConversation {
    let id = ConversationId::mint(&ManualClock::new(started));
    let question = if source == ChatSource::Call {
        format!("{MISSED_CALL_PREFIX} {question}")
    } else {
        question.to_owned()
    };

    let channel = match source {
        ChatSource::Call => MessageChannel::Call,
        ChatSource::Text => MessageChannel::Sms,
        _ => MessageChannel::Widget,
    };
    let privacy = channel.is_phone().then_some(TextPrivacy::Withheld);
    let mut messages = vec![Message { channel, privacy, ..message(id, None, started, question) }];
    messages.extend(reply.map(|(user, at)| message(id, Some(user), at, answer.to_owned())));
    let last_seq = messages.len() as i64;
    let last_message_at = reply.map_or(started, |(_, at)| at);

    let conversation = Conversation {
        id,
        status: ConversationStatus::Closed,
        name: None,
        email: None,
        phone: None,
        page_url: privacy.is_none().then(|| format!("{WEBSITE}{page}")),
        locale: Some("en".to_owned()),
        created_at: started,
        last_seq,
        last_message_at,
        waiting_since: reply.is_none().then_some(started),
        urgent_since: None,
        assignee_id: reply.map(|(user, _)| user),
        assigned_recipient_id: None,
        first_reply_at: reply.map(|(_, at)| at),
        closed_at: Some(last_message_at.plus(CLOSED_AFTER)),
        reminders_sent: 0,
        seen_by_visitor: last_seq,
        seen_by_agent: last_seq,
        undelivered_seq: 0,
        is_blocked: false,
        group_id: None,
        assignment_id: None,
        assigned_by: None,
    };

    FullConversation {
        conversation,
        extras: ConversationExtras {
            source: channel.is_phone().then_some(source),
            ..ConversationExtras::default()
        },
        job: Job::default(),
        messages,
        notes: Vec::new(),
        calls: Vec::new(),
        follow_ups: Vec::new(),
        contact: None,
        chat_numbers: Vec::new(),
        step: FunnelStep::Written,
        segments: 0,
    }
}

/// The customer's question, or the reply to it if there's a teammate.
fn message(chat: ConversationId, teammate: Option<UserId>, at: Timestamp, body: String) -> Message {
    let clock = ManualClock::new(at);
    Message {
        conversation_id: chat,
        seq: 1 + i64::from(teammate.is_some()),
        id: MessageId::mint(&clock),
        author: if teammate.is_some() { Author::Agent } else { Author::Visitor },
        author_id: teammate,
        author_name: None,
        client_message_id: ClientMessageId::mint(&clock),
        body,
        created_at: at,
        recipient_id: None,
        channel: MessageChannel::Widget,
        privacy: None,
        files: Attachments::default(),
        auto: None,
        is_automated: false,
        removed_at: None,
        urgency: None,
    }
}
