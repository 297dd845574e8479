//! `GET /api/v1/site/snippet`: what puts the chat on a website, with the look that is set.

use actix_web::web::{Data, Json};
use deskbell_domain::phone::tel_uri;
use deskbell_domain::site::{WidgetLook, WidgetPosition};
use deskbell_http::Problem;
use deskbell_runtime::settings::Reach;
use serde::Serialize;
use url::Url;
use utoipa::ToSchema;

use crate::problems::store_problem;
use crate::state::AppState;

/// The same chat for two kinds of websites.
#[derive(Serialize, ToSchema)]
pub(crate) struct Snippet {
    /// One line for any page.
    #[schema(example = "<script src=\"https://chat.example.com/widget.js\" async></script>")]
    html: String,
    /// For React and Next.js.
    react: String,
    /// The chat on a page of its own: for mails, QR codes, and websites without scripts.
    page_url: String,
    /// Whether it works on the server's own computer only, because `PUBLIC_CHAT_URL` is `localhost`.
    local_only: bool,
}

/// Show what puts the chat on a website
#[utoipa::path(get, path = "/api/v1/site/snippet", operation_id = "show_snippet", tag = "site",
    responses((status = 200, description = "To be copied into a page.", body = Snippet))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<Snippet>, Problem> {
    let site = state.store.site().await.map_err(store_problem)?.site;
    let country = state.country().await?;
    let phone_uri = site.emergency_phone.and_then(|text| tel_uri(&text, country));
    Ok(Json(Snippet::new(&state.site.chat_url, &site.widget, phone_uri.as_deref())))
}

impl Snippet {
    /// The page knows the number to call, for when the chat cannot be asked for it.
    fn new(chat_url: &Url, look: &WidgetLook, phone_uri: Option<&str>) -> Self {
        let position = (look.position != WidgetPosition::End).then(|| look.position.as_str());
        let settings = [
            ("data-colour", "colour", Some(look.colour.as_str())),
            ("data-position", "position", position),
            ("data-locale", "locale", look.locale.as_deref()),
            ("data-fallback-url", "fallbackUrl", phone_uri),
        ];
        let set =
            settings.iter().filter_map(|(attribute, property, value)| Some((attribute, property, (*value)?)));
        let (mut attributes, mut properties) = (String::new(), String::new());
        for (attribute, property, value) in set {
            attributes += &format!(" {attribute}={}", quoted(value));
            properties += &format!(" {property}={}", quoted(value));
        }
        let src = quoted(&format!("{}/widget.js", chat_url.as_str().trim_end_matches('/')));
        Self {
            html: format!("<script src={src}{attributes} async></script>"),
            react: format!(
                "import {{ DeskbellChat }} from \"@deskbell/react\";\n\n<DeskbellChat src={src}{properties} />"
            ),
            page_url: format!("{}/chat", chat_url.as_str().trim_end_matches('/')),
            local_only: Reach::of(chat_url) == Reach::ThisMachine,
        }
    }
}

/// As the value of an attribute, in HTML and in JSX.
fn quoted(value: &str) -> String {
    format!("\"{}\"", value.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_set_is_written_and_nothing_else() {
        let url = &"https://chat.example.com".parse().unwrap();
        let look = WidgetLook::default();
        assert_eq!(
            Snippet::new(url, &look, None).html,
            "<script src=\"https://chat.example.com/widget.js\" data-colour=\"#0f6b66\" async></script>"
        );
        let look = WidgetLook { position: WidgetPosition::Left, locale: Some("es".to_owned()), ..look };
        let snippet = Snippet::new(url, &look, Some("tel:+14155552671"));
        assert!(snippet.html.contains(
            "data-position=\"left\" data-locale=\"es\" data-fallback-url=\"tel:+14155552671\" async"
        ));
        let react = "<DeskbellChat src=\"https://chat.example.com/widget.js\" colour=\"#0f6b66\" position=\"left\" locale=\"es\" fallbackUrl=\"tel:+14155552671\" />";
        assert!(snippet.react.ends_with(react));
    }

    #[test]
    fn what_no_customer_can_load_is_known() {
        for (url, is_local) in [
            ("http://localhost:8080", true),
            ("http://chat.localhost", true),
            ("http://127.0.0.2:8080", true),
            ("http://[::1]:8080", true),
            ("http://192.168.1.5:8080", false),
            ("https://localhost.example.com", false),
        ] {
            assert_eq!(
                Snippet::new(&url.parse().unwrap(), &WidgetLook::default(), None).local_only,
                is_local,
                "{url}"
            );
        }
    }

    #[test]
    fn nothing_leaves_its_quotes() {
        assert_eq!(quoted("a\"><script>&"), "\"a&quot;>&lt;script>&amp;\"");
    }
}
