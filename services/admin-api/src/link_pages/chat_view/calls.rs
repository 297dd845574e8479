use deskbell_domain::incoming_calls::CallOutcome;
use deskbell_store::model::conversation::Message;
use maud::{Html, html};

use super::{ChatPage, chat_path, is_between};

impl ChatPage<'_> {
    pub(super) fn calls_between(&self, message: &Message, next: Option<&Message>) -> Html {
        let calls = self.calls.iter().filter(|call| is_between(call.called_at, message, next));

        html! {
            @for call in calls {
                li.told {
                    span {
                        bdi { (call.teammate_name) }
                        @match call.outcome {
                            CallOutcome::Spoke => " spoke to the customer, ",
                            CallOutcome::NoAnswer => " called and got no answer, ",
                            CallOutcome::Answered => " answered a call from this number, ",
                        }
                        (self.clock.format_time(call.called_at))
                    }
                }
            }
        }
    }

    /// An emergency's claimant usually calls. Unless they say so, the check on their claim wakes the whole team.
    pub(super) fn claimant_call_prompt(&self) -> Html {
        html! {
            div id="spoke" data-live {
                @if self.is_unreached_claim { (self.call_button(CallOutcome::Spoke)) }
            }
        }
    }

    /// The script opens this after a tap on a phone number. It's always there while someone should call, because
    /// the call may start from a text instead.
    pub(super) fn call_prompt(&self) -> Html {
        let should_call = self.conversation.needs_reply_since().is_some()
            && (self.number().is_some() || self.messages.iter().any(Message::is_call));

        html! {
            details id="called" data-live data-expected[should_call && !self.is_unreached_claim] {
                summary { "Did you call them?" }
                div.actions {
                    (self.call_button(CallOutcome::Spoke))
                    (self.call_button(CallOutcome::NoAnswer))
                }
            }
        }
    }

    fn call_button(&self, outcome: CallOutcome) -> Html {
        let chat = &self.conversation;
        let spoke = outcome == CallOutcome::Spoke;
        html! {
            form method="post" action=(format_args!("{}/calls", chat_path(chat.id))) {
                input type="hidden" name="seen" value=(chat.last_seq);
                input type="hidden" name="spoke" value=(spoke);
                button.quiet[!spoke] type="submit" { @if spoke { "I spoke to them" } @else { "No answer" } }
            }
        }
    }
}
