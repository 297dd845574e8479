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
    let value = own.map_or_else(|| "this server's public IP address".to_owned(), |ip| ip.to_string());
    let mut records = Vec::new();
    for host in [&hostnames.chat, &hostnames.desk] {
        let found = timeout(LOOKUP_TIMEOUT, lookup_host((host.as_str(), 0))).await;
        let addresses: Vec<IpAddr> = found.into_iter().flatten().flatten().map(|found| found.ip()).collect();
        let record = format!("  Type: A   Name: {host}   Value: {value}");
        match addresses.first() {
            None => records.push(record),
            Some(other) if own.is_some() && !addresses.iter().any(|ip| is_local(*ip)) => {
                records.push(format!("{record} (now {other})"));
            }
            Some(address) => print_line(format_args!("{host} points to {address}."))?,
        }
    }
    ensure!(
        records.is_empty(),
        "nothing was changed. Add these DNS records where you manage your domain:\n\n{}\n\nWait a few minutes, then \
         run this command again. To use other names, add --chat and --desk. \
         If a CDN or load balancer forwards to this server, add --skip-checks.",
        records.join("\n")
    );
    Ok(())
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
