//! Checks that the public URLs are reachable and that no proxy hides the clients' addresses.

use std::time::Duration;

use deskbell_http::ProxyWarnings;
use deskbell_runtime::settings::{PublicSettings, Reachability, SettingsWarning, WarningTopic};
use deskbell_twilio::http_client;
use url::Url;

use crate::{Check, Subject};

const PROBE_TIMEOUT: Duration = Duration::from_secs(5);

pub(crate) fn check(public: &PublicSettings, warnings: &[SettingsWarning]) -> Check {
    if let Some(warning) = warnings.iter().find(|warning| warning.topic == WarningTopic::Links) {
        return Check::failed(Subject::PublicUrls, &warning.finding).with_remedy(&warning.remedy);
    }

    let PublicSettings { chat_url, admin_url, .. } = public;
    let chat = limited_scope(chat_url).map(|limited_scope| {
        (
            format!("the chat widget only works {limited_scope}"),
            "PUBLIC_CHAT_URL to the public URL of chat-api",
        )
    });
    let links = limited_scope(admin_url).map(|limited_scope| {
        (
            format!("links in texts only open {limited_scope}"),
            "PUBLIC_ADMIN_URL to the public URL of admin-api",
        )
    });

    let (found, settings): (Vec<String>, Vec<&str>) = [chat, links].into_iter().flatten().unzip();
    if found.is_empty() {
        return Check::ok(
            Subject::PublicUrls,
            format!("the chat widget uses {chat_url} and the admin panel uses {admin_url}"),
        );
    }
    Check::warning(Subject::PublicUrls, found.join(", and "))
        .with_remedy(format!("Set {}.", settings.join(", and ")))
}

/// Requests a service-specific path from each public URL. No response is only a warning, because some
/// networks don't let a server reach its own public address.
pub(crate) async fn probe_all(public: &PublicSettings) -> Vec<Check> {
    let (chat, admin, notifier) = tokio::join!(
        probe("PUBLIC_CHAT_URL", Some(&public.chat_url), "widget.js", 200),
        probe("PUBLIC_ADMIN_URL", Some(&public.admin_url), "assets/page.css", 200),
        probe("PUBLIC_NOTIFIER_URL", public.notifier_url.as_ref(), "twilio/inbound", 405),
    );
    [chat, admin, notifier].into_iter().flatten().collect()
}

async fn probe(setting: &str, url: Option<&Url>, path: &str, status: u16) -> Option<Check> {
    let url = url?.as_str().trim_end_matches('/');
    let found = match http_client(PROBE_TIMEOUT).ok()?.get(format!("{url}/{path}")).send().await {
        Ok(response) if response.status() == status => return None,
        Ok(response) => format!("returned an unexpected response ({})", response.status()),
        Err(_) => "is unreachable from this server or has an invalid certificate".to_owned(),
    };
    let remedy = format!(
        "Make sure that the hostname points to this server, and that the proxy is running, forwards it, and \
         has a valid certificate. Check {setting} for typos."
    );
    Some(Check::warning(Subject::PublicUrls, format!("{url} {found}")).with_remedy(remedy))
}

pub(crate) async fn is_ready(url: &Url) -> Option<bool> {
    let url = format!("{}/readyz", url.as_str().trim_end_matches('/'));
    let response = http_client(PROBE_TIMEOUT).ok()?.get(url).send().await.ok()?;
    Some(response.status().is_success())
}

/// `None` if the URL is reachable from everywhere.
fn limited_scope(url: &Url) -> Option<&'static str> {
    match Reachability::from_url(url) {
        Reachability::Loopback => Some("on this computer"),
        Reachability::Private => Some("on your local network"),
        Reachability::Public => None,
    }
}

/// Observed requests take precedence over warnings derived from the settings.
pub(crate) fn check_proxies(warnings: &[SettingsWarning]) -> Check {
    let observed = ProxyWarnings::current();
    if let Some(proxy) = observed.untrusted {
        let title = format!(
            "all customers connect through an untrusted proxy ({proxy}), so they share one rate limit"
        );
        return Check::warning(Subject::Proxies, title)
            .with_remedy(format!("Add {proxy} to DESKBELL__HTTP__TRUSTED_PROXIES."));
    }

    if let Some(proxy) = observed.cdn {
        let title = format!("multiple customers connect through {proxy} and share one rate limit");
        return Check::warning(Subject::Proxies, title).with_remedy(
            "If this address belongs to your CDN, add its IP ranges as trusted proxies. See \"Behind a \
             CDN\" in docs/installation.md.",
        );
    }

    if observed.drops_websockets {
        let title = "the proxy isn't forwarding WebSockets, so chats only update every few seconds";
        return Check::warning(Subject::Proxies, title).with_remedy(
            "Configure the proxy to forward the Upgrade and Connection headers (see the nginx example in \
             docs/installation.md).",
        );
    }

    match warnings.iter().find(|warning| warning.topic == WarningTopic::Proxies) {
        Some(warning) => Check::warning(Subject::Proxies, &warning.finding).with_remedy(&warning.remedy),
        None => Check::ok(
            Subject::Proxies,
            "no proxy issues detected. Any untrusted proxies are reported in the chat-api log",
        ),
    }
}
