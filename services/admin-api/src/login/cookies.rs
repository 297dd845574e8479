//! Cookies for the panel session, for chats opened by links, and for each user who has logged in on a browser.
//!
//! Over https they carry the `__Host-` prefix, so that no other host of the domain can set them. Browsers reject
//! the prefix over plain http, which is for local trials only. `SameSite=Lax` keeps them out of cross-site
//! requests, except for following a link to a page here.

use actix_web::HttpRequest;
use actix_web::cookie::time::Duration as CookieDuration;
use actix_web::cookie::{Cookie, SameSite};
use deskbell_domain::UserId;
use deskbell_domain::people::token::SessionToken;

use crate::state::Site;

/// The longest lifetime that browsers allow. The store decides when a session expires.
const MAX_AGE_S: i64 = 400 * 86_400;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SessionCookie {
    Panel,
    /// The chats that this browser has opened by links.
    Chats,
}

impl SessionCookie {
    fn name(self, site: &Site) -> String {
        match self {
            Self::Panel => name_of(site, "deskbell"),
            Self::Chats => name_of(site, "deskbell-chat"),
        }
    }

    pub(crate) fn token(self, site: &Site, request: &HttpRequest) -> Option<SessionToken> {
        let cookie = request.cookie(&self.name(site))?;
        SessionToken::parse(cookie.value()).ok()
    }

    /// `max_age_s` is given for chats, whose expiry is known.
    pub(crate) fn holding(
        self,
        site: &Site,
        token: &SessionToken,
        max_age_s: Option<i64>,
    ) -> Cookie<'static> {
        build(site, self.name(site), token.reveal(), max_age_s.unwrap_or(MAX_AGE_S))
    }

    pub(crate) fn cleared(self, site: &Site) -> Cookie<'static> {
        build(site, self.name(site), String::new(), 0)
    }
}

pub(crate) fn name_of_known_browser(site: &Site, user: UserId) -> String {
    // Uses the random tail of the user ID.
    name_of(site, &format!("deskbell-known-{}", &user.as_uuid().simple().to_string()[20..]))
}

pub(crate) fn of_known_browser(site: &Site, user: UserId, proof: String) -> Cookie<'static> {
    build(site, name_of_known_browser(site, user), proof, MAX_AGE_S)
}

fn name_of(site: &Site, name: &str) -> String {
    format!("{}{name}", if site.secure { "__Host-" } else { "" })
}

fn build(site: &Site, name: String, value: String, max_age_s: i64) -> Cookie<'static> {
    Cookie::build(name, value)
        .path("/")
        .http_only(true)
        .secure(site.secure)
        .same_site(SameSite::Lax)
        .max_age(CookieDuration::seconds(max_age_s))
        .finish()
}
