use deskbell_domain::connections::transcript::{AskedBy, Said, Transcript};
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::{Author, TextPrivacy};
use deskbell_domain::notices::wording::MailText;
use deskbell_mail::{Failure, Mail};
use deskbell_store::StoreResult;
use deskbell_store::model::connection::{Outgoing, Tried};
use deskbell_store::model::export::WholeChat;

use super::{chat, chat_is_gone, failed, given_up};
use crate::state::AppState;
use crate::view::chat_line::{Wording, is_cut};

const MESSAGES_MAX: i64 = 2_000;
const CHARS_MAX: usize = 300_000;

pub(super) async fn send(state: &AppState, row: &Outgoing) -> StoreResult<Tried> {
    let mailer = match &state.courier.mailer {
        Some(Ok(mailer)) => mailer,
        Some(Err(error)) => return Ok(failed(format!("Couldn't use the email server: {error}."))),
        None => return Ok(failed("Email isn't set up. Set MAIL_URL and MAIL_FROM for admin-api.")),
    };
    let wording = Wording::read(state).await?;
    let text = match (&row.body, chat(state, row.conversation_id, MESSAGES_MAX).await?) {
        (Some(kept), _) => Some(kept.clone()),
        (None, Some(mut chat)) => {
            // Redact private texts: the email may go to the widget's user, who may not be the person who
            // texted.
            if row.event != AskedBy::Setting.as_str() {
                for withheld in
                    chat.messages.iter_mut().filter(|message| message.by_text == Some(TextPrivacy::Withheld))
                {
                    (withheld.body, withheld.files) = ("(SMS)".to_owned(), Attachments::default());
                }
            }
            let write = if row.event == AskedBy::Customer.as_str() { for_customer } else { for_company };
            let (subject, body) = write(&wording, &chat);
            let subject = subject.replace(char::is_control, " ");
            state.store.keep_outgoing_body(row.id, &format!("{subject}\n\n{body}")).await?
        }
        (None, None) => None,
    };
    let Some(text) = text else { return Ok(chat_is_gone()) };
    let ((subject, body), id) = (MailText::parts(&text), &row.id.to_string());
    let to = row.address.as_deref().unwrap_or_default();
    let Err(error) =
        mailer.send(&Mail { id, thread: None, sender_name: &wording.business_name, to, subject, body }).await
    else {
        return Ok(Tried::default());
    };
    Ok(match error.failure {
        Failure::Address => given_up("This address can't receive email. Check it for typos."),
        Failure::Content => given_up(format!("The email server rejected the message: {error}")),
        _ => failed(format!(
            "Couldn't send the email. Run `deskbell doctor` to test the email server. Error: {error}"
        )),
    })
}

/// Ends at the last staff reply, so a visitor can't email unreviewed text to a stranger.
fn for_customer(wording: &Wording, chat: &WholeChat) -> (String, String) {
    let locale = chat.conversation.locale.as_deref().unwrap_or_default();
    let last_reply =
        chat.messages.iter().rposition(|message| message.author == Author::Agent && message.auto.is_none());
    let said = chat.messages.iter().take(last_reply.map_or(0, |index| index + 1)).map(|message| Said {
        by: (message.author == Author::Agent).then(|| wording.business_name.clone()),
        at: message.created_at,
        words: message.files.marked_in(locale, &message.body),
    });
    let said: Vec<Said> = said.collect();
    Transcript { said: &said, is_cut: is_cut(chat), clock: &wording.clock }.for_customer(
        &wording.business_name,
        locale,
        CHARS_MAX,
    )
}

fn for_company(wording: &Wording, whole: &WholeChat) -> (String, String) {
    let chat = &whole.conversation;
    let details =
        [("Name", &chat.name), ("Phone", &chat.phone), ("Email", &chat.email), ("Page", &chat.page_url)];
    let details: String =
        details.iter().filter_map(|(label, value)| Some(format!("{label}: {}\n", value.as_ref()?))).collect();
    let subject =
        format!("{}: chat with {}", wording.business_name, chat.name.as_deref().unwrap_or("a customer"));
    (subject, format!("{details}\n{}", wording.transcript(whole, CHARS_MAX)).trim_start().to_owned())
}
