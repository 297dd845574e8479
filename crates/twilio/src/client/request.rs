use std::fmt;

use jiff::Timestamp;
use jiff::tz::TimeZone;
use url::Url;

const PAGE_SIZE_MAX: u16 = 1_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sender {
    /// One of the account's numbers, E.164.
    From(String),
    /// A Messaging Service, `MG…`, which chooses a number.
    MessagingService(String),
}

#[derive(Clone, PartialEq, Eq)]
pub struct NewMessage {
    /// E.164.
    pub to: String,
    pub sender: Sender,
    /// The text, 1 to 1,600 characters.
    pub body: String,
    pub status_callback: Option<Url>,
    /// How long the message may wait in Twilio's queue, 1 to 36,000 seconds. Twilio's default is ten hours.
    pub validity_period_s: Option<u32>,
}

impl NewMessage {
    pub(super) fn to_form(&self) -> Vec<(&'static str, String)> {
        let sender = match &self.sender {
            Sender::From(number) => ("From", number.clone()),
            Sender::MessagingService(sid) => ("MessagingServiceSid", sid.clone()),
        };
        let mut form = vec![("To", self.to.clone()), sender, ("Body", self.body.clone())];
        form.extend(self.status_callback.as_ref().map(|url| ("StatusCallback", url.to_string())));
        form.extend(self.validity_period_s.map(|seconds| ("ValidityPeriod", seconds.to_string())));
        form
    }
}

impl fmt::Debug for NewMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("NewMessage")
            .field("sender", &self.sender)
            .field("status_callback", &self.status_callback.is_some())
            .finish_non_exhaustive()
    }
}

#[derive(Clone, Default, PartialEq, Eq)]
pub struct ListFilter {
    pub to: Option<String>,
    pub from: Option<String>,
    /// Only messages sent or received on or after this instant's UTC day; Twilio documents no finer filter.
    pub since_day_of: Option<Timestamp>,
    /// Messages per page, 1 to 1,000; Twilio's default is 50.
    pub page_size: Option<u16>,
}

impl ListFilter {
    pub(super) fn append_to(&self, url: &mut Url) {
        let mut query = url.query_pairs_mut();
        query.extend_pairs(self.to.as_ref().map(|to| ("To", to)));
        query.extend_pairs(self.from.as_ref().map(|from| ("From", from)));
        let day = self.since_day_of.map(|at| TimeZone::UTC.to_datetime(at).date().to_string());
        query.extend_pairs(day.map(|day| ("DateSent>", day)));
        query.extend_pairs(self.page_size.map(|size| ("PageSize", size.clamp(1, PAGE_SIZE_MAX).to_string())));
    }
}

impl fmt::Debug for ListFilter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ListFilter").field("page_size", &self.page_size).finish_non_exhaustive()
    }
}
