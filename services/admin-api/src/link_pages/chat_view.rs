use std::time::Duration;

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use deskbell_domain::business::local_time::BusinessClock;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::files::UPLOAD_OVERDUE_AFTER;
use deskbell_domain::conversations::message_input::mailto_uri;
use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::conversations::quick_reply::{QuickReply, fill_name};
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::phone::extract_number;
use deskbell_domain::{ClientMessageId, Timestamp};
use deskbell_files::Files;
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::chat_call::ChatCall;
use deskbell_store::model::conversation::{Assignee, Conversation, Message, PassStatus};
use deskbell_store::model::job::Job;
use deskbell_store::model::note::Note;
use maud::{Html, html};

use super::icons::{BACK, MORE, PHONE, SEND, icon};
use super::layout::chat_page;
use super::linkify::linkify;
use super::status_line::{is_waiting, status_line, texted_summary};
use super::{CHAT_LIST_PATH, attachments, business_clock, chat_path};
use crate::conversations::cancel_fallback_texts::on_view;
use crate::conversations::review_request;
use crate::principal::LinkHolder;
use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::conversation::Presence;
use crate::view::offline_reply::CustomerReachability;
use crate::view::user::Names;

mod actions;
mod calls;
mod delivery_status;
mod job;

/// Older messages are only in the inbox.
const MESSAGES_MAX: u16 = 200;

/// Messages by one author within this time are grouped.
const GROUPING_WINDOW: Duration = Duration::from_secs(5 * 60);

/// An unsent reply and its error, redisplayed so the text isn't lost.
#[derive(Clone, Copy, Default)]
pub(super) struct Draft<'a> {
    pub(super) text: &'a str,
    pub(super) error: Option<&'a str>,
}

/// Renders the chat page, and marks the chat as seen if `is_visible`.
pub(super) async fn show(
    state: &AppState,
    holder: LinkHolder,
    status: StatusCode,
    draft: Draft<'_>,
    is_visible: bool,
) -> Result<HttpResponse, Problem> {
    let id = holder.conversation_id;
    let store = &state.store;

    let conversation = store.conversation(id).await?.ok_or_else(no_such_conversation)?;
    let earlier = (conversation.last_seq - i64::from(MESSAGES_MAX)).max(0);
    let messages = store.messages(id, earlier, MESSAGES_MAX).await?.messages;
    let online_until = store.visitors_online_until(&[id]).await?;
    let reach = store
        .customer_reachability(std::slice::from_ref(&conversation), state.site.default_country, state.now())
        .await;

    let mut texted = None;
    if conversation.first_reply_at.is_none() {
        let deliveries = store.conversation_deliveries(id, MESSAGES_MAX.into()).await?;
        texted = texted_summary(&deliveries, holder.recipient_id);
    }

    let mut notes = store.notes(id, MESSAGES_MAX.into()).await?;
    notes.retain(|note| note.author.is_by_link);

    let is_unreached_emergency = conversation.is_urgent(state.now()) && is_waiting(&conversation);
    let is_unreached_claim = is_unreached_emergency
        && store.owner(&conversation, state.now()).await? == Owner::Claimed(holder.recipient_id.into());

    let chat = ChatPage {
        is_unreached_claim,
        notes,
        job: store.job(id).await?,
        is_escalating: store.is_escalating(&conversation, state.now()).await?,
        can_block_network: store.chats_with_blockable_network(&[id], state.now()).await?.contains(&id),
        pass_status: store
            .pass_status(&conversation, Assignee::Recipient(holder.recipient_id), state.now())
            .await?,
        texted,
        calls: store.chat_calls(&[id]).await?.remove(&id).unwrap_or_default(),
        files: &state.files,
        holder,
        others: OtherChats::read(state, holder).await?,
        names: Names::load(store).await?,
        clock: business_clock(state).await?,
        form_id: ClientMessageId::mint(&*state.clock),
        quick_replies: store.quick_replies().await?.replies.into_vec(),
        review_request: review_request::draft(store, &conversation).await?,
        presence: Presence::at(state.now(), online_until.get(&id).copied()),
        reach: CustomerReachability::new(reach?[0], state.now()),
        conversation,
        messages,
    };

    // Last, so that a page that fails to load cancels no notification.
    if is_visible {
        mark_seen(state, &chat.conversation).await?;
        on_view(state, id, Assignee::Recipient(holder.recipient_id), chat.conversation.last_seq).await;
    }

    Ok(chat_page(&state.site, status, &format!("Chat with {}", chat.customer()), &chat.render(draft)))
}

async fn mark_seen(state: &AppState, chat: &Conversation) -> Result<(), Problem> {
    if chat.seen_by_agent < chat.last_seq
        && state.store.mark_seen(chat.id, Author::Agent, chat.last_seq).await?
    {
        let seen = ConversationActivity::Seen { author: Author::Agent, seq: chat.last_seq };
        hint::publish_activity(&state.bus, chat.id, seen);
    }
    Ok(())
}

/// The other chats that are open in this browser.
struct OtherChats {
    count: usize,
    waiting: usize,
}

impl OtherChats {
    async fn read(state: &AppState, holder: LinkHolder) -> Result<Self, Problem> {
        let opened = state.store.opened_chats(holder.browser, state.now()).await?;
        let ids: Vec<_> = opened.iter().map(|opened| opened.conversation_id).collect();
        let mut chats = state.store.conversations_by_ids(&ids).await?;
        chats.retain(|chat| chat.id != holder.conversation_id);
        Ok(Self { count: chats.len(), waiting: chats.iter().filter(|chat| is_waiting(chat)).count() })
    }
}

struct ChatPage<'a> {
    files: &'a Files,
    /// The "Texted you and Mia" line, shown until the first reply.
    texted: Option<String>,
    holder: LinkHolder,
    others: OtherChats,
    names: Names,
    clock: BusinessClock,
    form_id: ClientMessageId,
    quick_replies: Vec<QuickReply>,
    review_request: Option<String>,
    presence: Presence,
    reach: CustomerReachability,
    conversation: Conversation,
    is_escalating: bool,
    can_block_network: bool,
    pass_status: PassStatus,
    messages: Vec<Message>,
    calls: Vec<ChatCall>,
    job: Job,
    /// Only those written on a link page.
    notes: Vec<Note>,
    /// Whether the viewer has claimed an emergency, and has yet to reach the customer.
    is_unreached_claim: bool,
}

impl ChatPage<'_> {
    fn customer(&self) -> String {
        self.conversation.display_name()
    }

    /// The script replaces elements with `data-live` when they change.
    fn render(&self, draft: Draft<'_>) -> Html {
        html! {
            (self.header())
            (self.job_details())
            (self.claimant_call_prompt())
            details id="more" data-live {
                summary.sign aria-label="More" { (icon(MORE)) }
                div.menu {
                    (self.actions())
                    (self.customer_details())
                    p {
                        a href=(format_args!("/inbox/{}", self.conversation.id)) { "Open full inbox" }
                        " (login required)"
                    }
                }
            }
            // Laid out bottom-up, so that it opens at the latest message even without a script.
            div id="thread" tabindex="0" role="region" aria-label="Messages" data-customer=(self.customer()) {
                p id="refresh" { a href=(chat_path(self.holder.conversation_id)) { "Show new messages" } }
                (self.note_form())
                ol.messages id="messages" data-live {
                    @if self.messages.first().is_some_and(|message| message.seq > 1) {
                        li { "Open the full inbox to see earlier messages." }
                    }
                    @for (index, message) in self.messages.iter().enumerate() {
                        (self.message(message, self.messages.get(index + 1)))
                        (self.calls_between(message, self.messages.get(index + 1)))
                        (self.notes_between(message, self.messages.get(index + 1)))
                    }
                    @if let Some(texted) = &self.texted { li.told { (texted) } }
                    @if self.conversation.first_reply_at.is_none() { li.told { (self.spam_prompt()) } }
                    // While the customer waits, these are in the menu.
                    @if !is_waiting(&self.conversation) { li.told { (self.outcome_buttons()) } }
                }
            }
            (self.call_prompt())
            (self.delivery_status())
            (self.reply_form(draft))
        }
    }

    fn header(&self) -> Html {
        let chat = &self.conversation;
        html! {
            header id="head" data-live {
                @if self.others.count > 0 {
                    a.back href=(CHAT_LIST_PATH) aria-label=(format_args!("All chats, {} waiting", self.others.waiting)) {
                        (icon(BACK)) @if self.others.waiting > 0 { strong { (self.others.waiting) } }
                    }
                }
                div {
                    h1 { bdi { (self.customer()) } }
                    @if chat.status == ConversationStatus::Waiting || self.is_escalating {
                        (self.action("take", "Claim chat"))
                    }
                    @if let Some(number) = self.number() {
                        a.sign href=(format_args!("tel:{number}")) aria-label="Call" { (icon(PHONE)) }
                    }
                    p {
                        (status_line(chat, self.holder.recipient_id, &self.names, &self.clock))
                        @if self.pass_status == PassStatus::Passed { " · passed to the team" }
                        @if let Some(outcome) = self.job.outcome { " · " (outcome.label()) }
                        @if self.presence.online { " · on the website" }
                    }
                }
            }
        }
    }

    fn number(&self) -> Option<String> {
        extract_number(self.conversation.phone.as_deref()?, self.clock.country())
    }

    fn customer_details(&self) -> Html {
        let chat = &self.conversation;
        html! {
            dl {
                @if let Some(phone) = &chat.phone {
                    dt { "Phone" }
                    dd {
                        @match self.number() {
                            Some(number) => a href=(format_args!("tel:{number}")) { (phone) },
                            None => (phone),
                        }
                    }
                }
                @if let Some(email) = &chat.email {
                    dt { "Email" }
                    dd {
                        @match mailto_uri(email) {
                            Some(uri) => a href=(uri) { (email) },
                            None => (email),
                        }
                    }
                }
                @if let Some(page_url) = &chat.page_url { dt { "Page" } dd { (page_url) } }
            }
        }
    }

    /// Author and time are shown once per group of messages.
    fn message(&self, message: &Message, next: Option<&Message>) -> Html {
        if message.auto.is_some() {
            return html! { li.told { span { "Auto-reply: " bdi { (message.body) } } } };
        }

        let customer = self.customer();
        let by = match (message.author, message.author_id, message.recipient_id) {
            (Author::Visitor, ..) => customer.as_str(),
            _ if message.is_automated => "Integration",
            (Author::Agent, Some(user), _) => self.names.user_name(user),
            (Author::Agent, None, Some(recipient)) if recipient == self.holder.recipient_id => "You",
            (Author::Agent, None, Some(recipient)) => self.names.recipient(recipient),
            (Author::Agent, None, None) => "Teammate",
        };

        let author = |message: &Message| (message.author, message.author_id, message.recipient_id);
        let continues_group = next.is_some_and(|next| {
            author(next) == author(message)
                && next.is_automated == message.is_automated
                && next.created_at.since(message.created_at) < GROUPING_WINDOW
        });
        let seen = message.author == Author::Agent
            && message.seq == self.conversation.last_seq
            && message.seq <= self.conversation.seen_by_visitor;

        let addresses = &self.files.addresses;
        let from = format!("from {by}, {}", self.clock.format_time(message.created_at));
        let is_uploading = addresses.clock.now().since(message.created_at) < UPLOAD_OVERDUE_AFTER;
        html! {
            li.(message.author.as_str()) {
                @for file in addresses.views(&message.files) { (attachments::attachment(&file, &from, is_uploading)) }
                @if !message.body.is_empty() { p dir="auto" { (linkify(&message.body, self.clock.country())) } }
                @if !continues_group {
                    span.by {
                        span.who { bdi { (by) } ", " }
                        time datetime=(message.created_at) { (self.clock.format_time(message.created_at)) }
                        @if seen { " · Seen" }
                        @if message.channel == MessageChannel::Sms { " · by text" }
                    }
                }
            }
        }
    }

    fn reply_form(&self, draft: Draft<'_>) -> Html {
        let name = self.conversation.name.as_deref();
        let chat = chat_path(self.holder.conversation_id);
        let has_files = self.files.has_storage();
        let (action, encoding) =
            if has_files { ("files", Some("multipart/form-data")) } else { ("reply", None) };

        html! {
            form id="answer" method="post" action=(format_args!("{chat}/{action}")) enctype=[encoding] {
                input type="hidden" name="client_message_id" value=(self.form_id);
                p.wrong[draft.error.is_some()] id="notice" role="status" { (draft.error.unwrap_or_default()) }
                @if !self.quick_replies.is_empty() {
                    // Updated live, since the customer may give their name later.
                    div.quick id="quick" data-live role="group" aria-label="Quick replies" {
                        @for reply in &self.quick_replies {
                            button name="quick_reply" value=(fill_name(&reply.body, name)) formnovalidate {
                                (reply.title)
                            }
                        }
                    }
                }
                div.write {
                    @if has_files { (attachments::camera_button()) }
                    // No `maxlength`: it would silently truncate pasted text.
                    textarea id="body" name="body" rows="2" required[!has_files] aria-label="Your reply"
                        placeholder=(fill_name("Message {name}", name))
                        aria-invalid=[draft.error.map(|_| "true")] aria-describedby="notice" {
                        // A browser drops the first line break of a text area.
                        "\n" (draft.text)
                    }
                    @if has_files { (attachments::microphone_button()) }
                    button.send type="submit" aria-label="Send" { (icon(SEND)) }
                }
                @if has_files { (attachments::fallback_input()) }
            }
        }
    }
}

/// Whether something that happened `at` this time is shown after `message`.
fn is_between(at: Timestamp, message: &Message, next: Option<&Message>) -> bool {
    at >= message.created_at && next.is_none_or(|next| at < next.created_at)
}
