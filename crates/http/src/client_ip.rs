//! The client's address: the peer's, or the one that a trusted proxy reports.
//!
//! The forwarding header is used only on connections from a configured proxy, and is read from the right: everything
//! left of the first untrusted address was written by the client and is ignored.

use std::future::{Ready, ready};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use actix_web::dev::Payload;
use actix_web::http::header::{self, HeaderMap, HeaderName};
use actix_web::{FromRequest, HttpRequest};
use deskbell_runtime::settings::{ForwardedHeader, HttpSettings, Reachability};
use ipnet::IpNet;

use crate::proxy_warnings;

/// App data; without it no proxy is trusted.
#[derive(Debug, Clone, Default)]
pub struct TrustedProxies {
    proxies: Vec<IpNet>,
    header: ForwardedHeader,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClientIp(pub IpAddr);

/// Whether the [`ClientIp`] is a public address with no sign of being a proxy's, which everyone behind it would share.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct IsOwnAddress(pub bool);

/// The key for limits: an IPv4 address, or an IPv6 /64, since one subscriber controls at least that much.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum NetworkKey {
    V4(Ipv4Addr),
    /// The upper 64 bits.
    V6(u64),
}

impl NetworkKey {
    /// The prefixes that this network is counted under, as `(prefix length, multiple of one address's quota)`.
    /// ISPs assign an IPv6 /64, /56 or /48 (65,536 /64s), and hosting providers an IPv4 /24.
    pub const fn prefixes(self) -> &'static [(u32, u32)] {
        match self {
            Self::V4(_) => &[(32, 1), (24, 16)],
            Self::V6(_) => &[(64, 1), (56, 4), (48, 16)],
        }
    }

    /// The enclosing network with this prefix length.
    pub const fn supernet(self, bits: u32) -> Self {
        match self {
            Self::V4(address) => {
                Self::V4(Ipv4Addr::from_bits(address.to_bits() & !u32::MAX.unbounded_shr(bits)))
            }
            Self::V6(upper) => Self::V6(upper & !u64::MAX.unbounded_shr(bits)),
        }
    }

    /// The largest network that one subscriber usually has: an IPv4 /24, or an IPv6 /48.
    pub const fn widest(self) -> Self {
        match self {
            Self::V4(_) => self.supernet(24),
            Self::V6(_) => self.supernet(48),
        }
    }
}

impl TrustedProxies {
    pub fn new(settings: &HttpSettings) -> Self {
        Self { proxies: settings.trusted_proxies.clone(), header: settings.forwarded_header }
    }

    pub(crate) fn trusts(&self, address: IpAddr) -> bool {
        self.proxies.iter().any(|network| network.contains(&address))
    }

    fn client(&self, peer: IpAddr, headers: &HeaderMap) -> IpAddr {
        if !self.trusts(peer) {
            proxy_warnings::detect_untrusted_proxy(peer, headers);
            return peer;
        }

        let (name, parse): (HeaderName, fn(&str) -> Option<IpAddr>) = match self.header {
            ForwardedHeader::XForwardedFor => (header::X_FORWARDED_FOR, parse_address),
            ForwardedHeader::Forwarded => (header::FORWARDED, parse_forwarded),
        };
        // Decode lossily: invalid bytes from the client must not hide the entry that the proxy appended.
        let values: Vec<_> =
            headers.get_all(name).map(|value| String::from_utf8_lossy(value.as_bytes())).collect();

        // Start at the nearest hop and stop at the first untrusted one, which could have forged the rest.
        let mut client = peer;
        for hop in values.iter().rev().flat_map(|value| value.rsplit(',')) {
            match parse(hop) {
                Some(address) => client = address.to_canonical(),
                None => break,
            }
            if !self.trusts(client) {
                break;
            }
        }

        proxy_warnings::detect_cdn(client, headers);
        client
    }

    fn is_own_address(&self, client: IpAddr, headers: &HeaderMap) -> bool {
        if Reachability::from_ip(client) != Reachability::Public || self.trusts(client) {
            return false;
        }

        // An unknown proxy or CDN gives itself away by naming someone else.
        let is_known = |hop: &str| {
            let address = parse_address(hop).or_else(|| parse_forwarded(hop)).map(|ip| ip.to_canonical());
            address.is_some_and(|address| address == client || self.trusts(address))
        };
        let names = proxy_warnings::FORWARDED_HEADERS.into_iter().chain(proxy_warnings::CDN_HEADERS);
        let mut values = names.flat_map(|name| headers.get_all(name));
        values.all(|value| value.to_str().is_ok_and(|hops| hops.split(',').all(is_known)))
    }
}

impl ClientIp {
    fn of(request: &HttpRequest) -> Self {
        // There is no peer address only in in-process tests.
        let peer =
            request.peer_addr().map_or(IpAddr::V4(Ipv4Addr::LOCALHOST), |peer| peer.ip().to_canonical());
        match request.app_data::<TrustedProxies>() {
            Some(forwarded) => Self(forwarded.client(peer, request.headers())),
            None => Self(peer),
        }
    }

    pub fn network(self) -> NetworkKey {
        match self.0.to_canonical() {
            IpAddr::V4(address) => NetworkKey::V4(address),
            IpAddr::V6(address) => NetworkKey::V6((address.to_bits() >> 64) as u64),
        }
    }
}

impl FromRequest for ClientIp {
    type Error = !;
    type Future = Ready<Result<Self, !>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        ready(Ok(Self::of(request)))
    }
}

impl FromRequest for IsOwnAddress {
    type Error = !;
    type Future = Ready<Result<Self, !>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let ClientIp(client) = ClientIp::of(request);
        let proxies = request.app_data::<TrustedProxies>();
        ready(Ok(Self(proxies.is_some_and(|proxies| proxies.is_own_address(client, request.headers())))))
    }
}

/// One hop of X-Forwarded-For: an address, some proxies add a port.
pub(crate) fn parse_address(hop: &str) -> Option<IpAddr> {
    let hop = hop.trim();
    if let Ok(address) = hop.parse() {
        return Some(address);
    }
    if let Ok(socket) = hop.parse::<std::net::SocketAddr>() {
        return Some(socket.ip());
    }
    hop.strip_circumfix('[', ']')?.parse::<Ipv6Addr>().ok().map(IpAddr::V6)
}

/// One hop of Forwarded (RFC 7239): `for="[2001:db8::1]:4711";proto=https`.
fn parse_forwarded(hop: &str) -> Option<IpAddr> {
    hop.split(';').find_map(|pair| {
        let (name, value) = pair.split_once('=')?;
        if !name.trim().eq_ignore_ascii_case("for") {
            return None;
        }
        parse_address(value.trim().trim_matches('"'))
    })
}
