use deskbell_domain::conversations::Via;
use deskbell_domain::conversations::message_input::mailto_uri;
use maud::{Html, html};

use super::ChatPage;
use crate::view::offline_reply::{CustomerReachability, OfflineReplyState};

impl ChatPage<'_> {
    /// Renders the latest reply's delivery status, so an unread reply doesn't look delivered.
    pub(super) fn delivery_status(&self) -> Html {
        let CustomerReachability { state, at, why, next, shortened, .. } = self.reach;
        let send_time = at.map_or_default(|at| self.clock.format_past(at));
        let at = at.map_or_default(|at| self.clock.format_time(at));
        let is_pending = match state {
            Some(state) => matches!(
                state,
                OfflineReplyState::Follows | OfflineReplyState::Sending | OfflineReplyState::Sent
            ),
            None => next.by.is_none() && self.conversation.waiting_since.is_none(),
        };

        html! {
            div id="away" role="status" data-live data-moving[is_pending] {
                @match state {
                    _ if self.conversation.is_blocked => (self.action("reopen", "Unblock")),
                    None => (self.offline_status()),
                    Some(OfflineReplyState::Follows) if next.by.is_none() || next.text_only => (self.offline_status()),
                    Some(OfflineReplyState::Follows) if self.presence.online => {},
                    Some(OfflineReplyState::Follows) => { "We'll send your reply by " (self.channel_name()) " shortly." },
                    Some(OfflineReplyState::Night) => {
                        "It's nighttime for the customer, so we'll text them at " (send_time) ". "
                        (self.action("send-now", "Send now"))
                    },
                    Some(OfflineReplyState::Sending) => { "Sending by " (self.channel_name()) "…" },
                    Some(OfflineReplyState::Sent) => { "Sent by " (self.channel_name()) " " (at) },
                    Some(OfflineReplyState::Delivered) => { "Delivered by text " (at) },
                    Some(OfflineReplyState::Simulated) => "Logged only, not sent. Texting isn't set up.",
                    Some(OfflineReplyState::NotReached) => {
                        strong.urgent { "Not delivered." } " " (why.unwrap_or_default())
                        div.actions {
                            @if let Some(number) = self.number() {
                                a.button href=(format_args!("tel:{number}")) { "Call" }
                            } @else if let Some(uri) = self.conversation.email.as_deref().and_then(mailto_uri) {
                                a.button href=(uri) { "Send email" }
                            }
                            (self.action("end-wait", "Done"))
                        }
                    },
                }
                @if shortened { " (shortened, with a link to the rest)" }
            }
        }
    }

    fn channel_name(&self) -> &str {
        if self.reach.by == Some(Via::Mail) { "email" } else { "text" }
    }

    fn offline_status(&self) -> Html {
        let next = self.reach.next;
        // A chat that began with a text, call, or form has no website to leave.
        let has_no_widget =
            (self.number().is_some() || self.conversation.email.is_some()) && !self.presence.online;
        let shows_next_step = next.text_only
            || next.is_opted_out()
            || self.presence.left_at.is_some()
            || (has_no_widget && next.by.is_none());

        html! {
            @if next.text_only {
                "Replies are sent by text only. "
            } @else if let Some(left_at) = self.presence.left_at {
                bdi { (self.customer()) } " left the website (" (self.clock.format_time(left_at)) "). "
            }
            @if shows_next_step {
                @match (next.by, self.number()) {
                    (Some(_), _) if next.text_only => {},
                    (Some(Via::Text), _) => "We'll text them your reply.",
                    (Some(Via::Mail), _) => "We'll email them your reply.",
                    (None, Some(number)) => {
                        (next.why.unwrap_or_default()) " " a href=(format_args!("tel:{number}")) { "Call them" } "."
                        @if next.allows_manual_text() {
                            " " a href=(format_args!("sms:{number}")) { "Send a text" } " from this phone instead."
                        }
                    },
                    (None, None) => "They'll see your reply if they come back.",
                }
            }
        }
    }
}
