//! Cookies for the panel session, for chats opened by links, and for each user who has logged in on a browser.
//!
//! Over https they carry the `__Host-` prefix, so that no other host of the domain can set them. Browsers reject
//! the prefix over plain http, which is for local trials only. `SameSite=Lax` keeps them out of cross-site
//! requests, except for following a link to a page here.

use actix_web::HttpRequest;
use actix_web::cookie::time::Duration as CookieDuration;
use actix_web::cookie::{Cookie, SameSite};
use deskbell_domain::UserId;
use deskbell_domain::team::bearer_token::SessionToken;

use crate::site_config::SiteConfig;

/// The longest lifetime that browsers allow. The store decides when a session expires.
const MAX_AGE_S: i64 = 400 * 86_400;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SessionCookie {
    Panel,
    /// The chats that this browser has opened by links.
    Chats,
}

impl SessionCookie {
    fn name(self, site: &SiteConfig) -> String {
        match self {
            Self::Panel => prefixed_name(site, "deskbell"),
            Self::Chats => prefixed_name(site, "deskbell-chat"),
        }
    }

    pub(crate) fn token(self, site: &SiteConfig, request: &HttpRequest) -> Option<SessionToken> {
        let cookie = request.cookie(&self.name(site))?;
        SessionToken::parse(cookie.value()).ok()
    }

    /// `max_age_s` is given for chats, whose expiry is known.
    pub(crate) fn with_token(
        self,
        site: &SiteConfig,
        token: &SessionToken,
        max_age_s: Option<i64>,
    ) -> Cookie<'static> {
        build(site, self.name(site), token.reveal(), max_age_s.unwrap_or(MAX_AGE_S))
    }

    pub(crate) fn cleared(self, site: &SiteConfig) -> Cookie<'static> {
        build(site, self.name(site), String::new(), 0)
    }
}

pub(crate) fn known_browser_name(site: &SiteConfig, user: UserId) -> String {
    // Uses the random tail of the user ID.
    prefixed_name(site, &format!("deskbell-known-{}", &user.as_uuid().simple().to_string()[20..]))
}

pub(crate) fn known_browser(site: &SiteConfig, user: UserId, proof: String) -> Cookie<'static> {
    build(site, known_browser_name(site, user), proof, MAX_AGE_S)
}

fn prefixed_name(site: &SiteConfig, name: &str) -> String {
    format!("{}{name}", if site.secure { "__Host-" } else { "" })
}

fn build(site: &SiteConfig, name: String, value: String, max_age_s: i64) -> Cookie<'static> {
    Cookie::build(name, value)
        .path("/")
        .http_only(true)
        .secure(site.secure)
        .same_site(SameSite::Lax)
        .max_age(CookieDuration::seconds(max_age_s))
        .finish()
}
