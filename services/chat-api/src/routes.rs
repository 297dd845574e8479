use actix_web::Scope;
use actix_web::web::{Data, ServiceConfig, get, head, resource, scope};
use deskbell_http::{Origins, Probes, StrictTransport};

use crate::chat_page::{self, BasePath};
use crate::endpoints::{
    ask_for_transcript, change_contact, decline_link, follow_conversation, list_messages, open_link,
    put_file, rate, send_message, show_after_chat, show_contact, show_widget, start_conversation,
};
use crate::front_page::{self, PanelUrl};
use crate::loader::{self, Loader};
use crate::state::AppState;
use crate::{serve_file, web_files};

const API: &str = "/api/v1";

deskbell_http::documented_routes! {
    start_conversation,
    list_messages,
    send_message,
    put_file,
    follow_conversation,
    show_contact,
    change_contact,
    show_after_chat,
    rate,
    ask_for_transcript,
    open_link,
    decline_link,
    show_widget,
}

/// Cloned for each worker.
#[derive(Clone)]
pub(crate) struct Routes {
    pub(crate) state: Data<AppState>,
    pub(crate) probes: Probes,
    pub(crate) origins: Origins,
    pub(crate) strict_transport: StrictTransport,
    pub(crate) loader: Data<Loader>,
    /// `None` when the demo page is hidden.
    pub(crate) demo: Option<PanelUrl>,
    pub(crate) base_path: BasePath,
}

impl Routes {
    pub(crate) fn configure(&self, config: &mut ServiceConfig) {
        self.probes.configure(config);
        config
            .service(
                resource("/widget.js")
                    .app_data(self.loader.clone())
                    .route(get().to(loader::handle))
                    .route(head().to(loader::handle)),
            )
            .service(
                resource("/deskbell-react.tgz")
                    .route(get().to(web_files::react_package))
                    .route(head().to(web_files::react_package)),
            )
            .service(
                resource("/widget/{file}").route(get().to(web_files::part)).route(head().to(web_files::part)),
            );
        let file = resource("/files/{key}/{grant}");
        config.service(file.route(get().to(serve_file::handle)).route(head().to(serve_file::handle)));
        config.app_data(Data::new(self.base_path.clone()));
        let page = resource(["/chat", "/chat/", "/c/{token:.*}"]);
        config.service(page.route(get().to(chat_page::handle)).route(head().to(chat_page::handle)));
        config.service(
            resource("/chat/{file}").route(get().to(web_files::of_page)).route(head().to(web_files::of_page)),
        );
        if let Some(panel) = &self.demo {
            let front = resource("/").app_data(Data::new(panel.clone()));
            config.service(front.route(get().to(front_page::handle)).route(head().to(front_page::handle)));
            for path in ["/demo", "/demo/{file}"] {
                config.service(
                    resource(path).route(get().to(web_files::of_page)).route(head().to(web_files::of_page)),
                );
            }
        }
        let api = scope(API).wrap(self.origins.cors()).wrap(self.origins.clone());
        let api = deskbell_http::resources(&Operations::routes(), API).into_iter().fold(api, Scope::service);
        config.app_data(self.state.clone()).app_data(self.strict_transport.clone()).service(api);
    }
}
