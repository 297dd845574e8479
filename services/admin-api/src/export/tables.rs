//! Chats and messages, one line each.

use deskbell_domain::connections::csv::Table;
use deskbell_store::model::export::WholeChat;
use serde_json::{Value, json};

use super::download::Download;
use crate::view::chat_line::{MESSAGES_MAX, Wording};

/// The fields of `ChatLine`; what a person looks for first comes first.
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
    download.send("[".to_owned()).await?;
    while let Some(chats) = download.next_chats(MESSAGES_MAX).await? {
        let mut text = String::new();
        for chat in &chats {
            text += &format!("{before}\n{}", serde_json::to_string(&wording.line(chat))?);
            before = ",";
        }
        download.send(text).await?;
    }
    download.send("\n]\n".to_owned()).await
}

pub(crate) async fn chats_as_csv(download: &mut Download, separator: char) -> anyhow::Result<()> {
    csv(download, (CHAT_COLUMNS, separator), MESSAGES_MAX, |wording, chat| vec![json!(wording.line(chat))])
        .await
}

pub(crate) async fn messages_as_csv(download: &mut Download, separator: char) -> anyhow::Result<()> {
    csv(download, (MESSAGE_COLUMNS, separator), i64::MAX, message_rows).await
}

fn message_rows(wording: &Wording, chat: &WholeChat) -> Vec<Value> {
    let rows = chat.messages.iter().map(|message| {
        let by = wording.author(message);
        json!({
            "sent_local": wording.clock.for_tables(message.created_at),
            "customer_name": chat.conversation.name,
            "author": if by.is_none() { "customer" } else if message.auto.is_some() { "automatic" } else { "company" },
            "by": by,
            "text": message.marked(),
            "sent_at": message.created_at,
            "chat_id": message.conversation_id,
            "seq": message.seq,
        })
    });
    rows.collect()
}

async fn csv(
    download: &mut Download,
    (columns, separator): (&'static [&'static str], char),
    messages_max: i64,
    rows: fn(&Wording, &WholeChat) -> Vec<Value>,
) -> anyhow::Result<()> {
    let (wording, mut has_rows) = (Wording::read(&download.state).await?, false);
    let table = Table { columns, separator, country: wording.clock.country() };
    download.send(table.head()).await?;
    while let Some(chats) = download.next_chats(messages_max).await? {
        download
            .send(chats.iter().flat_map(|chat| rows(&wording, chat)).map(|row| table.row(&row)).collect())
            .await?;
        has_rows = true;
    }
    download.send(Table::end(has_rows).to_owned()).await
}
