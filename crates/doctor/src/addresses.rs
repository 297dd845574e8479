//! Checks that the public URLs are reachable and that no proxy hides the clients' addresses.

use std::time::Duration;

use deskbell_http::ProxyWarnings;
use deskbell_runtime::settings::{PublicSettings, Reach, SettingsWarning, WarningTopic};
use deskbell_twilio::http_client;
use url::Url;

use crate::Check;

const ADDRESSES: &str = "Public addresses";
const ANSWERS_WITHIN: Duration = Duration::from_secs(5);
const PROXIES: &str = "Proxies";

pub(crate) fn check(public: &PublicSettings, warnings: &[SettingsWarning]) -> Check {
    if let Some(warning) = warnings.iter().find(|warning| warning.topic == WarningTopic::Links) {
        return Check::failed(ADDRESSES, &warning.finding).with_remedy(&warning.remedy);
    }
    let PublicSettings { chat_url, admin_url, .. } = public;
    let chat = place(chat_url).map(|place| {
        (format!("the chat widget only works {place}"), "PUBLIC_CHAT_URL to the public URL of chat-api")
    });
    let links = place(admin_url).map(|place| {
        (format!("links in texts only open {place}"), "PUBLIC_ADMIN_URL to the public URL of admin-api")
    });
    let (found, settings): (Vec<String>, Vec<&str>) = [chat, links].into_iter().flatten().unzip();
    if found.is_empty() {
        return Check::ok(
            ADDRESSES,
            format!("the chat widget uses {chat_url} and the admin panel uses {admin_url}"),
        );
    }
    Check::warning(ADDRESSES, found.join(", and ")).with_remedy(format!("Set {}.", settings.join(", and ")))
}

/// Requests a service-specific path from each public URL. No response is only a warning, because some
/// networks don't let a server reach its own public address.
pub(crate) async fn tried(public: &PublicSettings) -> Vec<Check> {
    let (chat, panel, notifier) = tokio::join!(
        try_one("PUBLIC_CHAT_URL", Some(&public.chat_url), "widget.js", 200),
        try_one("PUBLIC_ADMIN_URL", Some(&public.admin_url), "assets/page.css", 200),
        try_one("PUBLIC_NOTIFIER_URL", public.notifier_url.as_ref(), "twilio/inbound", 405),
    );
    [chat, panel, notifier].into_iter().flatten().collect()
}

async fn try_one(setting: &str, url: Option<&Url>, path: &str, status: u16) -> Option<Check> {
    let url = url?.as_str().trim_end_matches('/');
    let found = match http_client(ANSWERS_WITHIN).ok()?.get(format!("{url}/{path}")).send().await {
        Ok(answer) if answer.status() == status => return None,
        Ok(answer) => format!("returned an unexpected response ({})", answer.status()),
        Err(_) => "is unreachable from this server or has an invalid certificate".to_owned(),
    };
    let remedy =
        format!("Check {setting} for typos, and make sure the proxy is running and forwards this hostname.");
    Some(Check::warning(ADDRESSES, format!("{url} {found}")).with_remedy(remedy))
}

/// `None` if the URL is reachable from everywhere.
fn place(url: &Url) -> Option<&'static str> {
    match Reach::of(url) {
        Reach::ThisMachine => Some("on this computer"),
        Reach::ThisNetwork => Some("on your local network"),
        Reach::Everywhere => None,
    }
}

/// Observed requests take precedence over warnings derived from the settings.
pub(crate) fn proxies(warnings: &[SettingsWarning]) -> Check {
    let met = ProxyWarnings::so_far();
    if let Some(proxy) = met.untrusted {
        let title = format!(
            "all customers connect through an untrusted proxy ({proxy}), so they share one rate limit"
        );
        return Check::warning(PROXIES, title)
            .with_remedy(format!("Add {proxy} to DESKBELL__HTTP__TRUSTED_PROXIES."));
    }
    if let Some(proxy) = met.cdn {
        let title = format!("multiple customers connect through {proxy} and share one rate limit");
        return Check::warning(PROXIES, title).with_remedy(
            "If this address belongs to your CDN, add its IP ranges as trusted proxies. See \"Behind a \
             CDN\" in docs/scaling.md.",
        );
    }
    if met.drops_websockets {
        let title = "the proxy isn't forwarding WebSockets, so chats only update every few seconds";
        return Check::warning(PROXIES, title).with_remedy(
            "Configure the proxy to forward the Upgrade and Connection headers (see the nginx example in \
             docs/installation.md).",
        );
    }
    match warnings.iter().find(|warning| warning.topic == WarningTopic::Proxies) {
        Some(warning) => Check::warning(PROXIES, &warning.finding).with_remedy(&warning.remedy),
        None => Check::ok(
            PROXIES,
            "no proxy issues detected. Any untrusted proxies are reported in the chat-api log",
        ),
    }
}
