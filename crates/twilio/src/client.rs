//! The HTTP client for messages and calls. It never retries, and reports each request's exact outcome.

mod calls;
mod credentials;
mod media;
mod messaging;
mod numbers;
mod outcome;
mod read_response;
mod request;
mod transport;

pub use calls::NewCall;
pub use credentials::{Auth, Credentials};
pub use media::Media;
pub use messaging::{MessagingService, Page};
pub use outcome::{ReadError, SendError};
pub use request::{ListFilter, NewMessage, Sender};
pub use transport::{BuildError, http_client};

use secrecy::ExposeSecret as _;
use url::Url;

use crate::message::{Account, Message};

#[derive(Clone, Debug)]
pub struct ClientSettings {
    /// `https://api.twilio.com` or the simulator's URL. Any path is kept as a prefix.
    pub base_url: Url,
    pub credentials: Credentials,
}

/// A client for the messages and calls of one account. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Client {
    http: reqwest::Client,
    settings: ClientSettings,
}

impl Client {
    /// `http` should come from [`http_client`]: another client might retry requests.
    pub fn new(http: reqwest::Client, settings: ClientSettings) -> Self {
        Self { http, settings }
    }

    /// Sends the request at most once. [`SendError`] says whether the message was definitely not sent,
    /// rejected, or possibly sent.
    pub async fn create_message(&self, message: &NewMessage) -> Result<Message, SendError> {
        let request = self.http.post(self.account_url("/Messages.json")).form(&message.to_form());
        outcome::parse_create_response(self.authorized(request).send().await).await
    }

    /// Reads up to `page_limit` pages, and fails rather than return a partial list if a page can't be read.
    /// Twilio doesn't document the order, or whether new messages are listed immediately.
    pub async fn list_messages(
        &self,
        filter: &ListFilter,
        page_limit: usize,
    ) -> Result<Vec<Message>, ReadError> {
        let mut url = self.account_url("/Messages.json");
        filter.append_to(&mut url);

        let mut messages = Vec::new();
        for _ in 0..page_limit {
            let mut page: read_response::MessagePage = self.read(url).await?;
            messages.append(&mut page.messages);
            match page.next_page_uri.filter(|uri| !uri.is_empty()) {
                Some(uri) => url = read_response::next_page(&self.settings.base_url, &uri)?,
                None => break,
            }
        }
        Ok(messages)
    }

    /// Returns [`ReadError::Api`] with status 404 for an unknown SID.
    pub async fn fetch_message(&self, sid: &str) -> Result<Message, ReadError> {
        self.read(self.account_url(&format!("/Messages/{}.json", path_segment(sid)))).await
    }

    /// Requires the auth token or a Main API key. Standard and Restricted keys are refused.
    pub async fn fetch_account(&self) -> Result<Account, ReadError> {
        self.read(self.account_url(".json")).await
    }

    async fn read<T: serde::de::DeserializeOwned>(&self, url: Url) -> Result<T, ReadError> {
        read_response::parse_read_response(self.authorized(self.http.get(url)).send().await).await
    }

    /// Only for idempotent updates, which are as safe to retry as reads.
    async fn update(&self, url: Url, form: &[(&str, &str)]) -> Result<(), ReadError> {
        let sent = self.authorized(self.http.post(url).form(form)).send().await;
        read_response::parse_read_response::<serde::de::IgnoredAny>(sent).await.map(drop)
    }

    fn authorized(&self, request: reqwest::RequestBuilder) -> reqwest::RequestBuilder {
        let (user, password) = self.settings.credentials.basic_auth();
        request.basic_auth(user, Some(password.expose_secret()))
    }

    fn account_url(&self, rest: &str) -> Url {
        let mut url = self.settings.base_url.clone();
        let prefix = url.path().trim_end_matches('/');
        let account = path_segment(&self.settings.credentials.account_sid);
        let path = format!("{prefix}/2010-04-01/Accounts/{account}{rest}");
        url.set_path(&path);
        url.set_query(None);
        url
    }
}

fn path_segment(sid: &str) -> String {
    form_urlencoded::byte_serialize(sid.as_bytes()).collect()
}
