//! HTTP settings: listeners, public URLs and limits.

use std::net::SocketAddr;
use std::str::FromStr;
use std::time::Duration;

use deskbell_domain::business::widget_settings::WebOrigin;
use ipnet::IpNet;
use serde::Deserialize;
use url::Url;

use super::deserializers;
use super::layers::Layers;
use super::validation::{Section, Validator};

/// The header in which a trusted proxy names the client.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ForwardedHeader {
    /// Used by nginx, Caddy, Traefik, HAProxy and cloud load balancers.
    #[default]
    XForwardedFor,
    /// RFC 7239.
    Forwarded,
}

impl FromStr for ForwardedHeader {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text.to_ascii_lowercase().as_str() {
            "x-forwarded-for" => Ok(Self::XForwardedFor),
            "forwarded" => Ok(Self::Forwarded),
            _ => Err("expected x-forwarded-for or forwarded"),
        }
    }
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HttpSettings {
    /// Addresses and networks of proxies trusted to report the client's address. Empty trusts none.
    #[serde(deserialize_with = "deserializers::networks")]
    pub trusted_proxies: Vec<IpNet>,
    /// The header those proxies write: `x-forwarded-for` or `forwarded`. The other is client-controlled and ignored.
    #[serde(deserialize_with = "deserializers::parsed")]
    pub forwarded_header: ForwardedHeader,
    /// Largest JSON body that is read.
    pub body_limit_bytes: usize,
    /// How long a client may take to send the headers, and again the body.
    pub request_timeout_ms: u64,
    /// How long a connection may be idle, or its client may stop reading.
    pub keep_alive_ms: u64,
    /// Per HTTP worker.
    pub max_connections: usize,
    /// Connections the kernel may hold before they are accepted.
    pub backlog: u32,
}

impl HttpSettings {
    pub fn request_timeout(&self) -> Duration {
        Duration::from_millis(self.request_timeout_ms)
    }

    pub fn keep_alive(&self) -> Duration {
        Duration::from_millis(self.keep_alive_ms)
    }
}

impl Section for HttpSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.in_range("body_limit_bytes", self.body_limit_bytes, 16_384, 16_777_216);
        check.positive("request_timeout_ms", self.request_timeout_ms);
        check.in_range("max_connections", self.max_connections, 1, 1_000_000);
        check.in_range("backlog", self.backlog, 1, 65_535);
    }
}

/// `[public]`: the services' public URLs.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PublicSettings {
    /// The chat API's URL for customers.
    #[serde(deserialize_with = "deserializers::url")]
    pub chat_url: Url,
    /// The admin panel's URL, and the base of the link in each SMS.
    #[serde(deserialize_with = "deserializers::url")]
    pub admin_url: Url,
    /// The URL for Twilio's callbacks. If unset, Twilio is polled for message status.
    #[serde(default, deserialize_with = "deserializers::optional_url")]
    pub notifier_url: Option<Url>,
}

impl PublicSettings {
    /// Derives unset public URLs from the bind addresses.
    pub(super) fn default_to_bind_addresses(
        &mut self,
        layers: &Layers,
        chat_api: &ChatApiSettings,
        admin_api: &AdminApiSettings,
    ) {
        for (key, url, bind) in [
            ("public.chat_url", &mut self.chat_url, chat_api.bind),
            ("public.admin_url", &mut self.admin_url, admin_api.bind),
        ] {
            // Port 0 gives a different port at each start.
            if layers.is_unset(key) && bind.port() != 0 {
                set_host_and_port(url, bind);
            }
        }
    }
}

fn set_host_and_port(url: &mut Url, bind: SocketAddr) {
    let ip = bind.ip();
    let is_localhost = ip.is_loopback() || ip.is_unspecified();
    let host = if is_localhost { Ok(()) } else { url.set_ip_host(ip) };
    host.and_then(|()| url.set_port(Some(bind.port())))
        .expect("the default HTTP URL accepts a host and port");
}

impl Section for PublicSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.base_url("chat_url", &self.chat_url);
        check.base_url("admin_url", &self.admin_url);
        let path = self.admin_url.path();
        check.expect(
            "admin_url",
            path == "/" || self.admin_url.cannot_be_a_base(),
            format!(
                "the admin panel can't be served from a subpath ({path}); use a dedicated hostname, \
                 such as https://desk.example.com"
            ),
        );
        if let Some(url) = &self.notifier_url {
            check.base_url("notifier_url", url);
        }
    }
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChatApiSettings {
    /// Port 0 picks a free one.
    #[serde(deserialize_with = "deserializers::socket")]
    pub bind: SocketAddr,
    /// HTTP workers; 0 means one per core.
    pub workers: usize,
    /// `https://example.com`, `https://*.example.com` for subdomains, or `*` for all. Empty allows only the API's own
    /// pages and the websites listed in the panel.
    #[serde(deserialize_with = "deserializers::list")]
    pub allowed_origins: Vec<String>,
    /// New conversations from one address in an hour; 0 sets no limit.
    pub conversations_per_ip_per_hour: u32,
    /// Urgent chats per address, whether by keyword or marked by the customer; further marks are ignored. 0
    /// sets no limit. A wider network gets 3 times as many.
    pub urgent_marks_per_hour: u32,
    /// Messages from one address in a minute; also allows this number times 17 KB an hour. 0 sets no limit.
    pub messages_per_ip_per_minute: u32,
    /// Messages in one conversation in a minute; 0 sets no limit.
    pub messages_per_visitor_per_minute: u32,
    /// Each 4 MB counts as an additional file.
    pub files_per_ip_per_hour: u32,
    /// Stored megabytes. Chats without a reply get a quarter of this.
    pub file_mb_per_ip_per_day: u32,
    /// Pages of messages read from one address in a minute; 0 sets no limit.
    pub reads_per_ip_per_minute: u32,
    /// Maximum widget connections; 0 sets no limit.
    pub live_connections: usize,
    /// Maximum widget connections per address; 0 sets no limit.
    pub live_connections_per_ip: usize,
    /// The average interval at which open chats are reloaded, in case a hint was lost.
    pub live_look_interval_ms: u64,
    /// How long the link in a text to a customer is valid.
    pub customer_link_ttl_s: u64,
    /// Whether `/demo` shows a page with the chat on it.
    #[serde(deserialize_with = "deserializers::parsed")]
    pub demo: DemoPage,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DemoPage {
    /// Shown while `public.chat_url` is on this machine, where no customer sees it.
    Auto,
    Shown,
    Hidden,
}

impl FromStr for DemoPage {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text.to_ascii_lowercase().as_str() {
            "auto" => Ok(Self::Auto),
            "true" => Ok(Self::Shown),
            "false" => Ok(Self::Hidden),
            _ => Err("expected auto, true or false"),
        }
    }
}

impl ChatApiSettings {
    pub fn live_refresh_interval(&self) -> Duration {
        Duration::from_millis(self.live_look_interval_ms)
    }

    /// Normalized to the form that browsers send.
    pub fn allowed_origins(&self) -> Vec<String> {
        let canonical = |text: &String| {
            text.parse().map_or_else(|_| text.trim_end_matches('/').to_owned(), WebOrigin::into)
        };
        self.allowed_origins.iter().map(canonical).collect()
    }
}

/// Mobile and desktop apps serve their pages from a custom scheme, such as `capacitor://localhost`.
fn is_app_origin(origin: &str) -> bool {
    origin.split_once("://").is_some_and(|(scheme, host)| {
        let is_known =
            ["app", "capacitor", "chrome-extension", "ionic", "moz-extension", "tauri"].contains(&scheme);
        // Any other scheme is more likely a typo, unless the host shows that it's an app.
        let is_local = host.trim_end_matches('/') == "localhost" && url::Url::parse(origin).is_ok();
        (is_known || is_local) && format!("https://{host}").parse::<WebOrigin>().is_ok()
    })
}

impl Section for ChatApiSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.in_range("workers", self.workers, 0, 1024);
        check.in_range("live_look_interval_ms", self.live_look_interval_ms, 10, 600_000);
        check.positive("customer_link_ttl_s", self.customer_link_ttl_s);
        for origin in self.allowed_origins.iter().filter(|origin| *origin != "*") {
            let detail = format!(
                "expected websites such as https://www.example.com or https://*.example.com, or *, \
                 not {origin:?}"
            );
            check.expect(
                "allowed_origins",
                origin.parse::<WebOrigin>().is_ok() || is_app_origin(origin),
                detail,
            );
        }
    }
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AdminApiSettings {
    /// Port 0 picks a free one.
    #[serde(deserialize_with = "deserializers::socket")]
    pub bind: SocketAddr,
    /// HTTP workers; 0 means one per core.
    pub workers: usize,
    /// Requests from one address in a minute; 0 sets no limit.
    pub requests_per_ip_per_minute: u32,
    pub self_check_interval_ms: u64,
}

impl Section for AdminApiSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.in_range("self_check_interval_ms", self.self_check_interval_ms, 1, 3_600_000);
        check.in_range("workers", self.workers, 0, 1024);
    }
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MonitoringSettings {
    /// Serves `/metrics` and the detailed `/readyz`; must not be reachable from the internet. Off if unset.
    #[serde(default, deserialize_with = "deserializers::optional_socket")]
    pub bind: Option<SocketAddr>,
}

impl Section for MonitoringSettings {
    fn check(&self, _check: &mut Validator<'_>) {}
}

/// `[sms_notifier]`: the listener for Twilio's callbacks.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SmsNotifierSettings {
    /// Port 0 picks a free one.
    #[serde(deserialize_with = "deserializers::socket")]
    pub bind: SocketAddr,
    /// HTTP workers; 0 means one per core.
    pub workers: usize,
}

impl Section for SmsNotifierSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.in_range("workers", self.workers, 0, 1024);
    }
}
