//! Rate limits per IP address and per customer.

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_files::NetworkLimits;
use deskbell_http::{NetworkKey, NetworkLimiter, Problem, RateLimiter};
use deskbell_runtime::settings::ChatApiSettings;

/// Handshakes per minute for each connection an IP address is allowed.
const HANDSHAKES_PER_CONNECTION: u32 = 6;

/// Storage is counted in units of this size. Each message costs two units on top of its text.
const STORAGE_UNIT_BYTES: usize = 100;
const MESSAGE_OVERHEAD_UNITS: usize = 2;
/// Hourly storage allowance per unit of the messages-per-minute limit. At 240 a minute that is 4 MB, about what
/// several hundred people type.
const HOURLY_UNITS_PER_MESSAGE: u32 = 168;
/// Minimum hourly allowance, so that some maximum-length messages always fit.
const MIN_HOURLY_UNITS: u32 = 10_000;

/// A file counts as one extra upload for every this many bytes.
const FILE_UNIT_BYTES: usize = 4_000_000;

/// All contact forms together may start as many chats as a subnet.
const FORM_SENDERS: u32 = 16;

/// Counted per process, not across instances.
pub(crate) struct RateLimits {
    conversations: NetworkLimiter,
    messages: NetworkLimiter,
    stored: NetworkLimiter,
    files: NetworkLimiter,
    pub(crate) uploads: NetworkLimits,
    reads: NetworkLimiter,
    handshakes: NetworkLimiter,
    /// Keyed by token, so knowing a conversation's id is not enough to use up its customer's allowance.
    visitor: RateLimiter<TokenHash>,
    form_sender: RateLimiter<u64>,
    forms: RateLimiter<()>,
}

impl RateLimits {
    pub(crate) fn new(settings: &ChatApiSettings) -> Self {
        Self {
            conversations: NetworkLimiter::per_hour(settings.conversations_per_ip_per_hour),
            messages: NetworkLimiter::per_minute(settings.messages_per_ip_per_minute),
            stored: NetworkLimiter::per_hour(storage_units_per_hour(settings)),
            files: NetworkLimiter::per_hour(settings.files_per_ip_per_hour),
            uploads: NetworkLimits::new(settings.file_mb_per_ip_per_day),
            reads: NetworkLimiter::per_minute(settings.reads_per_ip_per_minute),
            handshakes: NetworkLimiter::per_minute(handshakes_per_minute(settings)),
            form_sender: RateLimiter::per_hour(settings.conversations_per_ip_per_hour),
            forms: RateLimiter::per_hour(settings.conversations_per_ip_per_hour.saturating_mul(FORM_SENDERS)),
            visitor: RateLimiter::per_minute(settings.messages_per_visitor_per_minute),
        }
    }

    pub(crate) fn count_conversation(&self, network: NetworkKey) -> Result<(), Problem> {
        self.messages.check(network)?;
        self.conversations.check(network)
    }

    /// Refunds a first message that was not stored or was a duplicate, so retries during an outage do not lock the
    /// customer out afterwards.
    pub(crate) fn refund_conversation(&self, network: NetworkKey) {
        self.messages.refund(network);
        self.conversations.refund(network);
    }

    pub(crate) fn count_form(&self, sender: u64) -> Result<(), Problem> {
        self.form_sender.check(&sender)?;
        self.forms.check(&())
    }

    pub(crate) fn count_stored<'a>(
        &self,
        network: NetworkKey,
        texts: impl IntoIterator<Item = &'a str>,
    ) -> Result<(), Problem> {
        let bytes: usize = texts.into_iter().map(str::len).sum();
        let units = bytes.div_ceil(STORAGE_UNIT_BYTES) + MESSAGE_OVERHEAD_UNITS;
        self.stored.check_many(network, u32::try_from(units).unwrap_or(u32::MAX))
    }

    pub(crate) fn count_file(&self, network: NetworkKey, bytes: usize) -> Result<(), Problem> {
        self.files.check_many(network, u32::try_from(1 + bytes / FILE_UNIT_BYTES).unwrap_or(u32::MAX))
    }

    /// Refunds an upload that failed with a server error; see `refund_conversation`.
    pub(crate) fn refund_file(&self, network: NetworkKey) {
        self.files.refund(network);
    }

    pub(crate) fn count_read(&self, network: NetworkKey) -> Result<(), Problem> {
        self.reads.check(network)
    }

    pub(crate) fn count_handshake(&self, network: NetworkKey) -> Result<(), Problem> {
        self.handshakes.check(network)
    }

    pub(crate) fn count_message(&self, network: NetworkKey, visitor: TokenHash) -> Result<(), Problem> {
        self.messages.check(network)?;
        self.visitor.check(&visitor)
    }

    /// Refunds a later message; see `refund_conversation`.
    pub(crate) fn refund_message(&self, network: NetworkKey, visitor: TokenHash) {
        self.messages.refund(network);
        self.visitor.refund(&visitor, 1);
    }
}

/// 0 (unlimited) when messages are unlimited.
fn storage_units_per_hour(settings: &ChatApiSettings) -> u32 {
    match settings.messages_per_ip_per_minute {
        0 => 0,
        messages => messages.saturating_mul(HOURLY_UNITS_PER_MESSAGE).max(MIN_HOURLY_UNITS),
    }
}

/// Lets every widget at an IP address reconnect several times a minute. 0 (unlimited) if connections are
/// unlimited.
fn handshakes_per_minute(settings: &ChatApiSettings) -> u32 {
    u32::try_from(settings.live_connections_per_ip)
        .unwrap_or(u32::MAX)
        .saturating_mul(HANDSHAKES_PER_CONNECTION)
}
