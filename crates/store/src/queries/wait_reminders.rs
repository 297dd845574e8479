//! Runs the notification policy on the chats that are due.

use deskbell_domain::auto_replies::offer_timing::waited_since;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::lifecycle::{Chat, Event};
use deskbell_domain::conversations::opening::choose_opening;
use deskbell_domain::conversations::owner::ACTIVE_CHAT_WINDOW;
use deskbell_domain::conversations::wait_check::{Audience, Occasion, WaitNotice};
use deskbell_domain::network_hash::NetworkHash;
use deskbell_domain::notices::policy::{CustomerMessage, Intent, PhoneReply, Wait};
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock, Timestamp};
use deskbell_events::chat::{DueNotice, wait_event};
use diesel::QueryResult;

use super::business::settings;
use super::conversations::unanswered::{self, CustomerMessages, QUOTED_WITHIN};
use super::conversations::{auto_replies, blocked_networks, conversation, handling, lifecycle};
use super::notices::lock_due;
use super::offline_replies::{automatic_texts, reachability};
use super::{Conn, events};
use crate::decision_log;
use crate::model::conversation::{Conversation, Message};
use crate::model::event::OutboxEvent;
use crate::model::wait::CheckedWaits;

/// Messages are scanned for keywords inside the transaction. After this much text, other chats wait for the next.
const BATCH_BYTES_MAX: usize = 30_000;

pub(crate) async fn check_waits(
    conn: &mut Conn,
    now: Timestamp,
    lease_until: Timestamp,
    limit: i64,
    default_country: Country,
    clock: &dyn Clock,
) -> QueryResult<CheckedWaits> {
    if !lock_due::has_due_chats(conn, now).await? {
        return Ok(CheckedWaits::default());
    }

    in_transaction!(conn, async |conn| {
        let due = lock_due::chats(conn, now, limit).await?;
        let mut checked = CheckedWaits { chats: due.len(), ..CheckedWaits::default() };

        let settings = settings::settings(conn).await?.settings;
        let mut bytes = 0;
        for (mut chat, has_new_messages) in due {
            if bytes > BATCH_BYTES_MAX {
                break;
            }

            // A clock that ran ahead may have stored times that are still in the future.
            let stored = chat.state();
            let corrected = stored.as_of(now);
            chat.waiting_since = corrected.waiting_since;
            chat.urgent_since = corrected.urgent_since;

            let mut loaded = LoadedWait::load(conn, &chat, &settings, now).await?;
            loaded.find_unannounced(conn, has_new_messages).await?;
            bytes += loaded.requests.iter().map(|message| message.body.len()).sum::<usize>();

            let CheckedChat { event, next_at } = loaded.check(conn, stored, default_country, clock).await?;
            checked.next_at = earliest(checked.next_at, next_at);
            if let Some(event) = event {
                events::insert_outbox(conn, &event, now, lease_until).await?;
                checked.events.push(event);
            }
        }

        Ok(checked)
    })
    .await
}

fn earliest(one: Option<Timestamp>, other: Option<Timestamp>) -> Option<Timestamp> {
    one.into_iter().chain(other).min()
}

struct CheckedChat {
    /// The notification that's due now.
    event: Option<OutboxEvent>,
    /// When the chat is due again.
    next_at: Option<Timestamp>,
}

/// A chat as the policy sees it, with the messages to quote.
pub(crate) struct LoadedWait<'a> {
    pub(crate) wait: Wait,
    chat: &'a Conversation,
    messages: CustomerMessages,
    requests: Vec<Message>,
    unread: Vec<Message>,
    blocked_network: Option<NetworkHash>,
    settings: &'a NotificationSettings,
    now: Timestamp,
}

impl<'a> LoadedWait<'a> {
    pub(crate) async fn load(
        conn: &mut Conn,
        chat: &'a Conversation,
        settings: &'a NotificationSettings,
        now: Timestamp,
    ) -> QueryResult<Self> {
        let (reply, handling, messages) = run_all!(
            conn,
            unanswered::last_reply(conn, chat.id),
            handling::load(conn, chat, now),
            CustomerMessages::load(conn, chat.id),
        )?;

        // Without contact details, there's nothing to do about an ordinary reply that didn't arrive.
        let can_follow_up = chat.phone.is_some() || chat.email.is_some() || chat.is_urgent(now);
        let failed = if chat.has_undelivered_reply() && can_follow_up { reply.as_ref() } else { None };
        let since = earliest(chat.open_wait(), failed.map(|reply| reply.created_at.min(now)));
        let requests = match since {
            Some(since) => messages.requests(conn, since).await?,
            None => Vec::new(),
        };

        let is_urgent_answer = |message: &Message| {
            let is_first = requests.as_slice().first().is_some_and(|first| first.seq == message.seq);
            let answers = |reply: &Message| {
                reply.seq < message.seq
                    && handling.expects_answer(chat.urgent_since, reply.created_at, message.created_at)
            };
            is_first && reply.as_ref().is_some_and(answers) && message.is_urgent_statement()
        };
        let summarize = |message: &Message| {
            let is_claimed_emergency = handling.claimed_seq.is_some() && chat.is_urgent(now);
            let is_pressing = is_claimed_emergency && (message.is_urgent() || message.is_call());
            let intent = match is_pressing {
                true if is_urgent_answer(message) => Intent::UrgentAnswer,
                true => Intent::Question,
                false => message.intent()?,
            };
            let at = if message.created_at.is_ahead_of(now) { since? } else { message.created_at };
            Some(CustomerMessage { seq: message.seq, at, intent })
        };

        let blocked_network = blocked_networks::blocked_network_of(conn, chat, now).await?;
        let wait = Wait {
            status: chat.status,
            group: chat.group_id,
            since,
            urgent_since: chat.urgent_since,
            has_undelivered_reply: failed.is_some(),
            is_blocked: chat.is_blocked,
            is_from_blocked_network: blocked_network.is_some(),
            handling,
            phone_reply: reply
                .as_ref()
                .and_then(|reply| Some(PhoneReply { by: reply.recipient_id?, at: reply.created_at })),
            requests: requests.iter().filter_map(summarize).collect(),
            unannounced: None,
            ignored: 0,
            last_ignored_at: now,
        };
        Ok(Self { wait, chat, messages, requests, unread: Vec::new(), blocked_network, settings, now })
    }

    /// Only ingest knows whether a message was automatic, so it sets `has_new_messages` for those that weren't.
    async fn find_unannounced(&mut self, conn: &mut Conn, has_new_messages: bool) -> QueryResult<()> {
        let chat = self.chat;
        if chat.is_blocked {
            return self.find_held_hazards(conn).await;
        }

        // The first message is announced when the chat starts.
        let seen = chat.seen_by_agent.max(1);
        if seen >= chat.last_seq {
            return Ok(());
        }

        let announced = unanswered::announced_seq(conn, chat).await?.max(seen);
        self.unread = self.messages.after(conn, chat.seen_by_agent, Timestamp::default()).await?;
        let new = self.messages.after(conn, announced, Timestamp::default()).await?;

        let is_news = |message: &Message| {
            // A reaction may quote the business's name, which only ingest takes into account.
            let is_latest = has_new_messages && message.seq == chat.last_seq && message.intent().is_some();
            is_latest || unanswered::is_outstanding(chat, message)
        };
        self.unread.retain(is_news);
        let latest_at = self.unread.last().map_or_default(|message| message.created_at);
        self.unread.retain(|message| latest_at.since(message.created_at) < QUOTED_WITHIN);

        self.wait.unannounced = new
            .iter()
            .filter(|message| is_news(message))
            .filter(|message| has_new_messages || Some(message.created_at) == chat.open_wait())
            .find_map(|message| {
                Some(CustomerMessage { seq: message.seq, at: message.created_at, intent: message.intent()? })
            });

        self.count_ignored(conn, seen, announced).await
    }

    /// The hazards that a blocked chat has reported since its last alert.
    async fn find_held_hazards(&mut self, conn: &mut Conn) -> QueryResult<()> {
        let Some(alerted_at) = self.chat.state().blocked_alert_at(self.now) else { return Ok(()) };

        self.unread = unanswered::hazards_after(conn, self.chat.id, alerted_at).await?;
        self.wait.unannounced = self.unread.as_slice().first().map(|message| CustomerMessage {
            seq: message.seq,
            at: message.created_at,
            intent: Intent::Statement,
        });
        Ok(())
    }

    /// Counts the messages that were announced but are still unread. The more there are, the longer the next one waits.
    async fn count_ignored(&mut self, conn: &mut Conn, seen: i64, announced: i64) -> QueryResult<()> {
        let last_ignored = self.unread.iter().rfind(|message| message.seq <= announced);
        // In a long run of messages, that one may not be loaded.
        let is_complete = self.unread.len() < usize::from(unanswered::EACH_END);
        self.wait.last_ignored_at = match last_ignored {
            Some(message) if is_complete => message.created_at,
            _ => self.now,
        };

        // For the same reason, count by sequence number. Auto-replies have those too, so they're subtracted.
        let before_unread = self.unread.as_slice().first().map_or(seen, |first| seen.max(first.seq - 1));
        let from = before_unread.min(announced);
        let automatic = auto_replies::seqs_between(conn, self.chat.id, from, announced).await?.len();
        let ignored = (from..announced).count().saturating_sub(automatic);
        self.wait.ignored = u32::try_from(ignored).unwrap_or(u32::MAX);
        Ok(())
    }

    /// Asks the policy what's due, and saves the chat's new timers.
    async fn check(
        &self,
        conn: &mut Conn,
        stored: Chat,
        default_country: Country,
        clock: &dyn Clock,
    ) -> QueryResult<CheckedChat> {
        let Self { chat, now, .. } = *self;
        let mut check = self.wait.check(self.settings, now);
        let offer_at = self.request_urgent_offer(conn).await?;
        check.repeat_at = earliest(check.repeat_at, offer_at);
        lifecycle::apply_loaded(conn, chat.id, stored, self.wait.handling, Event::Checked(check), now)
            .await?;

        let event = match check.notice {
            Some(notice) => self.event(conn, notice, default_country, clock).await?,
            None => None,
        };
        Ok(CheckedChat { event, next_at: earliest(check.repeat_at, check.announce_at) })
    }

    /// A customer who texts is offered a way to make the chat urgent. Returns when to ask again.
    async fn request_urgent_offer(&self, conn: &mut Conn) -> QueryResult<Option<Timestamp>> {
        let Some(since) = self.chat.open_wait() else { return Ok(None) };
        let is_texting = self.requests.last().is_some_and(|message| message.channel == MessageChannel::Sms);
        if !is_texting {
            return Ok(None);
        }

        automatic_texts::request(conn, self.chat.id).await?;

        let requested_at: Vec<_> =
            self.requests.iter().map(|request| request.created_at.max(since)).collect();
        let since = waited_since(&requested_at).unwrap_or(since);
        Ok(Some(self.settings.first_reminder_at(since)).filter(|at| *at > self.now))
    }

    async fn event(
        &self,
        conn: &mut Conn,
        notice: WaitNotice,
        default_country: Country,
        clock: &dyn Clock,
    ) -> QueryResult<Option<OutboxEvent>> {
        let Self { chat, settings, now, .. } = *self;
        let urgent_message =
            if chat.is_urgent(now) { conversation::urgent_message(conn, chat).await? } else { None };
        let subject = match self.subject(notice, urgent_message.as_ref()) {
            [] => urgent_message.as_slice(),
            messages => messages,
        };
        let [trigger, ..] = subject else { return Ok(None) };

        // An announcement that quiet hours can hold replaces the earlier ones, so it quotes their messages too.
        let may_be_held = notice.occasion == Occasion::Message
            && !notice.is_urgent
            && !matches!(notice.audience, Audience::ActivePhone(_));
        let quoted = if may_be_held { &self.unread } else { subject };

        // Staff get the number to return a call, or with a reminder about someone who can't be texted.
        let has_called = quoted.iter().any(Message::is_call);
        let callback = if has_called || notice.occasion != Occasion::Message {
            let callback = reachability::callback(conn, chat, settings, default_country).await?;
            callback.filter(|to| has_called || !to.can_text)
        } else {
            None
        };

        let introduction = conversation::introduction(conn, chat).await?;
        let due = DueNotice {
            chat: chat.details(),
            notice,
            owner: self.wait.owner(now),
            reminders_sent: chat.reminders_sent,
            passed_by: self.wait.passer_to_skip(notice, now),
            trigger: trigger.details(),
            quoted: quoted.iter().map(Message::details).collect(),
            opening: choose_opening(&introduction),
            urgent_message: urgent_message.as_ref().map(Message::details),
            callback,
            is_chat_blocked: chat.is_blocked,
            blocked_network: self.blocked_network,
            settings,
            now,
        };
        let event = wait_event(clock, &due);

        decision_log::due_notice(chat.id, event.id, notice);
        Ok(Some(event.into()))
    }

    /// The messages that the notice is about.
    fn subject(&self, notice: WaitNotice, urgent_message: Option<&Message>) -> &[Message] {
        if notice.occasion == Occasion::Message
            && let Some(first) = self.wait.unannounced
        {
            return &self.unread[self.unread.partition_point(|message| message.seq < first.seq)..];
        }
        let Some(last) = self.requests.last() else { return &[] };

        // A short repeat shows only its first words, so older small talk mustn't come before an emergency.
        let from = match urgent_message {
            Some(cause) => cause.created_at.minus(ACTIVE_CHAT_WINDOW),
            None => last.created_at.minus(QUOTED_WITHIN),
        };

        // If the customer wrote again after an emergency was claimed, only those messages are news.
        let known_up_to = self.wait.handling.claimed_seq.filter(|seq| notice.is_urgent && *seq < last.seq);
        let is_old = |message: &Message| {
            message.created_at < from || known_up_to.is_some_and(|seq| message.seq <= seq)
        };
        let current = &self.requests[self.requests.partition_point(is_old)..];

        // An ordinary reminder leaves new messages to their own announcement.
        let is_announced = |message: &Message| self.wait.unannounced.is_none_or(|new| message.seq < new.seq);
        let announced = &current[..current.partition_point(is_announced)];
        if notice.is_urgent || announced.is_empty() { current } else { announced }
    }
}
