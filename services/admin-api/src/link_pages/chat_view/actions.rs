//! The buttons that change a chat.

use deskbell_domain::conversations::ConversationStatus;
use deskbell_store::model::conversation::PassStatus;
use maud::{Html, html};

use super::{ChatPage, chat_path, is_waiting};

impl ChatPage<'_> {
    pub(super) fn action(&self, path: &str, label: &str) -> Html {
        html! {
            form method="post" action=(format_args!("{}/{path}", chat_path(self.holder.conversation_id))) {
                input type="hidden" name="seen" value=(self.conversation.last_seq);
                button.quiet type="submit" { (label) }
            }
        }
    }

    pub(super) fn actions(&self) -> Html {
        let chat = &self.conversation;
        let is_open = chat.status != ConversationStatus::Closed;
        let is_urgent = chat.is_urgent(self.files.addresses.clock.now())
            || (chat.urgent_since.is_some() && is_waiting(chat));

        html! {
            div.actions {
                @if self.pass_status == PassStatus::Available { (self.action("pass", "Pass to the team")) }
                @if is_open && is_urgent { (self.action("not-urgent", "Not urgent")) }
                @if is_waiting(chat) { (self.action("end-wait", "No reply needed")) }
                @if is_open && !is_waiting(chat) {
                    (self.action("close", "Close chat"))
                }
                // Like a quick reply, it only fills the reply box.
                @if let Some(request) = &self.review_request && !chat.is_blocked {
                    button.quiet form="answer" name="quick_reply" value=(request) formnovalidate { "Ask for a review" }
                }
            }
            @if is_waiting(chat) { (self.outcome_buttons()) }
            @if is_open && !is_urgent {
                details id="emergency" {
                    summary { "Is this an emergency?" }
                    p { "We'll notify your team, even during quiet hours, until someone claims the chat." }
                    (self.action("mark-urgent", "Mark urgent"))
                }
            }
            @if is_waiting(chat) {
                details id="unanswered" {
                    summary { "Close without replying?" }
                    p { "The customer is still waiting. They'll see “This chat has ended,” and your team \
                         won't get more reminders." }
                    (self.action("close", "Close chat"))
                }
            }
            @if self.reach.can_text {
                details id="opt-out" {
                    summary { "Asked not to be texted?" }
                    p { "We won't text this number again, in any chat. Only the customer can undo this, by \
                         texting START." }
                    (self.action("stop-texting", "Stop texting this customer"))
                }
            }
            @if chat.first_reply_at.is_some() { (self.spam_prompt()) }
        }
    }

    /// Until the first reply, it's below the messages, where someone woken by a sales pitch will see it.
    pub(super) fn spam_prompt(&self) -> Html {
        html! {
            @if !self.conversation.is_blocked {
                details id="spam" {
                    summary { "Spam?" }
                    div {
                        p { "Blocking stops this chat's notifications, except for one a day about gas, fire, or carbon \
                             monoxide. If it started by text, the number is blocked too." }
                        @if self.can_block_network {
                            p { "Until midnight, you'll get at most one ordinary and one urgent text an hour about new \
                                 chats from the same IP address, and no reminders or calls, except for \
                                 safety hazards." }
                        }
                        (self.action("block", "Block chat"))
                    }
                }
            }
        }
    }
}
