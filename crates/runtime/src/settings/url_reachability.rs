use std::net::{IpAddr, Ipv4Addr};

use url::{Host, Url};

/// Suffixes of private networks (RFC 6762, RFC 8375, and names set aside by ICANN and router vendors).
const LOCAL_NAMES: [&str; 5] = [".local", ".home.arpa", ".internal", ".lan", ".home"];

/// Where an address is reachable from, determined without a DNS lookup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reachability {
    /// `localhost` (RFC 6761) and the loopback addresses.
    Loopback,
    /// Private addresses, and names that are not in public DNS.
    Private,
    Public,
}

impl Reachability {
    pub fn from_url(url: &Url) -> Self {
        match url.host() {
            Some(Host::Domain(name)) => Self::from_hostname(name.trim_end_matches('.')),
            Some(Host::Ipv4(address)) => Self::from_ip(address.into()),
            Some(Host::Ipv6(address)) => Self::from_ip(address.into()),
            None => Self::Public,
        }
    }

    fn from_hostname(name: &str) -> Self {
        if name == "localhost" || name.ends_with(".localhost") {
            Self::Loopback
        } else if !name.contains('.') || LOCAL_NAMES.iter().any(|local| name.ends_with(local)) {
            Self::Private
        } else {
            Self::Public
        }
    }

    pub fn from_ip(address: IpAddr) -> Self {
        let address = address.to_canonical();
        let is_private = match address {
            IpAddr::V4(address) => address.is_private() || address.is_link_local() || is_shared(address),
            IpAddr::V6(address) => address.is_unique_local() || address.is_unicast_link_local(),
        };
        if address.is_loopback() || address.is_unspecified() {
            Self::Loopback
        } else if is_private {
            Self::Private
        } else {
            Self::Public
        }
    }
}

/// Shared address space, used by carrier-grade NAT and VPNs (RFC 6598).
fn is_shared(address: Ipv4Addr) -> bool {
    let [first, second, ..] = address.octets();
    first == 100 && (64..128).contains(&second)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn classifies_urls_by_reachability() {
        use Reachability::{Loopback, Private, Public};
        for (url, expected) in [
            ("http://localhost:8081", Loopback),
            ("https://desk.localhost", Loopback),
            ("http://127.0.0.1:8081", Loopback),
            ("http://[::1]:8081", Loopback),
            ("http://0.0.0.0:8081", Loopback),
            ("http://192.168.1.20:8081", Private),
            ("http://100.101.102.103", Private),
            ("http://[fd00::1]", Private),
            ("http://deskbell:8081", Private),
            ("http://pi.local", Private),
            ("https://desk.example.com", Public),
            ("https://100.200.1.1", Public),
            ("https://[2001:db8::1]", Public),
        ] {
            assert_eq!(Reachability::from_url(&url.parse().unwrap()), expected, "{url}");
        }
    }
}
