use deskbell_domain::incoming_calls::CallOutcome;
use deskbell_store::model::conversation::Message;
use maud::{Markup, html};

use super::{ChatPage, chat_path};

impl ChatPage<'_> {
    pub(super) fn calls_between(&self, message: &Message, next: Option<&Message>) -> Markup {
        let calls = self.calls.iter().filter(|call| {
            call.called_at >= message.created_at && next.is_none_or(|next| call.called_at < next.created_at)
        });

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

    /// The script opens this after a tap on a phone number. It's always there while someone should call, because
    /// the call may start from a text instead.
    pub(super) fn call_prompt(&self) -> Markup {
        let chat = &self.conversation;
        let should_call = chat.needs_reply_since().is_some()
            && (self.number().is_some() || self.messages.iter().any(Message::is_call));

        html! {
            details id="called" data-live data-expected[should_call] {
                summary { "Did you call them?" }
                div.actions {
                    @for (spoke, label) in [(true, "I spoke to them"), (false, "No answer")] {
                        form method="post" action=(format_args!("{}/calls", chat_path(chat.id))) {
                            input type="hidden" name="seen" value=(chat.last_seq);
                            input type="hidden" name="spoke" value=(spoke);
                            button.quiet[!spoke] type="submit" { (label) }
                        }
                    }
                }
            }
        }
    }
}
