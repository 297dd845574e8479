//! `GET /widget.js`: the script that websites embed, with the widget settings inlined.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::io::Write as _;
use std::sync::{Mutex, PoisonError};

use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use bytes::Bytes;
use deskbell_domain::business::widget_settings::WidgetPosition;
use deskbell_domain::phone::tel_uri;
use deskbell_http::{ClientIp, WebFile};
use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::json;

use crate::state::AppState;
use crate::widget::static_files::{FILES, allow_cross_origin};

/// Short, because the loader's URL never changes.
const CACHE_POLICY: &str = "public, max-age=300";
/// Marks where the settings go in the built file. See `web/widget/src/contract.ts` for their type.
const PLACEHOLDER: &str = "__SERVED__";

pub(crate) struct Loader {
    /// The loader's public URL, so that a copied script still finds the server.
    src: String,
    /// The last rendered file, keyed by its settings.
    rendered: Mutex<Option<(String, WebFile<Bytes, u64>)>>,
}

impl Loader {
    pub(crate) fn new(chat_url: &str) -> Self {
        Self { src: format!("{}/widget.js", chat_url.trim_end_matches('/')), rendered: Mutex::default() }
    }

    fn config_json(&self, state: &AppState) -> String {
        let site = state.settings.site();
        let country = state.settings.current().country.unwrap_or(state.default_country);

        let mut config = json!({ "src": self.src, "colour": site.widget.colour });
        let corner = Some(site.widget.position).filter(|corner| *corner != WidgetPosition::End);
        let phone = site.emergency_phone.as_deref().and_then(|phone| tel_uri(phone, country));
        for (name, value) in [
            ("position", corner.map(WidgetPosition::as_str)),
            ("locale", site.widget.locale.as_deref()),
            ("label", site.widget.label.as_deref()),
            ("fallbackUrl", phone.as_deref()),
        ] {
            if let Some(value) = value {
                config[name] = value.into();
            }
        }
        if !site.widget.hidden_on.is_empty() {
            config["hiddenOn"] = json!(site.widget.hidden_on);
        }

        // Some sites inline the script, where `</script>` would end it.
        config.to_string().replace('<', "\\u003c")
    }
}

pub(crate) async fn handle(
    state: Data<AppState>,
    loader: Data<Loader>,
    client: ClientIp,
    request: HttpRequest,
) -> HttpResponse {
    state.installations.record(request.headers(), client.network());
    let config = loader.config_json(&state);
    let mut rendered = loader.rendered.lock().unwrap_or_else(PoisonError::into_inner);
    rendered.take_if(|(cached_config, _)| *cached_config != config);
    let (_, file) = rendered.get_or_insert_with(|| (config.clone(), render_script(&config)));
    allow_cross_origin(file.respond(&request, CACHE_POLICY))
}

fn render_script(config: &str) -> WebFile<Bytes, u64> {
    let built = FILES.find("/widget.js").expect("the build embeds the loader");
    let script = String::from_utf8_lossy(built.plain).replacen(PLACEHOLDER, config, 1);
    let mut hasher = DefaultHasher::new();
    script.hash(&mut hasher);
    let mut gzip = GzEncoder::new(Vec::new(), Compression::best());
    let gzip = gzip.write_all(script.as_bytes()).and_then(|()| gzip.finish()).ok();
    WebFile {
        path: built.path,
        media_type: built.media_type,
        tag: hasher.finish(),
        plain: script.into(),
        brotli: None,
        gzip: gzip.map(Bytes::from),
    }
}
