//! CSV and JSON exports with one row per chat or message.

use deskbell_domain::integrations::csv::CsvFormat;
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::{Conversation, Message};
use deskbell_store::model::export::FullConversation;
use serde_json::{Value, json};

use super::download::{Download, MESSAGE_PAGE_SIZE};
use crate::state::AppState;
use crate::view::conversation_summary::{ConversationFormatter, MESSAGES_MAX};

/// The fields of `ConversationSummary`, most useful first.
#[rustfmt::skip]
const CHAT_COLUMNS: &[&str] = &[
    "started_local", "customer_name", "customer_phone", "customer_email", "first_message", "status", "is_urgent",
    "answered_after_s", "answered_by", "step", "rating", "rating_words", "messages", "texts", "page_url", "language",
    "customer_id", "is_blocked", "closed_local", "started_at", "closed_at", "chat_id", "chat_url", "transcript",
    "source", "was_urgent", "outcome", "job_details",
];
const MESSAGE_COLUMNS: &[&str] =
    &["sent_local", "customer_name", "author", "by", "text", "sent_at", "chat_id", "seq"];

pub(crate) async fn chats_as_json(download: &mut Download) -> anyhow::Result<()> {
    let formatter = load_formatter(&download.state).await?;
    let mut delimiter = "";
    download.send("[").await?;
    while let Some(chats) = download.next_chats(MESSAGES_MAX).await? {
        for chat in chats {
            download
                .send(&format!("{delimiter}\n{}", serde_json::to_string(&formatter.summary(&chat))?))
                .await?;
            delimiter = ",";
        }
    }
    download.send("\n]\n").await
}

pub(crate) async fn chats_as_csv(download: &mut Download, separator: char) -> anyhow::Result<()> {
    write_csv(download, CHAT_COLUMNS, separator, MESSAGES_MAX, async |download, table, formatter, chat| {
        download.send(&table.row(&json!(formatter.summary(&chat)))).await
    })
    .await
}

pub(crate) async fn messages_as_csv(download: &mut Download, separator: char) -> anyhow::Result<()> {
    write_csv(
        download,
        MESSAGE_COLUMNS,
        separator,
        MESSAGE_PAGE_SIZE.into(),
        async |download, table, formatter, chat| {
            let mut page = chat.messages;
            while !page.is_empty() {
                for message in &page {
                    download.send(&table.row(&message_row(formatter, &chat.conversation, message))).await?;
                }
                page = download.messages_after(&page, chat.conversation.last_seq).await?;
            }
            Ok(())
        },
    )
    .await
}

fn message_row(formatter: &ConversationFormatter, chat: &Conversation, message: &Message) -> Value {
    let by = formatter.author(message);
    json!({
        "sent_local": formatter.clock.format_for_csv(message.created_at),
        "customer_name": chat.name,
        "author": if by.is_none() { "customer" } else if message.auto.is_some() { "automatic" } else { "company" },
        "by": by,
        "text": message.body_with_file_labels(),
        "sent_at": message.created_at,
        "chat_id": message.conversation_id,
        "seq": message.seq,
    })
}

async fn write_csv(
    download: &mut Download,
    columns: &'static [&'static str],
    separator: char,
    messages_max: i64,
    write_rows: impl AsyncFn(
        &mut Download,
        CsvFormat,
        &ConversationFormatter,
        FullConversation,
    ) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let formatter = load_formatter(&download.state).await?;
    let table = CsvFormat { columns, separator };
    download.send(&table.header()).await?;

    let mut has_rows = false;
    while let Some(chats) = download.next_chats(messages_max).await? {
        for chat in chats {
            write_rows(download, table, &formatter, chat).await?;
        }
        has_rows = true;
    }

    download.send(CsvFormat::footer(has_rows)).await
}

async fn load_formatter(state: &AppState) -> StoreResult<ConversationFormatter> {
    ConversationFormatter::load(&state.store, &state.site, state.now()).await
}
