//! Works out what an MMS contains before it's stored. Locations and contact cards become part of its text, so that
//! the notification includes them.

use std::time::Duration;

use deskbell_domain::conversations::files::FileKind;
use deskbell_domain::conversations::vcard;
use deskbell_domain::offline_replies::is_opt_out_request;
use tokio::time::{sleep, timeout};

use crate::providers::{MmsMedia, ReceivedSms};

/// The longest that an MMS waits for its types or cards. Twilio gives a webhook 15 seconds.
const TIMEOUT: Duration = Duration::from_secs(3);
/// Attachments can be available slightly later than their message.
const RETRY_DELAY: Duration = Duration::from_millis(400);

pub(crate) struct MmsContents {
    /// The files for the fetcher, in its order. `None` is an unsupported type.
    pub(crate) files: Vec<Option<FileKind>>,
    /// Each card's media ID and text.
    cards: Vec<(String, String)>,
}

impl MmsContents {
    /// If the provider is slow, cards are left to the fetcher, which stores them as downloads.
    pub(crate) async fn inspect(provider: Option<&dyn MmsMedia>, sms: &ReceivedSms) -> Self {
        let needs_lookup =
            sms.media.iter().any(|media_type| media_type.as_deref().is_none_or(vcard::is_vcard_type));
        if let Some(provider) = provider.filter(|_| needs_lookup && !is_command(&sms.body)) {
            let retried = async {
                loop {
                    match Self::look_up(provider, sms).await {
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
        let mut types: Vec<&str> =
            sms.media.iter().map(|media_type| media_type.as_deref().unwrap_or("image/jpeg")).collect();
        types.sort_by_key(|media_type| vcard::is_vcard_type(media_type));
        Self { files: types.into_iter().map(FileKind::from_mms_type).collect(), cards: Vec::new() }
    }

    async fn look_up(provider: &dyn MmsMedia, sms: &ReceivedSms) -> anyhow::Result<Self> {
        let listed = provider.list(&sms.sid).await?;
        anyhow::ensure!(listed.len() >= sms.media.len(), "the provider hasn't listed the attachments yet");
        let mut contents = Self { files: Vec::new(), cards: Vec::new() };
        for (id, media_type) in listed {
            if !vcard::is_vcard_type(&media_type) {
                contents.files.push(FileKind::from_mms_type(&media_type));
            } else if let Some(text) =
                vcard::to_text(&String::from_utf8_lossy(&provider.fetch(&sms.sid, &id).await?))
            {
                contents.cards.push((id, text));
            } else {
                contents.files.push(None);
            }
        }
        Ok(contents)
    }

    pub(crate) fn append_cards(&self, body: String) -> String {
        let add_line =
            |body: String, (_, card): &(String, String)| format!("{body}\n{card}").trim_start().to_owned();
        self.cards.iter().fold(body, add_line)
    }

    /// Call this once the text is stored. A card that can't be deleted stays at the provider.
    pub(crate) async fn delete_cards(&self, provider: &dyn MmsMedia, sid: &str) {
        let deleted = timeout(TIMEOUT, async {
            for (id, _) in &self.cards {
                provider.delete(sid, id).await?;
            }
            anyhow::Ok(())
        });
        if !matches!(deleted.await, Ok(Ok(()))) {
            tracing::warn!(sms.sid = sid, "failed to delete a contact card from the provider");
        }
    }
}

/// An opt-out, or a teammate's choice of chat. Added text would change its meaning, so its cards stay files.
fn is_command(body: &str) -> bool {
    is_opt_out_request(body) || (body.contains(char::is_numeric) && !body.contains(char::is_alphabetic))
}
