//! Checks that the hostnames point to this server before anything is changed.

use std::net::{IpAddr, UdpSocket};
use std::time::Duration;

use anyhow::ensure;
use deskbell_runtime::networks::is_public;
use tokio::net::lookup_host;
use tokio::time::timeout;

use super::hostnames::Hostnames;
use crate::command::print_line;

const LOOKUP_TIMEOUT: Duration = Duration::from_secs(10);

pub(super) async fn check(hostnames: &Hostnames) -> anyhow::Result<()> {
    let own = public_address();
    let mut records = Vec::new();
    for host in [&hostnames.chat, &hostnames.desk] {
        let found = timeout(LOOKUP_TIMEOUT, lookup_host((host.as_str(), 0))).await;
        let addresses: Vec<IpAddr> = found.into_iter().flatten().flatten().map(|found| found.ip()).collect();

        let changes = needed_changes(host, &addresses, own, is_local);
        if changes.is_empty()
            && let Some(address) = addresses.first()
        {
            print_line(format_args!("{host} points to {address}."))?;
        }
        records.extend(changes);
    }

    ensure!(
        records.is_empty(),
        "nothing was changed. Update these DNS records where you manage your domain:\n\n{}\n\nWait a few minutes, then \
         run this command again. To use other names, add --chat and --desk. \
         On Cloudflare, set both records to \"DNS only\". If another CDN or a load balancer forwards to this server, add --skip-checks.",
        records.join("\n")
    );
    Ok(())
}

/// Every address must be this server's, because Let's Encrypt may try any, and prefers IPv6.
fn needed_changes(
    host: &str,
    addresses: &[IpAddr],
    own: Option<IpAddr>,
    is_local: impl Fn(IpAddr) -> bool,
) -> Vec<String> {
    // Behind NAT, there's no telling which IPv4 address is ours.
    let is_foreign = |ip: &&IpAddr| !ip.is_loopback() && !is_local(**ip) && (ip.is_ipv6() || own.is_some());
    let mut changes = Vec::new();
    for ip in addresses.iter().filter(is_foreign) {
        let kind = if ip.is_ipv6() { "AAAA" } else { "A" };
        changes.push(format!("  Delete   Type: {kind}   Name: {host}   Value: {ip}"));
    }

    let has_no_usable_record = changes.len() == addresses.len();
    if has_no_usable_record {
        let value = own.map_or_else(|| "this server's public IP address".to_owned(), |ip| ip.to_string());
        changes.push(format!("  Add      Type: A   Name: {host}   Value: {value}"));
    }
    changes
}

/// `None` behind NAT. Connecting a UDP socket only selects a route, so nothing is sent.
fn public_address() -> Option<IpAddr> {
    let socket = UdpSocket::bind("0.0.0.0:0").ok()?;
    socket.connect("192.0.2.1:9").ok()?;
    Some(socket.local_addr().ok()?.ip()).filter(|ip| is_public(*ip))
}

fn is_local(ip: IpAddr) -> bool {
    UdpSocket::bind((ip, 0)).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stale_record_beside_a_correct_one_must_be_deleted() {
        let [ours, old, old_v6] = ["203.0.113.7", "203.0.113.8", "2001:db8::1"].map(|ip| ip.parse().unwrap());
        let changes =
            |addresses: &[IpAddr], own| needed_changes("chat", addresses, own, |ip| Some(ip) == own);
        for own in [Some(ours), None] {
            assert!(changes(&[ours], own).is_empty());
            assert_eq!(
                changes(&[ours, old_v6], own),
                ["  Delete   Type: AAAA   Name: chat   Value: 2001:db8::1"]
            );
        }
        assert_eq!(changes(&[ours, old], Some(ours)).len(), 1);
        assert!(changes(&[old], Some(ours))[1].contains("Add"));
    }
}
