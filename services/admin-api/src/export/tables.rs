//! CSV and JSON exports with one row per chat or message.

use deskbell_domain::connections::csv::Table;
use deskbell_store::model::conversation::{Conversation, Message};
use deskbell_store::model::export::WholeChat;
use serde_json::{Value, json};

use super::download::{Download, MESSAGES_AT_ONCE};
use crate::view::chat_line::{MESSAGES_MAX, Wording};

/// The fields of `ConversationSummary`, most useful first.
#[rustfmt::skip]
const CHAT_COLUMNS: &[&str] = &[
    "started_local", "customer_name", "customer_phone", "customer_email", "first_message", "status", "is_urgent",
    "answered_after_s", "answered_by", "step", "rating", "rating_words", "messages", "texts", "page_url", "language",
    "customer_id", "is_blocked", "closed_local", "started_at", "closed_at", "chat_id", "chat_url", "transcript",
];
const MESSAGE_COLUMNS: &[&str] =
    &["sent_local", "customer_name", "author", "by", "text", "sent_at", "chat_id", "seq"];

pub(crate) async fn chats_as_json(download: &mut Download) -> anyhow::Result<()> {
    let (wording, mut before) = (Wording::read(&download.state).await?, "");
    download.send("[").await?;
    while let Some(chats) = download.next_chats(MESSAGES_MAX).await? {
        for chat in chats {
            download.send(&format!("{before}\n{}", serde_json::to_string(&wording.line(&chat))?)).await?;
            before = ",";
        }
    }
    download.send("\n]\n").await
}

pub(crate) async fn chats_as_csv(download: &mut Download, separator: char) -> anyhow::Result<()> {
    csv(download, (CHAT_COLUMNS, separator), MESSAGES_MAX, async |download, table, wording, chat| {
        download.send(&table.row(&json!(wording.line(&chat)))).await
    })
    .await
}

pub(crate) async fn messages_as_csv(download: &mut Download, separator: char) -> anyhow::Result<()> {
    csv(
        download,
        (MESSAGE_COLUMNS, separator),
        MESSAGES_AT_ONCE.into(),
        async |download, table, wording, chat| {
            let mut page = chat.messages;
            while !page.is_empty() {
                for message in &page {
                    download.send(&table.row(&message_row(wording, &chat.conversation, message))).await?;
                }
                page = download.messages_after(&page, chat.conversation.last_seq).await?;
            }
            Ok(())
        },
    )
    .await
}

fn message_row(wording: &Wording, chat: &Conversation, message: &Message) -> Value {
    let by = wording.author(message);
    json!({
        "sent_local": wording.clock.for_tables(message.created_at),
        "customer_name": chat.name,
        "author": if by.is_none() { "customer" } else if message.auto.is_some() { "automatic" } else { "company" },
        "by": by,
        "text": message.marked(),
        "sent_at": message.created_at,
        "chat_id": message.conversation_id,
        "seq": message.seq,
    })
}

async fn csv(
    download: &mut Download,
    (columns, separator): (&'static [&'static str], char),
    messages_max: i64,
    write_rows: impl AsyncFn(&mut Download, Table, &Wording, WholeChat) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let (wording, mut has_rows) = (Wording::read(&download.state).await?, false);
    let table = Table { columns, separator, country: wording.clock.country() };
    download.send(&table.head()).await?;
    while let Some(chats) = download.next_chats(messages_max).await? {
        for chat in chats {
            write_rows(download, table, &wording, chat).await?;
        }
        has_rows = true;
    }
    download.send(Table::end(has_rows)).await
}
