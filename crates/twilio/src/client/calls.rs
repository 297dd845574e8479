//! Phone calls with inline TwiML, so Twilio doesn't need to fetch it.

use std::fmt;

use jiff::Timestamp;
use serde::Deserialize;
use url::Url;

use super::outcome::{self, ReadError, SendError};
use super::{Client, path_segment, read_response};
use crate::call::Call;

/// Short enough to hang up before most voicemail picks up.
const RING_TIMEOUT_S: u32 = 25;
/// The maximum duration of an answered call.
const TIME_LIMIT_S: u32 = 120;

#[derive(Clone, PartialEq, Eq)]
pub struct NewCall {
    /// E.164.
    pub to: String,
    /// E.164.
    pub from: String,
    /// See [`crate::twiml::announce`].
    pub twiml: String,
    /// Requested once, when the call has ended.
    pub status_callback: Option<Url>,
}

impl NewCall {
    fn to_form(&self) -> Vec<(&'static str, String)> {
        let mut form = vec![
            ("To", self.to.clone()),
            ("From", self.from.clone()),
            ("Twiml", self.twiml.clone()),
            ("Timeout", RING_TIMEOUT_S.to_string()),
            ("TimeLimit", TIME_LIMIT_S.to_string()),
        ];
        form.extend(self.status_callback.as_ref().map(|url| ("StatusCallback", url.to_string())));
        form
    }
}

impl fmt::Debug for NewCall {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("NewCall")
            .field("status_callback", &self.status_callback.is_some())
            .finish_non_exhaustive()
    }
}

#[derive(Deserialize)]
struct CallPage {
    calls: Vec<Call>,
    next_page_uri: Option<String>,
}

impl Client {
    /// Sends the request at most once, like [`Client::create_message`].
    pub async fn create_call(&self, call: &NewCall) -> Result<Call, SendError> {
        let request = self.http.post(self.account_url("/Calls.json")).form(&call.to_form());
        outcome::parse_create_response(self.authorized(request).send().await).await
    }

    /// Returns [`ReadError::Api`] with status 404 for an unknown SID.
    pub async fn fetch_call(&self, sid: &str) -> Result<Call, ReadError> {
        self.read(self.account_url(&format!("/Calls/{}.json", path_segment(sid)))).await
    }

    /// The first page, which has at most 50 calls.
    pub async fn list_calls(&self, from: &str, to: &str) -> Result<Vec<Call>, ReadError> {
        let mut url = self.account_url("/Calls.json");
        url.query_pairs_mut().append_pair("From", from).append_pair("To", to);
        let page: CallPage = self.read(url).await?;
        Ok(page.calls)
    }

    /// The account's calls on or after the UTC day of `since`, in up to `page_limit` pages of 1,000.
    pub async fn list_calls_since(
        &self,
        since: Timestamp,
        page_limit: usize,
    ) -> Result<Vec<Call>, ReadError> {
        let mut url = self.account_url("/Calls.json");
        let day = since.strftime("%Y-%m-%d").to_string();
        url.query_pairs_mut().append_pair("StartTime>", &day).append_pair("PageSize", "1000");

        let mut calls = Vec::new();
        for _ in 0..page_limit {
            let page: CallPage = self.read(url).await?;
            calls.extend(page.calls);
            match page.next_page_uri.filter(|uri| !uri.is_empty()) {
                Some(uri) => url = read_response::next_page(&self.settings.base_url, &uri)?,
                None => break,
            }
        }
        Ok(calls)
    }
}
