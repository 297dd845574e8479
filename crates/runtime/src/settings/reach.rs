use std::net::{IpAddr, Ipv4Addr};

use url::{Host, Url};

/// Suffixes of private networks (RFC 6762, RFC 8375, and names set aside by ICANN and router vendors).
const LOCAL_NAMES: [&str; 5] = [".local", ".home.arpa", ".internal", ".lan", ".home"];

/// Where an address is reachable from, determined without a DNS lookup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reach {
    /// `localhost` (RFC 6761) and the loopback addresses.
    ThisMachine,
    /// Private addresses, and names that are not in public DNS.
    ThisNetwork,
    Everywhere,
}

impl Reach {
    pub fn of(url: &Url) -> Self {
        match url.host() {
            Some(Host::Domain(name)) => Self::of_name(name.trim_end_matches('.')),
            Some(Host::Ipv4(address)) => Self::of_address(address.into()),
            Some(Host::Ipv6(address)) => Self::of_address(address.into()),
            None => Self::Everywhere,
        }
    }

    fn of_name(name: &str) -> Self {
        if name == "localhost" || name.ends_with(".localhost") {
            Self::ThisMachine
        } else if !name.contains('.') || LOCAL_NAMES.iter().any(|local| name.ends_with(local)) {
            Self::ThisNetwork
        } else {
            Self::Everywhere
        }
    }

    pub fn of_address(address: IpAddr) -> Self {
        let address = address.to_canonical();
        let is_private = match address {
            IpAddr::V4(address) => address.is_private() || address.is_link_local() || is_shared(address),
            IpAddr::V6(address) => address.is_unique_local() || address.is_unicast_link_local(),
        };
        if address.is_loopback() || address.is_unspecified() {
            Self::ThisMachine
        } else if is_private {
            Self::ThisNetwork
        } else {
            Self::Everywhere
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
    fn an_address_tells_from_where_it_can_be_reached() {
        use Reach::{Everywhere, ThisMachine, ThisNetwork};
        for (url, reach) in [
            ("http://localhost:8081", ThisMachine),
            ("https://desk.localhost", ThisMachine),
            ("http://127.0.0.1:8081", ThisMachine),
            ("http://[::1]:8081", ThisMachine),
            ("http://0.0.0.0:8081", ThisMachine),
            ("http://192.168.1.20:8081", ThisNetwork),
            ("http://100.101.102.103", ThisNetwork),
            ("http://[fd00::1]", ThisNetwork),
            ("http://deskbell:8081", ThisNetwork),
            ("http://pi.local", ThisNetwork),
            ("https://desk.example.com", Everywhere),
            ("https://100.200.1.1", Everywhere),
            ("https://[2001:db8::1]", Everywhere),
        ] {
            assert_eq!(Reach::of(&url.parse().unwrap()), reach, "{url}");
        }
    }
}
