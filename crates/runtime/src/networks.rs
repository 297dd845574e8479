//! Classifies IP addresses using IANA's special-purpose address registries.

use std::net::{IpAddr, Ipv4Addr};

use ipnet::IpNet;

/// Cloud metadata endpoints, which serve instance credentials. The last two are AWS and Alibaba Cloud.
const BLOCKED: &str = "169.254.0.0/16 fe80::/10 fd00:ec2::/32 100.100.100.200/32";
/// Includes Azure's internal platform endpoint, which uses a public address.
const NOT_PUBLIC: &str = "0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 168.63.129.16/32 172.16.0.0/12 192.0.0.0/24 \
    192.0.2.0/24 192.88.99.0/24 192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3 \
    2001::/23 2001:db8::/32 2002::/16 3fff::/20";
const ROUTABLE: &str = "0.0.0.0/0 2000::/3";
const NAT64: &str = "64:ff9b::/96";

pub fn is_blocked(ip: IpAddr) -> bool {
    is_in(BLOCKED, canonicalize(ip))
}

pub fn is_public(ip: IpAddr) -> bool {
    is_in(ROUTABLE, canonicalize(ip)) && !is_in(NOT_PUBLIC, canonicalize(ip)) && !is_blocked(ip)
}

/// Converts an IPv4-mapped or NAT64 address to IPv4.
fn canonicalize(ip: IpAddr) -> IpAddr {
    match ip {
        IpAddr::V6(outer) if is_in(NAT64, ip) => {
            let [.., a, b, c, d] = outer.octets();
            Ipv4Addr::new(a, b, c, d).into()
        }
        _ => ip.to_canonical(),
    }
}

fn is_in(networks: &str, ip: IpAddr) -> bool {
    networks
        .split(' ')
        .any(|network| network.parse::<IpNet>().expect("hardcoded networks are valid").contains(&ip))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_globally_routable_addresses_are_public() {
        for public in "8.8.8.8 172.32.0.1 100.128.0.1 2606:4700::1 ::ffff:8.8.8.8 64:ff9b::808:808".split(' ')
        {
            assert!(is_public(public.parse().unwrap()), "{public}");
        }
        let private = "0.0.0.0 127.9.9.9 172.31.0.1 100.64.0.1 192.168.1.1 169.254.1.1 224.0.0.1 255.255.255.255 :: ::1 \
            ::10.0.0.1 ::ffff:10.0.0.1 64:ff9b::a00:1 64:ff9b:1::1 2002:a00:1:: 2001::1 fc00::1 fe80::1 fec0::1 ff02::1";
        for private in private.split(' ') {
            assert!(!is_public(private.parse().unwrap()), "{private}");
        }
        assert!(
            is_blocked("::ffff:169.254.1.1".parse().unwrap()) && !is_blocked("10.0.0.1".parse().unwrap())
        );
    }
}
