//! Converts a job's stored JSON payload to the format that its webhook receives.

use deskbell_domain::integrations::webhooks::{Webhook, WebhookFormat};
use serde_json::{Value, json};

const JSON: &str = "application/json";

pub(super) struct RequestBody {
    pub content_type: &'static str,
    pub body: String,
}

impl RequestBody {
    pub fn new(webhook: &Webhook, payload: String) -> Self {
        let fields: Value = serde_json::from_str(&payload).unwrap_or_default();
        let text = fields["text"].as_str().unwrap_or_default();
        let (content_type, body) = match (webhook.options.format, webhook.chat_service_field()) {
            (WebhookFormat::Json, None) => (JSON, payload),
            (WebhookFormat::Json, Some(field)) => (JSON, json!({ field: text }).to_string()),
            (WebhookFormat::Text, _) => ("text/plain; charset=utf-8", text.to_owned()),
            (WebhookFormat::AdaptiveCard, _) => {
                let url = fields["data"]["chat_url"].as_str().unwrap_or_default();
                (JSON, adaptive_card(text.trim_end_matches(url).trim_end(), url).to_string())
            }
        };
        Self { content_type, body }
    }
}

/// The message that a Teams workflow's webhook trigger expects. Unlike a `TextBlock`, a `TextRun` isn't parsed as
/// Markdown.
fn adaptive_card(summary: &str, chat_url: &str) -> Value {
    let card = json!({
        "$schema": "http://adaptivecards.io/schemas/adaptive-card.json",
        "type": "AdaptiveCard",
        "version": "1.2",
        "body": [{ "type": "RichTextBlock", "inlines": [{ "type": "TextRun", "text": summary }] }],
        "actions": [{ "type": "Action.OpenUrl", "title": "Open chat", "url": chat_url }],
    });
    json!({
        "type": "message",
        "attachments": [{ "contentType": "application/vnd.microsoft.card.adaptive", "contentUrl": null, "content": card }],
    })
}
