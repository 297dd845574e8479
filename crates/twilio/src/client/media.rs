//! Inbound MMS attachments. URLs are built locally, so credentials only ever go to Twilio's API host.

use reqwest::header::LOCATION;
use serde::Deserialize;
use url::Url;

use super::outcome::{ReadError, describe_error, read_body};
use super::{Client, read_response};

/// Twilio allows up to 5 MB per MMS.
const BYTES_MAX: usize = 6_000_000;
/// Twilio redirects to its CDN, which may redirect to S3.
const REDIRECTS_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Media {
    pub sid: String,
    pub content_type: String,
}

#[derive(Deserialize)]
struct MediaPage {
    media_list: Vec<Media>,
}

impl Client {
    pub async fn list_media(&self, message_sid: &str) -> Result<Vec<Media>, ReadError> {
        let page: MediaPage = self.read(self.media_url(message_sid, None, ".json")).await?;
        Ok(page.media_list)
    }

    /// The media may not be available right after the message arrives.
    pub async fn fetch_media(&self, message_sid: &str, media_sid: &str) -> Result<Vec<u8>, ReadError> {
        let mut request = self.authorized(self.http.get(self.media_url(message_sid, Some(media_sid), "")));
        for _ in 0..=REDIRECTS_MAX {
            let response = request
                .send()
                .await
                .map_err(|error| ReadError::Transport(describe_error(&error.without_url())))?;
            if response.status().is_success() {
                return read_body(response, BYTES_MAX).await.map_err(ReadError::Transport);
            }

            let next = response
                .headers()
                .get(LOCATION)
                .and_then(|next| response.url().join(next.to_str().ok()?).ok());
            let is_redirect = response.status().is_redirection();
            match next {
                Some(next) if is_redirect && next.scheme() == response.url().scheme() => {
                    request = self.http.get(next);
                }
                _ => {
                    return Err(ReadError::Api {
                        status: response.status().as_u16(),
                        code: None,
                        retry_after: None,
                    });
                }
            }
        }

        Err(ReadError::InvalidResponse("too many redirects".to_owned()))
    }

    /// Twilio keeps media until it's explicitly deleted.
    pub async fn delete_media(&self, message_sid: &str, media_sid: &str) -> Result<(), ReadError> {
        match self
            .authorized(self.http.delete(self.media_url(message_sid, Some(media_sid), ".json")))
            .send()
            .await
        {
            Ok(response) if response.status().is_success() => Ok(()),
            failed => read_response::parse_read_response(failed).await,
        }
    }

    fn media_url(&self, message_sid: &str, media_sid: Option<&str>, suffix: &str) -> Url {
        let segment = |sid: &str| sid.chars().filter(char::is_ascii_alphanumeric).collect::<String>();
        let media = media_sid.map_or_default(|sid| format!("/{}", segment(sid)));
        self.account_url(&format!("/Messages/{}/Media{media}{suffix}", segment(message_sid)))
    }
}
