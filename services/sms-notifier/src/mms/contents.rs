//! Works out what an MMS contains before it's stored. Locations and contact cards are summarized in its text, so
//! that the notification includes them.

use std::time::Duration;

use deskbell_domain::conversations::files::MmsPart;
use deskbell_domain::conversations::{Author, vcard};
use deskbell_domain::offline_replies::is_opt_out_request;
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use crate::providers::{MmsMedia, ReceivedSms};

/// The longest that an MMS waits for its types or cards. Twilio gives a webhook 15 seconds.
const TIMEOUT: Duration = Duration::from_secs(3);
/// Attachments can be available slightly later than their message.
const RETRY_DELAY: Duration = Duration::from_millis(400);
/// With the longest SMS, this still fits in a message.
const SUMMARIES_CHARS_MAX: usize = 2_000;

pub(crate) struct MmsContents {
    parts: Vec<MmsPart>,
    card_summaries: Vec<String>,
}

impl MmsContents {
    /// If the provider is slow, cards get no summary.
    pub(crate) async fn inspect(provider: Option<&dyn MmsMedia>, sms: &ReceivedSms, author: Author) -> Self {
        let needs_lookup =
            sms.media.iter().any(|media_type| media_type.as_deref().is_none_or(vcard::is_vcard_type));
        if needs_lookup
            && let Some(provider) = provider
            && !is_command(&sms.body)
        {
            let retried = async {
                loop {
                    match Self::look_up(provider, sms, author).await {
                        Ok(contents) => break contents,
                        Err(error) => {
                            tracing::debug!(error = format!("{error:#}"), "MMS attachments aren't ready");
                        }
                    }
                    sleep(RETRY_DELAY).await;
                }
            };
            if let Ok(contents) = timeout(TIMEOUT, retried).await {
                return contents;
            }
        }

        let types = sms.media.iter().map(|media_type| media_type.as_deref().unwrap_or("image/jpeg"));
        Self { parts: types.map(MmsPart::from_media_type).collect(), card_summaries: Vec::new() }
    }

    async fn look_up(provider: &dyn MmsMedia, sms: &ReceivedSms, author: Author) -> anyhow::Result<Self> {
        let listed = provider.list(&sms.sid).await?;
        anyhow::ensure!(listed.len() >= sms.media.len(), "the provider hasn't listed the attachments yet");
        let mut contents = Self { parts: Vec::new(), card_summaries: Vec::new() };
        for (id, media_type) in listed {
            let mut part = MmsPart::from_media_type(&media_type);
            if let MmsPart::Card { is_summarized } = &mut part {
                let card = provider.fetch(&sms.sid, &id).await?;
                let summary = spawn_blocking(move || vcard::summarize(&card, author)).await?;
                *is_summarized = summary.is_some();
                contents.card_summaries.extend(summary);
            }
            contents.parts.push(part);
        }
        Ok(contents)
    }

    pub(crate) fn append_cards(&self, body: String) -> String {
        let summaries: String = self.card_summaries.join("\n").chars().take(SUMMARIES_CHARS_MAX).collect();
        if summaries.is_empty() { body } else { format!("{body}\n{summaries}").trim_start().to_owned() }
    }

    /// The parts to store, in the fetcher's order.
    pub(crate) fn into_parts(mut self, stores_files: bool, author: Author) -> Vec<MmsPart> {
        // The file of a teammate's card has their private notes.
        if author == Author::Agent {
            self.parts.retain(|part| part.needs_file());
            for part in self.parts.iter_mut().filter(|part| matches!(part, MmsPart::Card { .. })) {
                *part = MmsPart::Unsupported;
            }
        }
        if !stores_files {
            self.parts.retain(|part| part.needs_file());
            self.parts.fill(MmsPart::Unsupported);
        }
        self.parts.sort_by_key(|part| matches!(part, MmsPart::Card { .. }));
        self.parts
    }
}

/// An opt-out, or a teammate's choice of chat. Added text would change its meaning, so its cards get no summary.
fn is_command(body: &str) -> bool {
    is_opt_out_request(body) || (body.contains(char::is_numeric) && !body.contains(char::is_alphabetic))
}
