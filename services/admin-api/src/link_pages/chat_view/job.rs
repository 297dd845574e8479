//! The job's details, outcome, and notes.

use deskbell_domain::ClientNoteId;
use deskbell_domain::conversations::job::Outcome;
use deskbell_store::model::conversation::Message;
use maud::{Html, html};

use super::{ChatPage, chat_path, is_between};
use crate::link_pages::linkify::{linkify, linkify_job_details};

impl ChatPage<'_> {
    pub(super) fn job_details(&self) -> Html {
        html! {
            div id="job" data-live {
                @if let Some(details) = &self.job.details {
                    p dir="auto" tabindex="0" role="region" aria-label="Job details" {
                        (linkify_job_details(details, self.clock.country()))
                    }
                }
            }
        }
    }

    pub(super) fn outcome_buttons(&self) -> Html {
        let action = format!("{}/outcome", chat_path(self.conversation.id));
        html! {
            form.outcomes method="post" action=(action) aria-label="Outcome" {
                @for outcome in Outcome::ALL {
                    @if self.job.outcome == Some(outcome) {
                        button aria-pressed="true" { (outcome.label()) }
                    } @else {
                        button name="outcome" value=(outcome) aria-pressed="false" { (outcome.label()) }
                    }
                }
            }
        }
    }

    pub(super) fn notes_between(&self, message: &Message, next: Option<&Message>) -> Html {
        html! {
            @for note in self.notes.iter().filter(|note| is_between(note.created_at, message, next)) {
                li.agent.note {
                    p dir="auto" { (linkify(&note.body, self.clock.country())) }
                    span.by {
                        "Note from " bdi { (self.names.teammate(note.author.id).name) } ", "
                        (self.clock.format_time(note.created_at))
                    }
                }
            }
        }
    }

    /// It isn't updated live, because that would erase what's being typed.
    pub(super) fn note_form(&self) -> Html {
        html! {
            details id="note" {
                summary { span { "Add a note" } span { "Cancel note" } }
                form method="post" action=(format_args!("{}/notes", chat_path(self.conversation.id))) {
                    input type="hidden" name="client_note_id" value=(ClientNoteId::from_uuid(self.form_id.as_uuid()));
                    label for="note-text" { "Only your team can see notes. No one is notified." }
                    textarea id="note-text" name="note" rows="2" required {}
                    button type="submit" { "Save note" }
                }
            }
        }
    }
}
