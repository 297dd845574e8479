use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::{Author, TextPrivacy};
use deskbell_domain::integrations::transcript::{RequestedBy, Transcript, TranscriptEntry};
use deskbell_domain::notices::templates::EmailText;
use deskbell_mail::{Email, Failure};
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::export::FullConversation;
use deskbell_store::model::integration::{AttemptResult, OutboundJob};

use super::{chat_deleted, failed, failed_permanently, load_chat};
use crate::outbound_clients::record_email_results;
use crate::state::AppState;
use crate::view::conversation_summary::{ConversationFormatter, is_truncated};

const MESSAGES_MAX: i64 = 2_000;
const CHARS_MAX: usize = 300_000;

pub(super) async fn send(state: &AppState, job: &OutboundJob) -> StoreResult<AttemptResult> {
    let mailer = match &state.outbound.mailer {
        Some(Ok(mailer)) => mailer,
        Some(Err(error)) => return Ok(failed(format!("Couldn't use the email server: {error}."))),
        None => return Ok(failed("Email isn't set up. Connect it in Settings > Twilio and email.")),
    };

    let formatter = ConversationFormatter::load(&state.store, &state.site, state.now()).await?;
    let text = match (&job.body, load_chat(state, job.conversation_id, MESSAGES_MAX).await?) {
        (Some(stored), _) => Some(stored.clone()),
        (None, Some(mut chat)) => {
            // Redact private texts: the email may go to the widget's user, who may not be the person who
            // texted.
            if !is_for_team(state, job).await? {
                for withheld in
                    chat.messages.iter_mut().filter(|message| message.privacy == Some(TextPrivacy::Withheld))
                {
                    withheld.body = "(SMS)".to_owned();
                    withheld.files = Attachments::default();
                }
            }

            let write = if job.event == RequestedBy::Customer.as_str() { for_customer } else { for_business };
            let (subject, body) = write(&formatter, &chat);
            let subject = subject.replace(char::is_control, " ");
            state.store.init_outbound_job_body(job.id, &format!("{subject}\n\n{body}")).await?
        }
        (None, None) => None,
    };
    let Some(text) = text else { return Ok(chat_deleted()) };

    let (subject, body) = EmailText::parts(&text);
    let id = &job.id.to_string();
    let to = job.address.as_deref().unwrap_or_default();
    let email = Email { id, thread: None, sender_name: &formatter.business_name, to, subject, body };
    let Err(error) = mailer.send(&email).await else {
        record_email_results(&state.store, "a transcript", &[Ok(())], state.now()).await;
        return Ok(AttemptResult::default());
    };

    Ok(match error.failure {
        Failure::Address => failed_permanently("This address can't receive email. Check it for typos."),
        Failure::Content => failed_permanently(format!("The email server rejected the message: {error}")),
        _ => failed(format!(
            "Couldn't send the email. Run `deskbell doctor` to test the email server. Error: {error}"
        )),
    })
}

/// Whether the email goes to the business's own address, or to a teammate who can read the chat anyway.
async fn is_for_team(state: &AppState, job: &OutboundJob) -> StoreResult<bool> {
    if job.event != RequestedBy::Agent.as_str() {
        return Ok(job.event == RequestedBy::Setting.as_str());
    }

    let user = state.store.user_by_email(job.address.as_deref().unwrap_or_default()).await?;
    Ok(user.is_some_and(|user| user.disabled_at.is_none()))
}

fn for_customer(formatter: &ConversationFormatter, chat: &FullConversation) -> (String, String) {
    let locale = chat.conversation.locale.as_deref().unwrap_or_default();
    // The name that the customer saw in the chat.
    let sender = |reply: &Message| reply.author_name.as_ref().unwrap_or(&formatter.business_name).clone();
    let entries = chat.messages.iter().map(|message| TranscriptEntry {
        author: (message.author == Author::Agent).then(|| sender(message)),
        is_reply: message.is_reply(),
        at: message.created_at,
        content: message.files.with_localized_label(locale, &message.body),
    });
    let entries: Vec<TranscriptEntry> = entries.collect();
    Transcript { entries: &entries, is_truncated: is_truncated(chat), clock: &formatter.clock }
        .to_customer_email(&formatter.business_name, locale, CHARS_MAX)
}

fn for_business(formatter: &ConversationFormatter, record: &FullConversation) -> (String, String) {
    let chat = &record.conversation;
    let details =
        [("Name", &chat.name), ("Phone", &chat.phone), ("Email", &chat.email), ("Page", &chat.page_url)];
    let details: String =
        details.iter().filter_map(|(label, value)| Some(format!("{label}: {}\n", value.as_ref()?))).collect();
    let subject = format!("{}: chat with {}", formatter.business_name, chat.display_name());
    (subject, format!("{details}\n{}", formatter.transcript(record, CHARS_MAX)).trim_start().to_owned())
}
