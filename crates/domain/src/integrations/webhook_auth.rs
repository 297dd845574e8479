//! Credentials that a webhook's endpoint requires.

use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};

const NAME_BYTES_MAX: usize = 100;
const SECRET_BYTES_MAX: usize = 2_000;
/// Set by Deskbell, or able to change how the request is framed or routed.
const RESERVED_HEADERS: [&str; 9] = [
    "connection",
    "expect",
    "host",
    "keep-alive",
    "te",
    "trailer",
    "transfer-encoding",
    "upgrade",
    "user-agent",
];
const RESERVED_PREFIXES: [&str; 4] = ["content-", "metadata", "proxy-", "webhook-"];

/// Credentials to send with each request.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum WebhookAuth {
    #[default]
    None,
    /// HTTP basic authentication.
    Basic { username: String, password: String },
    /// One header, such as `Authorization` or `X-Api-Key`.
    Header { name: String, value: String },
}

#[derive(Debug, PartialEq, Eq)]
pub struct InvalidAuth {
    pub field: &'static str,
    pub message: &'static str,
}

impl WebhookAuth {
    /// Trims headers, which are usually pasted. A password is kept as typed.
    pub fn validated(self) -> Result<Self, InvalidAuth> {
        let require = |is_valid: bool, field, message| is_valid.ok_or(InvalidAuth { field, message });
        match self {
            Self::None => Ok(self),
            Self::Basic { username, password } => {
                let is_plain =
                    |text: &str, bytes_max| text.len() <= bytes_max && !text.contains(char::is_control);
                let is_name = is_plain(&username, NAME_BYTES_MAX) && !username.contains(':');
                require(is_name, "username", "must be up to 100 characters, without a colon")?;
                require(
                    is_plain(&password, SECRET_BYTES_MAX),
                    "password",
                    "must be one line of up to 2,000 characters",
                )?;
                require(!(username.is_empty() && password.is_empty()), "username", "must not be empty")?;

                Ok(Self::Basic { username: username.trim().to_owned(), password })
            }
            Self::Header { name, value } => {
                let name = name.trim().trim_end_matches(':');
                let value = value.trim();

                let is_name = (1..=NAME_BYTES_MAX).contains(&name.len())
                    && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte));
                require(
                    is_name,
                    "name",
                    "must contain only letters, digits, and hyphens, such as X-Api-Key",
                )?;
                require(
                    !is_reserved(&name.to_ascii_lowercase()),
                    "name",
                    "must not be a header that Deskbell sets",
                )?;

                let is_value = (1..=SECRET_BYTES_MAX).contains(&value.len())
                    && value.bytes().all(|byte| byte.is_ascii_graphic() || byte == b' ');
                require(is_value, "value", "must be one line of up to 2,000 ASCII characters")?;
                Ok(Self::Header { name: name.to_owned(), value: value.to_owned() })
            }
        }
    }

    /// The request header's name and value.
    pub fn header(&self) -> Option<(&str, String)> {
        match self {
            Self::None => None,
            Self::Basic { username, password } => Some((
                "Authorization",
                format!("Basic {}", STANDARD.encode(format!("{username}:{password}"))),
            )),
            Self::Header { name, value } => Some((name, value.clone())),
        }
    }
}

fn is_reserved(name: &str) -> bool {
    RESERVED_HEADERS.contains(&name) || RESERVED_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

impl fmt::Debug for WebhookAuth {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("WebhookAuth").field(&self.header().map(|(name, _)| name)).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn credentials_become_one_safe_header() {
        let header = |name: &str, value: &str| WebhookAuth::Header { name: name.into(), value: value.into() };
        let basic = |user: &str, password: &str| WebhookAuth::Basic {
            username: user.into(),
            password: password.into(),
        };
        for (auth, expected) in [
            (header(" X-Api-Key: ", " k 1\n"), Ok("X-Api-Key: k 1")),
            (basic("ada", "p:ä"), Ok("Authorization: Basic YWRhOnA6w6Q=")),
            (basic("", "token"), Ok("Authorization: Basic OnRva2Vu")),
            (basic("a:b", "p"), Err("username")),
            (header("Webhook-Signature", "x"), Err("name")),
            (header("HOST", "x"), Err("name")),
            (header("X Key", "x"), Err("name")),
            (header("X-Key", "a\r\nHost: b"), Err("value")),
            (header("X-Key", ""), Err("value")),
        ] {
            let line = auth
                .validated()
                .map(|auth| auth.header().map(|(name, value)| format!("{name}: {value}")).unwrap());
            assert_eq!(line.as_deref().map_err(|error| error.field), expected);
        }
    }
}
