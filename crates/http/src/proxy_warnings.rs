//! Detects a misconfigured reverse proxy from its requests, and logs each finding once.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, OnceLock, PoisonError};

use actix_web::http::header::{self, HeaderMap, HeaderName};
use deskbell_runtime::settings::Reachability;

use crate::client_ip::parse_address;

/// Used for detection only; the client's address comes from `http.forwarded_header` alone.
pub(crate) const FORWARDED_HEADERS: [HeaderName; 3] =
    [header::X_FORWARDED_FOR, header::FORWARDED, HeaderName::from_static("x-real-ip")];

/// Headers in which CDNs, and the proxies behind them, report the original client.
pub(crate) const CDN_HEADERS: [HeaderName; 4] = [
    HeaderName::from_static("cf-connecting-ip"),
    HeaderName::from_static("true-client-ip"),
    HeaderName::from_static("fastly-client-ip"),
    header::X_FORWARDED_FOR,
];

static UNTRUSTED: OnceLock<IpAddr> = OnceLock::new();
static CDN: OnceLock<IpAddr> = OnceLock::new();
/// The other address that each client has forwarded for; `None` once there are several.
static FORWARDED_FOR: Mutex<BTreeMap<IpAddr, Option<IpAddr>>> = Mutex::new(BTreeMap::new());
const TRACKED_CLIENTS_MAX: usize = 128;
static DROPS_WEBSOCKETS: AtomicBool = AtomicBool::new(false);

/// Proxy problems that this process has observed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProxyWarnings {
    /// A proxy that is not trusted, so all its clients count as one.
    pub untrusted: Option<IpAddr>,
    /// A client that has forwarded for several addresses: probably a CDN server.
    pub cdn: Option<IpAddr>,
    /// The latest WebSocket handshake was stripped, so chats fall back to polling.
    pub drops_websockets: bool,
}

impl ProxyWarnings {
    /// Since the process started.
    pub fn current() -> Self {
        Self {
            untrusted: UNTRUSTED.get().copied(),
            cdn: CDN.get().copied(),
            drops_websockets: DROPS_WEBSOCKETS.load(Ordering::Relaxed),
        }
    }
}

/// A local peer that sends forwarding headers is a proxy missing from the settings; a public peer may be faking them.
pub(crate) fn detect_untrusted_proxy(peer: IpAddr, headers: &HeaderMap) {
    if Reachability::from_ip(peer) == Reachability::Public {
        return detect_cdn(peer, headers);
    }
    let is_proxy = FORWARDED_HEADERS.iter().any(|name| headers.contains_key(name));
    if is_proxy && UNTRUSTED.set(peer).is_ok() {
        tracing::warn!(
            proxy = %peer,
            "requests are coming through an untrusted proxy, so all customers share one rate limit; add \
             {peer} to DESKBELL__HTTP__TRUSTED_PROXIES"
        );
    }
}

/// Any one client can fake these headers, so a CDN is reported only when two clients have each forwarded for
/// several addresses.
pub(crate) fn detect_cdn(client: IpAddr, headers: &HeaderMap) {
    if CDN.get().is_some() {
        return;
    }

    let first = |name| parse_address(headers.get(name)?.to_str().ok()?.split(',').next()?);
    let Some(forwarded_for) = CDN_HEADERS.iter().find_map(first).map(|address| address.to_canonical()) else {
        return;
    };
    if forwarded_for == client || Reachability::from_ip(forwarded_for) != Reachability::Public {
        return;
    }

    let mut clients = FORWARDED_FOR.lock().unwrap_or_else(PoisonError::into_inner);
    if clients.len() >= TRACKED_CLIENTS_MAX {
        clients.clear();
    }

    let visitor = clients.entry(client).or_insert(Some(forwarded_for));
    if *visitor == Some(forwarded_for) {
        return;
    }
    *visitor = None;

    let is_cdn = clients.values().filter(|visitor| visitor.is_none()).count() > 1;
    if is_cdn && CDN.set(client).is_ok() {
        tracing::warn!(
            proxy = %client,
            "multiple customers are connecting through {client} and share one rate limit; if it belongs to \
             your CDN, trust the CDN's networks (see docs/installation.md)"
        );
    }
}

/// A WebSocket handshake without its hop-by-hop headers (RFC 9110 §7.6.1) was stripped by a proxy. An intact one
/// clears the finding.
pub fn detect_stripped_handshake(headers: &HeaderMap) {
    if !headers.contains_key(header::SEC_WEBSOCKET_KEY) {
        return;
    }
    let is_stripped = !headers.contains_key(header::UPGRADE);
    let was_stripped = DROPS_WEBSOCKETS.swap(is_stripped, Ordering::Relaxed);
    if is_stripped && !was_stripped {
        tracing::warn!(
            "reverse proxy is not forwarding WebSockets, so chats fall back to polling every few seconds; \
             forward the Upgrade and Connection headers (see the nginx example in docs/installation.md)"
        );
    }
}
